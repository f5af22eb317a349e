// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Payment IDs in the protocol, for clients that sign for themselves: docs/reference/payment-ids.md.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { accounts, ethers, root, rpc, until } from '../harness/chain.mjs';
import { accessListOf, balanceOf, command, examplesIn, payee, Signer } from './fixture.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

const require = createRequire(join(root, 'tests/conformance/ethereum/web3/package.json'));

/** @param {string} url @param {number} nonce @param {object} fields */
const sign = async (url, nonce, fields) =>
  accounts[1].signTransaction({ type: 2, chainId: await rpc(url, 'eth_chainId'), nonce, gasLimit: 50_000, to: payee(0), ...fields });

/** Runs each of the manual's JavaScript examples twice. @param {Chain} chain */
async function runExamples(chain) {
  const viem = require('viem'), url = chain.web3(0), service = await (await Signer.make(chain, [url])).start();
  const [signer, node] = [service.url, url].map(target => new ethers.JsonRpcProvider(target, undefined, { cacheTimeout: -1, pollingInterval: 50 }));
  const account = require('viem/accounts').privateKeyToAccount(accounts[0].privateKey);
  const chainOfViem = { id: Number(await rpc(url, 'eth_chainId')) };
  try {
    const examples = examplesIn('js');
    assert.equal(examples.length, 4);
    for (const [index, example] of examples.entries()) {
      const isOwn = example.includes('own key');
      const client = viem.createWalletClient({ account, chain: chainOfViem, pollingInterval: 50, transport: viem.http(isOwn ? url : service.url) });
      const scope = { ethers, provider: signer, wallet: accounts[0].connect(node), client: client.extend(viem.publicActions),
        keccak256: viem.keccak256, toHex: viem.toHex, from: service.account, to: payee(1), data: '0x', invoice: `INV-${index}` };
      const run = new (async () => {}).constructor(...Object.keys(scope), `${example}; return ${isOwn ? 'payment.transactionHash' : 'hash'};`);
      const hashes = [await run(...Object.values(scope)), await run(...Object.values(scope))];
      assert.deepEqual(hashes, Array(2).fill((await rpc(url, 'hanse_getPayment', service.account, scope.invoice)).transactionHash));
    }
    assert.equal(await rpc(url, 'eth_getTransactionCount', service.account, 'latest'), '0x4');
  } finally {
    for (const provider of [signer, node]) provider.destroy();
    await service.kill();
  }
}

/** @param {Chain} chain @param {string} first */
async function provesUse(chain, first) {
  const file = (/** @type {string} */ id) => join(chain.dir, `../${id}.json`);
  const about = (/** @type {string} */ id) => ['--account', accounts[1].address, '--payment-id', id];
  const check = (/** @type {string} */ name, /** @type {string} */ id) =>
    command(chain, 'proof', 'check', file(name), '--genesis', join(chain.dir, 'node0/groups/group0/genesis'), ...about(id));
  for (const id of ['a', 'unused']) chain.run('proof', 'make', file(id), ...about(id), '--rpc', chain.web3(0));
  assert.match((await check('a', 'a')).stdout, new RegExp(`${first} in block \\d+, and its status is succeeded`));
  assert.match((await check('unused', 'unused')).stdout, /had not used/);
  assert.equal((await check('unused', 'a')).status, 1);
}

/** @param {Chain} chain */
export async function ledger(chain) {
  chain.start();
  const url = chain.web3(0), payer = accounts[1].address, accessList = accessListOf('a');
  const payment = { value: 7, accessList };
  // The nonce gap holds the duplicate in the pool until the first transaction arrives.
  const duplicate = await rpc(url, 'eth_sendRawTransaction', await sign(url, 1, payment));
  const expired = await rpc(url, 'eth_sendRawTransaction', await sign(url, 2, { value: 7, accessList: accessListOf('b', 1) }));
  const first = await rpc(url, 'eth_sendRawTransaction', await sign(url, 0, payment));
  await rpc(url, 'eth_sendRawTransactionSync', await sign(url, 3, { to: payer, accessList: accessListOf('c') }));
  assert.match((await rpc(url, 'eth_getTransactionReceipt', duplicate)).failureReason, new RegExp(first));
  assert.equal((await rpc(url, 'eth_getTransactionReceipt', expired)).status, '0x0');
  assert.equal((await rpc(url, 'debug_traceTransaction', duplicate, { tracer: 'callTracer' })).value, '0x0');
  assert.equal(await balanceOf(url, payee(0)), 7);
  await provesUse(chain, first);
  await runExamples(chain);

  chain.run('node', 'add', chain.dir, '--snapshot');
  for (const index of [0, 1]) {
    const node = chain.web3(index);
    await until('the node is current', 30_000, async () => await rpc(node, 'eth_syncing') === false);
    const found = await Promise.all(['a', 'b', 'c', 'd'].map(id => rpc(node, 'hanse_getPayment', payer, id)));
    assert.deepEqual(found.map(one => one?.status), ['succeeded', 'expired', 'cancelled', undefined]);
    assert.deepEqual(await rpc(chain.native(index), 'getPayment', 'group0', payer, 'a'), found[0]);
    await assert.rejects(rpc(node, 'hanse_getPayment', payer, 'a '), /without surrounding spaces/);
    const names = new RegExp(`duplicate payment: transaction ${first}`);
    await assert.rejects(rpc(node, 'eth_sendRawTransaction', await sign(url, 4, payment)), names);
    await assert.rejects(rpc(node, 'eth_estimateGas', { from: payer, to: payee(0), accessList }), names);
  }
}

/** A group without the feature, and then its vote. @param {Chain} chain */
export async function vote(chain) {
  chain.start();
  const url = chain.web3(0), service = await (await Signer.make(chain, [url])).start();
  const pay = async () => (await service.batch(['before', 'after'].slice(0, ++count).map(id => service.payment(id, payee(0)))))
    .map((/** @type {any} */ one) => one.result ?? assert.fail(one.error.message));
  const doctor = async () => (await command(chain, 'doctor', join(chain.dir, 'node0'), '--production')).stdout;
  let count = 0;
  try {
    chain.run('proposal', 'new', chain.dir, 'mint', service.account, '10');
    await assert.rejects(rpc(url, 'eth_sendRawTransaction', await sign(url, 0, { accessList: accessListOf('a') })), /feature_payment_ids/);
    assert.match(await doctor(), /lacks feature_payment_ids/);
    const [before] = await pay();
    chain.run('proposal', 'new', chain.dir, 'setting', 'feature_payment_ids', '1', '--accept', 'irreversible');
    const hashes = await pay();
    assert.deepEqual(hashes, [before, (await rpc(url, 'hanse_getPayment', service.account, 'after')).transactionHash]);
    assert.equal(await balanceOf(url, payee(0)), 2);
    assert.doesNotMatch(await doctor(), /lacks feature_payment_ids/);
  } finally { await service.kill(); }
}
