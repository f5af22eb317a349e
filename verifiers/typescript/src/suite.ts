// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The hash and the signatures of a group. A key is x ‖ y, and a node id is a key.
import { weierstrass } from '@noble/curves/abstract/weierstrass.js';
import { secp256k1 } from '@noble/curves/secp256k1.js';
import { keccak_256 } from '@noble/hashes/sha3.js';
import { concat, equal, fixed, toNumber, utf8 } from './bytes.js';
import { sm3 } from './sm3.js';

export interface Suite {
  hash(bytes: Uint8Array): Uint8Array;
  isSignature(signature: Uint8Array, digest: Uint8Array, key: Uint8Array): boolean;
}

/** The key of the signer, unless r or s is out of range, s is above half the order, or no point has that r. */
export function recover(r: bigint, s: bigint, parity: number, digest: Uint8Array): Uint8Array | undefined {
  try {
    const signature = new secp256k1.Signature(r, s).addRecoveryBit(parity);
    return parity > 1 || signature.hasHighS() ? undefined : signature.recoverPublicKey(digest).toBytes(false).subarray(1);
  } catch {
    return undefined;
  }
}

/** Keccak-256, and r ‖ s ‖ parity on secp256k1. */
export const standard: Suite = {
  hash: keccak_256,
  isSignature(signature, digest, key) {
    if (signature.length !== 65) return false;
    const signer = recover(toNumber(signature.subarray(0, 32)), toNumber(signature.subarray(32, 64)), signature[64], digest);
    return signer !== undefined && equal(signer, key);
  },
};

// GB/T 32918.5-2017.
const p = 0xfffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffffn;
const curve = {
  a: p - 3n,
  b: 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93n,
  n: 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n,
  Gx: 0x32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7n,
  Gy: 0xbc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0n,
};
const Point = weierstrass({ ...curve, p, h: 1n });
const kUserId = utf8('1234567812345678');
const kIdentityPrefix = concat(fixed(8 * kUserId.length, 2), kUserId, ...[curve.a, curve.b, curve.Gx, curve.Gy].map(number => fixed(number, 32)));

/** SM3, and r ‖ s ‖ key of SM2 (GB/T 32918.2 §7), whose message is the digest. */
export const sm: Suite = {
  hash: sm3,
  isSignature(signature, digest, key) {
    if (signature.length !== 128 || !equal(signature.subarray(64), key)) return false;
    const [r, s, x, y] = [0, 32, 64, 96].map(at => toNumber(signature.subarray(at, at + 32))), t = (r + s) % curve.n;
    if (r === 0n || s === 0n || t === 0n || r >= curve.n || s >= curve.n) return false;
    const e = toNumber(sm3(concat(sm3(concat(kIdentityPrefix, key)), digest)));
    try {
      const signer = Point.fromAffine({ x, y });
      signer.assertValidity();
      const sum = Point.BASE.multiplyUnsafe(s).add(signer.multiplyUnsafe(t));
      return !sum.is0() && (e + sum.toAffine().x) % curve.n === r;
    } catch {
      return false;   // the key is no point of the curve
    }
  },
};
