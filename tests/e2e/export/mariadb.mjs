// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A private MariaDB or MySQL server on loopback, read with MariaDB's client. Each destination is a database.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../harness/chain.mjs';
import { ServerProcess, condaPrefix, createCredentials, findPrefix, readTable, run, sinkLines } from './sql-server.mjs';

const asHex = column => `concat(x'76', cast(${column} AS binary))`;

// These two initialise a data directory, and return the command that starts the server.
// Creates only the system tables. mariadb-install-db would also load help texts and the sys schema, which takes longer.
function prepareMariadb(prefix, paths) {
  const [program, args] = [join(prefix, 'sbin/mariadbd'), ['--no-defaults', `--basedir=${prefix}`, ...paths]];
  const tables = readFileSync(join(prefix, 'share/mysql/mysql_system_tables.sql'), 'utf8');
  execFileSync(program, [...args, '--bootstrap'], { input: `CREATE DATABASE mysql;\nUSE mysql;\n${tables}`, stdio: 'pipe' });
  return [program, ...args];
}

function prepareMysql(prefix, paths) {
  const [program, args] = [join(prefix, 'bin/mysqld'), ['--no-defaults', `--basedir=${prefix}`, ...paths]];
  execFileSync(program, [...args, '--initialize-insecure'], { stdio: 'pipe' });
  return [program, ...args, '--mysqlx=OFF'];
}

export async function start(directory) {
  const prefix = findPrefix('sbin/mariadbd', 'bin/mariadb');
  const { password, passwordFile, certificate, key } = await createCredentials(directory);
  const data = join(directory, 'data');
  mkdirSync(data);
  const paths = [`--datadir=${data}`, `--tmpdir=${directory}`, '--socket=socket', ...(process.getuid() === 0 ? ['--user=root'] : [])];
  const program = process.argv.includes('--mysql') ? prepareMysql(condaPrefix(), paths) : prepareMariadb(prefix, paths);
  const init = join(directory, 'init.sql');
  writeFileSync(init, `CREATE USER IF NOT EXISTS hanse IDENTIFIED BY '${password}';\nGRANT ALL ON *.* TO hanse WITH GRANT OPTION;\n`, { mode: 0o600 });

  const port = await freePorts(28700, 1);
  const client = [join(prefix, 'bin/mariadb'), '--no-defaults', '--host=127.0.0.1', `--port=${port}`, '--user=hanse',
    '--skip-ssl', '--batch', '--skip-column-names', '--binary-as-hex', '--default-character-set=utf8mb4',
    '--init-command=SET sql_mode = ANSI_QUOTES'];
  const query = (id, sql) => run([...client, '-e', sql, id], { MYSQL_PWD: password });
  const settings = [`--port=${port}`, '--bind-address=127.0.0.1', '--skip-name-resolve', '--local-infile=1', `--init-file=${init}`,
    '--default-time-zone=+08:00', `--ssl-cert=${certificate}`, `--ssl-key=${key}`, `--ssl-ca=${certificate}`];
  const server = new ServerProcess(directory, [...program, ...settings], 'SIGKILL', () => query('mysql', 'SELECT 1'));
  await server.start();

  const login = { host: '127.0.0.1', port, user: 'hanse', password_file: passwordFile };
  return {
    name: 'mariadb',
    query,
    async sink(id) {
      await query('mysql', `CREATE DATABASE IF NOT EXISTS "${id}"`);
      return sinkLines({ type: 'mysql', ...login, database: id });
    },
    rows: (id, table) => readTable(table, sql => query(id, sql), asHex),
    kill: () => server.kill(),
    restart: () => server.start(),
    stop: () => server.stop(),
  };
}
