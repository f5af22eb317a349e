#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every payment happens exactly once. The stages follow docs/develop/exactly-once.md.
//   --payments 100000 --seed 1   for the stage faults
import { accept } from './harness/chain.mjs';
import { selectStages } from './harness/stages.mjs';
import { commands, sm } from './payments/commands.mjs';
import { faults } from './payments/faults.mjs';
import { ledger, vote } from './payments/ledger.mjs';
import { rate, signer, web3j } from './payments/signer-stages.mjs';

const stages = { ledger, vote, commands, signer, sm, faults, web3j, rate };
for (const name of selectStages(Object.keys(stages), ['ledger', 'vote', 'commands', 'signer', 'sm', 'faults'])) {
  const nodes = { commands: 2, faults: 4, rate: 4 }[name] ?? 1;
  const options = { sm: { args: ['--group', 'group0:sm'] }, ledger: { room: 1 }, vote: { funded: false, withoutFeatures: ['payment_ids'] } }[name];
  await accept(`payments, ${name}`, { nodes, ...options }, stages[name]);
}
