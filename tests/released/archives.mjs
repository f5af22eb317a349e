// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The archives that each release must record. NAME stands for the file NAME.tar.xz in the release's directory.
import { readFileSync } from 'node:fs';

// Each of these is a module in workspaces/.
export const workspaceNames = ['tools', 'operations', 'deployment', 'nodes', 'consortium', 'fabric'];
// The slowest come first. deployments.mjs describes groups, sites and access.
export const archiveNames = ['chain', 'groups', 'sites', 'access', ...workspaceNames];

// Returns the names that omitted.txt does not excuse.
export function requiredArchives(release) {
  const lines = readFileSync(new URL('omitted.txt', import.meta.url), 'utf8').split('\n').map(line => line.split(' | '));
  const omitted = lines.filter(([commit]) => commit === release).flatMap(([, names]) => names.split(' '));
  return archiveNames.filter(name => !omitted.includes(name));
}

// Returns the names in an option's comma-separated value.
export function parseArchiveNames(list) {
  const names = list.split(','), unknown = names.filter(name => !archiveNames.includes(name));
  if (unknown.length > 0) throw new Error(`unknown archive ${unknown.join(', ')}; choose from ${archiveNames.join(', ')}`);
  return names;
}
