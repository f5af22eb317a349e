#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests the console in Chromium against real nodes. Each stage is a file in tests/console.
//   --stages codecs,develop,workbench,tokens,verify,sm,overview,wasm,hostile,keys,operate,administer,receivers,fees,access,forms,risks,schemas,proofs,reconcile,auditor,payments,privacy,wallet,otterscan,explain,results,outages
//   --skip develop,…        leave these stages out
//   --shots DIR             save a screenshot of every page, in both languages
//   --wait-ms 180000        how long to wait for an element to appear
//   --first-block-ms 2000   from starting `hanse dev` to its first block on the screen
import { selectStages } from './harness/stages.mjs';
import { scenario } from './harness/runner.mjs';

for (const stage of selectStages('codecs,develop,workbench,tokens,verify,sm,overview,wasm,hostile,keys,operate,administer,receivers,fees,access,forms,risks,schemas,proofs,reconcile,auditor,payments,privacy,wallet,otterscan,explain,results,outages'.split(','))) {
  const { run } = await import(`../console/${stage}.mjs`);
  await scenario(`console, ${stage}`, run);
}
