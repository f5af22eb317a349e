// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The operations behind POST /api/NAME, each with the JSON Schema of its body.
import { parties, type Party } from './chain.ts';
import type { Finance } from './finance.ts';
import type { Operation } from './operations.ts';
import { toCents } from './units.ts';

export interface Fields {
  id: number;
  number: string;
  amount: string;
  price: string;
  days: number;
  holder: Party;
}

export interface Action {
  body: object;
  run: (fields: Fields, operation: Operation) => Promise<void>;
}

const positiveEuros = { type: 'string', pattern: '^(?=.*[1-9])\\d{1,12}(\\.\\d{1,2})?$' };
const schemas: Record<keyof Fields, object> = {
  id: { type: 'integer', minimum: 1, maximum: Number.MAX_SAFE_INTEGER },
  number: { type: 'string', pattern: '^(?=.*\\S)\\P{C}+$' },
  amount: positiveEuros,
  price: positiveEuros,
  days: { type: 'integer', minimum: 1, maximum: 365 },
  holder: { enum: parties },
};

function action<Name extends keyof Fields>(required: Name[], run: (fields: Pick<Fields, Name>, operation: Operation) => Promise<void>): Action {
  const properties = Object.fromEntries(required.map(name => [name, schemas[name]]));
  return { body: { type: 'object', required, properties }, run };
}

export function createActions(finance: Finance, reconcile: () => Promise<void>): Record<string, Action> {
  return {
    'submit': action(['number', 'amount', 'days'], ({ number, amount, days }, operation) => finance.submit(operation, number.trim(), toCents(amount), days)),
    'accept': action(['id'], ({ id }, operation) => finance.accept(operation, id)),
    'reject': action(['id'], ({ id }, operation) => finance.reject(operation, id)),
    'offer': action(['id', 'amount', 'price'], ({ id, amount, price }, operation) => finance.offer(operation, id, toCents(amount), toCents(price))),
    'buy': action(['id'], ({ id }, operation) => finance.buy(operation, id)),
    'decline': action(['id'], ({ id }, operation) => finance.decline(operation, id)),
    'pay': action(['id'], ({ id }, operation) => finance.pay(operation, id)),
    'redeem': action(['id', 'holder'], ({ id, holder }, operation) => finance.redeem(operation, id, holder)),
    'book-fee': action(['amount'], ({ amount }) => finance.bookFee(toCents(amount))),
    'pay-fee': action(['amount'], ({ amount }, operation) => finance.payFee(operation, toCents(amount))),
    'reconcile': action([], reconcile),
  };
}
