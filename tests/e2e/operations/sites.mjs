// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Procedures of docs/operate/scale-out.md and docs/operate/high-availability.md, and failures of processes.
import { basename } from 'node:path';
import { assert, sleep, suspend } from '../harness/chain.mjs';
import { checkProgress, eventually } from './invariants.mjs';

const sites = network => network.nodes.filter(node => node.isSite);
const pairs = network => network.nodes.filter(node => node.standby);

export const siteProcedures = {
  crashProcesses: {
    targets: network => network.nodes,
    async run(network, node) {
      await network.crash(...network.random.sample(node.processes, 1 + network.random.below(2)));
      await sleep(network.random.below(1500));
      await network.start(node);
    },
  },
  crashEverything: {
    targets: network => [network],
    async run(network) {
      await network.crash(...network.nodes.flatMap(node => node.processes));
      await network.start(...network.random.sample(network.nodes));
    },
  },
  freezeProcess: {
    targets: network => network.nodes.flatMap(node => node.processes),
    async run(network, { pid }) {
      await suspend(pid);
      await sleep(500 + network.random.below(3000));
      process.kill(pid, 'SIGCONT');
    },
  },
  // Groups that tolerate the outage continue, and a load balancer can tell which they are.
  stopNode: {
    targets: network => network.nodes,
    async run(network, node) {
      await network.stop(node);
      const surviving = network.groups.filter(group => group.tolerance > 0 || !group.nodes.includes(node));
      await checkProgress(surviving.map(group => group.load));
      for (const group of surviving)
        for (const other of group.nodes.filter(one => one !== node))
          await eventually(`${other.dir} serves ${group.id} and is not ready for it`, async () => {
            const { ok, text } = await (other.services('rpc')[0] ?? other).page(`readyz?group=${group.id}`);
            assert(ok, text);
          });
      await network.start(node);
    },
  },
  split: {
    targets: network => network.nodes.filter(node => !node.isSite),
    run: async (network, node) => network.runWithKill('site', 'split', node.dir, '--rpcs', 1, '--gateways', 1, '--site-port', await network.sitePort()),
  },
  merge: {
    targets: network => sites(network).filter(node => node.services('standby|executor').length === 0),
    run: (network, node) => network.runWithKill('site', 'merge', node.dir),
  },
  addService: {
    targets: network => sites(network).filter(node => node.processes.length < 6),
    async run(network, node) {
      const role = network.random.pick(['rpc', 'gateway', 'executor']), before = node.services(role).length;
      await network.runWithKill('site', 'add', role, node.dir, '--site-port', await network.sitePort());
      assert(node.services(role).length === before + 1, `${node.dir} has ${node.services(role).length - before} new services instead of one`);
    },
  },
  removeService: {
    targets: network => network.nodes.flatMap(node =>
      [...node.services('rpc').slice(1), ...node.services('gateway').slice(1), ...node.services('executor')].map(({ dir }) => ({ node, dir }))),
    run: (network, { node, dir }) => network.runWithKill('site', 'remove', node.dir, basename(dir)),
  },
  addStandby: {
    targets: network => sites(network).filter(node => !node.standby),
    run: async (network, node) =>
      network.runWithKill('site', 'add', 'standby', node.dir, ...await network.etcdOptions(), '--site-port', await network.sitePort()),
  },
  removeStandby: {
    targets: pairs,
    async run(network, node) {
      if (!await node.leads()) await network.run('site', 'switch', node.dir);
      await network.runWithKill('site', 'remove', node.dir, 'standby0');
      assert(!node.standby, `${node.dir} still has its standby`);
    },
  },
  switchPrimary: { targets: pairs, run: (network, node) => network.runWithKill('site', 'switch', node.dir) },
  renewSiteCertificates: { targets: sites, run: (network, node) => network.runWithKill('site', 'renew', node.dir) },
  rollingRestart: { targets: sites, run: (network, node) => network.runWithKill('site', 'upgrade', node.dir) },
};
