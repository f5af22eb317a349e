// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two ways in which Hanse compares itself with a Fabric peer: `hanse migrate compare` and `[peer] compare_with`.
import assert from 'node:assert/strict';
import { until } from '../harness/chain.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { expectStatus } from './hanse-peer.mjs';

export const comparedHeight = (node, address) => node.metric('hanse_channel_compared_height', { channel: node.network.channel, peer: address });

// Asserts that both ways report agreement with the peer at `address`, whose `results` are those of readResults().
export async function expectAgreement(node, address, results, firstBlock = 0) {
  const compare = async (...args) => expectStatus(0, await node.migrate('compare', ['--peer', address, ...args]));
  const expected = { first_block: firstBlock, last_block: results.length - 1, commit_hash: results.at(-1).commitHash, difference: null };
  assert.deepEqual(await compare(), expected);
  assert.deepEqual(await compare('--from-block', String(results.length - 2)), { ...expected, first_block: results.length - 2 });
  assert.match((await node.migrate('compare', ['--peer', node.address])).text, /this Hanse peer's own address/);
  await until(`${node.name} has compared ${results.length} blocks`, kWithinMs, async () => await comparedHeight(node, address) === results.length);
}
