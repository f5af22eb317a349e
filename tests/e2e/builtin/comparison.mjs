// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One scenario that must give the same results, return codes and revert messages on a node and with the mocks.
import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import { ethers } from '../harness/chain.mjs';
import { sender } from './client.mjs';
import { abiOf, addresses } from './project.mjs';

export const kComparedTypes = ['ITableManager', 'ITable', 'IKVTable', 'IBfs', 'ICast'];

const kCreate = 'createTable(string,(uint8,string,string[]))';
const kConditions = '(uint8,string,string)[]';
const kKeyConditions = '(uint8,string)[]';
const kLimit = '(uint32,uint32)';
const kChanges = '(string,string)[]';
const kSelect = `select(${kConditions},${kLimit})`;
const kAll = [0, 500];
const [GT, GE, LT, LE, EQ, NE, STARTS_WITH, ENDS_WITH, CONTAINS] = Array(9).keys();
const long = size => 'a'.repeat(size);

async function createTables(manager) {
  assert.deepEqual(await manager(kCreate, 'numbers', [1, ' id ', ['name', '\tcity']]), [0n]);
  await manager('createTable(string,(string,string[]))', '/texts', ['id', ['name', 'city']]);
  await manager('createKVTable', '/tables/app/settings', 'key', ' value');
  for (const name of ['numbers', 'app', 'numbers/below', '', 'a//b', 'a-b', long(42), long(43), 'a/b/c/d/e/f']) {
    await manager(kCreate, name, [0, 'id', ['v']]);
  }
  const wide = Array.from({ length: 16 }, (_, i) => `${i}`.padEnd(64, 'c'));
  for (const columns of [[], [''], ['_a'], ['a b'], ['a', 'a'], [long(65)], wide, ['id', '$@_']]) {
    await manager(kCreate, 'columns', [0, 'id', columns]);
  }
  await manager('createKVTable', 'long', long(65), 'value');
  for (const name of ['numbers', 'texts', 'app/settings', 'missing']) {
    await manager('desc', name);
    await manager('descWithKeyOrder', name);
  }
  for (const name of ['missing', 'app', '..']) await manager('openTable', name);
}

async function fillAndQuery(table) {
  const keys = ['10', '9', '-3', '100', '0', '9', '', '09', '+1', '-0', '-', '汉', `${-(2n ** 63n)}`, `${2n ** 63n}`, long(255), long(256)];
  for (const [i, key] of keys.entries()) {
    await table('insert', [key, [`name${i}`, ['Riga', 'Bergen', ''][i % 3]]]);
    await table('select(string)', key);
  }
  await table('insert', ['1', ['too few']]);
  for (const op of [GT, GE, LT, LE, EQ, NE, STARTS_WITH, ENDS_WITH, CONTAINS]) {
    for (const operands of [['id', '10'], ['id', '0'], ['id', 'x'], ['city', 'Riga'], ['city', 'g'], ['city', '']]) {
      await table(kSelect, [[op, ...operands]], kAll);
    }
    await table(`count(${kConditions})`, [[NE, 'city', ''], [op, 'id', '9']]);
    await table(`select(${kKeyConditions},${kLimit})`, [[op, '10']], kAll);
    await table(`count(${kKeyConditions})`, [[op, '9']]);
  }
  for (const limit of [[0, 0], [1, 2], [50, 1], [0, 501], [2 ** 32 - 1, 1]]) await table(kSelect, [[NE, 'name', '']], limit);
  for (const conditions of [[], [[EQ, 'missing', '']]]) await table(kSelect, conditions, kAll);
}

async function changeRows(table) {
  const change = async (...args) => {
    await table(...args);
    const [rows] = await table(kSelect, [[NE, 'name', '']], kAll);
    assert.ok(rows.length > 0);
  };
  for (const [key, column] of [['9', 'note'], ['77', 'note'], ['9', 'id'], ['77', 'missing']]) {
    await change(`update(string,${kChanges})`, key, [[column, 'first'], [column, 'second']]);
  }
  await change(`update(${kConditions},${kLimit},${kChanges})`, [[EQ, 'city', 'Riga']], [1, 2], [['city', 'Visby']]);
  await change(`update(${kKeyConditions},${kLimit},${kChanges})`, [[LT, '10']], kAll, [['note', 'low']]);
  await change('remove(string)', '9');
  await change('remove(string)', '9');
  await change('insert', ['9', ['again', '', '']]);
  await change(`remove(${kConditions},${kLimit})`, [[EQ, 'city', 'Visby']], kAll);
  await change(`remove(${kKeyConditions},${kLimit})`, [[GE, '-3']], [1, 1]);
}

async function useFiles(bfs, probe) {
  const link = (...args) => bfs(`link(${args.map(() => 'string')})`, ...args);
  assert.deepEqual(await bfs('readlink', '/apps/probe/1'), [ethers.getAddress(probe)]);
  const paths = ['/apps//z/y/', '/apps/z', '/usr/a-#@.', '/', '/sys', '/sys/bfs', '/sys/x', '/other', '/shards/a', '', 'apps',
    '/apps/..', '/apps/1/2/3/4/5', '/apps/1/2/3/4/5/6', `/usr/${long(123)}`, `/usr/${long(124)}`, '/apps/probe/1/a/b'];
  for (const path of paths) await bfs('mkdir', path);
  for (const type of ['link', 'link', 'contract', 'socket']) await bfs('touch', '/apps/empty', type);
  await bfs('touch', '/usr/code', 'contract');
  for (const path of ['/apps/empty', '/apps/probe/1', '/usr/code', '?']) await bfs('setWriter', path, probe, true);
  await link('probe', '1', probe, '');
  await bfs('list(string)', '/apps/empty');
  for (const target of [probe, `0X${probe.slice(2)}`, sender, addresses.CAST, '0x12', '']) {
    await link(' shop ', 'v1', target, '[]');
    await link('alias', target, target);
  }
  for (const names of [['a/b', '1'], ['a', ' '], ['z', 'y'], ['alias', '1']]) await link(...names, probe, '');
  for (const path of ['/apps/empty', '/usr/x', '/shards/x', 'z', '', '?']) await link(path, probe, '');
  const [, systemLinks] = await bfs('list(string)', '/sys');
  paths.push(...systemLinks.map(([name]) => `/sys/${name}`));
  for (const path of [...paths, '/apps', '/usr', '/tables', '/apps/alias', '/apps/shop/v1', '/apps/empty', '/usr/code']) {
    await bfs('list(string)', path);
    await bfs('readlink', path);
  }
  for (const path of ['/apps', '/sys', '/apps/alias', '/missing']) {
    for (const page of [[0, 0], [1, 2], [ethers.MaxUint256, ethers.MaxUint256]]) await bfs('list(string,uint256,uint256)', path, ...page);
  }
  await bfs('initBfs');
  await bfs('fixBfs', 1);
  await bfs('rebuildBfs', 1, 2);
}

async function convert(cast) {
  const limits = [63n, 255n, 256n].flatMap(bits => [2n ** bits - 1n, 2n ** bits, -(2n ** bits), -(2n ** bits) - 1n]);
  const texts = ['', '-', '-0', '007', '+1', ' 1', '1.5', '0x', '0xfF', '-0x10', '0X1', '0x0x1', `0x${'0'.repeat(65)}`, sender, sender.slice(2)];
  for (const text of [...texts, ...limits.map(String)]) {
    for (const type of ['S256', 'S64', 'U256', 'Addr', 'Bytes32']) await cast(`stringTo${type}`, text);
  }
  await cast('s256ToString', ethers.MinInt256);
  await cast('s64ToString', -5);
  await cast('u256ToString', ethers.MaxUint256);
  await cast('addrToString', sender);
  await cast('bytes32ToString', ethers.encodeBytes32String('short'));
}

export async function compareWithMocks(node, mocks, probe) {
  const untested = new Set(kComparedTypes.flatMap(type => abiOf(type).fragments.map(fragment => `${type}.${fragment.format()}`)));
  const both = (type, nodeAddress, mockAddress = nodeAddress) => async (name, ...args) => {
    const [real, mocked] = await Promise.all([node.execute(type, nodeAddress, name, args), mocks.execute(type, mockAddress, name, args)]);
    // CastMock has its own revert data.
    const comparable = result => (type === 'ICast' ? result.values : result);
    assert.deepEqual(comparable(mocked), comparable(real), inspect({ type, name, args, real, mocked }, { depth: 5 }));
    if (real.values) untested.delete(`${type}.${abiOf(type).getFunction(name).format()}`);
    return real.values;
  };
  const open = async (type, name) => {
    const find = async client => (await client.call('ITableManager', addresses.TABLE_MANAGER, 'openTable', [name])).values[0];
    return both(type, await find(node), await find(mocks));
  };

  const manager = both('ITableManager', addresses.TABLE_MANAGER);
  await createTables(manager);
  for (const name of ['numbers', 'texts']) {
    const table = await open('ITable', name);
    await fillAndQuery(table);
    for (const columns of [['id'], ['new', 'city'], ['a', 'a'], ['_a'], [' note']]) await manager('appendColumns', name, columns);
    await changeRows(table);
  }
  for (const name of ['missing', 'app/settings']) await manager('appendColumns', name, ['note']);
  for (const table of [await open('IKVTable', 'app/settings'), await open('IKVTable', 'texts'), both('IKVTable', addresses.KV_TABLE_CODE)]) {
    for (const [key, value] of [['a', 'one'], ['a', ''], ['', 'x'], [long(256), 'x']]) {
      await table('set', key, value);
      await table('get', key);
    }
  }
  for (const table of [await open('ITable', 'app/settings'), both('ITable', addresses.TABLE_CODE)]) await table('select(string)', 'a');
  await useFiles(both('IBfs', addresses.BFS), probe);
  await convert(both('ICast', addresses.CAST));
  await both('ICrypto', addresses.CRYPTO)('keccak256Hash', '0x0102');
  assert.deepEqual([...untested], []);
}
