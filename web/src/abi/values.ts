// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Values of every ABI type, from what people type and for them to read.
import { getBytes } from 'ethers/utils';
import { checksummed } from '../api/node';
import { cut, visible } from '../text/format';
import { t } from '../text/language';
import { hasWrongChecksum } from './checksum';
import { splitElements, type ListElement } from './syntax';

export interface Parameter {
  name?: string;
  type: string;
  indexed?: boolean;
  components?: Parameter[];
}

/** What a form holds: a text for each plain value. A list or a tuple may be one text too; see syntax.ts. */
export type Typed = string | Typed[];
export type Value = bigint | boolean | string | Value[];

export const UINT256_MAX = 2n ** 256n - 1n;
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

/** Replaces the usual syntax of unsigned integers. */
export type UintParser = (text: string) => bigint;

function parseInteger(text: string): bigint {
  const negativeHex = /^-(0x[\da-f]+)$/i.exec(text.trim());
  return negativeHex ? -BigInt(negativeHex[1]) : wholeNumber(text.trim().replace(/eth$/i, 'ether'));
}

function plainValue(type: string, text: string, parseUint: UintParser): Value {
  const [, unsigned, bits] = /^(u?)int(\d+)$/.exec(type) ?? [];
  if (bits) {
    const number = unsigned ? parseUint(text) : parseInteger(text);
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

/** Returns the values of an object in the order of the tuple's members. */
function orderByMember(members: Parameter[], given: ListElement[]): ListElement[] {
  const names = members.map(one => one.name);
  if (!names.every(Boolean) || new Set(names).size !== names.length)
    throw new Error(t('the members have no names; write [a, b, c]', '成员没有名称，请写作 [a, b, c]'));
  const ordered = names.flatMap(name => given.find(one => one.key === name) ?? []);
  if (ordered.length === names.length && given.length === names.length) return ordered;
  throw new Error(
    t(`expected each of these members once: ${names.join(', ')}`, `以下成员应各出现一次：${names.join(', ')}`),
  );
}

/** An array of any length has no count that would reveal a stray comma. */
function checkCommas(item: Parameter, elements: ListElement[]): void {
  if (elements.some(one => one.isQuoted) && elements.some(one => !one.isQuoted && !one.text))
    throw new Error(t('remove the extra comma, or write an empty text as ""', '请删除多余的逗号，或将空文本写作 ""'));
  const bare = elements.map(one => (one.isQuoted ? '' : one.text));
  const splitsNumber = (text: string, i: number): boolean =>
    i > 0 && elements[i].touchesComma && /^0\d\d(?!\d)/.test(text) && /^[1-9]\d*$/.test(bare[i - 1]);
  if (/^u?int\d*$/.test(item.type) && bare.some(splitsNumber))
    throw new Error(t('write numbers without thousands separators or leading zeros', '数字不能带千位分隔符或前导零'));
}

/** Returns one text for each item of an array, or for each member of a tuple. */
function partsIn(parameter: Parameter, text: string): string[] {
  const list = itemsOf(parameter);
  const members = parameter.components ?? [];
  const brackets = text.slice(0, 1) + text.slice(-1);
  if (list && brackets !== '[]') throw new Error(t('enter an array, such as [1, 2]', '请输入数组，如 [1, 2]'));
  if (!['[]', '()', '{}'].includes(brackets))
    throw new Error(t('enter (a, b), [a, b] or a JSON object', '请输入 (a, b)、[a, b] 或 JSON 对象'));
  const elements = brackets === '{}' ? orderByMember(members, splitElements(text)) : splitElements(text);
  if (list && list.length === undefined) checkCommas(list.item, elements);
  return elements.map((one, i) => {
    if ((list?.item ?? members[i])?.type === 'string' && !one.isQuoted && /^(\{.*[,"]|\[.*")/s.test(one.text))
      throw new Error(t('expected a text; write it as one JSON string', '此处应为文本，请写作一个 JSON 字符串'));
    return one.text;
  });
}

/** Throws an error that names the place, like orders[2].price. */
export function valueOf(
  parameter: Parameter,
  typed: Typed,
  parseUint: UintParser = parseInteger,
  place = parameter.name || parameter.type,
): Value {
  const list = itemsOf(parameter),
    members = list ? undefined : parameter.components;
  let parts: Typed[];
  try {
    if (!list && !members) return plainValue(typeOf(parameter), typeof typed === 'string' ? typed : '\0', parseUint);
    parts = typeof typed === 'string' ? partsIn(parameter, typed.trim()) : typed;
    const length = list ? (list.length ?? parts.length) : members?.length;
    if (parts.length !== length)
      throw new Error(
        t(`expected ${length} values, got ${parts.length}`, `应有 ${length} 个值，实为 ${parts.length} 个`),
      );
  } catch (error) {
    throw new Error(`${place}: ${(error as Error).message}`, { cause: error });
  }
  return parts.map((part, i) =>
    list
      ? valueOf(list.item, part, parseUint, `${place}[${i}]`)
      : valueOf(members![i], part, parseUint, `${place}.${members![i].name || i}`),
  );
}

/** Returns bytes as a quoted text if they are readable UTF-8, and otherwise an empty string. */
export function textIn(hex: string): string {
  const text = new TextDecoder().decode(getBytes(hex));
  return /^[^\p{Cc}\ufffd]{2,}$/u.test(text.replace(/[\t\r\n]/g, ' ')) ? `“${cut(visible(text), 1_000)}”` : '';
}

/** Returns what a value probably means, if its digits hide that. */
export function noteOn(parameter: Parameter, value: Value): string {
  if (value === UINT256_MAX) return t('unlimited', '无限额');
  const isBytes = typeof value === 'string' && /^bytes(\d\d)?$/.test(parameter.type) && value.startsWith('0x');
  return isBytes ? textIn(parameter.type === 'bytes' ? value : value.replace(/(00)+$/, '')) : '';
}

export function textOf(parameter: Parameter, value: Value, isInner = false): string {
  if (parameter.type === 'address') return checksummed(String(value));
  if (parameter.type === 'string') return cut(visible(isInner ? JSON.stringify(value) : String(value), false), 10_000);
  if (!Array.isArray(value)) return `${cut(String(value), 10_000)} ${isInner ? noteOn(parameter, value) : ''}`.trim();
  const list = itemsOf(parameter);
  if (list) return cut(`[${value.map(one => textOf(list.item, one, true)).join(', ')}]`, 10_000);
  const members = parameter.components ?? [];
  return `(${value.map((one, i) => (members[i].name ? `${visible(members[i].name)}: ` : '') + textOf(members[i], one, true)).join(', ')})`;
}
