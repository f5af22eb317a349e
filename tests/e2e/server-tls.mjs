#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// etcd and TiKV need TLS outside loopback, unless the operator chooses otherwise. The test reaches its own servers as
// 0.0.0.0, which is not a loopback address, but which Linux connects to this machine.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept } from './harness/chain.mjs';
import { expectOutput } from './harness/commands.mjs';
import { Pair } from './harness/site/pair.mjs';
import { startServers } from './harness/site/servers.mjs';

await accept('TLS for etcd and TiKV', { nodes: 1 }, async chain => {
  const site = await Pair.prepare(chain);
  await chain.startedServers.etcd.kill();
  const servers = chain.startedServers = await startServers(join(chain.dir, '../servers'));
  const [etcd, tikv] = [servers.etcd, servers.tikv].map(server => server.address.replace('127.0.0.1', '0.0.0.0'));

  const other = join(chain.dir, '../other'), create = ['chain', 'new', other, '--nodes', '1', '--form', 'max', '--etcd', etcd, '--tikv', tikv];
  expectOutput(1, /needs TLS.*--tikv-ca/, ...create, '--etcd-ca', 'none');
  expectOutput(1, /needs TLS.*--etcd-ca/, ...create, '--tikv-ca', 'none');
  assert(!existsSync(other), 'a refused chain was written');
  chain.run(...create, '--etcd-ca', 'none', '--tikv-ca', 'none');
  for (const process of ['node0', 'node0/standby0'])
    assert.equal(readFileSync(join(other, process, 'config.ini'), 'utf8').match(/^(etcd_)?ca = *$/gm)?.length, 2, process);

  const move = ['storage', 'move', site.node, '--to', 'tikv', '--tikv', tikv], add = ['site', 'add', 'standby', site.node, '--etcd', etcd, ...site.ports];
  chain.start();
  chain.stop();
  expectOutput(1, /needs TLS/, ...move);
  chain.run(...move, '--tikv-ca', 'none');
  chain.run(...site.split);
  expectOutput(1, /needs TLS/, ...add);
  chain.run(...add, '--etcd-ca', 'none');

  // Without the empty key, the file is as release 0.4.0 wrote it.
  const file = join(site.node, 'config.ini'), chosen = readFileSync(file, 'utf8');
  for (const [line, key] of /** @type {const} */ ([[/^etcd_ca = *\n/m, /\[failover\] etcd_ca/], [/^ca = *\n/m, /\[tikv\] ca/]])) {
    writeFileSync(file, chosen.replace(line, ''));
    expectOutput(1, key, 'doctor', site.node);
    expectOutput(1, key, 'node', 'run', '--dir', site.node);
  }
  writeFileSync(file, chosen);
  chain.start();
  await site.ready();
  await site.commit();
});
