#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures the longest pause in commits during a rolling restart. Each of four nodes in turn gets SIGTERM and is started
// again, while a client of another node keeps one transfer pending. "No restart" is the same measurement over an
// undisturbed period, so it shows the noise of the machine. With --baseline, the two binaries run in alternating order.
//   --baseline PATH   --only pbft|raft|rpbft   --form air|pro   --rounds 3   --down-ms 500
//   --only kill: instead, the time to restart after SIGKILL (kill.mjs)
import { readFile } from 'node:fs/promises';
import { Chain, accounts, hanse, now, option, rpc, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { Client } from '../tests/e2e/harness/load.mjs';
import { summary, table } from './figures.mjs';

if (option('only', '') === 'kill') {
  await import('./kill.mjs');
  process.exit();
}

const [rounds, downMs, baseline] = [option('rounds', 3), option('down-ms', 500), option('baseline', '')];
const programs = baseline ? { baseline, 'this build': hanse } : { 'this build': hanse };
const kinds = { pbft: {}, raft: {}, rpbft: { nodes: 5, args: ['--epoch-sealers', '4', '--epoch-blocks', '50'] } };
const periods = { quiet: 'no restart', stop: 'node stops', start: 'node returns', exit: 'SIGTERM to exit' };
const settleMs = 1_000, timeoutMs = 60_000;

/**
 * Returns the longest gap between two receipts while `action` runs, including a gap that is still open when it ends.
 * @param {Client} client
 * @param {() => Promise<unknown>} action
 */
async function gapDuring(client, action) {
  client.longestReceiptMs = 0;
  await action();
  const count = client.receipts.length;
  await until('the next commit', timeoutMs, () => client.receipts.length > count);
  return client.longestReceiptMs;
}

/** @param {Chain} chain @param {number} node */
const heightOf = async (chain, node) => Number(await rpc(chain.web3(node), 'eth_blockNumber'));

// A process that has ended stays a zombie until its parent collects it.
/** @param {number} pid */
async function exitOf(pid) {
  const isRunning = async () => /^State:\s+[^Z]/m.test(await readFile(`/proc/${pid}/status`, 'utf8').catch(() => ''));
  await until(`process ${pid} exits`, timeoutMs, async () => !(await isRunning()));
}

/** Restarts one node under load. Returns a figure in ms for each of `periods`. @param {Chain} chain @param {number} node */
async function restart(chain, node) {
  const pid = chain.pids()[node], other = (node + 2) % 4;
  const client = new Client(chain.web3(other), accounts[1], { retry: 'nothing', pollMs: 2, pauseMs: 0, timeoutMs });
  await gapDuring(client, () => sleep(settleMs / 2));
  const quiet = await gapDuring(client, () => sleep(settleMs));
  let exit = 0;
  const stop = await gapDuring(client, async () => {
    const signalledAt = now();
    process.kill(pid, 'SIGTERM');
    await exitOf(pid);
    exit = now() - signalledAt;
    await sleep(downMs);
  });
  const start = await gapDuring(client, async () => {
    chain.startNode(node).unref();
    await until(`node ${node} catches up`, timeoutMs, async () => (await heightOf(chain, other)) <= (await heightOf(chain, node)));
    await sleep(settleMs);
  });
  await client.stop();
  return { quiet, stop, start, exit };
}

/** @param {string} consensus @param {string} program */
async function restartAll(consensus, program) {
  const chain = await Chain.make({ ...kinds[consensus], consensus, program });
  try {
    chain.start();
    const results = [];
    for (let node = 0; node < 4; ++node) results.push(await restart(chain, node));
    await chain.agree(timeoutMs);
    return results;
  } finally {
    chain.end();
  }
}

const rows = [];
for (const consensus of Object.keys(kinds).filter(kind => option('only', kind) === kind)) {
  const names = Object.keys(programs), results = Object.fromEntries(names.map(name => [name, []]));
  for (let round = 0; round < rounds; ++round) {
    for (const name of round % 2 ? [...names].reverse() : names) results[name].push(...await restartAll(consensus, programs[name]));
    console.error(`${consensus}: round ${round + 1} of ${rounds}`);
  }
  for (const name of names)
    rows.push([consensus, name, ...Object.keys(periods).map(period => summary(results[name].map(one => one[period]), 0))]);
}
console.log(`Longest gap between commits, and time to exit, in ms: median (range) of ${4 * rounds} restarts.\n`);
console.log(table(['consensus', 'binary', ...Object.values(periods)], rows));
