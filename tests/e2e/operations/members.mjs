// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Procedures of docs/operate/governance.md and docs/operate/groups.md. The operator is careless, and relies on the commands to protect quorums.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../harness/chain.mjs';
import { createOrganisation, kNodeCountMax } from './build.mjs';
import { followAdvice } from './certificates.mjs';
import { checkIsolated, checkProgress, checkRecovered, eventually } from './invariants.mjs';
import { Node } from './node.mjs';

const hasCapacity = network => network.nodes.length + network.expelledNodes.length < kNodeCountMax;
const memberships = groups => groups.flatMap(group => group.nodes.map(node => ({ group, node, dir: `${node.dir} in ${group.id}` })));
const without = (items, item) => items.filter(one => one !== item);

// The governors whose nodes run propose and vote. Returns whether the proposal passed; otherwise it is withdrawn.
async function decide(network, group, ...changes) {
  const voters = group.governors.filter(owner => group.nodes.some(node => node.owner === owner && node.pid));
  const options = ['--group', group.id, '-o', 'json'];
  const created = await network.runUnlessUnsafe('proposal', 'new', voters[0].dir, ...changes, ...options);
  if (!created) return false;
  let proposal = JSON.parse(created);
  for (const { dir } of voters) {
    if (proposal.status !== 'open') break;
    await checkProgress([group.load]);
    const voted = await network.runUnlessUnsafe('proposal', 'vote', dir, proposal.id, ...options);
    if (voted) proposal = JSON.parse(voted);
  }
  if (proposal.status === 'open') await network.run('proposal', 'withdraw', voters[0].dir, proposal.id, ...options);
  await checkProgress([group.load]);
  return proposal.status === 'passed';
}

export async function mustDecide(network, group, ...changes) {
  assert(await decide(network, group, ...changes), `a safe proposal did not pass in ${group.id}`);
}

// Returns whether the owner now distrusts the node's organisation.
async function distrust(network, owner, node) {
  const output = await network.runUnlessUnsafe('org', 'distrust', owner.dir, node.owner.name);
  if (output !== undefined) await followAdvice(network, owner, output);
  return output !== undefined;
}

async function removeOrganisation(network, group, node) {
  await mustDecide(network, group, 'remove-node', node.id, 'and', 'governor', node.owner.account, 0);
  group.nodes = without(group.nodes, node);
  group.governors = without(group.governors, node.owner);
}

export const memberProcedures = {
  // A sealer is demoted and promoted again, possibly while it or another sealer is down.
  demoteAndPromote: {
    targets: network => memberships(network.groups.filter(group => group.nodes.length > 1)),
    async run(network, { group, node }) {
      const id = await eventually(`${node.dir} does not serve ${group.id}`, () => node.idIn(group));
      const stopped = group.tolerance > 0 ? [network.random.pick(group.nodes)] : [];
      await network.stop(...stopped);
      await checkProgress([group.load]);
      const demoted = await decide(network, group, 'node', id, 0);
      await network.start(...stopped);
      await checkRecovered(group.nodes);
      if (demoted) await mustDecide(network, group, 'node', id, 1);
    },
  },
  stopAndStartGroup: {
    targets: network => memberships(network.groups.slice(1).filter(group => group.nodes.length > 1)).filter(({ node }) => !node.standby),
    async run(network, { group, node }) {
      if (await network.runUnlessUnsafe('group', 'stop', node.dir, group.id) === undefined) return;
      await checkProgress(network.loads);
      await network.runWithKill('group', 'start', node.dir, group.id);
    },
  },
  addNode: {
    targets: network => (!network.isConsortium && hasCapacity(network) ? network.owners.filter(owner => owner.caDir === owner.dir) : []),
    async run(network, owner) {
      const form = network.random.pick(['air', 'pro', 'max']);
      const site = form === 'air' ? [] : ['--rpcs', 1, '--gateways', 1, '--site-port', await network.sitePort()];
      const servers = form === 'max' ? ['--etcd', await network.server('etcd'), '--tikv', await network.server('tikv')] : [];
      await network.runWithKill('node', 'add', owner.dir, '--seal', '--form', form, ...site, ...servers);
      const node = new Node(owner, `node${network.nodes.length}`);
      for (const group of network.groupsOf(network.nodes[0])) group.nodes.push(node);
      network.nodes.push(node);
      assert(!existsSync(join(owner.dir, `node${network.nodes.length}`)), 'the repeated command added a second node');
    },
  },
  // The members try to promote the newcomer before its node has started.
  admitOrganisation: {
    targets: network => (network.isConsortium && hasCapacity(network) ? network.owners : []),
    async run(network, inviter) {
      const [group, ...privateGroups] = network.groups, node = await createOrganisation(network), invitation = network.newPath('invitation');
      const invite = ['chain', 'invite', inviter.dir, invitation];
      if (!(await network.attempt(...invite)).ok) await network.run(...invite, '--group', group.id);
      for (const { id } of privateGroups) assert(!readFileSync(invitation, 'utf8').includes(id), `the invitation discloses the group ${id}`);
      await network.runWithKill('chain', 'join', node.owner.dir, invitation);
      for (const owner of network.owners) await followAdvice(network, owner, await network.runWithKill('org', 'trust', owner.dir, node.request));
      await mustDecide(network, group, 'node', node.id, 0);
      const promoted = await decide(network, group, 'node', node.id, 1);
      await network.start(node);
      await checkRecovered([node]);
      if (!promoted) await mustDecide(network, group, 'node', node.id, 1);
      await mustDecide(network, group, 'governor', node.owner.account, 1);
      network.nodes.push(node);
      group.nodes.push(node);
      group.governors.push(node.owner);
    },
  },
  // The members remove an organisation from the first group, and think of the other groups only when a command warns them.
  expelOrganisation: {
    targets: network => network.nodes.filter(node => network.isConsortium && network.groupsOf(node).every(group => group.nodes.length > 2)),
    async run(network, node) {
      const removeEverywhere = async () => { for (const group of network.groupsOf(node)) await removeOrganisation(network, group, node); };
      const voteLast = group => { group.governors = [...without(group.governors, node.owner), node.owner]; };
      network.groupsOf(node).forEach(voteLast);
      await removeOrganisation(network, network.groups[0], node);
      network.nodes = without(network.nodes, node);
      for (const owner of network.owners) {
        if (await distrust(network, owner, node)) continue;
        await removeEverywhere();
        assert(await distrust(network, owner, node), 'an organisation that is in no group cannot be distrusted');
      }
      network.expelledNodes.push(node);
      await checkIsolated(node);
      await checkProgress(network.loads);
      await removeEverywhere();
    },
  },
};
