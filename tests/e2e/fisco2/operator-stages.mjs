// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What an operator's tools need of a 2.x chain: its TLS, its monitoring rules, and table rows.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { Channel } from '../../conformance/fisco2/channel.mjs';
import { callWith } from '../harness/access.mjs';
import { accept, accounts, ethers, hanse, rpc, sleep, timeoutOf, until } from '../harness/chain.mjs';
import { sdkDirectory, startChain } from './context.mjs';

const kOnlySecp256k1 = { maxVersion: 'TLSv1.2', ecdhCurve: 'secp256k1' };

// Certifies a key on the curve secp256k1, as the applications of a 2.x network have.
function createOldClient(chain) {
  const directory = join(chain.dir, '../old');
  chain.run('client', 'request', directory, 'old');
  execFileSync('openssl', ['genpkey', '-algorithm', 'EC', '-pkeyopt', 'ec_paramgen_curve:secp256k1', '-out', join(directory, 'sdk.key')]);
  rmSync(join(directory, 'sdk.csr'));
  chain.run('client', 'request', directory, 'old');
  chain.run('client', 'issue', chain.dir, join(directory, 'sdk.csr'), directory);
  return directory;
}

export const curvesStage = name => accept(name, { nodes: 1, args: ['--fisco2'] }, async chain => {
  const old = createOldClient(chain);
  await startChain(chain);
  for (const [directory, options] of [[sdkDirectory(chain), kOnlySecp256k1], [old, kOnlySecp256k1]])
    assert.equal((await (await Channel.open(chain.ports.rpc, directory, options)).call('getBlockNumber', 1)).result, '0x0');

  const [ca, cert, key] = ['ca.crt', 'sdk.crt', 'sdk.key'].map(file => readFileSync(join(sdkDirectory(chain), file)));
  const overHttps = options => callWith(`https://127.0.0.1:${chain.ports.rpc}`,
    { tls: { ca, cert, key, checkServerIdentity: () => undefined, ...options } }, 'getBlockNumber', 1);
  assert.equal((await overHttps({ maxVersion: 'TLSv1.2', ecdhCurve: 'secp256k1:P-256' })).json.result, '0x0');
  assert.equal((await overHttps(kOnlySecp256k1)).status, 403);
});

// WeBASE and the block browser call a sealer dead if its block number and view equal those of the last poll.
export const monitorStage = name => accept(name, { args: ['--fisco2'] }, async chain => {
  await startChain(chain);
  const ask = (method, ...params) => rpc(chain.native(0), method, 1, ...params);
  const sealers = await ask('getSealerList');
  async function poll() {
    const [sync, [, views]] = [await ask('getSyncStatus'), await ask('getConsensusStatus')];
    const find = (list, id) => list.find(one => one.nodeId === id);
    return sealers.map(id => `${find([sync, ...sync.peers], id)?.blockNumber ?? 0} ${find(views, id)?.view ?? 0}`);
  }
  async function deadSealers() {
    const before = await poll();
    await sleep(1100);
    return (await poll()).flatMap((mark, i) => (mark === before[i] ? [sealers[i]] : []));
  }
  await until('every sealer is alive', 20_000, async () => (await deadSealers()).length === 0);
  const { nodeId: stopped } = await rpc(chain.native(3), 'getSyncStatus', 1);
  process.kill(chain.pids()[3], 'SIGKILL');
  await until('only the stopped sealer is dead', 20_000, async () => String(await deadSealers()) === stopped);
  assert.deepEqual(await ask('getGroupPeers'), sealers);
  assert.deepEqual((await ask('getNodeIDList')).sort(), sealers.filter(id => id !== stopped).sort());
  assert.equal((await ask('queryGroupStatus')).status, 'RUNNING');
  assert.equal((await rpc(chain.native(0), 'queryGroupStatus', 2)).status, 'INEXISTENT');
  assert.equal(await ask('getSystemConfigByKey', 'consensus_timeout'), '1');
  assert.deepEqual((await ask('getBlockByNumber', '0', false)).sealerList, []);
});

export const rowsStage = name => accept(name, { nodes: 1, args: ['--fisco2'] }, async chain => {
  await startChain(chain);
  const channel = await Channel.open(chain.ports.rpc, sdkDirectory(chain));
  async function send(address, method, ...args) {
    const data = new ethers.Interface([`function ${method}(${args.map(() => 'string')})`]).encodeFunctionData(method, args);
    assert.equal((await channel.send(accounts[0], { to: ethers.toBeHex(address, 20), data })).status, '0x0');
  }
  const insert = (farm, row) => send(0x1002, 'insert', 'grain$', farm, JSON.stringify(row), '');
  await send(0x1001, 'createTable', 'grain$', 'farm', 'kind,tons');
  await insert('north', { kind: 'rye', tons: '9' });
  await insert('north', { kind: 'oats', tons: '10' });
  await insert('south', { kind: 'barley' });

  const endpoint = ['--rpc', chain.native(0), '--group', '1'];
  const sql = statement => JSON.parse(chain.run('sql', statement, ...endpoint, '-o', 'json')).rows;
  assert.deepEqual(sql('show tables'), [['grain$']]);
  assert.deepEqual(sql('select count(*) from grain$'), [['3']]);
  assert.deepEqual(sql("select kind from grain$ where farm = 'north'"), [['rye'], ['oats']]);
  assert.deepEqual(sql('select * from grain$ where tons < 10'), [['north', 'rye', '9']]);
  assert.deepEqual(sql("select * from grain$ where kind like 'b%'"), [['south', 'barley', '']]);
  assert.deepEqual(sql("select kind from grain$ where farm = 'north' limit 1 offset 1"), [['oats']]);
  assert.throws(() => sql("delete from grain$ where farm = 'north'"), /only reads/);

  const cwd = join(chain.dir, '..');
  const run = (...args) => execFileSync(hanse, ['export', ...args], { cwd, stdio: 'pipe', timeout: timeoutOf(20_000) });
  run('init', '--sink', 'sqlite', ...endpoint);
  const settings = readFileSync(join(cwd, 'export.ini'), 'utf8');
  writeFileSync(join(cwd, 'export.ini'), settings.replace('[tables]', '[tables]\nuser_tables = all').replace(/^user_tables = none$/m, ''));
  function exportedRows() {
    run('run', '--to-block', 'latest');
    using database = new DatabaseSync(join(cwd, settings.match(/^path = (.+)$/m)[1]));
    return database.prepare('SELECT key_text, fields FROM user_table_rows').all().map(row => `${row.key_text} ${row.fields}`).sort();
  }
  const oats = 'north {"kind":"oats","tons":"10"}';
  assert.deepEqual(exportedRows(), [oats, 'north {"kind":"rye","tons":"9"}', 'south {"kind":"barley"}']);
  await send(0x1002, 'remove', 'grain$', 'north', '{"kind":{"eq":"rye"}}', '');
  await send(0x1002, 'remove', 'grain$', 'south', '{}', '');
  await insert('east', {});
  assert.deepEqual(exportedRows(), ['east null', oats]);
});
