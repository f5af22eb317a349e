// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The commands that send, and what a node says about the transactions that it has accepted.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, rpc, transfer, until } from '../harness/chain.mjs';
import { accessListOf, balanceOf, command, payee, Signer, startProxy } from './fixture.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

/** @param {string} url */
async function neverOffersAnAcceptedNonce(url) {
  await Promise.all([1, 2, 3].map(async index => {
    for (let nonce = 0; nonce < 40; nonce++) {
      await rpc(url, 'eth_sendRawTransaction', await transfer(accounts[index], nonce, payee(0)));
      for (let again = 0; again < 4; again++)
        assert.equal(Number(await rpc(url, 'eth_getTransactionCount', accounts[index].address, 'pending')), nonce + 1);
    }
  }));
}

/** @param {string} url */
async function keepsAWaitingPayment(url) {
  const waiting = await transfer(accounts[4], 5, payee(1));
  await assert.rejects(rpc(url, 'eth_sendRawTransactionSync', waiting, '0x32'), /nonce gap.*nonce 0 has not been sent/);
  assert.equal(await rpc(url, 'eth_sendRawTransaction', waiting), ethers.keccak256(waiting));
  await assert.rejects(rpc(url, 'eth_sendRawTransaction', await transfer(accounts[4], 5, payee(2))), /underpriced/);
  await rpc(url, 'eth_sendRawTransaction', await transfer(accounts[4], 5, accounts[4].address, 0n));
}

/** Two nodes, so that stopping one takes the quorum away. @param {Chain} chain */
export async function commands(chain) {
  chain.start();
  const url = chain.web3(0), from = ['--from', 'test0', '--rpc', url];
  await neverOffersAnAcceptedNonce(url);
  await keepsAWaitingPayment(url);

  const parallel = await Promise.all(Array.from({ length: 8 }, () => command(chain, 'transfer', payee(3), '100', ...from)));
  assert.deepEqual(parallel.map(({ status }) => status), Array(8).fill(0), parallel.map(({ stderr }) => stderr).join());
  assert.equal(await balanceOf(url, payee(3)), 800);

  let losses = 0;
  const lossy = await startProxy(url, body => (body.includes('sendRaw') && losses++ === 0 ? 'lose response' : 'pass'));
  const invoice = ['transfer', payee(4), '5', '--id', 'INV 1', '--from', 'test0', '-o', 'json'];
  const runs = await Promise.all([lossy, lossy, url].map(target => command(chain, ...invoice, '--rpc', target)));
  assert.deepEqual(runs.map(({ status, stdout }) => [status, stdout]), Array(3).fill([0, runs[0].stdout]));
  assert.match((await command(chain, ...invoice.map(word => (word === '5' ? '6' : word)), '--rpc', url)).stderr, /already used for another payment/);
  rmSync(join(chain.dir, '../.hanse/outbox'), { recursive: true });
  for (const [port, ...group] of [[url], [chain.native(0), '--group', 'group0']]) {
    const hidden = await command(chain, ...invoice, '--rpc', await startProxy(port, () => 'hide look-ups'), ...group);
    assert.match(hidden.stdout + hidden.stderr, /the group has payment IDs, but the node or a proxy rejects/);
  }
  assert.equal((await command(chain, ...invoice, '--rpc', chain.native(0), '--group', 'group0')).stdout, runs[0].stdout);
  assert.equal(await balanceOf(url, payee(4)), 5);

  // A command without an ID is killed after it has sent. The next equal one shows that payment, and the third pays again.
  const fatal = await startProxy(url, body => (body.includes('sendRaw') && killed.interrupt(), 'pass'));
  const unnamed = ['transfer', payee(7), '3', '--from', 'test0', '--rpc'];
  const killed = command(chain, ...unnamed, fatal);
  assert.notEqual((await killed).status, 0);
  for (const total of [3, 6]) {
    assert.equal((await command(chain, ...unnamed, url)).status, 0);
    assert.equal(await balanceOf(url, payee(7)), total);
  }

  // While a payment is interrupted, another machine uses its ID for a different one.
  const withholding = await startProxy(url, body => (body.includes('sendRaw') ? (withheld.interrupt(), 'lose request') : 'pass'));
  const withheld = command(chain, 'transfer', payee(8), '1', '--id', 'taken', '--from', 'test0', '--rpc', withholding);
  await withheld;
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', accounts[0].address, 'latest'));
  const other = { type: 1, chainId: 20200, nonce, gasLimit: 50_000, gasPrice: 0, to: payee(9), value: 7, accessList: accessListOf('taken') };
  await rpc(url, 'eth_sendRawTransactionSync', await accounts[0].signTransaction(other));
  const finished = await command(chain, 'outbox', 'finish', 'taken', ...from);
  assert.deepEqual([finished.status, finished.stdout], [1, '']);
  assert.match(finished.stderr, /already used for another payment/);

  // The first payment fills the proposal that cannot be decided, so the second can still be replaced.
  chain.run('chain', 'stop', `${chain.dir}/node1`);
  for (const [count, id] of ['kept', 'cancelled'].entries()) {
    const stalled = command(chain, 'transfer', payee(5 + count), '1', '--id', id, ...from);
    await until('the pool has the payment', 10_000, async () => Number((await rpc(url, 'txpool_status')).pending) > count);
    stalled.interrupt();
    assert.match((await stalled).stderr, new RegExp(`outbox finish ${id}.*outbox cancel ${id}`));
  }
  assert.equal(JSON.parse((await command(chain, 'outbox', 'list', ...from, '-o', 'json')).stdout).payments.length, 2);
  await assert.rejects(rpc(url, 'eth_sendRawTransactionSync', await transfer(accounts[5], 0, payee(0)), '0x32'), /no quorum/);
  chain.stop();
  chain.start();
  const cancelled = await command(chain, 'outbox', 'cancel', 'cancelled', ...from);
  assert.equal((await command(chain, 'outbox', 'finish', 'kept', ...from)).status, 0);
  assert.equal((await command(chain, 'outbox', 'cancel', 'kept', ...from)).status, 1);
  assert.deepEqual([await balanceOf(url, payee(5)), await balanceOf(url, payee(6))], [1, cancelled.status], cancelled.stderr);
}

/** FISCO BCOS transactions, from a command and from the signer. @param {Chain} chain */
export async function sm(chain) {
  chain.start();
  const invoice = ['transfer', payee(0), '5', '--id', 'INV-1', '--from', 'test0', '--rpc', chain.native(0), '--group', 'group0'];
  const count = async () => (await rpc(chain.native(0), 'getTotalTransactionCount', 'group0', '')).transactionCount;
  const runs = await Promise.all([0, 1, 2].map(() => command(chain, ...invoice)));
  assert.deepEqual(runs.map(({ status, stdout }) => [status, stdout]), Array(3).fill([0, runs[0].stdout]), runs[0].stderr);
  assert.equal(await count(), 1);

  const signer = await (await Signer.make(chain, [chain.native(0)], { settings: 'group = group0', sm: true })).start();
  try {
    const responses = await signer.batch(Array.from({ length: 100 }, (_, i) => signer.payment(`order-${i % 50}`, payee(1))));
    assert.equal(new Set(responses.map((/** @type {any} */ one) => one.result ?? assert.fail(one.error.message))).size, 50);
    assert.equal((await rpc(signer.url, 'getTransactionReceipt', 'group0', '', responses[0].result, false)).status, 0);
    assert.equal(await count(), 51);
  } finally { await signer.kill(); }
}
