// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The npm packages of the tests. `./dev setup` and `./dev test` install them; the tests never do.
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Throws an error that names the command to run if the packages of `directory` are not installed.
 * @param {string} directory
 * @param {string} command The arguments of `./dev setup` that install them.
 */
export function requirePackages(directory, command = 'test --all') {
  if (existsSync(join(directory, 'node_modules'))) return;
  throw new Error(`the npm packages of ${directory} are not installed. Run: ./dev setup ${command}`);
}
