// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the runbooks for lost and damaged data, and the procedures for backups and restores.
import assert from 'node:assert/strict';
import { lstatSync, readdirSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { until } from '../harness/chain.mjs';

async function backUp(net, node, options = '') {
  net.delete(node.backup);
  await net.run(`hanse backup ${node.dir} ${node.backup} ${options}`);
}

// Blocks that are committed after the backup must survive.
async function loseDatabases(net, nodes) {
  await net.commit();
  for (const node of nodes) await net.crash(node);
  for (const node of nodes) for (const group of net.groups) net.delete(node.dir, 'groups', group, 'data');
}

export const backUpANode = {
  section: 'backup-and-archive.md#back-up-a-node',
  async run(book, net) {
    net.delete(net.victim.backup);
    const { stdout } = await book.step('text', net.victim.names);
    for (const group of net.groups) assert(stdout.includes(group), `the output does not list ${group}:\n${stdout}`);
  },
};

export const runADrill = {
  section: 'backup-and-archive.md#run-a-drill',
  async run(book, net) {
    await backUp(net, net.victim);
    await book.step('text', net.victim.names);
  },
};

export const restoreANode = {
  section: 'backup-and-archive.md#restore-a-node',
  skipped: { 'hanse group remove': 'the backup has every group' },
  async run(book, net) {
    const { names, dir } = net.victim;
    await backUp(net, net.victim);
    if (net.nodes.length > 1) await net.commit();
    await book.step(1, names);
    for (const group of net.groups) net.delete(dir, 'groups', group, 'data');
    await book.step(3, names);
    await book.step(4, names);
  },
};

export const restoreAWholeNode = {
  section: 'backup-and-archive.md#restore-a-whole-node',
  skipped: { 'hanse console': 'the node has no console users', 'hanse group join': 'the backup has every group' },
  async run(book, net) {
    const node = net.victim;
    await backUp(net, node);
    await loseDatabases(net, [node]);
    const links = net.groups.map(group => net.path(node.dir, 'groups', group, 'governor.pem'))
      .filter(path => lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()).map(path => [readlinkSync(path), path]);
    assert(links.length > 0, 'the node has no link to its organisation\'s key');
    net.delete(node.dir);
    for (const step of [2, 4]) await book.step(step, node.names);
    for (const [target, path] of links) symlinkSync(target, path); // This fails if the backup had the voting key.
  },
};

export const lostDisk = {
  section: 'runbooks/recovery.md#lost-disk',
  async run(book, net) {
    const { names } = net.victim;
    await backUp(net, net.victim);
    await loseDatabases(net, [net.victim]);
    await book.step(5, names, { statuses: [1] });
    await book.step(3, names);
    await book.step(5, names);
    await net.assertRecovered();
    await loseDatabases(net, [net.victim]);
    net.delete(net.victim.dir, 'groups/group0/data.initialised');
    for (const group of net.groups) await book.step(4, { 'node0/groups/group0': `${net.victim.dir}/groups/${group}` });
    await book.step(5, names);
  },
};

export const damagedDatabase = {
  section: 'runbooks/recovery.md#damaged-database',
  async run(book, net) {
    const data = net.path(net.victim.dir, 'groups/group0/data');
    await book.step(2, net.victim.names, { only: 'stop' });
    for (const name of readdirSync(data).filter(one => one.startsWith('MANIFEST'))) writeFileSync(`${data}/${name}`, 'damaged'.repeat(100));
    await book.step(2, net.victim.names);
    await net.assertRecovered();
    assert(readdirSync(`${data}/..`).some(name => name.startsWith('data.damaged-')), 'the database was not set aside');
    await net.run(`rm -r ${data}.damaged-*`);
  },
};

export const severalLostDisks = {
  section: 'runbooks/recovery.md#several-lost-disks',
  skipped: {
    'hanse chain stop ./mychain': 'see severalLostDisksInOneDirectory',
    'hanse recover chain': 'see severalLostDisksInOneDirectory',
    'hanse chain start ./mychain': 'see severalLostDisksInOneDirectory',
    'hanse site promote': 'there is no standby',
  },
  async run(book, net) {
    const [lost, intact] = [net.nodes.slice(0, 2), net.nodes.slice(2)];
    await loseDatabases(net, lost);
    for (const node of net.nodes) await book.step(1, node.names);
    for (const group of net.groups) {
      const extra = `--group ${group}`;
      const tokens = [];
      for (const node of lost) tokens.push((await book.step(2, { './node2': node.dir }, { extra })).stdout.trim());
      const statements = { 'node0.statement': `${group}-0.statement`, 'node1.statement': `${group}-1.statement` };
      for (const [i, node] of intact.entries())
        await book.step(3, { ...node.names, 'TOKEN2': tokens[0], 'TOKEN3': tokens[1], 'node0.statement': `${group}-${i}.statement` }, { extra });
      const digests = [];
      for (const node of lost) digests.push((await book.step(4, { './node2': node.dir, ...statements }, { extra })).stdout.match(/digest\W+(\w+)/)[1]);
      assert.equal(digests[0], digests[1]);
    }
    await Promise.all(net.nodes.map(node => book.step(5, node.names)));
    await book.check({ './node2': lost[0].dir });
  },
};

export const severalLostDisksInOneDirectory = {
  section: severalLostDisks.section,
  skipped: Object.fromEntries(['hanse chain stop ./node0', 'hanse recover lost', 'hanse recover collect', 'hanse recover apply', 'hanse chain start ./node0', 'hanse site promote']
    .map(command => [command, 'see severalLostDisks'])),
  async run(book, net) {
    await loseDatabases(net, net.nodes.slice(2));
    await book.step('text', {});
    await book.check({ './node2': net.nodes[2].dir });
  },
};

export const allDatabasesLost = {
  section: 'runbooks/recovery.md#all-databases-lost',
  async run(book, net) {
    for (const node of net.nodes.slice(1)) await backUp(net, node);
    await net.commit();
    await backUp(net, net.nodes[0]);
    const kept = [...net.receipts];
    await loseDatabases(net, net.nodes);
    net.receipts = kept;
    for (const step of [1, 2]) for (const node of net.nodes) await book.step(step, node.names);
    await Promise.all(net.nodes.map(node => book.step(4, node.names)));
    await book.check(net.victim.names);
  },
};

export const noQuorum = {
  section: 'runbooks/consensus.md#no-quorum',
  async run(book, net) {
    const [down, watcher] = [net.nodes.slice(0, 2), net.nodes.at(-1)];
    for (const node of down) await net.crash(node);
    await until('doctor names the lost quorum', 60_000, async () => /no quorum/.test((await book.step(1, watcher.names, { statuses: [1] })).stdout));
    for (const node of down) await net.run(`hanse chain start ${node.dir}`);
    await book.check(watcher.names);
  },
};

export const haltedGroup = {
  section: 'runbooks/consensus.md#halted-group',
  async run(book, net) {
    await book.step(1, net.victim.names, { statuses: [0, 1] });
    await book.step(3, net.victim.names);
    await net.assertRecovered();
    net.delete(net.victim.dir, 'groups/group0/data.halted');
  },
};
