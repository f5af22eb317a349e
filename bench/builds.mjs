#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// This build beside an earlier one, in turn: for each figure the ratio of the two, as the median of all rounds and the interval
// in which it lies with 95 %. Above 1 this build takes more; of tx/s it makes more.
//   --release 0.4.0   --rounds 20   --txs 20000   --seconds 4   --accounts 1000000   --batch 10
//   --only 'TEXT|TEXT': the workloads whose names contain one of these
import { hanse, option } from '../tests/e2e/harness/chain.mjs';
import { kLastRelease, releasedProgram } from '../tests/released/program.mjs';
import { columns, inProcessOf, isSelected, measureChain, table, withInterval } from './figures.mjs';
import { compareBuilds, conditions } from './session.mjs';

const [release, rounds, txs, seconds] = [option('release', kLastRelease), option('rounds', 20), option('txs', 20_000), option('seconds', 4)];
const load = ['--txs', String(txs)];
const realistic = {
  'distinct senders, ERC-20': { workload: 'erc20', txs },
  'distinct senders, transfers': { workload: 'transfer', txs },
  'distinct senders, Zipf token': { workload: 'zipf', txs },
  'distinct senders, swaps': { workload: 'swap', txs },
  'distinct senders, 100 tx/s': { workload: 'transfer', txs: 100 * seconds, rate: 100 },
};
const bestCase = {
  'best case, 4 nodes, transfers': [4, 'transfer', ...load],
  'best case, 4 nodes, ERC-20': [4, 'erc20', ...load],
  'best case, 4 nodes, built-in contract': [4, 'precompiled', ...load],
  'best case, 4 nodes, 100 tx/s': [4, 'transfer', '--rate', '100', '--txs', String(100 * seconds)],
  'best case, 1 node, transfers': [1, 'transfer', ...load],
};

if (process.argv[2] === 'one') {
  const [nodes, ...rest] = JSON.parse(process.argv[3]);
  console.log(JSON.stringify(await measureChain(nodes, ...rest)));
  process.exit(0);
}

const earlier = releasedProgram(release);
const selected = workloads => Object.entries(workloads).filter(([name]) => isSelected(name));
const divide = (now, before) => Object.fromEntries(Object.keys(columns).map(key => [key, now[key] / before[key]]));
const rows = [];

// `ratios` has one object per round.
function addRow(what, ratios) {
  rows.push([what, ...Object.keys(columns).map(key => withInterval(ratios.map(one => one[key])))]);
  console.error(rows.at(-1).join(' | '));
}

for (const [what, workload] of selected(realistic)) {
  const [before, now] = await compareBuilds([earlier, hanse], { ...workload, rounds });
  addRow(what, now.map((figures, round) => divide(figures, before[round])));
}
for (const [what, workload] of selected(bestCase)) {
  addRow(what, Array.from({ length: rounds }, (_, round) => {
    const order = round % 2 ? [hanse, earlier] : [earlier, hanse];
    const figures = new Map(order.map(program => [program, inProcessOf(program, workload)]));
    return divide(figures.get(hanse), figures.get(earlier));
  }));
}
console.log(table([`this build ÷ ${release}`, ...Object.values(columns).map(([title]) => title.replace('µs/tx', '').trim())], rows));
console.log(`\n${conditions}`);
