// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The procedure of docs/operate/retention.md. Channels are always pruned, but groups only in runs that are long enough.
import { mkdirSync } from 'node:fs';
import { assert } from '../harness/chain.mjs';
import { archiveMetric, setArchive } from '../harness/retention.mjs';
import { eventually } from './invariants.mjs';

async function restartWith(network, node, keys) {
  await network.stop(node);
  for (const one of [node, node.standby].filter(Boolean)) setArchive(one.configFile, keys);
  await network.start(node);
}

const kChannelRoles = 'peer|orderer', kAllRoles = `group|${kChannelRoles}`;
const readMetric = async (node, roles, name) => archiveMetric((await node.consolePage('metrics')).text, name, roles);
const awaitMetric = (node, roles, name, failure, isReached) => eventually(`${node.dir} ${failure}`, async () => {
  // Each ledger has the series `failing` from the start, and the others once it has been inspected.
  const ledgerCount = (await readMetric(node, roles, 'failing')).length, values = await readMetric(node, roles, name);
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
      await awaitMetric(node, kChannelRoles, 'first_block', 'does not prune', first => first > 0);
      const reached = Math.max(...await readMetric(node, kChannelRoles, 'first_block'));
      await network.crash(await node.primary());
      await network.start(node);
      await awaitMetric(node, kChannelRoles, 'first_block', 'does not prune after a kill', first => first > reached + 1);
      await restartWith(network, node, { backfill: 'yes', directory });
      await awaitMetric(node, kAllRoles, 'pending_blocks', 'does not backfill', count => count === 0);
      await restartWith(network, node, {});
    },
  },
};
