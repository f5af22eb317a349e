// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { fromHex, type Hex, toHex } from './bytes.js';
import { ProofError } from './errors.js';
import { decode } from './tars.js';

/** The values in a row of a table with fields (docs/internals/storage/keys.md); undefined for any other bytes. */
export function fieldsOf(value: Hex): Hex[] | undefined {
  try {
    const { members } = decode(fromHex(value), 'claim'), fields = members.get(1);
    return members.size === 1 && Array.isArray(fields) && fields.every(field => field instanceof Uint8Array) ? fields.map(toHex) : undefined;
  } catch (error) {
    if (error instanceof ProofError) return undefined;
    throw error;
  }
}
