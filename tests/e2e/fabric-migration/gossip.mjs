// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Each organisation has a Fabric peer and a Hanse peer. They exchange private data and endorse for each other's gateways.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { load } from '../fabric/channel.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { History } from './history.mjs';
import { expectResults, expectView, readPrivateData, readResults, readView } from './ledger-view.mjs';
import { networkScenario } from './network.mjs';
import { selectNetworks } from './versions.mjs';

const { define, install } = await load('wire/lifecycle.mjs');
const { decode, msp, peer } = await load('wire/messages.mjs');
const { payloadOf, until } = await load('wire/network.mjs');
const { chaincodePolicy, collections, or } = await load('wire/policies.mjs');
const { openTransaction, signPayload } = await load('wire/transactions.mjs');

const kBoth = or('Org1MSP.member', 'Org2MSP.member');
const kImplicit = '_implicit_org_Org1MSP';
// Any one peer may endorse the chaincode `mixed`, so the other peers get its private data only by gossip.
const kMixed = {
  name: 'mixed',
  validationParameter: chaincodePolicy(or('Org1MSP.peer', 'Org2MSP.peer')),
  collections: collections(
    { name: 'pushed', members: kBoth, requiredPeerCount: 3, maximumPeerCount: 3 },
    { name: 'pulled', members: kBoth },
    { name: 'first', members: or('Org1MSP.member') }),
};
// Shorter than the minute for which a Fabric peer holds a block whose private data it cannot get.
const kPromptMs = 30_000;

const asOrg = node => ({ ...node.org, peer: node.client });
const eventually = (what, check) => until(what, kWithinMs, () => check().then(() => true));
const proposeMixed = (network, operations) => network.propose(operations, { chaincode: 'mixed' });
const readMixed = async (node, operations) => JSON.parse(payloadOf(await node.client.process(proposeMixed(node.network, operations))));

async function commitMixed(network, endorser, operations) {
  const proposed = proposeMixed(network, operations);
  await network.broadcast([await until(`${endorser.name} endorses`, kWithinMs, () => network.endorse(proposed, [asOrg(endorser)]))]);
  for (const node of [...network.fabricPeers, ...network.hansePeers])
    assert.equal((await node.client.commitStatus(proposed, kPromptMs)).result, peer.TxValidationCode.VALID);
}

// The Hanse peers join in the middle of the history, so they reconcile its first part, including their approvals.
async function joinAndReconcile(network, history) {
  await history.writeFirstPart();
  for (const org of network.orgs) {
    const node = await network.addHansePeer(org);
    await node.start();
    await node.join();
  }
  await history.writeSecondPart();
  await install(network, history.packages.at(-1), network.hansePeers.map(asOrg));
  const view = await readView(network.orgs[0].fabric);
  await eventually('the Hanse peer has all private data', () => expectView(network.hansePeers[0], view));
}

async function exchangePrivateData(network, endorser) {
  const [org1] = network.orgs;
  const key = endorser.name;
  const everywhere = ['pushed', 'pulled'];
  const all = [...everywhere, 'first', kImplicit];
  await commitMixed(network, endorser, all.flatMap(name => ['kept', 'deleted', 'purged'].map(suffix => ['put', key + suffix, 'value', name])));
  await commitMixed(network, endorser, all.flatMap(name => [['delete', `${key}deleted`, name], ['setMetadata', `${key}kept`, 'note', 'n', name]]));
  await commitMixed(network, endorser, all.map(name => ['purge', `${key}purged`, name]));
  for (const node of [...network.fabricPeers, ...network.hansePeers]) {
    const names = node.org === org1 ? all : everywhere;
    const reads = names.flatMap(name => ['kept', 'deleted', 'purged'].map(suffix => ['get', key + suffix, name]));
    await eventually(`${node.name} has the values of ${key}`, async () => assert.deepEqual(await readMixed(node, reads), names.flatMap(() => ['value', '', ''])));
    const held = new Set((await readPrivateData(node, await network.height(node))).map(one => one.collection));
    for (const name of ['first', kImplicit]) assert.equal(held.has(name), node.org === org1, `${node.name} and the collection ${name}`);
  }
}

// Returns the subjects of the endorsers' certificates. The chaincode `probe` needs both organisations.
async function transactThrough(network, gateway, key) {
  const proposed = network.propose([['put', key, 'value'], ['put', key, 'private value', 'shared']]);
  const { payload } = await until(`${gateway.name} finds endorsers`, kWithinMs, () => gateway.client.endorse(proposed));
  const envelope = signPayload(proposed.signer, payload);
  await gateway.client.submit(proposed, envelope);
  assert.equal((await gateway.client.commitStatus(proposed, kPromptMs)).result, peer.TxValidationCode.VALID);
  return openTransaction(envelope).endorsements.map(one => new X509Certificate(decode(msp.SerializedIdentity, one.endorser).idBytes).subject);
}

// While one peer of Org2 is dead, Org1's gateway of the same kind can only use the other kind.
async function endorseAcrossKinds(network) {
  const [org1, org2] = network.orgs;
  const [hanse1, hanse2] = network.hansePeers;
  const keys = [];
  for (const [gateway, victim] of [[hanse1, hanse2], [org1.fabric, org2.fabric]]) {
    await victim.kill();
    const batch = Array.from({ length: 20 }, (_, i) => `${gateway.name}-${i}`);
    for (const endorsers of await Promise.all(batch.map(key => transactThrough(network, gateway, key))))
      assert(endorsers.some(subject => subject.includes(victim === hanse2 ? 'peer0.org2' : 'hanse1.org2')), `the endorsers are ${endorsers}`);
    keys.push(...batch);
    await victim.start();
    const reads = keys.map(key => ['get', key, 'shared']);
    for (const node of [...network.fabricPeers, ...network.hansePeers])
      await eventually(`${node.name} has all values`, async () => assert.deepEqual(await network.read(node, reads), keys.map(() => 'private value')));
  }
}

// This is the way back: only the Hanse peer has Org1's private data.
async function rebuildFabricPeer(network, history) {
  const [org1] = network.orgs;
  await org1.fabric.stop();
  const node = await network.addFabricPeer(org1, { bootstrap: [network.hansePeers[0].address], reconcileInterval: '1s' });
  await node.start();
  payloadOf(await network.joinPeer(asOrg(node)));
  await install(network, history.packages.at(-1), [asOrg(node)]);
  const reads = [['get', 'own', 'first'], ['get', 'implicit', kImplicit], ['get', 'changed', 'shared']];
  await eventually('a new Fabric peer has the private data', async () => assert.deepEqual(await network.read(node, reads), ['of Org1', 'of Org1', 'new value']));
}

async function gossip(network) {
  const history = new History(network);
  const [org1, org2] = network.orgs;
  await joinAndReconcile(network, history);
  console.log('Hanse peers reconciled the private data of Fabric peers');
  await define(network, kMixed, history.packages.at(-1).id);
  for (const endorser of [network.hansePeers[0], org1.fabric]) await exchangePrivateData(network, endorser);
  console.log('private data was pushed and pulled in both directions');
  await endorseAcrossKinds(network);
  console.log('each kind of gateway used the other kind of endorser');
  await rebuildFabricPeer(network, history);
  const results = await readResults(org2.fabric, await network.height(org2.fabric));
  for (const node of [...network.hansePeers, network.fabricPeers.at(-1)]) await expectResults(node, results);
}

export async function run() {
  for (const { name, ...options } of selectNetworks('gossip', ['raft']))
    await networkScenario(name, { ...options, peerOptions: { reconcileInterval: '5s' } }, gossip);
}
