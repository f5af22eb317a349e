#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse client` and `hanse certificate web3` on running Air and Pro nodes. A command returns only when its change is in
// force, so no check waits for a policy. All servers listen on loopback.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { Socket, allLogs, callWith, configureRpc, kAccessDenied, sendReload } from './harness/access.mjs';
import { accept, freePorts, hanse, suspend, until } from './harness/chain.mjs';
import { startEtcd } from './harness/site/servers.mjs';

/** @typedef {import('./harness/chain.mjs').Chain} Chain */

/** Runs a command that may fail, and returns its exit status and output. @param {string[]} args */
function attempt(...args) {
  const { status, stdout, stderr } = spawnSync(hanse, args, { encoding: 'utf8', env: { ...process.env, SUDO_USER: 'alice' }, timeout: 60_000 });
  return { status, output: stdout + stderr };
}

/** @param {number} status @param {RegExp} pattern @param {string[]} args */
function expectOutput(status, pattern, ...args) {
  const result = attempt(...args);
  assert.match(result.output, pattern);
  assert.equal(result.status, status, result.output);
}

/** Returns the HTTP status of a request to each node. @param {Chain} chain @param {string} [token] */
const statuses = (chain, token) => chain.all(async (/** @type {number} */ i) => (await callWith(chain.web3(i), { token }, 'eth_chainId')).status);
/** @param {Chain} chain @param {string | undefined} token @param {number} status */
const expectStatus = async (chain, token, status) => assert.deepEqual(await statuses(chain, token), Array(chain.count).fill(status));
/** @param {Chain} chain */
const policyFile = chain => join(chain.dir, 'node0/conf/access.ini');

/** Returns the doctor's findings about clients. @param {Chain} chain */
function clientFindings(chain) {
  const { nodes } = JSON.parse(attempt('doctor', chain.dir, '-o', 'json').output);
  return nodes.flatMap((/** @type {any} */ node) => node.findings).filter((/** @type {any} */ one) => one.subject === 'clients')
    .map((/** @type {any} */ one) => one.text).join('\n');
}

/** @param {Chain} chain @param {string[]} processes */
async function checkKeys(chain, processes) {
  assert.doesNotMatch(attempt('doctor', chain.dir).output, /settings:|clients:| note (?!.*has no committee)/, 'a new chain runs what its files say');
  expectOutput(1, /hanse client init/, 'client', 'list', chain.dir);
  await expectStatus(chain, undefined, 200);
  assert.deepEqual(chain.json('client', 'init', chain.dir).in_force, processes);
  await expectStatus(chain, undefined, 401);
  assert.equal(statSync(policyFile(chain)).mode & 0o777, 0o600);
  assert.equal(chain.status()[0].role, 'sealer', 'local commands keep working');
  assert.equal((await callWith(chain.native(0), {}, 'getBlockNumber', 'group0', '')).status, 401);

  const first = chain.json('client', 'add', chain.dir, 'payments', '--role', 'app');
  await expectStatus(chain, first.key, 200);
  assert.equal((await callWith(chain.web3(0), { token: first.key }, 'txpool_content')).json.error.code, kAccessDenied);
  expectOutput(1, /^denied: txpool_content requires the class pool/, 'client', 'explain', chain.dir, 'txpool_content', '--client', 'payments');
  expectOutput(0, /^allowed: /, 'client', 'explain', chain.dir, 'eth_chainId', '--client', 'payments');

  const file = join(chain.dir, '../payments.key');
  assert.doesNotMatch(chain.run('client', 'rotate', chain.dir, 'payments', '--overlap', '10m', '--key-file', file), /hk_/);
  const second = readFileSync(file, 'utf8').trim();
  for (const key of [first.key, second]) await expectStatus(chain, key, 200);
  assert.equal(chain.json('client', 'list', chain.dir).policies[0].clients[0].keys.length, 2);
  chain.run('client', 'revoke', chain.dir, 'payments', '--key', first.key_id);
  await expectStatus(chain, first.key, 401);
  await expectStatus(chain, second, 200);
  const third = chain.json('client', 'rotate', chain.dir, 'payments').key;
  await expectStatus(chain, second, 401);
  await expectStatus(chain, third, 200);
  expectOutput(0, /revoked the client payments/, 'client', 'revoke', chain.dir, 'payments');
  await expectStatus(chain, third, 401);
  const logs = allLogs(chain.dir);
  assert(logs.includes(`${userInfo().username} (sudo by alice)`), 'the audit log names the operator');
  for (const key of [first.key, second, third]) assert(!logs.includes(key));
}

/** @param {Chain} chain */
async function checkTls(chain) {
  const token = chain.json('client', 'add', chain.dir, 'portal', '--role', 'reader').key;
  /** Resolves once the port presents a certificate from the chain's current CA. @param {string} servername */
  const served = servername => until(`TLS for ${servername}`, 10_000, async () => {
    const tls = { ca: readFileSync(join(chain.dir, 'ca/ca.crt')), servername };
    return (await callWith(chain.web3(0).replace('http', 'https'), { token, tls }, 'eth_chainId')).status === 200;
  });
  chain.run('certificate', 'web3', chain.dir, '--host', 'RPC.example.com');
  await served('rpc.example.com');
  chain.run('certificate', 'new-authority', chain.dir);
  chain.run('certificate', 'renew', chain.dir);
  await served('rpc.example.com');
  expectOutput(0, /web3 +node0-web3 +by chain0-ca-2 .* for rpc.example.com, 127.0.0.1/, 'certificate', 'show', chain.dir);
  return token;
}

/** @param {Chain} chain */
async function checkCertificateClient(chain) {
  const [ca, cert, key] = ['ca.crt', 'sdk.crt', 'sdk.key'].map(name => readFileSync(join(chain.dir, 'sdk', name)));
  const tls = { ca, cert, key, servername: 'node0' };
  const status = async () => (await callWith(chain.native(0).replace('http', 'https'), { tls }, 'getBlockNumber', 'group0', '')).status;
  assert.equal(await status(), 401);
  chain.run('client', 'add', chain.dir, 'sdk', '--role', 'app', '--certificate', join(chain.dir, 'sdk/sdk.crt'));
  assert.equal(await status(), 200);
  chain.run('client', 'revoke', chain.dir, 'sdk');
  assert.equal(await status(), 401);
}

/** @param {Chain} chain */
async function checkEditedFiles(chain) {
  const file = policyFile(chain), node = join(chain.dir, 'node0'), clean = readFileSync(file, 'utf8');
  const windows = `\ufeff${clean.replace('# anonymous =', 'anonymous =').replaceAll('\n', '\r\n')}`;
  for (const saved of [Buffer.from(windows), Buffer.from(windows, 'utf16le')]) {
    writeFileSync(file, saved);
    assert.match(clientFindings(chain), /differs from the policy in force/);
    expectOutput(0, /in force on node0/, 'client', 'reload', node);
    assert.deepEqual(await statuses(chain), [200, 401]);
    expectOutput(0, /the nodes differ/, 'client', 'list', chain.dir);
    expectOutput(0, /^callers without a credential have the role reader$/m, 'client', 'list', node);
    assert.deepEqual(chain.json('client', 'list', chain.dir).policies.map((/** @type {any} */ one) => one.other_callers),
      ['reader', null].map(anonymous => ({ anonymous, certificates: null, wallet: null, issuers: [] })));
    const { key } = chain.json('client', 'add', node, 'windows', '--role', 'app');
    assert.deepEqual(await statuses(chain, key), [200, 401]);
    assert.match(readFileSync(file, 'utf8'), /## Put comments on lines of their own\.\r\n[^]*\[client windows\]\r\n/);
  }
  writeFileSync(file, clean.replace('mode = enforce', 'mod = enforce'));
  const line = clean.split('\n').indexOf('mode = enforce') + 1;
  expectOutput(1, new RegExp(`access.ini:${line}: \\[access\\] mod`), 'client', 'reload', chain.dir);
  assert.match(clientFindings(chain), /\] mod\b/);
  assert.deepEqual(await statuses(chain), [200, 401], 'the previous policy stays in force');
  writeFileSync(file, clean);
  chain.run('client', 'reload', chain.dir);
  assert.equal(clientFindings(chain), '');
}

/** Commands report what node0 runs, and a typo does not block a revocation. @param {Chain} chain */
async function checkSettingsInForce(chain) {
  const node = join(chain.dir, 'node0'), files = [join(node, 'config.ini'), policyFile(chain)];
  const [config, policy] = files.map(file => readFileSync(file, 'utf8'));
  const { key } = chain.json('client', 'add', node, 'leaver', '--role', 'app');
  const socket = await Socket.open(chain.web3(0), { token: key });
  const closed = new Promise(resolve => socket.ws.on('close', (/** @type {number} */ code, /** @type {Buffer} */ reason) => resolve(`${code} ${reason}`)));

  writeFileSync(files[0], config.replace(/^access_policy = .*/m, '').replace(/^plain = .*/m, 'plain = none'));
  const unapplied = /access_policy is not in force[^]*\[rpc\] plain is not in force: it is `none` in config.ini, but `loopback`/;
  expectOutput(1, unapplied, 'client', 'reload', node);
  expectOutput(1, unapplied, 'doctor', node);
  expectOutput(0, /^leaver +app +active[^]*access_policy is not in force/m, 'client', 'list', node);

  for (const file of files) writeFileSync(file, `oops\n${readFileSync(file, 'utf8')}`);
  expectOutput(0, /in force on node0\n.*access.ini:1: invalid line/, 'client', 'revoke', node, 'leaver');
  assert.equal((await statuses(chain, key))[0], 401);
  assert.equal(await closed, '1008 the client leaver is revoked');
  expectOutput(0, /^leaver +app +revoked/m, 'client', 'list', node);

  writeFileSync(files[0], config);
  writeFileSync(files[1], policy);
  assert.deepEqual(chain.json('client', 'reload', node).warnings, []);
}

/** A service's own settings are reported, and cannot be laxer than its node's `web3_plain`. @param {Chain} chain @param {string} token */
async function checkServiceSettings(chain, token) {
  const node = join(chain.dir, 'node0'), files = ['.', 'rpc0'].map(name => join(node, name, 'config.ini'));
  const saved = files.map(file => readFileSync(file, 'utf8'));
  writeFileSync(files[1], saved[1].replace('[rpc]\n', '[rpc]\nweb3_plain = all\n'));
  expectOutput(1, /node0\/rpc0: \[rpc\] web3_plain is not in force.*restart the service/, 'client', 'reload', node);
  chain.stop();
  chain.run('chain', 'start', join(node, 'rpc0'));
  await expectStatus(chain, undefined, 503);
  chain.start();
  configureRpc(chain, 0, { web3_plain: 'none' });
  sendReload(chain, 0);
  await until('the service rejects plain HTTP', 10_000, async () => (await statuses(chain, token))[0] === 403);
  chain.stop();
  files.forEach((file, i) => writeFileSync(file, saved[i]));
  chain.start();
}

/** @param {Chain} chain */
function checkMistakes(chain) {
  const before = readFileSync(policyFile(chain), 'utf8'), dir = chain.dir;
  expectOutput(1, /no role "App"; available: admin, app, reader/, 'client', 'add', dir, 'x', '--role', 'App');
  expectOutput(2, /--role/, 'client', 'add', dir, 'x');
  expectOutput(2, /--no-expiry/, 'client', 'add', dir, 'x', '--role', 'app', '--days', '5', '--no-expiry');
  expectOutput(1, /already exists/, 'client', 'add', dir, 'portal', '--role', 'reader');
  expectOutput(1, /cannot create/, 'client', 'add', dir, 'x', '--role', 'app', '--key-file', join(dir, 'ca/ca.crt/sub/key'));
  expectOutput(1, /no client "portl"; available: .*portal/, 'client', 'revoke', dir, 'portl');
  expectOutput(2, /empty/, 'client', 'revoke', dir, 'portal', '--key', '');
  expectOutput(1, /such as 30s/, 'client', 'rotate', dir, 'portal', '--overlap', '24');
  expectOutput(1, /did you mean eth_call\?/, 'client', 'explain', dir, 'eth_Call', '--role', 'app');
  expectOutput(1, /--client or --role/, 'client', 'explain', dir, 'eth_call');
  expectOutput(2, /rotate/, 'client', 'rotat', dir, 'portal');
  expectOutput(1, /missing/, 'client', 'init', join(dir, 'missing'));
  expectOutput(1, /without a scheme/, 'certificate', 'web3', dir, '--host', 'https://rpc.example.com');
  assert.equal(readFileSync(policyFile(chain), 'utf8'), before);
  assert(!existsSync(join(dir, 'clients.journal')));
}

/** A standby that takes over enforces the changes that were made while it stood by. @param {Chain} chain @param {string} older */
async function checkStandby(chain, older) {
  const node = join(chain.dir, 'node0'), etcd = await startEtcd(join(chain.dir, '../etcd'));
  try {
    chain.run('site', 'add', 'standby', node, '--etcd', etcd.address, '--site-port', String(await freePorts(28500, 16)));
    const token = chain.json('client', 'rotate', node, 'portal', '--overlap', '0').key;
    await until('the standby takes over', 30_000, () => attempt('site', 'switch', node).status === 0);
    await expectStatus(chain, older, 401);
    await expectStatus(chain, token, 200);
    assert.deepEqual(chain.json('client', 'revoke', node, 'portal').in_force, ['node0/rpc0', 'node0/rpc1', 'node0/standby0']);
    await expectStatus(chain, token, 401);
    assert.equal(clientFindings(chain), '');
    chain.stop();
  } finally {
    await etcd.kill();
  }
}

await accept('client commands on Air nodes', { nodes: 2, room: 1, form: 'air' }, async chain => {
  chain.start();
  await checkKeys(chain, ['node0', 'node1']);
  await checkCertificateClient(chain);
  const token = await checkTls(chain);
  await checkEditedFiles(chain);
  await checkSettingsInForce(chain);
  checkMistakes(chain);
  chain.run('node', 'add', chain.dir);
  chain.count = 3;
  await expectStatus(chain, undefined, 401);
  await expectStatus(chain, token, 200);
});

for (const form of ['air', 'pro'])
  await accept(`under the default policy, the console needs a login and can reconcile (${form})`, { nodes: 1, form }, async chain => {
    chain.run('client', 'init', chain.dir);
    // Stored files have these keys.
    writeFileSync(policyFile(chain), readFileSync(policyFile(chain), 'utf8').replace('[access]\n', '[access]\nlocal = admin\n'));
    appendFileSync(join(chain.dir, 'node0/config.ini'), '\n[console]\nenabled = yes\nlocal_role = admin\n');
    chain.start();
    assert.equal((await callWith(chain.native(0), {}, 'getBlockNumber', 'group0', '')).status, 401);
    assert.equal((await fetch(`${chain.console(0)}/api/v1/blocks`)).status, 401);
    assert.match(chain.run('console', join(chain.dir, 'node0'), 'reconcile-tables'), /token_transfers/);
  });

await accept('a key that was deleted by hand does not return with an old file', { nodes: 1, form: 'air' }, async chain => {
  const node = join(chain.dir, 'node0'), file = policyFile(chain);
  chain.run('client', 'init', node);
  chain.start();
  const empty = readFileSync(file, 'utf8');
  for (const [name, apply] of [['reloaded', () => chain.run('client', 'reload', node)], ['restarted', () => [chain.stop(), chain.start()]]]) {
    const { key, key_id: id } = chain.json('client', 'add', node, name, '--role', 'app'), old = readFileSync(file, 'utf8');
    await expectStatus(chain, key, 200);
    writeFileSync(file, empty);
    apply();
    writeFileSync(file, old);
    expectOutput(1, new RegExp(`admits the revoked key:${id}`), 'client', 'reload', node);
    sendReload(chain, 0);
    await expectStatus(chain, key, 401);
    writeFileSync(file, empty);
  }
});

await accept('stopping a node warns if the policy prevents the quorum check', { nodes: 1, form: 'air' }, chain => {
  chain.run('client', 'init', chain.dir);
  chain.start();
  rmSync(join(chain.dir, 'node0/rpc.token'));
  expectOutput(0, /cannot check the quorum/, 'chain', 'stop', join(chain.dir, 'node0'));
});

await accept('client commands on a Pro site', { nodes: 1, form: 'pro', args: ['--gateways', '1'] }, async chain => {
  chain.start();
  await checkKeys(chain, ['node0', 'node0/rpc0', 'node0/rpc1']);
  const token = await checkTls(chain);
  assert.equal(clientFindings(chain), '');
  await checkServiceSettings(chain, token);
  for (const command of [['merge'], ['split', '--site-port', String(await freePorts(28500, 16))]]) {
    chain.run('site', ...command, join(chain.dir, 'node0'));
    await expectStatus(chain, undefined, 401);
    await expectStatus(chain, token, 200);
  }
  await checkStandby(chain, token);
});

await accept('a new chain passes each production check that needs no decision', { form: 'air', funded: false, hasOwnIds: true, hasPolicy: true }, async chain => {
  const failedChecks = () => {
    const { nodes } = JSON.parse(attempt('doctor', '--production', join(chain.dir, 'node0'), '-o', 'json').output);
    const subjects = nodes[0].findings.map((/** @type {any} */ one) => one.subject);
    return [...new Set(subjects)].filter(subject => !['disk', 'limits'].includes(subject)); // These depend on the machine.
  };
  chain.start();
  await until('the nodes are connected', 30_000, () => chain.status().every((/** @type {any} */ node) => node.peers === 3));
  assert.deepEqual(failedChecks(), ['organisations', 'keys', 'encryption', 'backups']);

  // The owner's commands find the token. A tunnel is another program, so they do not send the token there.
  await expectStatus(chain, undefined, 401);
  expectOutput(0, /"number"/, 'block', 'show', '0', '--rpc', `http://127.0.0.1:${chain.ports.web3}`, '-o', 'json');
  const tunnel = createServer(socket => pipeline(socket, connect(chain.ports.web3, '127.0.0.1'), socket, () => {})).listen(0, '127.0.0.1');
  await once(tunnel, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (tunnel.address());
  await assert.rejects(chain.jsonLater('block', 'show', '0', '--rpc', `http://127.0.0.1:${port}`), (/** @type {any} */ error) => /API key or token/.test(error.stdout + error.stderr));
  tunnel.close();

  // The CA's client certificates are credentials. A node's certificate is not, because the node may have been removed.
  const statusWith = async (/** @type {string} */ files) => {
    const [cert, key] = ['crt', 'key'].map(extension => readFileSync(join(chain.dir, `${files}.${extension}`)));
    const tls = { cert, key, ca: readFileSync(join(chain.dir, 'ca/ca.crt')), servername: 'node0' };
    return (await callWith(`https://127.0.0.1:${chain.ports.rpc}`, { tls }, 'getBlockNumber', 'group0', '')).status;
  };
  assert.deepEqual([await statusWith('sdk/sdk'), await statusWith('node3/conf/tls')], [200, 401]);

  // A frozen node does not hold up the commands that any node can serve.
  const [frozen] = chain.pids();
  await suspend(frozen);
  try { expectOutput(0, /is governed by/, 'proposal', 'governors', chain.dir); } finally { process.kill(frozen, 'SIGCONT'); }
});

// No machine has this address (RFC 5737), so a node that passes the guard fails to bind it and exits.
for (const args of [[], ['--remote-clients', 'open']])
  await accept(`a new node whose listen_host is edited, with options [${args.join(' ')}]`, { nodes: 1, form: 'air', args }, (/** @type {Chain} */ chain) => {
    const run = ['node', 'run', '--dir', join(chain.dir, 'node0')];
    chain.configure(0, 'rpc', 'listen_host', '192.0.2.7');
    if (args.length === 0) {
      expectOutput(1, /hanse client init.*hanse certificate web3/, ...run);
      chain.run('client', 'init', chain.dir);
      chain.run('certificate', 'web3', chain.dir, '--host', 'rpc.example.com');
    }
    expectOutput(1, /cannot listen/, ...run);
  });
