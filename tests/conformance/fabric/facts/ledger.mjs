// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The blocks of one peer, fetched as far as they are asked for. Transactions are found by their signatures, which tell apart
// even those whose ids are wrong or the same.
import { codesOf, envelopesOf } from '../wire/blocks.mjs';
import { openEnvelope } from '../wire/transactions.mjs';
import { codeName } from './shapes.mjs';

export class Ledger {
  blocks = [];
  #locations = new Map();
  #open;
  #stream;
  #fetching;

  // `open` gives a Deliver stream that starts at a block number.
  constructor(open) { this.#open = open; }

  async #fetch() {
    try {
      const answer = await (this.#stream ??= this.#open(this.blocks.length)).next(), block = answer?.block;
      if (block?.header.number !== this.blocks.length) throw new Error(`block ${this.blocks.length} did not come (status ${answer?.status})`);
      this.blocks.push(block);
      const codes = codesOf(block);
      envelopesOf(block).forEach(({ signature }, index) => {
        this.#locations.set(signature.toString('hex'), { number: block.header.number, index, code: codeName(codes[index]) });
      });
    } catch (error) {
      this.close();
      throw error;
    }
  }

  async #until(found) {
    while (!found()) await (this.#fetching ??= this.#fetch().finally(() => { this.#fetching = undefined; }));
    return found();
  }

  block(number) { return this.#until(() => this.blocks[number]); }
  // Gives {number, index, code}.
  locate({ signature }) { return this.#until(() => this.#locations.get(signature.toString('hex'))); }

  async txIdAt(number, index) {
    const envelope = envelopesOf(await this.block(number))[index];
    return envelope && openEnvelope(envelope).txId;
  }

  close() {
    this.#stream?.close();
    this.#stream = undefined;
  }
}
