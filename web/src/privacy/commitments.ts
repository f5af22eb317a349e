// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Pedersen commitments on ristretto255, and two of the proofs that the contract at 0x5100 verifies. Points are hex.
import { mod } from '@noble/curves/abstract/modular.js';
import { bytesToNumberLE, numberToBytesLE } from '@noble/curves/utils.js';
import { ristretto255 } from '@noble/curves/ed25519.js';
import { keccak256, randomBytes } from 'ethers/crypto';
import { concat, getBytes, hexlify } from 'ethers/utils';

const ORDER = ristretto255.Point.Fn.ORDER,
  G = hexlify(ristretto255.Point.BASE.toBytes());

export const randomScalar = (): bigint => mod(bytesToNumberLE(randomBytes(64)), ORDER);
const challengeOf = (...points: string[]): bigint => bytesToNumberLE(getBytes(keccak256(concat(points))));
const scalarBytes = (scalar: bigint): Uint8Array => numberToBytesLE(mod(scalar, ORDER), 32);

function sumOf(...terms: [scalar: bigint, point: string][]): string {
  const products = terms
    .filter(([scalar]) => scalar !== 0n)
    .map(([scalar, point]) => ristretto255.Point.fromBytes(getBytes(point)).multiply(scalar));
  return hexlify(products.reduce((sum, one) => sum.add(one), ristretto255.Point.ZERO).toBytes());
}

/** The commitment, and the proof that its maker can open it. */
export function seal(value: bigint, blinding: bigint, base: string): [commitment: string, proof: string] {
  const commitment = sumOf([value, G], [blinding, base]),
    a = randomScalar(),
    b = randomScalar();
  const first = sumOf([a, G], [b, base]),
    challenge = challengeOf(first, commitment, G, base);
  return [commitment, concat([first, scalarBytes(a - challenge * value), scalarBytes(b - challenge * blinding)])];
}

/** The part of a commitment that hides its value, and the proof that it is a multiple of the base. */
export function unseal(blinding: bigint, base: string): [mask: string, proof: string] {
  const mask = sumOf([blinding, base]),
    nonce = randomScalar(),
    first = sumOf([nonce, base]);
  return [
    mask,
    concat([scalarBytes(nonce - challengeOf(first, first, mask, mask, base, base) * blinding), first, first]),
  ];
}
