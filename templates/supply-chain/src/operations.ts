// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gives each Idempotency-Key one operation. The signers keep its transactions from being repeated, and this file does
// the same for its booking. Memory suffices, because each start deploys new contracts.
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Hex, TransactionReceipt } from 'viem';
import type { Chain, ContractName, Party } from './chain.ts';
import { plainKey, TransactionError } from './signer.ts';

export class Operation {
  transactionHash?: Hex;
  isDone = false;
  private readonly chain: Chain;
  private readonly key: string;
  readonly request: unknown;
  readonly time: number;

  /** `time` is that of the first attempt, so that a retry computes the same deadlines and thus the same transaction. */
  constructor(chain: Chain, key: string, request: unknown, time: number) {
    this.chain = chain;
    this.key = key;
    this.request = request;
    this.time = time;
  }

  /** Sends the operation's transaction, or a preparatory one if `step` names it. */
  async send(party: Party, name: ContractName, functionName: string, args: unknown[], step?: string): Promise<TransactionReceipt> {
    const receipt = await this.chain.send(party, name, functionName, args, { key: this.key, step });
    if (!step) this.transactionHash = receipt.transactionHash;
    return receipt;
  }
}

export class Operations {
  private readonly byKey = new Map<string, Operation>();
  private readonly chain: Chain;

  constructor(chain: Chain) {
    this.chain = chain;
  }

  /** Runs `work`, unless it has already succeeded for this key. Run one operation at a time. */
  async run(header: string = randomUUID(), request: unknown, work: (operation: Operation) => Promise<void>): Promise<void> {
    const key = plainKey(header);
    const operation = this.byKey.get(key) ?? new Operation(this.chain, key, request, await this.chain.now());
    this.byKey.set(key, operation);
    if (!isDeepStrictEqual(operation.request, request)) {
      throw new TransactionError(409, 'The Idempotency-Key was used for a different request.', key, operation.transactionHash);
    }
    if (operation.isDone) return;
    try {
      await work(operation);
      operation.isDone = true;
    } catch (error) {
      const hash = operation.transactionHash;
      if (!hash || error instanceof TransactionError) throw error;
      console.error(`Booking ${hash} failed: ${(error as Error).message}`);
      throw new TransactionError(504, `Transaction ${hash} succeeded, but is not booked. Repeat the request with the same Idempotency-Key.`, key, hash);
    }
  }
}
