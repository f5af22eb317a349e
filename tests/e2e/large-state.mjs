#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node whose state trie exceeds its cache is killed in the middle of a checkpoint, and recovers.
//   --release 0.1.1   also check that this release rejects a partial checkpoint, and opens a completed one
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, hanse, option, root, rpc, until } from './harness/chain.mjs';

const release = option('release', '');
const older = release && execFileSync(join(root, 'tests/released/build'), [release], { encoding: 'utf8' }).trim().split(' ')[1];
const state = ['--accounts', '30000'];

// Checkpoints bypass the write-ahead log, so a crash leaves as much of one as the last flush wrote. A flush starts a log.
const newestLog = chain => readdirSync(join(chain.dir, 'node0/groups/group0/data')).filter(name => name.endsWith('.log')).sort().at(-1);
const wasPartial = chain => ['node.log', 'node.out'].map(name => join(chain.dir, 'node0/log', name))
  .some(file => existsSync(file) && readFileSync(file, 'utf8').includes('partly written checkpoint'));

// Runs the release on a copy of node 0, because it may open the database and change it. Returns its output.
function rejectionBy(program, chain) {
  const copy = join(chain.dir, 'copy');
  cpSync(join(chain.dir, 'node0'), copy, { recursive: true, filter: path => !path.endsWith('.sock') });
  const { stdout, stderr } = spawnSync(program, ['node', 'run', '--dir', copy], { encoding: 'utf8', timeout: 10_000 });
  rmSync(copy, { recursive: true });
  return stdout + stderr;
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
  let node = await start();
  await chain.jsonLater('bench', 'prepare', '--rpc', chain.web3(0), ...state, '--senders', '10000');
  let head;
  for (let kills = 0; !wasPartial(chain); ++kills) {
    assert.ok(kills < 20, 'no checkpoint was left partly written');
    for (const before = newestLog(chain); newestLog(chain) === before;) await load(chain);
    await load(chain);
    head = Number(await rpc(chain.web3(0), 'eth_blockNumber'));
    await stop(node, 'SIGKILL');
    const rejection = older && rejectionBy(older, chain);
    node = await start();
    if (older && wasPartial(chain)) assert.match(rejection, /format 7|batches are missing/);
  }

  await chain.all(i => until(`node ${i} has block ${head}`, 60_000, async () => Number(await rpc(chain.web3(i), 'eth_blockNumber')) >= head));
  for (const number of [head, head - 2, head >> 1]) {
    const proofs = await chain.all(i => rpc(chain.web3(i), 'eth_getProof', accounts[0].address, [], `0x${number.toString(16)}`));
    assert.ok(proofs[0].accountProof.length > 1);
    assert.deepEqual(proofs[0], proofs[1]);
  }
  await stop(node, 'SIGTERM');
  await start(older || hanse);
  await load(chain);
  await chain.agree();
  assert.deepEqual(readdirSync(join(chain.dir, 'node0/groups/group0')).filter(name => name.includes('damaged')), []);
});
