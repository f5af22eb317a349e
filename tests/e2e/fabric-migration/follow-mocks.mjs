// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Hanse peer receives a Source's blocks from a mock orderer, and compares itself with a mock reference peer.
import assert from 'node:assert/strict';
import { until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { load } from '../fabric/channel.mjs';
import { portOf } from '../fabric/following.mjs';
import { comparedHeight, expectAgreement } from './comparison.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { changeCode, changeCommitHash } from './forgery.mjs';
import { expectStatus, runHanse } from './hanse-peer.mjs';
import { expectServes } from './import-files.mjs';
import { expectResults } from './ledger-view.mjs';
import { MockPeer } from './mock-peer.mjs';

const { MockOrderer } = await load('differential/mock_orderer.mjs');
const { common, encode } = await load('wire/messages.mjs');

const kDifferenceStatus = 3;
const kDifferingBlock = 7;

// An orderer's block has the signatures, but no validation codes and no commit hash.
function asOrdered(block) {
  const metadata = block.metadata.metadata.map((slot, i) => (i < common.BlockMetadataIndex.TRANSACTIONS_FILTER ? slot : Buffer.alloc(0)));
  return encode(common.Block, { ...block, metadata: { ...block.metadata, metadata } });
}

// Calls body(node, orderer, address of the reference peer) once a new peer has joined. The orderer has the first `height` blocks.
async function withFollower(source, { height, referenceBlocks }, body) {
  const { network } = source;
  const [org] = network.orgs;
  const orderer = new MockOrderer(network.genesis, network.ordererOrg);
  const reference = new MockPeer(referenceBlocks, org.tls);
  for (const block of source.blocks().slice(1, height)) orderer.append(asOrdered(block));
  const node = await network.addHansePeer(org, { compareWith: org.fabric.address });
  try {
    await orderer.listen(portOf(network.orderers[0].address));
    await reference.listen(portOf(org.fabric.address));
    await node.start();
    await node.join();
    await body(node, orderer, org.fabric.address);
  } catch (error) {
    console.log(`--- ${node.name}\n${node.lastLines()}`);
    throw error;
  } finally {
    await node.stop();
    orderer.close();
    reference.close();
  }
}

// No other peer supplies private values, so the follower lacks them until the import.
function followThenImport(source) {
  return withFollower(source, { height: source.height, referenceBlocks: source.blocks() }, async (node, _, address) => {
    await expectResults(node, source.view.results);
    await expectAgreement(node, address, source.view.results);
    await node.stop();
    const report = expectStatus(0, await node.migrate('import', ['--files', source.files]));
    source.expectImported(report);
    assert.equal(report.blocks, 0);
    assert(report.private_values > 0, 'no private value was filled in');
    await expectServes(source, node);
  });
}

function haltAtDifference(source, forge) {
  const { network } = source;
  const referenceBlocks = source.blocks();
  const namesBlock = new RegExp(`block ${kDifferingBlock}\\b`, 'i');
  forge(referenceBlocks.slice(0, kDifferingBlock + 1));
  return withFollower(source, { height: kDifferingBlock + 1, referenceBlocks }, async (node, orderer, address) => {
    const isHalted = async () => await node.metric('hanse_channel_problem', { channel: network.channel, problem: 'halted' }) === 1;
    await until('the peer halts the channel', kWithinMs, isHalted);
    orderer.append(asOrdered(source.blocks()[kDifferingBlock + 1]));
    assert.equal(await comparedHeight(node, address), kDifferingBlock);
    assert.match((await node.client.process(network.propose([]))).response.message, /has halted channel/);
    const doctor = await runHanse(['doctor', node.chain.dir]);
    assert.notEqual(doctor.status, 0);
    assert.match(doctor.text, namesBlock);
    assert.match(expectStatus(kDifferenceStatus, await node.migrate('compare', ['--peer', address])).difference, namesBlock);
    assert.equal(await node.metric('ledger_blockchain_height', { channel: network.channel }), kDifferingBlock + 1);
  });
}

export async function testFollowingMocks(name, source) {
  await scenario(`${name}: follows the blocks, and an import fills in the private values`, () => followThenImport(source));
  await scenario(`${name}: halts when the reference peer has another validation code`, () => haltAtDifference(source, changeCode));
  await scenario(`${name}: halts when the reference peer has another commit hash`, () => haltAtDifference(source, changeCommitHash));
}
