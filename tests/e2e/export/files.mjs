// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads exported Parquet and CSV files with DuckDB. There is no server to kill or restart.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { assert, root } from '../harness/chain.mjs';

const python = join(root, 'build/tools/export-python/bin/python');
const reader = join(root, 'tests/e2e/export/read_files.py');

async function startFiles(name, directory) {
  assert(existsSync(python), 'DuckDB is not installed; run ./dev setup test');
  const sink = async id => `type = ${name}\npath = ${join(directory, id)}`;
  // DuckDB takes longer to start than to read a table, so one process serves all requests, in order.
  const { stdin, stdout } = spawn(python, [reader], { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(stdout)[Symbol.asyncIterator]();
  async function rows(id, table) {
    stdin.write(`${JSON.stringify([name, join(directory, id), table])}\n`);
    const { done, value } = await lines.next();
    assert(!done, `${reader} has failed; its error is printed above`);
    return JSON.parse(value);
  }
  const nothing = () => Promise.resolve();
  return { name, sink, rows, kill: nothing, restart: nothing, stop: () => stdin.end() };
}

export const startParquet = directory => startFiles('parquet', directory);
export const startCsv = directory => startFiles('csv', directory);
