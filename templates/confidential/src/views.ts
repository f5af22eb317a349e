// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What each party can see. All views read the same public state, and differ only in the key that decrypts it.
import { describeSpend, TokenState, type EncryptedPayment } from '../lib/confidential/index.ts';
import type { Market } from './market.ts';

const PAYMENTS_SHOWN = 10;

export type Viewer = keyof Market['banks'] | 'supervisor' | 'member';

/** Amounts are cents, or undefined if the viewer cannot decrypt them. */
export interface View {
  banks: { name: string; cents?: bigint; bonds: bigint }[];
  offers: { id: bigint; buyer: string; seller: string; quantity: bigint; cents?: bigint; deadline: bigint }[];
  payments: { transaction: string; from: string; to: string; reference: string; cents?: bigint }[];
  /** The bank's own payments whose outcome its user has not seen. */
  pending: { counter: bigint; isWaiting: boolean; description: string }[];
  /** The sum of all balances and holds, which only a supervisor with the keys of all epochs can compute. It must equal the pool. */
  total?: bigint;
  pool: bigint;
}

export async function readView(market: Market, viewer: Viewer): Promise<View> {
  const { cash, bond, settlement, supervisor } = market;
  const state = await TokenState.latest(market.connection);
  const atBlock = { blockTag: state.block };
  const banks = Object.values(market.banks);
  const own = viewer === 'north' || viewer === 'south' ? market.banks[viewer].wallet : undefined;
  const audit = viewer === 'supervisor' ? await supervisor.partialAudit(state) : undefined;
  const nameOf = (address: string): string => banks.find(bank => bank.wallet.account === address)?.name ?? address;

  function centsOf(item: EncryptedPayment): bigint | undefined {
    if (audit) return supervisor.tryDecrypt(item).amount;
    return own && [item.from, item.to].includes(own.account) ? own.tryDecrypt(item).amount : undefined;
  }

  const view: View = { banks: [], offers: [], payments: [], pending: [], total: audit?.total, pool: await state.publicBalance(market.connection.token) };
  for (const { name, wallet } of banks) {
    const cents = wallet === own ? await own.balance(state) : audit?.accounts.find(one => one.address === wallet.account)?.balance;
    view.banks.push({ name, cents, bonds: await bond.balanceOf(wallet.account, atBlock) });
  }
  for (const hold of await state.activeHolds()) {
    const { id, from, to, settler, deadline } = hold;
    if (settler !== settlement.target) continue;
    const [asset, quantity] = await settlement.termsOf(cash.target, id, atBlock);
    const bonds = asset.toLowerCase() === bond.target ? quantity : 0n;
    view.offers.push({ id, buyer: nameOf(from), seller: nameOf(to), quantity: bonds, cents: centsOf(hold), deadline });
  }
  for (const payment of await state.latestPayments(PAYMENTS_SHOWN)) {
    const { transaction, from, to, reference } = payment;
    view.payments.push({ transaction, from: nameOf(from), to: nameOf(to), reference, cents: centsOf(payment) });
  }
  for (const spend of (await own?.pending(state)) ?? []) {
    view.pending.push({ counter: spend.counter, isWaiting: spend.status === 'waiting', description: describeSpend(spend) });
  }
  return view;
}
