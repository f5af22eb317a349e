// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SCALE as Liquid contracts use it. Unlike in standard SCALE, integers wider than 128 bits are 32 big-endian bytes.
import { concat, dataLength, getBytes, hexlify, toBeHex, toBigInt, toUtf8Bytes } from 'ethers/utils';
import { t } from '../text/language';
import { itemsOf, typeOf, type Parameter, type Value } from './values';

// Empty tuples take no bytes, so the size of the data does not bound the work of decoding.
const VALUES_MAX = 100_000;

const malformed = (): Error => new Error(t('the SCALE data does not match the ABI', 'SCALE 数据与 ABI 不匹配'));
const littleEndian = (value: bigint | number, size: number): string =>
  hexlify(getBytes(toBeHex(value, size)).reverse());

/** Returns the encoded size of an integer, bool, address or fixed byte array. Throws for any other type. */
export function scaleSizeOf(parameter: Parameter): number {
  const type = typeOf(parameter);
  if (type === 'bool') return 1;
  if (type === 'address') return 20;
  const [, bits, size] = /^(?:u?int(\d+)|bytes(\d+))$/.exec(type) ?? [];
  if (!bits && !size) throw new Error(t(`the console does not support the type ${type}`, `控制台不支持 ${type} 类型`));
  if (Number(bits) > 128) return 32;
  return bits ? Number(bits) / 8 : Number(size);
}

function encodeLength(length: number): string {
  const mode = length < 2 ** 6 ? 0 : length < 2 ** 14 ? 1 : 2;
  return littleEndian(4 * length + mode, 2 ** mode);
}

function encodeValue(parameter: Parameter, value: Value): string {
  if (Array.isArray(value)) {
    const list = itemsOf(parameter);
    if (!list) return encodeScale(parameter.components!, value);
    return concat([
      list.length === undefined ? encodeLength(value.length) : '0x',
      ...value.map(item => encodeValue(list.item, item)),
    ]);
  }
  if (typeof value === 'string') {
    const bytes = parameter.type === 'string' ? hexlify(toUtf8Bytes(value)) : value;
    return parameter.type === 'string' || parameter.type === 'bytes'
      ? concat([encodeLength(dataLength(bytes)), bytes])
      : bytes;
  }
  const size = scaleSizeOf(parameter),
    bits = BigInt.asUintN(8 * size, BigInt(value));
  return size === 32 ? toBeHex(bits, size) : littleEndian(bits, size);
}

/** The values must be valid for their types, as `valueOf` returns them. */
export const encodeScale = (parameters: Parameter[], values: Value[]): string =>
  concat(parameters.map((one, i) => encodeValue(one, values[i])));

class Reader {
  private valueCount = 0;

  constructor(public rest: Uint8Array) {}

  readValue(parameter: Parameter): Value {
    if (++this.valueCount > VALUES_MAX) throw malformed();
    const list = itemsOf(parameter);
    if (list) return this.readList(list.item, list.length ?? this.readLength());
    if (parameter.components) return parameter.components.map(one => this.readValue(one));
    if (parameter.type === 'string')
      return new TextDecoder('utf-8', { ignoreBOM: true }).decode(this.readBytes(this.readLength()));
    if (parameter.type === 'bytes') return hexlify(this.readBytes(this.readLength()));
    const bytes = this.readBytes(scaleSizeOf(parameter));
    if (parameter.type === 'bool') {
      if (bytes[0] > 1) throw malformed();
      return bytes[0] === 1;
    }
    if (!parameter.type.includes('int')) return hexlify(bytes);
    const bits = toBigInt(bytes.length === 32 ? bytes : Uint8Array.from(bytes).reverse());
    return parameter.type.startsWith('u') ? bits : BigInt.asIntN(8 * bytes.length, bits);
  }

  private readList(item: Parameter, length: number): Value[] {
    if (length > VALUES_MAX) throw malformed();
    return Array.from({ length }, () => this.readValue(item));
  }

  private readLength(): number {
    const bytes = this.readBytes(2 ** (this.rest[0] & 3));
    const length = Number(toBigInt(Uint8Array.from(bytes).reverse()) >> 2n);
    if (bytes.length > 4 || encodeLength(length) !== hexlify(bytes)) throw malformed();
    return length;
  }

  private readBytes(size: number): Uint8Array {
    if (size > this.rest.length) throw malformed();
    const bytes = this.rest.subarray(0, size);
    this.rest = this.rest.subarray(size);
    return bytes;
  }
}

/** Throws unless the data is exactly one value for each parameter. */
export function decodeScale(parameters: Parameter[], data: string): Value[] {
  const reader = new Reader(getBytes(data));
  const values = parameters.map(one => reader.readValue(one));
  if (reader.rest.length) throw malformed();
  return values;
}
