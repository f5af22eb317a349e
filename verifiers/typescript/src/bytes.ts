// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { bytesToHex, concatBytes, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';

export { bytesToHex as digitsOf, concatBytes as concat, utf8ToBytes as utf8 };

/** Lower-case digits after `0x`. */
export type Hex = string;

export const kNothing = new Uint8Array();

export const toHex = (bytes: Uint8Array): Hex => `0x${bytesToHex(bytes)}`;
export const fromHex = (hex: Hex): Uint8Array => hexToBytes(hex.replace(/^0x/, ''));
export const equal = (a: Uint8Array, b: Uint8Array): boolean => a.length === b.length && a.every((byte, at) => byte === b[at]);

/** Big-endian, like the two below. */
export const toNumber = (bytes: Uint8Array): bigint => BigInt(`0x0${bytesToHex(bytes)}`);
export const fixed = (number: bigint | number, size: number): Uint8Array => hexToBytes(number.toString(16).padStart(2 * size, '0'));
/** Without leading zeros, so that 0 is empty. */
export const minimal = (number: bigint | number): Uint8Array => (number ? fixed(number, Math.ceil(number.toString(16).length / 2)) : kNothing);
