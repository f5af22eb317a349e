// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes the block files in a Fabric peer's fileSystemPath. A record is a length, then the block's number, data hash,
// previous hash, envelopes and metadata. Numbers are varints, and each list and byte string starts with its length.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { load } from '../fabric/channel.mjs';

const { common, make } = await load('wire/messages.mjs');

const varint = value => (value < 0x80 ? Buffer.of(value) : Buffer.concat([Buffer.of(value % 0x80 + 0x80), varint(Math.floor(value / 0x80))]));
const sized = bytes => Buffer.concat([varint(bytes.length), bytes]);
const list = items => Buffer.concat([varint(items.length), ...items.map(sized)]);

class Reader {
  offset = 0;

  constructor(buffer) { this.buffer = buffer; }

  varint() {
    const byte = this.buffer.readUInt8(this.offset++);
    return byte < 0x80 ? byte : byte - 0x80 + 0x80 * this.varint();
  }

  sized() {
    const length = this.varint();
    this.offset += length;
    return this.buffer.subarray(this.offset - length, this.offset);
  }

  list() { return Array.from({ length: this.varint() }, () => this.sized()); }
}

export const blockFile = (files, channel, index = 0) => join(files, 'ledgersData/chains/chains', channel, `blockfile_${String(index).padStart(6, '0')}`);

// Returns the decoded blocks of a channel's first block file.
export function readBlocks(files, channel) {
  const file = new Reader(readFileSync(blockFile(files, channel)));
  const blocks = [];
  while (file.offset < file.buffer.length) {
    const record = new Reader(file.sized());
    const header = make(common.BlockHeader, { number: record.varint(), dataHash: record.sized(), previousHash: record.sized() });
    const data = make(common.BlockData, { data: record.list() });
    blocks.push(make(common.Block, { header, data, metadata: make(common.BlockMetadata, { metadata: record.list() }) }));
  }
  return blocks;
}

// Replaces one block file of a channel.
export function writeBlocks(files, channel, blocks, index = 0) {
  const records = blocks.map(({ header, data, metadata }) =>
    sized(Buffer.concat([varint(header.number), sized(header.dataHash), sized(header.previousHash), list(data.data), list(metadata.metadata)])));
  const path = blockFile(files, channel, index);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, Buffer.concat(records));
}
