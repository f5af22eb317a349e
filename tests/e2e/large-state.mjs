#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node whose state trie exceeds its cache is killed in the middle of a checkpoint, and recovers.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, rpc, until } from './harness/chain.mjs';

const state = ['--accounts', '30000'];

// Checkpoints bypass the write-ahead log, so a crash leaves as much of one as the last flush wrote. A flush starts a log.
const newestLog = chain => readdirSync(join(chain.dir, 'node0/groups/group0/data')).filter(name => name.endsWith('.log')).sort().at(-1);
const wasPartial = chain => ['node.log', 'node.out'].map(name => join(chain.dir, 'node0/log', name))
  .some(file => existsSync(file) && readFileSync(file, 'utf8').includes('partly written checkpoint'));

// Checks the receipts, and balances on both nodes.
const load = chain => chain.jsonLater('bench', 'run', '--rpc', `${chain.web3(0)},${chain.web3(1)}`, ...state, '--txs', '250');

await accept('large-state', { nodes: 2 }, async chain => {
  chain.configure(0, 'limits', 'memory_budget_mb', 171);
  const start = async () => {
    const child = chain.startNode(0);
    await until('node 0 is ready', 60_000, async () => (await fetch(`${chain.console(0)}/readyz`)).ok);
    return child;
  };
  const stop = (child, signal) => {
    child.kill(signal);
    return once(child, 'exit');
  };
  chain.startNode(1);
  let node = await start();
  await chain.jsonLater('bench', 'prepare', '--rpc', chain.web3(0), ...state, '--senders', '10000');
  let head;
  for (let kills = 0; !wasPartial(chain); ++kills) {
    assert.ok(kills < 20, 'no checkpoint was left partly written');
    for (const before = newestLog(chain); newestLog(chain) === before;) await load(chain);
    await load(chain);
    head = Number(await rpc(chain.web3(0), 'eth_blockNumber'));
    await stop(node, 'SIGKILL');
    node = await start();
  }

  await chain.all(i => until(`node ${i} has block ${head}`, 60_000, async () => Number(await rpc(chain.web3(i), 'eth_blockNumber')) >= head));
  for (const number of [head, head - 2, head >> 1]) {
    const proofs = await chain.all(i => rpc(chain.web3(i), 'eth_getProof', accounts[0].address, [], `0x${number.toString(16)}`));
    assert.ok(proofs[0].accountProof.length > 1);
    assert.deepEqual(proofs[0], proofs[1]);
  }
  await stop(node, 'SIGTERM');
  await start();
  await load(chain);
  await chain.agree();
  assert.deepEqual(readdirSync(join(chain.dir, 'node0/groups/group0')).filter(name => name.includes('damaged')), []);
});
