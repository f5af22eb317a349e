#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four organisations on separate hosts upgrade, enable access control and add a standby, and then run under load and random
// faults. Needs root for the network namespaces.
//   --from none      create the network with this build instead of the last release, and skip the upgrade
//   --minutes 60     the duration of the random faults
//   --batch 20       the number of token transfers that are sent together
//   --seed 1         fixes the choices, but not the timing
//   --keep           keep the directory after a failure, with the whole transcript
import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { kLastRelease, releasedProgram } from '../released/program.mjs';
import { hanse, now, option } from './harness/chain.mjs';
import { requireStrace } from './harness/interrupt.mjs';
import { enterNamespaces } from './harness/namespaces.mjs';
import { scenario, skip, skipScript } from './harness/runner.mjs';
import { GroupExporter } from './operations/exporter.mjs';
import { checkInvariants, checkNothingIsLost, checkTokenBalances, runTogether, watchLeaders } from './operations/invariants.mjs';
import { ChannelLoad, GroupLoad } from './operations/load.mjs';
import { Random } from './operations/random.mjs';
import { siteProcedures } from './operations/sites.mjs';
import { secureNode, watchAccess } from './soak/access.mjs';
import { Consortium, startConsortium } from './soak/consortium.mjs';
import { networkProcedures, nodeProcedures } from './soak/procedures.mjs';
import { checkResources, sampleResources } from './soak/resources.mjs';
import { TokenLoad } from './soak/token-load.mjs';
import { upgrade } from './soak/upgrade.mjs';

async function step(network, name, action) {
  network.log(`# ${name}`);
  console.log(`${Math.round(now() / 1000)} s ${network.transcript.at(-1)}`);
  await action();
  await checkInvariants(network);
  await network.exporter?.checkProgress();
}

async function startLoads(network) {
  for (const group of network.groups) group.load = Object.assign(new GroupLoad(group), { usesWasm: false, pauseMs: 700 }).start();
  network.channelLoad = new ChannelLoad(network.nodes).start();
  network.tokenLoad = (await new TokenLoad().deploy(network.nodes)).start();
}

async function setUp(network, firstProgram) {
  await startConsortium(network, firstProgram);
  await step(network, 'start the clients', () => startLoads(network));
  if (firstProgram === hanse) skip('the upgrade', 'the network was created with this build');
  else await step(network, 'upgrade', () => upgrade(network));
  for (const group of network.groups) group.load.usesWasm = true;
  network.exporter = new GroupExporter(join(network.dir, 'export'), network.groups[0]);
  for (const node of network.nodes) await step(network, `secure ${node.owner.name}`, () => secureNode(network, node));
  for (const name of ['split', 'addStandby']) await step(network, name, () => siteProcedures[name].run(network, network.nodes[1]));
}

// Runs each procedure once, in random order, on one of the targets that `isAllowed` accepts.
async function runRound(network, procedures, isAllowed) {
  for (const name of network.random.sample(Object.keys(procedures))) {
    const target = network.random.pick(procedures[name].targets(network).filter(isAllowed));
    if (target) await step(network, `${name} ${target.dir ?? target.id}`, () => procedures[name].run(network, target));
  }
}

// After the first round, bank-a's node is never restarted, so that a leak can accumulate there. It takes scheduled backups.
async function injectFaults(network, signal) {
  await runRound(network, networkProcedures, () => !signal.aborted);
  const [measured] = network.nodes;
  const backups = network.newPath('backups');
  mkdirSync(backups);
  appendFileSync(measured.configFile, `\n[backup]\ndirectory = ${backups}\nevery = 5m\nkeep = 2\n`);
  const deadline = now() + option('minutes', 60) * 60_000;
  const [samples] = await runTogether(sampling => sampleResources(measured, sampling), async sampling => {
    const isRunning = () => now() < deadline && !signal.aborted && !sampling.aborted;
    while (isRunning()) await runRound(network, nodeProcedures, target => isRunning() && !target.dir.startsWith(measured.owner.dir));
  });
  const newest = readdirSync(backups).filter(name => name.endsWith('Z')).sort().at(-1);
  await network.run('drill', join(backups, newest), '--recovery-key', join(measured.owner.dir, 'recovery.key'));
  return samples;
}

async function soak(network, firstProgram) {
  await setUp(network, firstProgram);
  const [samples, , ...probeCounts] = await runTogether(signal => injectFaults(network, signal), signal => watchLeaders(network, signal),
    ...network.nodes.map(node => signal => watchAccess(network, node, signal)));
  assert(probeCounts.every(count => count > 0), `a confined reader never saw its own data; complete probes per node: ${probeCounts}`);
  await Promise.all(network.loads.map(load => load.stop()));
  await network.tokenLoad.checkBalances();
  await checkNothingIsLost(network.loads, true);
  for (const group of network.groups) await checkTokenBalances(group);
  await network.exporter.checkRows();
  for (const load of network.loads) console.log(`${load.name}: ${load.acknowledged.flat().length} acknowledged transactions`);
  console.log(`killed commands: ${network.killedCommands}; access probes per node: ${probeCounts.join(', ')}`);
  checkResources(samples);
}

const from = option('from', kLastRelease);
const firstProgram = from === 'none' ? hanse : releasedProgram(from); // A build needs the machine's own network.
const problem = await enterNamespaces({ networkOnly: true });
if (problem) await skipScript(problem);
await requireStrace();
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
await scenario('soak', async () => {
  const network = new Consortium(new Random(option('seed', 1)));
  assert(await network.runAndDestroy(() => soak(network, firstProgram)), `seed ${network.random.seed} failed`);
});
