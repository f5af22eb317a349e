// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the TiKV scenarios, each on a new chain.
import { join } from 'node:path';
import { accept, option } from '../harness/chain.mjs';
import { endStartedClients } from '../harness/site/max.mjs';
import { startEtcd } from '../harness/site/servers.mjs';
import { faults } from './faults.mjs';
import { alone, copies, limits, members, move, removal } from './procedures.mjs';

export const stages = {
  faults: [faults, { nodes: 2 }],
  move: [move, { nodes: 1 }],
  alone: [alone, { nodes: 1, consensus: 'raft' }],   // Raft allows archiving after far fewer blocks.
  members: [members, { nodes: 4 }],
  removal: [removal, { nodes: 1 }],
  copies: [copies, { nodes: 1 }],
  limits: [limits, { nodes: 1, form: 'pro' }],
};

// `clusterFor(directory, usesTls)` returns the cluster for a stage. Clusters with a method kill() are ended after the stage.
export async function runStages(names, clusterFor) {
  for (const name of names) {
    const [stage, options] = stages[name];
    await accept(`tikv, ${name}`, { form: 'air', ...options }, async chain => {
      const directory = join(chain.dir, '..');
      chain.startedServers = { tikv: await clusterFor(directory, option('tls', 'faults,move').split(',').includes(name)) };
      if (name === 'faults') chain.startedServers.etcd = await startEtcd(join(directory, 'etcd'));
      await stage(chain, chain.startedServers.tikv).finally(endStartedClients);
    });
  }
}
