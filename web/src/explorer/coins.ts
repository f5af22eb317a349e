// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The coin amounts that the methods `transactions` and `transaction` report.
import type { Page, TransactionSummary } from '../api/types';
import { coins } from '../text/format';

/** In wei. `paid` excludes `fee`. */
export type AccountAmounts = Record<'received' | 'paid' | 'fee', string>;
/** `coins` is null if the node does not know the block's movements, and absent outside an account's history. */
export interface HistoryItem extends TransactionSummary {
  coins?: AccountAmounts | null;
}
export interface HistoryPage extends Page<HistoryItem> {
  genesis_balance?: string;
  coin_gaps?: [first: number, last: number][];
}
export interface CoinMovements {
  items: { kind: string; from: string | null; to: string | null; amount: string }[];
  count: number;
}

export const changeOf = ({ received, paid, fee }: AccountAmounts): bigint =>
  BigInt(received) - BigInt(paid) - BigInt(fee);

export function signedCoins(wei: bigint): string {
  if (wei === 0n) return '0';
  return wei < 0n ? `−${coins(String(-wei))}` : `+${coins(String(wei))}`;
}
