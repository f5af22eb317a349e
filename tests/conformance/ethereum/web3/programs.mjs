// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tools that are programs of their own: started, bounded in time, their output read.
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root } from '../../../e2e/harness/chain.mjs';

export const here = fileURLToPath(new URL('.', import.meta.url));
export const folder = join(root, 'build/web3'); // what the run makes: environments, caches, artifacts
mkdirSync(folder, { recursive: true });

export function program(command, args, { cwd = folder, env = {}, ms = 120_000, input = '' } = {}) {
  return new Promise((done, failed) => {
    const child = spawn(command, args, { cwd, env: { ...process.env, ...env }, timeout: ms }),
      out = [],
      err = [];
    child.stdout.on('data', part => out.push(part));
    child.stderr.on('data', part => err.push(part));
    child
      .on('error', failed)
      .on('close', code =>
        done({ code, out: Buffer.concat(out).toString().trim(), err: Buffer.concat(err).toString().trim() }),
      );
    child.stdin.on('error', () => {}).end(input);
  });
}

// forge, cast and anvil themselves: the scripts that npm puts before them answer 0 when they fail.
export const foundryPath = name =>
  ['amd64', 'arm64']
    .map(cpu => join(here, `node_modules/@foundry-rs/${name}-linux-${cpu}/bin/${name}`))
    .find(existsSync);
export const foundry = (name, args, options) =>
  program(foundryPath(name), args, {
    cwd: here,
    ...options,
    env: { NO_COLOR: '1', FOUNDRY_DISABLE_NIGHTLY_WARNING: '1', ...options?.env },
  });
