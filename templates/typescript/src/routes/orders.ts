// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The routes behind the sample page. They use a typed client, so `npm test` finds calls that no longer fit the contract.
import type { FastifyInstance } from 'fastify';
import { getContract } from 'viem';
import { contracts } from '../../generated/contracts.ts';
import { objectSchema, parseAddress } from '../abi-json.ts';
import { client, deploy, transact } from '../chain.ts';
import { KEY_HEADER, type KeyHeader } from '../signer.ts';

const PAGE_SIZE = 20;

export default async function orderRoutes(app: FastifyInstance): Promise<void> {
  const { ORDERS_ADDRESS, HANSE_DEV_DIR } = process.env;
  if (!ORDERS_ADDRESS && !HANSE_DEV_DIR) throw new Error('deploy contracts/Orders.sol and set ORDERS_ADDRESS');
  const address = ORDERS_ADDRESS ? parseAddress(ORDERS_ADDRESS) : await deploy(contracts.Orders);
  const orders = getContract({ abi: contracts.Orders.abi, address, client });

  app.get('/orders', async () => {
    const count = await orders.read.count();
    const newest = Array.from({ length: Math.min(Number(count), PAGE_SIZE) }, (_, i) => count - BigInt(i + 1));
    return { address, orders: await Promise.all(newest.map(async id => ({ id, ...(await orders.read.get([id])) }))) };
  });

  const headers = KEY_HEADER;
  const body = objectSchema([{ name: 'item', type: 'string' }, { name: 'quantity', type: 'uint32' }]);
  app.post<{ Headers: KeyHeader; Body: { item: string; quantity: string } }>('/orders', { schema: { headers, body } }, async request => {
    const { item, quantity } = request.body;
    const key = request.headers['idempotency-key'];
    const { transactionHash, blockNumber } = await transact(orders, 'place', [item, Number(quantity)], { key });
    return { transactionHash, blockNumber };
  });

  const params = objectSchema([{ name: 'id', type: 'uint256' }]);
  app.post<{ Headers: KeyHeader; Params: { id: string } }>('/orders/:id/delivery', { schema: { headers, params } }, async request => {
    const key = request.headers['idempotency-key'];
    const { transactionHash, blockNumber } = await transact(orders, 'confirmDelivery', [BigInt(request.params.id)], { key });
    return { transactionHash, blockNumber };
  });
}
