// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the drivers of the SQL sinks share: finding and running a server, its credentials, and decoding a table.
import { execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert, root, until } from '../harness/chain.mjs';

export async function run(argv, env = {}) {
  const [program, ...args] = argv;
  const options = { cwd: '/', env: { PATH: process.env.PATH, ...env }, maxBuffer: 2 ** 29 };
  return (await promisify(execFile)(program, args, options)).stdout;
}

// Returns the directory that has all the programs: the one that tools/setup unpacked, or /usr.
export function findPrefix(...programs) {
  const prefix = [join(root, 'build/tools/usr'), '/usr'].find(path => programs.every(one => existsSync(join(path, one))));
  assert(prefix, `${programs[0]} is not installed. Run: ./dev setup accept export`);
  return prefix;
}

// Returns the directory with conda-forge's MySQL and librdkafka.
export function condaPrefix() {
  const prefix = join(root, 'build/tools/export-servers');
  assert(existsSync(join(prefix, 'bin/mysqld')), 'MySQL and librdkafka are missing. Install micromamba, then run: ./dev setup accept export');
  return prefix;
}

export async function createCredentials(directory) {
  mkdirSync(directory, { recursive: true });
  const [passwordFile, certificate, key] = ['password', 'server.crt', 'server.key'].map(name => join(directory, name));
  const password = `secret ${randomUUID()}`;
  writeFileSync(passwordFile, `${password}\n`, { mode: 0o600 });
  await run(['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes',
    '-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost', '-keyout', key, '-out', certificate]);
  return { password, passwordFile, certificate, key };
}

export function sinkLines(keys) {
  return Object.entries(keys).map(([key, value]) => `${key} = ${value}\n`).join('');
}

// A server that ends with this process. `argv` are the arguments of setpriv, and `probe` throws until the server is up.
export class ServerProcess {
  constructor(directory, argv, stopSignal, probe) {
    this.log = join(directory, 'server.log');
    this.argv = ['--pdeathsig', stopSignal, ...argv];
    this.stopSignal = stopSignal;
    this.probe = probe;
  }

  get isRunning() { return this.child?.exitCode === null && this.child.signalCode === null; }

  // PostgreSQL exits at start-up while a backend of its killed predecessor is still alive, so this starts it again.
  async start() {
    try {
      await until('the database server starts', 120_000, async () => {
        if (!this.isRunning) this.#spawn();
        await this.probe();
        return true;
      });
    } catch (cause) {
      throw new Error(`${cause.message}\n${readFileSync(this.log, 'utf8').slice(-2000)}`, { cause });
    }
  }

  // Also kills the server's child processes, which would otherwise finish their transactions.
  async kill() {
    if (!this.isRunning) return;
    this.child.kill('SIGSTOP');
    const children = await run(['pgrep', '-P', String(this.child.pid)]).catch(() => '');
    for (const pid of children.match(/\d+/g) ?? []) process.kill(Number(pid), 'SIGKILL');
    await this.stop('SIGKILL');
  }

  async stop(signal = this.stopSignal) {
    if (!this.isRunning) return;
    this.child.ref();
    this.child.kill(signal);
    await once(this.child, 'exit');
  }

  #spawn() {
    const log = openSync(this.log, 'a');
    this.child = spawn('setpriv', this.argv, { cwd: '/', stdio: ['ignore', log, log], detached: true });
    this.child.unref();
    closeSync(log);
  }
}

function decodeField(field, type) {
  if (!field.startsWith('0x76')) return null;
  const hex = field.slice(4).toLowerCase();
  if (type === 'bytes') return `0x${hex}`;
  const text = Buffer.from(hex, 'hex').toString();
  if (type === 'boolean') return { 0: 'false', 1: 'true' }[text] ?? text;
  return type === 'timestamp' ? new Date(text.replace(' ', 'T').replace(/(Z|\+00)?$/, 'Z')).toISOString() : text;
}

// Reads a table in key order. `query` returns tab-separated lines. `asHex(column, type)` returns an expression that
// prints 0x76 and then the value's bytes in hex. The extra byte tells an empty value from null in every client.
export async function readTable(table, query, asHex) {
  const definition = await query(`SELECT definition FROM _hanse_tables WHERE name = '${table}'`);
  assert(definition, `the table ${table} does not exist`);
  const [, columnList, key] = definition.match(/\((.*)\) key\((.*)\)/);
  const columns = columnList.split(', ').map(column => column.split(' '));
  const fields = columns.map(([name, type]) => asHex(`"${name}"`, type));
  const output = await query(`SELECT ${fields.join(', ')} FROM "${table}" ORDER BY ${key.replace(/\w+/g, '"$&"')}`);
  const decode = (field, i) => [columns[i][0], decodeField(field, columns[i][1])];
  return output.split('\n').filter(Boolean).map(line => Object.fromEntries(line.split('\t').map(decode)));
}
