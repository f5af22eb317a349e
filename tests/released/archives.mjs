// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The archives that each release must record. NAME stands for the file NAME.tar.xz in the release's directory.
import { readFileSync } from 'node:fs';

// Each of these is a module in workspaces/.
export const workspaceNames = ['tools', 'operations', 'safeguards', 'tikv', 'deployment', 'nodes', 'consortium', 'fabric', 'fisco2'];
// The slowest come first. deployments.mjs describes groups, sites and access.
export const archiveNames = ['chain', 'groups', 'sites', 'access', ...workspaceNames];

// Returns whether omitted.txt excuses an archive.
export function isOmitted(release, name) {
  const lines = readFileSync(new URL('omitted.txt', import.meta.url), 'utf8').split('\n').map(line => line.split(' | '));
  return lines.some(([version, names]) => version === release && names.split(' ').includes(name));
}

export const requiredArchives = release => archiveNames.filter(name => !isOmitted(release, name));

// Returns the names in an option's comma-separated value.
export function parseArchiveNames(list) {
  const names = list.split(','), unknown = names.filter(name => !archiveNames.includes(name));
  if (unknown.length > 0) throw new Error(`unknown archive ${unknown.join(', ')}; choose from ${archiveNames.join(', ')}`);
  return names;
}
