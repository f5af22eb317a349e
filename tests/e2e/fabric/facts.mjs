// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The answers of two peers and an orderer beside those that Fabric gave. differences.json has, under their reasons, the answers
// that are to be others than Fabric's.
//   --only gateway,deliver
//   --record-from DIR   record the answers again, from the Fabric binaries in DIR
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { accept, assert, option } from '../harness/chain.mjs';
import { acceptChannel, freeFabricPort, load } from './channel.mjs';
import { createFollowedChannel, editGenesis, homeOf, portOf } from './following.mjs';

const kOwnAnswers = Object.assign({}, ...Object.values(JSON.parse(readFileSync(new URL('differences.json', import.meta.url)))));

const recordFrom = binaries => accept('fabric, facts, recording', { nodes: 2 }, async chain => {
  const { startOrderer, startPeer } = await load('differential/fabric_nodes.mjs');
  const { gatherFacts, kAreas, record } = await load('facts/run.mjs');
  const { genesisLike } = await load('facts/genesis.mjs');
  const { setValue } = await load('wire/configuration.mjs');
  const { orderer } = await load('wire/messages.mjs');
  const descriptor = createFollowedChannel(chain, await freeFabricPort(2), 'fabric'), [{ address, admin }] = descriptor.orderers;
  editGenesis(descriptor, genesis => genesisLike(genesis, { change: root => setValue(root.groups.Orderer, 'BatchTimeout', orderer.BatchTimeout, { timeout: '50ms' }) }));
  const directory = name => join(chain.dir, '..', name), home = join(chain.dir, 'organizations/ordererOrganizations/example.com/orderers/orderer.example.com');
  const nodes = [startOrderer({ binaries, directory: directory('orderer'), home, mspId: 'OrdererMSP', port: portOf(address), adminPort: portOf(admin) }),
    ...descriptor.peers.map((one, i) => startPeer({ binaries, directory: directory(one.mspId), home: homeOf(chain, i), mspId: one.mspId, port: portOf(one.address) }))];
  try {
    await Promise.all(nodes.map(node => node.started()));
    record(await gatherFacts(descriptor, { only: option('only', kAreas.join()) }));
  } finally { await Promise.all(nodes.map(node => node.stop())); }
});

const compareWithRecording = () => acceptChannel('fabric, facts', { orderers: 1, args: ['--no-join', '--batch-timeout', '1ms'] }, async (chain, descriptor) => {
  const { gatherFacts, compare, kAreas } = await load('facts/run.mjs');
  const only = option('only', kAreas.join());
  const answers = await gatherFacts(descriptor, { only }), differences = compare(answers, only);
  const wrong = differences.filter(({ name, got }) => !(name in kOwnAnswers) || !isDeepStrictEqual(got, kOwnAnswers[name]));
  for (const { name, expected, got } of wrong) console.log(`${name}\n  expected ${JSON.stringify(kOwnAnswers[name] ?? expected)}\n  got      ${JSON.stringify(got)}`);
  console.log(`${Object.keys(answers).length} facts, ${differences.length - wrong.length} differ as listed, ${wrong.length} otherwise`);
  const outdated = Object.keys(kOwnAnswers).filter(name => name in answers && !differences.some(one => one.name === name));
  assert(outdated.length === 0, `listed, and as Fabric's: ${outdated.join('; ')}`);
  assert(wrong.length === 0, 'some facts differ');
});

export const run = () => (option('record-from', '') ? recordFrom(option('record-from', '')) : compareWithRecording());
