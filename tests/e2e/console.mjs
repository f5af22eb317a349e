#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console as its users meet it, in Chromium against real nodes. Each stage is a file of tests/console.
//   --stages develop,hostile,keys,operate,receivers,fees,access,forms,schemas,proofs,privacy,otterscan
//   --shots FOLDER          a picture of every page, in both languages
//   --wait-ms 60000         for anything to appear
//   --first-block-ms 2000   from starting `hanse dev` to its first block on the screen
import { option } from './harness/chain.mjs';
import { scenario } from './harness/runner.mjs';

for (const stage of option('stages', 'develop,hostile,keys,operate,receivers,fees,access,forms,schemas,proofs,privacy,otterscan').split(',')) {
  const { run } = await import(`../console/${stage}.mjs`);
  await scenario(`console, ${stage}`, run);
}
