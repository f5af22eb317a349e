// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The hand-over without Fabric's binaries: Hanse's orderers export a channel to block files, and take it over from those.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { scenario } from '../harness/runner.mjs';
import { load } from '../fabric/channel.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { createChannel } from './genesis.mjs';
import { HanseOrderer } from './hanse-orderer.mjs';
import { expectStatus } from './hanse-peer.mjs';
import { FabricNetwork, withNetwork } from './network.mjs';
import { all, expectReady, expectRejections, fetchBlock, fetchConfigBlock, obstaclesIn, provokeFiller, rejoin, setMaintenance, signedUpdate } from './orderer-steps.mjs';

const { genesisLike } = await load('facts/genesis.mjs');
const { configEnvelopeOf, setValue } = await load('wire/configuration.mjs');
const { common, decode, encode, make, orderer } = await load('wire/messages.mjs');
const { until } = await load('wire/network.mjs');
const { envelope } = await load('wire/transactions.mjs');

const blockFile = (network, files) => join(files, 'chains', network.channel, 'blockfile_000000');

async function orderOne(network, nodes) {
  const { height } = await nodes[0].status();
  const sent = envelope({ signer: network.orgs[0].user, type: common.HeaderType.ENDORSER_TRANSACTION, channel: network.channel }, Buffer.from('data'));
  await until('an orderer accepts an envelope', kWithinMs, async () => (await nodes[0].client.broadcast(sent)).status === common.Status.SUCCESS);
  await all(nodes, node => until(`${node.name} has the block`, kWithinMs, async () => (await node.status()).height > height));
}

function editRaftConsenters(root, edit) {
  const type = decode(orderer.ConsensusType, root.groups.Orderer.values.ConsensusType.value);
  const metadata = decode(orderer.etcdraft.ConfigMetadata, type.metadata);
  edit(metadata.consenters);
  setValue(root.groups.Orderer, 'ConsensusType', orderer.ConsensusType, { ...type, metadata: encode(orderer.etcdraft.ConfigMetadata, metadata) });
}

// Returns the consenters that it removed from a Raft channel.
function keepFirstConsenter(root, consensus) {
  let removed;
  if (consensus === 'raft') editRaftConsenters(root, consenters => { removed = consenters.splice(1); });
  return removed;
}

async function joinChannel(node, block) { assert.equal((await node.client.join(block)).status, 201); }

async function addConsenters([first, ...others], entries) {
  const { network } = first;
  await joinChannel(first, network.genesis);
  for (const [i, node] of others.entries()) {
    await orderOne(network, [first]);
    const { config } = configEnvelopeOf(await fetchConfigBlock(first));
    const update = signedUpdate(network, config, root => editRaftConsenters(root, consenters => consenters.push(entries[i])));
    assert.equal((await first.client.broadcast(update)).status, common.Status.SUCCESS);
    await joinChannel(node, await until('the consenter is added', kWithinMs, async () => {
      const block = await fetchConfigBlock(first);
      return configEnvelopeOf(block).config.sequence > config.sequence && encode(common.Block, block);
    }));
  }
}

async function exportTo(node, name) {
  const files = join(node.network.directory, name);
  mkdirSync(files, { recursive: true });
  return { files, result: await node.export({ files }) };
}

// Returns two directories of block files, each of which ends in maintenance mode. The second continues the first.
async function exportTwice(network) {
  const nodes = network.hanseOrderers;
  const [first] = nodes;
  await first.stop();
  assert.deepEqual(obstaclesIn((await exportTo(first, 'early')).result), ['the channel is not in maintenance mode']);
  await first.start();
  await setMaintenance(first, nodes, 'on');
  assert.match((await exportTo(first, 'early')).result.text, /the node is running/);
  await first.stop();
  const early = await exportTo(first, 'early');
  await first.start();
  await setMaintenance(first, nodes, 'off');
  await orderOne(network, nodes);
  const height = await setMaintenance(first, nodes, 'on');
  await all(nodes, node => node.stop());
  cpSync(early.files, join(network.directory, 'late'), { recursive: true });
  appendFileSync(blockFile(network, join(network.directory, 'late')), Buffer.of(0x7f, expectStatus(0, early.result).channels[0].height, 32)); // A torn record.
  const late = await exportTo(first, 'late');
  assert.equal(expectReady([late.result]).height, height);
  return [early.files, late.files];
}

async function expectDamageIsRejected(node, files) {
  const damaged = join(node.network.directory, 'damaged');
  cpSync(files, damaged, { recursive: true });
  const bytes = readFileSync(blockFile(node.network, damaged));
  bytes[bytes.lastIndexOf('data')] ^= 1;
  writeFileSync(blockFile(node.network, damaged), bytes);
  assert.match((await node.import(damaged)).text, /do not match its header/);
}

async function expectWrongSettingsAreReported(node, files) {
  const file = join(node.chain.dir, 'node0/fabric.ini');
  const settings = readFileSync(file, 'utf8');
  writeFileSync(file, settings.replace('msp_id = OrdererMSP', 'msp_id = Org1MSP'));
  assert.match(obstaclesIn(await node.import(files)).join(), /rejects this orderer's identity/);
  writeFileSync(file, settings);
}

// The Fabric orderer has continued since the import.
async function expectStaleImportIsRejected(node, early, late) {
  const files = join(node.network.directory, 'growing');
  cpSync(early, files, { recursive: true });
  expectReady([await node.import(files)]);
  cpSync(late, files, { recursive: true });
  // A failed import from another directory must not disable the check.
  const mistaken = join(node.network.directory, 'mistaken');
  mkdirSync(join(mistaken, 'chains', node.network.channel), { recursive: true });
  assert.match((await node.import(mistaken)).text, /has no blocks/);
  await node.start();
  assert.match((await node.maintenance('off')).text, /resuming would fork the channel/);
  mkdirSync(join(files, 'chains', node.network.channel, 'blockfile_000001')); // Not even root can read this as a file.
  assert.match((await node.maintenance('off')).text, /cannot check that all/);
  await node.stop();
}

async function expectNewChannelsToBePrepared(node) {
  const { genesis } = node.network;
  const asFromConfigtxgen = root => setValue(root.groups.Application, 'Capabilities', common.Capabilities, { capabilities: { V2_5: make(common.Capability) } });
  const rejected = await node.client.join(genesisLike(genesis, { channel: 'second', change: asFromConfigtxgen }));
  assert.match(String(rejected.body), /a new channel needs the Application capabilities/);
  assert.equal((await node.client.join(genesisLike(genesis, { channel: 'second' }))).status, 201);
}

async function exportAndTakeOver(network, raftConsenters) {
  for (const node of network.fabricOrderers) await HanseOrderer.create(node);
  const nodes = network.hanseOrderers;
  await all(nodes, node => node.start());
  await (raftConsenters ? addConsenters(nodes, raftConsenters) : all(nodes, node => joinChannel(node, network.genesis)));
  await orderOne(network, nodes);
  await expectRejections(nodes[0]);
  const filler = await provokeFiller(nodes[0]);
  const fillerBlock = await fetchBlock(nodes[0], filler);
  const [early, late] = await exportTwice(network);

  // One orderer is left at an earlier base, and must fetch the rest from the others.
  const [first, lagging, ...others] = nodes;
  assert.match((await first.import(early)).text, /the Hanse orderer already has/);
  for (const node of nodes) node.loseChannels();
  await expectDamageIsRejected(first, late);
  await expectWrongSettingsAreReported(first, late);
  await expectStaleImportIsRejected(lagging, early, late);
  expectReady(await all([first, ...others], node => node.import(late)));
  await all(nodes, node => node.start());
  await until('the orderer reports maintenance mode', kWithinMs, async () => /in maintenance mode/.test(await (await fetch(`${first.chain.console(0)}/problems`)).text()));
  await setMaintenance(first, nodes, 'off');
  await orderOne(network, nodes);
  assert.deepEqual((await fetchBlock(lagging, filler)).data, fillerBlock.data);

  // Under Raft, the first orderer is the only consenter of block 0.
  await rejoin(first, lagging, raftConsenters ? encode(common.Block, await fetchConfigBlock(first)) : network.genesis);
  await orderOne(network, nodes);
  await all(nodes, node => node.stop());
  await all(nodes, node => node.start());
  await orderOne(network, nodes);
  await expectNewChannelsToBePrepared(first);
}

export async function run() {
  for (const [consensus, orderers] of [['raft', 3], ['bft', 4]])
    await scenario(`fabric migration, hand-over through files, ${consensus}`, async () => {
      let raftConsenters;
      const descriptor = await createChannel({ consensus, version: '3', orderers, isNative: true, change: root => { raftConsenters = keepFirstConsenter(root, consensus); } });
      await withNetwork(new FabricNetwork(descriptor, { consensus }), network => exportAndTakeOver(network, raftConsenters));
    });
}
