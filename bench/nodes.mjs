#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What one sealer pays as its group grows: CPU time and bytes sent, per block under light load and per transaction at full speed.
// Clients talk to all nodes. One sealer leads throughout, so that its cost can be told apart. All nodes share this machine,
// so the rate says little about a real network.
//   --nodes 4,7,16,31   --txs 80000 (divided by the number of sealers)   --seconds 5
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, Chain, option, rpc, setKey, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { median, table, total } from './figures.mjs';

const sizes = option('nodes', '4,7,16,31').split(',').map(Number);
const [txs, seconds] = [option('txs', 80_000), option('seconds', 5)];
const METRICS_DELAY_MS = 600; // the gateway publishes its counters twice a second

const cpuUs = pid => total(readdirSync(`/proc/${pid}/task`), thread => parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'))) / 1000;
const status = async (chain, i) => JSON.parse(await rpc(chain.native(i), 'getConsensusStatus', 'group0', ''));

function pinLeader(chain, i) {
  const genesis = join(chain.dir, `node${i}/groups/group0/genesis`);
  writeFileSync(genesis, setKey('leader_period', 1_000_000)(readFileSync(genesis, 'utf8')));
  chain.configure(i, 'limits', 'view_timeout_ms', 30_000);
}

async function counters(chain) {
  await sleep(METRICS_DELAY_MS);
  return chain.all(async i => {
    const text = await (await fetch(`${chain.console(i)}/metrics`)).text();
    const metric = name => Number(text.match(new RegExp(`^hanse_${name}.* (\\S+)$`, 'm'))[1]);
    assert(metric('view_changes_total') === 0, 'the leader changed during the run');
    return { sent: metric('gateway_bytes_total.*"out"'), number: metric('block_number'), committed: metric('transactions_total') };
  });
}

// Returns each node's CPU time and bytes sent during a load.
async function measure(chain, ...args) {
  const pids = chain.pids(), before = await counters(chain), cpuBefore = pids.map(cpuUs);
  const report = await chain.jsonLater('bench', 'transfer', '--rpc', pids.map((_, i) => chain.web3(i)).join(','), ...args.map(String));
  const cpu = pids.map((pid, i) => cpuUs(pid) - cpuBefore[i]), after = await counters(chain);
  const growth = key => after.map((one, i) => one[key] - before[i][key]);
  return { tps: report.tps, cpu, sent: growth('sent'), blocks: growth('number')[0], committed: growth('committed')[0] };
}

// The generator first funds its senders, with one block each. A run of one transaction shows what that costs.
async function measureWithoutSetup(chain, count) {
  const setup = await measure(chain, '--txs', 1), all = await measure(chain, '--txs', count + 1);
  const rest = key => all[key].map((used, i) => used - setup[key][i]);
  return { tps: all.tps, cpu: rest('cpu'), sent: rest('sent'), blocks: all.blocks - setup.blocks, committed: count };
}

function cells(load, leader, count) {
  const ofResource = used => [
    (median(used.filter((_, i) => i !== leader)) / count).toFixed(0), (used[leader] / count).toFixed(0),
    `${(100 * used[leader] / total(used, Number)).toFixed(1)} %`,
  ];
  return [load.cpu.length, (load.committed / load.blocks).toFixed(1), ...ofResource(load.cpu), ...ofResource(load.sent)];
}

const lightRows = [], fullRows = [];
for (const nodes of sizes) {
  const chain = await Chain.make({ nodes });
  try {
    for (let i = 0; i < nodes; ++i) pinLeader(chain, i);
    chain.start();
    await until('all nodes are connected', 60_000, async () => (await chain.all(i => status(chain, i))).every(one => one.connectedNodeList === nodes - 1));
    const leader = (await status(chain, 0)).leaderIndex;
    await chain.jsonLater('bench', 'transfer', '--rpc', chain.web3(0), '--txs', '200'); // warms up caches
    // The machine's work per block grows with the square of the group's size.
    const rate = Math.min(100, Math.ceil(1600 / nodes ** 2));
    const light = await measure(chain, '--rate', rate, '--txs', rate * seconds), full = await measureWithoutSetup(chain, Math.ceil(txs / nodes));
    lightRows.push([...cells(light, leader, light.blocks), rate]);
    fullRows.push([...cells(full, leader, full.committed), full.tps.toFixed(0)]);
  } finally { chain.end(); }
  console.error(`measured ${nodes} sealers`);
}
const titles = ['sealers', 'tx per block', 'follower CPU µs', 'leader CPU µs', "leader's share", 'follower bytes sent', 'leader bytes sent', "leader's share", 'tx/s'];
console.log(`Per block, under light load:\n\n${table(titles, lightRows)}\n\nPer transaction, at full speed:\n\n${table(titles, fullRows)}`);
