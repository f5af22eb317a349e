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
import { scenario, skipScript } from './harness/runner.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const archive = join(process.env.HANSE_SHARED ?? join(root, '../shared'), 'data/evm-tests.tar.xz');
if (!existsSync(archive)) await skipScript(`${archive} does not exist; HANSE_SHARED names the directory above data/`);
const folder = mkdtempSync(join(tmpdir(), 'hanse-statetests-'));
await scenario('state tests', () => {
  const long = process.argv.includes('--sample') ? ['--exclude=CALLBlake2f_MaxRounds.json', '--exclude=loopMul.json'] : [];
  execFileSync('tar', ['-C', folder, ...long, '-xJf', archive]);
  const program = process.env.HANSE_STATETEST ?? join(root, 'build/release/hanse-statetest');
  const { status, stdout, error } = spawnSync(program, [folder], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], maxBuffer: 1 << 28 });
  console.log(stdout);
  if (status !== 0 || !/^[1-9]\d* passed, 0 failed$/m.test(stdout)) throw error ?? new Error(`${program} failed or ran no test`);
});
rmSync(folder, { recursive: true });
