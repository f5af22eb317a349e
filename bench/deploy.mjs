#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures `hanse deploy` on four bare hosts that share this machine (tests/e2e/deploy/hosts.mjs). Needs root.
// - The time from `init` to the first receipt, at each round-trip time between any two machines.
// - The longest pause between receipts, as four clients see it, during a rolling upgrade and for as long without one.
//   --rounds 3 --round-trips-ms 0,100 --only receipt|upgrade
//   --from COMMIT   upgrade from that commit (default: from another tarball of the same binary)
import { reachFirstReceipt } from '../tests/e2e/deploy/first-receipt.mjs';
import { enterSandbox, withHosts } from '../tests/e2e/deploy/hosts.mjs';
import { underLoad } from '../tests/e2e/deploy/load.mjs';
import { withChain } from '../tests/e2e/deploy/operator.mjs';
import { currentRelease, nextRelease, oldRelease } from '../tests/e2e/deploy/releases.mjs';
import { now, option, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { isSelected, summary, table } from './figures.mjs';

await enterSandbox();
const release = currentRelease();

async function repeat(measure) {
  const results = [];
  for (let round = 0; round < option('rounds', 3); round++) results.push(await measure());
  return results;
}

function measureFirstReceipt(roundTripMs) {
  return withHosts({ delayMs: roundTripMs / 2 }, async hosts => {
    const began = now();
    await reachFirstReceipt(hosts, release);
    return (now() - began) / 1000;
  });
}

// The pause is measured from the first restart, because unpacking on four hosts at once starves this machine's nodes.
function measureUpgrade(from) {
  const prepare = operator => operator.set('deployment', { release: from });
  return withChain({ prepare }, async operator => underLoad(await operator.urls(), async load => {
    const began = now();
    const command = operator.start('upgrade', '--release', release);
    await until('the first restart', 300_000, () => command.output.stdout.includes('restart') || command.child.exitCode !== null);
    const restartsBegan = now();
    const { status, stdout, stderr } = await command.done;
    if (status !== 0) throw new Error(`the upgrade failed:\n${stdout}${stderr}`);
    const ended = now();
    await load.advance(1);
    const pause = load.longestPauseMs(restartsBegan);
    const quietBegan = now();
    await sleep(ended - restartsBegan);
    return { seconds: (ended - began) / 1000, pause, quietPause: load.longestPauseMs(quietBegan) };
  }, 0));
}

const rows = [];
if (isSelected('receipt')) {
  for (const roundTripMs of option('round-trips-ms', '0,100').split(',').map(Number)) {
    rows.push([`first receipt, ${roundTripMs} ms round trip (s)`, summary(await repeat(() => measureFirstReceipt(roundTripMs)), 1)]);
  }
}
if (isSelected('upgrade')) {
  const commit = option('from', '');
  const results = await repeat(() => measureUpgrade(commit ? oldRelease(commit) : nextRelease()));
  rows.push(['upgrade of four nodes (s)', summary(results.map(result => result.seconds), 1)]);
  rows.push(['longest pause during the restarts (ms)', summary(results.map(result => result.pause), 0)]);
  rows.push(['longest pause without restarts (ms)', summary(results.map(result => result.quietPause), 0)]);
}
console.log(table(['figure', 'median (range)'], rows));
