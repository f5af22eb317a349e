// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Samples a node's process and files, and checks that they grow no faster than its data.
import assert from 'node:assert/strict';
import { closeSync, fstatSync, openSync, readFileSync, readSync, readdirSync, readlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const kMiB = 2 ** 20;
const kLedgerFamilies = ['85', '86', '8e'];
const kWriteFactorMax = 4;
// Each of the eight column families may have a few small files per level. All other files have at least 1 MiB.
const kSmallTablesMax = 100;
const kGrowthMax = { descriptors: 16, threads: 8, otherFiles: 12 };

// Returns undefined if the file or descriptor has just disappeared.
function ifPresent(read) {
  try {
    return read();
  } catch (error) {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  }
}

// A finished SST file names its column family in the properties near its end.
function readTable(path) {
  const file = openSync(path, 'r'), { size } = fstatSync(file), tail = Buffer.alloc(Math.min(size, 4096));
  readSync(file, tail, 0, tail.length, size - tail.length);
  closeSync(file);
  return { size, family: tail.toString('latin1').match(/name(default|[89][0-9a-f])/)?.[1] };
}

const sum = values => [...values].reduce((total, value) => total + value, 0);

export class NodeFigures {
  samples = [];
  #ledgerTables = new Map(); // The size of every file that has held transactions or receipts.

  constructor(directory) { this.directory = directory; }

  #sampleProcess() {
    const proc = `/proc/${parseInt(readFileSync(join(this.directory, 'node.pid'), 'utf8'))}`;
    const field = name => Number(readFileSync(`${proc}/status`, 'utf8').match(new RegExp(`^${name}:\\s*(\\d+)`, 'm'))[1]);
    const open = readdirSync(`${proc}/fd`).map(descriptor => ifPresent(() => readlinkSync(`${proc}/fd/${descriptor}`)));
    const descriptors = open.filter(name => name && !name.endsWith('.sst')).length;
    return { memoryMiB: Math.round(field('RssAnon') / 1024), threads: field('Threads'), descriptors };
  }

  #sampleFiles() {
    const paths = readdirSync(this.directory, { recursive: true, encoding: 'utf8' });
    const databases = new Map(), ledgerSizes = [];
    for (const path of paths.filter(name => name.endsWith('.sst'))) {
      const table = ifPresent(() => readTable(join(this.directory, path)));
      if (!table) continue;
      databases.set(dirname(path), [...databases.get(dirname(path)) ?? [], table.size]);
      if (!kLedgerFamilies.includes(table.family)) continue;
      this.#ledgerTables.set(path, table.size);
      ledgerSizes.push(table.size);
    }
    const sizes = [...databases.values()];
    return {
      tables: sizes.flat().length,
      excessTables: Math.max(0, ...sizes.map(one => Math.ceil(one.length - sum(one) / kMiB))),
      // The audit log starts a file every 64 MiB, and keeps them all.
      otherFiles: paths.filter(name => !name.endsWith('.sst') && !basename(name).startsWith('audit-')).length,
      tableBytes: sum(sizes.flat()),
      ledgerBytes: sum(ledgerSizes),
      ledgerBytesWritten: sum(this.#ledgerTables.values()),
    };
  }

  sample() {
    this.samples.push({ ...this.#sampleProcess(), ...this.#sampleFiles() });
    return this.samples.at(-1);
  }

  // A rewritten file is counted only if it exists during a sample, so the factor is a lower bound.
  check() {
    const name = basename(this.directory), [, early] = this.samples, last = this.samples.at(-1);
    assert(last.ledgerBytes > 0, `${name} has no SST file with transactions`);
    const factor = last.ledgerBytesWritten / last.ledgerBytes;
    assert(factor <= kWriteFactorMax, `${name} wrote its transactions and receipts to SST files ${factor.toFixed(1)} times`);
    assert(last.excessTables <= kSmallTablesMax, `a database of ${name} has ${last.excessTables} more SST files than MiB`);
    for (const [figure, growthMax] of Object.entries(kGrowthMax))
      assert(last[figure] <= early[figure] + growthMax, `${name}: ${figure} grew from ${early[figure]} to ${last[figure]}`);
  }
}
