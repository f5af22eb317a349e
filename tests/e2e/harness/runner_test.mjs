// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A failure or a skip in a script must reach its exit code, the end of its output and the totals of `./dev test`.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const directory = mkdtempSync(join(tmpdir(), 'hanse-runner-'));
process.on('exit', () => rmSync(directory, { recursive: true }));
const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
const run = (program, ...args) => spawnSync(program, args, { cwd: directory, env, encoding: 'utf8' });

const pass = "await scenario('good', () => {});";
const fail = "await scenario('bad', () => { throw new Error('wrong'); });";
const reject = "Promise.reject(new Error('stray'));";
/** @type {[name: string, source: string, status: number, output: RegExp][]} */
const cases = [
  ['passes', `${pass} await new Promise(done => setTimeout(done, 50)); await scenario('later', () => {});`, 0, /later/],
  ['fails', `${fail} ${pass}`, 1, /good[^]*FAILED: bad: wrong\n$/],
  ['exits', `${fail} process.exit(0);`, 1, /FAILED: bad: wrong\n$/],
  ['rejects', `await scenario('good', () => { ${reject} });`, 1, /FAILED: uncaught error: stray\n$/],
  ['throws', `${pass} throw new Error('outside');`, 1, /FAILED: uncaught error: outside\n$/],
  ['hangs', "await scenario('stuck', () => new Promise(() => {})); process.exit();", 1, /FAILED: stuck: .*\n$/],
  ['skips', `await skipScript('no tool'); ${fail}`, 77, /SKIPPED: all scenarios: no tool/],
  ['skips_late', `${fail} await skipScript('no tool');`, 1, /FAILED: bad: wrong\n$/],
  ['skips_part', "await scenario('good', () => skip('part', 'a sanitizer runs'));", 0, /^SKIPPED: part: a sanitizer runs/m],
];
for (const [name, source, status, output] of cases) {
  const imports = `import { scenario, skip, skipScript } from '${new URL('runner.mjs', import.meta.url)}';`;
  writeFileSync(join(directory, `${name}.mjs`), imports + source);
  test(`a script that ${name}`, () => {
    const direct = run(process.execPath, `${name}.mjs`);
    assert.equal(direct.status, status);
    assert.match(direct.stdout, output);
    assert.equal(run(process.execPath, '--test', `${name}.mjs`).status, status === 1 ? 1 : 0);
  });
}

test('the summary names failed cases, and fails on an undeclared skip, a missing executable and an empty selection', () => {
  writeFileSync(join(directory, 'gtest.txt'), 'a.cpp:1: Skipped\na sanitizer runs\n[  SKIPPED ] A.B (0 ms)\n[  SKIPPED ] A.B\n');
  writeFileSync(join(directory, 'failed.txt'), '[  FAILED  ] A.C (12 ms)\n[  FAILED  ] 1 test, listed below:\n[  FAILED  ] A.C\n');
  writeFileSync(join(directory, 'CTestTestfile.cmake'), [
    ...['fails', 'skips', 'skips_part'].map(name => `add_test(${name} "${process.execPath}" ${name}.mjs)`),
    'set_tests_properties(skips PROPERTIES SKIP_RETURN_CODE 77)',
    'add_test(unit cat gtest.txt)',
    'add_test(failing_unit sh -c "cat failed.txt && false")',
    'add_test(missing ./missing)',
    'add_test(empty echo "[==========] 0 tests from 0 test suites ran.")',
  ].join('\n'));
  run('ctest', '--output-junit', 'tests.xml');
  const summary = run(fileURLToPath(new URL('../../../tools/test_summary', import.meta.url)), 'tests.xml');
  assert.equal(summary.status, 1);
  assert.deepEqual(summary.stdout.trim().split('\n'), [
    'skipped: skips_part: part: a sanitizer runs',
    'skipped: unit: A.B: a sanitizer runs',
    'failed: fails',
    'failed: failing_unit: A.C',
    'failed: missing',
    'failed: empty: it selects no test case',
    'failed: skips: all scenarios: no tool (tests/skips.ini does not allow this skip)',
    '2 passed, 5 failed, 2 skipped',
  ]);
});
