// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A contract that emits numbered payments, and the differences that files.py plants in their statement.
import assert from 'node:assert/strict';
import { accounts, ethers, rpc, until } from '../harness/chain.mjs';
import { runSolc } from '../harness/solc.mjs';

const kBatch = 1000;
const kEvent = 'event Paid(uint256 id, address payer, bytes32 payee, uint256 amount)';
const kSource = `contract Payments {
  ${kEvent};
  event Transfer(address indexed from, address indexed to, uint256 value);
  function pay(uint256 first, uint256 end) external {
    bytes32[3] memory payees = [bytes32(unicode"Müller; Café"), 'The "Best", Ltd', "Total"];
    unchecked {
      for (uint256 i = first; i < end; i++)
        emit Paid(202601000000000001 + i * 1000, address(uint160(0xABC000 + i % 97)), payees[i % 3],
          (1 + i * 7919 % 1000000) * 1e16);
    }
  }
  function transfer(address to, uint256 value) external { emit Transfer(msg.sender, to, value); }
}`;

export const idOf = i => String(202601000000000001n + BigInt(i) * 1000n);
export const centsOf = i => 1 + (i * 7919) % 1_000_000;

export class Payments {
  /** @type {string} */ address;
  /** @type {string} */ url;
  /** @type {string} */ section; // for the rules or an export
  abi;

  static async deploy(url) {
    const settings = { outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } };
    const input = { language: 'Solidity', sources: { source: { content: kSource } }, settings };
    const { contracts, errors } = runSolc(input);
    assert(contracts, JSON.stringify(errors));
    const { abi, evm } = contracts.source.Payments;
    const payments = Object.assign(new Payments(), { url, abi: new ethers.Interface(abi) });
    const hash = await payments.#send(`0x${evm.bytecode.object}`);
    payments.address = (await rpc(url, 'eth_getTransactionReceipt', hash)).contractAddress;
    payments.section = `[contract.bank]\naddress = ${payments.address}\nsignatures = ${kEvent}`;
    return payments;
  }

  async #send(data) {
    const transaction = { from: accounts[0].address, to: this.address, data, gas: '0x989680' };
    const hash = await rpc(this.url, 'eth_sendTransaction', transaction);
    const isMined = async () => (await rpc(this.url, 'eth_getTransactionByHash', hash))?.blockNumber;
    await until('the transaction is mined', 60_000, isMined);
    return hash;
  }

  // Calls the contract in a block with this Unix time, and returns the transaction's hash.
  async call(time, method, ...args) {
    await rpc(this.url, 'evm_setNextBlockTimestamp', time);
    return this.#send(this.abi.encodeFunctionData(method, args));
  }

  // Emits the payments. Returns the plan for files.py, and a function that gives a payment's transaction.
  async emit(day, rows) {
    const start = Date.parse(`${day}T00:30+01:00`) / 1000; // still the previous day in UTC
    const hashes = [];
    for (let first = 0; first < rows; first += kBatch)
      hashes.push(await this.call(start + hashes.length, 'pay', first, Math.min(rows, first + kBatch)));
    const kinds = ['amount', 'rounded', 'payee', 'late', 'missing', 'extra', 'twice', 'damaged', 'unreadable'];
    const count = 10 * kinds.length;
    assert(rows >= count, `--rows must be at least ${count}`);
    const plants = Array.from({ length: count }, (_, n) =>
      [Math.floor(n * (rows - 1) / (count - 1)), kinds[n % kinds.length]]);
    return { day, plan: { start, rows, batch: kBatch, plants }, hashOf: i => hashes[Math.floor(i / kBatch)] };
  }
}

export const describeLine = line => [line.class, line.file_row, line['chain.id'], line.transaction_hash].join();

// Returns the sorted descriptions of the planted differences. In CSV, a line break in a value shifts later rows.
export function expectedDifferences({ plan, hashOf }, firstRow, countsLineBreaks) {
  const lines = [];
  let shift = firstRow;
  for (const [i, kind] of plan.plants) {
    const chain = { 'chain.id': idOf(i), transaction_hash: hashOf(i) };
    if (kind === 'extra' || kind === 'twice') shift++;
    if (['amount', 'payee', 'late'].includes(kind)) lines.push({ class: 'different', file_row: i + shift, ...chain });
    if (['missing', 'damaged', 'unreadable'].includes(kind)) lines.push({ class: 'only_on_chain', ...chain });
    const fileClass = { extra: 'only_in_file', twice: 'duplicate', damaged: 'damaged', unreadable: 'unreadable' }[kind];
    if (fileClass) lines.push({ class: fileClass, file_row: i + shift });
    if (kind === 'missing') shift--;
    if (kind === 'payee' && countsLineBreaks) shift++;
  }
  return lines.map(describeLine).sort();
}
