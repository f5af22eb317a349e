#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Random documented procedures under load, on networks with a random mix of features. Commands and processes are killed at random
// points, and operations/invariants.mjs is checked after each procedure. A seed fixes the choices, but not the timing.
//   --seed 1        the seed of the first network; the following ones count up
//   --minutes 60    start new networks for this long
//   --networks N    stop after this many networks
//   --steps 12      procedures per network
//   --only a,b      choose among these procedures only
//   --keep          keep the directory of a network that fails, with the whole transcript
import { join } from 'node:path';
import { assert, now, option } from './harness/chain.mjs';
import { requireStrace } from './harness/interrupt.mjs';
import { buildNetwork, describeNetwork } from './operations/build.mjs';
import { certificateProcedures } from './operations/certificates.mjs';
import { GroupExporter } from './operations/exporter.mjs';
import { checkInvariants, checkNothingIsLost, checkTokenBalances, runTogether, watchLeaders } from './operations/invariants.mjs';
import { memberProcedures } from './operations/members.mjs';
import { Network } from './operations/network.mjs';
import { ordererProcedures } from './operations/orderers.mjs';
import { Random } from './operations/random.mjs';
import { retentionProcedures } from './operations/retention.mjs';
import { rollbackProcedures } from './operations/rollbacks.mjs';
import { siteProcedures } from './operations/sites.mjs';
import { storageProcedures } from './operations/storage.mjs';
import { scenario } from './harness/runner.mjs';

// A procedure has targets(network), which lists what it can be applied to, and run(network, target). It starts from a healthy
// network and leaves every process running.
const procedures = {
  ...siteProcedures, ...certificateProcedures, ...memberProcedures, ...storageProcedures, ...ordererProcedures, ...rollbackProcedures,
  ...retentionProcedures,
};
const names = option('only', Object.keys(procedures).join(',')).split(',');
for (const name of names) assert(procedures[name], `there is no procedure ${name}; choose from ${Object.keys(procedures).join(', ')}`);
const totals = { networks: 0, failures: 0, procedures: 0, 'killed commands': 0, 'acknowledged transactions': 0 };

// Prefers procedures that have not run on this network, so that those with rare preconditions get their turn.
function chooseProcedure(network, alreadyRun) {
  const possible = names.filter(name => procedures[name].targets(network).length > 0);
  const untried = possible.filter(name => !alreadyRun.has(name));
  return network.random.pick(untried.length > 0 ? untried : possible);
}

async function runProcedures(network, signal) {
  await buildNetwork(network);
  console.log(`seed ${network.random.seed}: ${describeNetwork(network)}`);
  await checkInvariants(network);
  network.exporter = new GroupExporter(join(network.dir, 'export'), network.groups[0]);
  await network.exporter.checkProgress();
  const alreadyRun = new Set();
  for (let step = 0; step < option('steps', 12) && !signal.aborted; step++) {
    const name = chooseProcedure(network, alreadyRun);
    if (!name) break;
    alreadyRun.add(name);
    const target = network.random.pick(procedures[name].targets(network));
    network.log(`# ${name} ${target === network ? '' : target.dir ?? target.id}`);
    console.log(`  ${network.transcript.at(-1)}`);
    await procedures[name].run(network, target);
    await checkInvariants(network);
    await network.exporter.checkProgress();
    totals.procedures++;
  }
  await Promise.all(network.loads.map(load => load.stop()));
  await checkNothingIsLost(network.loads, true);
  for (const group of network.groups) await checkTokenBalances(group);
  await network.exporter.checkRows();
}

async function testNetwork(seed) {
  const network = new Network(new Random(seed));
  const run = () => runTogether(signal => watchLeaders(network, signal), signal => runProcedures(network, signal));
  if (!await network.runAndDestroy(run)) totals.failures++;
  totals.networks++;
  totals['killed commands'] += network.killedCommands;
  for (const load of network.loads) totals['acknowledged transactions'] += load.acknowledged.length;
}

await requireStrace();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
await scenario('random operations', async () => {
  const deadline = now() + option('minutes', 60) * 60_000;
  while (now() < deadline && totals.networks < option('networks', Infinity)) await testNetwork(option('seed', 1) + totals.networks);
  console.log(Object.entries(totals).map(([name, count]) => `${name}: ${count}`).join(', '));
  if (totals.failures > 0) throw new Error(`${totals.failures} of ${totals.networks} seeds failed`);
  if (totals.procedures === 0) throw new Error('no procedure ran');
});
