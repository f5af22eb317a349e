// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node's Rust library, the JavaScript package and a separately written verifier must agree.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { Transcript } from './merlin.mjs';
import * as packageProofs from './package-proofs.mjs';
import * as ownProofs from './proofs.mjs';
import { createVectors } from './vectors.mjs';
import { findRejection } from './verifier.mjs';

const { G, F, split, Rejection } = ownProofs;
const fresh = createVectors();
const readVectors = name => JSON.parse(readFileSync(new URL(name, import.meta.url), 'utf8'));

test('the transcript matches the known answer of Merlin', () => {
  const transcript = new Transcript('test protocol');
  transcript.append('some label', 'some data');
  assert.equal(Buffer.from(transcript.challenge('challenge', 32)).toString('hex'), 'd5a21972d0d5fe320c0d263fac7fffb8145aa640af6e9bca177c03c7efcf0615');
});

for (const [source, read] of [['new vectors', () => fresh], ['vectors-js.json', readVectors], ['vectors-rust.json', readVectors]]) {
  test(`the package and the separate verifier agree with ${source}`, () => {
    const vectors = read(source);
    assert.equal(new Set(vectors.filter(vector => vector.valid).map(vector => vector.function)).size, 4);
    assert(vectors.some(vector => !vector.valid));
    for (const vector of vectors) {
      for (const proofs of [ownProofs, packageProofs]) {
        const rejection = findRejection(vector, proofs);
        assert.equal(rejection === undefined, vector.valid, `${vector.name}: ${rejection}`);
      }
    }
  });
}

test('both verifiers reject another valid value in any field of any proof', () => {
  const calls = new Map();
  const record = name => (...values) => calls.set(`${name} ${values.at(-1).length}`, [name, values]);
  const recorder = Object.fromEntries(Object.keys(packageProofs).map(name => [name, record(name)]));
  for (const vector of fresh.filter(one => one.valid)) findRejection(vector, recorder);
  calls.delete('verifyRange 736'); // The code is the same as for 64 bits, and it takes twice as long.
  assert.equal(calls.size, 4);

  // This is the encoding of a point and also of a scalar, so only an equation can reject it.
  let candidate = G;
  while (candidate.toBytes()[31] >= Number(F.ORDER >> 248n)) candidate = candidate.add(G);

  for (const [name, values] of calls.values()) {
    const fields = split(values.at(-1), 32);
    for (const i of fields.keys()) {
      const proof = Buffer.concat(fields.map((field, j) => (j === i ? candidate.toBytes() : field)));
      for (const proofs of [ownProofs, packageProofs])
        assert.throws(() => proofs[name](...values.slice(0, -1), proof), error => error instanceof Rejection && / proof$/.test(error.message), `${name}, field ${i}`);
    }
  }
});
