// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Seeded ABI parameters and values. Strings are given as hex, so that they can contain invalid UTF-8.
import { createHash } from 'node:crypto';

export const hexOf = value => `0x${Buffer.from(value).toString('hex')}`;

// No string starts with NUL or a byte-order mark, because viem drops those.
export const kHostileStrings = [
  '', ' ', 'a\0b', '\'); DROP TABLE logs; --', '"; `x` $1 ? %s {}',
  '\\', 'a\\', '\\\'', '\\.', '\n\\.\n', '\\N', 'NULL', 'null',
  '=1+1', '+1', '-1', '@SUM(A1)', '\t=1', '\r=1', '\'=1', '\'',
  'a,b;"c"\r\nd\te', '\\u0000', '\x01\x1a\x1b[31m\x7f', 'a ',
  '007', '1e400', '0x00', '金额😀\u2028\uffff\ufffd', '<script>',
  [0xff], [0xc0, 0x80], [0xed, 0xa0, 0x80], [0xbf, 0x27], [0x61, 0xf0, 0x9f, 0x98], [0xf4, 0x90, 0x80, 0x80],
].map(hexOf);

export const kIntegerTypes = Array.from({ length: 32 }, (_, i) => [`uint${8 * i + 8}`, `int${8 * i + 8}`]).flat();

export function extremesOf(type) {
  const range = 1n << BigInt(type.match(/\d+/)[0]);
  return type.startsWith('u') ? [0n, 1n, range / 2n, range - 1n] : [0n, -1n, -range / 2n, range / 2n - 1n];
}

// Returns the item type and the fixed length (0 for none) of an array, or undefined.
export function arrayOf(parameter) {
  const match = parameter.type.match(/^(.*)\[(\d*)\]$/);
  return match ? { item: { ...parameter, type: match[1] }, length: Number(match[2]) } : undefined;
}

export class RandomAbi {
  #counter = 0;

  constructor(seed) { this.seed = seed; }

  bytes(size) {
    return createHash('shake256', { outputLength: size }).update(`${this.seed} ${this.#counter++}`).digest();
  }

  below(bound) { return this.bytes(4).readUInt32BE() % bound; }
  pick(items) { return items[this.below(items.length)]; }

  parameters(count, depth = 0) {
    return Array.from({ length: count }, (_, i) => ({ ...this.type(depth), name: `p${i}` }));
  }

  type(depth) {
    const shape = depth < 3 ? this.pick(['scalar', 'scalar', 'array', 'tuple']) : 'scalar';
    if (shape === 'tuple') return { type: 'tuple', components: this.parameters(1 + this.below(3), depth + 1) };
    if (shape === 'scalar') {
      const sized = [`bytes${1 + this.below(32)}`, this.pick(kIntegerTypes)];
      return { type: this.pick(['string', 'bytes', 'bool', 'address', ...sized]) };
    }
    const item = this.type(depth + 1);
    return { ...item, type: item.type + this.pick(['[]', '[]', '[1]', '[2]']) };
  }

  value(parameter) {
    const { type } = parameter;
    const array = arrayOf(parameter);
    if (array) return Array.from({ length: array.length || this.below(4) }, () => this.value(array.item));
    if (type === 'tuple') return parameter.components.map(member => this.value(member));
    if (type === 'string' || type === 'bytes') return this.pick(kHostileStrings);
    if (type === 'bool') return this.pick([true, false]);
    if (type === 'address') return hexOf(this.bytes(20));
    if (type.startsWith('bytes')) return hexOf(this.bytes(Number(type.slice(5))));
    return this.pick(extremesOf(type)) / this.pick([1n, 1n + BigInt(this.below(1000))]);
  }
}
