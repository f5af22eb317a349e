// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The changes that make a deployed chain fit for production. Each interrupts `apply` while clients send transfers, and
// expects a later run to finish the change. The stages `production` and `operations` share them.
//   --kills every   kill the command and its agents before each change that they make; default: once per procedure
//   --kills ca,standby   the same for some of takeover, group, ca, encryption, backups, hardware and standby
import assert from 'node:assert/strict';
import { option, until } from '../harness/chain.mjs';
import { offsetOf } from './hand-installation.mjs';
import { applyDespiteAllKills } from './kill-points.mjs';
import { assertReceiptsAt, commitTransfer, underLoad } from './load.mjs';
import { nodeOf, nodesOf, processesOf } from './operator.mjs';
import { countTokenKeys, installToken, kKeyUri, kPinFile, kTokens } from './softhsm.mjs';

/** @typedef {import('./operator.mjs').Operator} Operator */
/** @typedef {import('./hand-installation.mjs').Context} Context */

export const kInstalled = '/opt/hanse/current/bin/hanse';
const kPasswordFile = '/etc/hanse-password';
const kBackups = '/srv/backups', kArchive = '/srv/archive';
const killsEverywhereIn = procedure => option('kills', '').split(',').some(name => name === procedure || name === 'every');

/**
 * Kills `apply` when it starts the step that matches, and runs it again.
 * @param {Operator} operator
 * @param {string} procedure its name for --kills
 * @param {RegExp} step
 * @param {import('./hosts.mjs').Host[]} victims the hosts whose agents `--kills every` kills too
 */
async function applyDespiteKill(operator, procedure, step, victims = operator.hosts.slice(-1)) {
  assert.match(await operator.text(0, 'plan'), step);
  if (killsEverywhereIn(procedure)) return applyDespiteAllKills(operator, victims);
  const command = operator.start('apply');
  command.child.stdout.on('data', () => step.test(command.output.stdout) && command.child.kill('SIGKILL'));
  const { status, stdout, stderr } = await command.done;
  assert.equal(status, null, `the command was not killed:\n${stdout}${stderr}`);
  await operator.expect(0, 'apply');
}

/**
 * Runs `change` under load, and checks that no acknowledged transaction is lost.
 * @param {Operator} operator
 * @param {() => Promise<void>} change
 * @param {import('./hosts.mjs').Host[]} hosts those that the clients use
 */
async function withClients(operator, change, hosts = operator.hosts) {
  await underLoad(await operator.urls(hosts), async load => {
    await change();
    console.log(`the longest time between two receipts was ${Math.round(load.longestPauseMs())} ms`);
  }, option('kills', '') ? 2000 : 500);
}

/**
 * Like withClients(), and checks that `change` restarts no node.
 * @param {Operator} operator
 * @param {() => Promise<void>} change
 */
async function withoutRestart(operator, change) {
  const hosts = [...operator.hosts];
  const firstProcesses = () => Promise.all(hosts.map(async host => host.run(`systemctl show -p MainPID hanse@${nodeOf(host)}`)));
  const before = await firstProcesses();
  await withClients(operator, change);
  assert.deepEqual(await firstProcesses(), before);
}

/**
 * @param {Operator} operator
 * @param {Context} context
 */
export async function takeOver(operator, { receipts }) {
  const identities = () => Promise.all(operator.hosts.map(host => host.run('cd /var/lib/hanse/node?; sha256sum conf/tls.* groups/*/{node.key,genesis}')));
  const before = await identities();
  for (const url of await operator.urls()) await until('the node commits', 60_000, async () => receipts.push(await commitTransfer(url)));
  assert.match(await operator.text(1, 'apply'), /cannot take over node1[^]*rpc\.web3_port = 8546/);
  for (const host of operator.hosts) operator.set(`node ${nodeOf(host)}`, { existing: 'yes', port_offset: offsetOf(host) });
  await withClients(operator, () => applyDespiteKill(operator, 'takeover', /node3: take over the node/));
  assert.deepEqual(await identities(), before);
  for (const node of await nodesOf(operator.hosts)) assert.equal(node.user, 'hanse');
}

/** @param {Operator} operator */
export async function addGroup(operator) {
  operator.set('group audit', {});
  await withoutRestart(operator, () => applyDespiteKill(operator, 'group', /start group audit/));
  await commitTransfer(`${(await operator.urls())[1]}/groups/audit`);
}

/** @param {Operator} operator */
export async function replaceAuthority(operator) {
  // The stages write the same files, so each needs its own round of kills.
  for (const [index, stage] of (killsEverywhereIn('ca') ? ['trust', 'renew', 'retire'] : ['retire']).entries()) {
    operator.set(`ca ${operator.name}-ca`, { stage });
    await withoutRestart(operator, () => applyDespiteKill(operator, 'ca', index === 0 ? /create the successor/ : /reload/));
  }
  operator.remove(`ca ${operator.name}-ca`);
  for (const host of operator.hosts) {
    const shown = await host.run(`${kInstalled} certificate show /var/lib/hanse/${nodeOf(host)}`);
    assert.deepEqual([...new Set(shown.match(/\S+-ca(-\d+)?\b(?!\.crt)/g))], [`${operator.name}-ca-2`], shown);
  }
}

const createPassword = host => host.run(`head -c 32 /dev/urandom | base64 >${kPasswordFile}; chown hanse ${kPasswordFile}; sync`);

async function applyDespitePowerCut(operator, host, newFile) {
  const command = operator.start('apply');
  await until(`${newFile} appears`, 120_000, () => host.run(`test -e ${newFile} && echo yes`));
  await host.powerOff({ hard: true });
  command.child.kill('SIGKILL');
  await host.powerOn();
  await operator.expect(0, 'apply');
}

/**
 * Encrypts the last node, whose host loses power meanwhile.
 * @param {Operator} operator
 */
export async function encryptNode(operator) {
  const host = operator.hosts[operator.hosts.length - 1];
  const directory = `/var/lib/hanse/${nodeOf(host)}`;
  operator.set(`node ${nodeOf(host)}`, { encrypt_password_file: kPasswordFile, writable_directories: '/var/backups/hanse' });
  const before = await processesOf(host);
  assert.match(await operator.text(1, 'apply'), new RegExp(`${nodeOf(host)}[^]*${kPasswordFile}`));
  assert.deepEqual(await processesOf(host), before, 'a missing password must not stop the node');
  await createPassword(host);
  await withClients(operator, () => (killsEverywhereIn('encryption')
    ? applyDespiteAllKills(operator, [host])
    : applyDespitePowerCut(operator, host, `${directory}/encryption.ini`)));
  assert.match(await host.run(`${kInstalled} encryption status ${directory}`, { user: 'hanse' }), /-gcm, key /);
  await host.run(`grep -q ENCRYPTED ${directory}/groups/group0/node.key
    nsenter -m -t $(systemctl show -p MainPID --value hanse@${nodeOf(host)}) runuser -u hanse -- test -w /var/backups/hanse`);
}

/**
 * Waits until the schedule of a process has verified a backup, and drills it as the manual says.
 * @param {import('./hosts.mjs').Host} host
 */
async function drillScheduledBackup(host) {
  await until(`${host.name} has a verified backup`, 120_000, () => host.run(`ls -d ${kBackups}/hanse-*Z`));
  assert.match(await host.run(`cd /; ${kInstalled} drill $(ls -d ${kBackups}/hanse-*Z | tail -1)`, { user: 'hanse' }), /group group0[^]*private keys/);
}

/**
 * Gives the last node, which is encrypted by now, scheduled backups and a retention. Neither directory exists yet.
 * @param {Operator} operator
 */
export async function scheduleBackups(operator) {
  const host = operator.hosts[operator.hosts.length - 1];
  operator.set(`node ${nodeOf(host)}`, {
    'backup.directory': kBackups, 'backup.every': '24h', 'backup.keep': 2, 'archive.directory': kArchive, 'archive.keep_blocks': 100_000,
  });
  await withClients(operator, () => applyDespiteKill(operator, 'backups', new RegExp(`${nodeOf(host)}: restart`)));
  await drillScheduledBackup(host);
  await until('the archiver has written to its directory', 60_000, () => host.run(`ls -d ${kArchive}/group/group0`));
}

// Four of the five sealers are a quorum, so the last one must sign while the second one is stopped.
async function assertLastNodeVotes(operator) {
  const host = operator.hosts[1], [url] = await operator.urls();
  await host.run(`systemctl stop hanse@${nodeOf(host)}`);
  await commitTransfer(url);
  await host.run(`systemctl start hanse@${nodeOf(host)}`);
  await operator.waitUntilClean();
}

const assertKeysInDevice = (host, name) => host.run(`cd /var/lib/hanse/${name}/groups
  for file in {group0,audit}/node.key; do grep -q object=consensus $file; test -z "$(grep 'PRIVATE KEY' $file)"; done`);

/**
 * Adds a fifth sealer, whose key is generated in a device.
 * @param {Operator} operator
 * @param {Context} context
 */
export async function addNodeWithHardwareKey(operator, { hosts }) {
  const host = hosts.all[4], name = nodeOf(host);
  await withoutRestart(operator, async () => {
    operator.addNode(host, { port_offset: offsetOf(host), key_uri: kKeyUri, writable_directories: kTokens });
    assert.match(await operator.text(1, 'apply'), new RegExp(`${name}[^]*(${kPinFile}|libsofthsm2)`));
    await host.run(`test ! -e /var/lib/hanse/${name}/groups/group0/node.key`);
    await installToken(host);
    await applyDespiteKill(operator, 'hardware', new RegExp(`${name}: .*keys`));
  });
  await assertKeysInDevice(host, name);
  assert.equal(await countTokenKeys(host), 2, 'expected one public and one private key');
  await host.run(`sync -f ${kTokens}`); // SoftHSM does not sync its files.
  await host.reboot({ hard: true });
  await operator.waitUntilClean();
  await assertLastNodeVotes(operator);
}

/**
 * Gives the last node a standby on the first host, cuts the node's power, and removes the standby again.
 * @param {Operator} operator
 * @param {Context} context
 */
export async function failOver(operator, { etcd, receipts }) {
  const [spare] = operator.hosts, primary = operator.hosts[operator.hosts.length - 1];
  const node = nodeOf(primary), keys = operator.sections[`node ${node}`], number = offsetOf(primary);
  if (keys.encrypt_password_file) await createPassword(spare);
  if (keys.key_uri) await installToken(spare, primary);
  operator.set(`gateway gateway${number}`, { node, host: 'host3' });
  operator.set(`standby standby${number}`, { node, host: spare.name, etcd: etcd.address, etcd_ca: '' });
  await withClients(operator, async () => {
    await applyDespiteKill(operator, 'standby', new RegExp(`receive the consensus keys of ${node}`), [spare, primary]);
    await operator.waitUntilClean();
    await primary.powerOff({ hard: true });
    const url = await spare.url(8545 + number);
    await until('the standby serves', 60_000, async () => receipts.push(await commitTransfer(url)));
    await assertReceiptsAt([url], receipts);
    await commitTransfer(`${url}/groups/audit`);
    if (keys['backup.directory']) await drillScheduledBackup(spare);
    if (keys.key_uri) await assertKeysInDevice(spare, `standby${number}`);
    await primary.powerOn();
    await operator.waitUntilClean();
  }, operator.hosts.slice(0, 3));
  if (keys.key_uri) await assertLastNodeVotes(operator);
  operator.remove(`standby standby${number}`);
  await withClients(operator, async () => { await operator.expect(0, 'apply'); }, operator.hosts.slice(0, 3));
  assert.match(await operator.text(3, 'status'), new RegExp(`has a copy of the keys of ${node}`));
  await spare.run(`rm -r /var/lib/hanse/standby${number}`);
}
