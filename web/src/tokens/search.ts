// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { callGroup } from '../api/node';
import type { Page } from '../api/types';
import { cut } from '../text/format';
import type { TokenTotals } from './balances';
import { tokenNameOf, unitOf } from './metadata';

export interface Payment {
  hash: string;
  time_ms: number;
  status: number;
  token: string | null;
  reference: string;
  transfer: { from: string; to: string; amount: string } | null;
}

/** Events have the references of successful payments. Only transactions have failed payments and payment IDs. */
export const SOURCES = ['events', 'transactions'] as const;
export type Source = (typeof SOURCES)[number];
export type Payments = Record<Source, Page<Payment>> & { reference: string };

export async function findPayments(reference: string): Promise<Payments> {
  const [events, transactions] = await Promise.all(
    SOURCES.map(source => callGroup<Page<Payment>>('payments', { reference, source })),
  );
  return { reference, events, transactions };
}

export async function withOlderPayments(newer: Payments, source: Source): Promise<Payments> {
  const { items, older: before } = newer[source];
  const page = await callGroup<Page<Payment>>('payments', { reference: newer.reference, source, before });
  return { ...newer, [source]: { ...page, items: [...items, ...page.items] } };
}

/** Lists the newest first. A payment whose ID is also its reference is listed once. */
export function paymentsIn({ events, transactions }: Payments): Payment[] {
  const logged = new Set(events.items.map(one => one.hash));
  return [...events.items, ...transactions.items.filter(one => !logged.has(one.hash))].sort(
    (a, b) => b.time_ms - a.time_ms,
  );
}

const SEARCHED_MAX = 100; // Each token takes three contract calls.

/** Searches the names and symbols of the most used tokens. */
export async function findTokens(
  text: string,
): Promise<{ tokens: { id: string; name: string }[]; isComplete: boolean }> {
  const { items, older } = await callGroup<Page<TokenTotals>>('tokens', { count: SEARCHED_MAX });
  const named = await Promise.all(
    items.map(async ({ address }) => ({
      id: address,
      name: `${cut(await tokenNameOf(address), 60)} (${cut((await unitOf(address)).symbol, 16)})`,
    })),
  );
  return { tokens: named.filter(one => one.name.toLowerCase().includes(text.toLowerCase())), isComplete: !older };
}
