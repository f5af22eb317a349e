// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Raw transactions, for what would take too many commands or what no command would send.
import { accounts, ethers, rpc, until } from '../harness/chain.mjs';

export const tokenAbi = new ethers.Interface(['function deposit(uint64)', 'function seal()', 'function accountOf(address)',
  'function confidentialTransfer(address, uint64[], bytes, string)']);

/** @param {string} url @param {string} hash @returns {Promise<any>} */
export async function receiptOf(url, hash) {
  let receipt;
  await until(`a receipt of ${hash}`, 120_000, async () => (receipt = await rpc(url, 'eth_getTransactionReceipt', hash)));
  return receipt;
}

/** Sends calls from a test account, and returns the last receipt. @param {string} url @param {number} sender @param {string} to @param {string[]} calls */
export async function sendCalls(url, sender, to, calls) {
  let nonce = Number(await rpc(url, 'eth_getTransactionCount', accounts[sender].address, 'pending')), hash = '';
  for (const data of calls) {
    const signed = await accounts[sender].signTransaction({ type: 2, chainId: 20200, nonce: nonce++, to, data, gasLimit: 6_000_000 });
    hash = await rpc(url, 'eth_sendRawTransaction', signed);
  }
  return receiptOf(url, hash);
}
