#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How long the same signed blocks take to reach a new ledger: a Fabric peer's catch-up, a Hanse peer's catch-up, and
// `hanse migrate import --files`. The three run one after the other, and must end with the same commit hash.
// A catch-up is timed from the join request on a started peer. The import's time includes the start of its process.
//   --fabric-bin DIR  --txs 20000  --block-size 500
import assert from 'node:assert/strict';
import { now, option } from '../tests/e2e/harness/chain.mjs';
import { skipScript } from '../tests/e2e/harness/runner.mjs';
import { load } from '../tests/e2e/fabric/channel.mjs';
import { portOf } from '../tests/e2e/fabric/following.mjs';
import { expectStatus } from '../tests/e2e/fabric-migration/hanse-peer.mjs';
import { readResults } from '../tests/e2e/fabric-migration/ledger-view.mjs';
import { FabricNetwork, fabricVersion, withNetwork } from '../tests/e2e/fabric-migration/network.mjs';
import { table } from './figures.mjs';

const { definitionWrites } = await load('differential/generator.mjs');
const { MockOrderer } = await load('differential/mock_orderer.mjs');
const { encodeTransaction } = await load('differential/raw_transaction.mjs');
const { payloadOf } = await load('wire/network.mjs');
const { chaincodePolicy } = await load('wire/policies.mjs');

const kCatchUpMs = 3_600_000;
const kValue = 'x'.repeat(100);
const binaries = option('fabric-bin', '');
const txCount = option('txs', 20_000);
const blockSize = option('block-size', 500);

// Each transaction reads a new key and writes it, and both organisations endorse it.
function generateBlocks({ channel, orgs }, orderer) {
  const transaction = (chaincode, keys) =>
    encodeTransaction({ channel, signer: orgs[0].user, endorsers: orgs.map(org => org.node), chaincode, namespaces: [{ name: chaincode, ...keys }] });
  const create = key => transaction('assets', { reads: [{ key }], writes: [{ key, value: kValue }] });
  orderer.order([transaction('_lifecycle', { writes: definitionWrites('assets', chaincodePolicy('/Channel/Application/Endorsement')) })]);
  for (let first = 0; first < txCount; first += blockSize) {
    orderer.order(Array.from({ length: Math.min(blockSize, txCount - first) }, (_, i) => create(`asset${first + i}`)));
  }
}

// Returns {seconds, commitHash}, and leaves the peer stopped.
async function timeCatchUp(network, node, height) {
  await node.start();
  const start = now();
  payloadOf(await network.joinPeer({ ...node.org, peer: node.client }));
  await network.waitForHeight(node, height, kCatchUpMs);
  const seconds = (now() - start) / 1000;
  const results = await readResults(node, height, 1);
  assert(results.every(({ codes }) => codes.every(code => code === 0)), `${node.name} has invalid transactions`);
  await node.stop();
  return { seconds, commitHash: results.at(-1).commitHash };
}

async function timeImport(node, files) {
  const start = now();
  const report = expectStatus(0, await node.migrate('import', ['--files', files], { killAfterMs: kCatchUpMs }));
  return { seconds: (now() - start) / 1000, commitHash: report.commit_hash };
}

async function measure(network) {
  const [org] = network.orgs;
  const orderer = new MockOrderer(network.genesis, network.ordererOrg);
  network.onClose(() => orderer.close());
  generateBlocks(network, orderer);
  await orderer.listen(portOf(network.orderers[0].address));
  const height = orderer.blocks.length;
  return {
    [`Fabric ${fabricVersion(binaries)} peer, catch-up`]: await timeCatchUp(network, org.fabric, height),
    'Hanse peer, catch-up': await timeCatchUp(network, await network.addHansePeer(org), height),
    'hanse migrate import --files': await timeImport(await network.addHansePeer(org), org.fabric.files),
  };
}

function removeAnchorPeers(root) {
  for (const group of Object.values(root.groups.Application.groups)) delete group.values.AnchorPeers;
}

if (!binaries) await skipScript("pass --fabric-bin DIR, a directory with Fabric's `peer` and `orderer` binaries");
const runs = await withNetwork(await FabricNetwork.create({ binaries, change: removeAnchorPeers }), measure);
const [fabric] = Object.values(runs);
for (const [name, { commitHash }] of Object.entries(runs)) assert.equal(commitHash, fabric.commitHash, `${name} ends with another commit hash`);
console.log(`${txCount} transactions with two endorsements each, ${blockSize} per block\n`);
console.log(table(['', 'seconds', 'tx/s', 'speed ÷ Fabric'],
  Object.entries(runs).map(([name, { seconds }]) => [name, seconds.toFixed(2), (txCount / seconds).toFixed(0), (fabric.seconds / seconds).toFixed(2)])));
