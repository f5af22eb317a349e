// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The answers of two peers and an orderer beside those that Fabric gave. differences.json has, under their reasons, the answers
// that are to be others than Fabric's.
//   --only gateway,deliver
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { assert, option } from '../harness/chain.mjs';
import { acceptChannel, load } from './channel.mjs';

const kOwnAnswers = Object.assign({}, ...Object.values(JSON.parse(readFileSync(new URL('differences.json', import.meta.url)))));

export const run = () => acceptChannel('fabric, facts', { orderers: 1, args: ['--no-join'] }, async (chain, descriptor) => {
  const { gatherFacts, compare, kAreas } = await load('facts/run.mjs');
  const only = option('only', kAreas.join());
  const answers = await gatherFacts(descriptor, { only }), differences = compare(answers, only);
  const wrong = differences.filter(({ name, got }) => !(name in kOwnAnswers) || !isDeepStrictEqual(got, kOwnAnswers[name]));
  for (const { name, expected, got } of wrong) console.log(`${name}\n  expected ${JSON.stringify(kOwnAnswers[name] ?? expected)}\n  got      ${JSON.stringify(got)}`);
  console.log(`${Object.keys(answers).length} facts, ${differences.length - wrong.length} differ as listed, ${wrong.length} otherwise`);
  const outdated = Object.keys(kOwnAnswers).filter(name => name in answers && !differences.some(one => one.name === name));
  assert(outdated.length === 0, `listed, and as Fabric's: ${outdated.join('; ')}`);
  assert(wrong.length === 0, 'some facts differ');
});
