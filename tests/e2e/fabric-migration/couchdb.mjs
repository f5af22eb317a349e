// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Hanse peer endorses the same bytes as a Fabric peer with a real CouchDB. Only Org2's Fabric peer has a state cache.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { scenario, skip } from '../harness/runner.mjs';
import { CouchDb, isInstalled } from '../couchdb/server.mjs';
import { editSettings, load } from '../fabric/channel.mjs';
import { kValues } from './couchdb-values.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { expectStatus, runHanse } from './hanse-peer.mjs';
import { FabricNetwork, withNetwork } from './network.mjs';
import { selectNetworks } from './versions.mjs';

const { define, install } = await load('wire/lifecycle.mjs');
const { payloadOf, until } = await load('wire/network.mjs');
const { chaincodePackage } = await load('wire/packages.mjs');
const { collections, or } = await load('wire/policies.mjs');

const kCollections = collections({ name: 'shared', members: or('Org1MSP.member', 'Org2MSP.member') });
const kKeys = kValues.map((_, i) => `k${String(i).padStart(2, '0')}`);
const kWritten = '{"owner":"<ann>","color":"blue"}', kReencoded = '{"color":"blue","owner":"\\u003cann\\u003e"}';

const asOrg = node => ({ ...node.org, peer: node.client });

function readsOf(collection) {
  const options = { collection, listsAllBytes: true };
  const queries = [
    { selector: { _id: { $gte: 'k', $lt: 'l' } } }, { selector: { size: { $gt: 0 } } }, { selector: { size: 9007199254740992 } },
    { selector: { a: { $regex: '\ufffd' } } },
    ...[['a', '<'], [], ['_attachments', 'a']].map(fields => ({ selector: { _id: { $gte: 'k', $lt: 'l' } }, fields })),
  ];
  return [...kKeys.map(key => ['get', key, collection]), ['range', 'k', 'l', options], ...queries.map(query => ['query', query, options])];
}

// The second package lacks the index on `owner`.
async function deploy(network) {
  const probe = await network.startProbe('probe');
  const index = (field, directory = '') => ({ [`META-INF/statedb/couchdb/${directory}indexes/${field}.json`]: JSON.stringify({ index: { fields: [field] }, ddoc: field, name: field, type: 'json' }) });
  const files = { 'connection.json': JSON.stringify({ address: probe.address, dial_timeout: '3s' }), ...index('size'), ...index('size', 'collections/shared/') };
  for (const [i, more] of [index('owner'), {}].entries()) {
    probe.package = chaincodePackage(`probe${i}`, { ...files, ...more });
    await install(network, probe.package);
    await define(network, { name: 'probe', sequence: i + 1, collections: kCollections }, probe.package.id);
  }
  return probe.package;
}

async function expectSameEndorsement(network, node, operations) {
  const proposed = network.propose(operations);
  const [ours, theirs] = await Promise.all([node, node.org.fabric].map(one => one.client.process(proposed)));
  const [actual, expected] = [ours, theirs].map(response => JSON.parse(payloadOf(response)));
  assert.deepEqual(operations.map((operation, i) => [operation, expected[i]]).filter(([, result]) => result.error), []);
  for (const [i, operation] of operations.entries()) assert.deepEqual([operation, actual[i]], [operation, expected[i]]);
  assert(ours.payload.equals(theirs.payload), 'the read-write sets differ');
}

async function expectStoredBytesWithoutSetting(network, node) {
  assert.deepEqual(await network.read(node, [['get', 'asset']]), [kWritten]);
  const { findings } = expectStatus(3, await node.migrate('check', ['--peer', node.org.fabric.address]));
  assert.match(findings[0].remedy, /couchdb_reads = true/);
  assert.match(findings.find(one => one.kind === 'index').text, /probe has had 2 packages/);
  await until('doctor names the setting', kWithinMs, async () => (await runHanse(['doctor', node.chain.dir])).text.includes('couchdb_reads is off'));
}

async function expectCouchDbBytes(network, node) {
  for (const collection of [undefined, 'shared']) await expectSameEndorsement(network, node, readsOf(collection));
  const pages = [{ pageSize: 3 }, { pageSize: 99 }, { pageSize: 3, bookmark: 'l' }].map(page => ['range', 'k', 'l', { ...page, listsAllBytes: true }]);
  await expectSameEndorsement(network, node, [...pages, ['history', 'asset'], ['hash', kKeys[0], 'shared'], ['metadata', '_key', 'shared']]);
  const rejected = [['get', '_key'], ['get', ''], ['metadata', '_key'], ['get', '_key', 'shared'],
    ...['{"_id":1}', '{"_rev":"\\ud83d"}', '{"~version":1}'].map(value => ['put', 'key', value])];
  const proposed = network.propose(rejected);
  const [ours, theirs] = await Promise.all([node, node.org.fabric].map(async one => JSON.parse(payloadOf(await one.client.process(proposed)))));
  assert(theirs.every(result => result.error), JSON.stringify(theirs));
  assert.deepEqual(ours, theirs);
}

// A commit replaces a cached value with the written bytes, until the peer restarts.
async function expectCacheToDiffer(network, node) {
  const [uncached, cached] = network.fabricPeers;
  const readAll = async () => (await Promise.all([node, uncached, cached].map(one => network.read(one, [['get', 'asset']])))).flat();
  const proposed = network.propose([['get', 'asset'], ['put', 'asset', kWritten]]);
  assert.deepEqual(await network.order(await network.endorse(proposed, [node, cached].map(asOrg))), ['VALID']);
  await node.client.commitStatus(proposed);
  assert.deepEqual(await readAll(), [kReencoded, kReencoded, kWritten]);
  await cached.restart();
  assert.deepEqual(await until('the chaincode runs again', kWithinMs, readAll), [kReencoded, kReencoded, kReencoded]);
}

async function compareWithCouchDb(network) {
  const [org1] = network.orgs;
  const installed = await deploy(network);
  const writes = [undefined, 'shared'].flatMap(collection => kValues.map((value, i) => ['put', kKeys[i], { hex: value.toString('hex') }, collection]));
  await network.transact(network.propose([...writes, ['put', 'asset', kWritten]]));

  const node = await network.addHansePeer(org1, { compareWith: org1.fabric.address });
  expectStatus(0, await node.migrate('import', ['--peer', org1.fabric.address]));
  editSettings(node.chain, 0, text => text.replace('couchdb_reads = true', 'couchdb_reads = false'));
  await node.start();
  await install(network, installed, [asOrg(node)]);
  await expectStoredBytesWithoutSetting(network, node);

  editSettings(node.chain, 0, text => text.replace('couchdb_reads = false', 'couchdb_reads = true'));
  await node.restart();
  await expectCouchDbBytes(network, node);
  await expectCacheToDiffer(network, node);
  assert.doesNotMatch((await runHanse(['doctor', node.chain.dir])).text, /couchdb_reads/);
  expectStatus(0, await node.migrate('compare', ['--peer', org1.fabric.address]));

  await org1.fabric.stop();
  const { findings } = expectStatus(0, await node.migrate('check', ['--files', org1.fabric.files]));
  assert.match(findings.find(one => one.kind === 'index').text, /the indexes on \[owner\];/);
}

async function withCouchDbPeers(network) {
  const servers = [];
  try {
    for (const [i, { options }] of network.fabricPeers.entries()) {
      servers.push(await new CouchDb().start(join(network.directory, `couchdb${i}`)));
      options.state = { stateDatabase: 'CouchDB', couchDBConfig: { ...servers[i].peerSettings, cacheSize: i * 64 } };
    }
    await network.start();
    await compareWithCouchDb(network);
  } finally { await Promise.all(servers.map(server => server.stop())); }
}

export async function run() {
  for (const { name, ...options } of selectNetworks('couchdb', ['raft'])) {
    if (isInstalled()) await scenario(name, async () => withNetwork(await FabricNetwork.create(options), withCouchDbPeers));
    else skip(name, 'CouchDB is not installed; `./dev setup test --all` installs it if micromamba is present');
  }
}
