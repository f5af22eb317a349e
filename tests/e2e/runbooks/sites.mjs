// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the runbooks for a node with services, a standby or a ledger in TiKV. Each list builds on one node, in order.
import assert from 'node:assert/strict';
import { until } from '../harness/chain.mjs';
import { stolenNodeKey } from './keys.mjs';

const fails = (book, step, net, only = '') => until(`step ${step} reports the fault`, 60_000, () => book.step(step, net.victim.names, { only, statuses: [1] }));
const isHealthy = net => until('the site is healthy', 60_000, () => net.run(`hanse site status ${net.victim.dir}`));
const stop = net => net.run(`hanse chain stop ${net.victim.dir}`);
const start = net => net.run(`hanse chain start ${net.victim.dir}`);

/** The test reads metrics at the node's own process, so that process must be the primary. */
async function makeNodePrimary(net) {
  await isHealthy(net);
  if (await net.victim.metric('hanse_failover_primary') !== 1) await net.run(`hanse site switch ${net.victim.dir}`);
  await isHealthy(net);
}

async function addStandby(net) {
  await net.run(`hanse site add standby ${net.victim.dir} --etcd ${(await net.servers()).etcd.address}`);
  await makeNodePrimary(net);
}

async function moveLedger(net, engine) {
  const tikv = `--tikv ${(await net.servers()).tikv.address}`;
  await stop(net);
  await net.run(`hanse storage move ${net.victim.dir} --to ${engine} ${engine === 'tikv' ? tikv : ''}; rm -r ${net.victim.dir}/groups/*/*.moved`);
  if (engine !== 'tikv') await net.run(`hanse storage prune ${net.victim.dir} ${tikv} --accept data-loss --accept unseen-copy`);
  await start(net);
  await net.assertRecovered();
}

const serviceDown = {
  section: 'runbooks/sites.md#service-down',
  async run(book, net) {
    const { names, dir } = net.victim;
    await net.run(`hanse site split ${dir} --rpcs 1 --gateways 1`);
    await isHealthy(net);
    await net.crash({ dir: `${dir}/rpc0` });
    await book.step(1, names, { statuses: [0, 1] });
    await book.step(2, names);
    await book.check(names);
    await net.crash({ dir: `${dir}/rpc0` });
    await book.step(3, names);
    await book.check(names);
    net.victim.nativePort = net.setting(`${dir}/rpc1`, 'native_port');
    net.victim.gatewayConsolePort = net.setting(`${dir}/gateway0`, 'console_port');
  },
};

const noStandby = {
  section: 'runbooks/sites.md#no-standby',
  async run(book, net) {
    const { names, dir } = net.victim;
    await addStandby(net);
    await net.crash({ dir: `${dir}/standby0` });
    await fails(book, 1, net);
    await net.run(`rm -r ${dir}/standby0/groups/*/data*; hanse chain start ${dir}/standby0`);
    await book.step(5, names);
    await isHealthy(net);
  },
};

// The case "The last primary lost its databases".
const noPrimary = {
  section: 'runbooks/sites.md#no-primary',
  skipped: { 'hanse site remove': 'it belongs to another case' },
  async run(book, net) {
    const { names, dir } = net.victim;
    await stop(net);
    await net.run(`rm -r ${dir}/groups/*/data*; hanse chain start ${dir}`, [0, 1]);
    await fails(book, 1, net);
    await stop(net);
    assert.match((await book.step(3, { log: `${dir}/log` })).stdout, /primary in term/);
    assert.match((await book.step(4, { DIR: `${dir}/standby0` }, { extra: '--accept double-vote' })).stdout, /repeat .* every revocation/);
    await book.step(5, { DIR: `${dir}/standby0` });
    await net.run(`hanse chain start ${dir}/standby0`);
    await start(net);
    await book.check(names);
    await makeNodePrimary(net);
  },
};

// The standby has blocks that the backup lacks. Its directory is moved away while the node's is replaced.
const lostMachine = {
  section: 'runbooks/sites.md#lost-machine-of-a-pair',
  async run(book, net) {
    const { names, dir, backup } = net.victim;
    await net.run(`rm -rf ${backup}; hanse backup ${dir} ${backup} --with-keys && hanse site switch ${dir}`);
    await net.commit(net.victim);
    await net.run(`hanse chain stop ${dir} && mv ${dir}/standby0 survivor && rm -r ${dir}`);
    assert.match((await book.step(1, names)).stdout, /lost-machine-of-a-pair/);
    await net.run(`rm -rf ${dir}/groups/*/data* ${dir}/standby0; mv survivor ${dir}/standby0`);
    await book.step(4, names);
    await book.check(names);
    await makeNodePrimary(net);
  },
};

const etcdFailure = {
  section: 'runbooks/sites.md#etcd-or-tikv-failure',
  async run(book, net) {
    const { etcd } = await net.servers();
    await etcd.kill();
    await fails(book, 1, net);
    await net.commit(net.victim);
    await etcd.start();
    await book.check(net.victim.names);
    await makeNodePrimary(net);
  },
};

/** The command refuses, and the runbook's special case says what to do first and afterwards. */
const stolenKeyAfter = (refusal, prepare, undo) => ({
  section: stolenNodeKey.section,
  async run(book, net) {
    assert.match((await book.step(1, { './bank-a/node0': net.victim.dir }, { statuses: [1] })).stderr, refusal);
    await prepare(net);
    await net.assertRecovered();
    await stolenNodeKey.run(book, net);
    await undo(net);
  },
});
const removeStandby = net => net.run(`hanse site remove ${net.victim.dir} standby0`);

const lostJournal = {
  section: 'runbooks/sites.md#lost-journal',
  async run(book, net) {
    await moveLedger(net, 'tikv');
    await net.crash(net.victim);
    for (const group of net.groups) net.delete(net.victim.dir, 'groups', group, 'journal');
    await book.step(3, net.victim.names);
    await start(net);
  },
};

const tikvIsLowOnSpace = {
  section: 'runbooks/sites.md#tikv-is-low-on-space',
  async run(book, net) {
    await book.step(1, net.victim.names);
    await stop(net);
    await book.step(3, net.victim.names);
    await start(net);
    await book.check(net.victim.names);
  },
};

export const kOfPairs = [serviceDown, noStandby, noPrimary, etcdFailure, stolenKeyAfter(/standby/, removeStandby, addStandby), lostMachine];
export const kOfTikv = [lostJournal, tikvIsLowOnSpace, stolenKeyAfter(/TiKV/, net => moveLedger(net, 'rocksdb'), net => moveLedger(net, 'tikv'))];
