// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Amounts are cents in a bigint, or euros in a decimal string. They are never floating-point numbers.
import { parseUnits } from 'viem';

export const secondsPerDay = 86_400;

export function toCents(euros: string): bigint {
  return parseUnits(euros, 2);
}

/** Formats a non-negative amount, such as 1250 as "12.50". */
export function toEuros(cents: bigint | string): string {
  const digits = String(cents).padStart(3, '0');
  return `${digits.slice(0, -2)}.${digits.slice(-2)}`;
}

/** Returns the UTC date of a Unix time, such as "2026-01-31". Contracts accept times far beyond the year 9999. */
export function toDay(seconds: number): string {
  return new Date(Math.min(seconds * 1000, Date.UTC(9999, 11, 31))).toISOString().slice(0, 10);
}

export function nextDay(day: string): string {
  return toDay(Date.parse(day) / 1000 + secondsPerDay);
}
