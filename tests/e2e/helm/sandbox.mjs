// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a container's command without a container engine. The process is PID 1 in namespaces of its own, runs as the
// image's user and sees a read-only root that contains this machine's /usr, the binary under test and its mounts.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync, chmodSync, mkdirSync, mkdtempSync, readFileSync, statSync, symlinkSync, writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { hanse, now, root, sleep } from '../harness/chain.mjs';

const containerfile = readFileSync(join(root, 'packaging/Containerfile'), 'utf8');
export const image = {
  /** @type {string[]} */
  entrypoint: JSON.parse(containerfile.match(/^ENTRYPOINT (.*)/m)?.[1] ?? ''),
  user: Number(containerfile.match(/^USER (\d+)/m)?.[1]),
};

/** @typedef {{source: string, target: string, readOnly?: boolean}} Mount */

const quote = (/** @type {string} */ text) => `'${text.replaceAll("'", "'\\''")}'`;

/**
 * Creates a root directory with the mount points, and returns the shell commands that mount everything.
 * @param {string} top
 * @param {Mount[]} mounts
 */
function prepareRoot(top, mounts) {
  chmodSync(top, 0o755);
  for (const name of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${name}`, join(top, name));
  for (const name of ['etc', 'proc', 'tmp']) mkdirSync(join(top, name));
  writeFileSync(join(top, 'etc/nsswitch.conf'), 'hosts: files\n');
  const commands = [`mount --bind -o ro ${quote(top)} ${quote(top)}`, `mount -t proc proc ${quote(`${top}/proc`)}`];
  for (const { source, target, readOnly } of mounts) {
    const point = join(top, target);
    mkdirSync(dirname(point), { recursive: true });
    if (statSync(source).isDirectory()) mkdirSync(point, { recursive: true });
    else writeFileSync(point, '');
    commands.push(`mount --bind ${readOnly ? '-o ro' : ''} ${quote(source)} ${quote(point)}`);
  }
  return commands;
}

export class Container {
  /** @type {number | undefined} */ exitCode;
  startedAt = new Date().toISOString();

  /**
   * @param {object} spec
   * @param {import('../harness/machines.mjs').Machine} spec.network
   * @param {string} spec.directory Where the container's root is created.
   * @param {string[]} spec.argv
   * @param {Mount[]} spec.mounts
   * @param {Record<string, string>} [spec.env]
   * @param {number} [spec.user]
   * @param {string} [spec.binary] The file that the container runs as `hanse`.
   */
  constructor({ network, directory, argv, mounts, env = {}, user = image.user, binary = hanse }) {
    const top = mkdtempSync(join(directory, 'root-'));
    this.logFile = `${top}.log`;
    writeFileSync(this.logFile, '');
    const commands = prepareRoot(top, [
      { source: '/usr', target: '/usr', readOnly: true },
      { source: binary, target: '/opt/bin/hanse', readOnly: true },
      ...['/dev/null', '/dev/urandom'].map(source => ({ source, target: source })),
      ...mounts,
    ]);
    const variables = Object.entries({ PATH: '/opt/bin:/usr/bin', ...env }).map(pair => pair.join('='));
    const script = [...commands, `exec chroot --userspec=${user}:${user} --groups= ${quote(top)} /usr/bin/env -i "$@"`];
    const [program, ...args] = [...network.enter, 'unshare', '--mount', '--pid', '--fork'];
    this.process = spawn(program, [...args, 'sh', '-ec', script.join('\n'), 'sh', ...variables, ...argv]);
    for (const stream of [this.process.stdout, this.process.stderr])
      stream.on('data', data => appendFileSync(this.logFile, data));
    /** @type {Promise<number>} */
    this.exited = once(this.process, 'close').then(([code]) => {
      this.exitCode = code ?? 137;
      return this.exitCode;
    });
  }

  get log() {
    return readFileSync(this.logFile, 'utf8');
  }

  /**
   * Sends SIGTERM, and SIGKILL after the grace period. Resolves to the exit code.
   * @param {number} graceMs
   */
  async stop(graceMs) {
    // PID 1 ignores SIGTERM while the mounts are being set up, so the signal is repeated.
    for (const deadline = now() + graceMs; this.exitCode === undefined;) {
      this.#signal(now() < deadline ? 'SIGTERM' : 'SIGKILL');
      await Promise.race([this.exited, sleep(1000)]);
    }
    return this.exitCode;
  }

  /** @param {NodeJS.Signals} signal */
  #signal(signal) {
    const { pid } = this.process;
    try {
      const child = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));
      if (child) process.kill(child, signal);
    } catch (error) {
      if (!['ENOENT', 'ESRCH'].includes(error.code)) throw error; // The process has just exited.
    }
  }
}
