// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The byte layouts and hashes of confidential payments. "Confidential formats" in the Hanse manual defines them.
import { bytesToHex, bytesToNumberLE, concatBytes, hexToBytes, numberToBytesBE } from '@noble/curves/utils.js';
import { ristretto255, ristretto255_hasher } from '@noble/curves/ed25519.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { sha3_512 } from '@noble/hashes/sha3.js';

export type Point = InstanceType<typeof ristretto255.Point>;
/** Hex digits after `0x`. */
export type Hex = string;
export type Reader = 'owner' | 'auditor';

export const AMOUNT_MAX = 2n ** 64n - 1n;
export const BUCKETS_PER_SPEND = 16;
export const CHUNK_BASE = 65536n;
export const POINT_SIZE = 32;
export const BUCKET_SIZE = 384;
export const ENCRYPTED_AMOUNT_SIZE = 512;
export const ORDER = ristretto255.Point.Fn.ORDER;
export const G = ristretto255.Point.BASE;
export const H = ristretto255_hasher.deriveToCurve!(sha3_512(G.toBytes()));

const CHUNKS = [0, 1, 2, 3];
const OPERATIONS = {
  register: 1,
  setAuditor: 2,
  transfer: 3,
  hold: 4,
  withdraw: 5,
  seize: 6,
  receipt: 7,
  replaceKey: 8,
  reencrypt: 9,
  recover: 10,
};
const REFERENCE_SIZE_MAX = 140;
const NO_ADDRESS = `0x${'00'.repeat(20)}`;

export type ErrorCode =
  | 'invalid_input'
  | 'wrong_key'
  | 'not_registered'
  | 'insufficient_balance'
  | 'invalid_receipt'
  // A spend was or may have been executed, and the wallet makes no other until `acknowledge` is called.
  | 'earlier_payment'
  // The account's state does not show this spend, and it is safe to repeat.
  | 'unconfirmed';

/** An error of this module. Its message never contains a key or an amount, so it is safe to log. */
export class ConfidentialError extends Error {
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

export function ensure(condition: unknown, code: ErrorCode, message: string): asserts condition {
  if (!condition) throw new ConfidentialError(code, message);
}

export const toHex = (bytes: Uint8Array): Hex => `0x${bytesToHex(bytes)}`;
export const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
export const sum = (amounts: bigint[]): bigint => amounts.reduce((total, amount) => total + amount, 0n);

export function fromHex(hex: Hex, size?: number): Uint8Array {
  ensure(/^0x([\da-f]{2})*$/i.test(hex), 'invalid_input', 'expected hex digits after 0x');
  ensure(size === undefined || hex.length === 2 + 2 * size, 'invalid_input', `expected ${size} bytes of hex`);
  return hexToBytes(hex.slice(2));
}

/** Encodes an amount, ID or time as 8 big-endian bytes. */
export function uint64(value: bigint): Uint8Array {
  ensure(value >= 0n && value <= AMOUNT_MAX, 'invalid_input', 'a number is negative or exceeds 2^64 - 1');
  return numberToBytesBE(value, 8);
}

export function chunksOf(amount: bigint): bigint[] {
  const bytes = new DataView(uint64(amount).buffer);
  return CHUNKS.map(i => BigInt(bytes.getUint16(6 - 2 * i)));
}

export function readPoint(bytes: Uint8Array, index = 0): Point {
  try {
    return ristretto255.Point.fromBytes(bytes.subarray(index * POINT_SIZE, (index + 1) * POINT_SIZE));
  } catch {
    throw new ConfidentialError('invalid_input', 'a key or ciphertext is not a valid ristretto255 point');
  }
}

export interface Ciphertext {
  commitment: Point;
  handle: Point;
}

/** Returns a bucket's four chunks, lowest first, with the handles of one reader. */
export function readBucket(bucket: Uint8Array, reader: Reader): Ciphertext[] {
  ensure(bucket.length === BUCKET_SIZE, 'invalid_input', `a bucket must have ${BUCKET_SIZE} bytes`);
  const offset = reader === 'owner' ? 1 : 2;
  return CHUNKS.map(i => ({ commitment: readPoint(bucket, 3 * i), handle: readPoint(bucket, 3 * i + offset) }));
}

/** Exchanges the owner's and the auditor's handles, so that the auditor can prove what an owner can. */
export function swapReaders(bucket: Uint8Array): Uint8Array {
  const point = (index: number): Uint8Array => bucket.subarray(index * POINT_SIZE, (index + 1) * POINT_SIZE);
  return concatBytes(...CHUNKS.flatMap(i => [point(3 * i), point(3 * i + 2), point(3 * i + 1)]));
}

function bucketWithHandle(amount: Uint8Array, handle: number): Uint8Array {
  ensure(amount.length === ENCRYPTED_AMOUNT_SIZE, 'invalid_input', 'an encrypted amount must have 512 bytes');
  const point = (index: number): Uint8Array => amount.subarray(index * POINT_SIZE, (index + 1) * POINT_SIZE);
  return concatBytes(...CHUNKS.flatMap(i => [point(4 * i), point(4 * i + handle), point(4 * i + 3)]));
}

/** Returns an encrypted amount as a bucket that its sender owns. */
export const refundOf = (amount: Uint8Array): Uint8Array => bucketWithHandle(amount, 1);
/** Returns an encrypted amount as a bucket that its recipient owns. */
export const creditOf = (amount: Uint8Array): Uint8Array => bucketWithHandle(amount, 2);

const withLengths = (fields: Uint8Array[]): Uint8Array =>
  concatBytes(...fields.flatMap(field => [numberToBytesBE(field.length, 4), field]));

export const hashToScalar = (bytes: Uint8Array): bigint => bytesToNumberLE(sha512(bytes)) % ORDER;

/** Returns the scalar t, which binds an operation's zero proof to its domain and to all of its arguments. */
export function bindingOf(domain: Uint8Array, label: string, fields: Uint8Array[]): bigint {
  return hashToScalar(withLengths([utf8('hanse-confidential-v1'), domain, utf8(label), ...fields]));
}

/** Returns what `domain()` returns for a token. */
export function domainOf(chain: string, group: string, web3ChainId: bigint, token: Hex): Uint8Array {
  return sha256(withLengths([utf8(chain), utf8(group), uint64(web3ChainId), fromHex(token, 20)]));
}

/** What ConfidentialToken binds to a proof. Omit the fields that do not apply to the operation. */
export interface Context {
  operation: Exclude<keyof typeof OPERATIONS, 'receipt'>;
  account?: Hex;
  counterparty?: Hex;
  counter?: bigint;
  epoch?: number;
  settler?: Hex;
  deadline?: bigint;
  reference?: string;
  bucketIds?: bigint[];
}

export function encodeReference(reference: string): Uint8Array {
  const bytes = utf8(reference);
  ensure(
    bytes.length <= REFERENCE_SIZE_MAX,
    'invalid_input',
    `a reference may have ${REFERENCE_SIZE_MAX} bytes at most`,
  );
  return bytes;
}

export function encodeContext(context: Context): Uint8Array {
  const reference = encodeReference(context.reference ?? '');
  return concatBytes(
    Uint8Array.of(OPERATIONS[context.operation]),
    fromHex(context.account ?? NO_ADDRESS, 20),
    fromHex(context.counterparty ?? NO_ADDRESS, 20),
    uint64(context.counter ?? 0n),
    numberToBytesBE(context.epoch ?? 0, 4),
    fromHex(context.settler ?? NO_ADDRESS, 20),
    uint64(context.deadline ?? 0n),
    numberToBytesBE(reference.length, 2),
    reference,
    ...(context.bucketIds ?? []).map(uint64),
  );
}

export const encodeReceiptContext = (from: Hex, to: Hex): Uint8Array =>
  concatBytes(Uint8Array.of(OPERATIONS.receipt), fromHex(from, 20), fromHex(to, 20));
