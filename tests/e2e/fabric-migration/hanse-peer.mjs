// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Hanse peer that `hanse migrate init` creates from the core.yaml of a Fabric peer.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chain, hanse, until } from '../harness/chain.mjs';
import { editSettings, load } from '../fabric/channel.mjs';
import { kWithinMs } from './fabric-nodes.mjs';

const { payloadOf } = await load('wire/network.mjs');
const { Peer } = await load('wire/nodes.mjs');
const { proposal } = await load('wire/transactions.mjs');

// Runs `hanse ARGS -o json` without blocking this process, which serves the chaincode and the mocks. Returns {status, signal,
// json, text}, where `text` has the command and all its output. With `killAfterMs`, SIGKILL ends the command after that time.
export function runHanse(args, { killAfterMs = 600_000 } = {}) {
  return new Promise(done => {
    const child = execFile(hanse, [...args, '-o', 'json'], { timeout: killAfterMs, killSignal: 'SIGKILL' }, (_, stdout, stderr) => {
      const json = child.signalCode === null && stdout.startsWith('{') ? JSON.parse(stdout) : undefined;
      done({ status: child.exitCode, signal: child.signalCode, json, text: `hanse ${args.join(' ')}\n${stdout}${stderr}` });
    });
  });
}

// Returns the JSON of a command's result, which must have this exit status.
export function expectStatus(status, result) {
  assert.equal(result.status, status, `exit status ${result.status} instead of ${status}: ${result.text}`);
  return result.json;
}

export class HansePeer {
  isRunning = false;
  #wasStarted = false;

  // `home` contains the peer's msp and tls directories. The peer uses six ports, from `port` on.
  constructor(network, org, name, { home, port }) {
    Object.assign(this, { network, org, name, home, port, address: `localhost:${port}`, directory: join(network.directory, name) });
    const ports = { p2p: port + 2, rpc: port + 3, web3: port + 4, console: port + 5 };
    this.chain = Object.assign(new Chain(), { form: 'air', dir: join(this.directory, 'chain'), count: 1, ports });
  }

  // Runs `migrate init` and keeps its output in `initReport`. `compareWith` is an address, and `settings` has keys of core.yaml.
  async init({ compareWith, settings } = {}) {
    const env = join(this.directory, 'peer.env');
    mkdirSync(this.directory, { recursive: true });
    writeFileSync(env, `CORE_PEER_MSPCONFIGPATH=${this.home}/msp\nCORE_PEER_TLS_CERT_FILE=${this.home}/tls/server.crt\nCORE_PEER_TLS_KEY_FILE=${this.home}/tls/server.key\n`);
    const overrides = {
      'peer.listenAddress': `127.0.0.1:${this.port}`,
      'peer.address': this.address,
      'peer.gossip.externalEndpoint': this.address,
      'peer.chaincodeListenAddress': `127.0.0.1:${this.port + 1}`,
      'peer.chaincodeAddress': `127.0.0.1:${this.port + 1}`,
      ...settings,
    };
    this.initReport = expectStatus(0, await runHanse([
      'migrate', 'init', this.chain.dir, '--core', this.org.fabric.coreYaml, '--env', env,
      ...Object.entries(overrides).flatMap(([key, value]) => ['--set', `${key}=${value}`]),
      ...Object.entries(this.chain.ports).flatMap(([name, port]) => [`--${name}-port`, String(port)]),
      ...compareWith ? ['--compare-with', compareWith] : [],
    ]));
  }

  // Makes the peer dial other addresses than those in the channel's configuration. `addresses` is {configured: actual}.
  redirect(addresses) {
    const lines = Object.entries(addresses).map(([configured, actual]) => `${configured} = ${actual}\n`);
    editSettings(this.chain, 0, text => `${text}\n[addresses]\n${lines.join('')}`);
  }

  // Runs `hanse migrate VERB` on the network's channel, and returns the result of runHanse().
  migrate(verb, args, { channel = this.network.channel, ...options } = {}) {
    return runHanse(['migrate', verb, channel, '--dir', this.chain.dir, ...args], options);
  }

  async start() {
    this.isRunning = true;
    this.#wasStarted = true;
    this.chain.start();
    this.client?.close();
    this.client = new Peer(this.address, this.org.tls.ca, kWithinMs);
    await until(`${this.name} responds`, kWithinMs, () => this.cscc('GetChannels'));
  }

  async stop() {
    expectStatus(0, await runHanse(['chain', 'stop', this.chain.dir]));
    this.isRunning = false;
  }

  async kill() {
    process.kill(this.chain.pids()[0], 'SIGKILL');
    await until(`${this.name} has exited`, kWithinMs, () => !this.chain.pids()[0]);
    this.isRunning = false;
  }

  async restart() {
    await this.stop();
    await this.start();
  }

  async cscc(...args) { return payloadOf(await this.client.process(proposal({ signer: this.org.admin, chaincode: 'cscc', args }))); }
  async join() { expectStatus(0, await runHanse(['channel', 'join', this.network.genesisFile, '--dir', this.chain.dir])); }
  joinBySnapshot(directory) { return this.cscc('JoinChainBySnapshot', directory); }

  // Returns a page of the console port, such as 'metrics'.
  async page(path) { return (await fetch(`${this.chain.console(0)}/${path}`)).text(); }

  // Returns the value of the first sample that has these labels, or undefined.
  async metric(name, labels) {
    const hasLabels = line => Object.entries(labels).every(([label, value]) => line.includes(`${label}="${value}"`));
    const sample = (await this.page('metrics')).split('\n').find(line => line.startsWith(`${name}{`) && hasLabels(line));
    return sample && Number(sample.split(' ').at(-1));
  }

  // Stops the peer and removes its files. After SIGINT or SIGTERM, the harness has already done so.
  close() {
    if (this.#wasStarted && existsSync(this.chain.dir)) this.chain.end();
  }

  lastLines() { return this.chain.lastLines(0); }
}
