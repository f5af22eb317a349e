// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The servers that a Max site needs, on loopback: etcd, and a stand-in for TiKV (tests/tikv-double). They end with this program.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, openSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { freePorts, hanse, option, root, until } from '../chain.mjs';

export class Server {
  /** @type {string[]} */ words;
  /** @type {string} */ address;
  output;
  answers;

  constructor(folder, address, words, answers) {
    mkdirSync(folder, { recursive: true });
    Object.assign(this, { address, words, answers, output: openSync(`${folder}.log`, 'a') });
  }
  async start() {
    this.child = spawn('setpriv', ['--pdeathsig', 'KILL', ...this.words], { stdio: ['ignore', this.output, this.output], detached: true });
    this.exited = once(this.child, 'exit');
    this.child.unref();
    await until(`${this.words[0]} answers at ${this.address}`, 60_000, this.answers);
    return this;
  }
  kill() {
    this.child.ref();
    this.child.kill('SIGKILL');
    return this.exited;
  }
}

const unpackedEtcd = join(root, 'build/tools/usr/bin/etcd');
export const etcdProgram = existsSync(unpackedEtcd) ? unpackedEtcd : 'etcd';

export async function startEtcd(folder, flags = [], host = '127.0.0.1') {
  const port = await freePorts(22000, 2), [clients, peers] = [port, port + 1].map(one => `http://${host}:${one}`);
  return new Server(folder, `${host}:${port}`, [etcdProgram, '--data-dir', folder,
    '--listen-client-urls', clients, '--advertise-client-urls', clients, '--listen-peer-urls', peers,
    '--initial-advertise-peer-urls', peers, '--initial-cluster', `default=${peers}`, '--heartbeat-interval', '10', '--election-timeout', '100', ...flags],
  async () => (await fetch(`${clients}/health`, { signal: AbortSignal.timeout(2000) })).ok).start();
}

async function startTikv(folder, flags) {
  if (option('tikv', '')) return { address: option('tikv', '') };
  const port = await freePorts(17000, 2), address = `127.0.0.1:${port}`;
  const listens = async () => {
    const socket = connect(port, '127.0.0.1');
    return once(socket, 'connect').finally(() => socket.destroy());
  };
  return new Server(folder, address, [join(dirname(hanse), 'tikv-double'), '-pd', address, '-kv', `127.0.0.1:${port + 1}`, '-dir', folder, ...flags], listens).start();
}

// With `--tikv HOST:PORT` the ledgers go into that cluster, which is never killed.
export const startServers = async (folder, tikvFlags = []) =>
  ({ etcd: await startEtcd(join(folder, 'etcd')), tikv: await startTikv(join(folder, 'tikv'), tikvFlags) });
