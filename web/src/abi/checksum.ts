// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checksum in the capitals of an address (EIP-55). Groups of the sm suite compute it with SM3.
import { keccak256 } from 'ethers/crypto';
import { toUtf8Bytes } from 'ethers/utils';
import { sm3 } from 'sm-crypto-v2';

/** `digits` are the 40 hex digits as they were typed. An address in one case has no checksum. */
export function hasWrongChecksum(digits: string): boolean {
  const lower = digits.toLowerCase(),
    bytes = toUtf8Bytes(lower);
  const capitalised = (hash: string): string =>
    [...lower].map((digit, i) => (hash[i] >= '8' ? digit.toUpperCase() : digit)).join('');
  return ![lower, digits.toUpperCase(), capitalised(keccak256(bytes).slice(2)), capitalised(sm3(bytes))].includes(
    digits,
  );
}
