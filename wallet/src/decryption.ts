// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decryption is a search for a small discrete logarithm. The prover's package always searches 32 bits, whereas this
// baby-step giant-step search is bounded by the bucket's number of credits, which is usually tiny.
import type { EdwardsPoint } from '@noble/curves/abstract/edwards.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { CHUNK_BASE, ConfidentialError, ensure, G, readBucket, type Point, type Reader } from './formats.ts';
import type { SecretKey } from './keys.ts';

const CHUNK_MAX = 65535;
const CREDITS_MAX = 65536;
const TABLE_SIZE_MIN = 1024;
const { Fp } = ed25519.Point;

// Encoding a ristretto255 point takes a square root. Instead, compare the underlying Edwards points: the four that
// represent one element differ by a point of order four, so their fourfolds are equal. noble's types hide `ep`.
const toCanonical = (point: Point): EdwardsPoint => (point as unknown as { ep: EdwardsPoint }).ep.double().double();

const BASE = toCanonical(G);

/** Maps the y coordinate of ±j * BASE to whichever of j and -j gives an even x. It grows on demand. */
const babySteps = new Map<bigint, number>();

/** Returns start, start + step and so on in affine coordinates, using one field inversion. */
function walk(start: EdwardsPoint, step: EdwardsPoint, count: number): { y: bigint; sign: number }[] {
  const points = [start];
  while (points.length < count) points.push(points[points.length - 1].add(step));
  const inverses = Fp.invertBatch(points.map(point => point.Z));
  return points.map(({ X, Y }, i) => ({ y: Fp.mul(Y, inverses[i]), sign: Fp.mul(X, inverses[i]) & 1n ? -1 : 1 }));
}

function growTable(size: number): void {
  const first = babySteps.size;
  if (size <= first) return;
  for (const [i, { y, sign }] of walk(BASE.multiplyUnsafe(BigInt(first)), BASE, size - first).entries())
    babySteps.set(y, sign * (first + i));
}

/** Returns the value up to `bound` for which value * G is the target. The number of steps does not depend on it. */
function findLogarithm(target: Point, bound: number): number | undefined {
  growTable(Math.max(TABLE_SIZE_MIN, Math.ceil(Math.sqrt(bound))));
  const stride = 2 * babySteps.size - 1;
  const step = BASE.multiplyUnsafe(BigInt(stride)).negate();
  let found: number | undefined;
  for (const [i, { y, sign }] of walk(toCanonical(target), step, Math.ceil(bound / stride) + 1).entries()) {
    const offset = babySteps.get(y);
    if (offset !== undefined) found = i * stride + sign * offset;
  }
  return found !== undefined && found >= 0 && found <= bound ? found : undefined;
}

/** Returns a bucket's value, or throws `wrong_key`. The buckets of a hold or a payment have one credit. */
export function decrypt(key: SecretKey, reader: Reader, bucket: Uint8Array, credits = 1): bigint {
  ensure(credits >= 0 && credits <= CREDITS_MAX, 'invalid_input', `a bucket has at most ${CREDITS_MAX} credits`);
  return readBucket(bucket, reader).reduceRight((higher, chunk) => {
    const value = findLogarithm(key.unmask(chunk), credits * CHUNK_MAX);
    ensure(value !== undefined, 'wrong_key', 'the encryption key cannot decrypt this amount');
    return higher * CHUNK_BASE + BigInt(value);
  }, 0n);
}

/** Returns a bucket's value and the first key that reads it, or undefined. A wrong key never yields a wrong value. */
export function decryptWithAny(
  keys: SecretKey[],
  reader: Reader,
  bucket: Uint8Array,
  credits = 1,
): { key: SecretKey; amount: bigint } | undefined {
  for (const key of keys) {
    try {
      return { key, amount: decrypt(key, reader, bucket, credits) };
    } catch (error) {
      if (!(error instanceof ConfidentialError) || error.code !== 'wrong_key') throw error;
    }
  }
  return undefined;
}
