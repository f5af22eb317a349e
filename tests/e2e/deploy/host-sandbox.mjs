// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the calling script again in namespaces of its own. The process that stays outside then removes the temporary
// directory and the cgroups; if that process is killed too, the next run removes them.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, readlinkSync, rmSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { namespacesProblem, rerunInNamespaces } from '../harness/namespaces.mjs';
import { skipScript } from '../harness/runner.mjs';
import { ensureImage } from './host-image.mjs';

const kPrograms = ['debootstrap', 'systemd-nspawn', 'ssh', 'ssh-keygen', 'ip', 'mkfs.ext4', 'nsenter', 'setpriv', 'perl'];
const kCgroupVariable = 'HANSE_HOSTS_CGROUP';

const cgroupMount = () => ['/sys/fs/cgroup', '/sys/fs/cgroup/unified'].find(path => existsSync(join(path, 'cgroup.procs')));

// The cgroup below which this run's hosts live. Valid after enterSandbox().
export const sandboxCgroup = () => join('/sys/fs/cgroup', process.env[kCgroupVariable]);

function whyUnavailable() {
  if (process.getuid() !== 0) return 'booting hosts needs root';
  const missing = kPrograms.filter(name => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0);
  if (missing.length > 0) return `${missing.join(', ')} not found; run ./dev setup accept deploy`;
  if (!cgroupMount()) return 'cgroup v2 is not mounted';
  if (!existsSync('/dev/loop-control')) return 'loop devices are not available';
}

/**
 * Waits until the processes of a cgroup have ended, then removes it with its descendants.
 * @param {string} path
 */
export async function removeCgroup(path) {
  if (!existsSync(path)) return;
  const deadline = Date.now() + 30_000;
  while (readFileSync(join(path, 'cgroup.events'), 'utf8').includes('populated 1') && Date.now() < deadline) await sleep(20);
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    if (entry.isDirectory()) await removeCgroup(join(path, entry.name));
  }
  rmdirSync(path);
}

async function removeRun(parentCgroup, name) {
  await removeCgroup(join(parentCgroup, name));
  rmSync(join(tmpdir(), name), { recursive: true, force: true, maxRetries: 5 });
}

async function removeAbandonedRuns(parentCgroup, prefix) {
  for (const name of readdirSync(parentCgroup).filter(entry => entry.startsWith(prefix))) {
    if (existsSync(`/proc/${name.slice(prefix.length)}`)) continue;
    await removeRun(parentCgroup, name).catch(() => {}); // Another run may be removing it too.
  }
}

async function runInside() {
  const ownCgroup = readFileSync('/proc/self/cgroup', 'utf8').match(/^0::(.*)$/m)[1];
  const parentCgroup = join(cgroupMount(), ownCgroup);
  // A pid identifies a process only within its PID namespace.
  const prefix = `hanse-hosts-${readlinkSync('/proc/self/ns/pid').slice(-5, -1)}-`;
  const name = `${prefix}${process.pid}`;
  await removeAbandonedRuns(parentCgroup, prefix);
  try {
    mkdirSync(join(parentCgroup, name));
  } catch (error) {
    await skipScript(`cannot create a cgroup: ${error.message}`);
  }
  mkdirSync(join(tmpdir(), name), { mode: 0o700 });
  const env = { [kCgroupVariable]: join(ownCgroup, name), TMPDIR: join(tmpdir(), name) };
  const status = await rerunInNamespaces({}, env);
  await removeRun(parentCgroup, name);
  return status;
}

// Returns only inside the namespaces, where TMPDIR is a private directory. Await it before anything else, because
// whatever precedes it runs twice. Ends the script as skipped if this machine cannot boot hosts.
export async function enterSandbox() {
  if (!process.env[kCgroupVariable]) {
    const reason = namespacesProblem() || whyUnavailable() || ensureImage();
    if (reason) await skipScript(reason);
    process.exit(await runInside());
  }
  if (existsSync('/run/netns/operator')) return;
  process.umask(0o022);
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', '/run']);
  // With only cgroup v2 in sight, the hosts leave the machine's v1 controllers alone.
  if (cgroupMount() !== '/sys/fs/cgroup') execFileSync('mount', ['--bind', cgroupMount(), '/sys/fs/cgroup']);
  execFileSync('ip', ['netns', 'attach', 'operator', String(process.pid)]);
}
