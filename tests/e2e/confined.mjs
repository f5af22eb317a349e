#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A confined reader asks for planted secrets through every method of all three APIs, and sees none. A full reader that sends
// the same requests finds them all. Ordinary libraries work for the confined reader.
//   --form air|pro|max
import { deepEqual, equal, ok } from 'node:assert/strict';
import { useCast, useEthers, useViem } from './confined/libraries.mjs';
import { fisco2Values, forbiddenCalls, nativeValues, web3Values } from './confined/probes.mjs';
import { Reader } from './confined/reader.mjs';
import { checkRegulatedToken } from './confined/regulated-token.mjs';
import { confinedKey, customer, fullKey, kGroup, owner, plantSecrets, policy, providerFor, secretsIn, unlisted, vault } from './confined/secrets.mjs';
import { allLogs, kAccessDenied, postJson, writePolicy } from './harness/access.mjs';
import { accept, until } from './harness/chain.mjs';

/** @typedef {import('./confined/secrets.mjs').Planted} Planted */
/** @typedef {import('./harness/chain.mjs').Chain} Chain */

/** Sends both readers the same requests, which include each other's filter IDs. @param {Planted} planted @param {Reader} confined @param {Reader} full */
async function probeAllMethods(planted, confined, full) {
  const nonce = Number((await full.http.web3('eth_getTransactionCount', customer.address, 'latest')).result);
  const blockHashes = await Promise.all([0, ...planted.receipts.map(receipt => receipt.blockNumber)]
    .map(async number => (await full.http.native('getBlockHashByNumber', kGroup, '', number)).result));
  const values = {
    web3: await web3Values(planted, [...confined.filterIds.web3, ...full.filterIds.web3], nonce),
    native: nativeValues(planted, [...confined.filterIds.native, ...full.filterIds.native], blockHashes),
  };
  const ports = /** @type {const} */ (['web3', 'native']);
  for (const port of ports) {
    await confined.probe(planted, port, 'http', values[port]);
    await confined.probe(planted, port, 'websocket', values[port]);
  }
  const fisco2 = fisco2Values(planted, values.native);
  await confined.probe(planted, 'fisco2', 'http', fisco2);
  deepEqual([...confined.found], [], 'the confined reader saw secrets');
  // These return secrets in encodings that the search does not recognise.
  deepEqual([...confined.served].filter(name => /trace|proof|export|ots_|sendRaw|sendTransaction/i.test(name)), []);
  await full.probe(planted, 'fisco2', 'http', fisco2);
  for (const name of ['storage', 'input', 'logData', 'table', 'code']) ok(full.found.has(name), `the 2.x API must show a full reader ${name}`);
  for (const port of ports) await full.probe(planted, port, 'http', values[port]);
  deepEqual([...full.found.keys()].sort(), Object.keys(planted.secrets).sort(), 'the full reader must find every secret');
  console.log(`${confined.requestCount} requests revealed none of ${full.found.size} secrets`);
}

/** @param {Planted} planted @param {Reader} confined */
async function checkDenials(planted, confined) {
  const { web3, native } = confined.http;
  const denied = [
    ...forbiddenCalls(planted).flatMap(call => [web3('eth_call', call), web3('eth_estimateGas', call), native('call', kGroup, '', call.to, call.data)]),
    ...[vault, owner.address].flatMap(address => [web3('eth_getBalance', address), web3('eth_getTransactionCount', address)]),
    web3('eth_getCode', unlisted),
    confined.sockets.web3.call('eth_subscribe', 'newPendingTransactions'),
  ];
  for (const { error } of await Promise.all(denied)) {
    equal(error?.code, kAccessDenied, error?.message);
    ok(error.message.startsWith('access denied: '), error.message);
  }
  const hidden = planted.receipts[0].hash, unknown = `0x${'12'.repeat(32)}`;
  for (const name of ['getTransaction', 'getTransactionReceipt'])
    deepEqual(await native(name, kGroup, '', hidden), await native(name, kGroup, '', unknown));
  for (const name of ['eth_getTransactionByHash', 'eth_getTransactionReceipt'])
    deepEqual(await web3(name, hidden), await web3(name, unknown));
}

/** Checks what the confined reader does see. @param {Planted} planted @param {Reader} confined @param {string} fullUrl */
async function checkOwnData(planted, confined, fullUrl) {
  const { web3, native } = confined.http;
  const { result: logs } = await web3('eth_getLogs', { fromBlock: '0x0' });
  const expected = planted.receipts.slice(3, 5).map(receipt => receipt.hash);
  deepEqual(confined.notifications().filter(result => result.topics), logs);
  for (const seen of [logs, confined.events('live'), confined.events('past')])
    deepEqual(seen.map((/** @type {any} */ log) => [log.transactionHash, Number(log.logIndex)]), expected.map(hash => [hash, 1]));
  const { result: receipt } = await native('getTransactionReceipt', kGroup, '', expected[1], true);
  equal(receipt.logEntries.length, 1);
  equal(receipt.txProof, undefined);

  const provider = providerFor(fullUrl);
  const payment = await (await owner.connect(provider).sendTransaction({ to: customer.address, value: 1 })).wait();
  equal((await web3('eth_getTransactionReceipt', payment.hash)).result.status, '0x1');
  for (const number of [0, payment.blockNumber])
    equal((await web3('eth_getBlockByNumber', `0x${number.toString(16)}`, false)).result.hash, (await provider.getBlock(number)).hash);
  provider.destroy();
}

/** The console has its own logins. The header marks a request as coming from another machine. @param {Chain} chain @param {Planted} planted */
async function probeConsole(chain, planted) {
  const api = `${chain.console(0)}/api/v1`, remote = { token: confinedKey.key, headers: { 'x-forwarded-for': '127.0.0.2' } };
  const slot = { params: [vault, '0x0', 'latest'] };
  const { text } = await postJson(`${api}/web3/eth_getStorageAt`, slot);
  deepEqual(secretsIn(planted, text), ['storage'], `a local viewer must find the secret: ${text}`);
  const { paths } = /** @type {any} */ (await (await fetch(`${api}/openapi.json`)).json());
  ok(Object.keys(paths).length > 10);
  for (const path of ['/web3/eth_getStorageAt', ...Object.keys(paths)]) {
    const response = await postJson(api + path.replace('/api/v1', ''), { ...slot, hash: planted.receipts[0].hash, address: vault }, remote);
    deepEqual(secretsIn(planted, response.text), [], path);
  }
  equal((await postJson(`${api}/web3/eth_getStorageAt`, slot, remote)).status, 401);
}

await accept('confined', { nodes: 1, args: ['--group', kGroup, '--console', 'viewer'] }, async chain => {
  writePolicy(chain, 0, policy);
  chain.start();
  const [confinedUrl, fullUrl] = [confinedKey, fullKey].map(({ key }) => `${chain.web3(0)}/key/${key}`);
  await until('the node serves clients', 60_000, async () => (await postJson(fullUrl, { jsonrpc: '2.0', id: 1, method: 'eth_blockNumber' })).json.result);
  const confined = await Reader.connect(chain, confinedKey.key), full = await Reader.connect(chain, fullKey.key);
  try {
    await confined.watch();
    await full.watch();
    const planted = await plantSecrets(fullUrl);
    await full.searchNotifications(planted, 6);
    for (const name of ['logTopic', 'logData']) ok(full.found.has(name), `a full subscriber must find ${name}`);
    full.found.clear();
    await confined.searchNotifications(planted, 2);
    await checkOwnData(planted, confined, fullUrl);
    await checkDenials(planted, confined);
    await probeConsole(chain, planted);
    await probeAllMethods(planted, confined, full);
    for (const use of [useEthers, useViem, useCast]) await use(confinedUrl);
    await confined.searchNotifications(planted, 2);
    deepEqual([...confined.found], [], 'a subscription showed the confined reader secrets');
    await until('the audit log has a denied call', 20_000, () => allLogs(chain.dir).includes('reaches a function that this client may not call'));
  } finally {
    confined.close();
    full.close();
  }
});

await accept('a customer of the regulated token reads only its own balance and references', { nodes: 1 }, checkRegulatedToken);
