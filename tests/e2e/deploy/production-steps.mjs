// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The changes that make a deployed chain fit for production. Each interrupts `apply` once, and expects the next run to
// finish the change. The stages `production` and `operations` share them.
import assert from 'node:assert/strict';
import { until } from '../harness/chain.mjs';
import { commitTransfer, underLoad } from './load.mjs';
import { nodeOf, processesOf } from './operator.mjs';

/** @typedef {import('./operator.mjs').Operator} Operator */

export const kInstalled = '/opt/hanse/current/bin/hanse';
const kPasswordFile = '/etc/hanse-password';

/**
 * Kills `apply` when it starts the step that matches, and runs it again.
 * @param {Operator} operator
 * @param {RegExp} step
 */
export async function applyDespiteKill(operator, step) {
  assert.match(await operator.text(0, 'plan'), step);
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
  }, 200);
  assert.deepEqual(await firstProcesses(), before);
}

/** @param {Operator} operator */
export async function addGroup(operator) {
  operator.set('group audit', {});
  await withoutRestart(operator, () => applyDespiteKill(operator, /start group audit/));
  await commitTransfer(`${(await operator.urls())[1]}/groups/audit`);
}

/** @param {Operator} operator */
export async function replaceAuthority(operator) {
  operator.set(`ca ${operator.name}-ca`, { stage: 'retire' });
  await withoutRestart(operator, () => applyDespiteKill(operator, /create the successor/));
  operator.remove(`ca ${operator.name}-ca`);
  for (const host of operator.hosts) {
    const shown = await host.run(`${kInstalled} certificate show /var/lib/hanse/${nodeOf(host)}`);
    assert.deepEqual([...new Set(shown.match(/\S+-ca(-\d+)?\b(?!\.crt)/g))], [`${operator.name}-ca-2`], shown);
  }
}

/** @param {import('./hosts.mjs').Host} host */
export const createPassword = host => host.run(`head -c 32 /dev/urandom | base64 >${kPasswordFile}; chown hanse ${kPasswordFile}; sync`);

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
  const command = operator.start('apply');
  await until('the encryption starts', 120_000, () => host.run(`test -e ${directory}/encryption.ini && echo yes`));
  await host.powerOff({ hard: true });
  command.child.kill('SIGKILL');
  await host.powerOn();
  await operator.expect(0, 'apply');
  assert.match(await host.run(`${kInstalled} encryption status ${directory}`, { user: 'hanse' }), /-gcm, key /);
  await host.run(`grep -q ENCRYPTED ${directory}/groups/group0/node.key
    nsenter -m -t $(systemctl show -p MainPID --value hanse@${nodeOf(host)}) runuser -u hanse -- test -w /var/backups/hanse`);
}
