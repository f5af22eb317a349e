#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// WebAssembly modules give the same results and ink on wasmi and V8, on one thread and four, and on arm64 under qemu.
// Modules that terminate also run on V8 without metering, which shows that the rewrite preserves their behaviour.
//   --modules 1000 (of each kind)   --seed 1   --arm64 0: skip arm64
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { machine, tmpdir } from 'node:os';
import { join } from 'node:path';
import { option, root } from './harness/chain.mjs';
import { scenario, skip } from './harness/runner.mjs';
import { assemble, contract, expressionLoop, kImports, randomBytes, times, withEntryPoint } from './wasm-engines/modules.mjs';
import { traceMetered, traceOriginal } from './wasm-engines/v8.mjs';

const count = option('modules', 1000);
const seed = option('seed', 1);
const built = process.env.CARGO_TARGET_DIR ?? join(root, 'build/wasm-engines');
const directory = mkdtempSync(join(tmpdir(), 'hanse-wasm-'));
process.on('exit', () => rmSync(directory, { recursive: true, force: true }));

function build(args, env = {}) {
  execFileSync('cargo', ['build', '--quiet', '--release', '--locked', '--target-dir', built, ...args],
    { cwd: join(root, 'tests/e2e/wasm-engines'), env: { ...process.env, ...env }, stdio: 'inherit' });
}

// Uses the toolchain of cmake/arm64.cmake. Returns the command that runs the result.
function buildForArm64() {
  const sysroot = execFileSync(join(root, 'tools/arm64_root'), { encoding: 'utf8' }).trim();
  const target = 'aarch64-unknown-linux-gnu';
  build(['--target', target], {
    RUSTC: join(sysroot, 'usr/bin/rustc'),
    LD_LIBRARY_PATH: join(sysroot, `usr/lib/${machine()}-linux-gnu`),
    CARGO_TARGET_AARCH64_UNKNOWN_LINUX_GNU_LINKER: 'aarch64-linux-gnu-gcc',
  });
  return ['qemu-aarch64', '-L', sysroot, join(built, target, 'release/run')];
}

build(['--features', 'generate']);
const runners = [[join(built, 'release/run')]];
if (option('arm64', 1)) runners.push(buildForArm64());
else skip('arm64', 'disabled by --arm64 0');

// Runs the modules on every engine, requires identical traces, and returns the traces.
function compare(texts, ink, threadCounts = [1, 4]) {
  assert(texts.length > 0);
  const modules = texts.map(assemble);
  modules.forEach((module, i) => writeFileSync(join(directory, `${i}.wasm`), module));
  let traces = [];
  for (const [program, ...args] of runners) {
    for (const threads of threadCounts) {
      const argv = [...args, directory, texts.length, threads, ink].map(String);
      const lines = execFileSync(program, argv, { encoding: 'utf8', maxBuffer: 1 << 29 }).trimEnd().split('\n');
      assert.equal(lines.length, threads * texts.length);
      if (traces.length === 0) traces = lines.slice(0, texts.length);
      lines.forEach((line, i) => assert.equal(line, traces[i % texts.length], `module ${i % texts.length}, ${program}, ${threads} threads`));
    }
  }
  const counts = { metered: 0, original: 0, rejected: 0 };
  for (const [i, trace] of traces.entries()) {
    if (trace.startsWith('rejected')) {
      assert.match(trace, /segment does not fit/);
      assert.throws(() => traceOriginal(modules[i]), /Instance\(\).*out of bounds/);
      counts.rejected++;
      continue;
    }
    assert.equal(`${i}: ${trace}`, `${i}: ${traceMetered(texts[i], readFileSync(join(directory, `${i}.metered`)), ink)}`);
    counts.metered++;
    if (/OutOfInk|StackOverflow/.test(trace)) continue;
    assert.equal(`${i}: ${trace.replace(/ @\d+/g, '')}`, `${i}: ${traceOriginal(modules[i])}`);
    counts.original++;
  }
  console.log(`${counts.metered} modules agree, ${counts.original} of them also without metering; both engines reject ${counts.rejected}`);
  return traces;
}

await scenario('ink follows docs/internals/wasm.md', () => {
  const ink = 1e9;
  const entry = 1500 + 50; // The first run and one parameter.
  const long = 'local.get 0 drop '.repeat(250); // 100,000 ink: too much to merge.
  const cases = Object.entries({
    'i32.const 0': entry + 200,
    'local.get 0 if local.get 0 drop end i32.const 0': entry + 1700 + 400 + 200,
    [`local.get 0 if ${long} end i32.const 0`]: entry + 1700 + 200,
    [`local.get 0 if else ${long} end i32.const 0`]: entry + 1700 + 1500 + 200 + 101_500,
    '(loop (br_if 0 (i32.lt_u (local.tee 0 (i32.add (local.get 0) (i32.const 1))) (i32.const 10)))) i32.const 0': entry + 200 + 10 * 5700,
    '(memory.fill (i32.const 0) (i32.const 0) (i32.const 1000)) i32.const 0': entry + 800 + 25_000 + 1000 * 25,
  });
  const traces = compare(cases.map(([body]) => contract(body)), ink);
  assert.deepEqual(traces.map(trace => ink - Number(trace.match(/@(\d+)/)[1])), cases.map(([, used]) => used));
  assert.match(compare([contract('i32.const 0')], entry + 200)[0], /^returned 0 @0/);
  assert.match(compare([contract('i32.const 0')], entry + 199)[0], /^OutOfInk/);
});

await scenario('every kind of trap', () => {
  // Both $main and $recurse take 8 + 1 + 2 slots, so 2,978 frames fit.
  const rest = `(table 3 funcref) (elem (i32.const 0) $chainid)
    (func $recurse (param i32) (if (local.get 0) (then (call $recurse (i32.sub (local.get 0) (i32.const 1))))))
    (func $smallest (call $smallest))
    (func $largest (local ${'i64 '.repeat(4096)}) ${'local.get 0 '.repeat(1024)} call $largest unreachable)`;
  const cases = Object.entries({
    '(call $recurse (i32.add (local.get 0) (i32.const 2976))) i32.const 0': /^returned 0 @\d+; StackOverflow/,
    'call $smallest i32.const 0': /^StackOverflow/,
    'call $largest i32.const 0': /^StackOverflow/,
    'loop br 0 end i32.const 0': /^OutOfInk/,
    '(memory.fill (i32.const 0) (i32.const 0) (i32.const -1)) i32.const 0': /^OutOfInk/,
    '(memory.copy (i32.const 1) (i32.const 0) (i32.const 65536)) i32.const 0': /^memory access/,
    '(i32.load offset=65532 (local.get 0))': /^returned 0 @\d+; memory access/,
    '(i32.div_s (i32.const 0x80000000) (i32.sub (local.get 0) (i32.const 1)))': /^integer overflow @\d+; integer division/,
    '(i32.wrap_i64 (call_indirect (result i64) (local.get 0)))': /^chainid .*invalid indirect call/,
    '(call_indirect (result i32) (local.get 0))': /^invalid indirect call/,
    'unreachable': /^Unreachable/,
  });
  compare(cases.map(([body]) => contract(body, rest)), 1e8).forEach((trace, i) => assert.match(trace, cases[i][1]));
});

await scenario('modules of wasm-smith', () => {
  const imports = join(directory, 'imports.wasm');
  writeFileSync(imports, assemble(`(module ${kImports})`));
  const generate = i => execFileSync(join(built, 'release/generate'), [imports], { input: randomBytes(`${seed} ${i}`, 1 << 15) });
  const traces = compare(times(count, i => withEntryPoint(generate(i))), 2e7);
  assert(traces.filter(trace => trace.includes('returned')).length > count / 2);
});

await scenario('random expressions', () => {
  compare(times(count, i => expressionLoop(`${seed} ${i}`, 3)), 1e9).forEach(trace => assert.match(trace, /^returned/));
});

await scenario('long loops use no native stack', () => {
  // Host calls are removed because they unwind the native stack. Only the first call runs the loop 20,000 times.
  const loop = i => expressionLoop(`${seed} ${i}`, 20_000).replaceAll('memory.grow', 'i32.eqz')
    .replace('(loop', '(drop (br_if 0 (i32.const 0) (local.get 0))) (loop');
  compare(times(Math.ceil(count / 20), loop), 1e12, [1]).forEach(trace => assert.match(trace, /^returned/));
});
