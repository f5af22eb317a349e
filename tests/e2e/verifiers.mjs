#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Java and Solidity verifiers accept each good proof of tests/proofs/vectors.json and refuse each bad one. A proof that is
// mutated proves nothing else.
//   --stages solidity,java
//   --seed N, --rounds N      of the mutations; Java, which is faster, makes ten for each round
import { join } from 'node:path';
import { assert, option, root } from './harness/chain.mjs';
import { withMaven } from './harness/java.mjs';
import { scenario } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';

const stages = selectStages(['solidity', 'java']), seed = option('seed', 1), rounds = option('rounds', 300);

function testJava() {
  const run = withMaven(mvn => mvn(join(root, 'verifiers/java'), 'test', `-Dseed=${seed}`, `-Drounds=${10 * rounds}`));
  assert(run.status === 0 && /Tests run: [1-9]/.test(run.stdout), `mvn test:\n${run.error?.message ?? run.stdout + run.stderr}`);
  console.log(`java: ${run.stdout.match(/Tests run: [^\n]*/g).at(-1)}`);
}

if (stages.includes('solidity')) await scenario('solidity', async () => (await import('../../verifiers/solidity/test.mjs')).testSolidity(seed, rounds));
if (stages.includes('java')) await scenario('java', testJava);
