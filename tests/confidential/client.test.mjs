// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parts of the JavaScript client that need no chain. The stage `confidential` of tests/e2e/kit.mjs covers the rest.
import assert from 'node:assert/strict';
import test from 'node:test';
import { inspect } from 'node:util';
import { client } from './client.mjs';
import { auditor, domain, publicBucket, recipient, sender } from './vectors.mjs';

const { AMOUNT_MAX, chunksOf, creditOf, decrypt, refundOf, toHex, utf8 } = client;
const address = byte => `0x${byte.repeat(20)}`;
const spendOf = (balance, amount) =>
  ({ domain, key: sender, auditorKey: auditor.publicKey, buckets: [publicBucket(chunksOf(balance))], balance, amount, context: utf8('') });

// The hashes were computed with Python's hashlib, and the public key with libsodium.
test('keys, domains and bindings have their known values', () => {
  assert.equal(toHex(sender.exportScalar()), '0x871f89999ac7ab3bd6c389b5f40ad4f1d0f426a6ab3fc9a4a40c13873c805b06');
  assert.equal(toHex(sender.publicKey), '0xa0c73755908829b3599f477b2398ad693ae54d01f9ca993c21102c25decbda5f');
  assert.equal(toHex(domain), '0xedcdf745827e91158b5ec3600ad50e7b5efc224b9a1993e72e041ae74678042f');
  assert.equal(client.bindingOf(domain, 'key', [sender.publicKey, utf8('context')]), 0xbd51e664832595dea858b39647acc44ac0acef62da9750b7e4021afda91a689n);
});

test('a context is packed as in Solidity', () => {
  const context = { operation: 'hold', account: address('AA'), counterparty: address('bb'), counter: 1n, epoch: 2, settler: address('cc'),
    deadline: 3n, reference: '元', bucketIds: [4n, 5n] };
  const parts = ['0x04', 'aa'.repeat(20), 'bb'.repeat(20), '0000000000000001', '00000002', 'cc'.repeat(20), '0000000000000003', '0003e58583',
    '0000000000000004', '0000000000000005'];
  assert.equal(toHex(client.encodeContext(context)), parts.join(''));
  assert.throws(() => client.encodeContext({ ...context, reference: '元'.repeat(47) }), { code: 'invalid_input' });
});

test('logging a key does not reveal it', () => {
  assert.deepEqual(Object.keys(JSON.parse(JSON.stringify(sender))), ['publicKey']);
  assert.doesNotMatch(inspect(sender, { showHidden: true }), /\d{20}/);
});

test('all three readers decrypt a transfer, and no other key does', () => {
  for (const amount of [0n, 0x8000_ffff_0001_07ffn, AMOUNT_MAX]) {
    const payload = client.proveTransfer(spendOf(AMOUNT_MAX, amount), recipient.publicKey);
    const [encrypted, remainder] = [payload.subarray(0, 512), payload.subarray(512, 896)];
    assert.equal(payload.length, 2432);
    assert.equal(decrypt(sender, 'owner', refundOf(encrypted)), amount);
    assert.equal(decrypt(recipient, 'owner', creditOf(encrypted)), amount);
    assert.equal(decrypt(auditor, 'auditor', creditOf(encrypted)), amount);
    assert.equal(decrypt(sender, 'owner', remainder), AMOUNT_MAX - amount);
    assert.throws(() => decrypt(recipient, 'owner', remainder), { code: 'wrong_key' });
  }
});

test('decryption finds the values at the edges of its steps and of its bound', () => {
  const check = (chunks, credits) =>
    assert.equal(decrypt(sender, 'owner', publicBucket(chunks), credits), client.sum(chunks.map((chunk, i) => chunk << BigInt(16 * i))));
  check([0n, 0n, 0n, 0n], 0);
  check([1023n, 1024n, 2046n, 2047n], 1);
  check([2048n, 3070n, 3071n, 65_535n], 1);
  assert.throws(() => decrypt(sender, 'owner', publicBucket([65_536n, 0n, 0n, 0n]), 1), { code: 'wrong_key' });
  assert.throws(() => decrypt(sender, 'owner', publicBucket([client.ORDER - 1n, 0n, 0n, 0n]), 1), { code: 'wrong_key' });
  check([65_536n * 65_535n, 65_536n, 2n ** 31n, 1n], 65_536);
  check([65_535n, 0n, 1n, 40_000n], 1);
  assert.throws(() => decrypt(sender, 'owner', publicBucket([0n, 0n, 0n, 0n]), 65_537), { code: 'invalid_input' });
});

test('the prover refuses what the verifier would reject, and its errors contain no amount', () => {
  const cases = [
    [spendOf(777_000n, 777_001n), recipient.publicKey, 'insufficient_balance'],
    [spendOf(777_000n, -777n), recipient.publicKey, 'invalid_input'],
    [spendOf(777_000n, 1n), new Uint8Array(32), 'invalid_input'],
    [spendOf(777_000n, 1n), new Uint8Array(32).fill(255), 'invalid_input'],
    [{ ...spendOf(777_000n, 1n), auditorKey: new Uint8Array(32) }, recipient.publicKey, 'invalid_input'],
    [{ ...spendOf(777_000n, 1n), balance: 777_001n }, recipient.publicKey, 'wrong_key'],
  ];
  for (const [spend, key, code] of cases)
    assert.throws(() => client.proveTransfer(spend, key), error => error.code === code && !error.message.includes('777'));
});

test('buckets add up even if a partial sum equals the next bucket', () => {
  for (let value = 1n; value <= 8n; value++) {
    const buckets = [value, 1n, value + 1n].map(chunk => publicBucket([chunk, 0n, 0n, 0n]));
    const claim = { domain, reader: 'owner', buckets, amount: 2n * value + 2n, context: utf8('') };
    assert(client.isValidDisclosure(claim, sender.publicKey, client.proveDisclosure(claim, sender)));
  }
});

test('a disclosure is valid only for its amount and context', () => {
  const claim = { domain, reader: 'owner', buckets: [publicBucket([5n, 0n, 0n, 0n])], amount: 5n, context: utf8('a') };
  const proof = client.proveDisclosure(claim, sender);
  assert(client.isValidDisclosure(claim, sender.publicKey, proof));
  assert(!client.isValidDisclosure({ ...claim, amount: 6n }, sender.publicKey, proof));
  assert(!client.isValidDisclosure({ ...claim, context: utf8('b') }, sender.publicKey, proof));
  assert(!client.isValidDisclosure(claim, recipient.publicKey, proof));
});

test('a receipt file may not have duplicate or unknown members', () => {
  const texts = Object.fromEntries(['domain', 'token', 'transaction', 'from', 'to', 'key', 'proof'].map(name => [name, '0x']));
  const text = JSON.stringify({ version: 1, amount: '7', ...texts, log_index: 0, inclusion: { list: [{ text: 'a:"b\\' }] } });
  assert.equal(client.parseReceipt(`\ufeff${text}\r\n`).amount, '7');
  assert.throws(() => client.parseReceipt(text.replace('{', '{"\\u0061mount":"9999",')), /duplicate member/);
  assert.throws(() => client.parseReceipt(text.replace('{', '{"Amount":"9999",')), /unknown member/);
  assert.throws(() => client.parseReceipt(text.slice(0, -1)), /not valid JSON/);
});

/** A node with these events, which rejects a query that covers several blocks and has more than 50 results. */
function mockNode(logs, call) {
  const matches = ({ fromBlock, toBlock, topics }) => log =>
    log.blockNumber >= Number(fromBlock) && log.blockNumber <= Number(toBlock) && topics.every((topic, i) => !topic || topic === log.topics[i]);
  const request = async (method, [filter]) => {
    if (method === 'eth_capabilities') return { logs: { oldestBlock: '0x0' } };
    const found = logs.filter(matches(filter));
    if (found.length > 50 && filter.fromBlock !== filter.toBlock) throw new Error('too many results');
    return found;
  };
  return new client.TokenState({ token: address('11'), topicOf: signature => signature, request, call }, '0xfffff');
}

const word = value => BigInt(value).toString(16).padStart(64, '0');
const [alice, bob] = [address('aa'), address('bb')];

test('the latest payments are found although the node limits its results', async () => {
  const data = `0x${[1, 96, 640, 512].map(word).join('')}${'00'.repeat(512)}${word(0)}`;
  const payment = (blockNumber, from, to) => ({ blockNumber, logIndex: 0, data, topics: [client.PAYMENT_EVENT, `0x${word(from)}`, `0x${word(to)}`] });
  const logs = [...Array.from({ length: 300 }, (_, i) => payment(i, bob, alice)), payment(900, alice, alice), payment(901, bob, bob)];
  const state = mockNode(logs);
  assert.deepEqual((await state.latestPayments(3, alice)).map(one => one.block), [900n, 299n, 298n]);
  assert.equal((await state.latestPayments(1000)).length, 302);
});

test('an account does not read the many holds of other accounts', async () => {
  const ids = Array.from({ length: 600 }, (_, i) => BigInt(i + 1));
  const recipientOf = id => (id === 550n ? alice : bob);
  const logs = ids.map(id => ({ blockNumber: Number(id), logIndex: 0, topics: [client.HOLD_EVENT, ...[id, bob, recipientOf(id)].map(value => `0x${word(value)}`)] }));
  const read = [];
  const state = mockNode(logs, async (signature, [first, count]) => {
    if (signature.startsWith('activeHolds')) return [ids.slice(first, first + count)];
    read.push(first);
    return [[bob, recipientOf(first), bob, 0n, 1n, '0x', '0x']];
  });
  assert.deepEqual((await state.activeHolds(alice)).map(hold => hold.id), [550n]);
  assert.deepEqual(read, [550n]);
});
