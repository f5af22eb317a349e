// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients that keep writing public and private data during a fault, and the checks that follow. The chaincode needs a collection
// `pair` of the first two organisations.
import assert from 'node:assert/strict';
import { clientPauseMs, sleep, until } from '../harness/chain.mjs';
import { load } from './channel.mjs';

const { blockHash, codesOf, commitHashOf } = await load('wire/blocks.mjs');

const kWithinMs = 180_000;

// Writes through one gateway. Every fifth transaction may conflict with those of the other clients.
export class Writer {
  acknowledged = [];

  constructor(network, node) {
    Object.assign(this, { network, node });
    this.running = this.run();
  }

  async run() {
    for (let n = 0; !this.isStopping; n++) {
      const key = `load-${this.node}-${n}`, contended = n % 5 === 0 ? [['get', 'hot'], ['put', 'hot', key], ['delete', 'hot', 'pair']] : [];
      try {
        const { code } = await this.network.send(this.node, this.network.propose([['put', key, key], ['put', key, key, 'pair'], ...contended]));
        if (code === 'VALID') this.acknowledged.push(key);
        if (clientPauseMs) await sleep(clientPauseMs);
      } catch (error) {
        this.lastError = error; // expected while its node restarts
        await sleep(200);
      }
    }
  }

  commits(count) {
    const wanted = this.acknowledged.length + count;
    return until(`node${this.node} commits on ${this.network.channel}`, kWithinMs, () => {
      assert(this.acknowledged.length >= wanted, this.lastError?.message);
      return true;
    });
  }

  stop() {
    this.isStopping = true;
    return this.running;
  }
}

// A commit hash covers the validation codes and the writes of all earlier blocks.
export async function checkAgreement(network) {
  const number = await network.transact(network.propose([['put', 'mark', '1']]));
  const blocksAt = nodes => Promise.all(nodes.map(async node => (await node.deliver(network.seek({ start: number, stop: number })).first()).block));
  const [first, ...others] = await blocksAt(network.peers);
  for (const block of others) assert.deepEqual([codesOf(block), commitHashOf(block)], [codesOf(first), commitHashOf(first)]);
  for (const block of [...others, ...await blocksAt(network.orderers)]) assert.deepEqual(blockHash(block), blockHash(first));
}

export async function checkNothingLost({ network, acknowledged }) {
  for (const [i, collection] of [...network.peers.map((_, index) => [index, '']), [0, 'pair'], [1, 'pair']])
    await until(`peer ${i} has all writes to '${collection}'`, kWithinMs, async () => {
      assert.deepEqual(await network.read(i, acknowledged.map(key => ['get', key, collection])), acknowledged);
      return true;
    });
}
