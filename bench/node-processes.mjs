// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The nodes of a chain as children of this process, so that the disk writes of their shutdown can be counted.
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, now, post, rpc, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { bytesWritten, threadCpuUs, total } from './figures.mjs';

const kTimeoutMs = 600_000;
const kIntervalMs = 400;
const kIdleUsPerProcess = 40_000; // A tenth of a core.
const kPollMs = 10;

// Waits until the processes stop writing and the threads whose names start with `prefix` are idle. Returns the bytes that
// the processes have written since they started.
export async function settle(pids, prefix = '', written = () => total(pids, bytesWritten)) {
  const used = () => total(pids.flatMap(pid => Object.entries(threadCpuUs(pid))), ([name, us]) => (name.startsWith(prefix) ? us : 0));
  await until('the nodes are idle', kTimeoutMs, async () => {
    const us = used();
    const bytes = written();
    await sleep(kIntervalMs);
    // The sum falls when a thread exits.
    return Math.abs(used() - us) <= kIdleUsPerProcess * pids.length && written() === bytes;
  });
  return written();
}

export function waitForIndex(chain) {
  return until('the index of node 0 has every block and its coin movements', 3 * kTimeoutMs, async () => {
    const { status, text } = await post(`${chain.console(0)}/api/v1/transactions`, JSON.stringify({ address: `0x${'5a'.repeat(20)}` }));
    assert(status === 200, text);
    return !JSON.parse(text).coin_gaps?.length; // The index of 88210deb has no coin movements.
  });
}

// Returns the numbers of the CPUs that this process may use.
export function allowedCores() {
  const ranges = readFileSync('/proc/self/status', 'utf8').match(/^Cpus_allowed_list:\s+(\S+)/m)[1].split(',');
  return ranges.map(range => range.split('-').map(Number)).flatMap(([first, last = first]) => Array.from({ length: last - first + 1 }, (_, i) => first + i));
}

// Returns a script that runs the chain's binary on `cores` CPUs. A node sizes its thread pools when it starts.
function pinnedProgram(chain, cores) {
  const script = join(chain.dir, '../pinned');
  writeFileSync(script, `#!/bin/sh\nexec taskset -c ${allowedCores().slice(0, cores)} '${chain.program}' "$@"\n`, { mode: 0o755 });
  return script;
}

export class NodeProcesses {
  // Controls the first `count` nodes of the chain. With `cores`, they share that many CPUs.
  constructor(chain, count, cores = 0) {
    this.chain = chain;
    this.program = cores ? pinnedProgram(chain, cores) : chain.program;
    this.urls = Array.from({ length: count }, (_, i) => chain.web3(i));
    this.children = [];
  }

  get pids() { return this.children.map(child => child.pid); }

  // Returns within kPollMs of the nodes' first responses.
  async start() {
    this.children = this.urls.map((_, i) => this.chain.startNode(i, this.program));
    this.exits = this.children.map(child => once(child, 'exit'));
    const deadline = now() + kTimeoutMs;
    for (const [i, child] of this.children.entries()) {
      while (!await rpc(this.urls[i], 'eth_blockNumber').catch(() => false)) {
        if (child.exitCode !== null || child.signalCode !== null || now() > deadline) throw new Error(`node ${i} did not start:\n${this.chain.lastLines(i)}`);
        await sleep(kPollMs);
      }
    }
  }

  // Shuts the nodes down cleanly, which flushes their tries and write buffers. Returns all bytes that they wrote: the
  // kernel adds a child's counters to its parent's when the child is reaped.
  async stop() {
    const before = bytesWritten(process.pid);
    for (const child of this.children) child.kill('SIGTERM');
    for (const [i, [code]] of (await Promise.all(this.exits)).entries())
      assert(code === 0, `node ${i} did not stop cleanly:\n${this.chain.lastLines(i)}`);
    return bytesWritten(process.pid) - before;
  }

  // Restarts the nodes, so that they write everything that they have deferred and run the resulting compactions.
  // Returns the bytes written by both the old and the new processes.
  async flush() {
    const written = await this.stop();
    await this.start();
    return written + await settle(this.pids, 'rocksdb');
  }

  async kill() {
    for (const child of this.children) child.kill('SIGKILL');
    await Promise.all(this.exits ?? []);
  }

  // Kills the nodes and removes the chain.
  async discard() {
    await this.kill();
    this.chain.end();
  }
}
