// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Seeded mutations. SEED and ROUNDS in the environment give other and more of them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fromHex } from '../dist/bytes.js';
import { checkClaim } from '../dist/claims.js';
import { parseHeader } from '../dist/header.js';
import { Members, ProofError, verify } from '../dist/index.js';
import { standard } from '../dist/suite.js';
import { decode } from '../dist/tars.js';
import { good } from './vectors.mjs';

const rounds = Number(process.env.ROUNDS ?? 1500);
let state = Number(process.env.SEED ?? 1);

function below(bound) {
  state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
  return Math.floor(state / 2 ** 32 * bound);
}
const pick = list => list[below(list.length)];

function mutatedText(text, letters, unit = 1) {
  const at = unit * below(text.length / unit), fresh = Array.from({ length: unit }, () => pick(letters)).join('');
  const [before, after] = [text.slice(0, at), text.slice(at + unit)];
  return pick([before + fresh + after, before + fresh + after, before + after, before + fresh + text.slice(at), before]);
}
const mutatedHex = hex => `0x${mutatedText(hex.slice(2), '0123456789abcdef', 2)}`;

const placesIn = json => (typeof json === 'object' && json ? Object.keys(json).flatMap(key => [[json, key], ...placesIn(json[key])]) : []);

function mutatedProof(original) {
  const proof = structuredClone(original), places = placesIn(proof), [parent, key] = pick(places), value = parent[key];
  const [otherParent, otherKey] = pick(places), choice = below(10);
  if (choice === 0) parent[key] = pick([null, true, -1, 0.5, 2 ** 32, 2 ** 64, '', '0x', 'constructor', [], {}]);
  else if (choice === 1) parent[key] = structuredClone(otherParent[otherKey]);
  else if (Array.isArray(value)) value.splice(below(value.length + 1), below(2), ...value.slice(0, below(2)));
  else if (typeof value === 'number') parent[key] += pick([-1, 1, 2, 256]);
  else if (typeof value === 'string') parent[key] = value.startsWith('0x') ? mutatedHex(value) : mutatedText(value, 'a1 \n=');
  else delete parent[key];
  return proof;
}

// What `call` returns, or undefined for a ProofError. Any other error fails the test.
function unlessRefused(call) {
  try {
    return call();
  } catch (error) {
    if (error instanceof ProofError) return undefined;
    throw error;
  }
}

// A mutation may drop a spare signature or a slot, name another event, or ask for another key whose absence the same nodes show.
function assertNothingFalse(found, known) {
  const withoutSigners = facts => ({ ...facts, block: { ...facts.block, signers: [] }, fact: undefined });
  assert.deepEqual(withoutSigners(found), withoutSigners(known));
  const { fact } = found, truth = known.fact;
  if (fact.kind === 'row' && fact.value === null && (fact.row !== truth.row || fact.table !== truth.table)) return;
  if (fact.kind === 'account' && !fact.exists && fact.address !== truth.address) return;
  if (fact.kind === 'transaction' || fact.kind === 'block') return assert.deepEqual(fact, truth);
  for (const { slot, value } of fact.slots ?? []) assert.equal(BigInt(value), BigInt(truth.slots.find(one => one.slot === slot)?.value ?? 0));
  assert.deepEqual({ ...fact, slots: 0, log: 0 }, { ...truth, slots: 0, log: 0 });
}

test('a mutated proof or genesis is refused, or proves nothing false', () => {
  let refused = 0;
  for (let round = 0; round < rounds; round++) {
    const { genesis, proof, facts } = pick(good), choice = below(8);
    const found = unlessRefused(() => (choice === 0 ? verify(mutatedText(genesis, '[]=.:#" \n0x'), proof)
      : verify(genesis, choice === 1 ? mutatedText(JSON.stringify(proof), '{}[]":,\\-.e0 ') : mutatedProof(proof))));
    if (found) assertNothingFalse(found, facts);
    else refused++;
  }
  assert.ok(refused > rounds / 2 && refused < rounds, `${refused} of ${rounds} were refused`);
});

// Hashes and signatures keep the mutations above from the decoders, which a lying quorum could still reach.
test('decoders throw only ProofError, whatever a quorum signed', () => {
  const claims = good.filter(({ proof }) => proof.claim.nodes?.length), ends = good.flatMap(({ proof }) => proof.epochs);
  const firsts = good.filter(({ proof }) => proof.epochs.length === 0).map(({ genesis, proof }) => [proof.block.header, new Members(genesis).sealers]);
  for (let round = 0; round < rounds; round++) {
    unlessRefused(() => decode(fromHex(mutatedHex(pick(ends).nextConfig)), 'epoch').structs(6));
    const [header, sealers] = pick(firsts);
    unlessRefused(() => parseHeader(fromHex(mutatedHex(header)), sealers));
    const node = fromHex(mutatedHex(pick(pick(claims).proof.claim.nodes))), root = standard.hash(node), nodes = [node];
    const roots = { hasTries: true, stateRoot: root, transactionsRoot: root, receiptsRoot: root };
    unlessRefused(() => checkClaim(standard, roots, { kind: 'receipt', index: 0, nodes, receiptNodes: nodes }));
  }
});
