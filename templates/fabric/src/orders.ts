// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A typed client for the chaincode. It works with any Fabric Gateway connection.
import type { Contract, Network } from '@hyperledger/fabric-gateway';
import type { Order } from '../chaincode/dist/order.js';

export const chaincodeName = 'orders';

const decode = (json: Uint8Array): Order => JSON.parse(new TextDecoder().decode(json));

/** Methods that change an order resolve when this organisation's peer has committed the transaction as valid. */
export class Orders {
  private readonly contract: Contract;

  constructor(private readonly network: Network) {
    this.contract = network.getContract(chaincodeName);
  }

  async place(id: string, supplier: string, item: string, quantity: number): Promise<void> {
    await this.contract.submitTransaction('Place', id, supplier, item, String(quantity));
  }

  async ship(id: string): Promise<void> {
    await this.contract.submitTransaction('Ship', id);
  }

  async receive(id: string): Promise<void> {
    await this.contract.submitTransaction('Receive', id);
  }

  async read(id: string): Promise<Order> {
    return decode(await this.contract.evaluateTransaction('Read', id));
  }

  /**
   * Waits until this organisation's peer has committed a status, which can be later than on other peers.
   * This replays all events; a long-running service should pass a `checkpoint` to getChaincodeEvents.
   */
  async waitFor(id: string, status: Order['status']): Promise<Order> {
    const events = await this.network.getChaincodeEvents(chaincodeName, { startBlock: 0n });
    try {
      for await (const event of events) {
        if (event.eventName !== 'OrderChanged') continue;
        const order = decode(event.payload);
        if (order.id === id && order.status === status) return order;
      }
      throw new Error(`the event stream ended before order ${id} was ${status}`);
    } finally {
      events.close();
    }
  }
}
