// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Token balances from the node's index, which sums transfer events.
import { callGroup } from '../api/node';
import type { Page } from '../api/types';
import { decimal } from '../text/format';
import { unitOf, type Standard } from './metadata';
import type { Holding } from './transfers';

export interface TokenTotals { address: string; standard: Standard; transfers: number; holders: number; unexplained: number; supply: string | null }
export interface Balance { holder: string; token: string; standard: Standard; id: string | null; amount: string }

export const holdingOf = ({ token, standard, id, amount }: Balance): Holding => ({ token, standard, amount: BigInt(amount), id: id === null ? undefined : BigInt(id) });

/** Returns undefined if the contract has emitted no transfer. */
export const totalsOf = async (address: string): Promise<TokenTotals | undefined> => (await callGroup<Page<TokenTotals>>('tokens', { address })).items[0];

/** Returns the CSV columns id, amount and base_units. */
export async function amountCells({ token, standard, id, amount }: Holding): Promise<unknown[]> {
  const decimals = standard === 'ERC-20' ? (await unitOf(token)).decimals : 0;
  return [id?.toString(), decimals === undefined ? '' : decimal(amount, decimals).replaceAll(',', ''), String(amount)];
}

export const BALANCE_HEADS = ['holder', 'standard', 'token', 'symbol', 'id', 'amount', 'base_units'];
export const balanceRows = async (one: Balance): Promise<unknown[][]> =>
  [[one.holder, one.standard, one.token, (await unitOf(one.token)).symbol, ...await amountCells(holdingOf(one))]];
