// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Hanse group on which a history is replayed. It returns receipts and tables in the form of history.mjs.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { sm3 } from '../../conformance/fisco/sm-contracts.mjs';
import { Channel } from '../../conformance/fisco2/channel.mjs';
import { ethers, rpc, until } from '../harness/chain.mjs';

const kCrud = ethers.toBeHex(0x1002, 20);
const kExecutionErrors = [3, -32000];
const kCoder = ethers.AbiCoder.defaultAbiCoder();

export class Replica {
  delaysMs = new Set(); // For each replayed transaction, its block's time on Hanse minus that on the original chain.
  #lastPosition = { number: 0, index: 0 };

  static async connect(chain, history) { return new Replica(chain, await Channel.open(chain.ports.rpc, join(chain.dir, 'sdk')), history); }

  constructor(chain, channel, { isSm, groupId }) {
    this.chain = chain;
    this.channel = channel;
    this.groupId = groupId;
    this.hash = isSm ? sm3 : ethers.id;
  }

  #request(method, ...params) { return rpc(`${this.chain.native(0)}/v2`, method, this.groupId, ...params); }

  async blockNumber() { return Number(await this.#request('getBlockNumber')); }

  // Returns the node's error if it rejects the transaction.
  async #submit({ signed, hash }) {
    const { result, error } = await this.channel.call('sendRawTransaction', this.groupId, signed);
    if (!error) assert.equal(result, hash);
    return error;
  }

  async #awaitReceipt({ hash, blockTimeMs }) {
    let receipt;
    await until(`${hash} is committed`, 120_000, async () => receipt = await this.#request('getTransactionReceipt', hash));
    const [number, index] = [Number(receipt.blockNumber), Number(receipt.transactionIndex)];
    assert((number - this.#lastPosition.number || index - this.#lastPosition.index) > 0, `${hash} was executed out of order`);
    this.#lastPosition = { number, index };
    const { timestamp } = await this.#request('getBlockHeaderByNumber', receipt.blockNumber, false);
    this.delaysMs.add(BigInt(timestamp) - blockTimeMs);
    const { from, status, statusMsg: message, contractAddress, output } = receipt;
    const logs = receipt.logs.map(({ address, topics, data }) => ({ address, topics, data }));
    return { number, from, message, receipt: { status: Number(status), contractAddress, output, logs } };
  }

  // Returns an outcome for each transaction. The requests are pipelined on one connection, which keeps their order and needs
  // few blocks. Each additional block brings later transactions closer to their block limits.
  async replayBlock(transactions) {
    const rejections = await Promise.all(transactions.map(transaction => this.#submit(transaction)));
    const outcomes = [];
    for (const [i, rejection] of rejections.entries()) {
      if (rejection) outcomes.push({ isRejected: true, message: rejection.message, receipt: { status: rejection.code } });
      else outcomes.push(await this.#awaitReceipt(transactions[i]));
    }
    return outcomes;
  }

  // Repeats a committed transaction as a call on the state before its block, with `code` at each of the addresses.
  // Returns its revert data, if it has any.
  async probeRevertData({ to, data }, { from, number }, addresses, code) {
    const overrides = Object.fromEntries(addresses.map(address => [address, { code }]));
    const params = [String(this.groupId), { from, to, data }, ethers.toQuantity(number - 1), overrides];
    return rpc(this.chain.native(0), 'callAtBlock', ...params).then(() => undefined, error => {
      if (!kExecutionErrors.includes(error.code)) throw error;
      return error.data;
    });
  }

  // Every parameter of CRUD is a string. They are encoded as bytes, because a key need not be UTF-8.
  async #callCrud(signature, ...strings) {
    const parameters = kCoder.encode(strings.map(() => 'bytes'), strings.map(string => Buffer.from(string)));
    const data = ethers.concat([this.hash(signature).slice(0, 10), parameters]);
    const { status, output } = await this.#request('call', { from: ethers.ZeroAddress, to: kCrud, data });
    assert.equal(Number(status), 0, `${signature} of ${strings} failed: ${output}`);
    return output;
  }

  // Returns the key field and the list of value fields. Both are empty if the table does not exist.
  async describeTable(name) { return kCoder.decode(['string', 'string'], await this.#callCrud('desc(string)', name)).toArray(); }

  async selectRows(table, key) {
    const output = await this.#callCrud('select(string,string,string,string)', table, key, '{}', '');
    if (ethers.dataLength(output) === 32) return `error ${kCoder.decode(['int256'], output)}`;
    return JSON.parse(Buffer.from(ethers.getBytes(kCoder.decode(['bytes'], output)[0])).toString());
  }
}
