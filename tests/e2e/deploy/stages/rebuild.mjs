// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hosts lose everything, and return by the commands in docs/operate/runbooks/deployment.md. No deployment here has a
// backup setting unless its scenario says so.
//   --short       only two banks with one host each
//   --only TEXT   the scenarios whose names contain the text
import assert from 'node:assert/strict';
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, option, rpc, until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { startEtcd } from '../../harness/site/servers.mjs';
import { Runbook } from '../../runbooks/sections.mjs';
import { start, withHosts } from '../hosts.mjs';
import { assertReceiptsAt, commitTransfer } from '../load.mjs';
import { Operator, withChain } from '../operator.mjs';

/** @param {import('../hosts.mjs').Host} host */
const wipe = host => host.run(`systemctl kill -s KILL 'hanse@*'; systemctl stop 'hanse@*'
  rm -rf /etc/systemd/system/hanse@* /etc/systemd/system/*.wants/hanse@* /opt/hanse /var/lib/hanse /etc/hanse
  systemctl daemon-reload`);
const hostOptions = hosts => hosts.flatMap(host => ['--host', host.name]);

// Returns a function that runs a step of the section in an operator's directory.
function runbook(anchor) {
  let actor;
  const book = new Runbook(`runbooks/deployment.md#${anchor}`, {
    start: line => line.trim().split(' ').slice(2),
    finish: (args, _, statuses) => actor.expect(statuses, ...args),
  });
  return (operator, step, status, names = { 'no name': '' }) => {
    actor = operator;
    return book.step(step, names, { statuses: [status] });
  };
}

async function foundTwoBanks(hosts) {
  const half = hosts.all.length / 2;
  const a = await Operator.create(hosts, { name: 'bank-a', own: hosts.all.slice(0, half) });
  const b = await Operator.create(hosts, { name: 'bank-b', own: hosts.all.slice(half) });
  a.set('chain', { founders: b.name });
  b.set('chain', { founders: a.name });
  await Promise.all([a.expect(3, 'apply'), b.expect(3, 'apply')]);
  a.send('bank-a.request', b);
  b.send('bank-b.request', a);
  await a.expect(3, 'apply');
  await b.expect([0, 3], 'apply');
  await Promise.all([a.waitUntilClean(), b.waitUntilClean()]);
  return [a, b];
}

async function loseBank(survivor, loser) {
  const step = runbook('a-member-has-lost-every-host');
  await Promise.all(loser.hosts.map(wipe));
  await step(loser, 1, 3, { host0: loser.hosts[0].name, host1: loser.hosts.at(-1).name });
  assert.match(await survivor.text(1, 'recover'), /no sealer is known to have lost its votes/);
  loser.send(`${loser.name}.recovery`, survivor);
  await step(survivor, 3, 3);
  survivor.send(`${survivor.name}.recovery`, loser);
  await step(loser, 4, 0);
  await step(survivor, 5, 0);
  for (const operator of [survivor, loser]) {
    await operator.waitUntilClean();
    assert.deepEqual(readdirSync(operator.directory).filter(name => name.endsWith('.recovery')), []);
  }
}

async function twoBanks(hosts) {
  const [a, b] = await foundTwoBanks(hosts);
  const urls = [...await b.urls(), ...await a.urls()];
  if (hosts.all.length > 2) await loseBank(b, a); // No sealer has voted yet.
  const receipts = [await commitTransfer(urls[0])];
  await loseBank(a, b);
  receipts.push(await commitTransfer(urls[0]));
  await assertReceiptsAt(urls, receipts);
  if (hosts.all.length === 2) return;

  await wipe(b.hosts[0]);
  assert.match(await b.text(1, 'apply'), /hanse deploy rebuild --host host3/);
  await runbook('a-host-is-lost')(b, 3, 0, { host0: 'host3' });
  await b.assertIdempotent();
  await a.hosts[0].run('systemctl stop hanse@node1'); // The quorum now needs the rebuilt sealer.
  await assertReceiptsAt(urls.slice(0, 2), [...receipts, await commitTransfer(urls[0])]);
}

// The directory is restored from a copy that lacks what `apply` can save again.
async function loseDirectory(operator) {
  const copy = new Operator(`${operator.directory}.copy`, operator.name);
  cpSync(operator.directory, copy.directory, { recursive: true });
  rmSync(operator.directory, { recursive: true });
  Object.assign(copy, { hosts: operator.hosts, sections: operator.sections });
  for (const name of ['backups', 'sealed-keys', 'recovery.key']) {
    rmSync(join(copy.directory, name), { recursive: true });
    await copy.expect(3, 'status');
    for (const step of [2, 3]) await runbook('the-deployment-directory-is-lost')(copy, step, 0);
  }
  return copy;
}

async function oneOrganisation(original) {
  original.set('group audit', {});
  await original.expect(0, 'apply');
  const operator = await loseDirectory(original);
  const { hosts } = operator;
  const urls = await operator.urls(), audit = urls.map(url => `${url}/groups/audit`);
  const receipts = [], auditReceipts = [];
  const commit = async () => {
    receipts.push(await commitTransfer(urls[0]));
    auditReceipts.push(await commitTransfer(audit[0]));
    await assertReceiptsAt(urls, receipts);
    await assertReceiptsAt(audit, auditReceipts);
  };
  await commit();
  for (const lost of [hosts.slice(0, 1), hosts.slice(0, 2)]) {
    await Promise.all(lost.map(wipe));
    if (lost.length > 1) assert.match(await operator.text(1, 'rebuild', '--host', 'host1'), /add --host host2/);
    await operator.expect(0, 'rebuild', ...hostOptions(lost));
    await commit();
  }
  await operator.expect(0, 'backup');
  assert.equal(readdirSync(join(operator.directory, 'backups/node1')).length, 2);
  await Promise.all(hosts.map(wipe));
  assert.match(await operator.text(1, 'rebuild', ...hostOptions(hosts)), /add --accept rollback/);
  await operator.expect(0, 'rebuild', ...hostOptions(hosts), '--accept', 'rollback');
  await commit();
  await operator.assertIdempotent();
}

// Only the scheduled backup has the last block, and only the recovery key reveals the password.
async function encryptedNodeWithChannel(hosts) {
  const [host] = hosts.all;
  const operator = await Operator.create(hosts);
  await host.run('useradd --system --user-group --create-home hanse; echo correct horse battery staple | install -D -m 400 -o hanse /dev/stdin /etc/hanse/password');
  operator.set('node node1', { 'fabric': 'peer, orderer', 'encrypt_password_file': '/etc/hanse/password', 'backup.directory': '/mnt/backups' });
  operator.set('channel trade', {});
  await operator.expect(0, 'apply');
  const url = await host.url(8545), receipt = await commitTransfer(url);
  await until('a backup has the block', 60_000, () => host.run('/opt/hanse/current/bin/hanse backup /var/lib/hanse/node1 /mnt/backups --keep 2', { user: 'hanse' }));
  const saved = join(operator.directory, 'backups/node1');
  const drill = (...args) => start([hanse, 'drill', join(saved, readdirSync(saved).sort().at(-1)), ...args]).done;
  assert.equal((await drill()).status, 1);
  assert.equal((await drill('--recovery-key', join(operator.directory, 'recovery.key'))).status, 0);
  await wipe(host);
  await operator.expect(0, 'rebuild', '--host', host.name, '--accept', 'rollback');
  assert.equal((await rpc(url, 'eth_getTransactionReceipt', receipt.transactionHash)).blockHash, receipt.blockHash);
  await commitTransfer(url);
  await operator.assertIdempotent();
}

// The node returns from its standby, even if the directory has no copy of its key, and then both return from a backup.
async function pair(hosts) {
  const [first, second] = hosts.all;
  const operator = await Operator.create(hosts, { own: [first] });
  const etcd = await startEtcd(join(hosts.directory, 'etcd'), [], '10.77.0.254');
  try {
    operator.set('host host2', { ssh: `admin@${second.address}` });
    operator.set('gateway gateway1', { node: 'node1', host: 'host2' });
    operator.set('standby standby1', { node: 'node1', host: 'host2', etcd: etcd.address, etcd_ca: '' });
    await operator.expect(0, 'apply');
    await operator.waitUntilClean();
    const urls = await operator.urls(hosts.all), receipts = [await commitTransfer(urls[0])];
    await wipe(first);
    await until('the standby serves', 120_000, async () => receipts.push(await commitTransfer(urls[1])));
    for (const name of ['sealed-keys', 'backups']) rmSync(join(operator.directory, name), { recursive: true });
    await operator.expect(0, 'rebuild', '--host', 'host1');
    await operator.waitUntilClean();
    await Promise.all(hosts.all.map(wipe));
    await operator.expect(0, 'rebuild', ...hostOptions(hosts.all), '--accept', 'rollback');
    await operator.waitUntilClean();
    await assertReceiptsAt([urls[0]], [...receipts, await commitTransfer(urls[0])]);
  } finally {
    await etcd.kill();
  }
}

export default async function () {
  const isShort = process.argv.includes('--short');
  const scenarios = Object.entries({
    'one of two banks loses every host': () => withHosts({ count: isShort ? 2 : 4 }, twoBanks),
    'an organisation loses its directory, and one, two and all of its hosts': () => withChain({}, oneOrganisation),
    'a pair loses its primary, and then both hosts': () => withHosts({ count: 2 }, pair),
    'an encrypted node with a channel returns from its newest backup': () => withHosts({ count: 1 }, encryptedNodeWithChannel),
  });
  for (const [name, run] of scenarios.slice(0, isShort ? 1 : undefined)) if (name.includes(option('only', ''))) await scenario(name, run);
}
