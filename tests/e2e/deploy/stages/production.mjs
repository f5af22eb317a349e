// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four nodes that were installed by hand are taken over, and then get a group, a new CA, encryption, scheduled
// backups and a standby. See production-steps.mjs for the option --kills.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { startEtcd } from '../../harness/site/servers.mjs';
import { withHosts } from '../hosts.mjs';
import { findKeys, keysBelow } from '../key-search.mjs';
import { assertReceiptsAt, commitTransfer } from '../load.mjs';
import { Operator, nodeOf, nodesOf } from '../operator.mjs';
import { addGroup, applyDespiteKill, createPassword, drillScheduledBackup, encryptNode, replaceAuthority, scheduleBackups } from '../production-steps.mjs';
import { currentRelease } from '../releases.mjs';

// `hanse node request` adds a node's number to its ports.
const offsetOf = host => Number(host.name.at(-1));

// The first two nodes run in the tarball's unit, and root starts the others from a shell. Returns their private keys.
async function installByHand(hosts) {
  const directory = join(hosts.directory, 'bank-a');
  const run = (...args) => execFileSync(hanse, args);
  run('org', 'new', directory, '--name', 'bank-a');
  for (const host of hosts.all) run('node', 'request', directory, '--host', host.address, '--index', `${offsetOf(host)}`);
  run('chain', 'assemble', directory, ...hosts.all.map(host => join(directory, `bank-a-${nodeOf(host)}.request`)), '--fund-test-accounts');
  const keys = keysBelow('operator', directory);
  await hosts.each(async host => {
    await host.run('tar -xz -C /usr/local --strip-components=1', { input: readFileSync(currentRelease()) });
    await host.run('mkdir /var/lib/hanse; tar -x -C /var/lib/hanse', { input: execFileSync('tar', ['-c', '-C', directory, nodeOf(host)]) });
    await host.run(`sed -i /^memory_budget_mb/d /var/lib/hanse/${nodeOf(host)}/config.ini`); // A new group would change it.
    rmSync(join(directory, nodeOf(host)), { recursive: true });
    await host.run(offsetOf(host) <= 2
      ? `systemd-sysusers; systemctl daemon-reload; systemctl enable --now hanse@${nodeOf(host)}`
      : `systemd-run --quiet --unit=shell hanse node run --dir /var/lib/hanse/${nodeOf(host)}`);
  });
  return keys;
}

async function takeOver(operator, history) {
  const identities = () => Promise.all(operator.hosts.map(host => host.run('cd /var/lib/hanse/node?; sha256sum conf/tls.* groups/*/{node.key,genesis}')));
  const before = await identities();
  for (const url of await operator.urls()) await until('the node commits', 60_000, async () => history.push(await commitTransfer(url)));
  assert.match(await operator.text(1, 'apply'), /cannot take over node1[^]*rpc\.web3_port = 8546/);
  for (const host of operator.hosts) operator.set(`node ${nodeOf(host)}`, { existing: 'yes', port_offset: offsetOf(host) });
  await applyDespiteKill(operator, 'takeover', /node3: take over the node/);
  assert.deepEqual(await identities(), before);
  for (const node of await nodesOf(operator.hosts)) assert.equal(node.user, 'hanse');
}

async function rejectSignInFile(operator) {
  writeFileSync(join(operator.directory, 'sign-in.ini'), '[oidc]\nisuer = https://example.invalid\n');
  const keys = { 'console.enabled': 'yes', 'console.sign_in': 'conf/sign-in.ini', 'file.conf/sign-in.ini': 'sign-in.ini' };
  operator.set('node node2', keys);
  assert.match(await operator.text(1, 'apply'), /node2[^]*has not loaded its files.*sign-in\.ini[^]*rolled back/);
  operator.set('node node2', Object.fromEntries(Object.keys(keys).map(key => [key, undefined])));
}

async function failOver(operator, history, etcd) {
  const [spare, , , primary] = operator.hosts;
  await createPassword(spare);
  operator.set('gateway gateway4', { node: 'node4', host: 'host3' });
  operator.set('standby standby4', { node: 'node4', host: spare.name, etcd: etcd.address });
  await applyDespiteKill(operator, 'standby', /receive the consensus keys of node4/, [spare, primary]);
  await operator.waitUntilClean();
  await primary.powerOff({ hard: true });
  const url = await spare.url(8545 + offsetOf(primary));
  await until('the standby serves', 60_000, async () => history.push(await commitTransfer(url)));
  await assertReceiptsAt([url], history);
  await commitTransfer(`${url}/groups/audit`);
  await drillScheduledBackup(spare);
  await primary.powerOn();
  await operator.waitUntilClean();
  operator.remove('standby standby4');
  await operator.expect(0, 'apply');
}

async function runProcedures(hosts, etcd) {
  const keys = await installByHand(hosts);
  const operator = await Operator.create(hosts);
  operator.env = hosts.recordSsh();
  operator.urls = (some = operator.hosts) => Promise.all(some.map(host => host.url(8545 + offsetOf(host))));
  const history = [];
  const procedures = {
    'nodes that were installed by hand are taken over': takeOver,
    'a file that a node rejects fails the run': rejectSignInFile,
    'a group is added to the running chain': addGroup,
    'the CA is replaced': replaceAuthority,
    'a node is encrypted': encryptNode,
    'backups are scheduled': scheduleBackups,
    'a standby is added, takes over and is removed': failOver,
  };
  for (const [name, procedure] of Object.entries(procedures)) {
    let hasPassed = false;
    await scenario(name, async () => {
      await procedure(operator, history, etcd);
      const urls = await operator.urls();
      history.push(await commitTransfer(urls[3]));
      await assertReceiptsAt(urls, history);
      assert.deepEqual((await operator.json(0, 'apply')).steps, []);
      hasPassed = true;
    });
    if (!hasPassed) return; // Each procedure builds on the earlier ones.
  }
  await scenario('no key has crossed the operator\'s machine in the clear', async () => {
    const sessions = hosts.recordings().map(file => readFileSync(file)).filter(bytes => bytes.length < 2 ** 22);
    assert.ok(sessions.some(bytes => bytes.includes('store-key ')));
    const ofNode = keys.filter(key => key.name.includes('node4'));
    assert.ok(ofNode.length > 0);
    assert.deepEqual(findKeys(ofNode, Buffer.concat([...sessions, Buffer.from(operator.transcript)])), []);
  });
}

export default function () {
  return withHosts({ count: 4 }, async hosts => {
    const etcd = await startEtcd(join(hosts.directory, 'etcd'), ['--heartbeat-interval', '100', '--election-timeout', '500'], '10.77.0.254');
    await runProcedures(hosts, etcd).finally(() => etcd.kill());
  });
}
