// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// run.mjs record|check NAME ARCHIVE: records or checks the workspace that NAME.mjs describes. sandbox.mjs starts this script.
//
// NAME.mjs exports `parts`. Each part is one kind of stored data, and has any of these functions. Every phase calls its
// function of all parts in order.
//   create()   The release writes the files.
//   open()     A later build starts the processes that create() left running.
//   read()     Returns what the files contain, without changing them. The release's result is stored, and a later build's
//              result must include it, as for answers.jsonl.xz.
//   close()    The release stops its processes before the workspace is packed.
//   resume()   A later build continues to work with the files. It gets the release's result of read().
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { inspect } from 'node:util';
import { hanse } from '../../e2e/harness/chain.mjs';
import { scenario } from '../../e2e/harness/runner.mjs';
import { differences } from '../answers.mjs';
import { kWorkspace, read, write } from './workspace.mjs';

const [mode, name, archive] = process.argv.slice(2);
mkdirSync(kWorkspace);
process.chdir(kWorkspace);
Object.assign(process.env, { HOME: kWorkspace, HANSE: hanse }); // Scripts of the workspace call $HANSE.
const parts = Object.entries((await import(`./${name}.mjs`)).parts);

async function runPhase(phase) {
  const results = {};
  for (const [partName, part] of parts) results[partName] = await part[phase]?.() ?? null;
  return results;
}

async function record() {
  await runPhase('create');
  write('expected.json', JSON.stringify(await runPhase('read'), null, 1));
  await runPhase('close');
  const excluded = ['node.pid', 'log/*', 'releases/*/program'].map(pattern => `--exclude=${pattern}`);
  execFileSync('tar', ['cJf', archive, '--sort=name', '--owner=0', '--group=0', ...excluded, '.'], { env: { ...process.env, XZ_OPT: '-9e' } });
}

function printLogs() {
  for (const file of readdirSync('.', { recursive: true }).filter(path => /\/log\/\w+\.(log|out)$/.test(path)))
    console.log(`--- ${file}\n${read(file).trimEnd().split('\n').slice(-8).join('\n')}`);
}

// An archive has an entry in expected.json for each part that existed when it was recorded.
async function check() {
  execFileSync('tar', ['xJpf', archive]);
  const expected = JSON.parse(read('expected.json'));
  const recorded = parts.filter(([partName]) => partName in expected);
  assert(recorded.length > 0, 'the archive has no parts');
  assert.deepEqual(Object.keys(expected).filter(partName => !recorded.some(([known]) => known === partName)), [], 'recorded parts have no check');
  for (const [, part] of recorded) await part.open?.();
  for (const [partName, part] of recorded) {
    const changes = [...differences(expected[partName], await part.read?.() ?? null, partName)];
    assert(changes.length === 0, `this build reads other contents:\n${inspect(changes, { depth: 6 })}`);
  }
  for (const [partName, part] of recorded) await part.resume?.(expected[partName]);
  console.log(`checked: ${recorded.map(([partName]) => partName).join(', ')}`);
}

await scenario(`${mode} ${archive}`, async () => {
  try {
    await { record, check }[mode]();
  } catch (error) {
    printLogs();
    throw error;
  }
});
