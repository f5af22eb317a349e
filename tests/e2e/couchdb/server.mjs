// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A CouchDB on loopback, used the way a Fabric peer uses it. It runs without Erlang distribution, so no epmd is started.
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, root } from '../harness/chain.mjs';
import { Server } from '../harness/site/servers.mjs';

const kHome = join(process.env.COUCHDB_PREFIX ?? join(root, 'build/tools/couchdb'), 'lib/couchdb');
const kErlangFlags = '-start_epmd false +S 1 +sbwt none +sbwtdcpu none +sbwtdio none +Bd -noinput\n';

export const isInstalled = () => existsSync(join(kHome, 'bin/couchdb'));

// Fabric passes documents and queries through Go maps, which sorts the members of every object.
function sortedJson(value) {
  if (Array.isArray(value)) return `[${value.map(sortedJson)}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const names = Object.keys(value).filter(name => value[name] !== undefined).sort();
  return `{${names.map(name => `${JSON.stringify(name)}:${sortedJson(value[name])}`)}}`;
}

export class CouchDb {
  #password = randomUUID();
  #revisions = new Map();

  async start(folder) {
    const port = await freePorts(15984, 1), settings = join(folder, 'local.ini'), flags = join(folder, 'vm.args');
    this.address = `127.0.0.1:${port}`;
    mkdirSync(folder, { recursive: true });
    writeFileSync(flags, kErlangFlags);
    // With the default compression, conda-forge's build cannot read back a repetitive document.
    writeFileSync(settings, ['[couchdb]', 'single_node = true', 'file_compression = none', `database_dir = ${folder}`, `view_index_dir = ${folder}`,
      '[cluster]', 'q = 1', '[smoosh]', `state_dir = ${folder}`, '[chttpd]', 'bind_address = 127.0.0.1', `port = ${port}`,
      '[log]', 'level = critical', '[admins]', `admin = ${this.#password}`, ''].join('\n'));
    const argv = ['env', `HOME=${folder}`, `COUCHDB_ARGS_FILE=${flags}`, `COUCHDB_INI_FILES=etc/default.ini ${settings}`, join(kHome, 'bin/couchdb')];
    this.server = await new Server(folder, this.address, argv, () => this.#require('GET', '_up')).start();
    return this;
  }

  // The keys of ledger.state.couchDBConfig in a Fabric peer's core.yaml.
  get peerSettings() {
    return { couchDBAddress: this.address, username: 'admin', password: this.#password, maxRetries: 3, maxRetriesOnStartup: 10, requestTimeout: '35s' };
  }

  stop() { return this.server.kill(); }

  async #request(method, path, body) {
    const headers = { 'Content-Type': 'application/json', Authorization: `Basic ${Buffer.from(`admin:${this.#password}`).toString('base64')}` };
    return (await fetch(`http://${this.address}/${path}`, { method, headers, body: body && sortedJson(body) })).json();
  }

  async #require(method, path, body) {
    const response = await this.#request(method, path, body), failed = [response].flat().find(one => one.error);
    if (failed) throw new Error(`CouchDB, ${method} ${path}: ${JSON.stringify(failed)}`);
    return response;
  }

  async create(database, indexes) {
    await this.#require('PUT', database);
    for (const index of indexes) await this.#require('POST', `${database}/_index`, index);
  }

  // `writes` are [key, value] pairs. An object is a document, a string is stored as an attachment, and null deletes.
  async write(database, writes) {
    const docs = writes.map(([key, value]) => {
      const content = typeof value === 'string' ? { _attachments: { valueBytes: { data: Buffer.from(value).toString('base64') } } } : value;
      return { ...(content ?? { _deleted: true }), _id: key, _rev: this.#revisions.get(`${database}/${key}`) };
    });
    for (const { id, rev } of await this.#require('POST', `${database}/_bulk_docs`, { docs })) this.#revisions.set(`${database}/${id}`, rev);
  }

  // Returns {docs, bookmark} or {error, reason}. Fabric replaces the query's limit, and always selects _id.
  find(database, query, limit, bookmark) {
    return this.#request('POST', `${database}/_find`, { ...query, fields: query.fields && [...query.fields, '_id'], limit, bookmark });
  }
}
