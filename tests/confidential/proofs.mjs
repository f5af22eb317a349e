// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The proofs of solana-zk-sdk, verified without that library. The library folds each proof's equations into one with
// weights from the transcript; this file checks every equation separately, so a badly derived weight cannot fool both.
import { Field } from '@noble/curves/abstract/modular.js';
import { bytesToNumberLE, numberToBytesLE } from '@noble/curves/utils.js';
import { ristretto255, ristretto255_hasher } from '@noble/curves/ed25519.js';
import { sha3_512, shake256 } from '@noble/hashes/sha3.js';
import { Transcript } from './merlin.mjs';

export class Rejection extends Error {}

export function check(condition, reason) {
  if (!condition) throw new Rejection(reason);
}

export const F = Field(ristretto255.Point.Fn.ORDER);
export const { BASE: G, ZERO: identity } = ristretto255.Point;
export const H = ristretto255_hasher.deriveToCurve(sha3_512(G.toBytes()));

export const split = (bytes, size) => Array.from({ length: bytes.length / size }, (_, i) => bytes.subarray(i * size, (i + 1) * size));

export function point(bytes) {
  try {
    return ristretto255.Point.fromBytes(bytes);
  } catch {
    throw new Rejection('point encoding');
  }
}

export function nonZeroPoint(bytes) {
  check(bytes.some(Boolean), 'identity');
  return point(bytes);
}

function scalar(bytes) {
  const value = bytesToNumberLE(bytes);
  check(value < F.ORDER, 'scalar encoding');
  return value;
}

/** Returns the sum of scalar * point over [scalar, point] pairs, by Pippenger's method. */
export function combine(terms) {
  const bits = terms.length > 32 ? 6 : 2;
  const reduced = terms.map(([factor, base]) => [F.create(factor), base]);
  let total = identity;
  for (let shift = Math.floor(252 / bits) * bits; shift >= 0; shift -= bits) {
    for (let i = 0; i < bits; i++) total = total.add(total);
    const bins = Array(1 << bits).fill(identity);
    for (const [factor, base] of reduced) {
      const digit = Number(BigInt.asUintN(bits, factor >> BigInt(shift)));
      if (digit) bins[digit] = bins[digit].add(base);
    }
    let running = identity;
    for (const bin of bins.slice(1).reverse()) {
      running = running.add(bin);
      total = total.add(running);
    }
  }
  return total;
}

const checkVanishes = (reason, terms) => check(combine(terms).equals(identity), reason);
const challenge = (transcript, label) => F.create(bytesToNumberLE(transcript.challenge(label, 64)));

function startTranscript(instruction) {
  const transcript = new Transcript('solana-zk-elgamal-proof-program-v1');
  transcript.append('dom-sep', `${instruction}-instruction`);
  return transcript;
}

function separate(transcript, name, label, number) {
  transcript.append('dom-sep', name);
  transcript.append(label, numberToBytesLE(number, 8));
}

/** The prover knows s with s * key = H and s * handle = commitment. */
export function verifyZero(key, commitment, handle, proof) {
  const [keyNonce, handleNonce, response] = split(proof, 32);
  check(!commitment.equals(identity) && !handle.equals(identity), 'identity');
  const transcript = startTranscript('zero-ciphertext');
  transcript.append('pubkey', key);
  transcript.append('ciphertext', Buffer.concat([commitment.toBytes(), handle.toBytes()]));
  transcript.append('dom-sep', 'zero-ciphertext-proof');
  transcript.append('Y_P', keyNonce);
  transcript.append('Y_D', handleNonce);
  const c = challenge(transcript, 'c');
  const z = scalar(response);
  checkVanishes('zero proof', [[z, nonZeroPoint(key)], [-c, H], [-1n, nonZeroPoint(keyNonce)]]);
  checkVanishes('zero proof', [[z, handle], [-c, commitment], [-1n, point(handleNonce)]]);
}

/** Each of two chunks is a commitment x * G + r * H followed by r * key for every key. */
export function verifyValidity(keys, low, high, proof) {
  const transcript = startTranscript(`batched-grouped-ciphertext-validity-${keys.length}-handles`);
  keys.forEach((key, i) => transcript.append(`${['first', 'second', 'third'][i]}-pubkey`, key));
  transcript.append('grouped-ciphertext-lo', low);
  transcript.append('grouped-ciphertext-hi', high);
  separate(transcript, 'batched-validity-proof', 'handles', keys.length);
  const t = challenge(transcript, 't');
  separate(transcript, 'validity-proof', 'handles', keys.length);
  const nonces = split(proof, 32);
  const [zR, zX] = nonces.splice(-2).map(scalar);
  nonces.forEach((nonce, i) => transcript.append(`Y_${i}`, nonce));
  const c = challenge(transcript, 'c');
  const [lows, highs] = [low, high].map(chunk => split(chunk, 32).map(point));
  const responses = [[[zR, H], [zX, G]], ...keys.map(key => [[zR, nonZeroPoint(key)]])];
  responses.forEach((response, i) => {
    const nonce = i < keys.length ? nonZeroPoint(nonces[i]) : point(nonces[i]);
    checkVanishes('validity proof', [...response, [-c, lows[i]], [-c * t, highs[i]], [-1n, nonce]]);
  });
}

const [generatorsG, generatorsH] = ['G', 'H'].map(label =>
  split(shake256(Buffer.from(`GeneratorsChain${label}`), { dkLen: 128 * 64 }), 64).map(bytes => ristretto255_hasher.deriveToCurve(bytes)));

function powers(base, count) {
  const result = [1n];
  while (result.length < count) result.push(F.mul(result.at(-1), base));
  return result;
}

/** Each of four or eight commitments hides a 16-bit value. The equations are (65) to (68) of the Bulletproofs paper. */
export function verifyRange(commitments, proof) {
  const n = 16 * commitments.length;
  const fields = split(proof, 32);
  const [a, b] = fields.splice(-2).map(scalar);
  const transcript = startTranscript('batched-range-proof');
  transcript.append('commitments', Buffer.concat(commitments, 8 * 32));
  transcript.append('bit-lengths', Buffer.alloc(8).fill(16, 0, commitments.length));
  const next = (label, decode) => {
    transcript.append(label, fields[0]);
    return decode(fields.shift());
  };

  separate(transcript, 'range-proof', 'n', n);
  const [A, S] = ['A', 'S'].map(label => next(label, nonZeroPoint));
  const [y, z] = ['y', 'z'].map(label => challenge(transcript, label));
  const [T1, T2] = ['T_1', 'T_2'].map(label => next(label, nonZeroPoint));
  const x = challenge(transcript, 'x');
  const [t, tau, mu] = ['t_x', 't_x_blinding', 'e_blinding'].map(label => next(label, scalar));
  const [w] = ['w', 'c'].map(label => challenge(transcript, label));

  const zPowers = powers(z, commitments.length + 2).slice(2);
  const add = values => values.reduce((total, value) => total + value);
  const delta = (z - z * z) * add(powers(y, n)) - z * 65535n * add(zPowers);
  const values = commitments.map((bytes, j) => [-zPowers[j], nonZeroPoint(bytes)]);
  checkVanishes('range proof', [[t - delta, G], [tau, H], [-x, T1], [-x * x, T2], ...values]);

  // Each round halves the vectors, so it fixes one more bit of a generator's index, starting with the highest.
  separate(transcript, 'inner-product', 'n', n);
  const terms = [[1n, A], [x, S], [-mu, H], [w * (t - a * b), G]];
  let weights = [1n];
  while (fields.length > 0) {
    const [L, R] = ['L', 'R'].map(label => next(label, nonZeroPoint));
    const u = challenge(transcript, 'u');
    const inverse = F.inv(u);
    terms.push([u * u, L], [inverse * inverse, R]);
    weights = weights.flatMap(weight => [F.mul(weight, inverse), F.mul(weight, u)]);
  }
  powers(F.inv(y), n).forEach((yInverse, i) => {
    const bitValue = zPowers[i >> 4] << BigInt(i % 16);
    terms.push([-z - a * weights[i], generatorsG[i]], [z + yInverse * (bitValue - b * weights[n - 1 - i]), generatorsH[i]]);
  });
  checkVanishes('range proof', terms);
}
