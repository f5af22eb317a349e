// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Procedures for backups, lost disks and encryption (docs/operate/run-a-node.md, docs/operate/encryption.md).
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, setKey } from '../harness/chain.mjs';
import { checkNothingIsLost, checkProgress, checkRecovered, eventually } from './invariants.mjs';

const hasOneStore = node => !node.standby;
const stores = groups => groups.flatMap(group => group.nodes.filter(hasOneStore).map(node => ({ group, node, dir: `${node.dir} in ${group.id}` })));
const redundantStores = network => stores(network.groups.filter(group => group.tolerance > 0));

async function backUp(network, node) {
  const dir = network.newPath('backup');
  await network.runWithKill('backup', node.dir, dir);
  return dir;
}

// Each survivor writes a statement. All statements must be of the same view, so the second pass names the highest.
async function collectStatements(network, group, survivors, lost) {
  const options = ['--group', group.id];
  for (const node of lost) options.push('--lost', await network.run('recover', 'lost', node.dir, '--group', group.id));
  const collect = async (...more) => {
    const statements = [];
    for (const node of survivors) {
      const file = network.newPath('statement'), output = await network.runWithKill('recover', 'collect', node.dir, ...options, '--to', file, ...more);
      statements.push({ file, view: Number(output.match(/in view (\d+)/)[1]) });
    }
    return statements;
  };
  const highest = Math.max(...(await collect()).map(({ view }) => view));
  return (await collect('--view', highest)).map(({ file }) => file);
}

export const storageProcedures = {
  loseDisk: {
    targets: redundantStores,
    async run(network, { group, node }) {
      await network.crash(node);
      node.loseStore(group);
      await network.start(node);
    },
  },
  restoreOneStore: {
    targets: redundantStores,
    async run(network, { group, node }) {
      const backup = await backUp(network, node);
      await checkProgress(network.loads);
      await network.crash(node);
      node.deleteStore(group);
      await network.runWithKill('restore', backup, node.dir, '--accept=data-loss');
      await network.start(node);
    },
  },
  // The node is killed while its schedule writes a backup. The next backup passes a drill, and restores a lost database.
  restoreScheduledBackup: {
    targets: redundantStores,
    async run(network, { group, node }) {
      const directory = network.newPath('backups'), config = readFileSync(node.configFile, 'utf8');
      mkdirSync(directory);
      writeFileSync(node.configFile, `${config}\n[backup]\ndirectory = ${directory}\nevery = 24h\nkeep = 1\n`);
      await eventually(`${node.dir} starts no backup`, () => assert(readdirSync(directory).length > 0, 'the directory is empty'));
      await network.crash(node);
      await network.start(node);
      await eventually(`${node.dir} finishes no backup`, () => assert(/^[^,]+Z$/.test(String(readdirSync(directory))), String(readdirSync(directory))));
      const backup = join(directory, readdirSync(directory)[0]);
      await network.run('drill', backup, '--recovery-key', join(node.owner.dir, 'recovery.key'));
      await network.crash(node);
      writeFileSync(node.configFile, config);
      node.deleteStore(group);
      await network.runWithKill('restore', backup, node.dir, '--accept=data-loss');
      await network.start(node);
    },
  },
  // The backups are of different blocks. The group is idle from the last one on, so nothing may be lost.
  restoreAllMembers: {
    targets: network => network.groups.filter(group => group.nodes.every(hasOneStore)),
    async run(network, group) {
      const backups = [];
      for (const node of group.nodes) {
        await checkProgress([group.load]);
        if (node === group.nodes.at(-1)) await group.load.stop();
        await checkNothingIsLost([group.load]);
        backups.unshift({ node, dir: await backUp(network, node) });
      }
      await checkProgress(network.loads.filter(load => load !== group.load));
      await network.stop(...group.nodes);
      for (const { node, dir } of backups) {
        node.deleteStore(group);
        await network.runWithKill('restore', dir, node.dir, '--accept=rollback', '--accept=data-loss');
      }
      await network.start(...backups.map(({ node }) => node));
      await checkNothingIsLost([group.load]);
      group.load.start();
    },
  },
  // Two of four or five PBFT sealers lose their disks. Before that, one survivor and the idle half of each pair fall behind.
  recoverQuorum: {
    targets: network => network.groups.filter(({ consensus, nodes }) =>
      consensus === 'pbft' && [4, 5].includes(nodes.length) && nodes.filter(hasOneStore).length > 1),
    async run(network, group) {
      const lost = network.random.sample(group.nodes.filter(hasOneStore), 2), survivors = group.nodes.filter(node => !lost.includes(node));
      for (const node of survivors.filter(one => one.standby)) await network.crash(network.random.pick([node, node.standby]));
      await network.stop(network.random.pick(survivors));
      await checkProgress([group.load]);
      await network.stop(...network.nodes);
      for (const node of lost) node.loseStore(group);
      if (network.isConsortium) {
        const statements = await collectStatements(network, group, survivors, lost);
        for (const node of lost) await network.runWithKill('recover', 'apply', node.dir, ...statements, '--group', group.id);
      } else {
        await network.runWithKill('recover', 'chain', network.owners[0].dir);
      }
      await network.start(...network.random.sample(network.nodes));
    },
  },
  moveLedger: {
    targets: network => network.nodes.filter(hasOneStore),
    async run(network, node) {
      const cluster = ['--tikv', await network.server('tikv')], toTikv = node.usesRocksDb;
      await network.stop(node);
      await network.runWithKill('storage', 'move', node.dir, '--to', ...(toTikv ? ['tikv', ...cluster] : ['rocksdb']));
      // An earlier rollback may have replaced the node's directories with copies.
      await network.runWithKill('storage', 'prune', node.dir, '--accept=unseen-copy,data-loss', ...(toTikv ? [] : cluster));
      await network.start(node);
    },
  },
  verifyStorage: { targets: network => network.nodes, run: (network, node) => network.run('storage', 'verify', node.dir, '--skip', 'history,channels') },
  // The node may refuse to start. If it does start, it must still have its ledger.
  startWithWrongEngine: {
    targets: network => network.nodes.filter(hasOneStore),
    async run(network, node) {
      const config = readFileSync(node.configFile, 'utf8');
      await network.stop(node);
      writeFileSync(node.configFile, setKey('engine', 'memory')(config));
      if ((await network.attempt('chain', 'start', node.dir)).ok) {
        await checkNothingIsLost(network.loads);
        await checkRecovered([node]);
      }
      await network.stop(node);
      writeFileSync(node.configFile, config);
      await network.start(node);
    },
  },
  archiveChannel: {
    targets: network => network.nodes.filter(node => node.hasChannel),
    async run(network, node) {
      const archive = network.newPath('archive');
      await network.run('channel', 'snapshot', 'mychannel', '--dir', node.dir);
      for (const verb of ['archive', 'unarchive']) {
        await network.stop(node);
        await network.runWithKill('channel', verb, 'mychannel', archive, '--dir', node.dir);
        await network.start(node);
        await checkNothingIsLost([network.channelLoad], true);
      }
    },
  },
  encrypt: {
    targets: network => network.nodes.filter(node => !node.isEncrypted),
    async run(network, node) {
      await network.stop(node);
      rmSync(`${node.dir}/removed`, { recursive: true, force: true }); // A former standby has unencrypted keys.
      await network.runWithKill('encryption', 'on', node.dir, '--password-file', network.passwordFile);
      await network.start(node);
    },
  },
  rotateEncryptionKey: {
    targets: network => network.nodes.filter(node => node.isEncrypted),
    run: (network, node) => network.runWithKill('encryption', 'rotate', node.dir),
  },
};
