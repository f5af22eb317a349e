// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands that read a deployment. Its host is a directory behind mocks of ssh and systemd. Its node has the
// default ports, and `deploy check` looks for systemd in /run, so the stage needs its own network and mount namespaces.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { chmodSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { hanse, root } from '../harness/chain.mjs';
import { isInNamespaces } from '../harness/namespaces.mjs';
import { must, write } from './commands.mjs';

const kFiles = ['bank/deploy.ini', 'release.tar.gz'];

/** @type {import('./commands.mjs').Row[]} */
export const kRows = [
  { line: 'deploy status bank', files: [...kFiles, 'bank/ca/ca.crt', 'host'] },
  // These describe hosts, and a host knows that its node is stopped. The plan then starts the node.
  { line: 'deploy plan bank', files: kFiles, passesOn: ['stopped'] },
  { line: 'deploy check bank', files: kFiles, passesOn: ['stopped'] },
];

const stopNode = () => execFileSync('systemctl', ['--user', 'stop', 'hanse@node0.service'], { env: { ...process.env, HOME: resolve('host') } });

/** @param {import('./commands.mjs').Crossing} cross */
export async function run(cross) {
  const environment = { PATH: process.env.PATH, TMPDIR: process.env.TMPDIR ?? '/tmp' };
  Object.assign(process.env, { PATH: `${join(root, 'tests/released/workspaces/host')}:${environment.PATH}`, TMPDIR: resolve('.'), HANSE: hanse });
  for (const directory of ['host', 'release/bin']) mkdirSync(directory, { recursive: true });
  write('release/bin/hanse', '#!/bin/sh\nexec "$HANSE" "$@"\n');
  chmodSync('release/bin/hanse', 0o755);
  execFileSync('tar', ['czf', 'release.tar.gz', 'release']);
  assert(isInNamespaces());
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', '/run']);
  mkdirSync('/run/systemd/system', { recursive: true });
  try {
    await must('deploy init bank');
    rmSync('bank/access.ini', { force: true });
    write('bank/deploy.ini', `[deployment]\nrelease = ../release.tar.gz\nrelease_sha256 = ${hash('sha256', readFileSync('release.tar.gz'))}\nsudo = no\n[chain]\nfund_test_accounts = yes
[host host0]\nssh = 127.0.0.1\n[node node0]\nhost = host0\n`);
    await must('deploy apply bank --accept outage');
    await cross.whole({});
    stopNode();
    await cross.lacking('stopped', {});
    renameSync('host', 'unreachable');
    await cross.lacking('cut-off', {});
  } finally {
    stopNode();
    execFileSync('umount', ['/run']);
    Object.assign(process.env, environment);
  }
}
