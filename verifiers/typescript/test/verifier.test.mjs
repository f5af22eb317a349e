// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { readGenesis } from '../dist/genesis.js';
import { genesisIn, Members, verify } from '../dist/index.js';
import { sm3 } from '../dist/sm3.js';
import { bad, good, named } from './vectors.mjs';

const refuses = (call, rule, reason = /./) => assert.throws(call, { name: 'ProofError', rule, reason });

test('each good proof gives the facts of the reference, parsed or as text', () => {
  assert.ok(good.length >= 30);
  for (const { name, genesis, proof, facts } of good)
    for (const given of [proof, `\ufeff${JSON.stringify(proof, null, 1)}\r\n`]) assert.deepEqual(verify(genesis, given), facts, name);
});

test('each bad proof is refused', () => {
  assert.ok(bad.length >= 36);
  for (const { name, genesis, proof } of bad) assert.throws(() => verify(genesis, proof), { name: 'ProofError' }, name);
});

test('an error names the rule', () => {
  const rules = { file: 'unknown kind', genesis: 'genesis of another chain in the file', header: 'first epoch left out',
    signatures: 'too little weight', epoch: 'forged nextConfig', claim: 'present row said absent' };
  for (const [rule, name] of Object.entries(rules)) {
    const { genesis, proof } = bad.find(vector => vector.name === name);
    refuses(() => verify(genesis, proof), rule);
  }
});

test('text that readers might take differently is refused', () => {
  const { genesis, proof } = named('row with fields'), text = JSON.stringify(proof);
  const changed = (from, to) => () => verify(genesis, text.replace(from, to));
  refuses(changed('"kind"', '"k\\u0069nd":"block","kind"'), 'file', /duplicate JSON field/);
  for (const zero of ['0.0', '0e0', '-0']) refuses(changed('"sealer":0', `"sealer":${zero}`), 'file', /sign, fraction or exponent/);
  refuses(changed('"table":"', '"table":"\\ud800'), 'file', /valid Unicode string/);
  refuses(() => verify(genesis, text.slice(0, -1)), 'file', /truncated/);
  refuses(() => verify(genesis, '['.repeat(100_000)), 'file', /deeply/);
  refuses(() => verify(genesis, `[${'0,'.repeat(2_000_000)}0]`), 'file', /two million/);
});

test('how a genesis is saved does not matter', () => {
  const { genesis, proof, facts } = named('rpbft after a rotation');
  const reordered = genesis.split('\n\n').reverse().join('\n; a comment\n');
  const saved = reordered.replace('leader_period = 1\n', '').replace('group0', '"group0"').replace(/\b[0-9a-f]{128}/g, id => `0x${id.toUpperCase()}`);
  assert.deepEqual(verify(`\ufeff# ours\n${saved}`.replaceAll(' = ', '\t=').replaceAll('\n', ' \r\n'), proof), facts);
});

test('observers, term weights and governors have their places in the canonical genesis', () => {
  const { genesis } = named('block'), governor = `governor.0 = 0x${'ab'.repeat(20)}:2\n`;
  const members = genesis.replace(/(node\.0 = .*)\n/, `$1:5\nobserver.0 = ${'cd'.repeat(64)}\n`);
  assert.equal(readGenesis(`[governance]\n${governor}rules = 1\n${members}`).text,
    `${members.replace('state_trie', 'governance = 1\nstate_trie')}\n[governance]\nparticipates_rate = 51\nwin_rate = 51\nrules = 1\n${governor}`);
});

test('a genesis with an unknown, doubled or missing key is refused', () => {
  const { genesis } = named('block');
  refuses(() => new Members(`${genesis}[tx]\ngas_prize = 1\n`), 'genesis', /unknown key/);
  refuses(() => new Members(`${genesis}[tx]\ngas_price = 0\n`), 'genesis', /duplicate key/);
  refuses(() => new Members(genesis.replace(/node\.0.*/, '')), 'genesis', /sealer list is empty/);
});

test('a fingerprint stands for the genesis', () => {
  const { genesis, proof, facts } = named('block');
  assert.equal(genesisIn(proof, facts.fingerprint.toUpperCase().replace(/.{4}/g, '$& ')), genesis);
  refuses(() => genesisIn(proof, named('sm row').facts.fingerprint), 'genesis');
});

test('Members follows epochs one by one, and then needs only the later ones', () => {
  const { genesis, proof, facts } = named('a sealer added, one removed, a weight changed'), members = new Members(genesis);
  refuses(() => members.check(proof.block), 'header');
  members.follow(proof.epochs[0]);
  refuses(() => members.verify(proof), 'header');
  assert.deepEqual(members.verify({ ...proof, epochs: proof.epochs.slice(1) }), facts);
  assert.equal(members.epoch, facts.epoch);
  assert.equal(members.web3ChainId, 20200n);
  assert.deepEqual(members.sealers.map(sealer => sealer.weight).sort(), [1, 1, 1, 4]);
  assert.deepEqual(members.check(proof.block), facts.block);
});

test('a proof that is refused leaves Members where it was', () => {
  const { genesis, proof } = named('sm slots after a setting changed'), members = new Members(genesis);
  proof.claim.nodes.pop();
  refuses(() => members.verify(proof), 'claim');
  assert.equal(members.epoch, 0);
});

test('SM3 equals that of OpenSSL around the ends of blocks', () => {
  for (let size = 0; size < 200; size++) {
    const message = Uint8Array.from({ length: size }, (_, at) => at * 37 + size);
    assert.equal(Buffer.from(sm3(message)).toString('hex'), createHash('sm3').update(message).digest('hex'));
  }
});
