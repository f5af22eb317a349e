// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A developer's directory and shell, with the installed `hanse` on PATH and a private home directory.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { until } from '../harness/chain.mjs';

const kTimeoutSeconds = 1200;

export function openWorkspace(directory, prefix) {
  mkdirSync(directory);
  let projectCount = 0;

  // Package managers keep the user's settings and caches. Java finds the real home directory by itself.
  const environment = more => ({
    npm_config_cache: join(homedir(), '.npm'),
    npm_config_userconfig: join(homedir(), '.npmrc'),
    ...process.env,
    npm_config_audit: 'false',
    npm_config_prefer_offline: 'true',
    HOME: directory,
    PATH: `${prefix}/bin:${process.env.PATH}`,
    ...more,
  });

  /** Runs a shell command, and resolves to its exit status and output. */
  async function attempt(cwd, command, env) {
    const running = promisify(execFile)('timeout', [String(kTimeoutSeconds), 'sh', '-c', command], { cwd, env: environment(env), maxBuffer: 1 << 26 });
    const { code = 0, stdout, stderr } = await running.catch(error => error);
    return { status: code, stdout, output: stdout + stderr };
  }

  /** Runs a shell command that must succeed, and resolves to its standard output. */
  async function run(cwd, command, env) {
    const { status, stdout, output } = await attempt(cwd, command, env);
    assert.equal(status, 0, `${command} exited with ${status}:\n${output.slice(-4000)}`);
    return stdout;
  }

  /** Creates a project and resolves to its directory. */
  async function generate(template, ...options) {
    const project = join(directory, `My project ${++projectCount}`);
    await run(directory, `hanse new '${project}' --template ${template} ${options.join(' ')}`);
    return project;
  }

  /** Runs a template's `start` or `test` command, after checking that the project's README shows it. */
  function runDocumented(template, kind, project, env) {
    const command = JSON.parse(readFileSync(join(prefix, 'share/hanse/kit/templates', template, 'template.json'), 'utf8'))[kind];
    const readme = readFileSync(join(project, 'README.md'), 'utf8');
    assert(readme.includes(command.split(' && ').at(-1)), `the README does not mention ${command}`);
    return run(project, command, env);
  }

  /** Starts a server, calls `body` with the groups of `ready` in its output, and stops it as Ctrl-C would. */
  async function withServer(cwd, command, ready, body, env) {
    // `timeout` passes the signal to the whole process group. It also stops the server if this test is killed.
    const args = ['--signal=INT', String(kTimeoutSeconds), 'sh', '-c', command];
    const child = spawn('timeout', args, { cwd, env: environment({ PORT: '0', ...env }), stdio: ['ignore', 'pipe', 'inherit'] });
    let output = '';
    let hasExited = false;
    child.stdout.on('data', chunk => { output += chunk; });
    child.once('close', () => { hasExited = true; });
    try {
      await until(`${command} starts`, kTimeoutSeconds * 1000, () => hasExited || ready.test(output));
      assert(!hasExited, output);
      await body(...output.match(ready).slice(1));
    } finally {
      child.kill('SIGINT');
      await until(`${command} stops`, 30_000, () => hasExited);
    }
  }

  function write(cwd, name, content) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), content);
  }

  return { directory, attempt, run, generate, runDocumented, withServer, write };
}
