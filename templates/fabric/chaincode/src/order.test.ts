// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { place, receive, ship } from './order';

const terms = { id: 'PO-1', buyer: 'Shop', supplier: 'Mill', item: 'flour', quantity: 5 };
const placed = place(terms);
const shipped = ship(placed, 'Mill');

test('an order keeps its terms until it is received', () => {
  assert.deepEqual(receive(shipped, 'Shop'), { ...terms, status: 'received' });
});

test('invalid terms are rejected', () => {
  for (const quantity of [0, -1, 1.5, NaN]) assert.throws(() => place({ ...terms, quantity }), /positive integer/);
  assert.throws(() => place({ ...terms, id: '' }), /needs an ID/);
  assert.throws(() => place({ ...terms, supplier: 'Shop' }), /another organisation/);
});

test('only the supplier ships and only the buyer receives', () => {
  assert.throws(() => ship(placed, 'Shop'), /only Mill/);
  assert.throws(() => receive(shipped, 'Mill'), /only Shop/);
});

test('steps cannot be skipped or repeated', () => {
  assert.throws(() => receive(placed, 'Shop'), /not shipped/);
  assert.throws(() => ship(shipped, 'Mill'), /already shipped/);
});
