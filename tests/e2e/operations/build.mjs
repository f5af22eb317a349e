// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds and starts a network with a random mix of features.
import { appendFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../harness/chain.mjs';
import { freeFabricPort } from '../fabric/channel.mjs';
import { ChannelLoad, GroupLoad } from './load.mjs';
import { Group } from './network.mjs';
import { Node } from './node.mjs';

export const kConsensusKinds = ['pbft', 'raft', 'rpbft'];
export const kNodeCountMax = 6;

const consensusOptions = kind => ['--consensus', kind, ...kind === 'rpbft' ? ['--epoch-blocks', 20] : []];
const portOptions = (network, index) => Object.entries(network.ports).flatMap(([name, port]) => [`--${name}-port`, port + index]);

// Creates an organisation with one node, which is not part of a chain yet.
export async function createOrganisation(network) {
  const name = network.newName('bank'), dir = join(network.dir, name), owner = { name, dir, caDir: dir };
  [owner.account] = (await network.json('org', 'new', dir, '--name', name)).governors;
  const index = network.nodes.length + network.expelledNodes.length;
  const { request, groups } = await network.json('node', 'request', dir, '--host', '127.0.0.1', '--remote-clients', 'open', ...portOptions(network, index));
  return Object.assign(new Node(owner, 'node0'), { request, id: groups[0].node_id });
}

async function createConsortium(network, count, consensus) {
  while (network.nodes.length < count) network.nodes.push(await createOrganisation(network));
  for (const { dir } of network.owners) await network.run('chain', 'assemble', dir, ...network.nodes.map(node => node.request), ...consensusOptions(consensus));
}

async function createChain(network, count, consensus) {
  const dir = join(network.dir, 'chain'), owner = { name: 'chain', dir, caDir: dir };
  await network.run('chain', 'new', dir, '--nodes', count, '--remote-clients', 'open', ...portOptions(network, 0), ...consensusOptions(consensus));
  for (let i = 0; i < count; i++) network.nodes.push(new Node(owner, `node${i}`));
  if (network.random.percent(50))
    await network.run('channel', 'new', 'mychannel', '--dir', dir, '--fabric-port', await freeFabricPort(count), '--consensus', network.random.pick(['pbft', 'raft']),
      ...network.random.percent(25) ? ['--sm'] : []);
}

// A group that is created before the first start needs no proposal.
async function createSideGroup(network) {
  const { random } = network, nodes = random.sample(network.nodes, 1 + random.below(network.nodes.length));
  const group = new Group(network.newName('private'), random.pick(kConsensusKinds), nodes), [founder, ...partners] = group.governors;
  const members = network.isConsortium ? nodes.slice(1).flatMap(node => ['--sealer', node.id, '--governor', node.owner.account])
    : ['--node', nodes.map(node => node.name).join(',')];
  await network.runWithKill('group', 'new', founder.dir, group.id, '--consensus', group.consensus, '--no-proposal', ...members);
  for (const { dir } of partners) await network.runWithKill('group', 'join', dir, join(founder.dir, `${group.id}.genesis`), '--no-proposal');
  network.groups.push(group);
}

async function addFeatures(network, node) {
  const { random } = network;
  appendFileSync(node.configFile, '\n[console]\nenabled = yes\nanonymous = viewer\nindex = transactions\n');
  if (random.percent(30)) await network.run('encryption', 'on', node.dir, '--password-file', network.passwordFile);
  if (random.percent(55)) return;
  await network.run('site', 'split', node.dir, '--rpcs', 1, '--gateways', 1, '--site-port', await network.sitePort());
  if (random.percent(25))
    for (let i = 0; i < 2; i++) await network.run('site', 'add', 'executor', node.dir, '--site-port', await network.sitePort());
  if (random.percent(70))
    await network.run('site', 'add', 'standby', node.dir, '--etcd', await network.server('etcd'), '--site-port', await network.sitePort());
}

function moveCaOffline(network, owner) {
  owner.caDir = network.newPath('offline');
  mkdirSync(owner.caDir);
  renameSync(join(owner.dir, 'ca'), join(owner.caDir, 'ca'));
}

export async function buildNetwork(network) {
  const { random } = network, count = random.pick([1, 3, 4, 4, 4, 5]), consensus = random.pick(kConsensusKinds);
  const ports = from => freePorts(from, kNodeCountMax);
  network.ports = { p2p: await ports(25_000), rpc: await ports(20_500), web3: await ports(10_100), console: await ports(15_000) };
  network.passwordFile = network.newPath('password');
  writeFileSync(network.passwordFile, 'a password for tests\n');
  network.isConsortium = random.percent(50);
  await (network.isConsortium ? createConsortium : createChain)(network, count, consensus);
  network.groups.push(new Group('group0', consensus, [...network.nodes]));
  for (let left = random.below(3); left > 0; left--) await createSideGroup(network);
  for (const node of network.nodes) await addFeatures(network, node);
  for (const owner of network.owners) if (random.percent(30)) moveCaOffline(network, owner);
  await network.start(...network.nodes);
  for (const group of network.groups) group.load = new GroupLoad(group).start();
  if (!network.nodes[0].hasChannel) return;
  await network.run('chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', network.owners[0].dir);
  network.channelLoad = new ChannelLoad([...network.nodes]).start();
}

export function describeNetwork(network) {
  const features = node => [node.services('executor').length ? 'max' : node.isSite ? 'pro' : 'air', node.standby && 'standby',
    node.isEncrypted && 'encrypted', node.hasChannel && 'channel', node.owner.caDir !== node.owner.dir && 'offline CA'].filter(Boolean).join('+');
  const groups = network.groups.map(group => `${group.consensus} of ${group.nodes.length}`);
  return `${network.isConsortium ? 'organisations' : 'one directory'}; nodes ${network.nodes.map(features).join(', ')}; groups ${groups.join(', ')}`;
}
