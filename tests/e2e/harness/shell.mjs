// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs commands from the manual as a reader would type them.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { hanse, option, until } from './chain.mjs';

export const kTimeoutMs = option('timeout-ms', 120_000);
const kInheritedVariable = /^(PATH|\w+SAN_OPTIONS|JAVA_HOME|CARGO_\w+|RUSTUP_\w+)$/;

export const linesOf = text => text.split('\n').map(line => line.trim().replace(/\s+/g, ' ')).filter(Boolean);

export function matches(output, expected) {
  const escape = line => line.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const toPattern = line => (line === '…' ? '(.*\n)*' : `${escape(line).replaceAll('…', '.*')}\n`);
  return new RegExp(`^${linesOf(expected).map(toPattern).join('')}$`).test(`${linesOf(output).join('\n')}\n`);
}

/** A shell in a temporary home directory. The working directory and exported variables carry over between scripts. */
export class Shell {
  directory = mkdtempSync(join(tmpdir(), 'hanse-manual-'));

  constructor(variables = {}) {
    this.variables = variables;
    mkdirSync(join(this.directory, 'build/release'), { recursive: true });
    symlinkSync(resolve(hanse), join(this.directory, 'build/release/hanse'));
    writeFileSync(join(this.directory, 'shell-state'), 'PATH=~/build/release:$PATH\n');
  }

  start(script) {
    const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => kInheritedVariable.test(name)));
    const env = { ...inherited, HOME: this.directory, TMPDIR: this.directory, LANG: 'C.UTF-8', ...this.variables };
    const lines = ['. ~/shell-state', script, '{ export -p; printf "cd %q" "$PWD"; } >~/shell-state.$$', 'mv ~/shell-state.$$ ~/shell-state'];
    const child = spawn('bash', ['-ec', lines.join('\n')], { cwd: this.directory, env, stdio: ['ignore', 'pipe', 'pipe'] });
    const job = { script, child, stdout: '', stderr: '', status: undefined };
    for (const stream of ['stdout', 'stderr']) {
      child[stream].setEncoding('utf8').on('data', text => { job[stream] += text; });
    }
    child.on('close', (code, signal) => { job.status = code ?? signal; });
    return job;
  }

  /** Waits for the job, checks its output and exit status, and returns the job. */
  async finish(job, expected = '…', statuses = [0]) {
    await until(`${job.script} exits`, kTimeoutMs, () => job.status !== undefined);
    if (process.argv.includes('--verbose')) console.log(`$ ${job.script}\n${job.stdout}${job.stderr}`);
    assert(statuses.includes(job.status), `${job.script}\nexited with ${job.status}:\n${job.stderr}${job.stdout}`);
    assert(matches(job.stdout, expected), `${job.script}\nprinted:\n${job.stdout}but the page shows:\n${expected}`);
    return job;
  }

  remove() { rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 }); }
}
