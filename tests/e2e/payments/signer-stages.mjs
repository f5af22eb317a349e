// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The signer as a sender: its methods and permissions, unmodified libraries, and its rate.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accounts, ethers, get, now, option, root, rpc, until } from '../harness/chain.mjs';
import { balanceOf, examplesIn, payee, Signer } from './fixture.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

const kReverts = '0x60006000fd';

/** @param {Signer} service @param {(calls: any[]) => Promise<any[]>} outcomes */
async function onlyABlockUsesAnId(service, outcomes) {
  const log = join(service.dir, 'signed.log');
  appendFileSync(log, '{"time":"torn');
  const send = (/** @type {object} */ fields) => ['eth_sendTransaction', { from: service.account, ...fields }];
  const statuses = async () => (await outcomes(['r', 'mined', 'late'].map(id => ['hanse_getPayment', service.account, id])))
    .map(payment => payment.status);
  const requests = [send({ data: kReverts, gas: '0x20000', idempotencyKey: 'mined' }), send({ to: payee(6), deadline: 1, idempotencyKey: 'late' })];
  for (let repeat = 0; repeat < 2; repeat++) assert.deepEqual(await outcomes(requests), [3, -32003]);
  assert.deepEqual(await statuses(), ['not_sent', 'reverted', 'expired']);
  const [hash] = await outcomes([send({ to: payee(6), idempotencyKey: '"r"' })]);
  assert.equal((await rpc(service.chain.web3(0), 'hanse_getPayment', service.account, 'r')).transactionHash, hash);
  for (const line of readFileSync(log, 'utf8').trimEnd().split('\n')) JSON.parse(line);
}

/** @param {Chain} chain */
export async function signer(chain) {
  chain.start();
  const url = chain.web3(0), service = await Signer.make(chain, [url], { settings: 'queue_count_max = 300' });
  const limited = service.allow('limited', '--to', payee(1), '--value-max', '10');
  const careless = service.allow('careless', '--unlimited', '--reads', '--allow-missing-ids');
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
    assert.deepEqual(await outcomes([service.payment('c', payee(1)), [method, { ...fields, nonce: '0x0' }],
      [method, { ...fields, idempotencyKey: 7 }], [method, { from: service.account, data: kReverts, idempotencyKey: 'r' }]]), [-32003, -32000, -32602, 3]);
    const unnamed = service.payment(undefined, payee(1))[1];
    assert.deepEqual(await outcomes([[method, { ...unnamed, idempotency_key: 'd' }], [method, { ...unnamed, idempotencyKey: null }],
      [method, unnamed, { idempotencyKey: 'd' }], [method, unnamed]]), [-32602, -32602, -32602, -32602]);
    await onlyABlockUsesAnId(service, outcomes);
    assert.deepEqual(await outcomes([service.payment('e', payee(2)), service.payment('f', payee(1), 11), ['eth_blockNumber']], limited),
      [-32000, -32000, -32000]);
    assert(readFileSync(join(service.dir, 'signed.log'), 'utf8').includes(hash));

    // The first payment takes more than half of the balance, so the node rejects the second. The third must not wait for it.
    const most = ethers.toQuantity(BigInt(await rpc(url, 'eth_getBalance', service.account, 'latest')) / 3n * 2n);
    const large = ['g', 'h'].map(idempotencyKey => [method, { ...fields, to: payee(3), value: most, idempotencyKey }]);
    assert.deepEqual((await outcomes([...large, service.payment('i', payee(1))])).map((/** @type {any} */ one) => typeof one),
      ['string', 'number', 'string']);

    // ethers, with another writer on the key.
    const provider = new ethers.JsonRpcProvider(careless, undefined, { pollingInterval: 50 });
    const wallet = await provider.getSigner();
    const rival = accounts[0].connect(new ethers.JsonRpcProvider(url, undefined, { cacheTimeout: -1 }));
    const interfere = async () => { for (let i = 0; i < 10; i++) await rival.sendTransaction({ to: payee(0), value: 1 }).catch(() => {}); };
    const pay = async () => (await (await wallet.sendTransaction({ to: payee(4), value: 1 })).wait()).hash;
    const [hashes] = await Promise.all([Promise.all(Array.from({ length: 200 }, pay)), interfere()]);
    const counted = new ethers.JsonRpcProvider(service.url, undefined, { pollingInterval: 50 });
    await until('the pool is empty', 10_000, async () => Number((await rpc(url, 'txpool_status')).pending) === 0);
    const nonce = await rpc(url, 'eth_getTransactionCount', service.account, 'latest');
    assert.equal((await new ethers.NonceManager(await counted.getSigner()).sendTransaction({ to: payee(0) })).nonce, Number(nonce));
    for (const one of [provider, rival.provider, counted]) one.destroy();
    assert.deepEqual([new Set(hashes).size, await balanceOf(url, payee(4))], [200, 200]);

    const flood = await outcomes(Array.from({ length: 1000 }, (_, i) => service.payment(`flood-${i}`, payee(5))));
    const busy = flood.filter((/** @type {any} */ one) => one === -32000).length;
    assert(busy > 0);
    assert.equal(await balanceOf(url, payee(5)), 1000 - busy);
    assert.match((await get(`${service.base}/metrics`)).text, /^hanse_signer_payments_total{.*succeeded.*} [1-9]/m);

    chain.stop();
    await until('/healthz fails without a node', 30_000, async () => (await get(`${service.base}/healthz`)).status === 503);
  } finally { await service.kill(); }
}

/** @param {Chain} chain */
export async function web3j(chain) {
  chain.start();
  const service = await (await Signer.make(chain, [chain.web3(0)])).start();
  try {
    const classPath = join(root, 'build/tools/web3j/*'), source = join(root, 'tests/e2e/payments/Web3jPayer.java');
    const code = readFileSync(source, 'utf8').replace(/\s+/g, ' ');
    for (const example of examplesIn('java')) assert(code.includes(example.replace(/\s+/g, ' ').trim()), example);
    const { stdout } = await promisify(execFile)('java', ['-cp', classPath, source, service.url, chain.web3(0), accounts[0].privateKey, payee(0)]);
    assert.match(stdout, /^400 responses, 200 transactions\nduplicate payment/m);
    assert.equal(await balanceOf(chain.web3(0), payee(0)), 201);
  } finally { await service.kill(); }
}

/** Prints the rate of one key through the signer, and that of many keys at the nodes. @param {Chain} chain */
export async function rate(chain) {
  chain.start();
  const count = option('payments', 100_000), kBatchSize = 500, kClients = 8;
  for (const [index, api] of ['Ethereum', 'FISCO BCOS'].entries()) {
    const options = { name: `signer${index}`, settings: index ? 'group = group0' : '' };
    const service = await (await Signer.make(chain, [index ? chain.native(0) : chain.web3(0)], options)).start();
    try {
      const began = now();
      await Promise.all(Array.from({ length: kClients }, async (_, client) => {
        for (let first = client * kBatchSize; first < count; first += kClients * kBatchSize)
          await service.batch(Array.from({ length: Math.min(kBatchSize, count - first) }, (_, i) => service.payment(`${api} ${first + i}`, payee(index))));
      }));
      const [user, system] = readFileSync(`/proc/${service.process.pid}/stat`, 'utf8').split(' ').slice(13, 15).map(Number);
      console.log(`${api}, one key through the signer: ${Math.round(1000 * count / (now() - began))} tx/s, ` +
        `${Math.round(10_000 * (user + system) / count)} µs of the signer's CPU per payment`);
      assert.equal(await balanceOf(chain.web3(0), payee(index)), count);
    } finally { await service.kill(); }
  }
  console.log(chain.run('bench', 'transfer', '--rpc', chain.web3(0), '--txs', String(count)));
}
