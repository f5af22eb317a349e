// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// As much of ASN.1 DER as signatures, block headers and certificates need.

export function element(tag, ...contents) {
  const body = Buffer.concat(contents), size = body.length;
  const length = size < 0x80 ? [size] : size < 0x100 ? [0x81, size] : [0x82, size >> 8, size & 0xff];
  return Buffer.concat([Buffer.of(tag, ...length), body]);
}

export const sequence = (...contents) => element(0x30, ...contents);
export const octets = bytes => element(0x04, bytes);

export function integer(value) {
  const digits = BigInt(value).toString(16), even = digits.length % 2 ? `0${digits}` : digits;
  return element(0x02, Buffer.from(even[0] >= '8' ? `00${even}` : even, 'hex'));
}

export const toBigInt = bytes => BigInt(`0x${bytes.toString('hex')}`);

// The first element of `bytes`.
export function read(bytes) {
  const lengthBytes = bytes[1] < 0x80 ? 0 : bytes[1] - 0x80, start = 2 + lengthBytes;
  const end = start + (lengthBytes ? bytes.readUIntBE(2, lengthBytes) : bytes[1]);
  return { tag: bytes[0], whole: bytes.subarray(0, end), body: bytes.subarray(start, end) };
}

export function children({ body }) {
  const found = [];
  for (let at = 0; at < body.length; at += found.at(-1).whole.length) found.push(read(body.subarray(at)));
  return found;
}
