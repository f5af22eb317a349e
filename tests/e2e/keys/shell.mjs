// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs commands in a temporary directory, which is also the home directory.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { hanse } from '../harness/chain.mjs';

export const directory = mkdtempSync(join(tmpdir(), 'hanse-keys-'));
process.on('exit', () => rmSync(directory, { recursive: true }));
export const options = { cwd: directory, env: { ...process.env, HOME: directory }, encoding: 'utf8', timeout: 60_000 };

export const read = name => readFileSync(join(directory, name), 'utf8');

/** Writes a file and returns its name. */
export function write(name, content) {
  writeFileSync(join(directory, name), content);
  return name;
}

export const attempt = (args, input) => spawnSync(resolve(hanse), args.map(String), { ...options, input });

export function json(...args) {
  const { status, stdout, stderr } = attempt([...args, '-o', 'json']);
  assert.equal(status, 0, `hanse ${args.join(' ')}: ${stderr}${stdout}`);
  return JSON.parse(stdout);
}

/** Checks that a command fails with a message, and returns its output. */
export function expectFailure(message, ...args) {
  const { status, stdout, stderr } = attempt(args);
  assert.equal(status, 1, `hanse ${args.join(' ')}: ${stderr}${stdout}`);
  assert.match(stdout + stderr, message);
  return stdout + stderr;
}

export const openssl = command => execFileSync('openssl', command.split(' '), { ...options, stdio: 'pipe' });

/** Returns the text as editors on Windows save it. */
export function savedOnWindows(text) {
  const marked = `\ufeff${text.replaceAll('\n', '\r\n')}`;
  return [Buffer.from(marked), Buffer.from(marked, 'utf16le')];
}
