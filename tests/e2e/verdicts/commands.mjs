// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the stages of verdicts.mjs share. A stage exports its `kRows`, and `run`, which sets up their facts in the current
// directory, calls `whole`, and then calls `lacking` for each way in which it can take the facts from a node.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { hanse, timeoutOf } from '../harness/chain.mjs';

/**
 * @typedef {object} Row
 * @property {string} line A command line, in which {NAME} is one of the values.
 * @property {string[]} [files] The files and directories that it cannot do without.
 * @property {string[]} [optionalFiles] Those whose absence it cannot notice.
 * @property {string[]} [passesOn] The faults that take none of its facts. It must still succeed.
 * @property {boolean} [isQuery] It answers or fails, without a verdict.
 * @property {boolean} [marksStale] It reads a stale node, and says so.
 */
/** @typedef {Record<string, string | number>} Values */
/** @typedef {{whole: (values: Values) => Promise<void>, lacking: (fault: string, values: Values) => Promise<void>}} Crossing */

/** @param {string} path @param {string | Uint8Array} content */
export const write = (path, content) => writeFileSync(path, content, { mode: 0o600 });

/** @type {(line: string) => Promise<{status: number | null, stdout: string, text: string}>} */
function execute(line) {
  const args = line.match(/'[^']*'|\S+/g).map(word => word.replaceAll("'", ''));
  return new Promise(resolve => {
    const child = execFile(hanse, args, { timeout: timeoutOf(120_000), killSignal: 'SIGKILL' }, (_, stdout, stderr) =>
      resolve({ status: child.exitCode, stdout, text: `exit status ${child.exitCode}: ${stdout}${stderr}` }));
    child.stdin.end();
  });
}

/** Runs a command for its JSON. It may fail. Single quotes enclose an argument with spaces. @param {string} line */
export async function attempt(line) {
  const result = await execute(`${line} -o json`);
  return { ...result, json: result.stdout.startsWith('{') ? JSON.parse(result.stdout) : undefined };
}

/** Runs commands that must succeed, and returns the output of the last one. @param {string[]} lines */
export async function must(...lines) {
  let result;
  for (const line of lines) {
    result = await execute(line);
    assert.equal(result.status, 0, `hanse ${line}: ${result.text}`);
  }
  return result.stdout;
}

/** @param {string} line */
export const json = async line => JSON.parse(await must(`${line} -o json`));
