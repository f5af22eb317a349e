#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Credentials, roles, limits and TLS on the client ports, in each deployment mode.
//   --forms air,pro,max   Max mode ends with a failover, and repeats the matrix on the standby.
//   --stride 1            the transports that need a request per method try every Nth method for each role
//   --expiry-ms 3000      how long a rotated key stays valid
//   --close-ms 1000       how soon its connections must close afterwards
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkMatrix, matrixKeys, matrixPolicy } from './access/matrix.mjs';
import {
  Socket, allLogs, callWith, changePolicy, clientMetric, configureRpc, kAccessDenied, kAdminRole, newKey, postJson, requestFor,
  sendReload, writePolicy, writeWeb3Certificate,
} from './harness/access.mjs';
import { accept, accounts, clientPauseMs, option, sleep, transfer, until } from './harness/chain.mjs';

/** @typedef {import('./harness/chain.mjs').Chain} Chain */

const [payer, stranger] = accounts;
const keys = { payer: newKey(), limited: newKey(), careless: newKey(), messenger: newKey(), admin: newKey() };
const usedKeys = [...matrixKeys, ...Object.values(keys).map(({ key }) => key)];
const kPolicy = `${kAdminRole}${matrixPolicy}
[role payer]\nclasses = status, read, send, subscribe\ngroups = group0\nsenders = ${payer.address}
[role limited]\nclasses = *\nrate = 1\nburst = 10\nwebsockets = 1
[role careless]\nclasses = status\ndaily_quota = 12
[role messenger]\nclasses = status, messaging\ntopics = fx/*
[client sdk]\nrole = payer\ncertificates = chain0-ca/sdk
${Object.entries(keys).map(([name, { entry }]) => `[client ${name}]\nrole = ${name}\nkeys = ${entry}\n`).join('')}`;
const as = (/** @type {keyof typeof keys} */ name) => ({ token: keys[name].key });
const statusOf = async (/** @type {string} */ url, /** @type {import('./harness/access.mjs').Options} */ options) =>
  (await callWith(url, options, 'eth_chainId')).status;
const secure = (/** @type {string} */ url) => url.replace('http:', 'https:');

/** @param {Chain} chain */
function sdkTls(chain) {
  const [ca, cert, key] = ['ca.crt', 'sdk.crt', 'sdk.key'].map(name => readFileSync(join(chain.dir, 'sdk', name)));
  return { ca, cert, key, checkServerIdentity: () => undefined };
}

/** Turns the policy on while the node runs. @param {Chain} chain */
async function turnOn(chain) {
  const unchecked = await Socket.open(chain.web3(0));
  assert.equal(await statusOf(chain.web3(0), {}), 200);
  await changePolicy(chain, 0, kPolicy);
  await unchecked.closed;
  const rejected = await callWith(chain.web3(0), {}, 'eth_chainId');
  assert.deepEqual([rejected.status, rejected.headers['www-authenticate']], [401, 'Bearer']);
  await assert.rejects(Socket.open(chain.web3(0)), { status: 401 });
  await assert.rejects(Socket.open(chain.native(0), { token: newKey().key }), { status: 401 });
  assert.equal((await fetch(chain.web3(0), { method: 'OPTIONS' })).status, 204);
  assert(chain.status()[0].block_hash, 'commands on this machine keep working');
}

/** Returns the certificate that the Web3 port ends up with. @param {Chain} chain */
async function checkTls(chain) {
  const url = secure(chain.web3(0));
  let ca = Buffer.alloc(0);
  const sockets = [];
  for (const step of ['TLS is turned on', 'the certificate is replaced']) {
    ca = readFileSync(writeWeb3Certificate(chain, 0));
    sendReload(chain, 0);
    await until(step, 10_000, async () => await statusOf(url, { ...as('admin'), tls: { ca } }) === 200);
    sockets.push(await Socket.open(url, { ...as('admin'), tls: { ca } }));
  }
  assert((await sockets[0].call('eth_chainId')).result, 'a connection survives the new certificate');
  for (const socket of sockets) socket.close();
  return ca;
}

/** @param {Chain} chain @param {Buffer} ca */
async function checkMutualTls(chain, ca) {
  const url = secure(chain.web3(0));
  const earlier = [await Socket.open(chain.web3(0), as('admin')), await Socket.open(url, { ...as('admin'), tls: { ca } })];
  configureRpc(chain, 0, { web3_ca: 'conf/ca.crt', web3_plain: 'none' });
  sendReload(chain, 0);
  await until('plain text is rejected', 10_000, async () => await statusOf(chain.web3(0), as('admin')) === 403);
  await until('connections without a certificate are closed', 10_000, () => earlier.every(({ ws }) => ws.readyState === ws.CLOSED));
  await assert.rejects(statusOf(url, { ...as('admin'), tls: { ca } }));
  const tls = { ...sdkTls(chain), ca };
  assert.equal(await statusOf(url, { tls }), 200);
  assert.match((await callWith(url, { tls }, 'txpool_status')).json.error.message, /role payer/);
}

/** @param {Chain} chain @param {Buffer} ca */
async function checkAllMethods(chain, ca) {
  const web3 = { url: secure(chain.web3(0)), group: 'group0', isNative: false, tls: { ca } };
  const native = { url: secure(chain.native(0)), group: 'group0', isNative: true, tls: sdkTls(chain) };
  const targets = [web3, native, { ...web3, url: `${web3.url}/groups/second`, group: 'second' }, { ...native, group: 'second' }];
  let count = 0;
  for (const target of targets) count += await checkMatrix(target, option('stride', 1));
  console.log(`${chain.form}: ${count} decisions are as expected`);
}

/** Returns the hash of a transaction that was accepted. @param {Chain} chain */
async function checkSendersAndFilters(chain) {
  const url = chain.web3(0);
  const signed = await Promise.all([stranger, payer].map(from => transfer(from, 0, accounts[9].address)));
  const [foreign, own] = (await postJson(url, signed.map((tx, id) => requestFor('eth_sendRawTransactionSync', [tx], id)), as('payer'))).json;
  assert.equal(foreign.error.code, kAccessDenied);
  assert.match(foreign.error.message, new RegExp(stranger.address, 'i'));
  assert.equal(own.result.status, '0x1');
  assert.equal((await callWith(url, as('admin'), 'eth_getTransactionCount', stranger.address, 'pending')).json.result, '0x0');

  const filter = (await callWith(url, as('payer'), 'eth_newBlockFilter')).json.result;
  assert.match((await callWith(url, as('admin'), 'eth_getFilterChanges', filter)).json.error.message, /not found/);
  assert.equal((await callWith(url, as('admin'), 'eth_uninstallFilter', filter)).json.result, false);
  assert.deepEqual((await callWith(url, as('payer'), 'eth_getFilterChanges', filter)).json.result, []);

  const socket = await Socket.open(url, as('payer'));
  assert((await socket.call('eth_subscribe', 'newHeads')).result);
  assert.equal((await socket.call('eth_subscribe', 'newPendingTransactions')).error.code, kAccessDenied);
  socket.close();
  return own.result.transactionHash;
}

/** The messages of FISCO BCOS's protocol that are not JSON-RPC. @param {Chain} chain */
async function checkNativeMessages(chain) {
  const open = (/** @type {keyof typeof keys} */ name) => Socket.open(chain.native(0), { ...as(name), isNative: true });
  const sdk = await Socket.open(secure(chain.native(0)), { tls: sdkTls(chain), isNative: true });
  const greeting = JSON.parse((await sdk.exchange(0x100, '{"minVersion":0,"maxVersion":2,"moduleID":2}')).payload);
  assert.deepEqual(greeting.groupInfoList.map((/** @type {any} */ group) => group.groupID), ['group0']);
  assert.deepEqual((await sdk.call('getGroupList')).result.groupList, ['group0']);
  assert(!JSON.stringify(await sdk.call('getPeers')).includes('second'));
  const subscribe = async (/** @type {string} */ group) =>
    JSON.parse((await sdk.exchange(0x120, JSON.stringify({ id: group, group, params: { fromBlock: -1, toBlock: -1 } }))).payload).status;
  assert.deepEqual([await subscribe('group0'), await subscribe('second')], [0, -41006]);

  const [messenger, admin] = [await open('messenger'), await open('admin')];
  const message = (/** @type {string} */ topic) => Buffer.concat([Buffer.from([0, 0, 0, 0, 0, topic.length]), Buffer.from(`${topic}hello`)]);
  messenger.notify(0x110, JSON.stringify({ topics: ['bonds', 'fx/eur'] }));
  await until('a permitted topic arrives', 10_000, () => {
    for (const topic of ['bonds', 'fx/eur']) admin.notify(0x112, message(topic));
    return messenger.pushed.length > 0;
  });
  assert(messenger.pushed.every(({ payload }) => payload.includes('fx/eur')));
  assert.equal((await admin.exchange(0x111, message('bonds'))).status, 3001, 'the denied topic has no subscriber');
  assert.equal((await messenger.exchange(0x111, message('bonds'))).status, 3010);
  assert.equal((await sdk.exchange(0x111, message('fx/eur'))).status, 3010);
  for (const socket of [sdk, messenger, admin]) socket.close();
}

/** @param {Chain} chain */
async function checkLimits(chain) {
  const url = chain.web3(0);
  const socket = await Socket.open(url, as('limited'));
  await assert.rejects(Socket.open(url, as('limited')), { status: 429 });
  const batch = await postJson(url, Array.from({ length: 30 }, (_, id) => requestFor('eth_chainId', [], id)), as('limited'));
  assert.equal(batch.status, 200);
  assert.deepEqual([batch.json[9].error, batch.json[29].error.code], [undefined, -32005]);
  // A trace costs 50 units, which takes the client far into debt.
  await until('a trace is admitted', 10_000, async () => (await callWith(url, as('limited'), 'debug_traceCall', { to: payer.address })).status === 200);
  const single = await callWith(url, as('limited'), 'eth_chainId');
  assert.equal(single.status, 429);
  assert(Number(single.headers['retry-after']) > 30, `Retry-After: ${single.headers['retry-after']}`);
  assert.equal((await socket.call('eth_chainId')).error.code, -32005);
  assert.equal((await callWith(chain.native(0), as('limited'), 'getGroupList')).status, 429);
  assert.equal(await statusOf(url, as('admin')), 200);
  assert(await clientMetric(chain, 0, 'hanse_access_requests_total{client="limited",decision="rate_limited"}') > 0);
  socket.close();

  const junk = [{}, requestFor('no_such_method'), requestFor('txpool_status')].flatMap(item => Array(4).fill(item));
  assert.equal((await postJson(url, junk, as('careless'))).status, 200);
  assert.equal(await statusOf(url, as('careless')), 429, 'malformed, unknown and denied requests are charged');
}

/** Rotates a key under load, lets the old one expire, then revokes the client. @param {Chain} chain */
async function checkRotation(chain) {
  const url = chain.web3(0);
  const [old, fresh] = [newKey(), newKey()];
  usedKeys.push(old.key, fresh.key);
  const withClient = (/** @type {string} */ lines) => changePolicy(chain, 0, `${kPolicy}[client rotating]\nrole = admin\n${lines}\n`);
  await withClient(`keys = ${old.entry}`);
  const [oldSocket, bystander] = [await Socket.open(url, { token: old.key }), await Socket.open(url, as('admin'))];
  const load = { token: old.key, isOver: false, statuses: /** @type {number[]} */ ([]) };
  const senders = Array.from({ length: 4 }, async () => {
    while (!load.isOver) {
      load.statuses.push(await statusOf(url, { token: load.token }));
      if (clientPauseMs) await sleep(clientPauseMs);
    }
  });
  const expiry = new Date(Date.now() + option('expiry-ms', 3000));
  await withClient(`keys = ${old.entry} until ${expiry.toISOString()}, ${fresh.entry}`);
  await sleep(100);
  load.token = fresh.key;
  const freshSocket = await Socket.open(chain.native(0), { token: fresh.key, isNative: true });
  const afterExpiryMs = await oldSocket.closed - expiry.getTime();
  load.isOver = true;
  await Promise.all(senders);
  assert.deepEqual([...new Set(load.statuses)], [200]);
  assert.equal(await statusOf(url, { token: old.key }), 401);

  const revokedAt = Date.now();
  await withClient(`keys = ${fresh.entry}\nrevoked = yes`);
  const afterRevocationMs = await freshSocket.closed - revokedAt;
  console.log(`${load.statuses.length} requests during the rotation; WebSockets closed ${afterExpiryMs} ms after expiry and ${afterRevocationMs} ms after revocation`);
  assert(afterExpiryMs >= 0 && Math.max(afterExpiryMs, afterRevocationMs) < option('close-ms', 1000));
  assert((await bystander.call('eth_chainId')).result, 'other connections stay open');
  bystander.close();
}

/** @param {Chain} chain */
async function checkFaultyPolicyAndLogMode(chain) {
  const problems = async () => (await fetch(`${chain.console(0)}/problems`)).text();
  writePolicy(chain, 0, '[role admin]\nclases = *\n');
  sendReload(chain, 0);
  await until('the node reports the error', 10_000, async () => /access\.ini:2: \[role admin\] clases is an unknown key/.test(await problems()));
  assert.deepEqual([await statusOf(chain.web3(0), as('admin')), await statusOf(chain.web3(0), {})], [200, 401]);

  await changePolicy(chain, 0, Buffer.from(`\ufeff${kPolicy.replace('[access]', '[access]\nmode = log').replaceAll('\n', '\r\n')}`, 'utf16le'));
  assert((await callWith(chain.web3(0), {}, 'txpool_status')).json.result);
  await until('the would-be denial is recorded', 10_000, () => /txpool_status.*would-deny/.test(allLogs(chain.dir)));
  await changePolicy(chain, 0, kPolicy);
  await until('the problem is gone', 10_000, async () => !(await problems()).includes('access_control'));
}

/** The standby takes over although its policy file was damaged after it was loaded. @param {Chain} chain */
async function failOver(chain) {
  writePolicy(chain, 0, '[role');
  process.kill(parseInt(readFileSync(join(chain.dir, 'node0/node.pid'), 'utf8')), 'SIGKILL');
  await until('the standby serves', 60_000, async () => {
    assert.equal(await statusOf(chain.web3(0), {}), 401);
    return (await callWith(`${chain.web3(0)}/groups/second`, as('admin'), 'eth_blockNumber')).json.result;
  });
}

/** @param {Chain} chain */
function checkAdministrationIsRecorded(chain) {
  chain.run('certificate', 'revoke', chain.dir, 'sdk');
  configureRpc(chain, 0, { access_policy: '' });
  chain.start();
  chain.stop();
  const logs = allLogs(chain.dir);
  assert.match(logs, /"source":"cli".*"action":"certificate revoke/);
  assert.match(logs, /"action":"start without policy"/);
}

for (const form of option('forms', 'air,pro,max').split(',')) {
  await accept(`access control in ${form} mode`, { nodes: 1, form, args: ['--group', 'group0', '--group', 'second'] }, async chain => {
    configureRpc(chain, 0, { web3_groups: 'second' }, ['rpc0', 'rpc1']);
    chain.start();
    await turnOn(chain);
    const ca = await checkTls(chain);
    const hash = await checkSendersAndFilters(chain);
    await checkNativeMessages(chain);
    await checkLimits(chain);
    await checkRotation(chain);
    await checkFaultyPolicyAndLogMode(chain);
    await checkAllMethods(chain, ca); // Its flood of denials would make the audit log summarise those above.
    if (form === 'max') {
      await failOver(chain);
      await checkAllMethods(chain, ca);
    }
    await checkMutualTls(chain, ca);
    chain.stop();
    const logs = allLogs(chain.dir);
    assert.match(logs, new RegExp(`"caller":"payer".*${hash}`));
    assert.match(logs, new RegExp(`"caller":"payer".*${stranger.address}.*denied`, 'i'));
    assert.deepEqual(usedKeys.filter(key => logs.includes(key.slice(3))), []);
    if (form === 'air') checkAdministrationIsRecorded(chain);
    chain.run('audit', 'verify', chain.dir);
  });
}
