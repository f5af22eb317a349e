#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The realistic benchmark prepares its state only with consent, and runs every workload.
//   --write   compile BenchPopulation.sol into contract_code.hpp instead
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { accept, accounts, ethers, root, rpc } from './harness/chain.mjs';
import { runSolc } from './harness/solc.mjs';
import { scenario } from './harness/runner.mjs';

const kHeader = join(root, 'src/client/bench/population/contract_code.hpp');

// Returns the text that the header must have.
function compileHeader() {
  const source = name => [name, { content: readFileSync(join(root, 'examples/contracts', name), 'utf8') }];
  const { contracts, errors = [] } = runSolc({
    language: 'Solidity',
    sources: Object.fromEntries(['BenchToken.sol', 'BenchPopulation.sol'].map(source)),
    settings: {
      evmVersion: 'london', // GoQuorum runs the same benchmark, and lacks PUSH0.
      optimizer: { enabled: true, runs: 200 },
      metadata: { appendCBOR: false },
      outputSelection: { '*': { BenchPopulation: ['evm.bytecode.object'] } },
    },
  });
  assert.deepEqual(errors, []);
  const lines = contracts['BenchPopulation.sol'].BenchPopulation.evm.bytecode.object.match(/.{1,112}/g);
  return readFileSync(kHeader, 'utf8').replace(/=[^;]*;/, `=${lines.map(line => `\n    "${line}"`).join('')};`);
}

async function changeSetting(url, key, value) {
  const data = new ethers.Interface(['function setValueByKey(string,string)']).encodeFunctionData('setValueByKey', [key, value]);
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', accounts[1].address, 'pending'));
  const raw = await accounts[1].signTransaction({ chainId: 20200, nonce, to: ethers.toBeHex(0x1000, 20), data, gasLimit: 1e6, gasPrice: await rpc(url, 'eth_gasPrice') });
  assert.equal((await rpc(url, 'eth_sendRawTransactionSync', raw)).status, '0x1');
}

if (process.argv.includes('--write')) {
  writeFileSync(kHeader, compileHeader());
  process.exit();
}

await scenario('the embedded contract matches its source', () => {
  assert(readFileSync(kHeader, 'utf8') === compileHeader(), 'run: ./dev accept bench --write');
});

await accept('every workload runs with new senders on one population', { nodes: 2 }, async chain => {
  chain.start();
  const url = chain.web3(0);
  const bench = (...args) => chain.json('bench', '--rpc', `${url},${chain.web3(1)}`, '--txs', '60', ...args);
  assert.throws(() => bench(), /This adds 1000000 accounts.*nothing was sent/s);
  assert.throws(() => chain.run('bench', 'prepare', '--rpc', url), /nothing was sent/);
  assert.equal(await rpc(url, 'eth_blockNumber'), '0x0');

  const { token } = chain.json('bench', 'prepare', '--rpc', url, '--accounts', '100', '--senders', '250');
  for (const [i, workload] of ['erc20', 'transfer', 'zipf', 'swap'].entries()) {
    const report = bench('--accounts', '100', '--workload', workload);
    assert.equal(report.committed, 60);
    assert.deepEqual(report.population, { token, accounts: 100, senders: 250, unused_senders: 190 - 60 * i });
  }
  const transfers = await rpc(url, 'eth_getLogs', { address: token, fromBlock: '0x0' });
  assert.equal(new Set(transfers.map(log => log.topics[1])).size, 180);

  // A low gas limit needs smaller setup transactions, and a gas price makes the ten remaining senders unusable.
  await changeSetting(url, 'tx_gas_limit', '7000000');
  await changeSetting(url, 'tx_gas_price', '0x7');
  const report = bench('--accounts', '400', '--workload', 'transfer', '--rate', '500');
  assert.deepEqual(report.population, { token, accounts: 400, senders: 310, unused_senders: 0 });
  assert.throws(() => bench('--accounts', '400', '--senders', '7'), /coins for only one transaction/);

  await changeSetting(url, 'tx_gas_price', '0x0');
  const repeated = bench('--accounts', '400', '--senders', '7', '--batch', '4');
  assert.deepEqual([repeated.committed, repeated.distinct_senders, repeated.population.senders], [60, 7, 317]);
  const timed = bench('--accounts', '400', '--senders', '3', '--rate', '20', '--seconds', '0.2', '--skip-receipts');
  assert(timed.committed < 60, 'the time limit drops transactions');
  assert.deepEqual(timed.verified, { receipts: 0, balances: 100 });
});

const cache = mkdtempSync(join(tmpdir(), 'hanse-cache-'));
process.on('exit', () => rmSync(cache, { recursive: true, force: true }));
process.env.HANSE_BENCH_CACHE = cache;

await scenario('the cache evicts the least recently used states, and nothing else', async () => {
  const { trimCache } = await import('../../bench/state-cache.mjs');
  for (const [time, name] of ['unrelated', 'state-b', 'state-c', 'state-a'].entries()) {
    mkdirSync(join(cache, name));
    writeFileSync(join(cache, name, 'data'), Buffer.alloc(100));
    utimesSync(join(cache, name), time, time);
  }
  trimCache(200);
  assert.deepEqual(readdirSync(cache), ['state-a', 'state-c', 'unrelated']);
  trimCache(0);
  assert.deepEqual(readdirSync(cache), ['state-a', 'unrelated']);
});

await scenario('four sealers continue from a cached state', async () => {
  const { withSession } = await import('../../bench/session.mjs');
  await withSession({ accounts: 100, senders: 60 }, async session => {
    assert.equal((await rpc(session.chain.native(3), 'getSealerList', 'group0', '')).length, 4);
    const figures = { ...await session.run('erc20', 60), ...await session.finish() };
    for (const key of ['cpu', 'rate', 'network', 'rss']) assert(figures[key] > 0, key);
  });
});
