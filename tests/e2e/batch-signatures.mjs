#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares batch verification with the libraries, and checks that its tests catch injected bugs.
//   --count 10000000   signatures per curve, shared among the CPU cores
//   --sm2-count N      another number for SM2, whose library is several times slower
//   --stages compare,bugs
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { scenario, skipScript } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';
const { assert, option, root } = await import('./harness/chain.mjs');

const build = join(root, 'build/release'), test = join(build, 'crypto_test');

// Each has a name, a file in src/crypto/simd, the correct text and its replacement.
const bugs = [
  ['equal coefficients', 'batch/claims.cpp', '= draw_coefficients(claims.size())', '(claims.size(), draw_coefficients(1)[0])'],
  ['predictable coefficients', 'batch/claims.cpp', 'std::vector<U256> coefficients(count);', '$& static const Bytes first = random; std::copy_n(first.begin(), std::min(first.size(), random.size()), random.begin());'],
  ['short coefficients', 'batch/claims.cpp', 'kBytesEach = 16', 'kBytesEach = 8'],
  ['R is not validated', 'batch/claims.cpp', '!curve.contains(claim.point)', 'false'],
  ['the key is not validated', 'batch/claims.cpp', '!curve.contains(claim.key)', 'false'],
  ['opposite keys are merged', 'batch/claims.cpp', '->key == claim.key', '->key.x == claim.key.x'],
  ['x may exceed the prime', 'batch/serial_curve.cpp', 'point.x >= field.value() ||', ''],
  ['equal points add up to infinity', 'batch/serial_curve.cpp', 'r.is_zero() ? double_point(p) : Jacobian()', 'Jacobian()'],
  ['opposite points do not cancel', 'batch/multi_scalar.cpp', '(infinite[i / kLanes] >> (i % kLanes) & 1) == 0', 'true'],
  ['a failed batch is accepted', 'batch/hinted_batch.cpp', 'if (has_failed_) return;', ''],
  ['correct hints are blamed', 'batch/hinted_batch.cpp', '!is_true(claims_[i], indices_[i], out)', 'true'],
  ['a wrong y is not blamed', 'batch/hinted_batch.cpp', '*out.point_y[index] == claim.point.y', 'true'],
  ['the recovery ID is ignored', 'recover_signers.cpp', 'is_odd != one.y_is_odd', 'false'],
];

async function compare(curve, count) {
  const shards = availableParallelism();
  const results = await Promise.allSettled(Array.from({ length: shards }, (_, shard) => {
    const env = { ...process.env, HANSE_SIGNATURES: String(Math.ceil(count / shards)), HANSE_SIGNATURES_SEED: String(shard) };
    return promisify(execFile)(test, [`--gtest_filter=BatchSignatures.*/${curve}`], { env });
  }));
  const totals = [0, 0, 0];
  for (const [shard, result] of results.entries()) {
    if (result.status === 'rejected') throw new Error(`seed ${shard} failed:\n${result.reason.stdout}${result.reason.stderr}`);
    const figures = result.value.stdout.match(/compared (\d+) signatures: (\d+) .*, (\d+) wrong/).slice(1);
    for (const [i, figure] of figures.entries()) totals[i] += Number(figure);
  }
  assert(totals[0] >= count, `only ${totals[0]} signatures were compared`);
  console.log(`${curve}: ${totals[0]} results match the library; ${totals[1]} were accepted in correct batches, and ${totals[2]} hints were wrong`);
}

// Compiles the files of the bugs separately, and links them before the library so that their definitions win.
function injectBugs(scratch) {
  const commands = execFileSync('ninja', ['-t', 'commands', 'crypto_test'], { cwd: build, encoding: 'utf8', maxBuffer: 1 << 26 });
  const [compiler, ...linkArguments] = commands.trim().split('\n').at(-1).split('&&')[1].trim().split(/ +/);
  const sourceOf = file => readFileSync(join(root, 'src/crypto/simd', file), 'utf8');
  const compile = (name, text) => {
    const path = join(scratch, name);
    writeFileSync(path, text);
    execFileSync(compiler, ['-std=c++23', `-I${join(root, 'src')}`, '-c', path, '-o', `${path}.o`]);
    return `${path}.o`;
  };
  const runTests = objects => {
    const program = join(scratch, 'test');
    execFileSync(compiler, [...objects, ...linkArguments, '-s', '-Wl,--allow-multiple-definition', '-o', program], { cwd: build });
    return spawnSync(program, ['--gtest_filter=Batch*-*.MatchTheLibrary/*', '--gtest_fail_fast'], { encoding: 'utf8' });
  };
  const correct = [...new Set(bugs.map(bug => bug[1]))].map(file => compile(basename(file), sourceOf(file)));
  assert(runTests(correct).status === 0, 'the tests fail without an injected bug');
  for (const [name, file, text, replacement] of bugs) {
    assert(sourceOf(file).split(text).length === 2, `${file} must contain this exactly once: ${text}`);
    const { stdout } = runTests([compile('bug.cpp', sourceOf(file).replace(text, replacement)), ...correct]);
    const failed = stdout.match(/FAILED +\] ([\w./]+)/);
    assert(failed, `no test reports the bug "${name}":\n${stdout}`);
    console.log(`${name}: caught by ${failed[1]}`);
  }
}

const stages = selectStages(['compare', 'bugs']);
if (execFileSync(test, ['--gtest_filter=BatchArithmetic.Points*'], { encoding: 'utf8' }).includes('SKIPPED'))
  await skipScript('this CPU has no SIMD engine');

const count = option('count', 10_000_000);
if (stages.includes('compare')) {
  await scenario('secp256k1', () => compare('secp256k1', count));
  await scenario('SM2', () => compare('SM2', option('sm2-count', count)));
}
if (stages.includes('bugs')) {
  await scenario('injected bugs', () => {
    const scratch = mkdtempSync(join(tmpdir(), 'hanse-'));
    try { injectBugs(scratch); } finally { rmSync(scratch, { recursive: true }); }
  });
}
