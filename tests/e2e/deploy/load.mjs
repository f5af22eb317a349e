// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Transfers and their checks, for chains whose nodes restart.
import assert from 'node:assert/strict';
import { accounts, rpc, until } from '../harness/chain.mjs';
import { Clients } from '../harness/load.mjs';

const kReceiptMs = 120_000;

/**
 * Sends one transfer and returns its receipt.
 * @param {string} url
 */
export async function commitTransfer(url, account = accounts[0]) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', account.address, 'pending'));
  const chainId = await rpc(url, 'eth_chainId');
  const signed = await account.signTransaction({ type: 2, chainId, nonce, to: accounts[9].address, value: 1n, gasLimit: 21000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 });
  const hash = await rpc(url, 'eth_sendRawTransaction', signed);
  let receipt;
  await until(`a receipt from ${url}`, kReceiptMs, async () => {
    receipt = await rpc(url, 'eth_getTransactionReceipt', hash);
    return receipt;
  });
  assert.equal(receipt.status, '0x1');
  return receipt;
}

/**
 * Checks that every node reports these receipts, in the same blocks.
 * @param {string[]} urls
 * @param {{ transactionHash: string, blockHash: string }[]} receipts
 */
export async function assertReceiptsAt(urls, receipts) {
  assert.ok(receipts.length > 0, 'there are no receipts to check');
  for (const url of urls) {
    for (const { transactionHash, blockHash } of receipts) {
      let found;
      await until(`${url} has the receipt of ${transactionHash}`, 60_000, async () => {
        found = await rpc(url, 'eth_getTransactionReceipt', transactionHash);
        return found;
      });
      assert.equal(found.blockHash, blockHash, `${url} has ${transactionHash} in another block`);
    }
  }
}

/**
 * Starts one client for each URL. It moves on to the next node when one does not respond, as an application would.
 * @param {string[]} urls
 * @param {number} pauseMs between a client's receipt and its next transfer
 */
export function startLoad(urls, pauseMs) {
  const rotations = urls.map((_, first) => [...urls.slice(first), ...urls.slice(0, first)]);
  return new Clients(rotations, { resendMs: 1000, pollMs: 5, pauseMs });
}

/**
 * Runs `body` under load, then checks that all nodes have every acknowledged transaction.
 * @template T
 * @param {string[]} urls
 * @param {(load: Clients) => Promise<T>} body
 */
export async function underLoad(urls, body, pauseMs = 50) {
  const load = startLoad(urls, pauseMs);
  let result;
  try {
    await load.advance(urls.length);
    result = await body(load);
    await load.advance(urls.length);
  } finally {
    await load.stop();
  }
  await assertReceiptsAt(urls, load.receipts);
  return result;
}
