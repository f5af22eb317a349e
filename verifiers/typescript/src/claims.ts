// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rule 5 of docs/reference/proof-format.md: a claim against the roots of a header that is already believed.
import { concat, equal, fixed, kNothing, toHex, utf8 } from './bytes.js';
import { demand } from './errors.js';
import type { AccountFact, Fact, Receipt, RowFact, Transaction } from './facts.js';
import type { Claim } from './file.js';
import type { Header } from './header.js';
import { bytesOf, decode, encodeList, encodeNumber, listOf, numberOf, type Item } from './rlp.js';
import { recover, standard, type Suite } from './suite.js';
import { emptyRoot, valueIn } from './trie.js';

const kSlotsMax = 1024, kTableBytesMax = 255, kRowsAccount = fixed(0x1fff, 20), kRowPrefix = 0x74, kNativeType = 0x46;
// By type (docs/internals/wire/transactions.md §2.1): how many items a transaction has, and the place of its receiver,
// which value and input follow.
const kWeb3Forms = new Map([[0, [9, 3]], [1, [11, 4]], [2, [12, 5]], [4, [13, 5]]]);

function countOf(item: Item): number {
  demand(numberOf(item) <= Number.MAX_SAFE_INTEGER, 'claim', 'nonce or gas value exceeds Number.MAX_SAFE_INTEGER');
  return Number(numberOf(item));
}

interface Account { exists: boolean; nonce: number; balance: bigint; storageRoot: Uint8Array; codeHash: Uint8Array }

function accountIn(suite: Suite, header: Header, address: Uint8Array, nodes: Uint8Array[]): Account {
  const leaf = valueIn(suite, header.stateRoot, suite.hash(address), nodes);
  if (!leaf) return { exists: false, nonce: 0, balance: 0n, storageRoot: emptyRoot(suite), codeHash: suite.hash(kNothing) };
  const [nonce, balance, storageRoot, codeHash] = listOf(decode(leaf), 4);
  return { exists: true, nonce: countOf(nonce), balance: numberOf(balance), storageRoot: bytesOf(storageRoot, 32), codeHash: bytesOf(codeHash, 32) };
}

function slotIn(suite: Suite, account: Account, slot: Uint8Array, nodes: Uint8Array[]): Uint8Array {
  const leaf = valueIn(suite, account.storageRoot, suite.hash(slot), nodes);
  return fixed(leaf ? numberOf(decode(leaf)) : 0, 32);
}

function checkAccount(suite: Suite, header: Header, { address, nodes, slots }: Claim<'account'>): AccountFact {
  demand(slots.length <= kSlotsMax, 'claim', `a proof can cover at most ${kSlotsMax} slots`);
  const account = accountIn(suite, header, address, nodes);
  return {
    kind: 'account',
    address: toHex(address),
    exists: account.exists,
    balance: String(account.balance),
    nonce: account.nonce,
    code_hash: toHex(account.codeHash),
    storage_root: toHex(account.storageRoot),
    slots: slots.map(one => ({ slot: toHex(one.slot), value: toHex(slotIn(suite, account, one.slot, one.nodes)) })),
  };
}

function checkRow(suite: Suite, header: Header, { table, row, value, accountNodes, nodes }: Claim<'row'>): RowFact {
  const name = utf8(table);
  demand(name.length <= kTableBytesMax, 'claim', `table name exceeds ${kTableBytesMax} bytes`);
  const slot = suite.hash(concat(Uint8Array.of(kRowPrefix, name.length), name, row));
  const held = slotIn(suite, accountIn(suite, header, kRowsAccount, accountNodes), slot, nodes);
  demand(equal(held, value ? suite.hash(value) : new Uint8Array(32)), 'claim', 'the row value does not match the state trie');
  return { kind: 'row', table, row: toHex(row), value: value && toHex(value) };
}

function leafAt(suite: Suite, root: Uint8Array, index: number, nodes: Uint8Array[]): { leaf: Uint8Array; type: number; item: Item } {
  const leaf = valueIn(suite, root, encodeNumber(index), nodes);
  demand(leaf, 'claim', `the block has no transaction ${index}`);
  const isTyped = leaf[0] < 0x80 && leaf[0] !== 0;
  return { leaf, type: isTyped ? leaf[0] : 0, item: decode(leaf.subarray(isTyped ? 1 : 0)) };
}

function web3Sender(type: number, items: Item[]): Uint8Array {
  const [v, r, s] = items.slice(-3).map(numberOf), unsigned = items.slice(0, -3).map(item => item.whole);
  const hasChainId = type === 0 && v >= 35n, parity = hasChainId ? (v - 35n) % 2n : type === 0 ? v - 27n : v;
  if (hasChainId) unsigned.push(...[(v - 35n) / 2n, 0, 0].map(encodeNumber));
  const digest = standard.hash(concat(type === 0 ? kNothing : Uint8Array.of(type), encodeList(unsigned)));
  const key = (parity === 0n || parity === 1n) && recover(r, s, Number(parity), digest);
  demand(key, 'claim', 'invalid transaction signature');
  return standard.hash(key).subarray(12);
}

function transactionIn(suite: Suite, header: Header, index: number, nodes: Uint8Array[]): Transaction {
  const { leaf, type, item } = leafAt(suite, header.transactionsRoot, index, nodes);
  const told = (hash: Uint8Array, from: Uint8Array, [to, value, input]: Item[]): Transaction => ({ index, hash: toHex(hash), from: toHex(from),
    to: bytesOf(to, 0, 20).length > 0 ? toHex(to.body) : null, value: String(numberOf(value)), input: toHex(bytesOf(input)) });
  if (type === kNativeType) {
    const [hash, sender, ...rest] = listOf(item, 5);
    return told(bytesOf(hash, 32), bytesOf(sender, 20), rest);
  }
  const form = kWeb3Forms.get(type);
  demand(form && suite === standard, 'claim', `the group does not support transaction type ${type}`);
  const items = listOf(item, form[0]), v = numberOf(items[items.length - 3]);
  // GoQuorum marks a private transaction with another chain ID and signs other bytes.
  demand(header.oldChainId === undefined || type !== 0 || v < 35n || (v - 35n) / 2n === header.oldChainId, 'claim',
    `cannot prove the sender of a private transaction in imported block ${header.number}`);
  return told(standard.hash(leaf), web3Sender(type, items), items.slice(form[1]));
}

function receiptIn(suite: Suite, header: Header, index: number, nodes: Uint8Array[]): Receipt {
  const [status, gas, bloom, logs] = listOf(leafAt(suite, header.receiptsRoot, index, nodes).item, 4);
  bytesOf(bloom, 256);
  demand(status.body.length < 32, 'claim', 'the receipt predates Byzantium and has no status; prove the transaction instead');
  return {
    succeeded: numberOf(status) === 1n,
    cumulative_gas_used: countOf(gas),
    logs: listOf(logs).map(log => listOf(log, 3)).map(([address, topics, data]) =>
      ({ address: toHex(bytesOf(address, 20)), topics: listOf(topics).map(topic => toHex(bytesOf(topic, 32))), data: toHex(bytesOf(data)) })),
  };
}

export function checkClaim(suite: Suite, header: Header, claim: Claim): Fact {
  if (claim.kind === 'block') return { kind: 'block' };
  demand(header.hasTries, 'claim', `block ${header.number} has no state trie, so only its header can be proved`);
  if (claim.kind === 'account') return checkAccount(suite, header, claim);
  if (claim.kind === 'row') return checkRow(suite, header, claim);
  const transaction = transactionIn(suite, header, claim.index, claim.nodes);
  if (claim.kind === 'transaction') return { kind: 'transaction', ...transaction };
  const receipt = receiptIn(suite, header, claim.index, claim.receiptNodes);
  if (claim.kind === 'receipt') return { kind: 'receipt', ...transaction, ...receipt };
  demand(claim.log < receipt.logs.length, 'claim', `the transaction has no event ${claim.log}`);
  return { kind: 'event', ...transaction, ...receipt, log: claim.log };
}
