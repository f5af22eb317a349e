// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The commands of `hanse export`, with SQLite.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, freePorts, rpc, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { signNative } from '../history/native.mjs';
import { Export } from './context.mjs';
import { deployEmitter, emitterAbi, emitterCode } from './emitter.mjs';

const kTimeoutMs = 60_000;
const kQuery = 'import json, sqlite3, sys; print(json.dumps(sqlite3.connect(sys.argv[1], isolation_level=None).execute(sys.argv[2]).fetchall()))';
const query = (target, sql) => JSON.parse(execFileSync('python3', ['-c', kQuery, join(target.directory, 'hanse.db'), sql], { encoding: 'utf8' })).flat();

async function assertFails(command, message) {
  const { status, stdout, stderr } = await command;
  assert.match(stdout + stderr, message);
  assert.equal(status, 1);
}

async function testDefaults(context, chain) {
  const target = new Export(context.makeDirectory('defaults'));
  const node = ['--rpc', chain.url];
  const empty = await target.report('status', ...node);
  assert.deepEqual([empty.exported_block, empty.verdict], [null, 'incomplete']);
  assert.match((await target.report('verify', ...node)).unchecked[0], /hanse\.db is empty/);
  assert.ok(!existsSync(join(target.directory, 'hanse.db')));
  await target.json('run', '--to-block', '1', ...node);
  const behind = await target.report('status', ...node);
  assert.deepEqual([behind.exported_block, behind.lag_blocks, behind.verdict], [1, 1, 'incomplete']);
  const current = await target.json('run', '--to-block', 'latest', '--rpc', chain.native, '--group', 'group0');
  assert.deepEqual([current.exported_block, current.lag_blocks, current.lag_seconds], [2, 0, 0]);
  assert.equal((await target.json('status', ...node)).verdict, 'passed');
  assert.deepEqual(query(target, 'SELECT amount FROM token_transfers'), Array(3).fill(String(ethers.MaxUint256)));
}

async function testInitAndVerify(context, chain, token) {
  const target = new Export(context.makeDirectory('init'));
  target.write('My Token.json', emitterAbi.formatJson());
  const init = address => target.command('init', '--rpc', chain.url, '--abi', `My Token.json=${address}`);
  await assertFails(init('0x123'), /0x123/);
  assert.equal((await init(token.address)).stderr, '');
  const config = readFileSync(target.config, 'utf8');
  await assertFails(init(accounts[1].address), /already exists/);
  assert.equal(readFileSync(target.config, 'utf8'), config);
  const { rows } = await target.catchUp();
  for (const options of [[], ['--all']]) assert.equal((await target.json('verify', ...options)).rows, rows);
  assert.deepEqual((await target.report('verify', '--sample', '1')).unchecked, ['2 of 3 blocks: not in the sample']);

  query(target, "UPDATE my_token_evt_transfer SET amount = '1' WHERE _log_index = 1");
  query(target, 'UPDATE logs SET log_index = 9 WHERE log_index = 2');
  const { status, stdout } = await target.command('verify', '-o', 'json');
  assert.equal(status, 1);
  assert.deepEqual(JSON.parse(stdout).differences, [
    { kind: 'extra', table: 'logs', key: 'block_number=2 log_index=9', columns: [] },
    { kind: 'missing', table: 'logs', key: 'block_number=2 log_index=2', columns: [] },
    { kind: 'changed', table: 'my_token_evt_transfer', key: '_block_number=2 _log_index=1', columns: ['amount'] },
  ]);
  await target.json('verify', '--to-block', '1');
}

async function testInitFromChain(context, chain) {
  for (const abi of [emitterAbi.formatJson(), '[{"type":"event","name":"Bad","inputs":[{"type":"uint7"}]}]']) {
    const { encoded } = signNative(accounts[2].signingKey, { blockLimit: 500, group: 'group0', nonce: String(abi.length), to: '', input: emitterCode, abi });
    await rpc(chain.native, 'sendTransaction', 'group0', '', encoded, false);
  }
  const target = new Export(context.makeDirectory('known'));
  const { contracts } = await target.json('init', '--rpc', chain.url);
  assert.equal(contracts.length, 1);
  await target.catchUp();
  assert.deepEqual(query(target, `SELECT count(*) FROM ${contracts[0]}_evt_transfer`), [0]);
}

async function startMonitored(context, chain) {
  const address = `127.0.0.1:${await freePorts(15000, 1)}`;
  const target = await context.newExport('sqlite', { source: chain.source, options: `monitoring = ${address}` });
  const page = path => fetch(`http://${address}/${path}`);
  const reaches = (key, value) => until(`${key} is ${value}`, kTimeoutMs, async () => (await (await page('status')).json())[key] === value);
  const exporter = target.start();
  await reaches('phase', 'following');
  return { target, exporter, page, reaches };
}

async function testMonitoring(context, chain, token) {
  const { target, exporter, page, reaches } = await startMonitored(context, chain);
  assert.equal((await target.json('status')).phase, 'following');
  await chain.stop();
  await reaches('phase', 'retrying');
  assert.equal((await page('health')).status, 503);
  await chain.restart();
  const block = Number((await token.emit(1)).blockNumber);
  await reaches('exported_block', block);
  await reaches('error', null);
  assert.equal((await page('health')).status, 200);
  assert.ok((await (await page('metrics')).text()).includes(`hanse_export_block_number{export="default"} ${block}\n`));
  assert.equal((await exporter.stop()).status, 0);

  await chain.stop();
  await assertFails(target.command('status'), new RegExp(`exporter +stopped\nexported +block ${block} [^]*lag +unknown`));
  await assertFails(target.command('run', '--retry-seconds', '0'), /error: .*127\.0\.0\.1/);
  await chain.restart();
}

async function testChangedChain(context, chain) {
  const other = await context.startDevChain('--accounts', '3');
  const token = await deployEmitter(other.url);
  const snapshot = await rpc(other.url, 'evm_snapshot');
  const { target, exporter, reaches } = await startMonitored(context, other);
  await reaches('exported_block', Number((await token.emit(1)).blockNumber));
  await rpc(other.url, 'evm_revert', snapshot);
  await reaches('phase', 'waiting');
  await token.emit(2);
  await until('the exporter stops', kTimeoutMs, () => exporter.status !== undefined);
  await assertFails(exporter, /history has changed: block 2/);
  await assertFails(target.command('run', '--to-block', 'latest', '--rpc', chain.url), /different chain/);
  assert.deepEqual((await target.rows('token_transfers')).map(row => row.amount), ['1']);
}

export default async function (context) {
  const chain = await context.startDevChain('--data', join(context.directory, 'basics-chain'));
  const token = await deployEmitter(chain.url);
  await token.emit(ethers.MaxUint256, 3);
  await scenario('an export needs no configuration', () => testDefaults(context, chain));
  await scenario('init configures an ABI, and verify names tampered rows', () => testInitAndVerify(context, chain, token));
  await scenario('init finds the valid ABIs on the chain', () => testInitFromChain(context, chain));
  await scenario('a reverted or different chain stops the export', () => testChangedChain(context, chain));
  await scenario('the exporter reports an outage of the node and resumes', () => testMonitoring(context, chain, token));
}
