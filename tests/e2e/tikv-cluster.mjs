#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The scenarios of `tikv` on a real TiKV cluster, and its disk use under overwrites.
//   --pd-server FILE --tikv-server FILE (or HANSE_PD_SERVER and HANSE_TIKV_SERVER): start three PD members and three stores
//   --tikv HOST:PORT: use a running cluster instead, without injecting faults; some keys stay in it
//   --stages faults,move,alone,members,removal,space   --keyspace DEFAULT: use API V2   --outage-ms 25000   --minutes 5
//   --tls faults,move: the stages that use TLS, unless the cluster is already running
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { assert, hanse, option } from './harness/chain.mjs';
import { scenario, skip, skipScript } from './harness/runner.mjs';
import { keyspace, RealCluster, realPrograms } from './harness/site/tikv.mjs';
import { selectStages } from './harness/stages.mjs';
import { runStages } from './tikv/stages.mjs';

// Small memtables and levels make a few minutes of load cause as many compactions as hours would.
const kSmallLevels = '[rocksdb.defaultcf]\nwrite-buffer-size = "4MB"\ntarget-file-size-base = "2MB"\nmax-bytes-for-level-base = "16MB"\n';

async function space(directory) {
  const cluster = await RealCluster.start(directory, { settings: kSmallLevels }), sizes = [];
  const sampler = setInterval(() => sizes.push(cluster.tableBytes()), 2000);
  try {
    const env = { ...process.env, HANSE_TIKV: cluster.address.split(',')[0], HANSE_TIKV_KEYSPACE: keyspace, HANSE_TIKV_SECONDS: String(60 * option('minutes', 5)) };
    const writer = spawn(join(dirname(hanse), 'storage_kv_test'), ['--gtest_also_run_disabled_tests', '--gtest_filter=TikvLong.*Overwrites*'], { env, stdio: 'inherit' });
    assert((await once(writer, 'exit'))[0] === 0, 'the load failed');
  } finally {
    clearInterval(sampler);
    cluster.kill();
  }
  const peaks = [0, 1, 2, 3].map(i => Math.max(...sizes.slice(i * sizes.length / 4, (i + 1) * sizes.length / 4)) / 2 ** 20);
  console.log(`the largest size of a store's tables in each quarter of the run: ${peaks.map(Math.round).join(', ')} MiB`);
  assert(peaks[1] > 0 && peaks[3] < 1.4 * peaks[1], 'disk use keeps growing');   // Without collection it would double.
}

const stages = selectStages(['faults', 'move', 'alone', 'members', 'removal', 'space']);
if (option('tikv', '')) {
  skip('faults and space', 'they need servers that this test may start and kill');
  await runStages(stages.filter(name => name !== 'faults' && name !== 'space'), () => ({ address: option('tikv', '') }));
} else if (realPrograms.pd && realPrograms.tikv) {
  await runStages(stages.filter(name => name !== 'space'), (directory, usesTls) => RealCluster.start(directory, { usesTls }));
  const directory = mkdtempSync(join(tmpdir(), 'hanse-'));
  if (stages.includes('space')) await scenario('tikv, space', () => space(directory));
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
} else {
  await skipScript('no real TiKV cluster: set HANSE_PD_SERVER and HANSE_TIKV_SERVER to its binaries, or pass --tikv HOST:PORT');
}
process.exit();
