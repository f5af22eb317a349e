// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stages that need no SDK.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Channel, signTransaction } from '../../conformance/fisco2/channel.mjs';
import { allLogs, callWith, kAdminRole, writePolicy } from '../harness/access.mjs';
import { accept, accounts, ethers, get, hanse, rpc, timeoutOf, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { counterContract, sdkDirectory, startChain } from './context.mjs';

const kPermissionDenied = 25, kAccessDenied = -40012;
const kPolicy = `${kAdminRole}
[role app]\nclasses = status, read, send
[role reader]\nclasses = status, read
[client sdk]\nrole = app\ncertificates = 1-ca/sdk
[client reader]\nrole = reader\ncertificates = 1-ca/reader
`;

// Deploys the counter and counts once.
async function count(channel) {
  const counter = counterContract();
  const { contractAddress: to } = await channel.send(accounts[0], { data: counter.deployment(7) });
  const receipt = await channel.send(accounts[0], { to, data: counter.data('count', 'rye') });
  assert.deepEqual([receipt.status, Number(receipt.output)], ['0x0', 8]);
  return receipt;
}

export const accessStage = (name, form) => accept(name, { nodes: 1, form, args: ['--fisco2'] }, async chain => {
  for (const client of ['reader', 'stranger']) chain.run('client', 'new', chain.dir, client);
  writePolicy(chain, 0, kPolicy);
  await startChain(chain);
  const open = directory => Channel.open(chain.ports.rpc, join(chain.dir, directory));
  await assert.rejects(open('clients/stranger'), /closed the connection: HTTP\/1.1 401/);
  const [app, reader] = [await open('sdk'), await open('clients/reader')];
  const { to, input: data, transactionHash } = await count(app);

  const denied = await reader.send(accounts[1], { to, data });
  assert.equal(Number(denied.status), kPermissionDenied);
  assert.equal((await reader.call('getPendingTransactions', 1)).error.code, kAccessDenied);
  const overHttp = await callWith(`${chain.native(0)}/v2`, { token: `hk_${'0'.repeat(64)}` }, 'getBlockNumber', 1);
  assert.equal(overHttp.status, 401);

  chain.run('client', 'revoke', chain.dir, 'reader');
  await until('the revoked client is disconnected', 10_000, () => reader.isClosed);
  await assert.rejects(open('clients/reader'), /closed the connection/);
  assert.equal((await app.call('getTotalTransactionCount', 1)).result.txSum, '0x2');
  chain.run('certificate', 'revoke', chain.dir, 'sdk');
  await until('the revoked certificate is disconnected', 10_000, () => app.isClosed);
  await assert.rejects(open('sdk'), /closed the connection|alert|ECONNRESET|disconnected/);

  chain.stop();
  const logs = allLogs(chain.dir);
  assert.match(logs, new RegExp(`"caller":"sdk".*${transactionHash}`));
  assert.match(logs, /"caller":"reader".*sendRawTransaction.*denied/);
  chain.run('audit', 'verify', chain.dir);
});

function checkExport(chain, endpoint, { transactionHash, from }) {
  const cwd = join(chain.dir, '..');
  const run = (...args) => execFileSync(hanse, ['export', ...args], { cwd, stdio: 'pipe', timeout: timeoutOf(20_000) });
  run('init', '--sink', 'csv', ...endpoint);
  run('run', '--to-block', 'latest');
  const files = readdirSync(cwd, { recursive: true }).filter(file => /transactions\/[^/]+\.csv$/.test(file));
  assert.match(files.map(file => readFileSync(join(cwd, file), 'utf8')).join(''), new RegExp(`${transactionHash}.*${from}`));
}

function checkProofs(chain, endpoint, { transactionHash, to }) {
  for (const [subject, value] of [['tx', transactionHash], ['receipt', transactionHash], ['account', to]]) {
    const file = join(chain.dir, `../${subject}.json`);
    chain.run('proof', 'make', file, `--${subject}`, value, ...endpoint);
    assert.match(chain.run('proof', 'check', file, '--genesis', join(chain.dir, 'node0/groups/1/genesis')), new RegExp(value, 'i'));
  }
}

export const toolsStage = name => accept(name, { nodes: 1, funded: false, args: ['--fisco2', '--console', 'viewer'] }, async chain => {
  await startChain(chain);
  const receipt = await count(await Channel.open(chain.ports.rpc, sdkDirectory(chain)));
  const { transactionHash: hash, from, to } = receipt;
  const complete = new RegExp([hash, from, to].map(hex => `(?=.*${hex.slice(2)})`).join(''), 'is');
  for (const endpoint of [['--rpc', chain.native(0), '--group', '1'], ['--rpc', chain.web3(0)]]) {
    for (const noun of ['tx', 'receipt']) assert.match(chain.run(noun, 'show', hash, ...endpoint), complete);
  }
  assert.match((await get(`${chain.console(0)}/api/v1/transaction?hash=${hash}`)).text, complete);
  await until('the console lists it', 10_000, async () => (await get(`${chain.console(0)}/api/v1/transactions?address=${from}`)).text.includes(hash));
  checkExport(chain, ['--rpc', chain.native(0), '--group', '1'], receipt);
  checkProofs(chain, ['--rpc', chain.native(0), '--group', '1'], receipt);

  // Commands that name no group find group 1.
  for (const source of [[chain.dir], ['--rpc', chain.native(0), '--account', 'test0']])
    assert.match(chain.run('group', 'usage', ...source), new RegExp(from, 'i'));
  chain.run('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '777');
  assert.match(chain.run('proposal', 'show', chain.dir, '1', '--rpc', chain.native(0)), /tx_count_limit/);
  assert.equal(await rpc(`${chain.native(0)}/v2`, 'getSystemConfigByKey', 1, 'tx_count_limit'), '777');
});

export const devStage = name => scenario(name, async () => {
  const dev = spawn(hanse, ['dev', '--fisco2', '--free-ports', '--no-open'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(dev, 'close');
  let output = '';
  dev.stdout.on('data', text => { output += text; });
  try {
    await until('hanse dev is ready', 20_000, () => output.includes('Ctrl-C'));
    const [, directory] = output.match(/use group 1, and ca.crt, sdk.crt and sdk.key from (.+)/);
    const port = Number(output.match(/FISCO BCOS \S+:(\d+)/)[1]);
    const { to, input: data } = await count(await Channel.open(port, directory));
    const url = `http://127.0.0.1:${port}/v2`;
    const raw = signTransaction(accounts[0], { to, data, blockLimit: 500 });
    assert.equal(await rpc(url, 'sendRawTransaction', 1, raw), ethers.keccak256(raw));
    await until('the receipt exists', 10_000, async () => Number((await rpc(url, 'getTransactionReceipt', 1, ethers.keccak256(raw))).output) === 9);
  } finally {
    dev.kill();
    await closed;
  }
});
