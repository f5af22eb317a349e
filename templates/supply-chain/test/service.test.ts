// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One scenario against a real chain, export and reconciliation. Each test continues from the previous one.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { createTestClient, http } from 'viem';
import { revertNameOf } from '../src/chain.ts';
import { startService, type State } from '../src/service.ts';
import { secondsPerDay, toCents } from '../src/units.ts';

const node = createTestClient({ mode: 'anvil', transport: http(process.env.HANSE_WEB3_URL) });
let day = Math.floor(Date.now() / 1000 / secondsPerDay);

// Moves the chain to noon on a later day, so that the real midnight cannot interrupt a test.
async function advanceDays(days: number) {
  day += days;
  await node.setNextBlockTimestamp({ timestamp: BigInt((day + 0.5) * secondsPerDay) });
  await node.mine({ blocks: 1 });
}

await advanceDays(1);
const directory = mkdtempSync(join(tmpdir(), 'supply-chain-'));
const { url, chain, stop } = await startService(directory, 0, 500);
after(async () => {
  await stop();
  rmSync(directory, { recursive: true });
});

async function post(action: string, body: object, key?: string) {
  const headers = { 'content-type': 'application/json', ...(key && { 'idempotency-key': key }) };
  const response = await fetch(`${url}/api/${action}`, { method: 'POST', headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
}

async function state(): Promise<State> {
  const response = await fetch(`${url}/api/state`);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

async function reconcile() {
  await post('reconcile', {});
  return (await state()).reconciliations[0];
}

test('the bank finances part of an accepted invoice, and cannot buy that part twice', async () => {
  const offer = { id: 1, amount: '60000', price: '59400.05' };
  await post('submit', { number: 'INV-1', amount: '100000', days: 60 });
  await assert.rejects(post('offer', offer), /409.*does not hold/);
  await post('accept', { id: 1 });
  await post('offer', offer);
  await post('offer', offer);
  await post('buy', { id: 1 });
  await assert.rejects(post('buy', { id: 1 }), /409.*not open/);
  await assert.rejects(post('buy', { id: 2 }), /409.*does not hold/);
  await post('decline', { id: 2 });
  const { balances, invoices, offers } = await state();
  assert.equal(balances.supplier, '59400.05');
  assert.deepEqual(invoices[0].holdings, { supplier: '40000.00', buyer: '0.00', bank: '60000.00' });
  assert.deepEqual(offers.map(({ status }) => status), ['declined', 'financed']);
});

test('the credit limit counts only unpaid invoices', async () => {
  await post('submit', { number: 'INV-2', amount: '500000', days: 30 });
  await assert.rejects(post('accept', { id: 2 }), /409.*credit limit/);
  await post('pay', { id: 1 });
  await post('accept', { id: 2 });
});

test('each holder redeems its part of a paid invoice', async () => {
  await post('redeem', { id: 1, holder: 'bank' });
  await post('redeem', { id: 1, holder: 'supplier' });
  await assert.rejects(post('redeem', { id: 2, holder: 'supplier' }), /409.*status/);
  assert.deepEqual((await state()).balances, { supplier: '99400.05', buyer: '900000.00', bank: '1000599.95' });
});

test('only the bank creates deposits and sets limits', async () => {
  const isUnauthorized = (error: unknown): boolean => revertNameOf(error) === 'OwnableUnauthorizedAccount';
  await assert.rejects(chain.send('buyer', 'Deposit', 'mint', [chain.addresses.buyer, 1]), isUnauthorized);
  await assert.rejects(chain.send('buyer', 'Invoices', 'setCreditLimit', [chain.addresses.buyer, 1]), isUnauthorized);
});

test('concurrent requests all succeed', async () => {
  await Promise.all(['A', 'B', '发票'].map(number => post('submit', { number, amount: '1', days: 1 })));
  await post('reject', { id: 5 });
  const { invoices } = await state();
  assert.deepEqual(invoices.map(({ number }) => number).sort(), ['A', 'B', 'INV-1', 'INV-2', '发票']);
  assert.equal(invoices[0].status, 'rejected');
});

test('invalid requests are rejected', async () => {
  for (const amount of ['0.00', '-1', '1.005', '1e3', '']) {
    await assert.rejects(post('submit', { number: 'C', amount, days: 1 }), /400.*amount/);
  }
  await assert.rejects(post('submit', { number: '票'.repeat(11), amount: '1', days: 1 }), /409.*32 bytes/);
  await assert.rejects(post('submit', { number: 'INV-1', amount: '1', days: 1 }), /409.*already used/);
  await assert.rejects(post('buy', { id: 99 }), /409.*no such offer/);
  await assert.rejects(post('pay', { id: 99 }), /409.*no such invoice/);
});

test('a foreign Host or Origin header is rejected', async () => {
  for (const headers of [{ host: `other.example:${new URL(url).port}` }, { origin: 'http://other.example' }, { origin: 'null' }]) {
    const [response] = await once(get(`${url}/api/state`, { headers }), 'response');
    response.resume();
    assert.equal(response.statusCode, 403);
  }
});

test('the statement matches the ledger until one cent is changed', async () => {
  const clean = await reconcile();
  assert.deepEqual([clean.matched, clean.differences, clean.doubts], [6, 0, 0]);
  const path = join(directory, 'statements', `${clean.day}.csv`);
  const original = readFileSync(path, 'utf8');
  writeFileSync(path, original.replace('59400.05', '59400.06'));
  const { lines } = await reconcile();
  writeFileSync(path, original);
  assert.deepEqual(lines.map(line => [line.class, line.difference]), [['different', '0.01']]);
});

test('days close automatically, and a booked fee stays open until it is paid', { timeout: 60_000 }, async () => {
  await post('book-fee', { amount: '24.99' });
  await advanceDays(2);
  while ((await state()).reconciliations.filter(({ closed }) => closed).length < 2) await sleep(100);
  const [{ lines }] = (await state()).reconciliations;
  assert.deepEqual(lines.map(line => [line.class, line.file_amount, line.age_days]), [['only_in_file', '24.99', '1']]);
  await post('pay-fee', { amount: '24.99' });
  const result = await reconcile();
  assert.deepEqual([result.matched, result.differences], [1, 0]);
});

test('a transfer outside the service appears on the page and as a difference', async () => {
  await chain.send('supplier', 'Deposit', 'transfer', [chain.addresses.buyer, 5]);
  assert.equal((await state()).balances.supplier, '99400.00');
  const { lines } = await reconcile();
  assert.deepEqual(lines.map(line => [line.class, line.chain_amount]), [['only_on_chain', '0.05']]);
});

test('an Idempotency-Key pays once, and cannot be used for another request', async () => {
  const before = toCents((await state()).balances.buyer);
  await Promise.all([1, 2].map(() => post('pay-fee', { amount: '3' }, 'fee-1')));
  await assert.rejects(post('pay-fee', { amount: '4' }, 'fee-1'), /409.*different request.*"transactionHash":"0x/);
  assert.equal(toCents((await state()).balances.buyer), before - 300n);
});

test('an offer expires after a day', async () => {
  await post('offer', { id: 2, amount: '100', price: '99' });
  await advanceDays(2);
  assert.equal((await state()).offers[0].status, 'expired');
  await assert.rejects(post('buy', { id: 3 }), /409.*expired/);
});
