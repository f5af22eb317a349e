// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hanse peers follow a running Fabric network, one from block 0 and one from a Fabric peer's snapshot.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { load } from '../fabric/channel.mjs';
import { expectAgreement } from './comparison.mjs';
import { History } from './history.mjs';
import { expectResults, readResults } from './ledger-view.mjs';
import { networkScenario } from './network.mjs';
import { selectNetworks } from './versions.mjs';

const { peer } = await load('wire/messages.mjs');

// A BFT follower does not forward a request within the test's time limit, so the gateway must send it to the leader itself.
const kNoForwarding = { requestForwardTimeout: '2m', requestComplainTimeout: '150s' };

async function startFollower(network, org) {
  const node = await network.addHansePeer(org, { compareWith: org.fabric.address });
  const { node: directory, used } = node.initReport;
  assert.equal(directory, join(node.chain.dir, 'node0'));
  assert(used.includes('peer.localMspId'), `migrate init did not use peer.localMspId: ${used}`);
  await node.start();
  return node;
}

async function submitThrough(network, node) {
  const proposed = network.propose([['put', 'submitted', `through ${node.name}`]]);
  await node.client.submit(proposed, await network.endorse(proposed));
  for (const { client } of [node, ...network.fabricPeers]) assert.equal((await client.commitStatus(proposed)).result, peer.TxValidationCode.VALID);
}

async function expectFollows(network, node, firstBlock) {
  const { fabric } = node.org;
  const results = await readResults(fabric, await network.height(fabric));
  await expectResults(node, results, firstBlock);
  await expectAgreement(node, fabric.address, results, firstBlock);
}

async function follow(network) {
  const [org1, org2] = network.orgs;
  const history = new History(network);
  await history.writeFirstPart();

  const fromGenesis = await startFollower(network, org1);
  await fromGenesis.join();
  await expectFollows(network, fromGenesis, 0);
  const snapshot = await org2.fabric.takeSnapshot();
  const fromSnapshot = await startFollower(network, org2);
  await fromSnapshot.joinBySnapshot(snapshot.directory);

  await history.writeSecondPart();
  await expectFollows(network, fromGenesis, 0);
  await expectFollows(network, fromSnapshot, snapshot.block + 1);

  // Both the following and the comparison resume after a crash of either peer.
  await fromGenesis.kill();
  await org2.fabric.kill();
  await Promise.all([fromGenesis.start(), org2.fabric.start()]);
  await submitThrough(network, fromGenesis);
  await submitThrough(network, fromSnapshot);
  await expectFollows(network, fromGenesis, 0);
  await expectFollows(network, fromSnapshot, snapshot.block + 1);
}

export async function run() {
  for (const { name, ...options } of selectNetworks('follow', ['raft', 'bft'])) await networkScenario(name, { ...options, smartBft: kNoForwarding }, follow);
}
