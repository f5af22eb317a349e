// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plants amounts, and searches everything that a member of the group has. A public deposit is the positive control.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { allLogs } from '../harness/access.mjs';
import { accounts, ethers, rpc, until } from '../harness/chain.mjs';
import { kPassword } from './fixture.mjs';
import { kFarFuture } from './life.mjs';
import { runThroughRelay } from './relay.mjs';
import { sendCalls, tokenAbi } from './transactions.mjs';

/** @typedef {import('./fixture.mjs').ConfidentialFixture} Fixture */
/** @typedef {import('../harness/chain.mjs').Chain} Chain */

const kDeposit = 9_182_736_455_463_728_191n, kWarmUp = 1_357_924_680_135_791n, kHeld = 4_815_162_342_108_151n;
const kPaid = [1n, 7_391_846_205_517_341n, 8_642_097_531_864_209_753n];
const kVerifier = ethers.toBeHex(0x5101, 20);
const format = (/** @type {bigint} */ amount) => ethers.formatUnits(amount, 2);

/** Returns the forms in which a number could appear. @param {bigint} value @returns {Buffer[]} */
function encodingsOf(value) {
  const bigEndian = Buffer.from(ethers.toBeArray(value)), littleEndian = Buffer.from(bigEndian).reverse(), varint = [];
  for (let left = value; left > 0n; left >>= 7n) varint.push(Number(left & 127n) | (left > 127n ? 128 : 0));
  const binary = [bigEndian, littleEndian, Buffer.from(varint), Buffer.from(String(value)), Buffer.from(format(value))];
  const hex = [value.toString(16), ...binary.map(bytes => bytes.toString('hex'))];
  // Base64 has three alignments. Only whole groups of three bytes are independent of their neighbours.
  const base64 = binary.flatMap(bytes => [0, 1, 2].map(skip => bytes.subarray(skip, bytes.length - (bytes.length - skip) % 3)))
    .filter(bytes => bytes.length >= 6).map(bytes => bytes.toString('base64'));
  return [...binary, ...[...hex, ...hex.map(text => text.toUpperCase()), ...base64].map(text => Buffer.from(text))];
}
const contains = (/** @type {Buffer} */ content, /** @type {bigint} */ value) => encodingsOf(value).some(form => content.includes(form));

/** Returns the files below a directory whose paths match. @param {string} directory @param {RegExp} pattern */
function readFiles(directory, pattern) {
  const paths = /** @type {string[]} */ (readdirSync(directory, { recursive: true })).filter(name => pattern.test(name)).map(name => join(directory, name));
  return Buffer.concat(paths.filter(path => statSync(path).isFile()).map(path => readFileSync(path)));
}

/** Returns a transaction's size, and its gas without the price of its bytes. @param {string} url @param {string} hash */
async function costOf(url, hash) {
  const input = ethers.getBytes((await rpc(url, 'eth_getTransactionByHash', hash)).input);
  const dataGas = input.reduce((/** @type {number} */ sum, /** @type {number} */ byte) => sum + (byte === 0 ? 4 : 16), 0);
  return [input.length, Number((await rpc(url, 'eth_getTransactionReceipt', hash)).gasUsed) - dataGas];
}

/** @param {string} url @param {string} payment */
async function readChain(url, payment) {
  const found = { blocks: '', receipts: '', traces: JSON.stringify(await rpc(url, 'debug_traceTransaction', payment, {})) };
  for (let number = Number(await rpc(url, 'eth_blockNumber')); number > 0; number--) {
    const block = ethers.toQuantity(number);
    found.blocks += JSON.stringify(await rpc(url, 'eth_getBlockByNumber', block, true));
    found.receipts += JSON.stringify(await rpc(url, 'eth_getBlockReceipts', block));
    for (const options of [{ tracer: 'callTracer' }, { tracer: 'prestateTracer', tracerConfig: { diffMode: true } }])
      found.traces += JSON.stringify(await rpc(url, 'debug_traceBlockByNumber', block, options));
  }
  return found;
}

/** Replays a valid payment's call, whose proofs no longer fit the account. @param {string} url @param {Fixture} cash @param {string} payment */
async function chargeInvalidProof(url, cash, payment) {
  const verificationGas = async (/** @type {string} */ hash) => {
    const { calls } = await rpc(url, 'debug_traceTransaction', hash, { tracer: 'callTracer' });
    return Number(calls.find((/** @type {any} */ call) => call.to === kVerifier).gasUsed);
  };
  const { input } = await rpc(url, 'eth_getTransactionByHash', payment);
  const [to, , payload, reference] = tokenAbi.decodeFunctionData('confidentialTransfer', input);
  const listed = cash.call('bucketsOf(address,uint256,uint256)((uint64,uint32,uint32,bool,bytes)[])', 'test1', '0', '1');
  const replay = tokenAbi.encodeFunctionData('confidentialTransfer', [to, [listed.match(/\d+/)?.[0]], payload, reference]);
  const receipt = await sendCalls(url, 1, cash.token, [replay]);
  assert.equal(receipt.status, '0x0');
  assert(await verificationGas(receipt.transactionHash) >= await verificationGas(payment));
  assert(Number(receipt.gasUsed) > await verificationGas(payment));
}

/** The node must have an access policy and the console's index. @param {Chain} chain @param {Fixture} cash */
export async function searchForLeaks(chain, cash) {
  const url = chain.web3(0), node = join(chain.dir, 'node0');
  let requests = '';
  const run = async (/** @type {string[]} */ ...args) => {
    const result = await runThroughRelay(cash, [...cash.command(args[0], args[1], ...args.slice(2)), '-o', 'json']);
    requests += result.requests;
    return JSON.parse(result.stdout);
  };
  cash.send(cash.token, 'mint(address,uint256,string)', 'test1', String(kDeposit), '');
  await run('test1', 'deposit', format(kDeposit));
  const hashes = [], secrets = [kWarmUp, kHeld, ...kPaid.slice(1)];
  let received = 0n;
  for (const amount of [kWarmUp, ...kPaid]) {
    hashes.push((await run('test1', 'transfer', 'test2', format(amount))).transaction);
    received += amount;
    secrets.push(received, kDeposit - received);
  }
  const { hold } = await run('test2', 'hold', 'test3', format(kHeld), '--settler', 'test3', '--deadline', kFarFuture);
  await run('test3', 'release', String(hold));
  const refreshed = await run('test3', 'refresh');
  assert.equal((await run('test3', 'balance')).base_units, String(kHeld));
  assert.match((await run('test3', 'transfer', 'test1', format(kPaid[1]))).error.text, /insufficient funds/);
  await run('test1', 'receipt', hashes[2], 'paid.json');
  for (const name of ['test1', 'test2', 'test3'])
    secrets.push(BigInt(ethers.decryptKeystoreJsonSync(readFileSync(cash.keyFile(name), 'utf8'), kPassword).privateKey));
  secrets.push(received - kHeld);

  const costs = await Promise.all(hashes.slice(1).map(hash => costOf(url, hash)));
  assert.deepEqual(costs, kPaid.map(() => costs[0]));
  await chargeInvalidProof(url, cash, hashes[2]);

  assert.equal(cash.attempt('export', 'run', '--to-block', 'latest', ...cash.endpoint).status, 0);
  const texts = { requests, ...await readChain(url, hashes[2]) };
  await until('the index has the last payment', 30_000, async () =>
    JSON.stringify(await rpc(url, 'ots_searchTransactionsBefore', accounts[3].address, 0, 5)).includes(refreshed.transaction));
  // The databases are read while the node runs, because stopping moves their write-ahead logs to compressed tables.
  /** @type {Record<string, Buffer>} */
  const data = {
    ...Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)])),
    export: readFiles(cash.home, /^hanse\.db/),
    database: readFiles(node, /^groups\/group0\/data/),
    index: readFiles(node, /^groups\/group0\/index/),
  };
  assert.deepEqual(Object.keys(data).filter(name => !contains(data[name], kDeposit)), [], 'the search misses the public deposit');
  chain.stop();
  // Logs record no amounts at all, so other facts show that they were read.
  const logs = Buffer.from(allLogs(node));
  assert(logs.includes('is serving') && logs.includes(hashes[2]), 'the search misses the node log or the audit log');
  for (const [name, content] of Object.entries({ ...data, logs, 'any file': readFiles(node, /./) }))
    assert.deepEqual(secrets.filter(secret => contains(content, secret)), [], `secrets in: ${name}`);
}
