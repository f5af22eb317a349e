// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a rich query adds to the read set, and the metadata of empty pages. ../couchdb.mjs checks the results themselves.
import assert from 'node:assert/strict';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { rwsetOf } = await load('facts/shapes.mjs');
const { collections, or } = await load('wire/policies.mjs');

const kKeys = Array.from({ length: 250 }, (_, i) => `k${1000 + i}`), kAll = { selector: {} };
const kDefinition = { collections: collections({ name: 'pair', members: or('Org1MSP.member', 'Org2MSP.member'), maximumPeerCount: 1 }) };

async function checkReadSets(network) {
  const setOf = async operations => rwsetOf(await network.peers[0].process(network.propose(operations))).find(({ namespace }) => namespace === 'probe');
  const assertReads = async (operations, keys) => assert.deepEqual(await setOf(operations), await setOf(keys.map(key => ['get', key])));
  await assertReads([['query', { selector: { n: 7 }, fields: ['none'] }]], [kKeys[7]]);
  await assertReads([['query', kAll], ['close']], kKeys.slice(0, 101)); // a peer reads one row ahead of each batch of 100
  await assertReads([['query', kAll], ['drain']], kKeys);
  await assertReads([['query', { ...kAll, skip: 1 }, { pageSize: 2 }]], kKeys.slice(1, 3));
  await assertReads([['query', kAll, { collection: 'pair' }]], []);
  assert.deepEqual((await network.read(0, [['query', kAll, { collection: 'pair' }]]))[0].rows, [['secret', { n: 7 }]]);
}

async function checkConflicts(network) {
  const update = n => network.propose([['query', { selector: { n } }], ['put', kKeys[n], '{"n":8}']]);
  const proposals = [update(7), update(7), update(8)], codes = [];
  const prepared = await Promise.all(proposals.map(one => network.prepare(0, one)));
  for (const [i, proposal] of proposals.entries()) codes.push((await network.send(0, proposal, prepared[i])).code);
  assert.deepEqual(codes, ['VALID', 'MVCC_READ_CONFLICT', 'VALID']); // as in Fabric, a new match is no conflict
}

async function checkEmptyPages(network) {
  const pages = await network.read(0, [['query', { selector: { n: -1 } }, { pageSize: 3 }], ['range', 'x', 'y', { pageSize: 3 }]]);
  assert.deepEqual(pages.map(({ fetched, bookmark }) => [fetched, bookmark]), [[0, 'nil'], [0, '']]);
}

export const run = () => acceptChannel('fabric, queries', { orderers: 1 }, (chain, descriptor) =>
  withProbe(descriptor, { definition: kDefinition }, async network => {
    await network.transact(network.propose([...kKeys.map((key, n) => ['put', key, JSON.stringify({ n })]), ['put', 'secret', '{"n":7}', 'pair']]));
    await checkReadSets(network);
    await checkConflicts(network);
    await checkEmptyPages(network);
  }));
