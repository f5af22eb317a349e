// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The history of a FISCO BCOS 2.x group, decoded from a node's database: its blocks, receipts and user tables.
import assert from 'node:assert/strict';
import { sm3 } from '../../conformance/fisco/sm-contracts.mjs';
import { ethers } from '../harness/chain.mjs';
import { readDatabase } from './database.mjs';

const kTables = '_sys_tables__';
const kUserTablePrefix = /^(_user_|u_)/; // before and since 2.2
const kBookkeepingFields = ['_id_', '_num_', '_status_'];
const kHeaderTimeIndex = 9;

const toBytes = latin1 => Buffer.from(latin1, 'latin1');
const toText = latin1 => toBytes(latin1).toString();

// The list starts with a count and with the offset of each transaction and of the end, all 32-bit little-endian.
function splitTransactions(list) {
  const bytes = Buffer.from(ethers.getBytes(list));
  const count = bytes.length === 0 ? 0 : bytes.readUInt32LE(0);
  const offsetOf = i => 4 * (count + 2) + bytes.readUInt32LE(4 * (i + 1));
  return Array.from({ length: count }, (_, i) => bytes.subarray(offsetOf(i), offsetOf(i + 1)));
}

// Since 2.9, a receipt has one more field before its logs.
function decodeReceipt(fields) {
  const [, , contractAddress, , status, output] = fields;
  const logs = fields.at(-1).map(([address, topics, data]) => ({ address, topics, data }));
  return { status: ethers.toNumber(ethers.getBytes(status)), contractAddress, output, logs };
}

function decodeTransaction(signed) {
  const [, , , , to, , data, chainId, groupId, , v] = ethers.decodeRlp(signed);
  const isSm = ethers.dataLength(v) > 1; // An SM2 signature carries the public key in place of v.
  const hash = isSm ? sm3(signed) : ethers.keccak256(signed);
  return { signed: ethers.hexlify(signed), hash, to: to === '0x' ? null : to, data, isSm, chainId: BigInt(chainId), groupId: Number(groupId) };
}

function readBlock(database, number) {
  const hash = database.get(`_sys_number_2_hash__${number}`)?.[0].value;
  const stored = database.get(`_sys_hash_2_block__${hash}`)?.[0].value;
  assert(stored, `the store lacks block ${number}; use that of another node`);
  // Before 2.2, blocks are stored in hex.
  const [header, transactions, , , receipts] = ethers.decodeRlp(stored.startsWith('0x') ? stored : toBytes(stored));
  const blockTimeMs = BigInt(header[kHeaderTimeIndex]);
  return splitTransactions(transactions).map((signed, index) =>
    ({ ...decodeTransaction(signed), number, index, blockTimeMs, receipt: decodeReceipt(receipts[index]) }));
}

function decodeRow(row) {
  const fields = Object.entries(row).filter(([name]) => !kBookkeepingFields.includes(name));
  return Object.fromEntries(fields.map(field => field.map(toText)));
}

function readTable(database, { table_name: storedName, key_field: keyField, value_field: valueFields }) {
  const keys = [];
  for (const [storedKey, rows] of database) {
    if (!storedKey.startsWith(`${storedName}_`)) continue;
    const key = storedKey.slice(storedName.length + 1);
    // The keys of a table `a_b` also begin with the name of a table `a`.
    if (rows.every(row => row[keyField] === key)) keys.push({ key: toBytes(key), rows: rows.map(decodeRow) });
  }
  return { name: toText(storedName.replace(kUserTablePrefix, '')), fields: [keyField, valueFields].map(toText), keys };
}

function readUserTables(database) {
  const schemas = [...database].flatMap(([key, rows]) => (key.startsWith(kTables) ? rows : []));
  return schemas.filter(schema => kUserTablePrefix.test(schema.table_name)).map(schema => readTable(database, schema));
}

/**
 * Each block is a list of transactions with their receipts, and none is empty. The tables are those after the last block.
 * @param {string} directory
 */
export function readHistory(directory) {
  const database = readDatabase(directory);
  const length = Number(database.get('_sys_current_state__current_number')?.[0].value ?? 0);
  const blocks = Array.from({ length }, (_, i) => readBlock(database, i + 1)).filter(block => block.length > 0);
  assert(blocks.length > 0, 'the store has no transactions');
  const { isSm, chainId, groupId } = blocks[0][0];
  return { isSm, chainId, groupId, blocks, tables: readUserTables(database) };
}
