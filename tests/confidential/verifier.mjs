// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A second implementation of the built-in verifier (docs/reference/confidential-formats.md), for tests only. It shares
// no code with the node or the client, and uses neither's proof library.
import { createHash } from 'node:crypto';
import * as ownProofs from './proofs.mjs';

const { check, combine, F, G, H, nonZeroPoint, point, Rejection, split } = ownProofs;

function uint64(value) {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(value);
  return bytes;
}

function binding(...fields) {
  const hash = createHash('sha512');
  for (const field of ['hanse-confidential-v1', ...fields].map(one => Buffer.from(one)))
    hash.update(uint64(BigInt(field.length)).subarray(4)).update(field);
  return F.create(BigInt(`0x${hash.digest().reverse().toString('hex')}`));
}

function cut(bytes, sizes) {
  check(bytes.length === sizes.reduce((total, size) => total + size), 'size');
  let end = 0;
  return sizes.map(size => bytes.subarray(end, end += size));
}

/** Returns [weight, commitment, handle] for each chunk of `size` bytes. */
function weigh(bytes, size, handle, sign) {
  return split(bytes, size).map((chunk, i) => {
    const points = split(chunk, 32).map(point);
    return [sign << BigInt(16 * (i % 4)), points[0], points[handle]];
  });
}

function weighBuckets(buckets, reader = 0) {
  check(buckets.length % 384 === 0 && buckets.length > 0 && buckets.length <= 16 * 384, 'size');
  return weigh(buckets, 96, 1 + reader, 1n);
}

/** Checks that the chunks add up to the public amount. */
function verifyBalance(proofs, key, chunks, amount, t, proof) {
  check(proof.length === 96, 'size');
  const commitment = combine([[t, H], [-amount, G], ...chunks.map(([weight, base]) => [weight, base])]);
  const handle = combine([[t, nonZeroPoint(key)], ...chunks.map(([weight, , base]) => [weight, base])]);
  proofs.verifyZero(key, commitment, handle, proof);
}

/** Checks a value's validity proofs, and returns its commitments. */
function verifyChunks(proofs, keys, ciphertext, pair) {
  keys.forEach(key => nonZeroPoint(key));
  const chunks = split(ciphertext, ciphertext.length / 4);
  split(pair, pair.length / 2).forEach((proof, i) => proofs.verifyValidity(keys, chunks[2 * i], chunks[2 * i + 1], proof));
  return chunks.map(chunk => chunk.subarray(0, 32));
}

const functions = {
  verifyKey(proofs, { domain, key, context, proof }) {
    verifyBalance(proofs, key, [], 0n, binding(domain, 'key', key, context), proof);
  },

  verifyTransfer(proofs, { domain, senderKey, recipientKey, auditorKey, buckets, context, payload }) {
    const [amount, remainder, amountProofs, remainderProofs, range, zero] = cut(payload, [512, 384, 384, 320, 736, 96]);
    proofs.verifyRange([
      ...verifyChunks(proofs, [senderKey, recipientKey, auditorKey], amount, amountProofs),
      ...verifyChunks(proofs, [senderKey, auditorKey], remainder, remainderProofs),
    ], range);
    const t = binding(domain, 'transfer', senderKey, recipientKey, auditorKey, buckets, context, payload.subarray(0, -96));
    verifyBalance(proofs, senderKey, [...weighBuckets(buckets), ...weigh(amount, 128, 1, -1n), ...weigh(remainder, 96, 1, -1n)], 0n, t, zero);
  },

  verifyWithdrawal(proofs, { domain, ownerKey, auditorKey, buckets, amount, context, payload }) {
    const [remainder, remainderProofs, range, zero] = cut(payload, [384, 320, 672, 96]);
    proofs.verifyRange(verifyChunks(proofs, [ownerKey, auditorKey], remainder, remainderProofs), range);
    const t = binding(domain, 'withdrawal', ownerKey, auditorKey, buckets, uint64(amount), context, payload.subarray(0, -96));
    verifyBalance(proofs, ownerKey, [...weighBuckets(buckets), ...weigh(remainder, 96, 1, -1n)], amount, t, zero);
  },

  verifyDisclosure(proofs, { domain, key, reader, buckets, amount, context, proof }) {
    check(reader <= 1n, 'reader');
    const t = binding(domain, 'disclosure', key, [Number(reader)], buckets, uint64(amount), context);
    verifyBalance(proofs, key, weighBuckets(buckets, Number(reader)), amount, t, proof);
  },
};

/** Returns why an entry of a vectors file is invalid, or undefined if it is valid. `proofs` verifies the single proofs. */
export function findRejection(vector, proofs = ownProofs) {
  const decode = (name, hex) => (['amount', 'reader'].includes(name) ? BigInt(hex) : Buffer.from(hex.replace(/^0x/, ''), 'hex'));
  const values = Object.fromEntries(Object.entries({ ...vector.arguments, domain: vector.domain }).map(([name, hex]) => [name, decode(name, hex)]));
  try {
    check(values.context.length <= 1024, 'size');
    functions[vector.function](proofs, values);
    return undefined;
  } catch (error) {
    if (error instanceof Rejection) return error.message;
    throw error;
  }
}
