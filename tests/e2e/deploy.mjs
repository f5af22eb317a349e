#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests `hanse deploy` on bare hosts with real sshd and systemd (deploy/hosts.mjs). Needs root. Each file
// deploy/stages/NAME.mjs is a stage, whose default export runs scenarios and whose header lists its own options.
//   --stages first-receipt,drift   default: all
import { readdirSync } from 'node:fs';
import { enterSandbox } from './deploy/hosts.mjs';
import { selectStages } from './harness/stages.mjs';

const known = readdirSync(new URL('deploy/stages', import.meta.url)).flatMap(file => file.match(/^.+(?=\.mjs$)/) ?? []).sort();
const stages = selectStages(known);
await enterSandbox();
for (const name of stages) {
  const stage = await import(`./deploy/stages/${name}.mjs`);
  await stage.default();
}
