// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The page's balances, invoices, offers and payments, all read from the SQL export.
import { hexToString, zeroAddress, type Hex } from 'viem';
import { parties, type Chain, type Party } from './chain.ts';
import type { Exporter } from './exporter.ts';
import { toDay, toEuros } from './units.ts';

type Balances = Record<Party, string>;
type Addresses = Chain['addresses'];

export interface Overview {
  block: number;
  balances: Balances;
  invoices: { id: string; number: string; amount: string; due: string; status: string; holdings: Balances }[];
  offers: { id: string; number: string; amount: string; price: string; status: string }[];
  payments: { time: string; payer: string; payee: string; amount: string; transaction: string }[];
}

const invoicesSql = `
  SELECT id, number, amount, due_time, CASE
    WHEN id IN (SELECT id FROM invoices_evt_paid) THEN 'paid'
    WHEN id IN (SELECT id FROM invoices_evt_accepted) THEN 'accepted'
    WHEN id IN (SELECT id FROM invoices_evt_cancelled) THEN 'rejected'
    ELSE 'submitted' END AS status
  FROM invoices_evt_submitted WHERE supplier = ? AND debtor = ?
  ORDER BY _block_number DESC, _log_index DESC`;

const offersSql = `
  SELECT o.id, i.number, terms_quantity, terms_price, CASE
    WHEN o.id IN (SELECT id FROM market_evt_settled) THEN 'financed'
    WHEN o.id IN (SELECT id FROM market_evt_cancelled) THEN 'declined'
    WHEN CAST(terms_deadline AS INTEGER) < CAST(? AS INTEGER) THEN 'expired'
    ELSE 'open' END AS status
  FROM market_evt_offered o JOIN invoices_evt_submitted i ON i.id = o.terms_token_id
  WHERE o.buyer = ? AND terms_asset = i._address AND terms_cash = ?
  ORDER BY o._block_number DESC, o._log_index DESC`;

// Any contract can emit a transfer event, so always filter by the token's address.
const transfersSql = `
  SELECT block_time, transaction_hash, from_address, to_address, amount, token_id
  FROM token_transfers WHERE token_address = ?
  ORDER BY block_number DESC, log_index DESC`;

// SQLite stores 256-bit amounts as text, and its sum() can round them.
function sumBalances(transfers: Record<string, string>[], addresses: Addresses): Balances {
  const balances = {} as Balances;
  for (const party of parties) {
    let cents = 0n;
    for (const transfer of transfers) {
      if (transfer.to_address === addresses[party]) cents += BigInt(transfer.amount);
      if (transfer.from_address === addresses[party]) cents -= BigInt(transfer.amount);
    }
    balances[party] = toEuros(cents);
  }
  return balances;
}

export function readOverview(exporter: Exporter, addresses: Addresses, now: number): Overview {
  const cash = exporter.query(transfersSql, addresses.Deposit);
  const units = exporter.query(transfersSql, addresses.Invoices);
  const names: Record<string, string> = {
    [addresses.supplier]: 'Supplier',
    [addresses.buyer]: 'Buyer',
    [addresses.bank]: 'Bank',
    [addresses.Invoices]: 'Invoices contract',
    [zeroAddress]: 'New deposit',
  };
  return {
    block: exporter.lastBlock(),
    balances: sumBalances(cash, addresses),
    invoices: exporter.query(invoicesSql, addresses.supplier, addresses.buyer).map(row => ({
      id: row.id,
      number: hexToString(row.number as Hex, { size: 32 }),
      amount: toEuros(row.amount),
      due: toDay(Number(row.due_time)),
      status: row.status,
      holdings: sumBalances(units.filter(transfer => transfer.token_id === row.id), addresses),
    })),
    offers: exporter.query(offersSql, String(now), addresses.bank, addresses.Deposit).map(row => ({
      id: row.id,
      number: hexToString(row.number as Hex, { size: 32 }),
      amount: toEuros(row.terms_quantity),
      price: toEuros(row.terms_price),
      status: row.status,
    })),
    payments: cash.slice(0, 10).map(row => ({
      time: row.block_time,
      payer: names[row.from_address] ?? row.from_address,
      payee: names[row.to_address] ?? row.to_address,
      amount: toEuros(row.amount),
      transaction: row.transaction_hash,
    })),
  };
}
