// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A sealer that has every client port, with two observers and another organisation, and the means to issue credentials.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Signer, kAudience } from '../access-tokens/issuers.mjs';
import { configureRpc, postJson } from '../harness/access.mjs';
import { accounts, freePorts, hanse } from '../harness/chain.mjs';
import { Pair } from '../harness/site/pair.mjs';
import { Process } from '../operations/node.mjs';

const kIssuer = 'urn:example:idp', kDomain = 'app.example.com';
const kPolicy = `
[role customer]
classes = status, read
confined = yes

[issuer idp]
issuer = ${kIssuer}
audience = ${kAudience}
keys_file = idp.pem
default_role = app

[wallet]
role = customer
domains = ${kDomain}
secret_file = wallet.secret
`;

export const edit = (file, change) => writeFileSync(file, change(readFileSync(file, 'utf8')));

export class World {
  signer = new Signer('EdDSA', 'idp');
  /** @type {Pair | undefined} */ pair;
  /** @type {any} */ control;
  /** @type {any} */ tls;

  constructor(chain) {
    this.chain = chain;
    this.node = new Process(this.path('node0'));
    this.policy = this.path('node0/conf/access.ini');
  }

  async create(hasPair) {
    const { chain, node } = this;
    chain.start();
    for (let count = 0; count < 2; count++) this.command('node', 'add');
    chain.stop();
    this.run('chain', 'new', this.path('../expelled'), '--nodes', '1', '--chain', 'expelled');
    this.command('certificate', 'trust', this.path('../expelled/ca/ca.crt'));
    this.command('certificate', 'web3', '--host', '127.0.0.1');
    this.run('client', 'init', node.dir);
    writeFileSync(this.path('node0/conf/idp.pem'), this.signer.pem);
    writeFileSync(this.path('node0/conf/wallet.secret'), randomBytes(32).toString('hex'), { mode: 0o600 });
    edit(this.policy, text => text.replace(/^certificates =.*\n/m, '').replace(/^\[access]\n/m, '$&certificates = app\n'));
    appendFileSync(this.policy, kPolicy);
    configureRpc(chain, 0, { web3_ca: 'conf/ca.crt', wasm_port: String(await freePorts(28500, 1)) });
    if (hasPair) {
      this.pair = await Pair.prepare(chain);
      this.run('site', 'split', node.dir, '--rpcs', '2', '--gateways', '1', ...this.pair.ports);
      this.run('site', 'add', 'executor', node.dir, ...this.pair.ports);
      this.run(...this.pair.addStandby);
    }
    // A token travels over a connection with a valid certificate, because the ports require one.
    this.tls = { ...this.identity('sdk/sdk').tls, ca: readFileSync(this.path('ca/ca.crt')), checkServerIdentity: () => undefined };
    this.control = { client: this.addKey('loyal'), node: this.identity('node0/conf/tls'), service: hasPair && this.identity('node0/rpc0/site/tls') };
  }

  path(name) { return join(this.chain.dir, name); }
  run(...args) { return this.chain.run(...args); }
  // Only node0 has a policy.
  command(noun, verb, ...args) { return this.run(noun, verb, noun === 'client' && verb !== 'new' ? this.node.dir : this.chain.dir, ...args); }
  launch(process) { spawn('setpriv', ['--pdeathsig', 'KILL', hanse, 'node', 'run', '--dir', process.dir], { stdio: 'ignore' }).unref(); }
  members() { return [this.node, ...this.pair ? [new Process(this.pair.standby)] : []]; }
  gateway() { return this.pair ? new Process(this.path('node0/gateway0')) : this.node; }

  // Returns the ports that the site has under this key. Those for services belong to the primary.
  async ports(key) {
    const leaders = [];
    for (const member of this.members()) if (await member.leads()) leaders.push(member);
    const owners = key === 'port' ? this.members().filter(member => member.pid) : key === 'listen_port' ? [this.gateway()]
      : [...leaders, ...this.pair ? [new Process(this.path('node0/rpc0'))] : []];
    return owners.map(owner => Number(owner.setting(key))).filter(Boolean);
  }

  identity(stem) { return { tls: { cert: readFileSync(this.path(`${stem}.crt`)), key: readFileSync(this.path(`${stem}.key`)) } }; }
  foreign(stem) { return this.identity(`../expelled/${stem}`); }
  jwt(sub) { return { token: this.signer.token(kIssuer, { sub, exp: Math.floor(Date.now() / 1000) + 3600 }) }; }
  addKey(name) {
    const { key, key_id: id } = JSON.parse(this.command('client', 'add', name, '--role', 'app', '-o', 'json'));
    return { token: key, id };
  }
  addCertificate(name) {
    this.command('client', 'new', name);
    this.command('client', 'add', name, '--role', 'app', '--certificate', this.path(`clients/${name}/sdk.crt`));
    return this.identity(`clients/${name}/sdk`);
  }
  peer(name) {
    const [id] = this.run('key', 'show', this.path(`${name}/groups/1/node.key`)).match(/[0-9a-f]{128}/);
    return { peer: new Process(this.path(name)), id };
  }
  async walletSession() {
    const url = `https://127.0.0.1:${(await this.ports('web3_port'))[0]}/auth`, { address } = accounts[1], options = { tls: this.tls };
    const { nonce } = (await postJson(`${url}/nonce`, {}, options)).json;
    const message = `${kDomain} wants you to sign in with your Ethereum account:\n${address}\n\n\nURI: https://${kDomain}/\nVersion: 1\n`
      + `Chain ID: 20200\nNonce: ${nonce}\nIssued At: ${new Date().toISOString()}`;
    const { json } = await postJson(`${url}/login`, { message, signature: await accounts[1].signMessage(message) }, options);
    return { token: json.token, address };
  }

  deny(section, value) {
    edit(this.policy, text => text.replace(`\n${section}\n`, `$&denied = ${value}\n`));
    this.command('client', 'reload');
  }
  denyNode(id) {
    this.chain.configure(0, 'p2p', 'deny', id);
    this.command('client', 'reload');
  }
}
