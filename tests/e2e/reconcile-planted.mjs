#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plants a difference or damage in 100,000 files and statements, and requires that none is reported as clean. It needs
// no chain, and takes no options.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { hanse } from './harness/chain.mjs';
import { scenario } from './harness/runner.mjs';

await scenario('none of 100,000 planted cases is reported as clean', () => {
  const options = ['--gtest_also_run_disabled_tests', '--gtest_filter=Soundness.DISABLED_*'];
  const program = join(dirname(hanse), 'apps_reconcile_test');
  const { status, stdout, error } = spawnSync(program, options, { encoding: 'utf8' });
  assert.equal(status, 0, error?.message ?? stdout);
  assert.match(stdout, /PASSED {2}\] 1 test/);
});
