// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plants one fault in each of many good proofs. Where a changed header would fail for its signatures alone, the sealers' keys
// sign it again, so that only the rule in question stands between the proof and its acceptance.
import { assert, ethers } from '../e2e/harness/chain.mjs';

const { concat, getBytes, hexlify, keccak256, toBeHex, toUtf8Bytes } = ethers;

const tarsSmall = (tag, value) => (value === 0 ? '0x' : Uint8Array.of(tag << 4, value));   // below 128
const tarsHash = (tag, hash) => concat([Uint8Array.of(tag << 4 | 13, 0, 0, 32), hash]);
const boundHash = (tag, body) =>
  keccak256(concat([...[tag, 'chain0', 'group0'].flatMap(text => [toBeHex(text.length, 4), toUtf8Bytes(text)]), body]));
const configHash = config => boundHash('hanse.config.v1', config).slice(2);

// The last digit changed, or the one at that byte.
function flipped(hex, at = hex.length / 2 - 2) {
  const bytes = getBytes(hex);
  bytes[at] ^= 1;
  return hexlify(bytes);
}

function replaced(text, from, to) {
  assert(text.includes(from), `there is no ${from} to replace`);
  return text.replace(from, to);
}

const sealersOf = (header, keys) => Object.keys(keys).filter(id => header.includes(id)).sort((a, b) => header.indexOf(a) - header.indexOf(b));
const numberOf = header => Number(ethers.dataSlice(header, 140, 148));

// Signs as the sealers at those places of the header's list, or with the keys of `ids` in their stead.
function sign(signed, keys, epoch, places, ids = sealersOf(signed.header, keys)) {
  const extra = signed.header.split(sealersOf(signed.header, keys).at(-1))[1], proposal = `0x${extra.match(/5d000020(.{64})/)[1]}`;
  const digest = boundHash('hanse.commit.v1', concat([tarsSmall(1, epoch), tarsSmall(2, signed.view), tarsSmall(3, numberOf(signed.header)),
    tarsHash(4, proposal), tarsHash(5, keccak256(signed.header))]));
  signed.signatures = places.map(sealer => {
    const { r, s, yParity } = keys[ids[sealer]].sign(digest);
    return { sealer, signature: concat([r, s, Uint8Array.of(yParity)]) };
  });
}

function claimFaults({ good, bad }) {
  const claim = (name, base, change) => bad(name, base, proof => change(proof.claim));
  const slots = 'present and absent slot', row = 'row of a key-value table', typed = 'type 2 transaction';
  claim('nodes swapped', 'account', c => c.nodes.reverse());
  claim('last node missing', 'account', c => c.nodes.pop());
  claim('no nodes, as if the account were absent', 'account', c => (c.nodes = []));
  claim('a node too many', 'account', c => c.nodes.push(c.nodes.at(-1)));
  claim('a leaf changed', 'account', c => c.nodes.push(flipped(c.nodes.pop())));
  claim('nodes of another account', 'account', c => (c.nodes = good['other account'].claim.nodes));
  claim('nodes of another block', 'account', c => (c.nodes = good['earlier account'].claim.nodes));
  claim('nodes of another trie', typed, c => (c.nodes = good['legacy receipt'].claim.receiptNodes));
  claim('a node below an empty root', 'absent account', c => (c.slots[0].nodes = ['0x80']));
  claim('a slot without its leaf', slots, c => c.slots[0].nodes.pop());
  claim('a short leaf listed', 'short leaves inside a branch', ({ slots: [{ nodes }] }) =>
    nodes.push(ethers.encodeRlp(ethers.decodeRlp(nodes.at(-1)).find(Array.isArray))));
  claim('wrong value of a row', row, c => (c.value = flipped(c.value)));
  claim('present row said absent', row, c => (c.value = null));
  claim('absent row said present', 'absent row', c => (c.value = '0x'));
  claim('row of another table', row, c => (c.table = '/tables/cargo'));
  claim('index beyond the block', 'native creation', c => (c.index = 1));
  claim('index of another transaction', typed, c => (c.index = c.index === 2 ? 3 : 2));
  claim('log beyond the receipt', 'event', c => (c.log = 2));
  claim('receipt of another transaction', 'failed transaction', c => (c.receiptNodes = good['legacy receipt'].claim.receiptNodes));
  claim('state claim on a block without tries', 'block without tries', c => Object.assign(c, { kind: 'account', address: good.account.claim.address, nodes: [], slots: [] }));
  claim('unknown kind', 'block', c => (c.kind = 'balance'));
  claim('unknown member of the claim', 'block', c => (c.balance = '1000'));
  claim('index as text', 'native creation', c => (c.index = '0'));
  claim('short address', 'absent account', c => (c.address = c.address.slice(0, -2)));
  bad('unknown member of the file', 'block', p => (p.note = 'paid'));
  bad('member missing', 'block', p => delete p.epochs);
  bad('unknown format', 'block', p => (p.format = 'hanse-proof-2'));
}

function headerFaults({ good, bad, holds, keys }) {
  const block = (name, base, change) => bad(name, base, proof => change(proof.block));
  const four = 'four sealers', raft = 'Raft after a setting changed';
  holds('just a quorum, in falling order', four, p => sign(p.block, keys, 0, [3, 1, 0]));
  holds('a later view', 'block', p => sign(Object.assign(p.block, { view: 7 }), keys, 0, [0]));
  holds('one heavy sealer is a quorum', 'a weight changed', p => sign(p.block, keys, 1, [0]));
  holds('a majority under Raft', raft, p => sign(p.block, keys, 1, [0, 2]));
  block('no signatures', 'block', b => (b.signatures = []));
  block('too few signatures', four, b => b.signatures.splice(2));
  block('too little weight', 'a weight changed', b => sign(b, keys, 1, [1]));
  block('no majority under Raft', raft, b => b.signatures.splice(1));
  block('a signature doubled', four, b => sign(b, keys, 0, [0, 1, 1]));
  block('a foreign signature', 'block', b => sign(b, keys, 0, [0], sealersOf(good[four].block.header, keys)));
  block('a wrong signature beside a quorum', four, b => {
    sign(b, keys, 0, [0, 1, 2, 3]);
    b.signatures[3].signature = b.signatures[2].signature;
  });
  block('a sealer out of range', 'block', b => (b.signatures[0].sealer = 1));
  block('a signature cut off', 'block', ({ signatures: [one] }) => (one.signature = one.signature.slice(0, -2)));
  block('a signature with a high s', 'block', ({ signatures: [one] }) => {
    const bytes = getBytes(one.signature);
    one.signature = concat([bytes.subarray(0, 32), toBeHex(ethers.N - ethers.toBigInt(bytes.subarray(32, 64)), 32), Uint8Array.of(bytes[64] ^ 1)]);
  });
  block('sm signature that names another key', 'sm event', ({ signatures: [one] }) => (one.signature = flipped(one.signature)));
  block('wrong view', 'block', b => b.view++);
  block('state root changed', 'block', b => (b.header = flipped(b.header, 120)));
  block('header cut off', 'block', b => (b.header = b.header.slice(0, 302)));
  block('signed header with another weight', 'block', b => sign(Object.assign(b, { header: flipped(b.header) }), keys, 0, [0]));
  block('signed header whose parent has another number', 'block', b => sign(Object.assign(b, { header: flipped(b.header, 11) }), keys, 0, [0]));
  block('sm signature changed', 'sm event', ({ signatures: [one] }) => (one.signature = flipped(one.signature, 40)));
  bad('genesis of another chain in the file', 'block', p => (p.genesis = good['block without tries'].genesis));
  for (const [name, genesis] of [['another group with the same sealers', replaced(good.block.genesis, 'group0', 'group1')],
    ['another genesis trusted and named', good['block without tries'].genesis]])
    bad(name, 'block', p => (p.genesis = genesis), genesis);
}

function epochFaults({ good, bad, keys }) {
  const two = 'a sealer removed', one = 'a weight changed', late = 'account after the tries were switched on';
  bad('first epoch left out', two, p => p.epochs.shift());
  bad('an epoch with the same sealers left out', late, p => p.epochs.pop());
  bad('an epoch doubled', one, p => p.epochs.push(p.epochs[0]));
  bad('epochs reordered', two, p => p.epochs.reverse());
  bad('a block that ends no epoch as its end', one, p => Object.assign(p.epochs[0], good['two sealers'].block));
  bad('forged nextConfig', one, p => (p.epochs[0].nextConfig = flipped(p.epochs[0].nextConfig)));
  bad('end of an epoch without a quorum', one, p => p.epochs[0].signatures.splice(1));
  bad('new header signed by a removed sealer', two, p => sign(p.block, keys, 2, [0], sealersOf(p.epochs[0].header, keys).slice(1)));
  bad('header of the old members after the change', two, p => {
    p.block = structuredClone(good[one].block);
    p.block.header = concat([ethers.dataSlice(p.block.header, 0, 4), toBeHex(99, 8), ethers.dataSlice(p.block.header, 12, 140), toBeHex(100, 8), ethers.dataSlice(p.block.header, 148)]);
    sign(p.block, keys, 1, [0, 1]);
  });
  bad('signed header with a number of the epoch before', one, ({ block }) => {
    block.header = concat([ethers.dataSlice(block.header, 0, 4), toBeHex(0, 8), ethers.dataSlice(block.header, 12, 140), toBeHex(1, 8), ethers.dataSlice(block.header, 148)]);
    sign(block, keys, 1, [0, 1]);
  });
  bad('signed nextConfig that skips an epoch', one, ({ epochs: [end], block }) => {
    const skipping = replaced(end.nextConfig, '500169', '500269'), last = sealersOf(block.header, keys).at(-1);
    sign(Object.assign(end, { header: replaced(end.header, configHash(end.nextConfig), configHash(skipping)), nextConfig: skipping }), keys, 0, [0, 1]);
    sign(Object.assign(block, { header: replaced(block.header, `${last}1001`, `${last}1002`) }), keys, 2, [0, 1]);
  });
}

/**
 * @param {Record<string, object>} good proofs by name
 * @param {Record<string, object>} keys signing keys by node id
 * @returns {{ name: string, genesis: string, proof: object, holds: boolean }[]} those that hold show that sign() is right
 */
export function plantFaults(good, keys) {
  const vectors = [];
  const add = holds => (name, base, change, genesis = good[base].genesis) => {
    const proof = structuredClone(good[base]);
    change(proof);
    vectors.push({ name, genesis, proof, holds });
  };
  for (const plant of [claimFaults, headerFaults, epochFaults]) plant({ good, keys, bad: add(false), holds: add(true) });
  return vectors;
}
