// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs run.mjs in its own mount, network and PID namespaces. A workspace therefore always has the same path and the same
// ports, so its files are opened exactly as the release wrote them, and no process outlives the run.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inNamespaces, namespacesProblem } from '../../e2e/harness/namespaces.mjs';

// An empty temporary directory is mounted here. The archives contain this path.
export const kMountPoint = '/var/local';

const userFlags = ['--user', '--map-root-user'];
const mounting = directory => ['sh', '-c', `mount --bind "$0" ${kMountPoint} && TMPDIR=${kMountPoint} exec "$@"`, directory];

// Returns why this machine cannot create the namespaces, or '' if it can.
export const sandboxProblem = () => namespacesProblem({ userFlags, probe: [...mounting(tmpdir()), 'true'] });

// Calls `execute(program, args)` with the command that runs `run.mjs ARGS`, and removes the workspace afterwards.
export async function inSandbox(args, execute) {
  const directory = mkdtempSync(join(tmpdir(), 'hanse-workspace-'));
  const script = fileURLToPath(new URL('run.mjs', import.meta.url));
  try {
    return await execute(...inNamespaces([...mounting(directory), process.execPath, script, ...args], { userFlags }));
  } finally {
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
