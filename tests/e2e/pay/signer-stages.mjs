// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ethers, option } from '../harness/chain.mjs';
import { Signer } from '../payments/fixture.mjs';
import { csvOf, kPayees, openDesk } from './desk.mjs';

const tokenCall = ({ token }, signer, id, name, ...args) =>
  ['eth_sendTransaction', { from: signer.account, to: token.target, data: token.interface.encodeFunctionData(name, args), idempotencyKey: id }];

export async function approvals(chain) {
  const desk = await openDesk(chain), signer = await Signer.make(chain, [chain.web3(0)]), [ann] = kPayees;
  const clerk = signer.allow('clerk', '--token', desk.token.target, '--rpc', chain.web3(0), '--approval-above', '100.00 EUR');
  const chief = signer.allow('chief', '--approves'), other = signer.allow('other');
  const ask = async (url, ...call) => (await signer.batch([call], url))[0];
  const send = (url, id, cents) => ask(url, ...tokenCall(desk, signer, id, 'transfer', ann, cents));
  const held = async () => (await ask(chief, 'hanse_listPayments', signer.account)).result;
  const approve = (url, { id, digest }) => ask(url, 'hanse_approvePayment', signer.account, id, digest);
  await signer.start();
  try {
    assert((await send(clerk, 'small', 10_000)).result);
    assert.equal((await send(clerk, 'large', 10_001)).error.code, -32010);
    assert.equal((await send(clerk, 'large', 10_002)).error.code, -32004);
    assert.match((await send(chief, 'own', 1)).error.message, /may only approve/);
    const [, transaction] = tokenCall(desk, signer, 'signed', 'transfer', ann, 1);
    assert.match((await ask(clerk, 'eth_signTransaction', { ...transaction, nonce: '0x0', gas: '0xfffff', chainId: '0x1' })).error.message, /use eth_sendTransaction/);
    const [large] = await held();
    assert.deepEqual([large.id, large.status, large.payments], ['large', 'awaiting_approval', [{ payee: ann, amount: '10001' }]]);
    assert.match((await approve(clerk, large)).error.message, /may not approve/);
    assert((await approve(chief, { ...large, digest: ethers.ZeroHash })).error);
    assert.deepEqual(await desk.balances([ann]), [10_000]);
    assert.match((await ask(other, 'hanse_cancelPayment', signer.account, 'large')).error.message, /another caller/);
    for (let i = 0; i < 2; i++) assert((await approve(chief, large)).result);
    await send(clerk, 'unwanted', 20_000);
    assert.equal((await ask(chief, 'hanse_cancelPayment', signer.account, 'unwanted')).result.status, 'cancelled');
    assert((await send(clerk, 'large', 10_001)).result);
    assert.equal((await send(clerk, 'large', 10_002)).error.code, -32004);

    const pay = () => desk.pay(desk.save('two.csv', csvOf([[ann, 1, 'a'], [ann, 200, 'b']])), '--batch', 'two', '--signer-url', clerk);
    assert.match((await pay()).stdout, /open +1 payment[^]*line 3: .*approval/);
    await approve(chief, (await held())[0]);
    assert.equal((await pay()).status, 0);
    assert.deepEqual([await held(), await desk.balances([ann])], [[], [40_101]]);
    const log = readFileSync(join(signer.dir, 'signed.log'), 'utf8');
    assert(log.includes(`"payments":[{"payee":"${ann}","amount":"10001"}]`) && log.includes('"caller":"chief","approves":"large"'), log);
    assert.match(log, /"caller":"chief","method":"eth_sendTransaction","refused"[^]*"method":"hanse_approvePayment","refused"/);

    assert.equal((await desk.run('doctor', signer.dir)).status, 0);
    writeFileSync(join(signer.dir, 'api.key'), 'a secret');
    const backup = await desk.run('backup', signer.dir, desk.path('copy'));
    assert(backup.status === 0 && backup.stdout.includes('api.key is not in') && !existsSync(desk.path('copy/api.key')), backup.output);
    await signer.kill();
    assert.match((await desk.run('doctor', signer.dir)).stdout, /no signer responds/);
    signer.dir = desk.path('copy');
    await signer.start();
    assert((await send(clerk, 'restored', 1)).result);
  } finally { await signer.kill(); }
}

// Two signers with one key get random transfers, batches and approvals in parallel, and lose their outboxes.
export async function limits(chain) {
  const kAmountMax = 1000, kDailyMax = 30_000, allowed = kPayees.slice(0, 3);
  const desk = await openDesk(chain), signers = [];
  for (const name of ['first', 'second']) {
    const signer = await Signer.make(chain, [chain.web3(0)], { name });
    signer.url = signer.allow('clerk', '--token', desk.token.target, '--rpc', chain.web3(0), '--amount-max', '10', '--daily-max', '300 EUR', '--payees', ...allowed);
    signer.smallUrl = signer.allow('small', '--token', desk.token.target, '--rpc', chain.web3(0), '--amount-max', '1', '--daily-max', '300 EUR');
    signers.push(signer);
  }
  let state = option('seed', 1), id = 0;
  const random = count => (state = state * 48_271 % 2_147_483_647) % count;
  const request = signer => {
    const pair = max => [kPayees[random(4)], 1 + random(max)];
    const [name, ...args] = [['transfer', ...pair(1200)], ['approve', ...pair(1200)], ['transferWithReference', ...pair(1200), 'r'],
      ['transferOnceBatch', [0, 1].map(i => [...pair(800), `${id}/${i}`])], ['approve', allowed[0], ethers.MaxUint256]][random(5)];
    return tokenCall(desk, signer, `p${id++}`, name, ...args);
  };
  const causes = new Set();
  try {
    for (let round = 0; round < 4; round++) {
      await Promise.all(signers.map(signer => signer.start()));
      const responses = await Promise.all([
        ...[...signers, ...signers].map(signer => signer.batch(Array.from({ length: 12 }, () => request(signer)))),
        ...signers.map(signer => signer.batch(Array.from({ length: 12 }, () => tokenCall(desk, signer, `p${id++}`, 'transfer', allowed[0], 100)), signer.smallUrl))]);
      for (const { error } of responses.flat()) causes.add(error?.message.match(/may not pay|in one transaction|24 hours/)?.[0] ?? error?.message);
      for (const signer of signers) {
        await signer.kill();
        rmSync(join(signer.dir, 'outbox'), { recursive: true });
      }
    }
  } finally { await Promise.all(signers.map(signer => signer.kill())); }
  assert.deepEqual(causes, new Set([undefined, 'may not pay', 'in one transaction', '24 hours']));
  const events = (await Promise.all(['Transfer', 'Approval'].map(name => desk.token.queryFilter(desk.token.filters[name](signers[0].account))))).flat();
  const sumOf = list => list.reduce((sum, event) => sum + Number(event.args[2]), 0);
  assert(events.every(event => allowed.includes(event.args[1].toLowerCase())));
  for (const own of Object.values(Object.groupBy(events, event => event.transactionHash))) assert(sumOf(own) <= kAmountMax);
  assert(sumOf(events) <= kDailyMax && sumOf(events) > kDailyMax - kAmountMax, `${sumOf(events)} cents were spent`);
}
