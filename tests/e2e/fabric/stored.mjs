// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The channels that releases have stored, in tests/conformance/fabric/stored: each opens whole with this build, and goes on.
//   --record COMMIT   store one instead, by the build of that commit that HANSE names
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openStored, pack } from '../../released/stored_chain.mjs';
import { option, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { acceptChannel, editSettings, fabricTests, freeFabricPort, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { blockHash, codesOf, dataHash } = await load('wire/blocks.mjs');
const { collections, or } = await load('wire/policies.mjs');

const kFolder = join(fabricTests, 'stored'), kWithinMs = 60_000, kNodes = 4;
export const kDefinition = { collections: collections({ name: 'pair', members: or('Org1MSP.member', 'Org2MSP.member'), maximumPeerCount: 1 }) };
const kIndex = JSON.stringify({ index: { fields: ['size'] }, ddoc: 'bySize', name: 'bySize', type: 'json' });
const kIndexFiles = { 'META-INF/statedb/couchdb/indexes/size.json': kIndex, 'META-INF/statedb/couchdb/collections/pair/indexes/size.json': kIndex };

// Writes {key: size} to the public state and to the collection.
const putSizes = sizes => Object.entries(sizes).flatMap(([key, size]) => ['', 'pair'].map(collection => ['put', key, JSON.stringify({ size }), collection]));

// The query has no sort, so its rows are in the order of their sizes only if the index serves it.
async function checkIndexes(network, keys) {
  for (const [i, collection] of [[0, ''], [1, ''], [2, ''], [3, ''], [0, 'pair'], [1, 'pair']])
    await until(`peer ${i} uses the index of '${collection}'`, kWithinMs, async () => {
      const [page] = await network.read(i, [['query', { selector: { size: { $gt: 1 } } }, { collection }]]);
      assert.deepEqual(page.rows?.map(([key]) => key) ?? page, keys);
      return true;
    });
}

async function blocksAt(node, network, last) {
  const blocks = [];
  for (let number = 0; number <= last; number++) {
    const { block } = await node.deliver(network.seek({ start: number, stop: number })).first();
    const metadata = createHash('sha256').update(Buffer.concat(block.metadata.metadata)).digest('hex');
    blocks.push([blockHash(block).toString('hex'), dataHash(block).toString('hex'), metadata, ...codesOf(block)].join(' '));
  }
  return blocks;
}

// What each peer and orderer says of all that was written.
async function answersOf(network, { last, proposals }) {
  const reads = [['range', 'a', 'z'], ['history', 'kept'], ['history', 'deleted'], ['size', 'z-long'], ['get', 'price', 'pair'], ['hash', 'price', 'pair']];
  const ofPeer = async (node, i) => ({
    blocks: await blocksAt(node, network, last),
    state: (await network.read(i, reads)).map(one => one.error?.replace(/transaction ID: \w+/, '') ?? one),
    statuses: await Promise.all(proposals.map(txId => network.status(i, { txId, channel: network.channel, signer: network.orgs[0].user }))),
  });
  return { peers: await Promise.all(network.peers.map(ofPeer)), orderers: await Promise.all(network.orderers.map(node => blocksAt(node, network, last))) };
}

// Blocks that are short and one that is packed, an invalid transaction, private data, indexes, and a second configuration.
async function story(chain, network) {
  const proposals = [], propose = (...operations) => { const one = network.propose(operations); proposals.push(one.txId); return one; };
  await network.transact(propose(['put', 'kept', '1'], ['put', 'deleted', '1'], ['put', 'price', '17', 'pair']));
  await network.transact(propose(...putSizes({ A: 30, B: 1, C: 4, D: 'é', E: 20 })));
  await checkIndexes(network, ['C', 'E', 'A', 'D']);
  const late = propose(['get', 'kept'], ['put', 'never', '1']), prepared = await network.prepare(0, late);
  await network.transact(propose(['put', 'kept', '2'], ['delete', 'deleted']));
  assert.equal((await network.send(0, late, prepared)).code, 'MVCC_READ_CONFLICT');
  await chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, '--block-size', '7');
  return { last: await network.transact(propose(['fill', 'z-long', 40_000])), proposals, hasIndexes: true };
}

const record = commit => acceptChannel(`fabric, stored by ${commit}`, { nodes: kNodes }, async (chain, descriptor) => {
  const recorded = await withProbe(descriptor, { definition: kDefinition, files: kIndexFiles }, async network => {
    const told = await story(chain, network);
    return { ...told, answers: await answersOf(network, told) };
  });
  chain.stop();
  const { channel, peers, orderers } = descriptor;
  writeFileSync(join(chain.dir, 'recorded.json'), JSON.stringify({ channel, peers, orderers, ...recorded }));
  pack(chain, join(kFolder, `${commit}.tar.xz`));
});

// The configuration keeps its addresses, and [addresses] leads them to free ports.
export async function onFreePorts(chain, { channel, peers, orderers }) {
  const portOf = address => Number(address.split(':')[1]), shift = await freeFabricPort(kNodes) - portOf(orderers[0].address);
  const moved = address => `localhost:${portOf(address) + shift}`;
  const addresses = [...peers, ...orderers].map(({ address }) => `${address} = ${moved(address)}\n`).join('');
  for (let i = 0; i < kNodes; i++) editSettings(chain, i, text => `${text.replace(/^(\w*port = )(\d+)/gm, (_, key, port) => key + (Number(port) + shift))
    .replace(/^address = .*\n/m, '').replace('[peer]\n', `[peer]\naddress = ${peers[i].address}\n`)}[addresses]\n${addresses}`);
  return {
    dir: chain.dir, channel, block: join(chain.dir, `${channel}.block`),
    peers: peers.map(one => ({ ...one, address: moved(one.address) })), orderers: orderers.map(one => ({ address: moved(one.address), admin: moved(one.admin) })),
  };
}

async function open(name) {
  const chain = await openStored(join(kFolder, name));
  try {
    const recorded = JSON.parse(readFileSync(join(chain.dir, 'recorded.json'))), descriptor = await onFreePorts(chain, recorded);
    chain.start();
    // The service of the stored package is gone, so a second definition names another.
    await withProbe(descriptor, { definition: { ...kDefinition, sequence: 2 }, files: kIndexFiles }, async network => {
      assert.deepEqual(await answersOf(network, recorded), recorded.answers);
      await until('a new transaction', kWithinMs, () => network.transact(network.propose([['get', 'kept'], ['put', 'kept', '3']])));
      if (!recorded.hasIndexes) return;
      await checkIndexes(network, ['C', 'E', 'A', 'D']);
      await network.transact(network.propose(putSizes({ A: 2, D: 0, F: 10 })));
      await checkIndexes(network, ['A', 'C', 'F', 'E']);
    });
    console.log(`fabric, stored: ${name} opens whole, and goes on`);
  } finally { chain.end(); }
}

export async function run() {
  if (option('record', '')) return record(option('record', ''));
  const names = readdirSync(kFolder);
  assert(names.length > 0, 'no release has stored a channel');
  for (const name of names) await scenario(`fabric, stored ${name}`, () => open(name));
}
