#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rich queries on a Fabric channel, compared with a real CouchDB. Each seed generates documents, indexes, queries and page sizes.
//   --seed 1 --seeds 20 --queries 500   the first seed, the number of seeds, and the queries per seed
// COUCHDB_PREFIX names a conda environment with CouchDB. The default is the one that ./dev installs.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { option } from './harness/chain.mjs';
import { Generator } from './couchdb/generate.mjs';
import { CouchDb, isInstalled } from './couchdb/server.mjs';
import { acceptChannel, load } from './fabric/channel.mjs';
import { withProbe } from './fabric/probed.mjs';
import { skipScript } from './harness/runner.mjs';

if (!isInstalled()) await skipScript('CouchDB is not installed; `./dev setup test --all` installs it if micromamba is present');

const { define, install } = await load('wire/lifecycle.mjs');
const { payloadOf } = await load('wire/network.mjs');
const { chaincodePackage } = await load('wire/packages.mjs');
const { Probe } = await load('chaincode/probe.mjs');

const kAllRows = 1000, kPagesMax = 5, kBatchSize = 50;
const kNoReference = {
  no_usable_index: 'sorted without an index, which only Hanse can',
  invalid_selector: 'without a field name, which only Hanse accepts',
  unknown_error: 'crashed CouchDB, whose planner fails on some operands such as null in a list',
};

const counts = {};
const count = outcome => { counts[outcome] = (counts[outcome] ?? 0) + 1; };

function rowOf(document) {
  const fields = Object.entries(document).filter(([name]) => name !== '_id' && name !== '_rev');
  return [document._id, document._attachments ? 'not JSON' : Object.fromEntries(fields)];
}

// Throws if the results differ. Returns the kind of result.
function compare({ pageSize, ours, theirs }, actual, expected) {
  if (expected.error) {
    if (expected.error === 'unknown_error') assert.equal(expected.reason, 'function_clause');
    assert.equal(Boolean(actual.error), !(expected.error in kNoReference), JSON.stringify({ expected, actual }));
    return kNoReference[expected.error] ?? 'rejected by both';
  }
  assert.deepEqual(actual.rows?.map(([key]) => key) ?? actual, expected.docs.map(({ _id }) => _id));
  assert.deepEqual(actual.rows, expected.docs.map(rowOf));
  if (pageSize) {
    const next = expected.bookmark ?? 'nil'; // CouchDB omits it for contradictory bounds
    assert.equal(actual.fetched, expected.docs.length);
    assert.equal(actual.bookmark === 'nil', next === 'nil', 'only one of the bookmarks is nil');
    assert.equal(actual.bookmark === ours, next === theirs, 'only one of the bookmarks advanced');
  }
  if (ours) return 'further pages';
  return expected.docs.length > 0 ? 'with rows' : 'without rows';
}

// One chaincode and one CouchDB database with the same contents.
class Comparison {
  constructor(network, couch, seed) {
    Object.assign(this, { network, couch, name: `seed${seed}`, generator: new Generator(seed) });
  }

  async write(writes) {
    const operations = writes.map(([key, value]) => (value === null ? ['delete', key] : ['put', key, typeof value === 'string' ? value : JSON.stringify(value)]));
    await this.network.transact(this.network.propose(operations, { chaincode: this.name }));
    await this.couch.write(this.name, writes);
  }

  // The indexes are built over existing documents, and must then follow updates and deletions.
  async prepare(probe) {
    const { network, name, generator } = this, documents = generator.documents(60);
    const files = Object.fromEntries(generator.indexes.map((index, i) => [`META-INF/statedb/couchdb/indexes/${i}.json`, JSON.stringify(index)]));
    probe.package = chaincodePackage(name, { ...files, 'connection.json': JSON.stringify({ address: probe.address }) });
    await this.couch.create(name, generator.indexes);
    await define(network, { name }, network.probe.package.id);
    await this.write(documents);
    await install(network, probe.package);
    await define(network, { name, sequence: 2 }, probe.package.id);
    await this.write([...new Map([...generator.documents(40), ...documents.slice(0, 5).map(([key]) => [key, null])])]);
  }

  // A step is {query, pageSize, ours, theirs}: one page, with the bookmark of each side. Without a size it reads all rows.
  // Returns the steps for the following pages.
  async runSteps(steps) {
    const { network, name, generator } = this, following = [];
    const operations = steps.map(({ query, pageSize, ours: bookmark }) =>
      (generator.chance(0.2) ? ['query', { ...query, bookmark }, { pageSize }] : ['query', query, { pageSize, bookmark }]));
    const results = JSON.parse(payloadOf(await generator.pick(network.peers).process(network.propose(operations, { chaincode: name }))));
    for (const [i, step] of steps.entries()) {
      const actual = results[i], expected = await this.couch.find(name, step.query, step.pageSize ?? kAllRows, step.theirs);
      try {
        count(compare(step, actual, expected));
        if (step.pageSize && expected.docs?.length > 0) following.push({ ...step, ours: actual.bookmark, theirs: expected.bookmark });
      } catch (error) {
        count('different');
        console.log(`${name}: ${JSON.stringify(step)}\nindexes: ${JSON.stringify(generator.indexes)}\n${error.message}`);
      }
    }
    return following;
  }

  async run(queryCount) {
    const { generator } = this, probe = await Probe.start(this.name);
    try {
      await this.prepare(probe);
      for (let done = 0; done < queryCount; done += kBatchSize) {
        let steps = generator.list(kBatchSize, kBatchSize, () => ({ query: generator.query(), pageSize: generator.chance(0.3) ? generator.pick([1, 3, 10]) : undefined }));
        for (let page = 0; page < kPagesMax; page++) steps = await this.runSteps(steps);
      }
    } finally { probe.stop(); }
  }
}

await acceptChannel('couchdb', { orderers: 1 }, async (chain, descriptor) => {
  const first = option('seed', 1), seeds = option('seeds', 20), queries = option('queries', 500);
  const couch = await new CouchDb().start(join(chain.dir, 'couchdb'));
  try {
    await withProbe(descriptor, {}, async network => {
      for (let seed = first; seed < first + seeds; seed++) await new Comparison(network, couch, seed).run(queries);
    });
  } finally { await couch.stop(); }
  console.log(counts);
  assert(!counts.different, 'some results differ from those of CouchDB');
  assert(counts['with rows'] > seeds * queries / 3, 'too few queries returned rows');
});
