#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a transaction costs one node, by the way in which its client sends it; all ways in turn.
//   --rounds 3   --txs 30000
import { Chain, option } from '../tests/e2e/harness/chain.mjs';
import { summary, table } from './figures.mjs';

const [rounds, txs] = [option('rounds', 3), option('txs', 30_000)];
const socket = url => url.replace('http', 'ws');
const ways = {
  'eth_sendRawTransaction, HTTP': chain => ['transfer', '--rpc', chain.web3(0)],
  '… in batches of 100': chain => ['transfer', '--rpc', chain.web3(0), '--batch', '100'],
  '… WebSocket': chain => ['transfer', '--rpc', socket(chain.web3(0))],
  'sendTransaction, HTTP': chain => ['native', '--rpc', chain.native(0)],
  '… binary messages': chain => ['native', '--rpc', socket(chain.native(0))],
};

const reports = new Map(Object.keys(ways).map(way => [way, []]));
for (let round = 0; round < rounds; ++round) {
  for (const [way, argsFor] of Object.entries(ways)) {
    const chain = await Chain.make({ nodes: 1 });
    try {
      chain.start();
      reports.get(way).push(chain.json('bench', ...argsFor(chain), '--txs', String(txs), '--pids', chain.pids().join(',')));
    } finally { chain.end(); }
  }
}
const cells = all => ['cpu_us_per_tx', 'tps'].map(key => summary(all.map(one => one[key]), 0));
console.log(table(['', 'CPU µs/tx', 'tx/s'], [...reports].map(([way, all]) => [way, ...cells(all)])));
