// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Token balances from the node's index, which sums transfer events.
import { callGroup } from '../api/node';
import type { Page } from '../api/types';
import { formatAmount } from '../text/amounts';
import { Quantity } from '../text/files';
import { readOptionalAt, unitOf, type Standard } from './metadata';
import type { Holding } from './transfers';

export interface TokenTotals {
  address: string;
  standard: Standard;
  transfers: number;
  holders: number;
  unexplained: number;
  skipped_ids: number;
  supply: string | null;
}
export interface Balance {
  holder: string;
  token: string;
  standard: Standard;
  id: string | null;
  amount: string;
}

export const holdingOf = ({ token, standard, id, amount }: Balance): Holding => ({
  token,
  standard,
  amount: BigInt(amount),
  id: id === null ? undefined : BigInt(id),
});

/** Returns undefined if the contract has emitted no transfer. */
export const totalsOf = async (address: string): Promise<TokenTotals | undefined> =>
  (await callGroup<Page<TokenTotals>>('tokens', { address })).items[0];

/** Returns the CSV columns id, amount and base_units. */
export async function amountCells({ token, standard, id, amount }: Holding): Promise<unknown[]> {
  const decimals = standard === 'ERC-20' ? (await unitOf(token)).decimals : 0;
  return [
    id?.toString(),
    decimals === undefined ? '' : new Quantity(formatAmount(amount, { symbol: '', decimals })),
    amount,
  ];
}

/** Returns the contract's own `balanceOf` at a block, or undefined if it cannot be read. */
export async function reportedBalance(
  { holder, token, standard, id }: Balance,
  block: number,
): Promise<bigint | undefined> {
  if ((id !== null) !== (standard === 'ERC-1155')) return undefined;
  return readOptionalAt(
    `0x${block.toString(16)}`,
    token,
    `balanceOf(address${id === null ? '' : ', uint256'}) returns (uint256)`,
    id === null ? [holder] : [holder, BigInt(id)],
  );
}

export const BALANCE_HEADS = [
  'holder',
  'standard',
  'token',
  'symbol',
  'id',
  'amount',
  'base_units',
  'block',
  'base_units_reported_by_contract',
];
export const balanceRows = async (one: Balance, { last_block: block }: Page<Balance>): Promise<unknown[][]> => [
  [
    one.holder,
    one.standard,
    one.token,
    (await unitOf(one.token)).symbol,
    ...(await amountCells(holdingOf(one))),
    block,
    await reportedBalance(one, block!),
  ],
];

/** Omits the totals of tokens whose IDs are listed, so that the amounts add up. */
export const holdingRows = async (one: Balance, page: Page<Balance>): Promise<unknown[][]> =>
  one.standard === 'ERC-20' || one.id !== null ? balanceRows(one, page) : [];
