// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gives each test its own TCP ports, so that tests can run in parallel, even from different checkouts or users.
//
// Ports are leased in aligned blocks of 16. A lease is a UDP socket bound to the block's first port. The kernel grants it
// to one process and releases it when that process ends, so a lease needs no file, privilege or clean-up. It also protects
// the ports of a node that is stopped or has not started yet. packaging/packaging_test follows the same protocol.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';

const kBlockSize = 16;
// `fetch` rejects several lower ports, and Linux uses the higher ones for outgoing connections.
const kPortFirst = 6800, kPortEnd = 32_768;
// `hanse dev --free-ports` chooses from this range, and takes no lease.
const kDevPortFirst = 10_000, kDevPortEnd = 21_104;
// A test that creates chains for hours gives up its oldest leases.
const kLeasesMax = 256;
const kReserveTimeoutMs = 600_000;

/** @type {Map<number, import('node:dgram').Socket>} The leases by first port, oldest first. */
const leases = new Map();

const range = count => Array.from({ length: count }, (_, i) => i);
const blockOf = port => port - port % kBlockSize;
const isInPool = block => block < kDevPortFirst || (block >= kDevPortEnd && block < kPortEnd);
const pool = range((kPortEnd - kPortFirst) / kBlockSize).map(i => kPortFirst + i * kBlockSize).filter(isInPool);

function release(block) {
  leases.get(block)?.close();
  leases.delete(block);
}

async function tryLease(block) {
  const socket = createSocket('udp4').unref();
  try {
    await once(socket.bind(block, '127.0.0.1'), 'listening');
  } catch (error) {
    socket.close();
    if (error.code === 'EADDRINUSE') return false;
    throw error;
  }
  leases.set(block, socket);
  if (leases.size > kLeasesMax) release(leases.keys().next().value);
  return true;
}

// Programs other than tests take no leases.
function canListen(port) {
  return new Promise(done => {
    const server = createServer(socket => socket.destroy()).once('error', () => done(false));
    server.listen(port, '127.0.0.1', () => server.close(() => done(true)));
  });
}

// Leases all of the blocks or none.
async function tryLeaseUnused(blocks) {
  if (!blocks.every(isInPool)) return false;
  for (const [i, block] of blocks.entries()) {
    const isLeased = await tryLease(block);
    if (isLeased && (await Promise.all(range(kBlockSize).map(offset => canListen(block + offset)))).every(Boolean)) continue;
    blocks.slice(0, isLeased ? i + 1 : i).forEach(release);
    return false;
  }
  return true;
}

/**
 * Leases the ports `first + offset` for each of `offsets`, and returns `first`, which is a multiple of 16.
 * @param {number} from The search starts at a random block above this port, and wraps around.
 * @param {number[]} offsets
 */
export async function freePortsAt(from, offsets) {
  const blocks = [...new Set(offsets.map(blockOf))], lowest = pool.findIndex(block => block >= from);
  const start = lowest + Math.floor(Math.random() * (pool.length - lowest));
  for (const first of [...pool.slice(start), ...pool.slice(0, start)]) {
    if (await tryLeaseUnused(blocks.map(block => first + block))) return first;
  }
  throw new Error(`no free ports between ${kPortFirst} and ${kPortEnd}: run fewer tests in parallel`);
}

/**
 * Leases `count` consecutive ports, rounded up to a multiple of 16, and returns the first.
 * @param {number} from The search starts at a random block above this port, and wraps around.
 * @param {number} count
 */
export const freePorts = (from, count) => freePortsAt(from, range(count));

/**
 * Leases a port that cannot be changed, such as one in a recording. Waits while another test has the lease.
 * @param {number} port
 */
export async function reservePort(port) {
  const deadline = performance.now() + kReserveTimeoutMs;
  while (!leases.has(blockOf(port)) && !await tryLease(blockOf(port))) {
    if (performance.now() > deadline) throw new Error(`another process still has the lease on port ${port}`);
    await setTimeout(200);
  }
}
