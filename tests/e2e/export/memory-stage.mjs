// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The peak memory of a backfill and of a full verification must not grow with the chain.
//   --logs 100000   the size of the first chain; the second has ten times as many
//   --batch-mb 8    must be small enough for the first chain to fill several batches
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { option, sleep } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { HanseProcess } from './context.mjs';
import { deployEmitter } from './emitter.mjs';

const kLogsPerBlock = 1000;
const kSlackMb = { run: 32, verify: 64 }; // The first chain may not fill a window of `verify`.

async function peakMb(target, ...args) {
  const command = new HanseProcess(['export', ...args], target.directory);
  let peakKb = 0;
  for (; command.child.exitCode === null && command.child.signalCode === null; await sleep(20))
    peakKb = Number(readFileSync(`/proc/${command.child.pid}/status`, 'utf8').match(/VmHWM:\s+(\d+)/)?.[1] ?? peakKb);
  assert.equal((await command.exited).status, 0, command.stdout + command.stderr);
  assert.ok(peakKb > 0);
  return Math.round(peakKb / 1024);
}

export default async function (context) {
  const chain = await context.startDevChain();
  const token = await deployEmitter(chain.url);
  const blockCount = Math.ceil(option('logs', 100_000) / kLogsPerBlock);
  for (let i = 0; i < 10 * blockCount; i++) await token.emit(i, kLogsPerBlock);
  const measure = async (sink, blocks) => {
    const target = await context.newExport(sink, { source: chain.source, mapping: token.mapping, options: `batch_mb = ${option('batch-mb', 8)}` });
    const run = await peakMb(target, 'run', '--to-block', String(blocks + 1));
    return sink === 'webhook' ? { run } : { run, verify: await peakMb(target, 'verify', '--all') };
  };
  for (const sink of context.sinks)
    await scenario(`memory stays bounded with ${sink}`, async () => {
      const small = await measure(sink, blockCount);
      const large = await measure(sink, 10 * blockCount);
      for (const command of Object.keys(small)) {
        const summary = `${sink} ${command}: ${small[command]} MB, and ${large[command]} MB at ten times the size`;
        console.log(summary);
        assert.ok(large[command] < 1.5 * small[command] + kSlackMb[command], summary);
      }
    });
}
