// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Exports a Fabric channel to each sink, and compares the tables with what the chaincode wrote.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { acceptChannel, load } from '../fabric/channel.mjs';
import { withProbe } from '../fabric/probed.mjs';
import { until } from '../harness/chain.mjs';

const { chaincodePolicy, collections, or } = await load('wire/policies.mjs');

const kMembers = or('Org1MSP.member', 'Org2MSP.member');
const kDefinition = { validationParameter: chaincodePolicy(kMembers), collections: collections({ name: 'secret', members: kMembers }) };
// The keys collide under MariaDB's collations. The values of kNotJson are JSON that a database rejects or changes.
const kJson = { a: '{"size":\n 5}', A: '[1.5e20, "\\ud83d\\ude00"]', 'a ': '-1', "'; DROP TABLE writes; --": '"=1+1"' };
const kNotJson = { nul: '"\\u0000"', half: '"\\ud800"', huge: '1e200000', twice: '{"a":1,"a":2}', '\0owner\0tom\0': '\0',
  deep: '['.repeat(40) + ']'.repeat(40) };

const textOf = hex => Buffer.from(hex.slice(2), 'hex').toString();
const write = (network, ...operations) => network.transact(network.propose(operations));
const probeRows = async (exported, table) => (await exported.rows(table)).filter(row => row.chaincode === 'probe');
const entriesOf = rows => Object.fromEntries(rows.map(row => [textOf(row.key_bytes), textOf(row.value_bytes)]));

function sourceOf({ dir, peers }, mspId = 'Org1MSP') {
  const user = join(dir, 'organizations/peerOrganizations/org1.example.com/users/User1@org1.example.com');
  return ['channel = mychannel', `peer = ${peers[0].address}`, `msp_id = ${mspId}`, `msp_directory = ${user}/msp`, `tls_ca = ${user}/tls/ca.crt`];
}

async function writeHistory(network) {
  await write(network, ['put', 'a', 'old'], ['put', 'gone', '1'], ['put', 'purged', '1', 'secret']);
  const stale = network.propose([['get', 'a'], ['put', 'invalid', '1']]);
  const endorsed = await network.prepare(0, stale);
  await write(network, ...Object.entries({ ...kJson, ...kNotJson }).map(entry => ['put', ...entry]), ['put', 'price', '7', 'secret']);
  assert.equal((await network.send(0, stale, endorsed)).code, 'MVCC_READ_CONFLICT');
  await write(network, ['delete', 'gone'], ['purge', 'purged', 'secret'], ['event', 'Paid', '{"id":"P1","amount":12.5}']);
}

async function checkTables(exported, sink) {
  await exported.catchUp();
  const transactions = await probeRows(exported, 'transactions');
  assert.deepEqual(transactions.map(row => row.validation_code).sort(), ['MVCC_READ_CONFLICT', 'VALID', 'VALID', 'VALID']);
  assert.equal(transactions[0].creator_name, 'User1@org1.example.com');
  assert.deepEqual((await probeRows(exported, 'events')).map(row => JSON.parse(row.payload)), [{ id: 'P1', amount: 12.5 }]);
  const state = await probeRows(exported, 'world_state');
  assert.deepEqual(entriesOf(state), { ...kJson, ...kNotJson });
  for (const row of state) assert.deepEqual(JSON.parse(row.value), JSON.parse(kJson[row.key] ?? null));
  assert.deepEqual(JSON.parse(state.find(row => row.object_type === 'owner').attributes), ['tom']);

  exported.configure({ mapping: ['[tables]', 'private_state = true'] });
  await exported.catchUp();
  assert.deepEqual(entriesOf(await probeRows(exported, 'private_state')), { price: '7' });
  assert.equal((await probeRows(exported, 'writes')).length, state.length + 3);
  const { verdict, unchecked_tables: unchecked } = await exported.report('verify');
  assert.equal(verdict, 'incomplete');
  if (sink === 'webhook') return;
  const hasChangeLog = ['kafka', 'parquet', 'csv'].includes(sink);
  assert.deepEqual(unchecked.map(({ table }) => table), hasChangeLog ? ['private_state', 'world_state'] : ['private_state']);
  await exported.json('verify', '--from-block', '0');
}

async function checkFollowing(exported, chain, network) {
  await exported.catchUp();
  const running = exported.start();
  const arrives = key => until(`${key} is exported`, 60_000, async () => key in entriesOf(await probeRows(exported, 'world_state')));
  await write(network, ['put', 'live', '1']);
  await arrives('live');
  chain.stop();
  chain.start();
  await until('the channel accepts transactions', 60_000, () => write(network, ['put', 'restarted', '1']));
  await arrives('restarted');
  assert.equal((await running.stop()).status, 0, running.stderr);
}

export default function (context) {
  return acceptChannel('export-channel', {}, (chain, descriptor) => withProbe(descriptor, { definition: kDefinition }, async network => {
    const source = sourceOf(descriptor);
    await writeHistory(network);
    for (const sink of context.sinks) await checkTables(await context.newExport(sink, { source }), sink);
    await checkFollowing(await context.newExport('sqlite', { source }), chain, network);
    const stranger = await context.newExport('sqlite', { source: sourceOf(descriptor, 'Org2MSP') });
    assert.match((await stranger.command('run')).stderr, /denied access to channel mychannel/);
  }));
}
