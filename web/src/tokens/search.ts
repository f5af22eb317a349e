// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { callGroup } from '../api/node';
import type { Page } from '../api/types';
import { cut } from '../text/format';
import type { TokenTotals } from './balances';
import { tokenNameOf, unitOf } from './metadata';

export interface Payments {
  reference: string;
  items: {
    hash: string;
    time_ms: number;
    token: string;
    reference: string;
    transfer: { from: string; to: string; amount: string } | null;
  }[];
  older: number | null;
  first_block: number;
}

export async function findPayments(reference: string, before: number | null = null): Promise<Payments> {
  return { ...(await callGroup<Payments>('payments', { reference, before })), reference };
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
