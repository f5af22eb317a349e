#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's official state tests (ethereum/tests, execution-spec-tests) through hanse-statetest. Their archive lies outside the
// repository; --sample leaves out the two files that try one thing for a minute.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
const archive = join(process.env.HANSE_SHARED ?? join(root, '../shared'), 'data/evm-tests.tar.xz');
if (!existsSync(archive)) {
  console.log(`left out: ${archive} is not there`);
  process.exit(0);
}
const folder = mkdtempSync(join(tmpdir(), 'hanse-statetests-'));
try {
  const long = process.argv.includes('--sample') ? ['--exclude=CALLBlake2f_MaxRounds.json', '--exclude=loopMul.json'] : [];
  execFileSync('tar', ['-C', folder, ...long, '-xJf', archive]);
  const program = process.env.HANSE_STATETEST ?? join(root, 'build/release/hanse-statetest');
  process.exitCode = spawnSync(program, [folder], { stdio: 'inherit' }).status ?? 1;
} finally {
  rmSync(folder, { recursive: true });
}
