// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's own peers and orderers, as nodes that can be stopped and started again.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { load } from '../fabric/channel.mjs';
import { portOf } from '../fabric/following.mjs';

const { startOrderer, startPeer, writeOrdererConfig, writePeerConfig } = await load('differential/fabric_nodes.mjs');
const { common, encode, google, make, peer } = await load('wire/messages.mjs');
const { Orderer, Peer } = await load('wire/nodes.mjs');

export const kWithinMs = 60_000;

// `options` go to startPeer() or startOrderer(), and may be changed before a start. Each start replaces `client`, because gRPC
// waits a long time before it reconnects.
class RestartableNode {
  isRunning = false;
  running;

  async start() {
    this.running = this.spawn();
    this.isRunning = true;
    await this.running.started();
    this.reconnect();
  }

  async stop(signal = 'SIGTERM') {
    this.isRunning = false;
    await this.running?.stop(signal);
  }

  kill() { return this.stop('SIGKILL'); }

  async restart() {
    await this.stop();
    await this.start();
  }

  lastLines() { return this.running?.lastLines() ?? 'not started'; }
}

export class FabricPeer extends RestartableNode {
  constructor(network, org, name, options) {
    super();
    const directory = join(network.directory, name);
    Object.assign(this, { network, org, name, address: `localhost:${options.port}`, files: join(directory, 'data') });
    this.options = { binaries: network.binaries, directory, mspId: org.mspId, ...options };
    this.coreYaml = writePeerConfig(this.options);
  }

  spawn() { return startPeer(this.options); }

  reconnect() {
    this.client?.close();
    this.client = new Peer(this.address, this.org.tls.ca, kWithinMs);
    if (this.org.fabric !== this) return;
    this.org.peer.close();
    this.org.peer = this.client;
    this.network.peers[this.network.orgs.indexOf(this.org)] = this.client;
  }

  // Takes a snapshot at the newest block, and returns {block, directory}.
  async takeSnapshot() {
    const { admin } = this.org;
    const { channel } = this.network;
    const block = await this.network.height(this) - 1;
    const request = encode(peer.SnapshotRequest, { signatureHeader: make(common.SignatureHeader, { creator: admin.creator }), channelId: channel, blockNumber: block });
    await this.client.unary('/protos.Snapshot/Generate', encode(peer.SignedSnapshotRequest, { request, signature: admin.sign(request) }), google.rpc.Status);
    const directory = join(this.options.directory, 'snapshots/completed', channel, String(block));
    await until(`${this.name} has written its snapshot`, kWithinMs, () => existsSync(directory));
    return { block, directory };
  }
}

export class FabricOrderer extends RestartableNode {
  constructor(network, index, addresses) {
    super();
    const name = `orderer${index === 0 ? '' : index + 1}`;
    const home = join(network.organizations, `ordererOrganizations/example.com/orderers/${name}.example.com`);
    Object.assign(this, { network, index, name, addresses });
    this.options = {
      binaries: network.binaries, directory: join(network.directory, name), home, mspId: network.ordererOrg.mspId,
      port: portOf(addresses.address), adminPort: portOf(addresses.admin),
    };
    writeOrdererConfig(this.options);
  }

  get client() { return this.network.orderers[this.index]; }
  spawn() { return startOrderer(this.options); }

  reconnect() {
    this.client.close();
    this.network.orderers[this.index] = new Orderer(this.addresses, this.network.ordererOrg.adminTls, kWithinMs);
  }
}
