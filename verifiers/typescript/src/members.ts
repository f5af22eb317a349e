// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who seals a group, followed from its genesis through each epoch (docs/reference/proof-format.md, rules 1 to 4). The state moves only by what a
// quorum of the present sealers signed, and a call that throws leaves it as it was.
import { concat, digitsOf, equal, fixed, fromHex, toHex, utf8 } from './bytes.js';
import { checkClaim } from './claims.js';
import { demand } from './errors.js';
import type { BlockFacts, Facts } from './facts.js';
import { readEpochEnd, readProof, readSignedHeader, type EpochEnd, type SignedHeader } from './file.js';
import { areSealers, fingerprintOf, readGenesis, type Genesis, type Sealer } from './genesis.js';
import { parseHeader, type Header } from './header.js';
import { checkUnsigned } from './history.js';
import { sm, standard, type Suite } from './suite.js';
import * as tars from './tars.js';

interface Epoch { number: number; firstBlock: number; sealers: Sealer[]; isRaft: boolean; web3ChainId: bigint }

const kRaftBit = 1n << 11n;

const blockFacts = ({ number, ethereumHash, timeMs, stateRoot }: Header, hash: Uint8Array, signers: Sealer[]): BlockFacts =>
  ({ number, hash: toHex(hash), ethereum_hash: ethereumHash ? toHex(ethereumHash) : null, time_ms: timeMs, state_root: toHex(stateRoot),
    signers: signers.map(({ id }) => id) });

export class Members {
  readonly #genesis: Genesis;
  readonly #suite: Suite;
  #epoch: Epoch;

  /** `genesis` is the text of the file that the caller trusts, however it was saved. */
  constructor(genesis: string) {
    this.#genesis = readGenesis(genesis);
    this.#suite = this.#genesis.isSm ? sm : standard;
    const { sealers, isRaft, web3ChainId, imported } = this.#genesis;
    this.#epoch = { number: 0, firstBlock: imported ? imported.lastBlock + 2 : 1, sealers, isRaft, web3ChainId };
  }

  /** The `firstEpoch` to ask a node for. */
  get epoch(): number { return this.#epoch.number; }
  get sealers(): Sealer[] { return this.#epoch.sealers.map(sealer => ({ ...sealer })); }
  /** Under Raft a proof rests on no sealer lying. */
  get isRaft(): boolean { return this.#epoch.isRaft; }
  get fingerprint(): string { return fingerprintOf(this.#genesis.text); }
  /** The EIP-155 chain ID in the present epoch. */
  get web3ChainId(): bigint { return this.#epoch.web3ChainId; }

  /** Hashes with the group's function, which is Keccak-256 or SM3. */
  hash(bytes: Uint8Array): Uint8Array { return this.#suite.hash(bytes); }

  /** Checks the `block` of a proof against the present epoch. */
  check(signedHeader: unknown): BlockFacts {
    return this.#certified(this.#epoch, readSignedHeader(signedHeader, 'block')).block;
  }

  /** Checks one item of a proof's `epochs`, and goes on to the next epoch. */
  follow(epochEnd: unknown): void {
    this.#epoch = this.#after(this.#epoch, readEpochEnd(epochEnd, 'epoch'));
  }

  /** Checks a proof, as text or parsed, whose `epochs` begin with the present one, and goes on to the epoch of its block. */
  verify(given: unknown): Facts {
    const proof = readProof(given), { text, chain, group, imported } = this.#genesis;
    demand(proof.genesis === text, 'genesis', 'the proof is for a group with a different genesis');
    if (imported && proof.block.signatures.length === 0) {
      const header = checkUnsigned(this.#genesis, imported, proof), block = blockFacts(header, this.hash(proof.block.header), []);
      return { fingerprint: this.fingerprint, chain, group, epoch: 0, block, fact: checkClaim(this.#suite, header, proof.claim) };
    }
    demand(!proof.history, 'file', 'only an imported block has a history');
    const epoch = proof.epochs.reduce((before, end) => this.#after(before, end), this.#epoch);
    const { header, block } = this.#certified(epoch, proof.block), fact = checkClaim(this.#suite, header, proof.claim);
    this.#epoch = epoch;
    return { fingerprint: this.fingerprint, chain, group, epoch: epoch.number, block, fact };
  }

  // docs/internals/wire/hashes.md §3.2
  #boundHash(tag: string, body: Uint8Array): Uint8Array {
    const texts = [tag, this.#genesis.chain, this.#genesis.group].map(utf8);
    return this.#suite.hash(concat(...texts.flatMap(text => [fixed(text.length, 4), text]), body));
  }

  #certified(epoch: Epoch, signed: SignedHeader): { header: Header; block: BlockFacts } {
    const header = parseHeader(signed.header, epoch.sealers), { number } = header, hash = this.#suite.hash(signed.header);
    demand(header.epoch === epoch.number && number >= epoch.firstBlock, 'header',
      `block ${number} belongs to epoch ${header.epoch}, but the proof's epoch changes lead to epoch ${epoch.number}, which starts at block ${epoch.firstBlock}`);
    const digest = this.#boundHash('hanse.commit.v1', concat(tars.encodeNumber(1, epoch.number), tars.encodeNumber(2, signed.view),
      tars.encodeNumber(3, number), tars.encodeHash(4, header.proposalHash), tars.encodeHash(5, hash)));
    const signers = new Set<Sealer>();
    for (const { sealer: place, signature } of signed.signatures) {
      const sealer = epoch.sealers.at(place);
      demand(sealer, 'signatures', `block ${number} is signed by unknown sealer ${place}`);
      demand(!signers.has(sealer), 'signatures', `duplicate signature from sealer ${place} on block ${number}`);
      demand(this.#suite.isSignature(signature, digest, fromHex(sealer.id)), 'signatures', `invalid signature from sealer ${place} on block ${number}`);
      signers.add(sealer);
    }
    const [weight, total] = [[...signers], epoch.sealers].map(sealers => sealers.reduce((sum, one) => sum + one.weight, 0));
    const quorum = total - Math.floor((total - 1) / (epoch.isRaft ? 2 : 3));
    demand(weight >= quorum, 'signatures', `block ${number} has a signature weight of ${weight}, below the quorum of ${quorum}`);
    return { header, block: blockFacts(header, hash, [...signers]) };
  }

  #after(epoch: Epoch, end: EpochEnd): Epoch {
    const { number, nextConfigHash } = this.#certified(epoch, end).header;
    demand(equal(this.#boundHash('hanse.config.v1', end.nextConfig), nextConfigHash), 'epoch', `the configuration in the proof does not match block ${number}`);
    const config = tars.decode(end.nextConfig, 'epoch');
    const sealers = config.structs(6).map(sealer => ({ id: digitsOf(sealer.bytes(1, 64)), weight: sealer.number(2) }));
    demand(config.number(5) === epoch.number + 1 && areSealers(sealers), 'epoch', `block ${number} does not end an epoch`);
    const isRaft = (config.struct(14).bits(1) & kRaftBit) !== 0n;
    return { number: epoch.number + 1, firstBlock: number + 1, sealers, isRaft, web3ChainId: config.bits(3) };
  }
}
