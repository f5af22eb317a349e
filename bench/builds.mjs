#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// This build beside an earlier one, in turn: for each figure the ratio of the two, as the median of all rounds and the interval
// in which it lies with 95 %. Above 1 this build takes more; of tx/s it makes more.
//   --release 44a8218   --rounds 20   --txs 20000   --seconds 4   --only TEXT: the workloads whose names have it
import { hanse, option } from '../tests/e2e/harness/chain.mjs';
import { columns, inProcessOf, measureChain, releasedProgram, table, withInterval } from './figures.mjs';

const [release, rounds, txs, seconds] = [option('release', '44a8218'), option('rounds', 20), option('txs', 20_000), option('seconds', 4)];
const load = ['--txs', String(txs)];
const workloads = {
  '4 nodes, transfers': [4, 'transfer', ...load],
  '4 nodes, ERC-20': [4, 'erc20', ...load],
  '4 nodes, built-in contract': [4, 'precompiled', ...load],
  '4 nodes, 100 tx/s': [4, 'transfer', '--rate', '100', '--txs', String(100 * seconds)],
  '1 node, transfers': [1, 'transfer', ...load],
};

if (process.argv[2] === 'one') {
  const [nodes, ...rest] = JSON.parse(process.argv[3]);
  console.log(JSON.stringify(await measureChain(nodes, ...rest)));
  process.exit(0);
}

const earlier = releasedProgram(release);
const ratios = new Map();   // workload → one object of ratios for each round
for (let round = 0; round < rounds; ++round) {
  for (const [what, workload] of Object.entries(workloads).filter(([name]) => name.includes(option('only', '')))) {
    const order = round % 2 ? [hanse, earlier] : [earlier, hanse];
    const figures = new Map(order.map(program => [program, inProcessOf(program, workload)]));
    const now = figures.get(hanse), before = figures.get(earlier);
    const ratio = Object.fromEntries(Object.keys(columns).map(key => [key, now[key] / before[key]]));
    ratios.set(what, [...(ratios.get(what) ?? []), ratio]);
    console.error(`${round + 1}/${rounds} ${what}: ${JSON.stringify(ratio, (_, value) => (typeof value === 'number' ? Number(value.toFixed(3)) : value))}`);
  }
}
const rows = [...ratios].map(([what, all]) => [what, ...Object.keys(columns).map(key => withInterval(all.map(one => one[key])))]);
console.log(table([`this build ÷ ${release}`, ...Object.values(columns).map(([title]) => title.replace('µs/tx', '').trim())], rows));
