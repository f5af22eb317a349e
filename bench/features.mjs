#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The CPU time of queries and commands at a usual size and at ten times that, with a release and with this build.
//   --rounds 2   --only 'TEXT|TEXT'   --release 0.4.0 (or none)
import { hanse, option } from '../tests/e2e/harness/chain.mjs';
import { kLastRelease, releasedProgram } from '../tests/released/program.mjs';
import { withFeatureChain } from './feature-chain.mjs';
import { kRows } from './feature-rows.mjs';
import { isSelected, table } from './figures.mjs';

const rows = Object.entries(kRows).filter(([title]) => isSelected(title));

// Returns the milliseconds of each row.
function measure(program, scale) {
  return withFeatureChain(program, scale, async context => {
    const times = [];
    for (const [, run] of rows) {
      let lowest = Infinity;
      for (let round = 0; round < option('rounds', 2); ++round) {
        const before = context.cpuMs();
        await run(context);
        lowest = Math.min(lowest, context.cpuMs() - before);
      }
      times.push(lowest);
    }
    return times;
  });
}

const release = option('release', kLastRelease);
const small = await measure(hanse, 1), large = await measure(hanse, 10);
const released = release === 'none' ? null : await measure(releasedProgram(release), 10);
console.log(table(['Operation', '1× (ms)', '10× (ms)', 'Growth', ...(released ? [`10× ÷ ${release}`] : [])],
  rows.map(([title], i) => [title, small[i].toFixed(1), large[i].toFixed(1), (large[i] / small[i]).toFixed(1),
    ...(released ? [(large[i] / released[i]).toFixed(2)] : [])])));
