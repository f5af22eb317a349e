// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A running peer and orderer archive and prune a channel, survive a kill, and restore the blocks while they run.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { get, until } from '../harness/chain.mjs';
import { archiveMetric, setArchive } from '../harness/retention.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { common } = await load('wire/messages.mjs');

const kWithinMs = 60_000, kKept = 3;

export const run = () => acceptChannel('fabric, retention', { orderers: 1 }, (chain, descriptor) => withProbe(descriptor, {}, async network => {
  const node = join(chain.dir, 'node0'), directory = join(chain.dir, 'old'), sources = [network.peers[0], network.orderers[0]];
  const deliver = (source, number) => source.deliver(network.seek({ start: number, stop: number })).first();
  const write = async () => Number((await network.send(0, network.propose([['put', 'a', '1']]))).blockNumber);
  const reach = first => until(`both roles start at block ${first}`, kWithinMs, async () => {
    assert.deepEqual(archiveMetric((await get(`${chain.console(0)}/metrics`)).text, 'first_block', 'peer|orderer'), [first, first]);
    return true;
  });
  const killAndStart = async keys => {
    process.kill(chain.pids()[0], 'SIGKILL');
    await until('the node is gone', kWithinMs, () => !chain.pids()[0]);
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
    await reach(await write() + 1 - kKept);
  }
  for (const source of sources) assert.equal((await deliver(source, 5)).status, common.Status.NOT_FOUND);
  assert.ok((await deliver(network.orderers[0], 0)).block, 'the orderer has lost its configuration block');

  await killAndStart({ backfill: 'yes', directory });
  await reach(0);
  assert.deepEqual(await allBlocks(), blocks);
}));
