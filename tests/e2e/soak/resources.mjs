// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Samples the memory, threads and file descriptors of one process.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { sleep } from '../harness/chain.mjs';
import { kMemoryBudgetMb } from './consortium.mjs';

// Connections and threads come and go with the other nodes' services, and the databases gain files.
const kGrowthMax = { threads: 8, descriptors: 32 };

function readSample(pid) {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const field = name => Number(status.match(new RegExp(`^${name}:\\s*(\\d+)`, 'm'))[1]);
  return { memoryMb: Math.round(field('RssAnon') / 1024), threads: field('Threads'), descriptors: readdirSync(`/proc/${pid}/fd`).length };
}

// Rejects if the process exits.
export async function sampleResources(pid, signal) {
  const samples = [];
  for (; !signal.aborted; await sleep(2000)) samples.push(readSample(pid));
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
