// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds files that other users can access, and plaintext that belongs to an encrypted node.
import { existsSync, lstatSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { kMarkers } from './steps.mjs';

// These directories are meant for other users.
const kShared = ['project', 'library', 'artifacts', 'monitoring'];
// Encrypted nodes, their backups and their archives are below encrypted/. CAs, organisations and services keep their own
// keys, and `hanse channel new` creates its organisations' keys next to the nodes.
const kKeysOfOthers = /\/(ca|sdk|clients|organizations|(rpc|gateway|executor)\d+)\/|^encrypted\/[^/]+\/(governor\.pem|recovery\.key)$/;

// A running node deletes files at any time.
function unlessDeleted(read) {
  try { return read(); } catch (error) { if (error.code !== 'ENOENT') throw error; }
  return undefined;
}

// Follows only the link to a host's data directory.
function* entriesBelow(parent) {
  for (const name of unlessDeleted(() => readdirSync(parent)) ?? []) {
    const path = join(parent, name), status = unlessDeleted(() => lstatSync(path));
    if (status && !status.isSymbolicLink()) yield { path, status };
    if (status?.isDirectory() || path === 'encrypted/host') yield* entriesBelow(path);
  }
}

function hasWrongMode(path, status) {
  const isChainOrOrganisation = status.isDirectory() && (path === 'encrypted' || existsSync(join(path, 'ca/ca.crt')));
  const isShared = isChainOrOrganisation || kShared.includes(path.split('/')[0]);
  return isShared ? (status.mode & 0o044) !== 0o044 : (status.mode & 0o077) !== 0;
}

function* findPlaintext(path) {
  const bytes = unlessDeleted(() => readFileSync(path)) ?? Buffer.alloc(0);
  if (kMarkers.some(hex => bytes.includes(hex) || bytes.includes(Buffer.from(hex, 'hex')))) yield `${path} shows a marker`;
  if (/BEGIN (EC )?PRIVATE KEY/.test(bytes.toString('latin1')) && !kKeysOfOthers.test(path)) yield `${path} shows a private key`;
  if (/\.(sst|blob)$/.test(path)) yield `${path} is a plain database file, whose compression may hide a marker`;
}

let versions = new Map();

// Checks the files below the working directory that have changed since the last call, and returns their paths too.
export function scanFiles() {
  const before = versions, exposures = [], changed = [];
  versions = new Map();
  for (const { path, status } of entriesBelow('.')) {
    versions.set(path, `${status.mode} ${status.isDirectory() ? '' : `${status.ctimeMs} ${status.size}`}`);
    if (before.get(path) === versions.get(path)) continue;
    changed.push(path);
    if (hasWrongMode(path, status)) exposures.push(`${path} has mode ${(status.mode & 0o777).toString(8)}`);
    if (status.isFile() && path.startsWith('encrypted/')) exposures.push(...findPlaintext(path));
  }
  return { exposures, changed: [...changed, ...before.keys().filter(path => !versions.has(path))] };
}

export function isInRunningNode(path) {
  const pid = unlessDeleted(() => readFileSync(join(dirname(path), 'node.pid'), 'utf8').trim());
  if (path.startsWith('encrypted/host/') || (pid && existsSync(`/proc/${pid}`))) return true;
  return path.includes('/') && isInRunningNode(dirname(path));
}
