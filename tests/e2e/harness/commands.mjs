// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs hanse commands that may fail. For a command that must succeed, use Chain.run().
import { spawnSync } from 'node:child_process';
import { assert, hanse } from './chain.mjs';

/**
 * Returns the exit status, which is null if the command hangs, and the output. `output` is both streams together.
 * @param {string[]} args
 */
export function attempt(...args) {
  const { status, stdout, stderr } = spawnSync(hanse, args, { encoding: 'utf8', timeout: 180_000 });
  return { status, stdout, stderr, output: stdout + stderr };
}

/**
 * Returns the output of both streams, whatever the exit status.
 * @param {string[]} args
 */
export const said = (...args) => attempt(...args).output;

/**
 * @param {number} status
 * @param {RegExp} pattern
 * @param {string[]} args
 */
export function expectOutput(status, pattern, ...args) {
  const result = attempt(...args);
  assert(result.status === status && pattern.test(result.output), `hanse ${args.join(' ')}: exit code ${result.status}: ${result.output}`);
}

/**
 * Checks that the command exits with status 1 and that its error message contains `cause`.
 * @param {string} cause
 * @param {string[]} args
 */
export function expectRefusal(cause, ...args) {
  const { status, stderr } = attempt(...args);
  assert(status === 1 && stderr.includes(cause), `hanse ${args.join(' ')}: exit code ${status}: ${stderr}`);
}
