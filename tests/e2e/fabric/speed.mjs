// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four organisations, each with a peer and a PBFT orderer, on disks. A transaction reads a key and writes 100 bytes to it; three
// peers endorse it. The client calls Endorse, Submit and CommitStatus of a gateway; it and the chaincode are this process.
//   --txs 4000  --seconds 10  --value-bytes 100  --in-flight 400  --rate 100
//   --p50-ms N  --cpu-us N  --commit-us N   fail if Hanse exceeds one of these limits
//   --fabric-bin DIR    afterwards, run the same workload on Fabric's `peer` and `orderer`, with SmartBFT
//   --descriptor FILE   a running network instead, to compare with; its processes are listed in `pids` of its folder
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { createChannel } from '../fabric-migration/genesis.mjs';
import { FabricNetwork, fabricVersion, withNetwork } from '../fabric-migration/network.mjs';
import { assert, now, option, sleep } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { acceptChannel } from './channel.mjs';
import { withProbe } from './probed.mjs';

const kInFlight = option('in-flight', 400), kRate = option('rate', 100), kContenders = 200;
const kFabricDeadlineMs = 180_000;

// Microseconds so far, by the name of the thread.
function cpuOf(pids) {
  const used = {};
  for (const pid of pids) for (const task of readdirSync(`/proc/${pid}/task`)) {
    const read = name => readFileSync(`/proc/${pid}/task/${task}/${name}`, 'utf8').trim(), name = read('comm');
    used[name] = (used[name] ?? 0) + Number(read('schedstat').split(' ')[0]) / 1000;
  }
  return used;
}

async function cpuForEach(count, pids, work) {
  const before = cpuOf(pids);
  await work();
  const threads = Object.fromEntries(Object.entries(cpuOf(pids)).map(([name, us]) => [name, Math.round((us - (before[name] ?? 0)) / count)]).filter(([, us]) => us > 0));
  return { all: Object.values(threads).reduce((a, b) => a + b), threads };
}

async function inFlight(all, work) {
  const left = all.entries();
  await Promise.all(Array.from({ length: kInFlight }, async () => { for (const [i, one] of left) await work(one, i % 4); }));
}

async function measure(network, pids) {
  let serial = 0;
  const proposals = count => Array.from({ length: count }, () => network.propose([['get', `asset${++serial}`], ['put', `asset${serial}`, 'x'.repeat(option('value-bytes', 100))]]));
  const valid = ({ code, blockNumber }) => { assert(code === 'VALID', `a transaction is ${code}`); return blockNumber; };
  await inFlight(proposals(Math.min(500, option('txs', 4000))), async (one, i) => valid(await network.send(i, one)));

  // One step for all, then the next: this process cannot do all three as fast as the nodes take them.
  const many = proposals(option('txs', 4000)), blocks = new Set(), began = now();
  const steps = [], step = async work => steps.push((await cpuForEach(many.length, pids, () => inFlight(many, work))).all);
  const cpu = await cpuForEach(many.length, pids, async () => {
    await step(async (one, i) => { one.prepared = await network.prepare(i, one); });
    await step((one, i) => network.peers[i].submit(one, one.prepared));
    await step(async (one, i) => blocks.add(valid(await network.status(i, one))));
  });
  console.log(`full load: ${Math.round(many.length / (now() - began) * 1000)} tx/s in ${blocks.size} blocks, ${cpu.all} µs of CPU per transaction (by step ${steps.join(' + ')}) ${JSON.stringify(cpu.threads)}`);

  const paced = proposals(option('seconds', 10) * kRate), start = now();
  const pacedBlocks = new Set();
  let times;
  const pacedCpu = await cpuForEach(paced.length, pids, async () => {
    times = await Promise.all(paced.map(async (one, i) => {
      await sleep(Math.max(0, start + i * 1000 / kRate - now()));
      const sent = now();
      pacedBlocks.add(valid(await network.send(i % 4, one)));
      return now() - sent;
    }));
  });
  times.sort((a, b) => a - b);
  const [p50, p99] = [0.5, 0.99].map(part => times[Math.floor(times.length * part)]);
  console.log(`${kRate} tx/s in ${pacedBlocks.size} blocks: p50 ${p50.toFixed(1)} ms, p99 ${p99.toFixed(1)} ms, ${pacedCpu.all} µs of CPU per transaction ${JSON.stringify(pacedCpu.threads)}`);
  await measureContention(network);
  return { cpu, p50 };
}

// Each client updates one of ten keys, and starts a new transaction as soon as its last one has ended.
async function measureContention(network) {
  const began = now(), until = began + option('seconds', 10) * 1000;
  let validCount = 0, count = 0;
  await Promise.all(Array.from({ length: kContenders }, async (_, i) => {
    for (; now() < until; ++count) {
      const outcome = await network.send(0, network.propose([['add', `counter${i % 10}`, 1]])).catch(error => error);
      if (outcome.code === 'VALID') ++validCount;
    }
  }));
  console.log(`${kContenders} clients on ten keys: ${(validCount / (now() - began) * 1000).toFixed(1)} valid tx/s; ${validCount} of ${count} are valid`);
}

// Fabric cuts a block at 500 transactions or after 50 ms. Its gateway's default timeouts of 10 s are too short at full load.
async function measureFabric(binaries) {
  const smartBft = { requestBatchMaxCount: 500, requestPoolSize: 100_000 };
  const descriptor = await createChannel({ consensus: 'bft', version: fabricVersion(binaries), orgs: 4, smartBft });
  const timeout = `${kFabricDeadlineMs}ms`;
  const peerOptions = { gateway: { endorsementTimeout: timeout, broadcastTimeout: timeout } };
  return withNetwork(new FabricNetwork(descriptor, { binaries, consensus: 'bft', peerOptions }), async ({ nodes }) => {
    // From 3.1.6, an orderer admits only 64 submissions at a time. Earlier ones reject the setting.
    if (fabricVersion(binaries).localeCompare('3.1.6', 'en', { numeric: true }) >= 0)
      for (const node of nodes) node.options.ordererLimits = { Concurrency: { BroadcastPreAuth: -1 } };
    await Promise.all(nodes.map(node => node.start()));
    const pids = nodes.map(node => node.running.process.pid);
    await withProbe(descriptor, { joins: true, deadlineMs: kFabricDeadlineMs }, network => measure(network, pids));
  });
}

export async function run() {
  if (option('descriptor', '')) {
    const descriptor = JSON.parse(readFileSync(option('descriptor', '')));
    const pids = readFileSync(join(descriptor.dir, 'pids'), 'utf8').trim().split('\n');
    await withProbe(descriptor, { joins: true }, network => measure(network, pids));
    return;
  }
  await acceptChannel('fabric, speed', { nodes: 4 }, async (chain, descriptor) => {
    const { cpu, p50 } = await withProbe(descriptor, {}, network => measure(network, chain.pids()));
    const commit = (cpu.threads.execution ?? 0) + (cpu.threads.work ?? 0);
    console.log(`validation and commit on four peers, at full load: ${commit} µs per transaction`);
    const missed = [[p50, 'p50-ms'], [cpu.all, 'cpu-us'], [commit, 'commit-us']].filter(([got, name]) => got > option(name, Infinity));
    assert(missed.length === 0, `limits exceeded: ${missed.map(([, name]) => name).join(', ')}`);
  });
  const binaries = option('fabric-bin', '');
  if (binaries) await scenario(`fabric, speed of Fabric ${fabricVersion(binaries)}`, () => measureFabric(binaries));
}
