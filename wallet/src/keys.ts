// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { invert } from '@noble/curves/abstract/modular.js';
import { concatBytes, numberToBytesLE } from '@noble/curves/utils.js';
import { ensure, H, hashToScalar, ORDER, utf8, type Ciphertext, type Point } from './formats.ts';

/** An encryption key. It is separate from the account's signing key, and spending needs both. */
export class SecretKey {
  readonly publicKey: Uint8Array;
  // Private, so that logging or serialising a key does not reveal it.
  readonly #scalar: bigint;

  /** Derives the key from a seed, which is the 32-byte private key in an ordinary account key file. */
  constructor(seed: Uint8Array) {
    ensure(seed.length === 32, 'invalid_input', 'a seed must have 32 bytes');
    this.#scalar = hashToScalar(concatBytes(utf8('hanse-confidential-key-v1'), seed));
    this.publicKey = H.multiply(invert(this.#scalar, ORDER)).toBytes();
  }

  /** Returns value * G, if the ciphertext is for this key. */
  unmask({ commitment, handle }: Ciphertext): Point {
    return commitment.subtract(handle.multiply(this.#scalar));
  }

  /** Returns the secret scalar in the prover's encoding. */
  exportScalar(): Uint8Array {
    return numberToBytesLE(this.#scalar, 32);
  }
}
