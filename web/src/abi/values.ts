// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Values of every ABI type, from what people type and for them to read.
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import { hasWrongChecksum } from './checksum';

export interface Parameter {
  name?: string;
  type: string;
  indexed?: boolean;
  components?: Parameter[];
}

/** What a form holds: a text for each plain value. A list or a tuple may be one text too, of JSON. */
export type Typed = string | Typed[];
export type Value = bigint | boolean | string | Value[];

const FIELDS_MAX = 32;
const UNITS: Record<string, number> = { '': 0, 'wei': 0, 'gwei': 9, 'ether': 18 };

/** Of a list; its length is undefined where it may have any. */
export function itemsOf(parameter: Parameter): { item: Parameter; length?: number } | undefined {
  const [, type, length] = /^(.*)\[(\d*)\]$/.exec(parameter.type) ?? [];
  return type === undefined
    ? undefined
    : { item: { type, components: parameter.components }, length: length ? Number(length) : undefined };
}

export function typeOf(parameter: Parameter): string {
  return parameter.type
    .replace(/^tuple/, () => `(${(parameter.components ?? []).map(typeOf).join(',')})`)
    .replace(/^(u?int)(?!\d)/, '$1256');
}

export function blank(parameter: Parameter, fields = FIELDS_MAX): Typed {
  const list = itemsOf(parameter),
    length = list?.length ?? 0;
  if (list) return length > fields ? '' : Array.from({ length }, () => blank(list.item, fields / length));
  return parameter.components?.map(one => blank(one, fields)) ?? (parameter.type === 'bool' ? 'false' : '');
}

/** 1000, 1,000, 1_000, 0x3e8, 1e3, 1.5 ether; also with the wide digits of a Chinese keyboard. */
export function wholeNumber(typed: string): bigint {
  const text = typed.normalize('NFKC').trim().toLowerCase().replace('−', '-');
  if (/^0x[\da-f]+$/.test(text)) return BigInt(text);
  const [, sign, whole, fraction = '', power = '0', unit = ''] =
    /^([+-]?)([1-9]\d{0,2}(?:[,_ ]\d{3})+|\d+)(?:\.(\d+))?(?:e\+?(\d{1,2}))?\s*(wei|gwei|ether)?$/.exec(text) ?? [];
  const zeros = Number(power) + UNITS[unit];
  // In much of the world 1.000 is a thousand, and 1,500 ether one and a half.
  if (!whole || fraction.length > zeros || (zeros > 0 && !fraction && whole.includes(',')))
    throw new Error(t('enter an integer, such as 1000, 0x3e8 or 1.5 ether', '请输入整数，如 1000、0x3e8 或 1.5 ether'));
  return BigInt(sign + whole.replace(/\D/g, '') + fraction.padEnd(zeros, '0'));
}

export function hexOf(typed: string, size?: number): string {
  const digits = typed.replace(/\s/g, '').replace(/^0x/i, '').toLowerCase();
  if (/[^\da-f]/.test(digits) || digits.length % 2)
    throw new Error(t('enter an even number of hex digits', '请输入偶数位的十六进制字符'));
  if (size !== undefined && digits.length !== 2 * size)
    throw new Error(
      t(
        `expected ${size} bytes of hex, got ${digits.length / 2}`,
        `长度应为 ${size} 字节，实际为 ${digits.length / 2} 字节`,
      ),
    );
  return `0x${digits}`;
}

/** Returns the address in lower case. Throws if it is malformed or has a wrong checksum. */
export function parseAddress(typed: string): string {
  const address = hexOf(typed, 20);
  if (hasWrongChecksum(typed.replace(/\s/g, '').slice(-40)))
    throw new Error(
      t('invalid address checksum (EIP-55); check for typos', '地址校验和错误（EIP-55）：请检查是否输错'),
    );
  return address;
}

function plainValue(type: string, text: string): Value {
  const [, unsigned, bits] = /^(u?)int(\d+)$/.exec(type) ?? [];
  if (bits) {
    const number = wholeNumber(text);
    if (number !== (unsigned ? BigInt.asUintN : BigInt.asIntN)(Number(bits), number))
      throw new Error(t(`out of range for ${type}`, `超出 ${type} 的范围`));
    return number;
  }
  if (type === 'string') return text;
  if (type === 'address') return parseAddress(text);
  if (type === 'function') return hexOf(text, 24);
  if (type.startsWith('bytes')) return hexOf(text, type === 'bytes' ? undefined : Number(type.slice(5)));
  if (type === 'bool' && /^(true|false)$/i.test(text.trim())) return /true/i.test(text);
  throw new Error(t(`invalid ${type} value`, `无效的 ${type} 值`));
}

// Numbers are read as texts: JSON.parse would round them.
function listIn(json: string): Typed[] {
  const texts = (value: unknown): Typed =>
    Array.isArray(value) ? value.map(texts) : typeof value === 'object' ? '\0' : String(value);
  try {
    const list = texts(
      JSON.parse(
        json
          .trim()
          .replace(/"(?:\\.|[^"\\])*"|(-?(?:0x[\da-f]+|0|[1-9]\d*)(?:\.\d+)?(?:e\+?\d+)?)/gi, (all, number) =>
            number ? `"${number}"` : all,
          ),
      ),
    );
    if (Array.isArray(list) && !JSON.stringify(list).includes('"\\u0000"')) return list;
  } catch {
    /* the same is said of all that is no list */
  }
  throw new Error(t('enter a JSON array, such as [1, "two"]', '请输入 JSON 数组，如 [1, "two"]'));
}

/** Throws an error that names the place, like orders[2].price. */
export function valueOf(parameter: Parameter, typed: Typed, place = parameter.name || parameter.type): Value {
  const list = itemsOf(parameter),
    members = list ? undefined : parameter.components;
  let parts: Typed[];
  try {
    if (!list && !members) return plainValue(typeOf(parameter), typeof typed === 'string' ? typed : '\0');
    parts = typeof typed === 'string' ? listIn(typed) : typed;
    const length = list ? (list.length ?? parts.length) : members?.length;
    if (parts.length !== length)
      throw new Error(
        t(`expected ${length} values, got ${parts.length}`, `应有 ${length} 个值，实为 ${parts.length} 个`),
      );
  } catch (error) {
    throw new Error(`${place}: ${(error as Error).message}`);
  }
  return parts.map((part, i) =>
    list ? valueOf(list.item, part, `${place}[${i}]`) : valueOf(members![i], part, `${place}.${members![i].name || i}`),
  );
}

export function textOf(parameter: Parameter, value: Value, isInner = false): string {
  if (!Array.isArray(value))
    return cut(
      parameter.type === 'string' ? visible(isInner ? JSON.stringify(value) : String(value), false) : String(value),
      10_000,
    );
  const list = itemsOf(parameter);
  if (list) return cut(`[${value.map(one => textOf(list.item, one, true)).join(', ')}]`, 10_000);
  const members = parameter.components ?? [];
  return `(${value.map((one, i) => (members[i].name ? `${visible(members[i].name)}: ` : '') + textOf(members[i], one, true)).join(', ')})`;
}
