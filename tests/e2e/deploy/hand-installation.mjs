// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Five hosts, of which four run a chain that was installed without `hanse deploy`, and an etcd for a standby.
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, until } from '../harness/chain.mjs';
import { startEtcd } from '../harness/site/servers.mjs';
import { withHosts } from './hosts.mjs';
import { keysBelow } from './key-search.mjs';
import { Operator, nodeOf } from './operator.mjs';
import { currentRelease } from './releases.mjs';

/**
 * `hanse node request` adds a node's number to its ports.
 * @param {import('./hosts.mjs').Host} host
 */
export const offsetOf = host => Number(host.name.at(-1));

// A chain with funded test accounts starts without a committee, which `hanse deploy` needs to add a member.
async function createCommittee(hosts, group, governor) {
  for (const host of hosts)
    await until(`${host.name} is ready`, 60_000, async () => (await fetch(`${await host.url(8600 + offsetOf(host))}/readyz?group=${group}`)).ok);
  let decision = '';
  for (const host of hosts.slice(0, 3)) {
    const node = `/var/lib/hanse/${nodeOf(host)}`, file = `/tmp/${group}.txt`;
    const command = decision ? `cat >${file}; hanse committee sign ${node} ${file} --yes` : `hanse committee new ${node} --group ${group} --governor ${governor} --out ${file}`;
    await host.run(command, { input: decision });
    decision = readFileSync(host.path(file), 'utf8');
  }
  await hosts[2].run(`hanse committee send /var/lib/hanse/node3 /tmp/${group}.txt`);
}

// The first two nodes run in the tarball's unit, and root starts the others from a shell. Returns their private keys.
async function installByHand(directory, hosts, groups) {
  const run = (...args) => execFileSync(hanse, args);
  run('org', 'new', directory, '--name', 'bank-a');
  for (const host of hosts)
    run('node', 'request', directory, '--host', host.address, '--remote-clients', 'open', '--index', `${offsetOf(host)}`, ...groups.flatMap(group => ['--group', group]));
  run('chain', 'assemble', directory, ...hosts.map(host => join(directory, `bank-a-${nodeOf(host)}.request`)), '--fund-test-accounts');
  const keys = keysBelow('operator', directory);
  await Promise.all(hosts.map(async host => {
    await host.run('tar -xz -C /usr/local --strip-components=1', { input: readFileSync(currentRelease()) });
    await host.run('mkdir /var/lib/hanse; tar -x -C /var/lib/hanse', { input: execFileSync('tar', ['-c', '-C', directory, nodeOf(host)]) });
    await host.run(`sed -i '/^memory_budget_mb/d; s/^remote_clients = open/remote_clients = secured/' /var/lib/hanse/${nodeOf(host)}/config.ini`); // As deploy.ini has them.
    rmSync(join(directory, nodeOf(host)), { recursive: true });
    await host.run(offsetOf(host) <= 2
      ? `systemd-sysusers; systemctl daemon-reload; systemctl enable --now hanse@${nodeOf(host)}`
      : `systemd-run --quiet --unit=shell hanse node run --dir /var/lib/hanse/${nodeOf(host)}`);
  }));
  for (const [id, suite] of groups.map(group => group.split(':'))) {
    const { address } = JSON.parse(`${run('key', 'show', join(directory, suite === 'sm' ? 'governor-sm.pem' : 'governor.pem'), '-o', 'json')}`);
    await createCommittee(hosts, id, address);
  }
  return keys;
}

/**
 * @typedef {object} Context
 * @property {import('./hosts.mjs').Hosts} hosts the last one is empty
 * @property {{ address: string }} etcd
 * @property {import('./key-search.mjs').Key[]} keys the private keys that the installation created
 * @property {{ transactionHash: string, blockHash: string }[]} receipts those that every node must keep
 */

/**
 * Runs `body` with an operator whose file describes the four nodes, but who has not applied it yet.
 * @param {string[]} groups as for `hanse node request --group`
 * @param {(operator: Operator, context: Context) => Promise<void>} body
 */
export function withChainInstalledByHand(groups, body) {
  return withHosts({ count: 5 }, async hosts => {
    const own = hosts.all.slice(0, 4);
    const keys = await installByHand(join(hosts.directory, 'bank-a'), own, groups);
    const operator = await Operator.create(hosts, { own });
    operator.set('chain', { groups: groups.join(', ') });
    operator.urls = (some = operator.hosts) => Promise.all(some.map(host => host.url(8545 + offsetOf(host))));
    const etcd = await startEtcd(join(hosts.directory, 'etcd'), ['--heartbeat-interval', '100', '--election-timeout', '500'], '10.77.0.254');
    await body(operator, { hosts, etcd, keys, receipts: [] }).finally(() => etcd.kill());
  });
}
