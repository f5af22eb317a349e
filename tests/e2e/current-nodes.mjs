#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node that may lack the latest block says so on every port. Each Web3 method that names a block, a transaction or a
// filter is taken from `rpc.discover`, so a new method is tested too.
//   --form pro
import assert from 'node:assert/strict';
import { accept, accounts, ethers, get, rpc, sleep, suspend, transfer, until } from './harness/chain.mjs';

const kBoundMs = 10_000;
const kStale = { code: -32002, message: /cannot confirm that its block \d+ is the latest/ };
const payee = accounts[1].address, kUnknown = ethers.id('unknown');

// Returns the parameters of a method for this block and hash, or nothing if it takes neither.
function parametersOf({ params }, block, hash) {
  const range = { fromBlock: '0x0', toBlock: block };
  const located = { 'block': block, 'newest block': block, 'end block': block, 'filter': range, 'block hash': hash.block, 'transaction hash': hash.transaction };
  const others = {
    'address': payee, 'index': '0x0', 'count': '0x1', 'slot': '0x0', 'slots': [], 'slots by address': { [payee]: [kUnknown] }, 'first block': '0x0',
    'call': { to: payee }, 'calls': [[{ to: payee }, ['trace']]], 'simulation': { blockStateCalls: [{}] }, 'subject': { kind: 'account', address: payee },
    'trace types': ['trace'], 'trace address': [], 'indices': [], 'page': 0, 'page number': 0, 'page size': 1,
  };
  const last = params.findLastIndex(({ name, required }) => required || name in located);
  if (!params.some(({ name, schema }) => name in located && schema.type !== 'integer')) return undefined;
  return params.slice(0, last + 1).map(({ name }) => located[name] ?? others[name] ?? assert.fail(`the parameter "${name}" has no value`));
}

async function expectOnlyOldBlocks(chain, known) {
  const url = chain.web3(0), { methods } = await rpc(url, 'rpc.discover');
  // A filter delivers its matches later, and the development methods are not served.
  const queries = methods.filter(method => parametersOf(method, '', known) && method.name !== 'eth_newFilter' && method['x-class'] !== 'develop');
  assert(queries.length > 50, 'rpc.discover lists too few methods');
  const faults = [];
  for (const method of queries) {
    const ask = (block, hash) => rpc(url, method.name, ...parametersOf(method, block, hash)).then(() => 'a result', error => error.code === kStale.code ? 'stale' : error.message);
    for (const block of ['latest', 'pending']) {
      const answer = await ask(block, { block: kUnknown, transaction: kUnknown });
      const isNeverServed = block === 'pending' && /the pending block|pending receipts/.test(answer);
      if (answer !== 'stale' && !isNeverServed) faults.push(`${method.name} at ${block}: ${answer}`);
    }
    const answer = await ask('0x1', known);
    if (answer !== 'a result') faults.push(`${method.name} at block 1: ${answer}`);
  }
  assert.deepEqual(faults, []);
  await assert.rejects(rpc(url, 'eth_getBlockByNumber', '0x100', false), kStale);
  await assert.rejects(rpc(url, 'eth_getLogs', { fromBlock: '0x100', toBlock: '0x100' }), kStale);
  await assert.rejects(rpc(url, 'hanse_getPayment', payee, 'INV-1'), kStale);
  for (const query of [['call', payee, '0x'], ['getCode', payee], ['getTransactionReceipt', kUnknown], ['getBlockHashByNumber', 256]])
    await assert.rejects(rpc(chain.native(0), query[0], 'group0', '', ...query.slice(1)), { ...kStale, code: 10109 });
  assert(Number(await rpc(url, 'eth_blockNumber')) >= 1);
  assert.notEqual(await rpc(url, 'eth_syncing'), false);
  assert.equal(JSON.parse(await rpc(chain.native(0), 'getSyncStatus', 'group0', '')).isSyncing, true);
  assert.equal((await get(`${chain.console(0)}/readyz`)).status, 503);
}

await accept('current nodes', {}, async chain => {
  chain.start();
  const balance = () => rpc(chain.web3(0), 'eth_getBalance', payee, 'latest').then(BigInt);
  const before = await balance(); // The node waits for its peers instead of failing.
  const pay = async (i, nonce) => rpc(chain.web3(i), 'eth_sendRawTransactionSync', await transfer(accounts[0], nonce, payee));
  const receipt = await pay(0, 0);

  // The other nodes commit a payment and end while node0 is frozen. Their old reports wait in its sockets.
  const [frozen, ...others] = chain.pids();
  await suspend(frozen);
  try {
    await sleep(2500);
    await pay(1, 1);
    await sleep(kBoundMs);
    for (const pid of others) process.kill(pid, 'SIGKILL');
  } finally { process.kill(frozen, 'SIGCONT'); }
  for (const end = Date.now() + 1500; Date.now() < end;)
    assert.notEqual(await balance().catch(error => error.code), before + 1n, 'the node served the old balance');
  await until('node0 is stale', kBoundMs + 2000, () => balance().then(() => false, error => error.code === kStale.code));
  await expectOnlyOldBlocks(chain, { block: receipt.blockHash, transaction: receipt.transactionHash });
  const waiting = await rpc(chain.web3(0), 'eth_sendRawTransaction', await transfer(accounts[2], 0, accounts[3].address));
  assert.equal(await rpc(chain.web3(0), 'eth_getTransactionReceipt', waiting), null);

  // Two of four sealers commit nothing, but they serve reads. A call sees the present time, not the last block's.
  chain.startNode(1).unref();
  await until('node0 is current', 30_000, async () => await balance() === before + 2n);
  const kReturnsTime = '0x425f5260205ff3', startedS = Math.floor(Date.now() / 1000);
  assert(Number(await rpc(chain.web3(0), 'eth_call', { data: kReturnsTime }, 'latest')) >= startedS);
  const first = await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x1', false);
  assert.equal(Number(await rpc(chain.web3(0), 'eth_call', { data: kReturnsTime }, '0x1')), Number(first.timestamp));
});
