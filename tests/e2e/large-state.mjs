#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node whose state trie exceeds its cache is killed in the middle of a checkpoint, and recovers.
//   --release 1303555   also check that this release rejects a partial checkpoint, and opens a completed one
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, hanse, option, root, rpc, until } from './harness/chain.mjs';

const release = option('release', '');
const older = release && execFileSync(join(root, 'tests/released/build'), [release], { encoding: 'utf8' }).trim().split(' ')[1];
const state = ['--accounts', '30000'];

// Looks for the last write of the format key in the write-ahead log of node 0.
function hasPartialCheckpoint(chain) {
  const data = join(chain.dir, 'node0/groups/group0/data');
  const log = readFileSync(join(data, readdirSync(data).filter(name => name.endsWith('.log')).sort().at(-1)));
  return log.lastIndexOf('0101ff0400000007', undefined, 'hex') > log.lastIndexOf('0101ff0400000004', undefined, 'hex');
}

// Checks the receipts, and balances on both nodes.
const load = chain => chain.jsonLater('bench', 'run', '--rpc', `${chain.web3(0)},${chain.web3(1)}`, ...state, '--txs', '250');

await accept('large-state', { nodes: 2, program: older || hanse }, async chain => {
  chain.program = hanse;
  chain.configure(0, 'limits', 'memory_budget_mb', 171);
  const start = async program => {
    const child = chain.startNode(0, program);
    await until('node 0 is ready', 60_000, async () => (await fetch(`${chain.console(0)}/readyz`)).ok);
    return child;
  };
  const stop = (child, signal) => {
    child.kill(signal);
    return once(child, 'exit');
  };
  chain.startNode(1);
  const first = await start();
  await chain.jsonLater('bench', 'prepare', '--rpc', chain.web3(0), ...state, '--senders', '10000');
  let rounds = 0;
  do {
    assert.ok(++rounds < 100, 'no checkpoint was left partly written');
    await load(chain);
  } while (!hasPartialCheckpoint(chain));
  const head = Number(await rpc(chain.web3(0), 'eth_blockNumber'));
  await stop(first, 'SIGKILL');
  if (older) {
    const { stdout, stderr } = spawnSync(older, ['node', 'run', '--dir', join(chain.dir, 'node0')], { encoding: 'utf8', timeout: 20_000 });
    assert.match(stdout + stderr, /format 7/);
  }

  const second = await start();
  for (const number of [head, head - 2, head >> 1]) {
    const proofs = await chain.all(i => rpc(chain.web3(i), 'eth_getProof', accounts[0].address, [], `0x${number.toString(16)}`));
    assert.ok(proofs[0].accountProof.length > 1);
    assert.deepEqual(proofs[0], proofs[1]);
  }
  await stop(second, 'SIGTERM');
  await start(older || hanse);
  await load(chain);
  await chain.agree();
  assert.deepEqual(readdirSync(join(chain.dir, 'node0/groups/group0')).filter(name => name.includes('damaged')), []);
});
