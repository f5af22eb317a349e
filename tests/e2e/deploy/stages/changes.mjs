// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Edits of the file: settings that reload or restart, certificate renewal, and adding and removing a node.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:tls';
import { rpc, until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { assertReceiptsAt, commitTransfer, underLoad } from '../load.mjs';
import { nodesOf, processesOf, scenariosOnChain, snapshotOf } from '../operator.mjs';

const actionsIn = plan => plan.steps.map(step => step.action);
const ask = async (host, method) => rpc(await host.url(20200), method, 'group0', '');

async function reloadForDenyList(operator) {
  const [first, second] = operator.hosts;
  const before = await nodesOf(operator.hosts);
  const peerCount = async () => (await ask(first, 'getPeers')).peers.length;
  const { processes } = await operator.json(0, 'status');
  const denied = processes.find(process => process.host === second.name).groups[0].node_id;
  operator.set('node node1', { 'p2p.deny': denied });
  assert.deepEqual(actionsIn(await operator.json(0, 'plan')), ['reload']);
  assert.match(await operator.text(1, 'apply'), /tolerates 0 more failures instead of 1/);
  await until('node1 disconnects node2', 30_000, async () => await peerCount() === 2);
  operator.set('node node1', { 'p2p.deny': undefined });
  assert.match(await operator.text(1, 'apply'), /--accept 'lift:node:/);
  await operator.expect(0, 'apply', '--accept', `lift:node:${denied}`);
  await until('node1 reconnects', 60_000, async () => await peerCount() === 3);
  assert.deepEqual(await nodesOf(operator.hosts), before);
}

async function restartForSetting(operator) {
  const before = await Promise.all(operator.hosts.map(snapshotOf));
  operator.set('settings', { 'limits.pool_count_max': 9000 });
  const stale = await operator.json(0, 'plan');
  operator.set('settings', { 'limits.pool_count_max': 9001 });
  const plan = await operator.json(0, 'plan');
  assert.deepEqual(actionsIn(plan), Array(4).fill('restart'));
  assert.match(plan.steps[0].details.join('\n'), /pool_count_max = 9001[^]*fault tolerance goes from 1 to 0/);
  assert.match(await operator.text(1, 'apply', '--plan', stale.digest), /changed since plan/);
  assert.deepEqual(await Promise.all(operator.hosts.map(snapshotOf)), before, 'plan or a stale apply changed a host');

  await underLoad(await operator.urls(), () => operator.expect(0, 'apply', '--plan', plan.digest));
  for (const [index, node] of (await nodesOf(operator.hosts)).entries()) {
    assert.notEqual(node.pid, before[index].processes[0].pid);
    await operator.hosts[index].run('grep -q "^pool_count_max = 9001" /var/lib/hanse/*/config.ini');
  }
  await operator.assertIdempotent();
}

// The certificate that a node presents to its peers, which is not necessarily the one on its disk.
async function presentedCertificate(host) {
  const socket = connect({ host: host.address, port: 30300, rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  const certificate = new X509Certificate(socket.getPeerCertificate().raw);
  socket.on('error', () => {}).destroy();
  return certificate;
}

async function renewCertificates(operator) {
  const daysLeft = certificate => Math.round((Date.parse(certificate.validTo) - Date.now()) / 86_400_000);
  const before = await nodesOf(operator.hosts);
  for (const host of operator.hosts) assert.equal(daysLeft(await presentedCertificate(host)), 40);
  operator.set('deployment', { certificate_days: undefined, renew_days: undefined });
  const plan = await operator.json(0, 'plan');
  assert.deepEqual(actionsIn(plan), Array(4).fill('reload'));
  assert.match(plan.steps[0].details.join('\n'), /expiry date/);
  await underLoad(await operator.urls(), () => operator.expect(0, 'apply'));
  for (const host of operator.hosts) {
    await until(`${host.name} presents a new certificate`, 30_000, async () => daysLeft(await presentedCertificate(host)) === 820);
  }
  assert.deepEqual(await nodesOf(operator.hosts), before);
  await operator.assertIdempotent();
}

async function addNode(operator, host) {
  const receipt = await commitTransfer((await operator.urls())[0]);
  const before = await nodesOf(operator.hosts);
  await underLoad(await operator.urls(), () => {
    operator.addNode(host);
    return operator.expect(0, 'apply');
  });
  assert.equal((await ask(host, 'getSealerList')).length, 5);
  await assertReceiptsAt([await host.url(8545)], [receipt]);
  assert.deepEqual(await nodesOf(operator.hosts.slice(0, 4)), before);
  await operator.assertIdempotent();
}

async function removeNode(operator) {
  const [leaver, ...others] = operator.hosts;
  const section = operator.sections['node node1'];
  operator.remove('node node1');
  assert.match(await operator.text(1, 'apply'), /set its role to removed/);
  await nodesOf([leaver]);

  operator.set('node node1', { ...section, role: 'removed' });
  await underLoad(await operator.urls(others), () => operator.expect(0, 'apply'));
  assert.equal((await ask(others[0], 'getSealerList')).length, 4);
  await leaver.reboot();
  await leaver.run('systemctl is-system-running --wait');
  assert.deepEqual(await processesOf(leaver), []);
  await leaver.run('cd /var/lib/hanse/node1/groups/group0; test -s node.key; test -n "$(ls data)"');
  await operator.assertIdempotent();
  operator.remove('node node1', 'host host1');
  await operator.assertIdempotent();
}

export default function () {
  const prepare = operator => operator.set('deployment', { certificate_days: 40, renew_days: 5 });
  return scenariosOnChain('changes', { count: 5, prepare }, async (operator, hosts) => {
    await scenario('a deny list is reloaded', () => reloadForDenyList(operator));
    await scenario('a setting restarts one node at a time', () => restartForSetting(operator));
    await scenario('expiring certificates are renewed without a restart', () => renewCertificates(operator));
    await scenario('a node is added', () => addNode(operator, hosts.all[4]));
    await scenario('a node is removed and keeps its data', () => removeNode(operator));
  });
}
