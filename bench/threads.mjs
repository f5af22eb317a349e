#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The CPU time that each thread of one node spends on a transaction, for this build and an earlier one in alternating order.
// The critical path is the largest serial time of any pipeline stage, and limits the node on any number of cores. It
// should not depend on the cores that the node has, so it is measured with each of --cores. The CPU time of an idle node
// follows.
//   --release 0.4.0   --rounds 6   --txs 60000   --accounts 1000000   --batch 10   --cores 1,2
//   --release none: measure only this build, which saves building the release
//   --only 'TEXT|TEXT': the workloads whose names contain one of these
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chain, assert, hanse, now, option, sleep } from '../tests/e2e/harness/chain.mjs';
import { kLastRelease, releasedProgram } from '../tests/released/program.mjs';
import { inProcessOf, isSelected, median, outputDirectory, table, threadCpuUs, total, withInterval } from './figures.mjs';
import { allowedCores } from './node-processes.mjs';
import { alternatingOrder, compareBuilds, conditions } from './session.mjs';

const [release, rounds, txs] = [option('release', kLastRelease), option('rounds', 6), option('txs', 60_000)];
const single = ['writer', 'sync', 'group'], columns = [...single, 'execution', 'admission', 'work', 'network', 'rocksdb:high', 'rocksdb:low', 'all'];

const coreCounts = option('cores', allowedCores().length > 1 ? '1,2' : '1').split(',').map(Number);
assert(coreCounts.every(count => count >= 1 && count <= allowedCores().length), `--cores: expected numbers from 1 to ${allowedCores().length}`);

const inColumns = (threads, all) => ({ ...Object.fromEntries(columns.map(name => [name, threads[name] ?? 0])), all });

function timesOf(pid) {
  const threads = threadCpuUs(pid);
  return inColumns(threads, total(Object.values(threads), us => us));
}

function underLoad(chain, workload, count) {
  const [pid] = chain.pids(), load = some => chain.json('bench', workload, '--rpc', chain.web3(0), '--txs', String(some));
  load(2000);
  const before = timesOf(pid), { committed } = load(count), after = timesOf(pid);
  return Object.fromEntries(columns.map(name => [name, (after[name] - before[name]) / committed]));
}

// Milliseconds in a second.
async function atRest(chain) {
  const pids = chain.pids(), used = () => total(pids, pid => timesOf(pid).all);
  await sleep(3000);
  const before = used(), began = now();
  await sleep(4000);
  return (used() - before) / pids.length / (now() - began);
}

if (process.argv[2] === 'one') {
  const [workload, count] = JSON.parse(process.argv[3]), chain = await Chain.make({ nodes: workload ? 1 : 4 });
  try {
    chain.start();
    console.log(JSON.stringify(workload ? underLoad(chain, workload, count) : await atRest(chain)));
  } finally { chain.end(); }
  process.exit(0);
}

const builds = [['this build', hanse]];
if (release !== 'none') builds.unshift([release, releasedProgram(release)]);
const rows = [], lines = [], saved = {};

// Without the node's counter of serial execution time, the execution thread's whole time is an upper bound.
const stagesOf = times => ({ ...Object.fromEntries(single.map(name => [name, times[name]])), execution: Number.isFinite(times.serial) ? times.serial : times.execution });
const criticalPath = times => Math.max(...Object.values(stagesOf(times)));

function describePath(times) {
  const us = criticalPath(times);
  const [stage] = Object.entries(stagesOf(times)).find(([, one]) => one === us);
  const isUpperBound = stage === 'execution' && !Number.isFinite(times.serial);
  return [`${isUpperBound ? '≤ ' : ''}${us.toFixed(1)} (${stage})`, `${isUpperBound ? '≥ ' : ''}${(1e6 / us).toFixed(0)}`];
}

// `runs` has the times of each round, for each build.
function addRows(workload, runs) {
  for (const [i, all] of runs.entries()) {
    const times = Object.fromEntries([...columns, 'serial', 'rate'].map(name => [name, median(all.map(one => one[name]))]));
    const cell = (name, digits) => (Number.isFinite(times[name]) ? times[name].toFixed(digits) : '');
    rows.push([`${workload}, ${builds[i][0]}`, ...[...columns, 'serial'].map(name => cell(name, 1)), ...describePath(times), cell('rate', 0)]);
    saved[rows.at(-1)[0]] = { ...times, criticalPath: criticalPath(times) };
  }
  writeFileSync(join(outputDirectory(), 'threads.json'), JSON.stringify({ at: new Date().toISOString(), results: saved }, null, 1));
  if (runs.length < 2) return;
  lines.push(`${workload}: critical path, this build ÷ ${release}: ${withInterval(runs[1].map((one, round) => criticalPath(one) / criticalPath(runs[0][round])))}`);
}

for (const workload of ['erc20', 'transfer', 'zipf', 'swap']) {
  for (const cores of coreCounts) {
    const name = `distinct senders, ${workload}, ${cores} ${cores === 1 ? 'core' : 'cores'}`;
    if (!isSelected(name)) continue;
    const results = await compareBuilds(builds.map(([, program]) => program), { nodes: 1, cores, workload, txs, rounds });
    addRows(name, results.map(result => result.map(({ threads, cpu, serial, rate }) => ({ ...inColumns(threads, cpu), serial, rate }))));
  }
}
for (const workload of ['transfer', 'erc20']) {
  if (!isSelected(`best case, ${workload}`)) continue;
  const runs = builds.map(() => []);
  for (let round = 0; round < rounds; ++round)
    for (const i of alternatingOrder(builds, round)) runs[i].push(inProcessOf(builds[i][1], [workload, txs]));
  addRows(`best case, ${workload}`, runs);
}
for (const [name, program] of isSelected('idle node') ? builds : []) lines.push(`idle node, ${name}: ${inProcessOf(program, []).toFixed(1)} ms of CPU per second`);
console.log(`${table(['CPU µs/tx by thread', ...columns, 'serial execution', 'critical path', 'ceiling, tx/s', 'measured tx/s'], rows)}

${lines.join('\n')}

Where serial execution is not reported, the critical path uses the execution thread's whole time, which is an upper bound (≤).
${conditions}`);
