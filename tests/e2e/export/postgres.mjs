// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A private PostgreSQL cluster on loopback, read with psql. Each destination is a schema.
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../harness/chain.mjs';
import { ServerProcess, createCredentials, findPrefix, readTable, run, sinkLines } from './sql-server.mjs';

const kBin = 'lib/postgresql/15/bin';
const kNobody = 65534;
const kAccessRules = `hostssl all certified 127.0.0.1/32 scram-sha-256 clientcert=verify-ca
host all all 127.0.0.1/32 scram-sha-256
`;

function asHex(column, type) {
  return `'0x76' || encode(${type === 'bytes' ? column : `convert_to(${column}::text, 'UTF8')`}, 'hex')`;
}

// Returns a function that gives setpriv's arguments for a server program. PostgreSQL does not run as root, and the user
// who runs it instead may be unable to read the checkout.
async function serverCommands(prefix, directory) {
  if (process.getuid() !== 0) return name => [join(prefix, kBin, name)];
  const readable = prefix === '/usr' ? prefix : join(directory, 'usr');
  const copy = { recursive: true, filter: path => !/\/(bitcode|man)$/.test(path) };
  if (readable !== prefix) {
    for (const part of ['lib/postgresql', 'share/postgresql']) cpSync(join(prefix, part), join(readable, part), copy);
  }
  await run(['chown', '-R', `${kNobody}:${kNobody}`, directory]);
  return name => [`--reuid=${kNobody}`, `--regid=${kNobody}`, '--clear-groups', join(readable, kBin, name)];
}

export async function start(directory) {
  const prefix = findPrefix(`${kBin}/postgres`, `${kBin}/psql`);
  const { password, passwordFile, certificate, key } = await createCredentials(directory);
  const command = await serverCommands(prefix, directory);
  const data = join(directory, 'data');
  await run(['setpriv', ...command('initdb'), '-D', data, '-U', 'hanse', `--pwfile=${passwordFile}`, '--no-sync',
    '--auth=scram-sha-256', '--encoding=UTF8', '--locale=C'], { TZ: 'Asia/Shanghai' });
  writeFileSync(join(data, 'pg_hba.conf'), kAccessRules);

  const port = await freePorts(25400, 1);
  const address = `127.0.0.1:${port}/postgres?sslmode=disable`;
  const psql = [join(prefix, kBin, 'psql'), '-XAtqw', '-F', '\t', `postgresql://hanse@${address}`];
  const query = (id, sql) => run([...psql, '-c', sql], { PGPASSWORD: password, PGTZ: 'UTC', PGOPTIONS: `-c search_path="${id}"` });
  const settings = [`--port=${port}`, '--listen_addresses=127.0.0.1', '--unix_socket_directories=', '--jit=off',
    '--dynamic_shared_memory_type=mmap', '--ssl=on', `--ssl_cert_file=${certificate}`, `--ssl_key_file=${key}`,
    `--ssl_ca_file=${certificate}`];
  const argv = [...command('postgres'), '-D', data, ...settings];
  const server = new ServerProcess(directory, argv, 'SIGQUIT', () => query('public', 'SELECT 1'));
  await server.start();

  const login = { host: '127.0.0.1', port, user: 'hanse', password_file: passwordFile };
  return {
    name: 'postgres',
    url: `postgresql://hanse:${encodeURIComponent(password)}@${address}`,
    query,
    sink: async id => sinkLines({ type: 'postgresql', ...login, database: 'postgres', schema: id }),
    rows: (id, table) => readTable(table, sql => query(id, sql), asHex),
    kill: () => server.kill(),
    restart: () => server.start(),
    stop: () => server.stop(),
  };
}
