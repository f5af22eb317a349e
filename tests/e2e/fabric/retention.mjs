// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A running peer and orderer archive and prune a channel, survive a kill, and restore the blocks while they run.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { get, until } from '../harness/chain.mjs';
import { archiveMetric, setArchive } from '../harness/retention.mjs';
import { Process } from '../operations/node.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { common } = await load('wire/messages.mjs');

const kWithinMs = 60_000, kKept = 3;

export const run = () => acceptChannel('fabric, retention', { orderers: 1 }, (chain, descriptor) => withProbe(descriptor, {}, async network => {
  const node = join(chain.dir, 'node0'), directory = join(chain.dir, 'old'), sources = [network.peers[0], network.orderers[0]];
  const deliver = (source, number) => source.deliver(network.seek({ start: number, stop: number })).first();
  const write = async () => Number((await network.send(0, network.propose([['put', 'a', '1']]))).blockNumber);
  const firstBlocks = async () => archiveMetric((await get(`${chain.console(0)}/metrics`)).text, 'first_block', 'peer|orderer');
  const reach = (what, isReached) => until(`both roles ${what}`, kWithinMs, async () => (await firstBlocks()).filter(isReached).length === 2);
  const killAndStart = async keys => {
    await new Process(node).stop('SIGKILL');
    setArchive(join(node, 'config.ini'), keys);
    chain.start();
    await until('the channel commits', kWithinMs, write);
  };
  let last = 0;
  while (last < 10) last = await write();
  const allBlocks = () => Promise.all(sources.flatMap(source => Array.from({ length: 11 }, (_, number) => deliver(source, number))));
  const blocks = await allBlocks();

  mkdirSync(directory);
  for (let round = 0; round < 2; round++) {
    await killAndStart({ keep_blocks: kKept, directory });
    // A write that timed out after the restart may be committed later, so only the next write shows the height.
    const due = await write() + 1 - kKept;
    await reach(`prune below block ${due}`, first => first >= due);
    const reached = Math.max(...await firstBlocks());
    assert.ok(reached <= await write() - kKept, `block ${reached - 1} was pruned too early`);
  }
  for (const source of sources) assert.equal((await deliver(source, 5)).status, common.Status.NOT_FOUND);
  assert.ok((await deliver(network.orderers[0], 0)).block, 'the orderer has lost its configuration block');

  await killAndStart({ backfill: 'yes', directory });
  await reach('have all blocks', first => first === 0);
  assert.deepEqual(await allBlocks(), blocks);
}));
