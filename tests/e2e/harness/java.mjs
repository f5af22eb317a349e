// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Java and Maven for tests that run in parallel.
import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

// These programs end before the optimising compiler would pay off.
export const kJavaOptions = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

/**
 * Calls `body` while no other test uses Maven, whose repository and output directories are not safe for concurrent use.
 * @template T
 * @param {(mvn: (directory: string, ...args: string[]) => import('node:child_process').SpawnSyncReturns<string>) => T} body
 */
export function withMaven(body) {
  const repository = join(homedir(), '.m2');
  mkdirSync(repository, { recursive: true });
  const lock = openSync(repository, 'r');
  const env = { ...process.env, MAVEN_OPTS: [...kJavaOptions, process.env.MAVEN_OPTS ?? ''].join(' ') };
  try {
    execFileSync('flock', ['3'], { stdio: ['ignore', 'ignore', 'inherit', lock] });
    return body((cwd, ...args) => spawnSync('mvn', ['-B', ...args], { cwd, env, encoding: 'utf8', maxBuffer: 64 << 20 }));
  } finally {
    closeSync(lock);
  }
}
