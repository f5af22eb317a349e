#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Java and Solidity verifiers accept each good proof of tests/proofs/vectors.json and refuse each bad one. A proof that is
// mutated proves nothing else. Java is left out, with a line that says so, where there is no Maven.
//   --only java, --only solidity
//   --seed N, --rounds N      of the mutations; Java, which is faster, makes ten for each round
import { join } from 'node:path';
import { assert, option, root } from './harness/chain.mjs';
import { withMaven } from './harness/java.mjs';
import { scenario, skip } from './harness/runner.mjs';

const only = option('only', ''), seed = option('seed', 1), rounds = option('rounds', 300);

function testJava() {
  const run = withMaven(mvn => mvn(join(root, 'verifiers/java'), 'test', `-Dseed=${seed}`, `-Drounds=${10 * rounds}`));
  const unreachable = run.status !== 0 && /could not transfer|unknown host/i.test(run.stdout);
  const missing = run.error ? `there is no Maven (${run.error.message})` : unreachable && "Maven's packages cannot be reached";
  if (missing) {
    assert(only !== 'java', missing);
    skip('java', missing);
    return;
  }
  assert(run.status === 0, `mvn test:\n${run.stdout}${run.stderr}`);
  console.log(`java: ${run.stdout.match(/Tests run: [^\n]*/g).at(-1)}`);
}

assert(['', 'java', 'solidity'].includes(only), '--only is java or solidity');
if (only !== 'java') await scenario('solidity', async () => (await import('../../verifiers/solidity/test.mjs')).testSolidity(seed, rounds));
if (only !== 'solidity') await scenario('java', testJava);
