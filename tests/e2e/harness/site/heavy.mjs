// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Transactions that are worth an executor's while: each counts down, and then writes a slot of its own sender.
import { readFileSync, writeFileSync } from 'node:fs';
import { ethers, rpc, until } from '../chain.mjs';
import { page } from './faults.mjs';

const code = '6000355b600190038060035743335500', gasARound = 26;
const sign = (wallet, fields) => wallet.signTransaction({ chainId: 20200, type: 0, gasPrice: 0, nonce: 0, ...fields });
const stranger = () => new ethers.Wallet(ethers.hexlify(ethers.randomBytes(32)));

export const roundsAsData = rounds => ethers.toBeHex(rounds, 32);
export const signHeavy = (to, rounds) => sign(stranger(), { to, data: roundsAsData(rounds), gasLimit: 100_000 + gasARound * rounds });

export async function deployHeavy(url) {
  const hash = await rpc(url, 'eth_sendRawTransaction', await sign(stranger(), { data: `0x6f${code}60005260106010f3`, gasLimit: 200_000 }));
  /** @type {Record<string, any>} */ let receipt;
  await until('the heavy contract is deployed', 60_000, async () => (receipt = await rpc(url, 'eth_getTransactionReceipt', hash)));
  return receipt.contractAddress;
}

// The sum of the series of a process that begin so.
export async function metric(one, start) {
  const lines = (await page(one, 'metrics')).text.split('\n').filter(line => line.startsWith(start));
  return lines.reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' '))), 0);
}

export function editFile(file, change) { writeFileSync(file, change(readFileSync(file, 'utf8'))); }
