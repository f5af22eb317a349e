// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The SQLite sink, read with the sqlite3 shell. Each destination is a file, and there is no server to kill.
import { join } from 'node:path';
import { readTable, run, sinkLines } from './sql-server.mjs';

const kShell = ['sqlite3', '-init', '/dev/null', '-batch', '-tabs', '-cmd', '.timeout 30000'];
const asHex = column => `iif(${column} IS NULL, NULL, '0x76' || hex(${column}))`;

export async function start(directory) {
  const path = id => join(directory, `${id}.db`);
  const query = (id, sql) => run([...kShell, path(id), sql]);
  const doNothing = () => Promise.resolve();
  return {
    name: 'sqlite',
    directory,
    query,
    sink: async id => sinkLines({ type: 'sqlite', path: path(id) }),
    rows: (id, table) => readTable(table, sql => query(id, sql), asHex),
    kill: doNothing,
    restart: doNothing,
    stop: doNothing,
  };
}
