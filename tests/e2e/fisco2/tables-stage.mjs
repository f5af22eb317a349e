// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Java SDK's services for the built-in contracts, and a compiled table contract.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildJava } from '../../conformance/fisco2/clients.mjs';
import { accept, ethers, root, until } from '../harness/chain.mjs';
import { peerOf, sdkDirectory, startChain, withDriver } from './context.mjs';

const kTableExists = -50001, kNoPermission = -50000, kVersionExists = -51200;
const kPermissionDenied = 25;

// Returns a function that calls a method of the service. A RetCode becomes its number.
const serviceOf = (connection, service) => async (method, ...args) => {
  const result = await connection('service', { service, method, args });
  return result?.code ?? result;
};
const entry = fieldNameToValue => ({ fieldNameToValue });
const where = conditions => ({ conditions });

async function checkCrud(owner) {
  const crud = serviceOf(owner, 'crud.TableCRUDService');
  assert.equal(await crud('createTable', 'grain', 'farm', ['kind', 'tons']), 0);
  assert.equal(await crud('createTable', 'grain', 'farm', ['kind']), kTableExists);
  assert.deepEqual(await crud('desc', 'grain'), [{ key_field: 'farm', value_field: 'kind,tons' }]);
  const rye = { farm: 'north', kind: 'rye', tons: '9' }, oats = { farm: 'north', kind: 'oats', tons: '10' };
  for (const { farm, ...values } of [rye, oats]) assert.equal(await crud('insert', 'grain', farm, entry(values)), 1);
  assert.deepEqual(await crud('select', 'grain', 'north', null), [rye, oats]);
  assert.deepEqual(await crud('select', 'grain', 'north', where({ tons: { gt: '9' } })), [oats]);
  assert.deepEqual(await crud('select', 'grain', 'north', where({ limit: { limit: '1,1' } })), [oats]);
  assert.equal(await crud('update', 'grain', 'north', entry({ tons: '3' }), null), 2);
  assert.equal(await crud('remove', 'grain', 'north', where({ kind: { eq: 'rye' } })), 1);
  assert.deepEqual(await crud('select', 'grain', 'north', null), [{ ...oats, tons: '3' }]);
  assert.deepEqual(await crud('select', 'grain', 'south', null), []);
  await assert.rejects(crud('select', 'missing', 'north', null), /ContractException/);
}

// Returns the contract's address.
async function checkTableContract(owner, version) {
  const read = extension => readFileSync(join(root, 'tests/conformance/fisco2/contracts', version, `Inventory.${extension}`), 'utf8').trim();
  const coder = new ethers.Interface(read('abi'));
  const { contractAddress: to } = await owner('send', { data: read('bin') });
  const run = (command, name, ...args) => owner(command, { to, data: coder.encodeFunctionData(name, args) });
  for (const [item, quantity] of [['rye', 5], ['oats', -2]]) assert.equal(Number((await run('send', 'add', version, item, quantity)).output), 1);
  assert.equal((await run('send', 'addAndRevert', version, 'barley')).status, '0x16');
  const [items, quantities] = coder.decodeFunctionResult('list', (await run('call', 'list', version)).output);
  assert.deepEqual([[...items].map(ethers.decodeBytes32String), [...quantities]], [['rye', 'oats'], [5n, -2n]]);
  const rows = await serviceOf(owner, 'crud.TableCRUDService')('select', 'inventory', version, null);
  assert.deepEqual(rows.map(row => row.quantity), ['5', '-2']);
  return to;
}

async function checkCns(owner, address) {
  const cns = serviceOf(owner, 'cns.CnsService');
  const registered = { name: 'Inventory', version: '1.0', address, abi: '[]' };
  assert.equal(await cns('registerCNS', ...Object.values(registered)), 1);
  assert.equal(await cns('registerCNS', ...Object.values(registered)), kVersionExists);
  assert.deepEqual(await cns('selectByName', 'Inventory'), [registered]);
  assert.deepEqual(await cns('selectByNameAndVersion', 'Inventory', '1.0'), [registered]);
  assert.deepEqual(await cns('selectByName', 'Missing'), []);
  assert.equal(await cns('getContractAddress', 'Inventory', '1.0'), address);
}

async function checkPermissions(owner, stranger) {
  const permission = serviceOf(owner, 'permission.PermissionService');
  const address = await owner('address');
  const insert = connection => serviceOf(connection, 'crud.TableCRUDService')('insert', 'grain', 'south', entry({ kind: 'rye' }));
  assert.equal(await permission('grantPermission', 'grain', address), 1);
  assert.deepEqual((await permission('queryPermissionByTableName', 'grain')).map(writer => writer.address), [address]);
  assert.equal(await insert(stranger), kNoPermission);
  assert.equal(await insert(owner), 1);
  assert.equal(await permission('revokePermission', 'grain', address), 1);
  assert.equal(await insert(stranger), 1);

  assert.equal(await permission('grantDeployAndCreateManager', address), 1);
  assert.equal(Number((await stranger('send', { data: '0x00' })).status), kPermissionDenied);
  assert.equal(Number((await owner('send', { data: '0x00' })).status), 0);
  await assert.rejects(permission('grantWrite', address, address), /ContractException/);
}

async function checkGovernance(owner) {
  const read = (method, ...args) => owner('client', { method, args });
  const config = serviceOf(owner, 'sysconfig.SystemConfigService');
  assert.equal(await config('setValueByKey', 'tx_count_limit', '777'), 1);
  await until('the setting applies', 10_000, async () => await read('getSystemConfigByKey', 'tx_count_limit') === '777');
  assert.equal(await config('setValueByKey', 'tx_count_limit', '0'), -51300);

  const consensus = serviceOf(owner, 'consensus.ConsensusService');
  const [sealers, self] = [await read('getSealerList'), (await read('getSyncStatus')).nodeId];
  const node = sealers.find(id => id !== self);
  const expectCounts = (...counts) => until(`sealers and observers are ${counts}`, 20_000, async () =>
    String([(await read('getSealerList')).length, (await read('getObserverList')).length]) === String(counts));
  assert.equal(await consensus('addObserver', node), 1);
  await expectCounts(3, 1);
  assert.equal(await consensus('addSealer', node), 1);
  await expectCounts(4, 0);
  assert.equal(await consensus('removeNode', node), 1);
  await expectCounts(3, 0);
}

export const tablesStage = name => accept(name, { funded: false, args: ['--fisco2', '--open'] }, async chain => {
  const command = buildJava('java-sdk');
  await startChain(chain);
  await withDriver(chain, command, async driver => {
    const owner = await driver.connect(peerOf(chain, 0), sdkDirectory(chain));
    const stranger = await driver.connect(peerOf(chain, 1), sdkDirectory(chain));
    await checkCrud(owner);
    await checkTableContract(owner, '0.4.25');
    await checkCns(owner, await checkTableContract(owner, '0.6.10'));
    await checkPermissions(owner, stranger);
    await chain.agree();
    await checkGovernance(owner);
  });
});
