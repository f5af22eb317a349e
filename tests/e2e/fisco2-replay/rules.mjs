// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The only accepted differences between a real 2.x chain and its replay. A rule must not name data of a particular store,
// and must not cover anything that Hanse should fix.
import { ethers } from '../harness/chain.mjs';

// Returns the words of an output, a topic or a log's data, or the decimal number in a field. Any other text has no numbers.
function splitNumbers(text) {
  if (/^0x([\da-f]{64})+$/.test(text)) return text.slice(2).match(/.{64}/g).map(word => BigInt(`0x${word}`));
  return /^[1-9]\d*$/.test(text) ? [BigInt(text)] : [];
}

// A number may exceed the original by exactly the delay of a replayed block. This covers times, and deadlines such as `now + 60`.
function differsOnlyByDelays(expected, actual, delaysMs) {
  if (expected === actual) return true;
  if (typeof expected !== typeof actual) return false;
  if (typeof expected === 'bigint') return delaysMs.has(actual - expected);
  if (typeof expected === 'string') {
    const numbers = splitNumbers(expected);
    return numbers.length > 0 && expected.length === actual.length && differsOnlyByDelays(numbers, splitNumbers(actual), delaysMs);
  }
  return typeof expected === 'object' && Object.keys({ ...expected, ...actual }).every(key => differsOnlyByDelays(expected[key], actual[key], delaysMs));
}

// 2.x reserves 0x5001 to 0xffff for built-in contracts that operators compile into their nodes, and uses five addresses itself.
const kPrivateAddresses = Array.from({ length: 0x10000 - 0x5001 }, (_, i) => 0x5001 + i)
  .filter(number => number < 0x5002 || number > 0x5006).map(number => ethers.toBeHex(number, 20));
const kMocksPerCallMax = 10_000;
const kRevertWithOwnAddress = '0x305f5260205ffd';
const reachedAddresses = new Set();

// The addresses that earlier transactions reached come first, because a search of all addresses is slow.
function* listAddressBatches() {
  yield [...reachedAddresses];
  for (let i = 0; i < kPrivateAddresses.length; i += kMocksPerCallMax) yield kPrivateAddresses.slice(i, i + kMocksPerCallMax);
}

// A call trace would not show the contract, because Solidity reverts before it calls an address without code. Instead, the
// transaction is repeated with a mock at each private address. It has reached a mock if it reverts with that mock's address.
async function reachesPrivateContract({ transaction, outcome }, replica) {
  if (!transaction || outcome.isRejected) return false;
  for (const addresses of listAddressBatches()) {
    const data = await replica.probeRevertData(transaction, outcome, addresses, kRevertWithOwnAddress);
    const reached = addresses.find(address => data === `0x${address.slice(2).padStart(64, '0')}`);
    if (reached) {
      reachedAddresses.add(reached);
      return true;
    }
  }
  return false;
}

const kReverted = 22;
const wordOf = code => ethers.toBeHex(ethers.toTwos(code, 256), 32);

// `applies` receives a comparison of report.mjs whose values differ, and the replica.
export const kRules = [
  {
    name: 'block time',
    reason: 'the value is a block\'s time plus a constant, and the replay runs later',
    applies: ({ expected, actual }, replica) => differsOnlyByDelays(expected, actual, replica.delaysMs),
  },
  {
    name: 'private built-in contract',
    reason: 'the transaction calls a built-in contract that the operator added, and that 2.x does not ship',
    applies: reachesPrivateContract,
  },
  {
    name: 'unknown function',
    reason: 'both transactions revert after calling a function that a built-in contract lacks, and Hanse adds an error code',
    applies: ({ item, expected, actual, transaction, outcome }) => item === 'outputs' && expected === '0x'
      && transaction.receipt.status === kReverted && outcome.receipt.status === kReverted && [-50190, -50101].map(wordOf).includes(actual),
  },
  {
    name: 'consensus_timeout',
    reason: 'each node has its own timeout, so Hanse rejects this setting',
    applies: ({ item, actual, transaction }) => item === 'outputs' && Number(transaction.to) === 0x1000 && actual === wordOf(-51300)
      && transaction.data.includes(Buffer.from('consensus_timeout').toString('hex')),
  },
];
