// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parser and the formatter of token amounts. The commands pass the same cases, tests/console/amounts.json.
import { t } from './language';

export interface Currency {
  symbol: string;
  decimals: number;
}

/** Formats base units exactly, so that `parseAmount` reads them back. Cents keep both digits. */
export function formatAmount(amount: bigint, { symbol, decimals }: Currency): string {
  const unit = 10n ** BigInt(decimals),
    digits = (amount % unit).toString().padStart(decimals, '0'),
    fraction = decimals === 2 ? digits : digits.replace(/0+$/, '');
  return `${amount / unit}${fraction && `.${fraction}`}${symbol && ` ${symbol}`}`;
}

/** Converts whole tokens, such as "12.50" or "12.50 EUR", to base units. Throws if the text is invalid or ambiguous. */
export function parseAmount(typed: string, { symbol, decimals }: Currency): bigint {
  const [, whole, mark, fraction, suffix] = /^(\d*)([.,]?)(\d*)\s*(.*)$/s.exec(typed.trim())!;
  const isNumber = whole + fraction !== '' && ['', symbol.toLowerCase()].includes(suffix.toLowerCase());
  const fits = mark !== ',' && fraction.length <= decimals;
  if (isNumber && !fits && /^[1-9]\d{0,2}$/.test(whole) && fraction.length === 3) {
    const [small, large] = [Number(`${whole}.${fraction}`), whole + fraction];
    throw new Error(
      t(
        `“${typed.trim()}” could mean ${small} or ${large}; write it without a thousands separator, and with a point before at most ${decimals} decimal places`,
        `“${typed.trim()}”可能是 ${small}，也可能是 ${large}：请勿使用千位分隔符，小数点后最多 ${decimals} 位`,
      ),
    );
  }
  if (!isNumber || !fits) {
    const example = `1500${decimals ? '.5' : ''} ${symbol}`.trim();
    throw new Error(
      t(
        `enter an amount such as “${example}”, without commas and with at most ${decimals} decimal places`,
        `请输入金额，如“${example}”，不能含逗号，且最多 ${decimals} 位小数`,
      ),
    );
  }
  const amount = BigInt(whole + fraction.padEnd(decimals, '0'));
  if (amount >= 2n ** 256n) throw new Error(t('the amount is too large', '金额过大'));
  return amount;
}
