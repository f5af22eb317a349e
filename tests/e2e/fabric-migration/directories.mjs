// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Directory trees as values: {relative path: bytes}.
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export function readTree(directory) {
  const paths = readdirSync(directory, { recursive: true }).filter(path => statSync(join(directory, path)).isFile());
  return Object.fromEntries(paths.sort().map(path => [path, readFileSync(join(directory, path))]));
}

export function writeTree(directory, tree) {
  for (const [path, bytes] of Object.entries(tree)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), bytes, { mode: 0o600 });
  }
}

export const filterTree = (tree, pattern) => Object.fromEntries(Object.entries(tree).filter(([path]) => pattern.test(path)));
