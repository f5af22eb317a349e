// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs scenarios as tests of node:test, one at a time. A script exits with 0 if all passed, 1 if any failed and 77 if
// it could not run. Its output ends with the list of failures. tools/test_summary collects the `SKIPPED:` lines.
import { basename } from 'node:path';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { inspect } from 'node:util';

// True under tools/sanitized.
export const isSanitized = 'ASAN_OPTIONS' in process.env;

const kSkippedExitCode = 77;
const kSummaryLinesMax = 12;
/** @type {string[]} */
const failures = [];
let scenarioCount = 0;

function printFailures() {
  console.log(`\n${failures.join('\n')}`);
  process.exitCode = 1;
}

/**
 * @param {string} name
 * @param {unknown} error
 */
function recordFailure(name, error) {
  if (failures.length === 0) process.on('exit', printFailures);
  const lines = (error instanceof Error ? error.message : inspect(error)).split('\n');
  failures.push(`FAILED: ${name}: ${lines.slice(0, kSummaryLinesMax).join('\n  ')}`);
}

/**
 * Ends the script. node:test would start the next scenario while the failed one is still running, or only print a
 * warning if the error came from a scenario that has finished.
 * @param {unknown} error
 */
function exitOnUncaught(error) {
  console.log(error);
  recordFailure('uncaught error', error);
  process.exit(1);
}

/**
 * Runs `body` as a test and resolves when it has ended. If it throws, the test fails and the script continues.
 * @param {string} name
 * @param {() => unknown} body
 */
export async function scenario(name, body) {
  if (scenarioCount === 0) {
    process.prependListener('uncaughtException', exitOnUncaught);
    process.prependListener('unhandledRejection', exitOnUncaught);
  }
  scenarioCount++;
  // When nothing is left that could settle the body's promise, node:test would keep the process alive forever.
  const exitOnDeadlock = () => {
    recordFailure(name, new Error('it awaits a promise that can never settle'));
    process.exit(1);
  };
  process.prependListener('beforeExit', exitOnDeadlock);
  let isRunning = false;
  await test(name, async () => {
    isRunning = true;
    try {
      await body();
    } catch (error) {
      recordFailure(name, error);
      throw error;
    } finally {
      isRunning = false;
    }
  });
  process.off('beforeExit', exitOnDeadlock);
  if (isRunning) recordFailure(name, new Error('it was cancelled before its end'));
  await setImmediate(); // The reporter prints the result before the caller can exit.
}

/**
 * Reports that one check cannot run on this machine. The script continues.
 * @param {string} name
 * @param {string} reason
 */
export function skip(name, reason) {
  console.log(`SKIPPED: ${name}: ${reason.trim().replaceAll('\n', ' ')}`);
}

/**
 * Ends the script as skipped, or as failed if an earlier scenario failed. Await it, outside any scenario.
 * @param {string} reason
 */
export async function skipScript(reason) {
  skip(scenarioCount === 0 ? 'all scenarios' : 'the remaining scenarios', reason);
  if (!process.env.NODE_TEST_CONTEXT) process.exit(kSkippedExitCode);
  // `node --test` treats every exit code but 0 as a failure.
  await test(basename(process.argv[1]), { skip: reason });
  await setImmediate();
  process.exit(0);
}
