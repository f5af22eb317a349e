// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The file system of a bare host: a minimal Debian 12, which debootstrap creates once and all hosts share read-only,
// and a thin layer per host with its name, users and keys.
import { execFileSync, spawnSync } from 'node:child_process';
import { chownSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { randomBytes } from 'node:crypto';

const cache = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'hanse-hosts');
export const image = join(cache, 'bookworm');

const kPackages = 'systemd-sysv,dbus,libpam-systemd,openssh-server,sudo';
const kUserIds = { admin: 1000, plain: 1001 };
// These units only cost boot time or start maintenance in the middle of a test.
const kMaskedUnits = ['console-getty.service', 'getty-static.service', 'e2scrub_reap.service', 'ldconfig.service',
  'systemd-journal-catalog-update.service', 'apt-daily.timer', 'apt-daily-upgrade.timer', 'dpkg-db-backup.timer',
  'e2scrub_all.timer', 'fstrim.timer'];

// Creates the shared image unless it is cached. Concurrent callers wait for each other. Returns the reason if
// Debian's mirror is unreachable, and throws if debootstrap fails in any other way.
export function ensureImage() {
  if (existsSync(image)) return undefined;
  console.log(`creating a minimal Debian 12 in ${image}; this takes a minute or two, once`);
  mkdirSync(cache, { recursive: true });
  const script = `test -e "$0" && exit
    rm -rf --one-file-system "$0.part"
    debootstrap --variant=minbase --include=${kPackages} bookworm "$0.part"
    rm "$0.part"/var/cache/apt/archives/*.deb
    mv "$0.part" "$0"`;
  const { status, stdout, stderr } = spawnSync('flock', [cache, 'unshare', '--mount', 'sh', '-ec', script, image], { encoding: 'utf8' });
  if (/Failed getting release file/.test(stdout + stderr)) return "debootstrap cannot reach Debian's mirror";
  if (status !== 0) throw new Error(`debootstrap failed:\n${stdout.slice(-1000)}${stderr}`);
  return undefined;
}

/**
 * Writes an Ed25519 key pair for ssh to `file` and `file`.pub, and returns the public key.
 * @param {string} file
 */
export function generateSshKey(file) {
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', '', '-f', file]);
  return readFileSync(`${file}.pub`, 'utf8').trim();
}

/**
 * Writes the files that distinguish one host from the shared image, and returns the host's public ssh key.
 * @param {string} layer
 * @param {{ name: string, hostsFile: string, clientKey: string, linger: boolean }} settings
 */
export function writeLayer(layer, { name, hostsFile, clientKey, linger }) {
  const write = (path, text, mode = 0o644) => {
    mkdirSync(dirname(join(layer, path)), { recursive: true });
    writeFileSync(join(layer, path), text, { mode });
  };
  const users = Object.entries(kUserIds);
  const addUsers = (path, line, mode) => write(path, readFileSync(join(image, path), 'utf8') + users.map(line).join(''), mode);
  addUsers('etc/passwd', ([user, id]) => `${user}:x:${id}:${id}::/home/${user}:/bin/bash\n`);
  addUsers('etc/group', ([user, id]) => `${user}:x:${id}:\n`);
  addUsers('etc/shadow', ([user]) => `${user}:*:19000:0:99999:7:::\n`, 0o600);
  for (const [user, id] of users) {
    mkdirSync(join(layer, 'home', user), { recursive: true });
    chownSync(join(layer, 'home', user), id, id);
  }
  write('etc/sudoers.d/admin', 'admin ALL=(ALL:ALL) NOPASSWD: ALL\n', 0o440);
  if (linger) write('var/lib/systemd/linger/plain', '');

  write('etc/hostname', `${name}\n`);
  write('etc/hosts', `127.0.0.1 localhost\n${hostsFile}`);
  write('etc/resolv.conf', '');
  write('etc/machine-id', `${randomBytes(16).toString('hex')}\n`);
  mkdirSync(join(layer, 'etc/systemd/system'), { recursive: true });
  for (const unit of kMaskedUnits) symlinkSync('/dev/null', join(layer, 'etc/systemd/system', unit));

  write('etc/ssh/operator.pub', `${clientKey}\n`);
  write('etc/ssh/sshd_config.d/test.conf', 'HostKey /etc/ssh/host_key\nAuthorizedKeysFile /etc/ssh/operator.pub\n');
  return generateSshKey(join(layer, 'etc/ssh/host_key'));
}
