// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The answers of two peers and an orderer beside those that Fabric gave.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, option } from '../chain.mjs';
import { acceptChannel, fabricTests, load } from './channel.mjs';

export const run = () => acceptChannel('fabric, facts', { orderers: 1, args: ['--no-join'] }, async (chain, descriptor) => {
  const { gatherFacts, compare, kAreas } = await load('facts/run.mjs');
  const answers = await gatherFacts(descriptor, { only: option('only', kAreas.join()) }), differences = compare(answers);
  for (const { name, expected, got } of differences) console.log(`${name}\n  expected ${JSON.stringify(expected)}\n  got      ${JSON.stringify(got)}`);
  console.log(`${Object.keys(answers).length} facts, ${differences.length} differ`);
  assert(differences.length === 0, 'some facts differ');
});
