// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a test in its own network, mount and PID namespaces. It can then use fixed ports, no server is reachable from
// outside, and the kernel removes its processes, mounts and network devices however it ends.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';

/**
 * @typedef {object} Options
 * @property {boolean} [networkOnly] Creates no mount or PID namespace.
 * @property {string[]} [userFlags] The flags of `unshare` that create a user namespace. Without them, the test needs root.
 * @property {string[]} [probe] A command that must succeed in the namespaces. The default creates a bridge.
 */

const kInsideVariable = 'HANSE_TEST_NETWORK';
// The shell stays as process 1, where it reaps the daemons.
const kInit = ['bash', '-c', 'ip link set lo up && "$@"; exit $?', 'init'];

// True in a script that rerunInNamespaces() has started.
export const isInNamespaces = () => Boolean(process.env[kInsideVariable]);

/** @type {(command: string[], options: Options) => [string, string[]]} Returns the program and arguments to spawn. */
export function inNamespaces(command, { networkOnly, userFlags = [] }) {
  const user = process.getuid() === 0 ? [] : userFlags;
  const processes = networkOnly ? [] : ['--pid', '--mount-proc', '--kill-child'];
  return ['setpriv', ['--pdeathsig', 'KILL', 'unshare', ...user, '--net', ...processes, ...kInit, ...command]];
}

/** Returns the reason to skip the test, or '' if this machine can create the namespaces. @param {Options} options */
export function namespacesProblem(options = {}) {
  const probe = options.probe ?? ['ip', 'link', 'add', 'bridge0', 'type', 'bridge'];
  const { status, error, stderr } = spawnSync(...inNamespaces(probe, options), { encoding: 'utf8' });
  const fix = process.getuid() === 0 || options.userFlags ? '' : '; run the test as root';
  return status === 0 ? '' : `cannot create namespaces: ${error?.message ?? stderr.trim()}${fix}`;
}

/** Runs this script again in new namespaces, with `env` added. Resolves to its exit status. @param {Options} options */
export async function rerunInNamespaces(options, env = {}) {
  const [program, args] = inNamespaces([process.execPath, ...process.execArgv, ...process.argv.slice(1)], options);
  const child = spawn(program, args, { stdio: 'inherit', env: { ...process.env, ...env, [kInsideVariable]: '1' } });
  let interrupted;
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
    process.on(signal, () => {
      interrupted = 128 + constants.signals[signal];
      child.kill('SIGKILL');
    });
  }
  const [status] = await once(child, 'exit');
  return interrupted ?? status ?? 1;
}

/**
 * Continues the script in new namespaces, so whatever precedes the call runs twice. Resolves to '' inside them, or to
 * the reason why they cannot be created.
 * @param {Options} options
 */
export async function enterNamespaces(options = {}) {
  if (isInNamespaces()) return '';
  return namespacesProblem(options) || process.exit(await rerunInNamespaces(options));
}
