// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node and the processes of its site, as an operator sees them: directories, pid files and the metrics port.
import { existsSync, readFileSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { rpc, until } from '../harness/chain.mjs';

export class Process {
  constructor(dir, host = '127.0.0.1') { Object.assign(this, { dir, host }); }
  get configFile() { return join(this.dir, 'config.ini'); }
  get hasChannel() { return existsSync(join(this.dir, 'fabric.ini')); }
  setting(key) { return readFileSync(this.configFile, 'utf8').match(new RegExp(`^${key} = (.+)$`, 'm'))?.[1]; }
  // Undefined unless the process runs. The command line guards against a pid that another program has reused.
  get pid() {
    try {
      const pid = Number(readFileSync(join(this.dir, 'node.pid'), 'utf8'));
      return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(this.dir) ? pid : undefined;
    } catch {
      return undefined;
    }
  }
  async stop(signal = 'SIGTERM') {
    const { pid } = this;
    if (!pid) return;
    process.kill(pid, signal);
    const hasExited = () => !existsSync(`/proc/${pid}`) || /State:\sZ[^]*Threads:\s1\n/.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
    await until(`${this.dir} exits`, 60_000, hasExited);
  }
  async page(path) {
    const reply = await fetch(`http://${this.host}:${this.setting('console_port')}/${path}`, { signal: AbortSignal.timeout(5000) });
    return { ok: reply.ok, text: await reply.text() };
  }
  // Whether the process runs its groups with the node key, as a primary or without a standby.
  async leads() {
    const { text } = await this.page('metrics').catch(() => ({ text: '' }));
    return /^hanse_block_number/m.test(text) && !/^hanse_failover_primary\S* 0$/m.test(text);
  }
  get usesRocksDb() { return this.setting('engine') !== 'tikv'; }
  storeOf(group) { return join(this.dir, 'groups', group.id, this.usesRocksDb ? 'data' : 'journal'); }
  deleteStore(group) { rmSync(this.storeOf(group), { recursive: true }); }
  // Deletes the store and declares it lost, as docs/operate/runbooks/recovery.md#lost-disk, says.
  loseStore(group) {
    this.deleteStore(group);
    renameSync(`${this.storeOf(group)}.initialised`, `${this.storeOf(group)}.lost`);
  }
}

export class Node extends Process {
  // `owner` is { name, dir, caDir }: the organisation or chain whose directory contains the node. An owner with its own
  // machine also has a `host`, and the `command` that runs hanse there.
  constructor(owner, name) {
    super(join(owner.dir, name), owner.host);
    Object.assign(this, { owner, name });
  }
  services(role) {
    return readdirSync(this.dir).filter(name => new RegExp(`^(${role})\\d+$`).test(name)).map(name => new Process(join(this.dir, name), this.host));
  }
  get standby() { return this.services('standby')[0]; }
  get processes() { return [this, ...this.services('standby|rpc|gateway|executor')]; }
  get isSite() { return this.services('rpc').length > 0; }
  get isEncrypted() { return existsSync(join(this.dir, 'encryption.ini')); }
  get nativePorts() { return (this.isSite ? this.services('rpc') : [this]).map(one => Number(one.setting('native_port'))); }
  // The lines of [source] with which an exporter reaches each native port.
  get exportSources() { return this.nativePorts.map(port => `url = http://127.0.0.1:${port}`); }
  async primary() { return await this.standby?.leads() ? this.standby : this; }
  async consolePage(path) { return (await this.primary()).page(path); }
  call(method, group, ...params) { return rpc(`http://127.0.0.1:${this.nativePorts[0]}`, method, group.id, '', ...params); }
  // A node that `hanse node add` created has a different key in each group.
  async idIn(group) { return JSON.parse(await this.call('getSyncStatus', group)).nodeID; }
}
