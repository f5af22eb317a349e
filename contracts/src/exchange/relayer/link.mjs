// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { toHex } from 'viem';
import { signedHeader } from '../../proofs/arguments.mjs';

/** @typedef {import('viem').Hex} Hex */
/** @typedef {{epoch: bigint, number: bigint, nextConfig: Hex}} Header */

const kAttemptsMax = 3;

/** Carries epoch changes and proofs from a source group to its verifier in a target group. */
export class Link {
  /**
   * @param {import('./group.mjs').Group} source
   * @param {import('./group.mjs').Group} target
   * @param {Hex} verifier
   */
  constructor(source, target, verifier) {
    this.source = source;
    this.target = target;
    this.verifier = verifier;
  }

  /** Advances the verifier to the source's current epoch, which ends the authority of former sealers. */
  async follow() {
    await this.#prove({ kind: 'block' });
  }

  /**
   * Advances the verifier and returns a `StorageProof` that it accepts.
   * @param {Hex} address
   * @param {Hex} slot
   */
  async proveSlot(address, slot) {
    const { block, claim } = await this.#prove({ kind: 'account', address, slots: [slot] });
    return { signed: signedHeader(block), accountNodes: claim.nodes, slotNodes: claim.slots[0].nodes };
  }

  /** @param {object} subject */
  async #prove(subject) {
    for (let attempt = 0; attempt < kAttemptsMax; attempt++) {
      /** @type {bigint} */
      const followed = await this.target.read(this.verifier, 'epoch');
      // Anyone may advance the verifier to an epoch that has no block yet, so the request starts one epoch earlier.
      const first = followed > 0n ? followed - 1n : 0n;
      const proof = await this.source.getProof(subject, first);
      for (const last of proof.epochs.slice(Number(followed - first))) {
        await this.target.send(this.verifier, 'follow', [signedHeader(last), last.nextConfig]);
      }
      const header = await this.#verifyHeader(proof, first);
      if (header.epoch >= followed && (await this.#continuesEpoch(header, first))) return proof;
      // Proofs include an epoch change only when the next epoch has a block.
      await this.source.produceBlock();
    }
    throw new Error(`the node returned no block of the current epoch in ${kAttemptsMax} attempts`);
  }

  /**
   * A block continues its epoch if it commits to the same configuration as its parent. Block 0 cannot be compared.
   * @param {Header} header
   * @param {bigint} firstEpoch
   */
  async #continuesEpoch(header, firstEpoch) {
    if (header.number === 1n) return false;
    const proof = await this.source.getProof({ kind: 'block' }, firstEpoch, toHex(header.number - 1n));
    const parent = await this.#verifyHeader(proof, firstEpoch);
    return parent.nextConfig === header.nextConfig;
  }

  /**
   * @param {{epochs: unknown[], block: any}} proof
   * @param {bigint} firstEpoch
   * @returns {Promise<Header>}
   */
  #verifyHeader({ epochs, block }, firstEpoch) {
    return this.target.read(this.verifier, 'header', [firstEpoch + BigInt(epochs.length), signedHeader(block)]);
  }
}
