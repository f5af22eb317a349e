#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs every command, with umask 022 and on encrypted nodes. After each one, no file is accessible to
// other users, and nothing that belongs to an encrypted node shows a marker or a private key. Each command of
// `hanse man` must be in a stage, which is a file in files/.
//   --stages nodes,sites,channels,ethereum   the default; `deploy` needs root, and runs alone
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { enterSandbox } from './deploy/hosts.mjs';
import { startVault } from './encryption/vault.mjs';
import { kChannels } from './files/channels.mjs';
import { kDeploy } from './files/deploy.mjs';
import { kEthereum } from './files/ethereum.mjs';
import { isInRunningNode, scanFiles } from './files/exposures.mjs';
import { kNodes } from './files/nodes.mjs';
import { kSites } from './files/sites.mjs';
import { kMarkers, read, write } from './files/steps.mjs';
import { hanse, noteStarted, timeoutOf, until } from './harness/chain.mjs';
import { said } from './harness/commands.mjs';
import { scenario } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';

const kStages = { nodes: kNodes, sites: kSites, channels: kChannels, ethereum: kEthereum, deploy: kDeploy };

const stages = selectStages(Object.keys(kStages), Object.keys(kStages).filter(name => name !== 'deploy'));
if (stages.includes('deploy')) await enterSandbox();

const kCommands = [...said('man').matchAll(/^\.SS \\fBhanse (.+?)\\fR/gm)].map(([, name]) => name.replaceAll('\\-', '-'));
const commandOf = line => kCommands.find(name => `${line} `.startsWith(`${name} `)) ?? line;
const longFormOf = step => (typeof step === 'string' ? { line: step } : step);

await scenario('every command is run', () => {
  const steps = Object.values(kStages).flatMap(Object.values).flat().map(longFormOf).filter(step => step.line);
  const listed = new Set(steps.flatMap(step => [commandOf(step.line), ...step.starts ?? []]));
  assert(kCommands.length > 100, 'the man page lists too few commands');
  assert.deepEqual(kCommands.filter(name => !listed.has(name)), [], 'add these commands to a stage in tests/e2e/files');
  assert.deepEqual([...listed].filter(name => !kCommands.includes(name)), [], 'these commands do not exist');
});

// The mocks keep their files `outside` the directory that is checked.
const directory = mkdtempSync(join(tmpdir(), 'hanse-files-')), outside = mkdtempSync(join(tmpdir(), 'hanse-mocks-'));
const vault = await startVault(join(outside, 'vault'), '');
process.chdir(directory);
process.umask(0o022);
mkdirSync('encrypted');
for (const path of ['home', 'encrypted/tmp']) mkdirSync(path, { mode: 0o700 });
write('password', 'correct horse battery\n');
write('vault.token', vault.token);

const values = {
  payee: `0x${kMarkers[0]}`, input: `0x${kMarkers[1]}`, outside, cleanUps: [() => vault.stop()],
  vault: `--encrypt-vault ${vault.url} --vault-token-file vault.token --vault-ca ${vault.ca}`,
};
const expand = line => line.replace(/\{(\w+)\}/g, (_, name) => values[name] ?? assert.fail(`{${name}} has no value`));

// The mock of Vault runs in this process, so commands must not block it.
function start(line, { types }) {
  const [program, ...args] = types ? ['script', '-qefc', `${hanse} ${line}`, '/dev/null'] : [hanse, ...line.split(' ')];
  const env = { ...process.env, HOME: join(directory, 'home'), TMPDIR: join(directory, 'encrypted/tmp'), TERM: 'xterm' };
  const child = spawn(program, args, { env, stdio: [types ? 'pipe' : 'ignore', 'pipe', 'pipe'], timeout: timeoutOf(180_000) });
  const result = { child, stdout: '', output: '', status: once(child, 'close').then(([status]) => status) };
  child.stdout.on('data', data => { result.stdout += data; });
  for (const stream of [child.stdout, child.stderr]) stream.on('data', data => { result.output += data; });
  return result;
}

const servers = [];
async function stopServers() {
  for (const { child, status } of servers.splice(0)) {
    child.kill('SIGTERM');
    await status;
  }
}

async function runCommand(line, step) {
  const { prints, types, stays, status = 0 } = step, command = start(line, step);
  if (stays) servers.push(command);
  if (prints) {
    await until(`hanse ${line} prints ${prints}`, 60_000, () => prints.test(command.output) || command.child.exitCode !== null);
    assert.match(command.output, prints);
    if (stays) return command.stdout;
    if (types) command.child.stdin.write(expand(types));
    else command.child.kill('SIGTERM');
  }
  const actual = await command.status;
  assert([status].flat().includes(actual), `hanse ${line} exited with ${actual}: ${command.output}`);
  return command.stdout;
}

function isRunning(command) {
  const argumentsOf = pid => { try { return read(`/proc/${pid}/cmdline`).replaceAll('\0', ' '); } catch { return ''; } };
  return readdirSync('/proc').some(pid => argumentsOf(pid).includes(` ${command} --dir ${directory}/`));
}

function expectNoExposure(name) {
  const { exposures, changed } = scanFiles();
  assert.deepEqual(exposures, [], `after ${name}: ${exposures.join('\n')}`);
  return changed;
}

async function runStep(step) {
  const line = expand(step.line);
  if (step.isReadOnly) expectNoExposure('the previous step');
  step.before?.(values);
  const stdout = await runCommand(line, step);
  for (const command of step.starts ?? []) assert(isRunning(command), `hanse ${line} has not started hanse ${command}`);
  const changed = expectNoExposure(`hanse ${line}`);
  if (step.isReadOnly) assert.deepEqual(changed.filter(path => !isInRunningNode(path)), [], `hanse ${line} has changed files`);
  await step.after?.(stdout, values);
}

const chains = { end: () => readdirSync('encrypted').filter(name => name !== 'host').forEach(name => said('chain', 'stop', join('encrypted', name))) };
noteStarted(chains);
try {
  for (const [name, steps] of stages.flatMap(stage => Object.entries(kStages[stage]))) {
    await scenario(name, async () => {
      for (const step of steps) await (typeof step === 'function' ? step(values) : runStep(longFormOf(step)));
      await stopServers();
      expectNoExposure('the last step');
    });
    await stopServers();
  }
} finally {
  chains.end();
  for (const cleanUp of values.cleanUps) await cleanUp();
  for (const path of [directory, outside]) rmSync(path, { recursive: true, force: true });
}
