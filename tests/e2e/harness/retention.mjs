// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sets [archive] in a config.ini, and reads the archivers' metrics.
import { readFileSync, writeFileSync } from 'node:fs';

// Replaces the section with these keys, or removes it.
export function setArchive(configFile, keys = {}) {
  const rest = readFileSync(configFile, 'utf8').replace(/^\[archive\]\n(?:(?!\[).*\n)*/m, '');
  const lines = Object.entries(keys).map(([key, value]) => `${key} = ${value}\n`).join('');
  writeFileSync(configFile, lines ? `${rest}[archive]\n${lines}` : rest);
}

// Returns the values of hanse_archive_NAME for the ledgers whose role matches.
export const archiveMetric = (metrics, name, role = '\\w+') =>
  [...metrics.matchAll(new RegExp(`^hanse_archive_${name}\\{.*role="(?:${role})"\\} (\\S+)$`, 'gm'))].map(match => Number(match[1]));
