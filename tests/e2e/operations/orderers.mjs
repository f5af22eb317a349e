// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Procedures that move a channel's ordering (docs/operate/hand-over-ordering.md).
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const orderersOf = network => network.nodes.filter(node => node.hasChannel);

function canHandOver(network) {
  const orderers = orderersOf(network);
  if (orderers.length === 0) return false;
  return !readFileSync(join(orderers[0].owner.dir, 'mychannel.block')).includes('SM3');
}

export const ordererProcedures = {
  // The block files stand in for Fabric's orderers. Afterwards, all other procedures run on a channel with imported blocks.
  handOverOrdering: {
    targets: network => (canHandOver(network) ? [orderersOf(network)[0]] : []),
    async run(network, first) {
      const orderers = orderersOf(network);
      const { ok, output } = await network.attempt('channel', 'update', 'mychannel', '--dir', first.owner.dir, '--fabric-peers');
      assert(ok || /changes nothing/.test(output), output);
      await network.run('migrate', 'maintenance', 'on', '--dir', first.dir);
      await network.stop(...orderers);
      for (const node of orderers) {
        const files = network.newPath('blocks');
        mkdirSync(files);
        await network.runWithKill('migrate', 'export-orderer', '--dir', node.dir, '--files', files, '--wal', join(files, 'wal'), '--snap', join(files, 'snap'));
        for (const one of [node, ...node.services('standby')]) rmSync(join(one.dir, 'fabric/orderer/mychannel'), { recursive: true });
        await network.runWithKill('migrate', 'import-orderer', '--dir', node.dir, '--files', files);
      }
      await network.start(...orderers);
      await network.run('migrate', 'maintenance', 'off', '--dir', first.dir);
    },
  },
};
