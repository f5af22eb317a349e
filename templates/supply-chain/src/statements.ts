// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Simulates the bank's accounting system, which writes one CSV statement per day. It books the instructions that it
// receives and never reads the export, so the two records can disagree.
import { appendFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Address, Hex } from 'viem';
import { toEuros } from './units.ts';

export interface Booking {
  description: 'Opening deposit' | 'Financing' | 'Invoice payment' | 'Redemption' | 'Service fee';
  payer: Address;
  payee: Address;
  cents: bigint;
}

export class Statements {
  private readonly directory: string;

  constructor(directory: string) {
    this.directory = directory;
    mkdirSync(directory, { recursive: true });
  }

  /** Returns the path of a day's statement. A day without bookings gets an empty statement. */
  ensureFile(day: string): string {
    const path = join(this.directory, `${day}.csv`);
    if (!existsSync(path)) writeFileSync(path, 'Date,Description,Amount,Currency,Payer,Payee,Reference\n');
    return path;
  }

  book(day: string, booking: Booking, reference?: Hex): void {
    const cells = [day, booking.description, toEuros(booking.cents), 'EUR', booking.payer, booking.payee, reference];
    appendFileSync(this.ensureFile(day), `${cells.join(',')}\n`);
  }
}
