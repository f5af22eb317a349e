// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { getContract } from 'viem';
import { contracts } from '../generated/contracts.ts';
import { createApp } from '../src/app.ts';
import { client, deploy, transact } from '../src/chain.ts';

const STRANGER = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8';

test('only the buyer can confirm a delivery, and only once', async () => {
  const orders = getContract({ abi: contracts.Orders.abi, address: await deploy(contracts.Orders), client });
  await transact(orders, 'place', ['Steel coils', 12]);

  await assert.rejects(client.simulateContract({ ...orders, functionName: 'confirmDelivery', args: [0n], account: STRANGER }), /NotTheBuyer/);

  await transact(orders, 'confirmDelivery', [0n]);
  assert.equal((await orders.read.get([0n])).isDelivered, true);
  await assert.rejects(transact(orders, 'confirmDelivery', [0n]), /AlreadyDelivered/);
});

test('concurrent orders are all recorded, except an empty one', async () => {
  const app = await createApp();
  const place = (quantity: number) => app.inject({ method: 'POST', url: '/orders', body: { item: 'Bolts', quantity } });
  const responses = await Promise.all([1, 0, 2, 3].map(place));
  assert.deepEqual(responses.map(one => one.statusCode), [200, 422, 200, 200]);
  assert.equal(responses[1].json().error, 'EmptyOrder()');
  assert.equal((await app.inject('/orders')).json().orders.length, 3);
});

test('an Idempotency-Key places one order, and cannot be used for another', async () => {
  const app = await createApp();
  const headers = { 'Idempotency-Key': randomUUID() };
  const place = (quantity: number) => app.inject({ method: 'POST', url: '/orders', headers, body: { item: 'Rye', quantity } });
  const [first, repeated] = await Promise.all([place(1), place(1)]);
  assert.equal(first.statusCode, 200);
  assert.deepEqual(repeated.json(), first.json());

  const other = await place(2);
  assert.equal(other.statusCode, 409);
  assert.equal(other.json().transactionHash, first.json().transactionHash);
  assert.equal((await app.inject('/orders')).json().orders.length, 1);
});

test('a mistyped address and ambiguous JSON are rejected', async () => {
  const app = await createApp();
  for (const [url, body, message] of [
    [`/api/Orders/${STRANGER.slice(0, -1)}3/count`, '{}', /checksum/],
    ['/orders', '{"item": "Rye", "quantity": 1.000}', /decimal point/],
    ['/orders', '{"item": "Rye", "quantity": 1, "quantity": 2}', /repeated/],
    ['/orders', '{"item": "Rye", "quantity": "4294967296"}', /range/],
  ] as const) {
    const response = await app.inject({ method: 'POST', url, headers: { 'Content-Type': 'application/json' }, body });
    assert.equal(response.statusCode, 400, body);
    assert.match(response.json().error, message);
  }
});
