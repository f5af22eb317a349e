// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hardhat 2: compiles contracts/ and runs tests of the project in hardhat/ on the chain.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { folder, here, program } from './programs.mjs';

export const sources = ['Probe.sol'];

export async function runTests(check, { url, name }, file, network = 'chain') {
  const report = join(folder, `hardhat-${name}-${file}.json`);
  rmSync(report, { force: true });
  const env = { CHAIN_URL: url, REPORT: report, HARDHAT_DISABLE_TELEMETRY_PROMPT: 'true' };
  const { err, out } = await program(join(here, 'node_modules/.bin/hardhat'), ['--network', network, 'test', `hardhat/${file}.cjs`], {
    cwd: here,
    env,
    ms: 300_000,
  });
  try {
    // Mocha's list `tests` omits a failed hook and the tests that it prevents.
    const { passes, failures, pending } = JSON.parse(readFileSync(report, 'utf8'));
    for (const { title } of passes) check.note(title, true);
    for (const test of [...failures, ...pending]) check.note(test.title, false, test.err.message?.split('\n')[0] ?? 'it did not run');
  } catch (error) {
    check.note('it runs', false, `${error.message}: ${err || out}`);
  }
}

export const run = (check, target) => runTests(check, target, 'contracts');
