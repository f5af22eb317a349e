#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares one node on TiKV with one on RocksDB, in turn, while the same accounts are paid again. Then measures an uncached read with
// few and with many regions. The cluster is the mock, which shares this machine's CPUs, unless --tikv names a real one.
//   --rounds 7   --accounts 10000   --txs 30000   --tikv HOST:PORT   --keyspace NAME
import { Chain, ethers, now, option, rpc } from '../tests/e2e/harness/chain.mjs';
import { clusterKey, MockCluster } from '../tests/e2e/harness/site/tikv.mjs';
import { heightAt, moveToTikv, nodeFolder, prefixOf } from '../tests/e2e/tikv/ledger.mjs';
import { median, table, withInterval } from './figures.mjs';

const [rounds, receivers, txs] = [option('rounds', 7), option('accounts', 10_000), option('txs', 30_000)];
const cluster = option('tikv', '') ? { address: option('tikv', '') } : await MockCluster.start(), chains = [], rows = [];
const bench = (chain, count) => chain.json('bench', 'transfer', '--rpc', chain.web3(0), '--pids', String(chain.pids()[0]),
  '--receivers', String(receivers), '--txs', String(count), '--batch', '100');

function compareEngines() {
  const pairs = Array.from({ length: rounds }, (_, round) => {
    const pair = [];
    for (const i of round % 2 ? [1, 0] : [0, 1]) pair[i] = bench(chains[i], txs);
    return pair;
  });
  for (const [title, figure] of [['tx/s', report => report.tps], ["node's CPU, µs per transaction", report => report.cpu_us_per_tx]])
    rows.push([title, ...[0, 1].map(i => median(pairs.map(pair => figure(pair[i]))).toFixed(0)), withInterval(pairs.map(([a, b]) => figure(b) / figure(a)))]);
}

// Receipts are not cached, so each of these calls reads from the cluster.
async function timeReads(url, hashes) {
  const times = [];
  for (const hash of hashes) {
    const began = now();
    await rpc(url, 'eth_getTransactionReceipt', hash);
    times.push(now() - began);
  }
  return median(times);
}

async function compareRegionCounts(chain) {
  const url = chain.web3(0), prefix = await prefixOf(chain, nodeFolder(chain, 0)), hashes = [], medians = [];
  for (let number = await heightAt(url); hashes.length < 1000; number--)
    hashes.push(...(await rpc(url, 'eth_getBlockByNumber', ethers.toQuantity(number), false)).transactions);
  for (const count of [10, 5000]) {
    const boundary = i => Math.floor(i * 65_536 / count);   // They divide the transaction index.
    await cluster.split(Array.from({ length: count }, (_, i) => clusterKey(prefix, 0x84, boundary(i) >> 8, boundary(i) & 255)));
    await chain.jsonLater('chain', 'stop', chain.dir);
    await chain.jsonLater('chain', 'start', chain.dir);
    await timeReads(url, hashes.slice(500, 1000));
    medians.push(await timeReads(url, hashes.slice(0, 500)));
  }
  console.log(`An uncached receipt takes ${medians[0].toFixed(2)} ms with 10 regions, and ${medians[1].toFixed(2)} ms with 5,000.`);
}

try {
  for (const isOnTikv of [false, true]) {
    const chain = await Chain.make({ nodes: 1 });
    chains.push(chain);
    if (isOnTikv) await moveToTikv(chain, nodeFolder(chain, 0), cluster);
    chain.start();
    bench(chain, receivers);
  }
  compareEngines();
  console.log(table(['', 'RocksDB', 'TiKV', 'ratio (95% CI)'], rows));
  if (cluster.split) await compareRegionCounts(chains[1]);
} finally {
  chains.forEach(chain => chain.end());
  cluster.kill?.();
}
