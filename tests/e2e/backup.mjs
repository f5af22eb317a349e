#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One backup restores a whole node: a group, a Fabric channel, the policy, the audit log, the console and a CA. The schedule, the
// rotation and the restore survive being killed (docs/operate/backup-and-archive.md).
//   --stages schedule,stale,keys,kills
//   --stride 1          kill at every Nth system call
//   --syscalls rename,unlink,mkdir
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writePolicy } from './harness/access.mjs';
import { accept, accounts, get, hanse, option, post, rpc, transfer, until } from './harness/chain.mjs';
import { attempt, expectOutput } from './harness/commands.mjs';
import { atEveryKillPoint, requireStrace } from './harness/interrupt.mjs';
import { freePortsAt } from './harness/ports.mjs';
import { selectStages } from './harness/stages.mjs';
import { Process } from './operations/node.mjs';

const kLogin = { name: 'ann', password: 'correct horse battery' };
const kPolicy = '[access]\nanonymous = admin\n[role admin]\nclasses = *\n';
const beside = (chain, name) => join(chain.dir, '..', name);
const verifiedIn = directory => readdirSync(directory).filter(name => /^hanse-.*Z$/.test(name)).sort().map(name => join(directory, name));
const page = async (chain, name) => (await get(`${chain.console(0)}/${name}`)).text;
const remove = path => rmSync(path, { recursive: true, force: true });

async function commit(chain, nonce) {
  await until('the group is ready', 60_000, async () => (await page(chain, 'readyz?group=group0')).startsWith('ready'));
  const signed = await transfer(accounts[0], nonce, accounts[9].address);
  const hash = await rpc(chain.web3(0), 'eth_sendRawTransaction', signed);
  await until('the transaction is committed', 60_000, () => rpc(chain.web3(0), 'eth_getTransactionReceipt', hash));
  return hash;
}

async function buildEncryptedNode(chain, node) {
  const password = beside(chain, 'password'), ca = beside(chain, 'ca');
  writeFileSync(password, `${kLogin.password}\n`, { mode: 0o600 });
  chain.run('channel', 'new', 'mychannel', '--dir', chain.dir, '--fabric-port', String(await freePortsAt(11_008, [0])));
  chain.run('ca', 'new', ca, '--name', 'ca-org1', '--password-file', password);
  symlinkSync(ca, join(node, 'fabric-ca'));
  writePolicy(chain, 0, kPolicy);
  chain.run('encryption', 'on', node, '--password-file', password);
  chain.start();
  execFileSync(hanse, ['console', node, 'save-user', `name=${kLogin.name}`, 'role=admin', 'password=-'],
    { input: `${kLogin.password}\n`.repeat(2), stdio: 'pipe' });
  await until('the channel is ready', 60_000, async () => (await page(chain, 'readyz?channel=mychannel')).startsWith('ready'));
  await chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, '--block-size', '7');
}

async function schedule(chain) {
  const node = join(chain.dir, 'node0'), directory = beside(chain, 'backups');
  await buildEncryptedNode(chain, node);
  const hash = await commit(chain, 0);

  appendFileSync(join(node, 'config.ini'), `\n[backup]\ndirectory = ${directory}\nevery = 1 day\nkeep = 2\n`);
  await until('the node reports the mistake', 60_000, async () => /"backup".*cannot run.*every = 1 day/s.test(await page(chain, 'problems')));
  chain.configure(0, 'backup', 'every', '1s');
  await until('the node reports the failure', 60_000, async () => /"backup".*backup failed.*mount its volume/s.test(await page(chain, 'problems')));
  mkdirSync(directory);
  await until('a backup is being written', 60_000, () => readdirSync(directory).some(name => name.endsWith('.partial')));
  await new Process(node).stop('SIGKILL');
  chain.start();
  await until('a backup is verified', 120_000, () => verifiedIn(directory).length > 0);
  const [oldest] = verifiedIn(directory);
  await until('the oldest backup is deleted', 120_000, () => !existsSync(oldest));
  chain.configure(0, 'backup', 'every', '24h');
  await until('the schedule rests', 60_000, () => readFileSync(join(node, 'log/node.log'), 'utf8').includes('one every 86400 s'));
  await until('the metrics show the backups', 60_000, async () => /^hanse_backup_age_seconds\S+ \d[^]*^hanse_backups\S+ 2$/m.test(await page(chain, 'metrics')));
  await until('the problem is resolved', 60_000, async () => !(await page(chain, 'problems')).includes('backup'));
  assert.equal(readdirSync(directory).length, 2);

  chain.stop();
  const newest = verifiedIn(directory).at(-1), subjects = chain.json('drill', newest).checks.map(check => check.subject);
  for (const subject of ['encryption key', 'group group0', 'channel mychannel (peer)', 'channel mychannel (orderer)', 'configuration',
    'private keys', 'access policy', 'audit log (node)', 'console data', 'Fabric CA']) assert.ok(subjects.includes(subject), `${subject}: ${subjects}`);
  const namesNewest = new RegExp(`directory of backups.*${basename(newest)}$`, 'm');
  expectOutput(1, namesNewest, 'drill', directory);
  expectOutput(1, namesNewest, 'restore', directory, beside(chain, 'new'));
  expectOutput(1, /mistyped is not a complete backup/, 'restore', beside(chain, 'mistyped'), beside(chain, 'new'));
  remove(node);
  remove(beside(chain, 'ca'));
  expectOutput(0, /passwords of 1 console user\(s\) are disabled[^]*CA does not start yet/, 'restore', newest, node);
  renameSync(join(node, 'fabric-ca/ca.db.restored'), join(node, 'fabric-ca/ca.db'));
  chain.start();
  await assert.rejects(rpc(chain.web3(0), 'eth_blockNumber'), /credential is required/);
  renameSync(join(node, 'conf/access.ini.restored'), join(node, 'conf/access.ini'));
  chain.run('client', 'reload', node);
  assert.ok(await rpc(chain.web3(0), 'eth_getTransactionReceipt', hash));
  await commit(chain, 1);
  await until('the restored channel is ready', 60_000, async () => (await page(chain, 'readyz?channel=mychannel')).startsWith('ready'));
  assert.match(chain.run('console', node, 'users'), /ann/);
  assert.match(chain.run('console', node, 'ca-identities'), /admin/);
  assert.match((await post(`${chain.console(0)}/api/v1/login`, JSON.stringify(kLogin), 30_000)).text, /incorrect username or password/);
  chain.stop();
  rmSync(beside(chain, 'password'));
  const latest = verifiedIn(directory).at(-1); // The restored node's schedule may have replaced `newest`.
  expectOutput(1, /cannot use the password/, 'drill', latest);
  appendFileSync(join(latest, 'backup.ini'), '\n');
  expectOutput(1, /backup\.ini does not match/, 'drill', latest);
}

async function stale(chain) {
  const node = join(chain.dir, 'node0'), directory = beside(chain, 'backups');
  mkdirSync(directory);
  appendFileSync(join(node, 'config.ini'), `\n[backup]\ndirectory = ${directory}\nevery = 1s\n`);
  chain.run('chain', 'start', node);
  await until('the node reports the stale backup', 120_000, async () => /"backup".*no good backup.*stale/s.test(await page(chain, 'problems')));
  assert.deepEqual(verifiedIn(directory), []);
  chain.start();
  await until('a backup is verified', 120_000, () => verifiedIn(directory).length > 0);
}

// A node from release 0.4.0 has no recovery certificate.
async function keys(chain) {
  const node = join(chain.dir, 'node0'), directory = beside(chain, 'backups');
  rmSync(join(node, 'conf/recovery.crt'));
  mkdirSync(directory);
  appendFileSync(join(node, 'config.ini'), `\n[backup]\ndirectory = ${directory}\n`);
  chain.start();
  await until('the schedule continues', 120_000, async () => /hanse_backups\S* 1/.test(await page(chain, 'metrics')));
  chain.stop();
  const incomplete = /INCOMPLETE: the backup lacks the private keys/;
  expectOutput(1, incomplete, 'backup', node, beside(chain, 'single'));
  expectOutput(1, incomplete, 'backup', node, directory, '--keep', '2');
  assert.equal(verifiedIn(directory).length, 2);
  chain.run('backup', node, beside(chain, 'whole'), '--with-keys');
}

async function kills(chain) {
  const node = join(chain.dir, 'node0'), directory = beside(chain, 'backups'), saved = beside(chain, 'saved');
  const options = { stride: option('stride', 1), syscalls: option('syscalls', 'rename,unlink,mkdir').split(',') };
  writePolicy(chain, 0, kPolicy);
  chain.start();
  await commit(chain, 0);
  chain.stop();

  const rotate = ['backup', node, directory, '--keep', '1', '--with-keys'];
  chain.run(...rotate);
  const rotations = await atEveryKillPoint(rotate, {
    ...options,
    reset() {},
    check() {
      assert.ok(verifiedIn(directory).length > 0, 'no good backup is left');
      for (const backup of verifiedIn(directory)) chain.run('drill', backup);
      chain.run(...rotate);
      assert.equal(readdirSync(directory).length, 1);
    },
  });

  cpSync(verifiedIn(directory)[0], saved, { recursive: true });
  const restores = await atEveryKillPoint(['restore', saved, node], {
    ...options,
    reset: () => remove(node),
    check() {
      const hasFinished = existsSync(join(node, 'groups/group0/data/CURRENT')) && !existsSync(join(node, 'restore.incomplete'));
      if (!hasFinished) {
        assert.notEqual(attempt('chain', 'start', node).status, 0, 'a half-restored node starts');
        chain.run('restore', saved, node);
      }
      assert.match(chain.run('storage', 'verify', node), /block 1\b/);
      for (const name of ['conf/access.ini', 'conf/tls.key', 'audit', 'console/console.db']) assert.ok(existsSync(join(node, name)), name);
    },
  });
  console.log(`${rotations} kills of a rotation, ${restores} of a restore`);
}

const stages = { schedule, stale, keys, kills };
const chosen = selectStages(Object.keys(stages));
if (chosen.includes('kills')) await requireStrace();
for (const name of chosen) await accept(`backup, ${name}`, { nodes: name === 'stale' ? 4 : 1, args: ['--console', 'admin'] }, stages[name]);
