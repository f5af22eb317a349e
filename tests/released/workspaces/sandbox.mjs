// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs run.mjs in its own mount, network and PID namespaces. A workspace therefore always has the same path and the same
// ports, so its files are opened exactly as the release wrote them, and no process outlives the run.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

// An empty temporary directory is mounted here. The archives contain this path.
export const kMountPoint = '/var/local';

// The shell stays as process 1, which reaps the daemons.
const kScript = `ip link set lo up && mount --bind "$0" ${kMountPoint} && TMPDIR=${kMountPoint} "$@"; exit $?`;
const unshareArgs = directory => [...process.getuid() === 0 ? [] : ['--user', '--map-root-user'],
  '--net', '--pid', '--mount-proc', '--kill-child', 'sh', '-c', kScript, directory];

// Returns why this machine cannot create the namespaces, or '' if it can.
export function sandboxProblem() {
  const { status, error, stderr } = spawnSync('unshare', [...unshareArgs(tmpdir()), 'true'], { encoding: 'utf8' });
  return status === 0 ? '' : `cannot create namespaces: ${error?.message ?? stderr}`;
}

// Calls `execute(program, args)` with the command that runs `run.mjs ARGS`, and removes the workspace afterwards.
export async function inSandbox(args, execute) {
  const directory = mkdtempSync(join(tmpdir(), 'hanse-workspace-'));
  const script = fileURLToPath(new URL('run.mjs', import.meta.url));
  try {
    return await execute('setpriv', ['--pdeathsig', 'KILL', 'unshare', ...unshareArgs(directory), process.execPath, script, ...args]);
  } finally {
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
