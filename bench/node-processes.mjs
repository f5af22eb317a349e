// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The nodes of a chain as children of this process, so that the disk writes of their shutdown can be counted.
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { assert, rpc, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { bytesWritten, total } from './figures.mjs';

const kTimeoutMs = 600_000;
const kIntervalMs = 400;
const kIdleTicksPerNode = 4; // A tenth of a core.

// User and system time of the threads whose names start with `prefix`, in hundredths of a second.
function cpuTicks(pid, prefix) {
  return total(readdirSync(`/proc/${pid}/task`), thread => {
    const [, name, rest] = readFileSync(`/proc/${pid}/task/${thread}/stat`, 'utf8').match(/\((.*)\) (.*)/);
    return name.startsWith(prefix) ? total(rest.split(' ').slice(11, 13), Number) : 0;
  });
}

export class NodeProcesses {
  // Controls the first `count` nodes of the chain.
  constructor(chain, count) {
    this.chain = chain;
    this.urls = Array.from({ length: count }, (_, i) => chain.web3(i));
    this.children = [];
  }

  get pids() { return this.children.map(child => child.pid); }

  async start() {
    this.children = this.urls.map((_, i) => this.chain.startNode(i));
    this.exits = this.children.map(child => once(child, 'exit'));
    for (const [i, child] of this.children.entries()) {
      const hasExited = () => child.exitCode !== null || child.signalCode !== null;
      await until(`node ${i} responds`, kTimeoutMs, () => hasExited() || rpc(this.urls[i], 'eth_blockNumber'));
      assert(!hasExited(), `node ${i} did not start:\n${this.chain.lastLines(i)}`);
    }
  }

  // Waits until the nodes stop writing and the threads whose names start with `prefix` are idle. Returns the bytes that
  // the nodes have written since they started.
  async settle(prefix = '') {
    const written = () => total(this.pids, bytesWritten);
    const used = () => total(this.pids, pid => cpuTicks(pid, prefix));
    await until('the nodes are idle', kTimeoutMs, async () => {
      const ticks = used();
      const bytes = written();
      await sleep(kIntervalMs);
      // The sum falls when a thread exits.
      return Math.abs(used() - ticks) <= kIdleTicksPerNode * this.pids.length && written() === bytes;
    });
    return written();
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
    return written + await this.settle('rocksdb');
  }

  // Kills the nodes and removes the chain.
  async discard() {
    for (const child of this.children) child.kill('SIGKILL');
    await Promise.all(this.exits ?? []);
    this.chain.end();
  }
}
