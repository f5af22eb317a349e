// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { getContract } from 'viem';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { contracts } from '../generated/contracts.ts';
import { createApp } from '../src/app.ts';
import { client, deploy, transact } from '../src/chain.ts';

test('only the buyer can confirm a delivery, and only once', async () => {
  const orders = getContract({ abi: contracts.Orders.abi, address: await deploy(contracts.Orders), client });
  await transact(() => orders.write.place(['Steel coils', 12]));

  const stranger = privateKeyToAccount(generatePrivateKey());
  await assert.rejects(transact(() => orders.write.confirmDelivery([0n], { account: stranger })), /NotTheBuyer/);

  await transact(() => orders.write.confirmDelivery([0n]));
  assert.equal((await orders.read.get([0n])).isDelivered, true);
  await assert.rejects(transact(() => orders.write.confirmDelivery([0n])), /AlreadyDelivered/);
});

test('concurrent orders are all recorded, except an empty one', async () => {
  const app = await createApp();
  const place = (quantity: number) => app.inject({ method: 'POST', url: '/orders', body: { item: 'Bolts', quantity } });
  const responses = await Promise.all([1, 0, 2, 3].map(place));
  assert.deepEqual(responses.map(one => one.statusCode), [200, 422, 200, 200]);
  assert.deepEqual(responses[1].json(), { error: 'EmptyOrder()' });
  assert.equal((await app.inject('/orders')).json().orders.length, 3);
});
