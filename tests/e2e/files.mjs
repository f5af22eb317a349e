#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the commands that write files, with umask 022 and on encrypted nodes. After each one, no file is accessible to
// other users, and nothing that belongs to an encrypted node shows a marker or a private key. files/commands.mjs must
// list every command of `hanse man`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, lstatSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startVault } from './encryption/vault.mjs';
import { kMarkers, kNotRun, kReadOnly, kServices, kShared, kStages, prepare } from './files/commands.mjs';
import { hanse, noteStarted, timeoutOf, until } from './harness/chain.mjs';
import { said } from './harness/commands.mjs';
import { scenario } from './harness/runner.mjs';

const kCommands = [...said('man').matchAll(/^\.SS \\fBhanse (.+?)\\fR/gm)].map(([, name]) => name.replaceAll('\\-', '-'));
const commandOf = line => kCommands.find(name => `${line} `.startsWith(`${name} `)) ?? line;

// Encrypted nodes, their backups and their archives are below encrypted/. CAs, organisations and services keep their own
// keys, and `hanse channel new` creates its organisations' keys next to the nodes.
const kKeysOfOthers = /\/(ca|sdk|clients|organizations|(rpc|gateway)\d+)\/|^encrypted\/[^/]+\/governor\.pem$/;
const kMarkerForms = kMarkers.flatMap(hex => [Buffer.from(hex, 'hex'), hex]);

const directory = mkdtempSync(join(tmpdir(), 'hanse-files-'));
const environment = { ...process.env, HOME: join(directory, 'home') };
process.chdir(directory);
process.umask(0o022);

// The mock of Vault runs in this process, so commands must not block it.
function start(line) {
  const child = spawn(hanse, line.split(' '), { env: environment, stdio: ['ignore', 'pipe', 'pipe'], timeout: timeoutOf(60_000) });
  const result = { child, stdout: '', output: '', status: once(child, 'close').then(([status]) => status) };
  child.stdout.on('data', data => { result.stdout += data; });
  for (const stream of [child.stdout, child.stderr]) stream.on('data', data => { result.output += data; });
  return result;
}

async function run(line, { prints, status = 0 } = {}) {
  const command = start(line);
  if (prints) {
    await until(`hanse ${line} prints ${prints}`, 30_000, () => prints.test(command.output) || command.child.exitCode !== null);
    command.child.kill('SIGTERM');
  }
  assert.equal(await command.status, status, `hanse ${line}: ${command.output}`);
  return command.stdout;
}

// A running node deletes files at any time.
function unlessDeleted(read) {
  try { return read(); } catch (error) { if (error.code !== 'ENOENT') throw error; }
  return undefined;
}

function* entriesBelow(parent) {
  for (const name of unlessDeleted(() => readdirSync(parent)) ?? []) {
    const path = join(parent, name), status = unlessDeleted(() => lstatSync(path));
    if (!status || status.isSymbolicLink()) continue;
    yield { path, status };
    if (status.isDirectory()) yield* entriesBelow(path);
  }
}

const isChainOrOrganisation = path => path === 'encrypted' || existsSync(join(path, 'ca/ca.crt'));
const checkedVersions = new Map();

function findExposures() {
  const exposures = [];
  for (const { path, status } of entriesBelow('.')) {
    const version = `${status.ctimeMs} ${status.size}`;
    if (checkedVersions.get(path) === version) continue;
    checkedVersions.set(path, version);
    const isShared = kShared.includes(path.split('/')[0]) || (status.isDirectory() && isChainOrOrganisation(path));
    if (isShared ? (status.mode & 0o044) !== 0o044 : (status.mode & 0o077) !== 0)
      exposures.push(`${path} has mode ${(status.mode & 0o777).toString(8)}`);
    if (!status.isFile() || !path.startsWith('encrypted/')) continue;
    const bytes = unlessDeleted(() => readFileSync(path)) ?? Buffer.alloc(0);
    if (kMarkerForms.some(form => bytes.includes(form))) exposures.push(`${path} shows a marker`);
    if (bytes.includes('BEGIN PRIVATE KEY') && !kKeysOfOthers.test(path)) exposures.push(`${path} shows a private key`);
  }
  return exposures;
}

await scenario('every command is run, writes nothing, or has a reason not to run', () => {
  const lines = Object.values(kStages).flat().map(step => step.line ?? step).filter(line => typeof line === 'string');
  const listed = new Set([...lines.map(commandOf), ...kServices, ...kReadOnly, ...Object.values(kNotRun).flat()]);
  assert(kCommands.length > 100, 'the man page lists too few commands');
  assert.deepEqual(kCommands.filter(name => !listed.has(name)), [], 'add these commands to tests/e2e/files/commands.mjs');
  assert.deepEqual([...listed].filter(name => !kCommands.includes(name)), [], 'remove these commands from tests/e2e/files/commands.mjs');
});

const vaultDirectory = mkdtempSync(join(tmpdir(), 'hanse-vault-'));
const vault = await startVault(join(vaultDirectory, 'vault'), '');
const values = await prepare(vault);
const expand = line => line.replace(/\{(\w+)\}/g, (_, name) => values[name] ?? assert.fail(`{${name}} has no value`));
const chains = { end: () => readdirSync('encrypted').forEach(name => said('chain', 'stop', join('encrypted', name))) };
noteStarted(chains);
try {
  for (const [name, steps] of Object.entries(kStages)) {
    await scenario(name, async () => {
      for (const step of steps) {
        const line = typeof step === 'function' ? undefined : expand(step.line ?? step);
        step.before?.(values);
        const stdout = line ? await run(line, step) : await step(values);
        await step.after?.(stdout, values);
        assert.deepEqual(findExposures(), [], `after ${line ? `hanse ${line}` : step.name}`);
      }
    });
  }
} finally {
  chains.end();
  await vault.stop();
  for (const path of [directory, vaultDirectory]) rmSync(path, { recursive: true, force: true });
}
