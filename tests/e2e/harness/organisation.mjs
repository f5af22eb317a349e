// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Organisations that do not share a machine: what each has, does and asks of its node, and what it sends the others.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { assert, get, hanse, until } from './chain.mjs';
import { Machine } from './machines.mjs';

const root = mkdtempSync(join(tmpdir(), 'hanse-organisations-'));
export const all = [];

// What one person does, on one machine, in one folder.
export class Organisation {
  /** @type {string} */ name;
  /** @type {string} */ dir;
  /** @type {Machine} */ machine;
  account;

  static async make(name) {
    const one = Object.assign(new Organisation(), { name, dir: join(root, name, 'organisation'), machine: await Machine.make(all.length) });
    all.push(one);
    mkdirSync(join(root, name));
    one.account = (await one.json('org', 'new', one.dir, '--name', name)).governors[0];
    const asked = await one.json('node', 'request', one.dir, '--host', one.machine.host, '--remote-clients', 'open');
    Object.assign(one, { request: asked.request, node: asked.groups[0].node_id });
    const config = join(one.dir, 'node0/config.ini'), listens = one.machine.holder ? '0.0.0.0' : one.machine.host;
    writeFileSync(config, readFileSync(config, 'utf8').replace('[rpc]\nlisten_host = 127.0.0.1', `[rpc]\nlisten_host = ${listens}`));
    return one;
  }
  get web3() { return `http://${this.machine.host}:8545`; }
  run(...args) { return this.machine.run(hanse, ...args); }
  async json(...args) { return JSON.parse(await this.run(...args, '-o', 'json')); }
  async status(node = 0) { return JSON.parse(await this.run('chain', 'status', this.dir, '-o', 'json').catch(({ stdout }) => stdout)).nodes[node]; }
  becomes(role, node = 0) { return until(`${this.name} is ${role}`, 60_000, async () => (await this.status(node)).role === role); }
  // A page of the node for its operator: status and text.
  async page(name) {
    const { status, text } = await get(`http://${this.machine.host}:8600/${name}`);
    return `${status} ${text}`;
  }
  // What somebody sent, in a folder of one's own.
  take(file) {
    const own = join(root, this.name, basename(file));
    writeFileSync(own, readFileSync(file));
    return own;
  }
  log() { return readFileSync(join(this.dir, 'node0/log/node.log'), 'utf8'); }
}

const filesIn = folder => readdirSync(folder, { recursive: true, withFileTypes: true })
  .filter(entry => entry.isFile() && !/\/(data|log)\b/.test(entry.parentPath)).map(entry => join(entry.parentPath, entry.name));

// No key of one is anywhere in the folders of the others.
export function nothingIsShared() {
  const texts = all.map(one => filesIn(join(root, one.name)).map(file => ({ file, text: readFileSync(file, 'latin1') })));
  for (const [i, one] of all.entries()) {
    const keys = texts[i].flatMap(({ text }) => [...text.matchAll(/BEGIN [A-Z ]*PRIVATE KEY-----\s+([^-]+)/g)].map(match => match[1].trim()));
    assert(new Set(keys).size >= 5, `${one.name} has ${keys.length} keys`);
    for (const { file, text } of texts.filter((_, k) => k !== i).flat())
      assert(!keys.some(key => text.includes(key)), `a key of ${one.name} is in ${file}`);
  }
}

function endAll() {
  for (const one of all) try { one.machine.runAndWait(hanse, 'chain', 'stop', one.dir); } catch { /* it never ran */ }
  for (const one of all) one.machine.end();
  rmSync(root, { recursive: true, force: true });
}
process.on('exit', endAll);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
