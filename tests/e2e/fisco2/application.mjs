// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What an application does with any SDK. `first` and `second` are connections to nodes 0 and 1 of four.
import assert from 'node:assert/strict';
import { ethers, rpc, until } from '../harness/chain.mjs';
import { counterContract, decodeText } from './context.mjs';

const kReverted = 22;
const kTopic = 'orders';

export class Application {
  #counted = [];

  constructor(chain, isSm) {
    this.chain = chain;
    this.counter = counterContract(isSm);
  }

  async count(connection, note) {
    const receipt = await connection('send', { to: this.address, data: this.counter.data('count', note) });
    assert.equal(Number(receipt.status), 0);
    this.#counted.push({ note, block: Number(receipt.blockNumber), transaction: receipt.transactionHash });
    assert.equal(Number(receipt.output), 7 + this.#counted.length);
    return receipt;
  }

  async checkTransactions(first) {
    const deployed = await first('send', { data: this.counter.deployment(7) });
    assert.equal(Number(deployed.status), 0);
    assert.equal(deployed.from, await first('address'));
    this.address = deployed.contractAddress;
    const counted = await this.count(first, 'before the subscription');
    assert.equal(Number((await first('call', { to: this.address, data: this.counter.data('number') })).output), 8);
    const halve = { to: this.address, data: this.counter.data('halve', 100) };
    const reverted = await first('send', halve);
    assert.equal(Number(reverted.status), kReverted);
    assert.equal(decodeText(ethers.dataSlice(reverted.output, 4)), 'too low to halve');
    // The Go SDK and web3sdk turn a reverted call into an error.
    const outcome = await first('call', halve).then(result => `status ${result.status}`, error => error.message);
    assert.match(outcome, /status 0x16|rolled back, too low to halve/);
    return { deployed, counted, reverted };
  }

  // Returns the events in block order, because the SDKs deliver them on several threads.
  async #allEvents(driver) {
    const hasArrived = ({ transaction }) => driver.events.some(event => event.transaction === transaction);
    await until('all events arrive', 30_000, () => this.#counted.every(hasArrived));
    const events = driver.events.map(({ data, block, transaction }) => ({ note: decodeText(data), block, transaction }));
    return events.sort((a, b) => a.block - b.block);
  }

  async checkEvents(driver, first, second) {
    await second('watch', { to: this.address, topic: this.counter.topic, from: '1' });
    await this.count(first, 'after the subscription');
    assert.deepEqual(await this.#allEvents(driver), this.#counted);
    for (const { topics } of driver.events) assert.equal(topics[0], this.counter.topic);
  }

  async #reachSubscriber(driver, first) {
    await until('a request reaches the subscriber', 30_000, async () => await first('request', { topic: kTopic, data: 'ping' }) === 're: ping');
    driver.messages.length = 0;
    await first('broadcast', { topic: kTopic, data: 'to all' });
    await until('the broadcast arrives', 10_000, () => driver.messages.length > 0);
    const long = 'x'.repeat(100_000);
    assert.equal(await first('request', { topic: kTopic, data: long }), `re: ${long}`);
    assert.deepEqual(driver.messages, ['to all', long]);
  }

  async checkMessages(driver, first, second) {
    await second('listen', { topic: kTopic });
    await this.#reachSubscriber(driver, first);
    await assert.rejects(first('request', { topic: 'unknown', data: 'ping' }), /error code (100|99)/);
  }

  // Kills node 1, commits a transaction through the other node, and starts node 1 again.
  async restartSecondNode(send) {
    process.kill(this.chain.status()[1].pid, 'SIGKILL');
    await until('node 1 has stopped', 10_000, () => !this.chain.status()[1].running);
    const { blockNumber } = await this.count(send, 'while node 1 is down');
    this.chain.start();
    await until('node 1 catches up', 30_000, async () => Number(await rpc(`${this.chain.native(1)}/v2`, 'getBlockNumber', 1)) >= Number(blockNumber));
  }

  // The SDK must reconnect and renew its subscriptions by itself. It requests the block of its last event again.
  async checkReconnection(driver, first, second) {
    const read = { to: this.address, data: this.counter.data('number') };
    await until('the SDK reconnects', 40_000, async () => Number((await second('call', read)).output) === 7 + this.#counted.length);
    await this.count(second, 'after the restart');
    const events = await this.#allEvents(driver);
    assert.deepEqual(events.filter((event, i) => event.block !== events[i - 1]?.block), this.#counted);
    await this.#reachSubscriber(driver, first);
  }
}
