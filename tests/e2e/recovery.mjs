#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The manual's recovery procedures lose no receipt and leave no group stalled, with each consensus kind and with other features.
// --stages pbft,raft,rpbft,groups,volumes,observer,founder,files,outsider,standby,channels,kills   For kills: --stride N   --syscalls rename,unlink,mkdir
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, freePorts, hanse, rpc, setKey, sleep, until } from './harness/chain.mjs';
import { expectOutput } from './harness/commands.mjs';
import { acceptChannel } from './fabric/channel.mjs';
import { requireStrace } from './harness/interrupt.mjs';
import { Process } from './operations/node.mjs';
import { interruptRecovery, interruptStorageCommands } from './recovery/interruptions.mjs';
import { Operator, kWithinMs } from './recovery/operator.mjs';
import { runProcedures } from './recovery/procedures.mjs';
import { Pair } from './harness/site/pair.mjs';
import { selectStages } from './harness/stages.mjs';

// node0 is not in `trade`, `idle` has no block, and node1 is a site, so its RPC service answers the probes.
async function severalGroups(operator) {
  const { chain } = operator, traders = [1, 2, 3, 4];
  chain.run('site', 'split', operator.node(1), '--rpcs', '1', '--gateways', '1', '--site-port', String(await freePorts(28500, 16)));
  await operator.continues();
  chain.run('group', 'new', chain.dir, 'idle', '--open');
  chain.run('group', 'new', chain.dir, 'trade', '--open', '--node', traders.map(i => `node${i}`).join());
  await operator.continues(traders, 'trade');
  chain.stop();
  for (const i of [3, 4]) operator.loseDisk(i, 'trade');
  chain.start();
  const servicePort = readFileSync(join(operator.node(1), 'rpc0/config.ini'), 'utf8').match(/^console_port = (\d+)/m)[1];
  const statuses = { 'group=group0': 200, 'group=group0&group=idle&t=1': 200, 'group=trade': 503, '': 503, 'group=group0&group=trade': 503,
    'group=other': 503, 'group=': 503, 'group=group0&channel=other': 503, 'grup=group0': 400 };
  for (const url of [chain.console(1), chain.console(2), `http://127.0.0.1:${servicePort}`])
    for (const [query, status] of Object.entries(statuses))
      await until(`${url}/readyz?${query} is ${status}`, kWithinMs, async () => (await fetch(`${url}/readyz?${query}`)).status === status);
  chain.stop();
  operator.loseDisk(4);   // group0 tolerates this
  expectOutput(1, /no node .* has group other/, 'recover', 'chain', chain.dir, '--group', 'other');
  expectOutput(0, /trade {2}node3, node4: will download/, 'recover', 'chain', chain.dir);
  await operator.continues(traders, 'trade');
  for (const group of ['group0', 'idle']) await operator.continues(operator.everyone, group);
}

async function volumesAndSettings(operator) {
  const { chain } = operator, node = operator.node(0), volume = operator.path('volume');
  const replaceVolume = () => {
    rmSync(volume, { recursive: true, force: true });
    mkdirSync(join(volume, 'lost+found'), { recursive: true });
  };
  replaceVolume();
  symlinkSync(volume, operator.data(0, 'trade'));
  await operator.continues([0], 'trade');
  operator.backUp(0);
  await operator.commit();
  chain.stop();

  const file = join(node, 'config.ini'), config = readFileSync(file, 'utf8');
  for (const name of ['genesis', 'node.key']) cpSync(join(node, 'groups/trade', name), operator.path(`elsewhere/${name}`));
  for (const [key, value, cause] of [['engine', 'memory', /engine back to rocksdb/], ['trade', operator.path('elsewhere'), /ledger of group trade is in/]]) {
    writeFileSync(file, setKey(key, value)(config));
    expectOutput(1, cause, 'doctor', node);
    expectOutput(1, cause, 'chain', 'start', node);
  }
  writeFileSync(file, config);

  replaceVolume();
  chain.run('encryption', 'on', node, '--password-file', operator.path('password'));
  expectOutput(1, /group other does not exist/, 'restore', operator.path('backup0'), node, '--group', 'other');
  expectOutput(1, /nothing was restored/, 'restore', operator.path('backup0'), node, '--group', 'group0');
  assert.deepEqual(operator.restore(0).groups.map(one => one.group), ['trade']);
  assert.ok(existsSync(join(volume, 'CURRENT.enc')));
  for (const group of ['trade', 'group0']) await operator.continues([0], group);
}

// The backup is from when node0 was the only sealer, so by its blocks node0 could continue alone.
async function founder(operator) {
  const { chain } = operator;
  await operator.continues();
  operator.backUp(0);
  chain.run('node', 'add', chain.dir);
  chain.start();
  await operator.hasReceipts(1);
  await until('node1 is a sealer', kWithinMs, () => chain.jsonLater('node', 'promote', chain.dir, 'node1'));
  await operator.continues([0, 1]);
  chain.stop();
  operator.deleteData(0);
  operator.restore(0);
  operator.start(0);
  await operator.shows(0, 'readyz', /^503/);
  await operator.continues([0, 1]);
}

// The backup predates the observer, which has the only copy of the later blocks.
async function founderWithObserver(operator) {
  const { chain } = operator;
  await operator.continues();
  operator.backUp(0);
  chain.run('node', 'add', chain.dir);
  await operator.continues([0, 1]);
  chain.stop();
  operator.deleteData(0);
  operator.restore(0);
  operator.start(0);
  await operator.shows(0, 'readyz', /^503/);
  await operator.continues([0, 1]);
}

// The restored configuration is out of date too: it rejects the observer, and admits a revoked client.
async function founderWithOldFiles(operator) {
  const { chain } = operator, policy = join(operator.node(0), 'conf/access.ini');
  await operator.continues();
  const { nodeID } = JSON.parse(await rpc(chain.native(0), 'getConsensusStatus', 'group0', ''));
  operator.backUp(0);
  chain.run('node', 'add', chain.dir);
  await operator.continues([0, 1]);
  chain.run('chain', 'stop', operator.node(0));
  operator.deleteData(0);
  operator.restore(0);
  chain.configure(0, 'p2p', 'allow', nodeID);
  operator.start(0);
  await sleep(7000); // Longer than the startup check listens.
  await operator.shows(0, 'readyz', /^503[^]*cannot connect/);
  chain.run('chain', 'stop', operator.node(0));
  expectOutput(1, /node1.* has later blocks/, 'recover', 'resume', operator.node(0), '--accept', 'absent-members');
  chain.configure(0, 'p2p', 'allow', '');
  await operator.continues([0, 1]);

  chain.stop();
  chain.run('client', 'init', chain.dir);
  chain.run('client', 'add', chain.dir, 'billing', '--role', 'app');
  const earlier = readFileSync(policy);
  chain.run('client', 'revoke', chain.dir, 'billing');
  writeFileSync(policy, earlier);
  expectOutput(1, /admits the revoked client:billing/, 'node', 'run', '--dir', operator.node(0));
}

// A sole sealer's database is moved while a node of another CA keeps dialling it.
async function outsider(operator) {
  const { chain } = operator, stranger = join(chain.dir, '../stranger'), port = await freePorts(28500, 4);
  chain.run('chain', 'new', stranger, '--nodes', '1', '--chain', 'stranger', ...['p2p', 'rpc', 'web3', 'console'].flatMap((name, i) => [`--${name}-port`, String(port + i)]));
  const config = join(stranger, 'node0/config.ini');
  writeFileSync(config, readFileSync(config, 'utf8').replace(/^peers =.*$/m, `peers = 127.0.0.1:${new Process(operator.node(0)).setting('listen_port')}`));
  const moveDatabase = () => {
    const data = join(operator.node(0), 'groups/group0/data');
    chain.stop();
    renameSync(data, `${data}.old`);
    cpSync(`${data}.old`, data, { recursive: true });
    rmSync(`${data}.old`, { recursive: true });
  };
  const dialler = spawn('setpriv', ['--pdeathsig', 'KILL', hanse, 'node', 'run', '--dir', join(stranger, 'node0')], { stdio: 'ignore' });
  try {
    await operator.continues();
    moveDatabase();
    operator.start(0);
    await operator.shows(0, 'readyz', /^503[^]*cannot connect/);
    chain.stop();
    expectOutput(1, /--accept absent-members/, 'recover', 'resume', operator.node(0));
    chain.run('recover', 'resume', operator.node(0), '--accept', 'absent-members');
    await operator.continues();

    chain.run('certificate', 'trust', stranger, join(chain.dir, 'ca/ca.crt'));
    chain.run('certificate', 'trust', chain.dir, join(stranger, 'ca/ca.crt'));
    chain.run('certificate', 'distrust', chain.dir, 'stranger-ca');
    moveDatabase();
    await operator.continues();
    await operator.shows(0, 'metrics', /hanse_gateway_refused_total.*"revoked".* [1-9]/);
  } finally { dialler.kill('SIGKILL'); }
}

async function standby(operator) {
  const { chain } = operator, pair = await Pair.prepare(chain);
  const nodes = [3, 2, 1, 0];   // node0's own process may stand by, so the probes go to node3
  const losePair = () => {
    for (const member of [pair.node, pair.standby])
      for (const name of ['data', 'data.initialised']) rmSync(join(member, 'groups/group0', name), { recursive: true });
  };
  const promoteAsTold = output => chain.run(...output.match(/hanse (site promote .*)/)[1].split(' '));
  chain.run(...pair.split);
  chain.run(...pair.addStandby);
  await operator.continues(nodes);
  await pair.lead('standby0');
  process.kill(Number(readFileSync(join(pair.node, 'node.pid'), 'utf8')), 'SIGKILL');
  chain.run('chain', 'stop', operator.node(1));
  await operator.commit(2);
  await operator.hasReceipts(0);
  chain.stop();
  for (const i of [2, 3]) operator.loseDisk(i);
  renameSync(pair.standby, operator.path('remote'));
  expectOutput(1, /was not the last primary/, 'recover', 'chain', chain.dir);
  expectOutput(1, /was not the last primary/, 'archive', 'make', pair.node, '--to', operator.path('archive'), '--keep', '9999');
  renameSync(operator.path('remote'), pair.standby);
  chain.run('recover', 'chain', chain.dir);
  await operator.continues(nodes);
  await operator.allVote();

  console.log('both members of the pair and another sealer lose their disks');
  await pair.ready();
  chain.stop();
  losePair();
  operator.loseDisk(1);
  promoteAsTold(chain.run('recover', 'chain', chain.dir));
  await operator.continues(nodes);

  console.log('both members lose their disks, and a backup is restored');
  await pair.ready();
  operator.backUp(0);
  await operator.allVote();
  chain.stop();
  losePair();
  promoteAsTold(chain.run('restore', operator.path('backup0'), pair.node));
  await operator.continues(nodes);
}

// Each update of the batch size is a block. The groups keep their databases.
async function allOrderersRestore(operator) {
  const { chain, everyone } = operator;
  const updateChannel = async round => {
    for (const i of everyone) await operator.shows(i, 'readyz?channel=mychannel', /^200/);
    await chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, '--block-size', String(20 + round));
    await until(`all peers have block ${round + 1}`, kWithinMs, () =>
      chain.run('channel', 'list', '--dir', chain.dir).split(`  ${round + 2} block(s)`).length === everyone.length + 1);
  };
  for (const i of everyone) {
    await updateChannel(i);
    operator.backUp(i);
  }
  await operator.commit();
  chain.stop();
  for (const i of everyone) {
    rmSync(join(operator.node(i), 'fabric'), { recursive: true });
    mkdirSync(join(operator.node(i), 'fabric/orderer/mychannel'), { recursive: true });
    assert.equal(operator.restore(i, '--accept=rollback').channels.length, 2);
  }
  await operator.continues();
  await updateChannel(everyone.length);
}

const stage = (name, options, body) => accept(`recovery, ${name}`, options, chain => body(new Operator(chain)));
const twoGroups = ['--group', 'group0', '--group', 'trade'];
const stages = {
  pbft: () => stage('pbft', { consensus: 'pbft' }, runProcedures),
  raft: () => stage('raft', { consensus: 'raft' }, runProcedures),
  rpbft: () => stage('rpbft', { consensus: 'rpbft', nodes: 5, args: ['--epoch-sealers', '4', '--epoch-blocks', '30'] }, runProcedures),
  groups: () => stage('groups', { nodes: 5 }, severalGroups),
  volumes: () => stage('volumes', { nodes: 1, args: twoGroups }, volumesAndSettings),
  observer: () => stage('founder with an observer', { nodes: 1, room: 1 }, founderWithObserver),
  founder: () => stage('founder', { nodes: 1, room: 1 }, founder),
  files: () => stage('founder with old files', { nodes: 1, room: 1 }, founderWithOldFiles),
  outsider: () => stage('outsider', { nodes: 1 }, outsider),
  standby: () => stage('standby', {}, standby),
  async channels() {
    for (const [consensus, nodes] of [['pbft', 4], ['raft', 3]])
      await acceptChannel(`recovery, ${consensus} channel`, { nodes, args: ['--consensus', consensus] }, chain => allOrderersRestore(new Operator(chain)));
  },
  async kills() {
    await stage('killed storage commands', { nodes: 1, consensus: 'raft', args: twoGroups }, interruptStorageCommands);
    await stage('killed recovery', {}, interruptRecovery);
  },
};

const chosen = selectStages(Object.keys(stages));
if (chosen.includes('kills')) await requireStrace();
for (const name of chosen) await stages[name]();
