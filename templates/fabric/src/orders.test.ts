// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { GatewayError } from '@hyperledger/fabric-gateway';
import { startDevelopment } from './development.js';

const { buyer, supplier, stop } = await startDevelopment();

// The chaincode's message is in the error's details, which have one entry per peer.
const chaincodeError = (pattern: RegExp) => (error: unknown) =>
  error instanceof GatewayError && error.details.some(detail => pattern.test(detail.message));

describe('orders', { timeout: 120_000 }, () => {
  after(stop);

  test('two organisations complete an order', async () => {
    await buyer.place('PO-1', 'Org2MSP', 'flour', 40);
    await supplier.waitFor('PO-1', 'placed');
    await supplier.ship('PO-1');
    await buyer.waitFor('PO-1', 'shipped');
    await buyer.receive('PO-1');
    const expected = { id: 'PO-1', buyer: 'Org1MSP', supplier: 'Org2MSP', item: 'flour', quantity: 40, status: 'received' };
    assert.deepEqual(await buyer.read('PO-1'), expected);
  });

  test('the buyer cannot ship or overwrite an order', async () => {
    await buyer.place('PO-2', 'Org2MSP', 'salt', 1);
    await assert.rejects(buyer.ship('PO-2'), chaincodeError(/only Org2MSP/));
    await assert.rejects(buyer.place('PO-2', 'Org2MSP', 'salt', 2), chaincodeError(/already exists/));
  });

  test('reading an unknown order fails', async () => {
    await assert.rejects(buyer.read('PO-0'), chaincodeError(/does not exist/));
  });
});
