// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a form's payment ID in the browser until its outcome has been shown. Sending the same call again after a lost
// reply or a reload therefore finds the first payment (docs/reference/payment-ids.md).
import { keccak256, randomBytes } from 'ethers/crypto';
import { hexlify, toUtf8Bytes } from 'ethers/utils';
import { builtIn, group, setting, web3 } from '../api/node';

export const DUPLICATE_STATUS = 64;

const hashOf = (text: string): string => keccak256(toUtf8Bytes(text));

export class PaymentId {
  readonly text: string;
  private readonly storageKey: string;

  /** `call` has everything that distinguishes the payment from the account's others. */
  private constructor(
    private readonly from: string,
    call: unknown[],
  ) {
    this.storageKey = `payment ${hashOf(JSON.stringify([group.value, from, ...call]))}`;
    this.text = localStorage.getItem(this.storageKey) ?? `console-${hexlify(randomBytes(12)).slice(2)}`;
  }

  /** Returns nothing in a group without payment IDs. */
  static of(from: string, call: unknown[]): PaymentId | undefined {
    return setting('feature_payment_ids') === '1' ? new PaymentId(from, call) : undefined;
  }

  get accessList(): { address: string; storageKeys: string[] }[] {
    return [{ address: builtIn(0x1100), storageKeys: [hashOf(this.text)] }];
  }

  get noncePrefix(): string {
    return `payment-id:${BigInt(hashOf(this.text))}:0:`;
  }

  /** True if an earlier attempt may have been sent. */
  get isKept(): boolean {
    return localStorage.getItem(this.storageKey) !== null;
  }

  /** Call it before anything is signed. */
  keep(): void {
    localStorage.setItem(this.storageKey, this.text);
  }

  forget(): void {
    localStorage.removeItem(this.storageKey);
  }

  /** Returns the hash of the transaction that has used a kept ID, if there is one. */
  async firstTransaction(): Promise<string | undefined> {
    if (!this.isKept) return undefined;
    return (await web3<{ transactionHash: string } | null>('hanse_getPayment', this.from, this.text))?.transactionHash;
  }
}
