// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The manual's path from bare hosts to a working chain, shared by a test and the benchmark.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse } from '../harness/chain.mjs';
import { start } from './hosts.mjs';
import { commitTransfer } from './load.mjs';
import { Operator } from './operator.mjs';
import { digestOf } from './releases.mjs';

/**
 * Runs `init`, edits its file once, creates an API key, runs `apply` and sends a transfer. `keyPath` ends a URL that
 * has the key.
 * @param {import('./hosts.mjs').Hosts} hosts
 * @param {string} release
 */
export async function reachFirstReceipt(hosts, release, sudo = true) {
  const operator = new Operator(join(hosts.directory, 'bank-a'), 'bank-a', sudo);
  operator.hosts = hosts.all;
  const destinations = hosts.all.flatMap(host => ['--host', `${sudo ? 'admin' : 'plain'}@${host.address}`]);
  const init = await start([hanse, 'deploy', 'init', operator.directory, '--release', release, '--release-sha256', digestOf(release), ...destinations]).done;
  assert.equal(init.status, 0, init.stderr);
  writeFileSync(operator.file, readFileSync(operator.file, 'utf8')
    .replace(/^sudo = yes$/m, `sudo = ${sudo ? 'yes' : 'no'}\nssh_config = ${hosts.sshConfig}`)
    .replace(/^\[chain\]$/m, '[chain]\nfund_test_accounts = yes'));
  const added = await start([hanse, 'client', 'add', operator.directory, 'payments', '--role', 'app', '-o', 'json']).done;
  assert.equal(added.status, 0, added.stderr);
  const keyPath = `/key/${JSON.parse(added.stdout).key}`;
  await operator.expect(0, 'apply');
  return { operator, keyPath, receipt: await commitTransfer(await hosts.all[0].url(8545) + keyPath) };
}
