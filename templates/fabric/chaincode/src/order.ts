// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The business rules. They do not use the ledger, so their tests need no network.

export interface Order {
  id: string;
  /** The MSP ID of the organisation that placed the order. */
  buyer: string;
  /** The MSP ID of the organisation that delivers the goods. */
  supplier: string;
  item: string;
  quantity: number;
  status: 'placed' | 'shipped' | 'received';
}

export function place(terms: Omit<Order, 'status'>): Order {
  if (!terms.id || !terms.supplier || !terms.item) throw new Error('an order needs an ID, a supplier and an item');
  if (!Number.isSafeInteger(terms.quantity) || terms.quantity < 1) throw new Error('the quantity must be a positive integer');
  if (terms.buyer === terms.supplier) throw new Error('the supplier must be another organisation');
  return { ...terms, status: 'placed' };
}

export function ship(order: Order, caller: string): Order {
  if (caller !== order.supplier) throw new Error(`only ${order.supplier} can ship order ${order.id}`);
  if (order.status !== 'placed') throw new Error(`order ${order.id} is already ${order.status}`);
  return { ...order, status: 'shipped' };
}

export function receive(order: Order, caller: string): Order {
  if (caller !== order.buyer) throw new Error(`only ${order.buyer} can receive order ${order.id}`);
  if (order.status !== 'shipped') throw new Error(`order ${order.id} is ${order.status}, not shipped`);
  return { ...order, status: 'received' };
}
