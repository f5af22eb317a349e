// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The archives that each release must record. NAME stands for the file NAME.tar.xz in the release's directory.
import { readFileSync } from 'node:fs';

// Each of these is a module in workspaces/.
export const workspaceNames = ['tools', 'operations', 'safeguards', 'tikv', 'deployment', 'nodes', 'consortium', 'fabric', 'fisco2'];
// The slowest come first. deployments.mjs describes groups, sites and access.
export const archiveNames = ['chain', 'groups', 'sites', 'access', ...workspaceNames];

// These releases omit their chains. They use that of 0.3.0-rc1 for their surface and to run alongside the current build.
const kBorrowers = ['0.3.0', '0.3.1', '0.4.0-rc1', '0.4.0-rc2', '0.4.0-rc3'];
export const chainReleaseOf = release => kBorrowers.includes(release) ? '0.3.0-rc1' : release;

// Returns whether omitted.txt excuses an archive, or with the name `surface` the file surface.txt.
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
