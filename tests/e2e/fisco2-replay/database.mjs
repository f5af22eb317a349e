// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the RocksDB database of a FISCO BCOS 2.x node into memory. Each key is `TABLE_KEY`, and its value lists the rows of
// that key. Keys and fields can hold any bytes, so they are Latin-1 strings here.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** @typedef {Record<string, string>} Row */

// The OPTIONS files are left out, because they name directories of the original node.
const kDataFile = /^(CURRENT|MANIFEST-\d+|\d+\.(sst|log))$/;
const kArchiveSignature = 'serialization::archive';
const kArchiveHeaderSize = 40, kClassHeaderSize = 5, kItemVersionSize = 4;

// Decodes a Boost binary archive of a vector of string maps, from a 64-bit little-endian machine.
function decodeRows(archive) {
  assert(archive.toString('latin1', 8, 8 + kArchiveSignature.length) === kArchiveSignature, 'this is not an unencrypted store of FISCO BCOS 2.x');
  let offset = kArchiveHeaderSize;
  const readBytes = size => archive.subarray(offset, offset += size);
  const readSize = () => Number(readBytes(8).readBigUInt64LE());
  const readString = () => readBytes(readSize()).toString('latin1');
  // Only the first object of each class has a header.
  const seenClasses = new Set();
  function readObject(className, readMembers) {
    if (!seenClasses.has(className)) readBytes(kClassHeaderSize);
    seenClasses.add(className);
    return readMembers();
  }
  const readCollection = (className, readItem) => readObject(className, () => {
    const length = readSize();
    readBytes(kItemVersionSize);
    return Array.from({ length }, readItem);
  });
  const readField = () => readObject('pair', () => [readString(), readString()]);
  const rows = readCollection('vector', () => Object.fromEntries(readCollection('map', readField)));
  assert.equal(offset, archive.length, 'a value has bytes after its last row');
  return rows;
}

// Returns a line `0xKEY : 0xVALUE` for each key. Works on a copy, because RocksDB can write to a database that it opens.
function scan(directory) {
  assert(existsSync(join(directory, 'CURRENT')), `${directory} is not a RocksDB directory; pass data/groupN/block/RocksDB of a 2.x node`);
  const copy = mkdtempSync(join(tmpdir(), 'hanse-'));
  try {
    for (const name of readdirSync(directory).filter(file => kDataFile.test(file))) copyFileSync(join(directory, name), join(copy, name));
    return execFileSync('ldb', [`--db=${copy}`, '--hex', 'scan'], { encoding: 'latin1', maxBuffer: Infinity }).split('\n').filter(Boolean);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/**
 * Returns the rows of each key, without the removed rows. A key whose rows were all removed has an empty list.
 * @param {string} directory
 * @returns {Map<string, Row[]>}
 */
export function readDatabase(directory) {
  return new Map(scan(directory).map(line => {
    const [key, value] = line.split(' : ').map(hex => Buffer.from(hex.slice(2), 'hex'));
    return [key.toString('latin1'), decodeRows(value).filter(row => row._status_ === '0')];
  }));
}
