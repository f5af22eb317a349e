// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checksum in the capitals of an address (EIP-55). Groups of the sm suite compute it with SM3.
import { keccak256 } from 'ethers/crypto';
import { toUtf8Bytes } from 'ethers/utils';
import { sm3 } from 'sm-crypto-v2';

/** Returns 40 hex digits with the capitals of their checksum. */
export function withChecksum(digits: string, isSm: boolean): string {
  const lower = digits.toLowerCase(),
    hash = isSm ? sm3(toUtf8Bytes(lower)) : keccak256(toUtf8Bytes(lower)).slice(2);
  return [...lower].map((digit, i) => (hash[i] >= '8' ? digit.toUpperCase() : digit)).join('');
}

/** `digits` are the 40 hex digits as they were typed. An address in one case has no checksum. */
export function hasWrongChecksum(digits: string): boolean {
  return ![
    digits.toLowerCase(),
    digits.toUpperCase(),
    withChecksum(digits, false),
    withChecksum(digits, true),
  ].includes(digits);
}
