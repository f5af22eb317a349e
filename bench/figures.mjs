// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the benchmarks of whole chains share: figures of a process, medians with their spread, tables.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Chain, option, root } from '../tests/e2e/harness/chain.mjs';

const status = (pid, key) => Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(new RegExp(`^${key}:\\s+(\\d+)`, 'm'))[1]);
export const rssMiB = pid => status(pid, 'VmRSS') / 1024;
export const peakRssMiB = pid => status(pid, 'VmHWM') / 1024;
export const bytesWritten = pid => Number(readFileSync(`/proc/${pid}/io`, 'utf8').match(/^write_bytes: (\d+)/m)[1]);
export const total = (pids, of) => pids.reduce((sum, pid) => sum + of(pid), 0);
// The bytes sent on all interfaces, as `hanse bench run` counts them.
export const networkBytes = () => total([...readFileSync('/proc/net/dev', 'utf8').matchAll(/:\s*(?:\d+\s+){8}(\d+)/g)], match => Number(match[1]));
// The CPU time of a process, including threads that have exited. The kernel reports hundredths of a second.
export const cpuUs = pid => 10_000 * total(readFileSync(`/proc/${pid}/stat`, 'utf8').match(/.*\) (.*)/)[1].split(' ').slice(11, 13), Number);

// Returns the CPU time of the running threads, summed by name.
export function threadCpuUs(pid) {
  const times = {};
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    try {
      const [name, schedstat] = ['comm', 'schedstat'].map(file => readFileSync(`/proc/${pid}/task/${thread}/${file}`, 'utf8').trim());
      times[name] = (times[name] ?? 0) + parseInt(schedstat) / 1000;
    } catch (error) {
      if (error.code !== 'ENOENT' && error.code !== 'ESRCH') throw error; // The thread has just exited.
    }
  }
  return times;
}

export function outputDirectory() {
  const directory = join(root, 'build/bench');
  mkdirSync(directory, { recursive: true });
  return directory;
}

export function median(values) {
  const sorted = values.filter(Number.isFinite).sort((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
}
export function summary(values, digits) {
  const sorted = values.filter(Number.isFinite).sort((a, b) => a - b);
  if (sorted.length === 0) return '';
  const text = median(sorted).toFixed(digits);
  return sorted.length === 1 ? text : `${text} (${sorted[0].toFixed(digits)}–${sorted.at(-1).toFixed(digits)})`;
}
// The median, and the interval in which it lies with 95 %: so many values from either end are outside. Fewer than six tell none.
export function withInterval(values) {
  const sorted = values.filter(Number.isFinite).sort((a, b) => a - b), n = sorted.length;
  if (n === 0) return '';
  let outside = 0;
  for (let chance = 0.5 ** n, sum = chance; sum <= 0.025; sum += chance) { chance *= (n - outside) / (outside + 1); ++outside; }
  return median(values).toFixed(2) + (outside ? ` (${sorted[outside - 1].toFixed(2)}–${sorted[n - outside].toFixed(2)})` : '');
}
// What this script prints when it is called with `one WHAT`, and its chains are those of another hanse program.
export const inProcessOf = (program, what) => JSON.parse(execFileSync(process.argv[0], [process.argv[1], 'one', JSON.stringify(what)],
  { env: { ...process.env, HANSE: program }, encoding: 'utf8' }));
// Whether `--only TEXT` selects this workload. Alternatives are separated by |.
export const isSelected = name => option('only', '').split('|').some(text => name.includes(text));
export const table = (titles, rows) => [titles, titles.map(() => '---'), ...rows].map(row => `| ${row.join(' | ')} |`).join('\n');

// What is told of a chain under load: the title and the decimal places of each figure.
export const columns = { cpu: ['CPU µs/tx', 0], rate: ['tx/s', 0], p50: ['p50 ms', 1], p99: ['p99 ms', 1], written: ['bytes written/tx per node', 0], peers: ['bytes to peers/tx per node', 0], network: ['network bytes/tx', 0], rss: ['RSS MiB', 0], generator: ['generator µs/tx', 0] };

// A new chain of so many nodes, or of these options of Chain.make, under a workload of `hanse bench`.
export async function measureChain(nodes, workload, ...args) {
  const chain = await Chain.make(typeof nodes === 'number' ? { nodes } : nodes);
  try {
    chain.start();
    const pids = chain.allPids(), urls = chain.pids().map((_, i) => chain.web3(i)).join(',');
    const before = total(pids, bytesWritten);
    const report = chain.json('bench', workload, '--rpc', urls, '--pids', pids.join(','), ...args);
    await chain.agree();
    return {
      cpu: report.cpu_us_per_tx, rate: report.tps, p50: report.latency_ms.p50, p99: report.latency_ms.p99,
      written: (total(pids, bytesWritten) - before) / report.committed / chain.count, rss: Math.max(...pids.map(peakRssMiB)),
      generator: report.generator_cpu_us_per_tx,
    };
  } finally { chain.end(); }
}
