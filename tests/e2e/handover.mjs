#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node that receives SIGTERM announces its shutdown in its groups and channels, loses no accepted transaction, and
// exits even if its peers hang. bench/restart.mjs measures the pause in commits.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { acceptChannel } from './fabric/channel.mjs';
import { accept, accounts, assert, post, rpc, suspend, transfer, until } from './harness/chain.mjs';

/** @typedef {import('./harness/chain.mjs').Chain} Chain */
const timeoutMs = 60_000;

/** @param {Chain} chain @param {number} node */
const logOf = (chain, node) => readFileSync(join(chain.dir, `node${node}/log/node.log`), 'utf8').split('\n');

/** Waits until the node's log has a line with all these texts. @param {Chain} chain @param {number} node @param {string[]} texts */
const logs = (chain, node, ...texts) =>
  until(`node${node} logs ${texts.join(' and ')}`, timeoutMs, () => logOf(chain, node).some(line => texts.every(text => line.includes(text))));

/** @param {Chain} chain */
async function startConnected(chain) {
  chain.start();
  const peersOf = async node => JSON.parse(await rpc(chain.native(node), 'getConsensusStatus', 'group0', '')).connectedNodeList;
  await until('all nodes are connected', timeoutMs, async () => (await chain.all(peersOf)).every(count => count === chain.count - 1));
}

/** Stops the node as soon as it has accepted a batch of transfers. @param {Chain} chain @param {number} node */
async function stopAfterBatch(chain, node) {
  const pid = chain.pids()[node], other = (node + 1) % chain.count;
  const signed = await Promise.all(Array.from({ length: 100 }, (_, nonce) => transfer(accounts[0], nonce, accounts[9].address)));
  const batch = signed.map((raw, id) => ({ jsonrpc: '2.0', id, method: 'eth_sendRawTransaction', params: [raw] }));
  const { text } = await post(chain.web3(node), JSON.stringify(batch), timeoutMs);
  process.kill(pid, 'SIGTERM');
  assert(JSON.parse(text).filter(reply => reply.result).length === signed.length, `not all transfers were accepted: ${text}`);
  await until('all accepted transfers are committed', timeoutMs,
    async () => Number(await rpc(chain.web3(other), 'eth_getTransactionCount', accounts[0].address, 'latest')) === signed.length);
  await logs(chain, other, 'group0', 'is shutting down');
}

await acceptChannel('handover in a group and a channel', { nodes: 4 }, async chain => {
  await startConnected(chain);
  await until('node1 reaches the other orderers', timeoutMs,
    () => logOf(chain, 1).filter(line => line.includes('connected to consenter')).length >= 3);
  await stopAfterBatch(chain, 1);
  await logs(chain, 2, 'mychannel', 'is shutting down');
});

await accept('handover of a Raft leader in Pro mode', { nodes: 3, consensus: 'raft', form: 'pro' }, async chain => {
  await startConnected(chain);
  await until('a leader is elected', timeoutMs, () => [0, 1, 2].some(node => logOf(chain, node).some(line => line.includes('following sealer'))));
  await stopAfterBatch(chain, chain.status()[0].leader);
});

await accept('handover while the peer hangs', { nodes: 2 }, async chain => {
  await startConnected(chain);
  const [stopping, hanging] = chain.pids();
  await suspend(hanging);
  try {
    process.kill(stopping, 'SIGTERM');
    await logs(chain, 0, 'not all sealers acknowledged the shutdown');
    await until('node0 exits', timeoutMs, () => logOf(chain, 0).some(line => line.endsWith(' stopped')));
  } finally {
    process.kill(hanging, 'SIGCONT');
  }
});
