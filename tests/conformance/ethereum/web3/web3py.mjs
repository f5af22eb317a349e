// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs web3py.py in an environment of its own, made once for each requirements.txt.
import { copyFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { folder, here, program } from './programs.mjs';

async function python() {
  const venv = join(folder, 'venv'),
    wanted = join(here, 'requirements.txt'),
    installed = join(venv, 'requirements.txt');
  if (!existsSync(installed) || readFileSync(installed, 'utf8') !== readFileSync(wanted, 'utf8')) {
    rmSync(venv, { recursive: true, force: true });
    for (const [command, ...args] of [
      ['python3', '-m', 'venv', venv],
      [join(venv, 'bin/pip'), 'install', '--quiet', '--disable-pip-version-check', '-r', wanted],
    ]) {
      const { code, err } = await program(command, args, { ms: 600_000 });
      if (code !== 0) throw new Error(`${command} ${args.join(' ')}: ${err}`);
    }
    copyFileSync(wanted, installed);
  }
  return join(venv, 'bin/python');
}

export const sources = ['Probe.sol', 'Token.sol'];

export async function run(check, { url, contractsFile }) {
  const { code, out, err } = await program(await python(), [join(here, 'web3py.py'), url, contractsFile]);
  for (const line of out.split('\n').filter(Boolean)) {
    const { fact, holds, saw } = JSON.parse(line);
    check.note(fact, holds, saw ?? undefined);
  }
  check.note('it ends well', code === 0, code === 0 ? undefined : err.split('\n').at(-1));
}
