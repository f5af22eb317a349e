#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four nodes run for ten years on an accelerated clock, with a Fabric channel, an index, an exporter, backups and an audit log.
// node1 is restarted in every step, and node0 only to renew Fabric's certificates.
//   --steps 120        the number of clock steps; every fourth one is idle
//   --blocks 2000000   the number of transfers that are sent slowly enough to get a block each, more or less
//   --txs 10000000     the number of token transfers in full blocks
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Clock } from './ageing/clock.mjs';
import { NodeFigures } from './ageing/figures.mjs';
import { advanceAndRenew, checkNothingExpires, kCertificateDays, kKeyDays, listRenewals } from './ageing/renewals.mjs';
import { listServices } from './ageing/services.mjs';
import { waitUntilReady } from './fabric/administration.mjs';
import { freeFabricPort } from './fabric/channel.mjs';
import { accept, now, option, rpc } from './harness/chain.mjs';

const kFirstDay = 30, kLastDay = 3660, kTinyBlocksPerSecond = 200;
const stepCount = option('steps', 120);
const isIdle = step => step % 4 === 3 && step < stepCount - 1;
const busyStepCount = Array.from({ length: stepCount }).filter((_, step) => !isIdle(step)).length;
const perStep = total => String(Math.ceil(total / busyStepCount));

async function setUp(chain) {
  const clock = new Clock(join(chain.dir, '..')), keyFile = join(chain.dir, '../api-key');
  const descriptor = chain.json('channel', 'new', 'mychannel', '--dir', chain.dir, '--fabric-port', String(await freeFabricPort(chain.count)));
  chain.run('certificate', 'renew', chain.dir, '--days', String(kCertificateDays));
  chain.run('client', 'init', chain.dir);
  chain.run('client', 'add', chain.dir, 'application', '--role', 'admin', '--days', String(kKeyDays), '--key-file', keyFile);
  const web3Url = i => `${chain.web3(i)}/key/${readFileSync(keyFile, 'utf8').trim()}`;
  return { chain, clock, descriptor, keyFile, web3Url };
}

// Returns the median latency in tiny blocks.
async function sendTransactions({ chain, keyFile }) {
  const bench = (...args) => chain.jsonLater('bench', ...args, '--rpc', chain.web3(0), '--rpc-token-file', keyFile);
  const tiny = await bench('transfer', '--txs', perStep(option('blocks', 2_000_000)), '--rate', String(kTinyBlocksPerSecond));
  await bench('erc20', '--txs', perStep(option('txs', 10_000_000)), '--batch', '100');
  return tiny.latency_ms.p50;
}

// Returns the start-up time.
async function restartNode(chain, i) {
  const directory = join(chain.dir, `node${i}`);
  await chain.jsonLater('chain', 'stop', directory);
  const began = now();
  await chain.jsonLater('chain', 'start', directory);
  const startUpMs = Math.round(now() - began);
  await waitUntilReady(chain, i);
  return startUpMs;
}

await accept('ageing', { args: ['--console', 'admin'] }, async chain => {
  const context = await setUp(chain), { clock } = context;
  const services = listServices(context), renewals = listRenewals(context);
  const runServices = async phase => { for (const service of services) await service[phase]?.(); };
  await runServices('configure');
  chain.start();
  await chain.all(i => waitUntilReady(chain, i));
  await runServices('start');

  const [steady, restarted] = [0, 1].map(i => new NodeFigures(join(chain.dir, `node${i}`)));
  const renewed = new Set(), rows = [];
  for (let step = 0; step < stepCount; step++) {
    const day = Math.round(kFirstDay + (kLastDay - kFirstDay) * step / (stepCount - 1));
    for (const name of await advanceAndRenew(clock, renewals, day)) renewed.add(name);
    await checkNothingExpires(chain);
    await runServices('settle');
    const latencyMs = isIdle(step) ? undefined : await sendTransactions(context);
    if (!isIdle(step)) await runServices('step');
    const startUpMs = await restartNode(chain, 1);
    const { memoryMiB, descriptors } = steady.sample(), files = restarted.sample();
    rows.push({
      'day': clock.day, 'blocks': Number(await rpc(context.web3Url(0), 'eth_blockNumber')), 'p50 ms': latencyMs,
      'node0: MiB': memoryMiB, 'fds': descriptors, 'node1: MiB': files.memoryMiB, 'start ms': startUpMs, 'SST files': files.tables,
      'other files': files.otherFiles, 'SST KiB': Math.round(files.tableBytes / 1024),
      'write factor': Number((files.ledgerBytesWritten / files.ledgerBytes).toFixed(2)),
    });
  }
  console.table(rows);

  restarted.check();
  steady.check();
  assert.deepEqual(renewed, new Set(renewals.map(({ name }) => name)));
  await chain.agree(60_000);
  const { timestamp } = await rpc(context.web3Url(0), 'eth_getBlockByNumber', 'latest', false);
  assert(Math.abs(Number(timestamp) * 1000 - clock.nowMs) < 86_400_000, 'the nodes did not follow the clock');
  await runServices('check');
});
