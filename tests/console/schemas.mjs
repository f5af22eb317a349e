// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Real answers of every method fit the schemas of the OpenAPI document: they have no member that it lacks, and it has none that
// they never have.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { accounts, ethers, transfer, until } from '../e2e/harness/chain.mjs';
import { api, ask, compile, deploy, walletAt, withChain } from './nodes.mjs';
import { withProviders } from './sign-in/setup.mjs';
import { ldapPassword } from './sign-in/slapd.mjs';

const SOURCE = 'contract Bell { event Rung(address indexed by); function ring() external { emit Rung(msg.sender); } function crack() external pure { revert("no"); } }';
// (module (memory (export "memory") 1) (func (export "user_entrypoint") (param i32) (result i32) (i32.const 0)))
const SMALLEST_MODULE = '0x0061736d0100000001060160017f017f030201000503010001071c02066d656d6f727902000f757365725f656e747279706f696e7400000a0601040041000b';
const typeOf = value => (value === null ? 'null' : Array.isArray(value) ? 'array' : Number.isInteger(value) ? 'integer' : typeof value);
const answerOf = response => response.content['application/json'].schema;
let document, url;
const called = new Set(), seen = new Set();

// What is wrong with a value, as a list of texts.
function misfits(value, schema, path) {
  if (schema.$ref) return misfits(value, document.components.schemas[schema.$ref.split('/').at(-1)], path);
  const wrong = [`${path} is ${JSON.stringify(value)}, and not ${JSON.stringify(schema)}`], type = typeOf(value);
  if (schema.anyOf) return schema.anyOf.some(one => !misfits(value, one, path).length) ? [] : wrong;
  if (!schema.type) return [];
  if (type !== schema.type && !(type === 'integer' && schema.type === 'number')) return wrong;
  if (type === 'array') return value.flatMap(item => misfits(item, schema.items, `${path}[]`));
  if (type !== 'object') return (schema.enum?.includes(value) ?? true) && new RegExp(schema.pattern ?? '').test(value) ? [] : wrong;
  return [...(schema.required ?? []).filter(name => !(name in value)).map(name => `${path}.${name} is missing`), ...Object.entries(value).flatMap(([name, member]) => {
    const described = schema.properties?.[name] ?? schema.additionalProperties;
    seen.add(described);
    return described ? misfits(member, described, `${path}.${name}`) : [`${path}.${name} is not in the schema`];
  })];
}

function neverSeen(part, path) {
  const own = Object.entries(part.properties ?? {}).filter(([, member]) => !seen.has(member)).map(([name]) => `${path}.${name}`);
  return [...own, ...[part.items ?? [], Object.values(part.properties ?? {})].flat().flatMap(inner => neverSeen(inner, path))];
}

async function call(method, given, headers) {
  const answer = await api(url, method, given, headers);
  assert.deepEqual(misfits(answer, answerOf(document.paths[`/api/v1/${method}`].post.responses[200]), method), []);
  called.add(method);
  return answer;
}

async function useUsers() {
  const password = 'rye and salt', logIn = async secret => ({ authorization: `Bearer ${(await call('login', { name: 'dora', password: secret })).token}` });
  await call('save-user', { name: 'dora', role: 'viewer', password });
  await call('change-password', { password, new_password: `${password}!` }, await logIn(password));
  const dora = await logIn(`${password}!`);
  await call('logout', {}, dora);
  for (const headers of [dora, {}]) await call('session', {}, headers);
  await call('users');
  await call('remove-user', { name: 'dora' });
  for (const count of [1, 1000]) for (const method of ['audit', 'audit-search']) await call(method, { count });
  await call('audit-verify');
  await call('audit-acknowledge', { reason: 'nothing was lost' });
}

async function useProviders(chain, { oidc }) {
  chain.start();
  url = chain.console(0);
  const { ticket, url: address } = await call('login-oidc-start');
  await call('login-oidc', { ticket, ...await oidc.authorise(address, 'olga') });
  const { token } = await call('login-ldap', { name: 'ada', password: ldapPassword('ada') });
  await call('session', {}, { authorization: `Bearer ${token}` });
  await call('external-users');
  await call('end-sessions', { name: 'ldap:ada' });
}

async function useChain(chain) {
  const { Bell } = compile(SOURCE), wallet = walletAt(chain.web3(0)), bell = await deploy(wallet, Bell), address = bell.at;
  const { hash } = await (await bell.ring()).wait();
  await until('the index has it', 30_000, async () => (await call('transactions', { address, only: 'events' })).items.length);
  const payment = await (await wallet.sendTransaction({ to: `0x${'5a'.repeat(20)}`, value: 1 })).wait();
  await call('transaction', { hash: payment.hash });
  await call('transactions', { address: wallet.address });
  await call('save-contract', { address, abi: Bell.abi, source: SOURCE });
  await call('set-label', { address, label: 'Bell' });
  assert.equal((await call('abi-entries', { type: 'event' })).length, 1);
  const delegation = await wallet.sendTransaction({ type: 4, to: wallet.address, authorizationList: [await accounts[9].authorize({ address, nonce: 0, chainId: 0 })] });
  await call('transaction', { hash: delegation.hash });
  await delegation.wait();
  for (const one of [hash, bell.deploymentTransaction().hash]) for (const method of ['transaction', 'trace']) await call(method, { hash: one });
  for (const one of [address, wallet.address]) for (const method of ['account', 'contract']) await call(method, { address: one });
  for (const count of [1, 1000]) for (const method of ['blocks', 'transactions', 'contracts']) await call(method, { count });
  for (const number of [0, 1]) await call('block', { number });
  for (const text of [hash, '1', 'bell', '/apps', 'node0']) assert((await call('search', { text })).length, text);
  await call('check-wasm', { module: SMALLEST_MODULE });
  await call('web3', { method: 'eth_chainId' });
  await call('web3/eth_call', { params: [{ to: address, data: bell.interface.encodeFunctionData('crack') }] });
  assert.equal((await call('quorum', { weight: 7 })).quorum, 5);
  await call('save-source', { name: 'Bell.sol', text: SOURCE });
  for (const method of ['labels', 'sources', 'network', 'logs', 'rebuild-index']) await call(method);
  for (const method of ['source', 'remove-source']) await call(method, { name: 'Bell.sol' });
  await call('amop-listen', { topic: 'rye' });
  for (const all of [false, true]) await call('amop-publish', { topic: 'rye', text: '100 t', all });
  await call('amop-listen', { topic: 'rye', stop: true });
}

async function useToken(chain) {
  const content = 'contract Coin { event Transfer(address indexed, address indexed, uint); event PaymentReference(string); constructor() { emit Transfer(address(0), msg.sender, 5); emit PaymentReference("A1"); emit PaymentReference("A1"); } }';
  const wallet = walletAt(chain.web3(0)), [compiler] = await call('compilers'), input = { language: 'Solidity', sources: { coin: { content } } };
  const { at: address } = await deploy(wallet, (await call('compile', { compiler, input, path: 'coin' })).contracts.coin.Coin);
  await call('verify-contract', { address, compiler, input, name: 'Coin' });
  for (const method of ['verified-source', 'contract', 'tokens', 'holders']) await call(method, { address });
  for (const method of ['verified-source', 'holdings']) await call(method, { address: wallet.address });
  for (const count of [1, 25]) await call('payments', { reference: 'A1', count });
  const coin = new ethers.Contract(address, ['function transferWithReference(address, uint256, string)'], wallet);
  const failed = await coin.transferWithReference(wallet.address, 5, 'A1', { gasLimit: 100_000 });
  await assert.rejects(failed.wait());
  await call('payments', { reference: 'A1', source: 'transactions' });
  await call('transaction', { hash: failed.hash });
  await call('transactions', { address });
  await call('remove-verification', { address });
  assert.equal(await call('verified-source', { address }), null);
}

async function useExports() {
  await call('save-exporter', { name: 'books', url });
  await call('exporters');
  await call('remove-exporter', { name: 'books' });
  const upload = { name: 'bank.csv', file: Buffer.from('Id,Amount\nA1,5\n').toString('hex') };
  await call('reconcile-preview', upload);
  await call('reconcile-tables');
  await call('reconcile', { ...upload, rules: [['field.id', 'file', 'Id'], ['field.id', 'chain', 'transaction_hash'], ['match.id', 'keys', 'id']] });
}

async function useTasks() {
  await call('tasks');
  await call('task-command', { name: 'backup' });
  const job = await call('start-task', { name: 'backup', confirm: true });
  for (const method of ['cancel-task', 'task-job']) await call(method, job);
  await call('task-jobs');
}

async function useAlerts() {
  const hook = createServer((_, response) => response.end()).unref();
  await once(hook.listen(0, '127.0.0.1'), 'listening');
  await call('save-receiver', { name: 'night', kind: 'webhook', url: `http://127.0.0.1:${hook.address().port}` });
  await call('test-receiver', { name: 'night' });
  await call('receivers');
  await call('remove-receiver', { name: 'night' });
  hook.close();
  await until('the metric is known', 30_000, () => call('save-rule', { name: 'always', metric: 'hanse_peers', comparison: 'below', threshold: 9.5 }));
  await until('the rule applies', 30_000, async () => (await call('alerts')).items.some(one => one.kind === 'rule'));
  await until('there is a sample', 30_000, async () => (await call('samples')).items.length);
  await until('there is an hourly sample', 30_000, async () => (await call('samples', { seconds: 30 * 86_400 })).items.length);
  for (const method of ['status', 'rules']) await call(method);
  await call('remove-rule', { name: 'always' });
}

// Without its second sealer the chain decides nothing.
async function useStandstill(chain) {
  await call('change-group', { name: 'trade', action: 'stop', force: true });
  chain.run('chain', 'stop', chain.node(1));
  await call('transaction', await call('send', { transaction: await transfer(accounts[1], 0, accounts[2].address) }));
  await call('status');
  await call('groups');
  writeFileSync(join(chain.node(0), 'groups/trade/status'), 'stoped');
  await call('groups');
  writeFileSync(join(chain.node(0), 'groups/trade/status'), 'stopped');
}

// The committee has two governors, and one vote.
async function useCommittee(chain) {
  chain.start();
  url = chain.console(0);
  await chain.jsonLater('group', 'new', chain.node(0), 'trade');
  await call('groups');
}

async function useSite(chain) {
  chain.start();
  url = `http://127.0.0.1:${chain.processes().find(one => one.role === 'node').console}`;
  await call('site');
  assert.deepEqual((await call('audit-verify', { process: 'rpc0' })).processes, ['rpc0']);
  assert.deepEqual((await call('audit-search', { process: 'rpc0' })).items, []);
  assert.equal((await ask(url, 'audit-search', { process: '..' })).status, 404);
  chain.run('chain', 'stop', join(chain.node(0), 'rpc0'));
  await call('site');
}

export async function run() {
  await withChain({ nodes: 2, args: ['--console', 'admin', '--group', 'group0', '--group', 'trade'] }, async chain => {
    chain.start();
    url = chain.console(0);
    document = await api(url, 'openapi.json');
    await call('openapi.json');
    assert.equal(document.paths['/api/v1/blocks'].get.parameters.find(one => one.name === 'count').schema.maximum, 1000);
    assert.deepEqual(misfits((await ask(url, 'block')).answer, answerOf(document.components.responses.Error), 'an error'), []);
    for (const use of [useUsers, useChain, useToken, useExports, useTasks, useAlerts, useStandstill]) await use(chain);
  });
  await withChain({ nodes: 1, args: ['--console', 'admin'] }, chain => withProviders(chain, providers => useProviders(chain, providers)));
  await withChain({ nodes: 2, funded: false, args: ['--console', 'admin'] }, useCommittee);
  await withChain({ nodes: 1, form: 'pro', args: ['--console', 'admin', '--rpcs', '1', '--gateways', '1'] }, useSite);
  const methods = Object.keys(document.paths).map(path => path.slice('/api/v1/'.length)).filter(name => !name.startsWith('web3/'));
  assert.deepEqual(methods.filter(name => !called.has(name)), [], 'methods that this test does not call');
  const schemas = [...Object.entries(document.components.schemas), ...methods.map(name => [name, answerOf(document.paths[`/api/v1/${name}`].post.responses[200])])];
  assert.deepEqual(schemas.flatMap(([name, schema]) => neverSeen(schema, name)), [], 'members that no answer had');
}
