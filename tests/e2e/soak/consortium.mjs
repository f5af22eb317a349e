// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four organisations, each with one node in its own network namespace. The test's clients connect from outside with TLS.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent } from 'node:https';
import { dirname, join } from 'node:path';
import { callWith } from '../harness/access.mjs';
import { hanse } from '../harness/chain.mjs';
import { Machine, kBridgeHost } from '../harness/machines.mjs';
import { startEtcd } from '../harness/site/servers.mjs';
import { Group, Network } from '../operations/network.mjs';
import { Node } from '../operations/node.mjs';

export const kMemoryBudgetMb = 384;
const kBanks = ['bank-a', 'bank-b', 'bank-c', 'bank-d'];
const agent = new Agent({ keepAlive: true });
const kConnection = { agent, timeoutMs: 5000 };

export function editFile(file, change) { writeFileSync(file, change(readFileSync(file, 'utf8'))); }

class HostedNode extends Node {
  // The API key of each client. The Web3 port has TLS once this is set.
  keys;

  get web3Urls() {
    return (this.isSite ? this.services('rpc') : [this]).map(one => `${this.keys ? 'https' : 'http'}://${this.host}:${one.setting('web3_port')}`);
  }
  web3Options(client) { return this.keys ? { ...kConnection, token: this.keys[client], tls: { ca: readFileSync(join(this.owner.dir, 'ca/ca.crt')) } } : {}; }
  get exportSources() { return this.nativePorts.map(port => `url = https://${this.host}:${port}\ncertificates = ${this.owner.clientDir}`); }

  // The console needs no login on the node's own machine.
  async consolePage(path) {
    const port = (await this.primary()).setting('console_port');
    return { ok: true, text: await this.owner.machine.run('curl', '--fail', '--silent', '--max-time', '10', `http://127.0.0.1:${port}/${path}`) };
  }

  // A node's certificate has no host name.
  async call(method, group, ...params) {
    const [ca, cert, key] = ['ca.crt', 'sdk.crt', 'sdk.key'].map(name => readFileSync(join(this.owner.clientDir, name)));
    const tls = { ca, cert, key, checkServerIdentity: () => undefined };
    const { json, text } = await callWith(`https://${this.host}:${this.nativePorts[0]}`, { ...kConnection, tls }, method, group.id, '', ...params);
    assert(json && !json.error, `${method}: ${text}`);
    return json.result;
  }
}

export class Consortium extends Network {
  isConsortium = true;
  passwordFile = join(this.dir, 'password');

  get loads() { return [...super.loads, this.tokenLoad].filter(Boolean); }

  // etcd is on the bridge between the machines, and has no TLS.
  async etcdOptions() { return [...await super.etcdOptions(), '--etcd-ca', 'none']; }

  // A command runs on the machine of the first organisation whose directory it names.
  commandLine(args) {
    const argv = args.map(String);
    const owner = argv.map(arg => this.owners.find(one => arg.startsWith(one.dir))).find(Boolean) ?? this.owners[0];
    return [...owner.command, ...argv];
  }

  async issueApplicationCertificate(owner) {
    const name = this.newName('application');
    await this.run('client', 'new', owner.dir, name);
    owner.clientDir = join(owner.dir, 'clients', name);
  }

  destroy(keepFiles) {
    super.destroy(keepFiles);
    for (const { machine } of this.owners) machine.end();
    agent.destroy();
  }
}

async function addOrganisation(network, name, program) {
  const machine = await Machine.make(network.nodes.length);
  const dir = join(network.dir, name);
  const owner = { name, dir, caDir: dir, machine, host: machine.host, command: [...machine.enter, program] };
  const node = new HostedNode(owner, 'node0');
  network.nodes.push(node);
  [owner.account] = (await network.json('org', 'new', dir, '--name', name)).governors;
  const { request, groups } = await network.json('node', 'request', dir, '--host', owner.host, '--remote-clients', 'open');
  Object.assign(node, { request, id: groups[0].node_id });
}

async function createPrivateGroup(network) {
  const group = new Group('private', 'raft', network.nodes.slice(0, 3));
  const [founder, ...partners] = group.governors;
  const members = group.nodes.slice(1).flatMap(node => ['--sealer', node.id, '--governor', node.owner.account]);
  await network.run('group', 'new', founder.dir, group.id, '--consensus', group.consensus, '--no-proposal', ...members);
  for (const { dir } of partners) await network.run('group', 'join', dir, join(founder.dir, `${group.id}.genesis`), '--no-proposal');
  network.groups.push(group);
}

// `channel new` takes the place of cryptogen and configtxgen. Each organisation gets only its own keys.
async function createChannel(network) {
  const generated = network.newPath('generated');
  await network.run('channel', 'new', 'mychannel', '--dir', generated, '--nodes', kBanks.length, '--no-join');
  const settings = network.nodes.map((_, i) => readFileSync(join(generated, `node${i}/fabric.ini`), 'utf8'));
  const addresses = network.nodes.flatMap(({ host }, i) => [7050, 7051].map(port => `localhost:${port + 2000 * i} = ${host}:${port + 2000 * i}`));
  for (const [i, node] of network.nodes.entries()) {
    const [, orderer] = settings[i].match(/^msp = \.\.\/(.*\/orderers\/.*)/m);
    for (const path of [dirname(orderer), `organizations/peerOrganizations/org${i + 1}.example.com`, 'mychannel.block'])
      cpSync(join(generated, path), join(node.owner.dir, path), { recursive: true });
    writeFileSync(join(node.dir, 'fabric.ini'), `${settings[i]}\n[fabric]\nlisten_host = 0.0.0.0\n[addresses]\n${addresses.join('\n')}\n`);
    await network.run('channel', 'join', join(node.owner.dir, 'mychannel.block'), '--dir', node.dir);
  }
  rmSync(generated, { recursive: true });
}

// The client ports are open at first.
function configureNode(node) {
  editFile(node.configFile, text => text
    .replace(/(\[rpc\][^]*?^listen_host = ).*/m, '$10.0.0.0')
    .replace(/^monitoring_clients = .*\n/m, '')
    .replace(/^remote_clients = .*/m, `remote_clients = open\nmonitoring_clients = ${kBridgeHost}`)
    .replace(/^(memory_budget_mb|enabled|anonymous|index) = .*\n/gm, ''));
  appendFileSync(node.configFile, `\n[limits]\nmemory_budget_mb = ${kMemoryBudgetMb}\n[console]\nenabled = yes\nindex = transactions\n`);
}

// Lets the test read a node's console without a login. The last release does that by default, and rejects this key.
export function openConsole(node) { appendFileSync(node.configFile, '\n[console]\nanonymous = viewer\n'); }

// Creates and starts the network with `program`.
export async function startConsortium(network, program) {
  for (const name of kBanks) await addOrganisation(network, name, program);
  network.servers = { etcd: await startEtcd(join(network.dir, 'etcd'), [], kBridgeHost) };
  for (const { dir } of network.owners) await network.run('chain', 'assemble', dir, ...network.nodes.map(node => node.request));
  network.groups.push(new Group('group0', 'pbft', [...network.nodes]));
  await createPrivateGroup(network);
  await createChannel(network);
  writeFileSync(network.passwordFile, 'a password for tests\n');
  for (const node of network.nodes) {
    configureNode(node);
    if (program === hanse) openConsole(node);
    await network.issueApplicationCertificate(node.owner);
    await network.run('encryption', 'on', node.dir, '--password-file', network.passwordFile);
  }
  await network.start(...network.nodes);
  // The command can commit the definition only once a majority has approved it.
  const deploy = node => ['chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', node.dir];
  for (const node of network.nodes) await network.attempt(...deploy(node));
  for (const node of network.nodes) await network.run(...deploy(node));
}
