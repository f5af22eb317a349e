// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a hanse command with its standard error on a pseudo-terminal, to test progress bars.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { hanse } from './chain.mjs';

const kRelay = `
import contextlib, os, subprocess, sys
master, slave = os.openpty()
child = subprocess.Popen(sys.argv[1:], stderr=slave)
os.close(slave)
with contextlib.suppress(OSError):
    while data := os.read(master, 4096):
        os.write(2, data)
sys.exit(child.wait())`;
export const kEraseLine = '\r\x1b[K';

// Resolves to { stdout, stderr }, or rejects with those fields if the command fails.
export const runOnTerminal = (args, term = 'xterm') =>
  promisify(execFile)('python3', ['-c', kRelay, hanse, ...args], { env: { ...process.env, TERM: term } });

// Checks that the command draws something that matches `pattern`, and erases it. Returns the standard output.
export async function expectProgress(pattern, ...args) {
  const { stdout, stderr } = await runOnTerminal(args);
  assert.match(stderr, pattern);
  assert(stderr.endsWith(kEraseLine), `the bar was not erased: ${JSON.stringify(stderr)}`);
  return stdout;
}
