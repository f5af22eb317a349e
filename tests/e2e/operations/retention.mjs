// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The procedure of docs/operate/retention.md. The groups of these networks are too short to be pruned, but channels are not.
import { mkdirSync } from 'node:fs';
import { assert } from '../harness/chain.mjs';
import { archiveMetric, setArchive } from '../harness/retention.mjs';
import { eventually } from './invariants.mjs';

async function restartWith(network, node, keys) {
  await network.stop(node);
  for (const one of [node, node.standby].filter(Boolean)) setArchive(one.configFile, keys);
  await network.start(node);
}

const readMetric = async (node, name) => archiveMetric((await node.consolePage('metrics')).text, name, 'peer|orderer');
const awaitMetric = (node, name, failure, isReached) => eventually(`${node.dir} ${failure}`, async () => {
  // Each ledger has the series `failing` from the start, and the others once it has been inspected.
  const ledgerCount = (await readMetric(node, 'failing')).length, values = await readMetric(node, name);
  assert(ledgerCount > 0 && values.length === ledgerCount && values.every(isReached), `${name} is ${values}: ${(await node.consolePage('problems')).text}`);
});

export const retentionProcedures = {
  // The process that prunes is killed. With a standby, the other process continues in the same directory.
  pruneWhileRunning: {
    targets: network => network.nodes.filter(node => node.hasChannel && node.usesRocksDb),
    async run(network, node) {
      const directory = network.newPath('retention');
      mkdirSync(directory);
      await restartWith(network, node, { keep_blocks: 2, directory });
      await awaitMetric(node, 'first_block', 'does not prune', first => first > 0);
      const reached = Math.max(...await readMetric(node, 'first_block'));
      await network.crash(await node.primary());
      await network.start(node);
      await awaitMetric(node, 'first_block', 'does not prune after a kill', first => first > reached + 1);
      await restartWith(network, node, { backfill: 'yes', directory });
      await awaitMetric(node, 'pending_blocks', 'does not backfill', count => count === 0);
      await restartWith(network, node, {});
    },
  },
};
