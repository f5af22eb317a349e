#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Files of payments, and the signer's limits. The stages follow docs/develop/pay-a-file.md and signer.md.
//   --rows 10000   for the stages faults and rate
//   --seed 1       for the stage limits
import { accept } from './harness/chain.mjs';
import { selectStages } from './harness/stages.mjs';
import { faults, files, rate } from './pay/file-stages.mjs';
import { approvals, limits } from './pay/signer-stages.mjs';

const stages = { files, approvals, limits, faults, rate };
for (const name of selectStages(Object.keys(stages), ['files', 'approvals', 'limits', 'faults']))
  await accept(`pay, ${name}`, { nodes: name === 'faults' ? 4 : 1 }, stages[name]);
