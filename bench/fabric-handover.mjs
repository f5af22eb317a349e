#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How long a channel orders nothing while Hanse's orderers take it over from Fabric's, for a short and a long chain.
// The pause runs from the start of `hanse migrate maintenance on` to the end of `hanse migrate maintenance off`.
//   --fabric-bin DIR  --blocks 100,20000
import { now, option } from '../tests/e2e/harness/chain.mjs';
import { skipScript } from '../tests/e2e/harness/runner.mjs';
import { load } from '../tests/e2e/fabric/channel.mjs';
import { HanseOrderer } from '../tests/e2e/fabric-migration/hanse-orderer.mjs';
import { FabricNetwork, withNetwork } from '../tests/e2e/fabric-migration/network.mjs';
import { all, fetchBlock, handBack, handOver } from '../tests/e2e/fabric-migration/orderer-steps.mjs';
import { table } from './figures.mjs';

const { setValue } = await load('wire/configuration.mjs');
const { common, orderer } = await load('wire/messages.mjs');
const { until } = await load('wire/network.mjs');
const { envelope } = await load('wire/transactions.mjs');

const kBatch = 100;
const binaries = option('fabric-bin', '');

async function growChain(network, blockCount) {
  const newEnvelope = () => envelope({ signer: network.orgs[0].user, type: common.HeaderType.ENDORSER_TRANSACTION, channel: network.channel }, Buffer.alloc(3000));
  await until('the orderers have a leader', 60_000, () => network.broadcast([newEnvelope()]).then(() => true));
  for (let sent = 0; sent < blockCount; sent += kBatch) await network.broadcast(Array.from({ length: kBatch }, newEnvelope));
  await until('the blocks are ordered', 60_000, async () => (await fetchBlock(network.fabricOrderers[0], 'newest')).header.number > blockCount);
}

async function seconds(action) {
  const start = now();
  await action();
  return ((now() - start) / 1000).toFixed(1);
}

async function measure(network, blockCount) {
  await all(network.fabricOrderers, node => node.start());
  await all(network.fabricOrderers, node => node.client.join(network.genesis));
  await growChain(network, blockCount);
  for (const node of network.fabricOrderers) await HanseOrderer.create(node);
  const copy = await seconds(() => all(network.hanseOrderers, node => node.import()));
  return [String(blockCount), copy, await seconds(() => handOver(network)), await seconds(() => handBack(network))];
}

if (!binaries) await skipScript("pass --fabric-bin DIR, a directory with Fabric's `peer` and `orderer` binaries");
const change = root => setValue(root.groups.Orderer, 'BatchSize', orderer.BatchSize, { maxMessageCount: 1, absoluteMaxBytes: 10 << 20, preferredMaxBytes: 2 << 20 });
const rows = [];
for (const blockCount of option('blocks', '100,20000').split(',').map(Number))
  rows.push(await withNetwork(await FabricNetwork.create({ binaries, orderers: 3, change }), network => measure(network, blockCount)));
console.log('three Raft orderers, one envelope of 4 KB per block\n');
console.log(table(['blocks', 'copy beforehand (s)', 'pause (s)', 'pause of the way back (s)'], rows));
