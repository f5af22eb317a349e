// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The signer as a sender: its methods and permissions, unmodified libraries, and its rate.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accounts, ethers, get, now, option, root, rpc } from '../harness/chain.mjs';
import { balanceOf, payee, Signer } from './fixture.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

const kReverts = '0x60006000fd';

/** @param {Chain} chain */
export async function signer(chain) {
  chain.start();
  const url = chain.web3(0), service = await Signer.make(chain, [url], { settings: 'queue_count_max = 300' });
  const limited = service.allow('limited', '--to', payee(1), '--value-max', '10');
  await service.start();
  try {
    const outcomes = async (/** @type {any[]} */ calls, target = service.url) =>
      (await service.batch(calls, target)).map((/** @type {any} */ one) => one.error?.code ?? one.result);
    const [hash, again, other] = await outcomes([1, 1, 2].map(value => service.payment('a', payee(1), value)));
    assert.deepEqual([again, other, await balanceOf(url, payee(1))], [hash, -32004, 1]);
    const [found, unknown, reserved] = await outcomes([['hanse_getPayment', service.account, 'a'],
      ['hanse_getPayment', service.account, 'b'], ['hanse_cancelPayment', service.account, 'c']]);
    assert.deepEqual([found.status, found.transactionHash, unknown, reserved.status], ['succeeded', hash, null, 'cancelled']);
    const [method, fields] = service.payment('d', payee(1));
    assert.deepEqual(await outcomes([service.payment('c', payee(1)), [method, { ...fields, nonce: '0x5' }],
      [method, { ...fields, idempotencyKey: 7 }], [method, { from: service.account, data: kReverts }]]), [-32003, -32602, -32602, 3]);
    const unnamed = service.payment(undefined, payee(1))[1];
    assert.deepEqual(await outcomes([[method, { ...unnamed, idempotency_key: 'd' }], [method, { ...unnamed, idempotencyKey: null }],
      [method, unnamed, { idempotencyKey: 'd' }]]), [-32602, -32602, -32602]);
    assert.deepEqual(await outcomes([service.payment('e', payee(2)), service.payment('f', payee(1), 11), ['eth_blockNumber']], limited),
      [-32000, -32000, -32000]);
    assert(readFileSync(join(service.dir, 'signed.log'), 'utf8').includes(hash));

    // The first payment takes more than half of the balance, so the node rejects the second. The third must not wait for it.
    const most = ethers.toQuantity(BigInt(await rpc(url, 'eth_getBalance', service.account, 'latest')) / 3n * 2n);
    const large = ['g', 'h'].map(idempotencyKey => [method, { ...fields, to: payee(3), value: most, idempotencyKey }]);
    assert.deepEqual((await outcomes([...large, service.payment('i', payee(1))])).map((/** @type {any} */ one) => typeof one),
      ['string', 'number', 'string']);

    // ethers, with another writer on the key.
    const provider = new ethers.JsonRpcProvider(service.url, undefined, { pollingInterval: 50 });
    const wallet = await provider.getSigner();
    const rival = accounts[0].connect(new ethers.JsonRpcProvider(url, undefined, { cacheTimeout: -1 }));
    const interfere = async () => { for (let i = 0; i < 10; i++) await rival.sendTransaction({ to: payee(0), value: 1 }).catch(() => {}); };
    const pay = async () => (await (await wallet.sendTransaction({ to: payee(4), value: 1 })).wait()).hash;
    const [hashes] = await Promise.all([Promise.all(Array.from({ length: 200 }, pay)), interfere()]);
    for (const one of [provider, rival.provider]) one.destroy();
    assert.deepEqual([new Set(hashes).size, await balanceOf(url, payee(4))], [200, 200]);

    const flood = await outcomes(Array.from({ length: 1000 }, (_, i) => service.payment(`flood-${i}`, payee(5))));
    const busy = flood.filter((/** @type {any} */ one) => one === -32000).length;
    assert(busy > 0);
    assert.equal(await balanceOf(url, payee(5)), 1000 - busy);
    assert.match((await get(`${service.base}/metrics`)).text, /^hanse_signer_payments_total{.*succeeded.*} [1-9]/m);
  } finally { await service.kill(); }
}

/** @param {Chain} chain */
export async function web3j(chain) {
  chain.start();
  const service = await (await Signer.make(chain, [chain.web3(0)])).start();
  try {
    const classPath = join(root, 'build/tools/web3j/*'), source = join(root, 'tests/e2e/payments/Web3jPayer.java');
    const { stdout } = await promisify(execFile)('java', ['-cp', classPath, source, service.url, service.account, payee(0)]);
    assert.match(stdout, /^400 successful receipts/m);
    assert.equal(await balanceOf(chain.web3(0), payee(0)), 400);
  } finally { await service.kill(); }
}

/** Prints the rate of one key through the signer, and that of many keys at the nodes. @param {Chain} chain */
export async function rate(chain) {
  chain.start();
  const count = option('payments', 100_000), kBatchSize = 500, kClients = 8;
  const service = await (await Signer.make(chain, [chain.web3(0)])).start();
  try {
    const began = now();
    await Promise.all(Array.from({ length: kClients }, async (_, client) => {
      for (let first = client * kBatchSize; first < count; first += kClients * kBatchSize)
        await service.batch(Array.from({ length: Math.min(kBatchSize, count - first) }, (_, i) => service.payment(`${first + i}`, payee(0))));
    }));
    console.log(`one key through the signer: ${Math.round(1000 * count / (now() - began))} tx/s`);
    assert.equal(await balanceOf(chain.web3(0), payee(0)), count);
  } finally { await service.kill(); }
  console.log(chain.run('bench', 'transfer', '--rpc', chain.web3(0), '--txs', String(count)));
}
