// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Merlin transcripts, on the part of STROBE-128 that they use.
import { keccakP } from '@noble/hashes/sha3.js';

const kRate = 166;
const kFlags = { metadata: 0x12, data: 0x02, random: 0x07 };

function lengthOf(size) {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(size);
  return bytes;
}

export class Transcript {
  #words = new Uint32Array(50);
  #state = new Uint8Array(this.#words.buffer);
  #position = 0;
  #operationStart = 0;

  /** @param {string} protocol */
  constructor(protocol) {
    this.#state.set([1, kRate + 2, 1, 0, 1, 96, ...Buffer.from('STROBEv1.0.2')]);
    keccakP(this.#words);
    this.#begin(kFlags.metadata);
    this.#absorb(Buffer.from('Merlin v1.0'));
    this.append('dom-sep', protocol);
  }

  /** @param {string} label @param {Uint8Array | string} message */
  append(label, message) {
    const bytes = Buffer.from(message);
    this.#describe(label, bytes.length);
    this.#begin(kFlags.data);
    this.#absorb(bytes);
  }

  /** @param {string} label @param {number} size */
  challenge(label, size) {
    this.#describe(label, size);
    this.#begin(kFlags.random);
    if (this.#position !== 0) this.#permute();
    return Uint8Array.from({ length: size }, () => {
      const byte = this.#state[this.#position];
      this.#state[this.#position] = 0;
      this.#advance();
      return byte;
    });
  }

  #describe(label, size) {
    this.#begin(kFlags.metadata);
    this.#absorb([...Buffer.from(label), ...lengthOf(size)]);
  }

  #begin(flags) {
    const previous = this.#operationStart;
    this.#operationStart = this.#position + 1;
    this.#absorb([previous, flags]);
  }

  #absorb(bytes) {
    for (const byte of bytes) {
      this.#state[this.#position] ^= byte;
      this.#advance();
    }
  }

  #advance() {
    if (++this.#position === kRate) this.#permute();
  }

  #permute() {
    this.#state[this.#position] ^= this.#operationStart;
    this.#state[this.#position + 1] ^= 0x04;
    this.#state[kRate + 1] ^= 0x80;
    keccakP(this.#words);
    this.#position = 0;
    this.#operationStart = 0;
  }
}
