#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Certificate and trust commands when they are killed, when the CA is kept apart, and with a private group and a standby.
//   --stages interrupted,offlineCa,privateGroup,addNode,ownServiceFiles,tokenKey
//   --stride 1    kill at every Nth system call of each kind
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, option, setKey, until } from './harness/chain.mjs';
import { attempt as attemptArgs } from './harness/commands.mjs';
import { atEveryKillPoint, requireStrace, runInterrupted } from './harness/interrupt.mjs';
import { startEtcd } from './harness/site/servers.mjs';
import { connectTls, served } from './harness/tls-client.mjs';
import { scenario } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';

await requireStrace();
const read = file => readFileSync(file, 'utf8');
const started = [];

const attempt = command => attemptArgs(...command.trim().split(/\s+/));
function run(command) {
  const { status, stdout, output } = attempt(command);
  assert.equal(status, 0, `hanse ${command}: ${output}`);
  return stdout;
}
function rejected(command, reason) {
  const { status, output } = attempt(command);
  assert.equal(status, 1, `hanse ${command} was not rejected: ${output}`);
  assert.match(output, reason);
}
async function kill(command, syscall, count) {
  const { killed, output } = await runInterrupted(command.split(' '), syscall, count);
  assert(killed, `hanse ${command} was not killed: ${output}`);
}
function start(dir) {
  started.push(dir);
  run(`chain start ${dir}`);
}
const portOptions = base => `--p2p-port ${base} --rpc-port ${base + 4} --web3-port ${base + 8} --console-port ${base + 12}`;
const hasPeers = (dir, group, count) => until(`${dir} has ${count} peers in ${group}`, 60_000, () =>
  JSON.parse(attempt(`chain status ${dir} --group ${group} -o json`).stdout).nodes[0].peers === count);

function createBank(name, base) {
  run(`org new ${name} --name ${name}`);
  run(`node request ${name} --host 127.0.0.1 ${portOptions(base)}`);
  return `${name}/${name}-node0.request`;
}

// The files in a directory, without the CA's copies, with the number of PEM objects in each. Each key must fit its certificate.
function describeFiles(dir) {
  const files = readdirSync(dir, { recursive: true }).filter(file => !file.includes('issued/')).sort();
  for (const file of files.filter(one => one.endsWith('.key') && files.includes(one.replace(/key$/, 'crt')))) {
    const key = read(join(dir, file)), certificate = new X509Certificate(read(join(dir, file.replace(/key$/, 'crt'))));
    assert(key.includes('ENCRYPTED') || certificate.checkPrivateKey(createPrivateKey(key)), `${file} does not fit its certificate`);
  }
  return files.map(file => (/\.(crt|pem)$/.test(file) ? `${file} ${read(join(dir, file)).split('-----BEGIN').length}` : file));
}

// The command works in `work`. Killed anywhere and run again, it must leave the same files as one uninterrupted run.
async function checkResumes(command) {
  const copy = (from, to) => {
    rmSync(to, { recursive: true, force: true });
    cpSync(from, to, { recursive: true, verbatimSymlinks: true });
  };
  copy('work', 'before');
  run(command);
  const expected = describeFiles('work');
  await atEveryKillPoint(command.split(' '), {
    syscalls: ['rename', 'unlink', 'fsync'],
    stride: option('stride', 1),
    reset: () => copy('before', 'work'),
    check(syscall) {
      if (syscall === 'rename') assert(attempt('doctor work').output.includes(`&& hanse ${command}`), 'doctor does not name the command');
      run(command);
      assert.deepEqual(describeFiles('work'), expected);
    },
  });
}

async function interrupted() {
  const base = await freePorts(23000, 48), second = createBank('b', base + 16), third = createBank('c', base + 32);
  run('org new work --name a');
  for (const command of [`node request work --host 127.0.0.1 --remote-clients open ${portOptions(base)}`, `chain assemble work work/a-node0.request ${second}`,
    `org trust work ${third}`, 'org distrust work c', 'client new work payments', 'certificate new-authority work',
    'certificate revoke work payments', 'client renew work payments', 'certificate renew work --new-key', 'certificate distrust work a-ca'])
    await checkResumes(command);

  // The files that releases before 0.4.0 left if `new-authority` was interrupted.
  for (const extension of ['crt', 'key']) cpSync(`work/ca/ca.${extension}`, `work/ca/a-ca-2.${extension}`);
  cpSync('b/ca/ca.key', 'work/ca/ca.key');
  rejected('doctor work', /ca\.key: .*does not match the CA certificate/);
  run('certificate new-authority work');
  run('certificate revoke work payments');

  writeFileSync('password', 'correct horse battery staple\n', { mode: 0o600 });
  run(`chain new encrypted --nodes 1 ${portOptions(base)} --encrypt-password-file password`);
  await kill('certificate renew encrypted --new-key', 'rename', 3);
  assert(existsSync('encrypted/node0/conf/.tls.crt.staged'), 'the kill did not fall between key and certificate');
  assert.equal(spawnSync('grep', ['-rl', 'PRIVATE KEY', 'encrypted/node0', 'encrypted/certificates.journal']).status, 1);
  start('encrypted');
}

async function checkClient(port, dir, isAccepted) {
  await until(`${dir} is ${isAccepted ? 'accepted' : 'rejected'}`, 60_000, async () => {
    const client = connectTls('127.0.0.1', port, dir);
    client.ask();
    await until('the node responds', 10_000, () => client.heard || client.ended).finally(client.close);
    return isAccepted ? client.heard.includes('"result"') : /alert/.test(client.ended);
  });
}

async function offlineCa() {
  const base = await freePorts(23000, 16), port = base + 4;
  run(`chain assemble a ${createBank('a', base)}`);
  mkdirSync('server');
  renameSync('a/node0', 'server/node0');
  start('server/node0');
  run('client request stolen stolen');
  run('client issue a stolen/sdk.csr stolen');
  const session = connectTls('127.0.0.1', port, 'stolen');
  await served(session);
  assert.match(run('certificate revoke a stolen'), /NO NODE ENFORCES/);
  run('certificate install server/node0 a/ca/crl.pem');
  await until('the revoked session ends', 30_000, () => session.ended);
  rejected('client issue a stolen/sdk.csr stolen', /key of revoked certificate/);

  run('certificate new-authority a');
  run('certificate trust server/node0 a/ca/ca.crt');
  run('client new a payments');
  await checkClient(port, 'a/clients/payments', true);
  run('certificate revoke a node0');
  run('certificate install server/node0 a/ca/crl.pem');
  assert.match(run('certificate show server/node0'), /REVOKED/);
  for (const file of ['first.csr', 'repeated.csr']) run(`certificate request server/node0 ${file}`);
  run('certificate issue a first.csr node0.crt');
  run('certificate install server/node0 node0.crt');
  for (const dir of ['server/node0', 'a']) run(`certificate distrust ${dir} a-ca`);
  await checkClient(port, 'a/clients/payments', true);
  await checkClient(port, 'a/sdk', false);
  assert.match(run('node request a --host 127.0.0.1 --index 1'), /a-node1\.request/);
}

// Bank B seals only in `trade`, which it shares with bank A. Bank A's standby leads.
async function privateGroup() {
  const base = await freePorts(23000, 96), etcd = await startEtcd(join(process.cwd(), 'etcd'));
  const [first, second] = ['a', 'b', 'c'].map((name, i) => createBank(name, base + 16 * i));
  run(`chain assemble a ${first}`);
  run('chain invite a invitation');
  run('chain join b invitation');
  run(`org trust a ${second}`);
  const keys = run('group key b'), [nodeOfB] = keys.match(/[0-9a-f]{128}/);
  run(`group new a trade ${keys} --no-proposal`);
  run('group join b a/trade.genesis --no-proposal');

  run('certificate revoke a sdk');
  run('chain invite a invitation');
  assert.doesNotMatch(read('invitation'), /trade/);
  run('chain join c invitation');
  assert.equal(read('c/node0/conf/crl.pem'), read('a/ca/crl.pem'));
  run('chain invite a invitation --group trade');
  assert.doesNotMatch(read('invitation'), /group0/);

  run(`site split a/node0 --rpcs 1 --gateways 1 --site-port ${base + 48}`);
  // Otherwise the primary would apply the edits below before the commands can warn of them.
  run(`site add standby a/node0 --etcd ${etcd.address} --site-port ${base + 72} --no-sync-config`);
  ['a', 'b'].forEach(start);
  await hasPeers('b', 'trade', 1);
  await until('the standby takes over', 60_000, () => run('site switch a/node0'));
  await hasPeers('a', 'trade', 1);
  const losesTrade = /group trade would lose its quorum/, config = read('a/node0/config.ini');
  rejected('org distrust a b', losesTrade);
  rejected('certificate distrust a b-ca', losesTrade);
  rejected('certificate revoke b node0', losesTrade);
  cpSync('b/ca', 'copy/ca', { recursive: true });
  run('certificate revoke copy node0');
  rejected('certificate install a copy/ca/crl.pem', losesTrade);
  writeFileSync('a/node0/config.ini', setKey('deny', nodeOfB)(config));
  rejected('doctor a', /lose the quorum of group trade/);
  // Without an address to dial, only the open session identifies bank B.
  writeFileSync('a/node0/config.ini', setKey('peers', '')(config));
  rejected('org distrust a b', losesTrade);
  writeFileSync('a/node0/config.ini', config);

  // The open session still has bank B's old certificate, which must not block dropping the old CA.
  run('certificate new-authority b');
  run('certificate trust a b/ca/ca.crt');
  run('certificate renew b');
  await until('the old CA can be dropped', 30_000, () => run('certificate distrust a b-ca'));
  await hasPeers('b', 'trade', 1);

  await kill('org distrust a b --accept outage', 'kill', 1);
  run('org distrust a b --accept outage');
  await hasPeers('b', 'trade', 0);
  assert.equal(read('a/node0/standby0/conf/ca.crt'), read('a/node0/conf/ca.crt'));
}

async function addNode() {
  run(`chain new chain --nodes 1 --group group0 --group other ${portOptions(await freePorts(23000, 16))}`);
  start('chain');
  const command = 'node add chain --seal --group other';
  await kill(command, 'rename', 2);
  await kill(command, 'clone3', 1);  // The first thread is that of its first RPC request.
  rejected('doctor chain', /`node add` was interrupted/);
  await kill(command, 'unlink', 1);
  assert.match(run(command), /node1 seals in group other/);
  assert.deepEqual(readdirSync('chain').sort(), ['ca', 'node0', 'node1', 'recovery.key', 'sdk']);
  assert.deepEqual(readdirSync('chain/node1/groups'), ['other']);
}

// An RPC service with TLS files of its own does not get those of its node.
async function ownServiceFiles() {
  const base = await freePorts(23000, 32), service = 'chain/node0/rpc0';
  run(`chain new chain --nodes 1 --form pro --rpcs 1 --gateways 1 --site-port ${base + 16} ${portOptions(base)}`);
  cpSync('chain/node0/conf', `${service}/conf`, { recursive: true });
  const withOwnFiles = section => `${section.replace(/^(ca|certificate|key) =.*\n/gm, '')}ca = conf/ca.crt\ncertificate = conf/tls.crt\nkey = conf/tls.key\n`;
  writeFileSync(`${service}/config.ini`, read(`${service}/config.ini`).replace(/^\[rpc\]\n(?:(?!\[).*\n)*/m, withOwnFiles));
  start('chain');
  await checkClient(base + 4, 'chain/sdk', true);
  run('certificate revoke chain sdk');
  await checkClient(base + 4, 'chain/sdk', false);
}

async function tokenKey() {
  mkdirSync('tokens');
  process.env.SOFTHSM2_CONF = join(process.cwd(), 'softhsm2.conf');
  writeFileSync(process.env.SOFTHSM2_CONF, `directories.tokendir = ${process.cwd()}/tokens\n`);
  writeFileSync('pin', '654321', { mode: 0o600 });
  execFileSync('softhsm2-util', ['--init-token', '--free', '--label', 'bank', '--so-pin', '123456', '--pin', read('pin')]);
  const uri = `pkcs11:token=bank;object=node0?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=${process.cwd()}/pin`;
  await kill(`key new ${uri} node.key`, 'rename', 1);
  run(`key new ${uri} node.key`);
  run('key check node.key --count 1');
  rejected(`key new ${uri} second.key`, /a key with that name already exists/);
}

const stages = { interrupted, offlineCa, privateGroup, addNode, ownServiceFiles, tokenKey };
const root = mkdtempSync(join(tmpdir(), 'hanse-pki-'));
const stopAll = () => started.splice(0).forEach(dir => attempt(`chain stop ${dir}`));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
process.on('exit', () => {
  stopAll();
  rmSync(root, { recursive: true, force: true, maxRetries: 5 });
});
for (const name of selectStages(Object.keys(stages))) {
  process.chdir(mkdtempSync(join(root, name)));
  await scenario(name, stages[name]);
  stopAll();
}
