// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Samples the memory, threads and file descriptors of one process.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, readlinkSync } from 'node:fs';
import { sleep, until } from '../harness/chain.mjs';
import { kMemoryBudgetMb } from './consortium.mjs';

// Connections and threads come and go with the other nodes' services. Table files are counted separately, because
// they grow with the ledger until RocksDB's own limit on open files.
const kGrowthMax = { threads: 8, otherDescriptors: 16 };

function readOpenFiles(pid) {
  return readdirSync(`/proc/${pid}/fd`).flatMap(descriptor => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${descriptor}`);
    } catch {
      return []; // It has been closed since the listing.
    }
  });
}

function readSample(pid) {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const field = name => Number(status.match(new RegExp(`^${name}:\\s*(\\d+)`, 'm'))[1]);
  const files = readOpenFiles(pid);
  // A table file that is deleted or open twice counts as another descriptor.
  const tableFiles = new Set(files.filter(name => name.endsWith('.sst.enc'))).size;
  return { memoryMb: Math.round(field('RssAnon') / 1024), threads: field('Threads'), tableFiles, otherDescriptors: files.length - tableFiles };
}

async function readCachesMb(node) {
  const { text } = await node.page('metrics');
  const sizes = [...text.matchAll(/^hanse_(?:channel_)?memory_bytes\S* (\S+)$/gm)].map(match => Number(match[1]));
  assert(sizes.length > 0, 'the node reports no memory metrics');
  return Math.round(sizes.reduce((sum, size) => sum + size) / 2 ** 20);
}

// Rejects if the node's process exits.
export async function sampleResources(node, signal) {
  const { pid } = node, samples = [];
  for (; !signal.aborted; await sleep(2000)) {
    const sample = readSample(pid);
    await until('the node serves its metrics', 60_000, async () => (sample.cachesMb = await readCachesMb(node)) >= 0);
    samples.push({ ...sample, otherMemoryMb: sample.memoryMb - sample.cachesMb });
  }
  return samples;
}

function medianPerQuarter(samples, name) {
  return [0, 1, 2, 3].map(quarter => {
    const values = samples.slice(samples.length * quarter / 4, samples.length * (quarter + 1) / 4).map(sample => sample[name]);
    return values.sort((a, b) => a - b)[values.length >> 1];
  });
}

// Caches and write buffers fill over time, so memory is compared with the node's budget instead of the first quarter.
export function checkResources(samples) {
  for (const name of Object.keys(samples[0])) console.log(`${name}, median per quarter: ${medianPerQuarter(samples, name).join(', ')}`);
  for (const [name, growthMax] of Object.entries(kGrowthMax)) {
    const [first, , , last] = medianPerQuarter(samples, name);
    assert(last <= first + growthMax, `the number of ${name} grew from ${first} to ${last}`);
  }
  const memoryMb = Math.max(...medianPerQuarter(samples, 'memoryMb'));
  assert(memoryMb <= kMemoryBudgetMb, `the node uses ${memoryMb} MiB, but its budget is ${kMemoryBudgetMb} MiB`);
}
