// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns the output of prestateTracer in diff mode into rows.
import type { Transaction } from '../api/types';

export const DIFF_OPTIONS = { tracer: 'prestateTracer', tracerConfig: { diffMode: true, disableCode: true } };

interface Account {
  balance?: string;
  nonce?: number;
  storage?: Record<string, string>;
}
export interface StateDiff {
  pre: Record<string, Account | undefined>;
  post: Record<string, Account | undefined>;
}
/** `field` is "balance", "nonce" or a storage slot. */
export interface Change {
  address: string;
  field: string;
  before: bigint;
  after: bigint;
}

const keysOf = (first = {}, second = {}): string[] => Object.keys({ ...first, ...second }).sort();

// `post` omits an unchanged balance or nonce, a cleared slot and a deleted account.
export function changesIn({ pre, post }: StateDiff): Change[] {
  return keysOf(pre, post).flatMap(address => {
    const before = pre[address] ?? {},
      after = post[address] ?? { balance: '0x0', nonce: 0 };
    const change = (field: string, old: string | number = 0, now: string | number = 0): Change => ({
      address,
      field,
      before: BigInt(old),
      after: BigInt(now),
    });
    return [
      change('balance', before.balance, after.balance ?? before.balance),
      change('nonce', before.nonce, after.nonce ?? before.nonce),
      ...keysOf(before.storage, after.storage).map(slot => change(slot, before.storage?.[slot], after.storage?.[slot])),
    ].filter(one => one.before !== one.after);
  });
}

/** Returns whether each EIP-7702 authorisation took effect. Each one that does must name, and increments, its account's nonce. */
export function appliedAuthorizations(tx: Transaction, { pre, post }: StateDiff, chainId: number): boolean[] {
  const nonces = new Map([[tx.from, Number(tx.nonce) + 1]]);
  return tx.authorizations.map(({ authority, chain_id: signedFor, nonce }) => {
    if (!authority || !['0', String(chainId)].includes(signedFor)) return false;
    const expected = nonces.get(authority) ?? pre[authority]?.nonce ?? 0;
    if (nonce !== String(expected) || (post[authority]?.nonce ?? 0) <= expected) return false;
    nonces.set(authority, expected + 1);
    return true;
  });
}
