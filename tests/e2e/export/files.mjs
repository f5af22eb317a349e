// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads exported Parquet and CSV files with DuckDB. There is no server to kill or restart.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert, root } from '../harness/chain.mjs';

const python = join(root, 'build/tools/export-python/bin/python');
const reader = join(root, 'tests/e2e/export/read_files.py');

async function startFiles(name, directory) {
  assert(existsSync(python), 'DuckDB is not installed; run ./dev setup test');
  const sink = async id => `type = ${name}\npath = ${join(directory, id)}`;
  async function rows(id, table) {
    const { stdout } = await promisify(execFile)(python, [reader, name, join(directory, id), table],
      { maxBuffer: Infinity });
    return JSON.parse(stdout);
  }
  const nothing = () => Promise.resolve();
  return { name, sink, rows, kill: nothing, restart: nothing, stop: nothing };
}

export const startParquet = directory => startFiles('parquet', directory);
export const startCsv = directory => startFiles('csv', directory);
