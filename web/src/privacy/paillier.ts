// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Paillier's encryption with a key of 2048 bits, in the format of the contract at 0x5003.
import { invert, pow } from '@noble/curves/abstract/modular';
import { randomBytes } from 'ethers/crypto';
import { concat, dataSlice, toBeHex, toBigInt } from 'ethers/utils';

export interface PaillierKey {
  modulus: bigint;
  totient: bigint;
}

const SIZE = 256; // of the modulus, in bytes
const SMALL_DIVISORS = Array.from({ length: 2_000 }, (_, i) => BigInt(2 * i + 3));

// Fermat's test is enough for a number that was drawn at random.
async function randomPrime(): Promise<bigint> {
  for (;;) {
    const candidate = toBigInt(randomBytes(SIZE / 2)) | (3n << BigInt(4 * SIZE - 2)) | 1n;
    if (SMALL_DIVISORS.some(divisor => candidate % divisor === 0n)) continue;
    if ([2n, 3n, 5n].every(base => pow(base, candidate - 1n, candidate) === 1n)) return candidate;
    await new Promise(goOn => setTimeout(goOn)); // the page stays alive
  }
}

export async function newKey(): Promise<PaillierKey> {
  const p = await randomPrime(),
    q = await randomPrime();
  return { modulus: p * q, totient: (p - 1n) * (q - 1n) };
}

export function encrypt(modulus: bigint, value: bigint): string {
  const square = modulus * modulus,
    mask = pow(toBigInt(randomBytes(SIZE + 16)) % modulus, modulus, square);
  return concat([
    toBeHex(SIZE, 2),
    toBeHex(modulus, SIZE),
    toBeHex(((1n + value * modulus) * mask) % square, 2 * SIZE),
  ]);
}

/** A ciphertext without the key that it begins with. */
export const bodyOf = (ciphertext: string): string => dataSlice(ciphertext, 2 + SIZE);

export function decrypt({ modulus, totient }: PaillierKey, ciphertext: string): bigint {
  return (
    (((pow(BigInt(bodyOf(ciphertext)), totient, modulus * modulus) - 1n) / modulus) * invert(totient, modulus)) %
    modulus
  );
}
