#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the tries cost: four nodes with them and without, in turn. Each chain first gets its accounts, and is measured while the same
// ones are paid again. Medians of all rounds, with the interval in which they lie with 95 %.
// A round is long enough to hold a flush of the store: shorter ones differ by a fifth with whether they meet one.
// At last the chain without tries switches them on.
//   --rounds 20   --accounts 100000   --txs 120000   --seconds 3   --only transfer|erc20
import { accounts as testAccounts, Chain, ethers, kSinceStateTries, now, option } from '../tests/e2e/harness/chain.mjs';
import { median, table, withInterval } from './figures.mjs';

const [rounds, accounts, txs, seconds] = [option('rounds', 20), option('accounts', 100_000), option('txs', 120_000), option('seconds', 3)];
const kinds = ['write-set', 'trie'], rows = [];

function switchOn(chain) {
  const set = (key, value) => chain.run('contract', 'send', `0x${'1000'.padStart(40, '0')}`, 'setValueByKey(string,string)', key, value, '--from', 'test0', '--rpc', chain.web3(0), '--accept', 'irreversible');
  set('feature_state_trie', '1');
  const began = now();
  set('tx_count_limit', '999');
  return now() - began;
}

async function compare(workload) {
  const chains = [];
  const bench = (chain, ...args) => chain.json('bench', workload, '--rpc', chain.pids().map((_, i) => chain.web3(i)).join(','),
    '--pids', chain.pids().join(','), '--receivers', String(accounts), ...args);
  try {
    for (const kind of kinds) {
      chains.push(await Chain.make({ withoutFeatures: kind === 'trie' ? [] : kSinceStateTries }));
      chains.at(-1).start();
      bench(chains.at(-1), '--txs', String(accounts), '--batch', '100');
    }
    const token = workload === 'erc20' ? ['--token', ethers.getCreateAddress({ from: testAccounts[0].address, nonce: 0 })] : [];
    const loads = [[`${workload}, CPU µs/tx, ratio`, ['--txs', String(txs), ...token], report => report.cpu_us_per_tx, (a, b) => b / a],
      [`${workload} at 100 tx/s, p50 ms, difference`, ['--rate', '100', '--txs', String(100 * seconds)], report => report.latency_ms.p50, (a, b) => b - a]];
    for (const [title, args, figure, between] of loads.slice(0, workload === 'transfer' ? 2 : 1)) {
      const pairs = Array.from({ length: rounds }, (_, round) => {
        const pair = [];
        for (const i of round % 2 ? [1, 0] : [0, 1]) pair[i] = figure(bench(chains[i], ...args));
        return pair;
      });
      rows.push([title, ...[0, 1].map(i => median(pairs.map(pair => pair[i])).toFixed(1)), withInterval(pairs.map(pair => between(...pair)))]);
    }
    if (workload === 'transfer') rows.push(['first block after enabling state tries, ms', switchOn(chains[0]).toFixed(0), '', '']);
  } finally { chains.forEach(chain => chain.end()); }
}

for (const workload of ['transfer', 'erc20']) if (option('only', workload) === workload) await compare(workload);
console.log(table(['', ...kinds, 'paired comparison (95% CI)'], rows));
