// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares what the old client answered with what Hanse answers. It shares no code with `hanse migrate ethereum compare`.
import assert from 'node:assert/strict';
import { ethers, rpc } from '../harness/chain.mjs';
import { kBftMixHash } from './old-network.mjs';

/** @typedef {{ blocks: object[], receipts: object[], logs: object[], accounts: Record<string, object> }} Answers */

/**
 * @param {string} url
 * @param {number} last
 * @returns {Promise<Omit<Answers, 'accounts'>>}
 */
async function readHistory(url, last) {
  const blocks = [], receipts = [];
  for (let number = 0; number <= last; number++) blocks.push(await rpc(url, 'eth_getBlockByNumber', ethers.toQuantity(number), true));
  for (const { hash } of blocks.flatMap(block => block.transactions)) receipts.push(await rpc(url, 'eth_getTransactionReceipt', hash));
  return { blocks, receipts, logs: await rpc(url, 'eth_getLogs', { fromBlock: '0x0', toBlock: ethers.toQuantity(last) }) };
}

/**
 * The old node must keep the preimages of its trie keys.
 * @param {import('./old-network.mjs').OldNetwork} network
 * @param {number} last
 * @returns {Promise<Answers>}
 */
export async function recordAnswers(network, last) {
  const url = network.url(0), accounts = {};
  const encodeKey = key => (network.protocol === 'qbft' ? key : ethers.hexlify(ethers.decodeBase64(key)));
  for (let start = ''; start !== undefined;) {
    const page = await rpc(url, 'debug_accountRange', ethers.toQuantity(last), encodeKey(start), 256, false, false, true);
    Object.assign(accounts, page.accounts);
    start = page.next;
  }
  return { ...await readHistory(url, last), accounts };
}

/**
 * Checks every field that the old client gave. Hanse may add fields.
 * @param {unknown} actual
 * @param {unknown} expected
 * @param {string} path
 */
function assertContains(actual, expected, path) {
  if (expected === null || typeof expected !== 'object') {
    assert.equal(actual, expected, `${path}: ${actual} on Hanse, ${expected} on the old chain`);
    return;
  }
  assert.ok(actual, `${path} is missing`);
  if (Array.isArray(expected)) assert.equal(actual.length, expected.length, `${path}.length`);
  for (const key of Object.keys(expected)) assertContains(actual[key], expected[key], `${path}.${key}`);
}

/**
 * @param {string} name
 * @param {object} object
 */
const without = (name, object) => Object.fromEntries(Object.entries(object).filter(([key]) => key !== name));

/**
 * QBFT's round and commit seals differ between nodes, so they are no part of a block's hash, and Hanse does not store them.
 * @param {{ extraData: string, size: string }} block
 */
function withoutCommitSeals(block) {
  return { ...without('size', block), extraData: ethers.encodeRlp([...ethers.decodeRlp(block.extraData).slice(0, 3), '0x', []]) };
}

/**
 * @param {string} url
 * @param {Answers} expected
 */
export async function assertSameHistory(url, { blocks, receipts, logs }) {
  assert.ok(receipts.length > 0 && logs.length > 0 && receipts.some(({ status }) => status === '0x0'), 'the workload is incomplete');
  // The total difficulty is no part of a block, and geth itself has dropped it.
  const stored = blocks.map(block => without('totalDifficulty', block.mixHash === kBftMixHash ? withoutCommitSeals(block) : block));
  // GoQuorum alone marks receipts in this way.
  const plain = receipts.map(receipt => without('isPrivacyMarkerTransaction', receipt));
  assertContains(await readHistory(url, blocks.length - 1), { blocks: stored, receipts: plain, logs }, 'history');
  for (const { hash, number } of blocks) assert.equal((await rpc(url, 'eth_getBlockByHash', hash, false)).number, number);
}

/**
 * Returns the numbers of accounts and slots that it compared. Call it before the first new transaction.
 * @param {string} url
 * @param {Answers} expected
 */
export async function assertSameState(url, { accounts, blocks }) {
  const { number: last, hash } = blocks.at(-1);
  let slots = 0;
  for (const [address, { balance, nonce, code, root, storage }] of Object.entries(accounts)) {
    const proof = await rpc(url, 'eth_getProof', address, [], 'latest');
    assert.deepEqual([BigInt(proof.balance), Number(proof.nonce)], [BigInt(balance), nonce], address);
    assert.equal(await rpc(url, 'eth_getCode', address, 'latest'), `0x${(code ?? '').replace('0x', '')}`, address);
    assert.equal(BigInt(await rpc(url, 'eth_getBalance', address, last)), BigInt(balance), address);
    assert.equal(Number(await rpc(url, 'eth_getTransactionCount', address, { blockHash: hash })), nonce, address);
    if (code) assert.equal(proof.storageHash, `0x${root.replace('0x', '')}`, address);
    for (const [slot, value] of Object.entries(storage ?? {})) {
      assert.equal(BigInt(await rpc(url, 'eth_getStorageAt', address, slot, 'latest')), BigInt(`0x${value}`), `${address} ${slot}`);
      slots++;
    }
  }
  assert.ok(slots > 0, 'the old node listed no slot');
  return { accounts: Object.keys(accounts).length, slots };
}
