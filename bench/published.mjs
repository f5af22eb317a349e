#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures every figure of docs/reference/performance.md, and saves the reports in build/bench/published.md.
//   --quorum FILE        GoQuorum's geth
//   --fabric-bin DIR     Fabric's peer and orderer
//   --only 'TEXT|TEXT'   only the parts whose names contain one of these
import { spawnSync } from 'node:child_process';
import { appendFileSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { now, option, root } from '../tests/e2e/harness/chain.mjs';
import { isSelected, outputDirectory } from './figures.mjs';

/** @param {string} name */
const passOn = name => (option(name, '') ? [`--${name}`, option(name, '')] : []);

const kParts = {
  'sustained': ['bench/chain.mjs', '--only', 'four nodes, 0|four nodes, this|four nodes, GoQuorum', '--seconds', '10', '--quorum-txs', '18000', ...passOn('quorum')],
  'best case': ['bench/best-case.mjs'],
  'fabric': ['tests/e2e/fabric.mjs', '--stages', 'speed', '--txs', '2000', '--seconds', '5', ...passOn('fabric-bin')],
  'failover': ['tests/e2e/failover.mjs', '--rounds', '3'],
  'beyond memory': ['bench/chain.mjs', '--only', 'beyond memory', '--sustained-txs', '200000', '--seconds', '10'],
};

const file = join(outputDirectory(), 'published.md');
writeFileSync(file, `# Measured on ${cpus().length} cores of ${cpus()[0].model}\n`);
for (const [name, [script, ...args]] of Object.entries(kParts)) {
  if (!isSelected(name)) continue;
  const began = now();
  const { stdout, status } = spawnSync(join(root, script), args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
  const report = `\n## ${name}: ${status === 0 ? 'took' : 'FAILED after'} ${Math.round((now() - began) / 1000)} s\n\n${stdout}`;
  console.log(report);
  appendFileSync(file, report);
  if (status !== 0) process.exitCode = 1;
}
