// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The changes that make a deployed chain fit for production. Each interrupts `apply`, and expects a later run to finish
// the change. The stages `production` and `operations` share them.
//   --kills every   kill the command and its agents before each change that they make; default: once per procedure
//   --kills ca,standby   the same for some of takeover, group, ca, encryption, backups and standby
import assert from 'node:assert/strict';
import { option, until } from '../harness/chain.mjs';
import { applyDespiteAllKills } from './kill-points.mjs';
import { commitTransfer, underLoad } from './load.mjs';
import { nodeOf, processesOf } from './operator.mjs';

/** @typedef {import('./operator.mjs').Operator} Operator */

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
export async function applyDespiteKill(operator, procedure, step, victims = operator.hosts.slice(-1)) {
  assert.match(await operator.text(0, 'plan'), step);
  if (killsEverywhereIn(procedure)) return applyDespiteAllKills(operator, victims);
  const command = operator.start('apply');
  command.child.stdout.on('data', () => step.test(command.output.stdout) && command.child.kill('SIGKILL'));
  const { status, stdout, stderr } = await command.done;
  assert.equal(status, null, `the command was not killed:\n${stdout}${stderr}`);
  await operator.expect(0, 'apply');
}

/**
 * Checks that `change` restarts no node, and that the chain commits before and after it.
 * @param {Operator} operator
 * @param {() => Promise<void>} change
 */
async function withoutRestart(operator, change) {
  const firstProcesses = () => Promise.all(operator.hosts.map(async host => host.run(`systemctl show -p MainPID hanse@${nodeOf(host)}`)));
  const before = await firstProcesses();
  await underLoad(await operator.urls(), async load => {
    await change();
    const times = load.receipts.map(receipt => receipt.seenAt);
    console.log(`the longest time between two receipts was ${Math.round(Math.max(...times.slice(1).map((time, index) => time - times[index])))} ms`);
  }, option('kills', '') ? 1000 : 200);
  assert.deepEqual(await firstProcesses(), before);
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

/** @param {import('./hosts.mjs').Host} host */
export const createPassword = host => host.run(`head -c 32 /dev/urandom | base64 >${kPasswordFile}; chown hanse ${kPasswordFile}; sync`);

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
  if (killsEverywhereIn('encryption')) await applyDespiteAllKills(operator, [host]);
  else await applyDespitePowerCut(operator, host, `${directory}/encryption.ini`);
  assert.match(await host.run(`${kInstalled} encryption status ${directory}`, { user: 'hanse' }), /-gcm, key /);
  await host.run(`grep -q ENCRYPTED ${directory}/groups/group0/node.key
    nsenter -m -t $(systemctl show -p MainPID --value hanse@${nodeOf(host)}) runuser -u hanse -- test -w /var/backups/hanse`);
}

/**
 * Waits until the schedule of a process has verified a backup, and drills it as the manual says.
 * @param {import('./hosts.mjs').Host} host
 */
export async function drillScheduledBackup(host) {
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
  await applyDespiteKill(operator, 'backups', new RegExp(`${nodeOf(host)}: restart`));
  await drillScheduledBackup(host);
  await until('the archiver has written to its directory', 60_000, () => host.run(`ls -d ${kArchive}/group/group0`));
}
