// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients that keep sending transfers while nodes restart. Unlike the harness's Client, they move on to the next node
// when one does not answer, as an application with several endpoints would.
import assert from 'node:assert/strict';
import { accounts, ethers, now, rpc, sleep, transfer, until } from '../harness/chain.mjs';

const kReceiptMs = 120_000;
const kResendMs = 1000;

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

// One client for each URL. A transaction counts as acknowledged once any node has returned its receipt.
export class Load {
  /** @type {{ transactionHash: string, blockHash: string, blockNumber: string, seenAt: number }[]} */ receipts = [];
  // Transactions that a node accepted, but that had to be sent again because no receipt followed within a second.
  resent = 0;
  #urls;
  #isStopping = false;
  #clients;

  /**
   * @param {string[]} urls
   * @param {number} pauseMs between a client's receipt and its next transfer
   */
  constructor(urls, pauseMs = 50) {
    this.#urls = urls;
    this.#clients = Promise.all(urls.map((_, index) => this.#runClient(index, pauseMs)));
    this.#clients.catch(() => {}); // stop() reports the error.
  }

  async #runClient(index, pauseMs) {
    const account = accounts[index + 1];
    let nonce = Number(await rpc(this.#urls[index], 'eth_getTransactionCount', account.address, 'latest'));
    while (!this.#isStopping) {
      const receipt = await this.#commit(await transfer(account, nonce++, accounts[9].address), index);
      assert.equal(receipt.status, '0x1');
      this.receipts.push({ ...receipt, seenAt: now() });
      await sleep(pauseMs);
    }
  }

  async #commit(raw, firstUrl) {
    const hash = ethers.keccak256(raw);
    const deadline = now() + kReceiptMs;
    let lastError;
    for (let attempt = 0; now() < deadline; attempt++) {
      const url = this.#urls[(firstUrl + attempt) % this.#urls.length];
      try {
        // An error with a code is the node's reply, for example that it already knows the transaction.
        await rpc(url, 'eth_sendRawTransaction', raw).catch(error => {
          if (!Number.isInteger(error.code)) throw error;
          lastError = error;
        });
        for (const end = now() + kResendMs; now() < end; await sleep(5)) {
          const receipt = await rpc(url, 'eth_getTransactionReceipt', hash);
          if (receipt) return receipt;
        }
        this.resent++;
      } catch (error) {
        lastError = error;
        if (attempt >= this.#urls.length) await sleep(50);
      }
    }
    throw new Error(`no receipt for ${hash} within ${kReceiptMs} ms (${lastError?.message})`);
  }

  // Resolves once `count` more transactions have been acknowledged.
  async advance(count) {
    const target = this.receipts.length + count;
    await until(`${count} more receipts`, kReceiptMs, () => this.receipts.length >= target);
  }

  // The longest time in which no client received a receipt, after the time `since` (as returned by now()).
  longestPauseMs(since = 0) {
    const times = this.receipts.map(receipt => receipt.seenAt);
    return times.slice(1).reduce((longest, time, index) => (time > since ? Math.max(longest, time - times[index]) : longest), 0);
  }

  async stop() {
    this.#isStopping = true;
    await this.#clients;
  }
}

/**
 * Runs `body` under load, then checks that all nodes have every acknowledged transaction.
 * @template T
 * @param {string[]} urls
 * @param {(load: Load) => Promise<T>} body
 */
export async function underLoad(urls, body, pauseMs = 50) {
  const load = new Load(urls, pauseMs);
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
