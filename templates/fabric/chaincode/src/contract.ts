// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every endorsing peer runs this code and must get the same result, so do not use clocks, randomness or the network.
import { Context, Contract, Transaction } from 'fabric-contract-api';
import { type Order, place, receive, ship } from './order';

// The prefix separates orders from any other kind of record that you add.
function orderKey(ctx: Context, id: string): string {
  return ctx.stub.createCompositeKey('order', [id]);
}

async function load(ctx: Context, id: string): Promise<Order> {
  const json = await ctx.stub.getState(orderKey(ctx, id));
  if (json.length === 0) throw new Error(`order ${id} does not exist`);
  return JSON.parse(Buffer.from(json).toString());
}

async function save(ctx: Context, order: Order): Promise<void> {
  const json = Buffer.from(JSON.stringify(order));
  await ctx.stub.putState(orderKey(ctx, order.id), json);
  ctx.stub.setEvent('OrderChanged', json);
}

export class OrderContract extends Contract {
  @Transaction()
  async Place(ctx: Context, id: string, supplier: string, item: string, quantity: number): Promise<void> {
    const order = place({ id, buyer: ctx.clientIdentity.getMSPID(), supplier, item, quantity });
    const existing = await ctx.stub.getState(orderKey(ctx, id));
    if (existing.length > 0) throw new Error(`order ${id} already exists`);
    await save(ctx, order);
  }

  @Transaction()
  async Ship(ctx: Context, id: string): Promise<void> {
    await save(ctx, ship(await load(ctx, id), ctx.clientIdentity.getMSPID()));
  }

  @Transaction()
  async Receive(ctx: Context, id: string): Promise<void> {
    await save(ctx, receive(await load(ctx, id), ctx.clientIdentity.getMSPID()));
  }

  @Transaction(false)
  async Read(ctx: Context, id: string): Promise<string> {
    return JSON.stringify(await load(ctx, id));
  }
}

export const contracts = [OrderContract];
