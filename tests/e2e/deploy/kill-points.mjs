// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Kills `hanse deploy apply`, and its agents, before each change that they make (kill-points.c).
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, copyFileSync, existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../harness/chain.mjs';

const kVisited = '/run/kill-points'; // The sandbox has its own /run.
const kPointsMax = 80;

function buildLibrary() {
  const library = join(tmpdir(), 'kill-points.so');
  if (!existsSync(library)) execFileSync('gcc', ['-shared', '-fPIC', join(root, 'tests/e2e/deploy/kill-points.c'), '-o', library]);
  return library;
}

/**
 * Repeats `apply` until it succeeds. Only a kill may make it fail.
 * @param {import('./operator.mjs').Operator} operator
 * @param {import('./hosts.mjs').Host[]} victims the hosts whose agents are killed
 */
export async function applyDespiteAllKills(operator, victims) {
  const library = buildLibrary(), { env } = operator;
  const directories = [kVisited, ...victims.map(host => host.path(kVisited))];
  const visited = () => directories.flatMap((directory, index) => readdirSync(directory).map(name => `${victims[index - 1]?.name ?? 'operator'}: ${name}`));
  for (const directory of directories) {
    mkdirSync(directory);
    chmodSync(directory, 0o777);
  }
  for (const host of victims) {
    const installed = host.path('/usr/lib/kill-points.so');
    if (!existsSync(installed)) copyFileSync(library, installed); // Overwriting it would crash a node that has it loaded.
    await host.run('echo /usr/lib/kill-points.so >/etc/ld.so.preload');
  }
  operator.env = { ...env, LD_PRELOAD: library };
  try {
    for (let before = [], last = []; ;) {
      const { status, stdout, stderr } = await operator.start('apply').done;
      if (status === 0) break;
      const added = visited().filter(point => !before.includes(point));
      assert.ok(added.length > 0, `apply does not recover from a kill at ${last}:\n${stdout}${stderr}`);
      assert.ok(before.length < kPointsMax, `the kill points do not end: ${added}`);
      before = [...before, ...added];
      last = added;
    }
    for (const host of victims) assert.ok(readdirSync(host.path(kVisited)).length > 0, `nothing was killed on ${host.name}`);
    console.log(`apply was killed at ${visited().length} points${process.argv.includes('--verbose') ? `:\n${visited().join('\n')}` : ''}`);
  } finally {
    operator.env = env;
    for (const directory of directories) rmSync(directory, { recursive: true });
    for (const host of victims) await host.run('rm /etc/ld.so.preload; sync');
  }
}
