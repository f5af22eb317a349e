// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TiKV clusters with three PD members and three stores on loopback: the mock, or real servers. Both have the same methods,
// and their processes end with this program.
import { spawn } from 'node:child_process';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { assert, freePorts, hanse, option, sleep, until } from '../chain.mjs';
import { Server } from './servers.mjs';
import { callServer, writeCertificates } from './tls.mjs';

const kMembers = [0, 1, 2];
export const keyspace = option('keyspace', '');
export const realPrograms = { pd: option('pd-server', process.env.HANSE_PD_SERVER ?? ''), tikv: option('tikv-server', process.env.HANSE_TIKV_SERVER ?? '') };

// Returns a key in the cluster, in hex. `key` is the start of a ledger key, and shorter than eight bytes.
export function clusterKey(prefix, ...key) {
  const head = Buffer.from(keyspace ? 'r\0\0\0' : '');   // The ID of the keyspace DEFAULT is 0.
  return Buffer.concat([head, Buffer.from(`${prefix}r`), Buffer.from(key)]).toString('hex');
}

export class MockCluster {
  address = '';
  /** @type {string[]} */ tlsFiles = [];   // The CA, and a client's certificate and key.
  child;
  lines;

  static async startWithTls(folder) {
    const cluster = await MockCluster.start(['-tls', folder]);
    cluster.tlsFiles = ['ca.pem', 'cert.pem', 'key.pem'].map(name => join(folder, name));
    return cluster;
  }
  static async start(flags = []) {
    const cluster = new MockCluster(), three = kMembers.map(() => '127.0.0.1:0').join();
    const version = keyspace ? ['-api-version', '2'] : [];
    cluster.child = spawn(join(dirname(hanse), 'tikv-double'), ['-while-stdin', '-pd', three, '-kv', three, '-region-rows', '1000000', ...version, ...flags],
      { stdio: ['pipe', 'pipe', 'inherit'] });
    cluster.lines = createInterface({ input: cluster.child.stdout })[Symbol.asyncIterator]();
    cluster.address = (await cluster.lines.next()).value.split(' ')[1];
    return cluster;
  }
  async command(line) {
    this.child.stdin.write(`${line}\n`);
    const { value } = await this.lines.next();
    assert(value?.startsWith('ok'), `tikv-double: ${line.slice(0, 40)}: ${value}`);
    return value.slice(3);
  }
  // `kind` is 'pd' or 'store', and `state` is 'down', 'hang' or 'up'.
  set(kind, index, state) { return this.command(`${kind} ${index} ${state}`); }
  lead(index) { return this.command(`pd ${index} lead`); }
  split(keys) { return this.command(`split ${keys.join(' ')}`); }
  moveRegions() { return this.command('move-leaders'); }
  async regionCount() { return Number(await this.command('count regions')); }
  async settle() {}
  kill() { this.child.kill('SIGKILL'); }
}

// Under API V2, PD knows keys in groups of eight bytes, each padded with zeros and followed by 255 minus the padding.
function regionKey(hex) {
  if (!keyspace) return hex;
  const groups = Array.from({ length: Math.floor(hex.length / 16) + 1 }, (_, i) => hex.slice(16 * i, 16 * i + 16));
  return groups.map(group => group.padEnd(16, '0') + (247 + group.length / 2).toString(16)).join('');
}

export class RealCluster {
  /** @type {{ pd: Server[], store: Server[] }} */ servers = { pd: [], store: [] };
  /** @type {Set<Server>} */ paused = new Set();

  constructor(folder, port, usesTls) {
    this.folder = folder;
    this.port = port;
    this.tlsFiles = usesTls ? writeCertificates(folder) : [];
    this.address = kMembers.map(i => `127.0.0.1:${port + i}`).join();
  }

  // `settings` are further lines for the stores' configuration file.
  static async start(folder, { settings = '', usesTls = false } = {}) {
    const cluster = new RealCluster(folder, await freePorts(17_000, 16), usesTls), url = offset => cluster.url(offset);
    const security = caKey => usesTls ? `[security]\n${caKey} = "${folder}/ca.crt"\ncert-path = "${folder}/server.crt"\nkey-path = "${folder}/server.key"\n` : '';
    writeFileSync(join(folder, 'pd.toml'), `[dashboard]\nenable-telemetry = false\n[schedule]\nmax-merge-region-size = 0\n${security('cacert-path')}`);
    // Without a capacity, a store reports the machine's disk, and nodes warn if that is mostly full.
    writeFileSync(join(folder, 'store.toml'), `[raftstore]\ncapacity = "8GB"\n[storage]\nreserve-space = "0"\nreserve-raft-space = "0"\n${keyspace ? 'api-version = 2\nenable-ttl = true\n' : ''}` +
      `[storage.block-cache]\ncapacity = "256MB"\n[rocksdb]\nmax-open-files = 1000\n[raftdb]\nmax-open-files = 1000\n${security('ca-path')}${settings}`);
    cluster.servers.pd = kMembers.map(i => new Server(join(folder, `pd${i}`), url(i), [realPrograms.pd, '--config', join(folder, 'pd.toml'),
      '--name', `pd${i}`, '--data-dir', join(folder, `pd${i}`), '--client-urls', url(i), '--peer-urls', url(3 + i),
      '--initial-cluster', kMembers.map(j => `pd${j}=${url(3 + j)}`).join()], async () => (await cluster.ask('leader', undefined, i)).name));
    await Promise.all(cluster.servers.pd.map(server => server.start()));
    while (cluster.servers.store.length < kMembers.length) await cluster.addStore();
    await cluster.settle();
    return cluster;
  }
  url(offset) { return `${this.tlsFiles.length > 0 ? 'https' : 'http'}://127.0.0.1:${this.port + offset}`; }
  async addStore() {
    const index = this.servers.store.length, data = join(this.folder, `store${index}`);
    const [address, status] = [6, 11].map(offset => `127.0.0.1:${this.port + offset + index}`);
    const server = new Server(data, address, [realPrograms.tikv, '--config', join(this.folder, 'store.toml'), '--data-dir', data,
      '--pd-endpoints', this.address, '--addr', address, '--status-addr', status],
    () => callServer(`${this.url(11 + index)}/status`, this.tlsFiles).then(() => true));
    this.servers.store.push(server);
    return server.start();
  }
  // Calls PD's HTTP API. A body makes it a POST.
  async ask(path, body, member = 0) {
    return JSON.parse(await callServer(`${this.url(member)}/pd/api/v1/${path}`, this.tlsFiles, body));
  }
  async set(kind, index, state) {
    const server = this.servers[kind][index];
    if (state === 'down') await server.kill();
    else if (state === 'hang') this.pause(server);
    else if (this.paused.delete(server)) server.child.kill('SIGCONT');
    else await server.start();
  }
  pause(server) {
    this.paused.add(server);
    server.child.kill('SIGSTOP');
  }
  lead(index) {
    return until(`pd${index} leads`, 120_000, async () => {
      if ((await this.ask('leader')).name === `pd${index}`) return true;
      await this.ask(`leader/transfer/pd${index}`, {});
      await sleep(2000);
    });
  }
  split(keys) {
    const boundaries = keys.map(key => regionKey(key).toUpperCase()).sort();
    return until('regions are split', 300_000, async () => {
      let isDone = true;
      for (const { id, start_key: start, end_key: end } of (await this.ask('regions')).regions) {
        const inside = boundaries.filter(key => start < key && (!end || key < end));
        if (inside.length === 0) continue;
        isDone = false;   // PD rejects the next request while the region has another operator.
        await this.ask('operators', { name: 'split-region', region_id: id, policy: 'usekey', keys: inside }).catch(() => {});
      }
      await sleep(1000);
      return isDone;
    });
  }
  // Adds a fourth store, and moves the leading replica of up to ten regions there.
  async moveRegions() {
    const { address } = await this.addStore();
    const { id } = (await this.ask('stores')).stores.find(({ store }) => store.address === address).store;
    await this.ask('stores/limit', { rate: 1000 });
    const busiest = (await this.ask('regions')).regions.sort((a, b) => b.written_keys - a.written_keys).slice(0, 10);
    await until('regions have moved to the new store', 300_000, async () => {
      const regions = await Promise.all(busiest.map(region => this.ask(`region/id/${region.id}`)));
      const left = regions.filter(region => !region.peers.some(peer => peer.store_id === id));
      for (const region of left)   // PD rejects this while it is already moving the region.
        await this.ask('operators', { name: 'transfer-peer', region_id: region.id, from_store_id: region.leader.store_id, to_store_id: id }).catch(() => {});
      await sleep(1000);
      return left.length === 0;
    });
  }
  async regionCount() { return (await this.ask('regions/count')).count; }
  // Waits until every region has three replicas that are up to date.
  settle() {
    return until('all regions are replicated', 300_000, async () => {
      await sleep(500);
      const { regions } = await this.ask('regions');
      return regions.length > 0 && regions.every(region => region.leader.store_id && region.peers.length === 3 && !region.pending_peers && !region.down_peers &&
        region.peers.every(peer => peer.role_name === 'Voter'));
    });
  }
  // Returns the size of the first store's table files.
  tableBytes() {
    const directory = join(this.folder, 'store0/db');
    return readdirSync(directory).filter(name => name.endsWith('.sst'))
      .reduce((sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0), 0);
  }
  kill() { for (const server of [...this.servers.pd, ...this.servers.store]) server.child?.kill('SIGKILL'); }
}
