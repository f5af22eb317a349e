#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node catches up although every member that it knows of was replaced while it was offline.
import { join } from 'node:path';
import { accept, assert, until } from './harness/chain.mjs';

await accept('long absence', { nodes: 1, room: 2 }, async chain => {
  chain.start();
  chain.run('node', 'add', chain.dir);
  await chain.agree(60_000);
  const absentAt = chain.status()[1].block_number;
  chain.run('chain', 'stop', join(chain.dir, 'node1'));
  chain.run('node', 'add', chain.dir);
  chain.run('node', 'promote', chain.dir, 'node2');
  chain.run('node', 'remove', chain.dir, 'node0');
  const [founder, , successor] = chain.status();
  assert(!founder.running && successor.block_number > absentAt, 'the founder has not been replaced');

  chain.startNode(1).unref();
  await until('node1 has caught up', 60_000, () => chain.status()[1].block_number >= successor.block_number);
});
