// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { formatAmount } from './amounts';
import { isChinese, t } from './language';

const locale = (): string => (isChinese.value ? 'zh-CN' : 'en-GB');

/** With what would hide, or turn the direction of writing, spelled out. Line ends stay if `isOneLine` is false. */
export function visible(text: string, isOneLine = true): string {
  return text.replace(/[\p{Cc}\u061c\u200b\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/gu, letter =>
    !isOneLine && '\n\t'.includes(letter) ? letter : `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export const cut = (text: string, most: number): string => (text.length > most ? `${text.slice(0, most)}…` : text);
export const short = (hex: string): string => (hex.length > 16 ? `${hex.slice(0, 8)}…${hex.slice(-6)}` : hex);

export function count(number: number | bigint | null | undefined, digits: 0 | 1 | 2 = 0): string {
  return number === null || number === undefined
    ? '–'
    : number.toLocaleString(locale(), { maximumFractionDigits: digits });
}

/** Formats coins or gas prices exactly, with thousands separators. */
export const decimal = (amount: bigint, decimals: number): string =>
  formatAmount(amount, { symbol: '', decimals }).replace(/^\d+/, whole => count(BigInt(whole)));

export const coins = (wei: string): string => decimal(BigInt(wei), 18);
export const coinAmount = (wei: bigint): string =>
  `${decimal(wei, 18)} ${t(wei === 10n ** 18n ? 'coin' : 'coins', '个原生币')}`;

export function bytes(size: number): string {
  const power = Math.min(4, Math.max(0, Math.floor(Math.log2(Math.max(size, 1)) / 10)));
  return `${count(size / 1024 ** power, 1)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** In the browser's zone, as 2026-01-31 23:59:59. */
export const time = (ms: number): string => new Date(ms).toLocaleString('sv-SE');
export const timeWithZone = (ms: number): string =>
  new Date(ms).toLocaleString('sv-SE', { timeZoneName: 'shortOffset' });
/** In the browser's zone too, so that a file has the days that were filtered: 2026-01-31T23:59:59.000+08:00. */
export function isoTime(ms: number): string {
  const offsetMs = -60_000 * new Date(ms).getTimezoneOffset(),
    offset = new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
  return new Date(ms + offsetMs).toISOString().replace('Z', (offsetMs < 0 ? '-' : '+') + offset);
}
/** The heading of a column of local times. */
export const timeHeading = (): string => `${t('Time', '时间')} (${Intl.DateTimeFormat().resolvedOptions().timeZone})`;

const TIME_UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/** Formats a distance from now, such as "3 minutes ago". */
export function relativeTime(offsetMs: number): string {
  const [unit, size] = TIME_UNITS.find(([, ms]) => Math.abs(offsetMs) >= ms) ?? (['second', 1_000] as const);
  return new Intl.RelativeTimeFormat(locale(), { numeric: unit === 'second' ? 'auto' : 'always' }).format(
    Math.trunc(offsetMs / size),
    unit,
  );
}

export const messageOf = (error: unknown): string => {
  const { shortMessage, message } = (error ?? {}) as { shortMessage?: string; message?: string };
  return shortMessage ?? message ?? String(error);
};
