#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The lanes against the libraries at length, for secp256k1, SM2 and P-256: any and mutated signatures, every verdict, key and
// text compared.
//   --count 10000000: so many of each
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { scenario, skipScript } from './harness/runner.mjs';
const { assert, option, root } = await import('./harness/chain.mjs');

const count = option('count', 10_000_000);
const test = process.env.CRYPTO_TEST ?? join(root, 'build/release/crypto_test');
// A CPU without SIMD engines has no instance of the tests that take an engine.
const listed = execFileSync(test, ['--gtest_list_tests'], { encoding: 'utf8' });
assert(listed.includes('P256Verification.'), `${test} lacks the tests of signatures`);
if (!/^Lanes.*\n.*# GetParam/m.test(listed)) await skipScript('this CPU has no SIMD engine');

await scenario('signatures', () => {
  const began = Date.now();
  const { status, stdout } = spawnSync(test, ['--gtest_filter=*Lanes*:P256*'], { env: { ...process.env, HANSE_SIGNATURES: String(count) }, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
  assert(status === 0, `the lanes and the library differ:\n${stdout}`);
  for (const suite of ['LanesSigners', 'LanesKnownSigners', 'LanesSm2', 'P256Verification'])
    assert(stdout.includes(` OK ] ${suite}.`), `no test of ${suite} ran`);
  console.log(`${count} any and ${count} mutated signatures: the same by lanes and by the library, ${Math.round((Date.now() - began) / 1000)} s`);
});
