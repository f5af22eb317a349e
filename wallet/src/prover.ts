// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates the proofs that the built-in verifier accepts. Every proof comes unchanged from @solana/zk-sdk; this file
// only builds their statements. The functions are synchronous, and need `loadProver` to have finished.
import { concatBytes } from '@noble/curves/utils.js';
import { ristretto255 } from '@noble/curves/ed25519.js';
import init, * as zk from '@solana/zk-sdk/web';
import { bindingOf, BUCKETS_PER_SPEND, CHUNK_BASE, chunksOf, ensure, G, H } from './formats.ts';
import { readBucket, readPoint, refundOf, uint64, type Ciphertext, type Reader } from './formats.ts';
import { BUCKET_SIZE, ENCRYPTED_AMOUNT_SIZE, toHex, type Hex } from './formats.ts';
import type { SecretKey } from './keys.ts';

/** Compiles the prover. In a browser, omit `wasm` to fetch it from next to the script. */
export async function loadProver(wasm?: Uint8Array): Promise<void> {
  await init(wasm && { module_or_path: wasm });
}

/** A spend of 1 to 16 buckets, whose values add up to `balance`. */
export interface Spend {
  domain: Uint8Array;
  key: SecretKey;
  auditorKey: Uint8Array;
  buckets: Uint8Array[];
  balance: bigint;
  amount: bigint;
  context: Uint8Array;
}

/** The claim that 1 to 16 buckets add up to `amount`. */
export interface Disclosure {
  domain: Uint8Array;
  reader: Reader;
  buckets: Uint8Array[];
  amount: bigint;
  context: Uint8Array;
}

interface Chunk {
  value: bigint;
  opening: zk.PedersenOpening;
  commitment: Uint8Array;
}

/** A value in four encrypted chunks, with the two proofs that every reader decrypts the same chunks. */
interface Encrypted {
  chunks: Chunk[];
  ciphertext: Uint8Array;
  validity: Uint8Array;
}

const ZERO: Ciphertext = { commitment: ristretto255.Point.ZERO, handle: ristretto255.Point.ZERO };

// The package serialises a statement followed by its proof. The verifier builds the statement itself.
const proofOf = (data: { toBytes(): Uint8Array; context(): { toBytes(): Uint8Array } }): Uint8Array =>
  data.toBytes().slice(data.context().toBytes().length);

function importKey(key: Uint8Array): zk.ElGamalPubkey {
  const isValid = key.length === 32 && !readPoint(key).equals(ristretto255.Point.ZERO);
  ensure(isValid, 'invalid_input', 'a public key must have 32 bytes and must not be zero');
  return zk.ElGamalPubkey.fromBytes(key);
}

type Pair<Grouped> = [Grouped, Grouped, bigint, bigint, zk.PedersenOpening, zk.PedersenOpening];

function encrypt<Grouped extends { toBytes(): Uint8Array }>(
  amount: bigint,
  encryptChunk: (value: bigint, opening: zk.PedersenOpening) => Grouped,
  provePair: (...pair: Pair<Grouped>) => Uint8Array,
): Encrypted {
  const chunks = chunksOf(amount).map(value => {
    const opening = new zk.PedersenOpening();
    const grouped = encryptChunk(value, opening);
    return { value, opening, grouped, commitment: grouped.toBytes().slice(0, 32) };
  });
  const validity = [chunks.slice(0, 2), chunks.slice(2)].map(([low, high]) =>
    provePair(low.grouped, high.grouped, low.value, high.value, low.opening, high.opening),
  );
  const ciphertext = concatBytes(...chunks.map(chunk => chunk.grouped.toBytes()));
  return { chunks, ciphertext, validity: concatBytes(...validity) };
}

function encryptAmount({ key, auditorKey, amount }: Spend, recipientKey: Uint8Array): Encrypted {
  const keys = [importKey(key.publicKey), importKey(recipientKey), importKey(auditorKey)] as const;
  return encrypt(
    amount,
    (value, opening) => zk.GroupedElGamalCiphertext3Handles.encryptWith(...keys, value, opening),
    (...pair) => proofOf(new zk.BatchedGroupedCiphertext3HandlesValidityProofData(...keys, ...pair)),
  );
}

function encryptRemainder({ key, auditorKey, balance, amount }: Spend): Encrypted {
  ensure(amount <= balance, 'insufficient_balance', 'the amount exceeds the confidential balance');
  const keys = [importKey(key.publicKey), importKey(auditorKey)] as const;
  return encrypt(
    balance - amount,
    (value, opening) => zk.GroupedElGamalCiphertext2Handles.encryptWith(...keys, value, opening),
    (...pair) => proofOf(new zk.BatchedGroupedCiphertext2HandlesValidityProofData(...keys, ...pair)),
  );
}

/** Proves that each chunk has 16 bits. The package frees the chunks' openings. */
function proveRange(chunks: Chunk[]): Uint8Array {
  const RangeProof = chunks.length === 4 ? zk.BatchedRangeProofU64Data : zk.BatchedRangeProofU128Data;
  const commitments = chunks.map(chunk => zk.PedersenCommitment.fromBytes(chunk.commitment));
  const values = BigUint64Array.from(chunks.map(chunk => chunk.value));
  const openings = chunks.map(chunk => chunk.opening);
  return proofOf(new RangeProof(commitments, values, new Uint8Array(chunks.length).fill(16), openings));
}

/** Returns one ciphertext of the sum of the buckets, in which chunk i has the weight 2^(16i). */
function addBuckets(buckets: Uint8Array[], reader: Reader): Ciphertext {
  const isCountValid = buckets.length >= 1 && buckets.length <= BUCKETS_PER_SPEND;
  ensure(isCountValid, 'invalid_input', `a proof covers 1 to ${BUCKETS_PER_SPEND} buckets`);
  let { commitment, handle } = ZERO;
  for (const bucket of buckets) {
    for (const [i, chunk] of readBucket(bucket, reader).entries()) {
      commitment = commitment.add(chunk.commitment.multiplyUnsafe(CHUNK_BASE ** BigInt(i)));
      handle = handle.add(chunk.handle.multiplyUnsafe(CHUNK_BASE ** BigInt(i)));
    }
  }
  return { commitment, handle };
}

function subtract(a: Ciphertext, b: Ciphertext): Ciphertext {
  return { commitment: a.commitment.subtract(b.commitment), handle: a.handle.subtract(b.handle) };
}

const inPublic = (amount: bigint): Ciphertext => ({ ...ZERO, commitment: G.multiplyUnsafe(amount) });

/** Adds (t * H, t * P), which encrypts zero, so that the zero proof is valid only for this t. */
function bind({ commitment, handle }: Ciphertext, publicKey: Uint8Array, t: bigint): Uint8Array {
  return concatBytes(
    commitment.add(H.multiplyUnsafe(t)).toBytes(),
    handle.add(readPoint(publicKey).multiplyUnsafe(t)).toBytes(),
  );
}

function proveZero(key: SecretKey, ciphertext: Ciphertext, t: bigint): Uint8Array {
  const isZero = key.unmask(ciphertext).equals(ristretto255.Point.ZERO);
  ensure(isZero, 'wrong_key', 'the buckets do not contain the stated value for this encryption key');
  const keypair = zk.ElGamalKeypair.fromSecretKey(zk.ElGamalSecretKey.fromBytes(key.exportScalar()));
  const bound = zk.ElGamalCiphertext.fromBytes(bind(ciphertext, key.publicKey, t))!;
  return proofOf(new zk.ZeroCiphertextProofData(keypair, bound));
}

/** Proves possession of a key, for `register` and `setAuditor`. */
export function proveKey(domain: Uint8Array, key: SecretKey, context: Uint8Array): Uint8Array {
  return proveZero(key, ZERO, bindingOf(domain, 'key', [key.publicKey, context]));
}

/** Returns the payload of a transfer or a hold. Its first 512 bytes are the encrypted amount. */
export function proveTransfer(spend: Spend, recipientKey: Uint8Array): Uint8Array {
  const { domain, key, auditorKey, buckets, context } = spend;
  const remainder = encryptRemainder(spend);
  const amount = encryptAmount(spend, recipientKey);
  const range = proveRange([...amount.chunks, ...remainder.chunks]);
  const body = concatBytes(amount.ciphertext, remainder.ciphertext, amount.validity, remainder.validity, range);
  const spent = addBuckets([refundOf(amount.ciphertext), remainder.ciphertext], 'owner');
  const fields = [key.publicKey, recipientKey, auditorKey, concatBytes(...buckets), context, body];
  const t = bindingOf(domain, 'transfer', fields);
  return concatBytes(body, proveZero(key, subtract(addBuckets(buckets, 'owner'), spent), t));
}

/** Returns the payload of a withdrawal, whose amount is public. */
export function proveWithdrawal(spend: Spend): Uint8Array {
  const { domain, key, auditorKey, buckets, amount, context } = spend;
  const remainder = encryptRemainder(spend);
  const body = concatBytes(remainder.ciphertext, remainder.validity, proveRange(remainder.chunks));
  const fields = [key.publicKey, auditorKey, concatBytes(...buckets), uint64(amount), context, body];
  const t = bindingOf(domain, 'withdrawal', fields);
  const withdrawn = subtract(addBuckets(buckets, 'owner'), addBuckets([remainder.ciphertext], 'owner'));
  return concatBytes(body, proveZero(key, subtract(withdrawn, inPublic(amount)), t));
}

function statementOf(disclosure: Disclosure, publicKey: Uint8Array): { difference: Ciphertext; t: bigint } {
  const { domain, reader, buckets, amount, context } = disclosure;
  const readerByte = Uint8Array.of(reader === 'owner' ? 0 : 1);
  const t = bindingOf(domain, 'disclosure', [publicKey, readerByte, concatBytes(...buckets), uint64(amount), context]);
  return { difference: subtract(addBuckets(buckets, reader), inPublic(amount)), t };
}

export function proveDisclosure(disclosure: Disclosure, key: SecretKey): Uint8Array {
  const { difference, t } = statementOf(disclosure, key.publicKey);
  return proveZero(key, difference, t);
}

/** Returns the payload of a transfer of the buckets' whole balance, and the proof that its remainder is zero. */
export function proveReencryption(spend: Omit<Spend, 'amount'>, recipientKey: Uint8Array): [Hex, Hex] {
  const { domain, key, context } = spend;
  const payload = proveTransfer({ ...spend, amount: spend.balance }, recipientKey);
  const remainder = payload.subarray(ENCRYPTED_AMOUNT_SIZE, ENCRYPTED_AMOUNT_SIZE + BUCKET_SIZE);
  const zeroProof = proveDisclosure({ domain, reader: 'owner', buckets: [remainder], amount: 0n, context }, key);
  return [toHex(payload), toHex(zeroProof)];
}

export function isValidDisclosure(disclosure: Disclosure, publicKey: Uint8Array, proof: Uint8Array): boolean {
  importKey(publicKey);
  const { difference, t } = statementOf(disclosure, publicKey);
  const data = concatBytes(publicKey, bind(difference, publicKey, t), proof);
  try {
    zk.ZeroCiphertextProofData.fromBytes(data).verify();
    return true;
  } catch {
    return false;
  }
}
