#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The highest rate of one node: coin transfers from 16 senders in batches of 100. A release and this build take turns.
//   --release 0.4.0   --rounds 3   --txs 200000
import { hanse, option } from '../tests/e2e/harness/chain.mjs';
import { kLastRelease, releasedProgram } from '../tests/released/program.mjs';
import { measureChain, summary, table } from './figures.mjs';

const release = option('release', kLastRelease);
const builds = [[release, releasedProgram(release)], ['this build', hanse]].map(([name, program]) => ({ name, program, rounds: [] }));
for (let round = 0; round < option('rounds', 3); ++round)
  for (const { program, rounds } of builds)
    rounds.push(await measureChain({ nodes: 1, program }, 'transfer', '--txs', String(option('txs', 200_000)), '--batch', '100'));
console.log(table(['', 'tx/s', 'CPU µs/tx'],
  builds.map(({ name, rounds }) => [name, summary(rounds.map(one => one.rate), 0), summary(rounds.map(one => one.cpu), 1)])));
