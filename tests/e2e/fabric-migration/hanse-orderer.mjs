// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Hanse orderer that `hanse migrate init` creates from the orderer.yaml of a Fabric orderer, whose keys and ports it takes over.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Chain, noteStarted, until } from '../harness/chain.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { expectStatus, runHanse } from './hanse-peer.mjs';
import { reservePorts } from './ports.mjs';

export class HanseOrderer {
  isRunning = false;
  #wasStarted = false;

  // `fabric` is the FabricOrderer to replace.
  static async create(fabric) {
    const node = new HanseOrderer(fabric, await reservePorts());
    const ports = Object.entries(node.chain.ports).flatMap(([name, port]) => [`--${name}-port`, String(port)]);
    node.initReport = expectStatus(0, await runHanse(['migrate', 'init', node.chain.dir, '--orderer-yaml', join(fabric.options.directory, 'orderer.yaml'), ...ports]));
    fabric.network.hanseOrderers.push(node);
    return node;
  }

  constructor(fabric, port) {
    const { network } = fabric;
    Object.assign(this, { fabric, network, name: `hanse-${fabric.name}`, files: join(fabric.options.directory, 'data') });
    const ports = { p2p: port, rpc: port + 1, web3: port + 2, console: port + 3 };
    this.chain = Object.assign(new Chain(), { form: 'air', dir: join(network.directory, this.name, 'chain'), count: 1, ports });
  }

  get client() { return this.fabric.client; }

  // These three return the result of runHanse().
  import(files = this.files, options = {}) { return runHanse(['migrate', 'import-orderer', '--dir', this.chain.dir, '--files', files], options); }

  export({ files = this.files, wal = join(this.fabric.options.directory, 'wal'), snap = join(this.fabric.options.directory, 'snapshots') } = {}) {
    return runHanse(['migrate', 'export-orderer', '--dir', this.chain.dir, '--files', files, '--wal', wal, '--snap', snap]);
  }

  maintenance(state) {
    const admin = join(this.network.organizations, 'ordererOrganizations/example.com/users/Admin@example.com/msp');
    return runHanse(['migrate', 'maintenance', state, '--dir', this.chain.dir, '--sign', `${this.network.ordererOrg.mspId}=${admin}`]);
  }

  async start() {
    this.isRunning = true;
    this.#wasStarted = true;
    noteStarted(this.chain);
    expectStatus(0, await runHanse(['chain', 'start', this.chain.dir]));
    this.fabric.reconnect();
  }

  async stop() {
    this.isRunning = false;
    expectStatus(0, await runHanse(['chain', 'stop', this.chain.dir]));
  }

  async kill() {
    this.isRunning = false;
    process.kill(this.chain.pids()[0], 'SIGKILL');
    await until(`${this.name} has exited`, kWithinMs, () => !this.chain.pids()[0]);
  }

  loseChannels() {
    for (const name of ['fabric', 'fabric.joined']) rmSync(join(this.chain.dir, 'node0', name), { recursive: true, force: true });
  }

  // Returns what `osnadmin channel list` reports for the channel.
  async status() { return JSON.parse((await this.client.admin('GET', `/participation/v1/channels/${this.network.channel}`)).body); }

  close() {
    if (this.#wasStarted && existsSync(this.chain.dir)) this.chain.end();
  }

  lastLines() { return this.chain.lastLines(0); }
}
