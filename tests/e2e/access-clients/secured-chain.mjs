// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Two nodes that stand for two organisations. Each has its own API keys and its own CA for the Web3 port, which
// requires TLS.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { changePolicy, configureRpc, kAdminRole, newKey, writePolicy } from '../harness/access.mjs';
import { hanse, until } from '../harness/chain.mjs';

/** @typedef {{ code: number, out: string, err: string }} Outcome */
/** @typedef {Record<string, string>} Environment */

const kKeyNames = ['app', 'rotated', 'viewer', 'slow', 'partner'];
const kRoles = `
[role full]
classes = *
[role viewer]
classes = status
[role slow]
classes = status, read, send
rate = 100
`;

export class SecuredChain {
  /** @param {import('../harness/chain.mjs').Chain} chain */
  constructor(chain) {
    this.chain = chain;
    this.directory = join(chain.dir, '..');
    this.issued = Object.fromEntries(kKeyNames.map(name => [name, newKey()]));
    this.keys = Object.fromEntries(kKeyNames.map(name => [name, this.issued[name].key]));
  }

  /** @param {import('../harness/chain.mjs').Chain} chain */
  static async start(chain) {
    const self = new SecuredChain(chain);
    // As Windows PowerShell saves it.
    for (const name of kKeyNames) self.write(`${name}.key`, Buffer.from(`\ufeff${self.keys[name]}\r\n`, 'utf16le'));
    chain.run('client', 'new', chain.dir, 'java');
    chain.run('client', 'new', chain.dir, 'stranger');
    writePolicy(chain, 0, self.policy('app'));
    writePolicy(chain, 1, kAdminRole + self.clientSection('partner', 'admin', 'partner'));
    for (const i of [0, 1]) {
      self.issueWeb3Certificate(i);
      configureRpc(chain, i, {
        web3_certificate: self.path(`web3-${i}.crt`), web3_key: self.path(`web3-${i}.key`), web3_plain: 'none',
      });
    }
    chain.start();
    await until('the chain can commit', 30_000, () => self.succeeds(['chain', 'status', chain.dir], self.environment()));
    return self;
  }

  /** @param {string} name */
  path(name) { return join(this.directory, name); }
  /** @param {string} name @param {string | Buffer} content */
  write(name, content) { writeFileSync(this.path(name), content); }
  ca(i = 0) { return this.path(`ca-${i}.crt`); }
  web3(i = 0) { return `https://localhost:${this.chain.ports.web3 + i}`; }
  native() { return `https://127.0.0.1:${this.chain.ports.rpc}`; }
  sdk(name = 'java') { return join(this.chain.dir, 'clients', name); }
  /** Returns the options that reach node0's Web3 port with a key. */
  options(key = 'app') { return ['--rpc', this.web3(), '--rpc-ca', this.ca(), '--rpc-token-file', this.path(`${key}.key`)]; }
  environment() { return { HANSE_RPC_CA: this.ca(), HANSE_RPC_TOKEN: this.keys.app }; }

  /** @param {number} i */
  issueWeb3Certificate(i) {
    /** @param {string} name @param {string} subject @param {string[]} more */
    const create = (name, subject, ...more) => execFileSync('openssl', [
      'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-days', '2', '-subj', subject,
      '-keyout', `${name}.key`, '-out', `${name}.crt`, ...more], { cwd: this.directory, stdio: 'pipe' });
    create(`ca-${i}`, `/CN=Web CA ${i}`);
    create(`web3-${i}`, '/CN=rpc', '-CA', `ca-${i}.crt`, '-CAkey', `ca-${i}.key`, '-addext', 'basicConstraints=CA:FALSE',
      '-addext', `subjectAltName=DNS:localhost${i === 1 ? ',IP:127.0.0.1' : ''}`);
  }

  /** @param {string} name @param {string} role @param {string} key */
  clientSection(name, role, key) {
    return `[client ${name}]\nrole = ${role}\nkeys = ${this.issued[key].entry}\n`;
  }

  /** Returns node0's policy, in which the client `app` has this key. @param {string} appKey */
  policy(appKey) {
    const issuer = execFileSync('openssl', ['x509', '-in', join(this.sdk(), 'sdk.crt'), '-noout', '-issuer', '-nameopt',
      'RFC2253'], { encoding: 'utf8' }).match(/CN=([^,\n]+)/)?.[1];
    return [
      kRoles, this.clientSection('app', 'full', appKey),
      this.clientSection('viewer', 'viewer', 'viewer'), this.clientSection('slow', 'slow', 'slow'),
      `[client java]\nrole = full\ncertificates = ${issuer}/java\n`].join('');
  }

  /** Replaces the key of the client `app` on the running node0. @param {string} key */
  replaceAppKey(key) { return changePolicy(this.chain, 0, this.policy(key)); }

  /** @param {string} text */
  assertNoSecret(text) {
    for (const [name, key] of Object.entries(this.keys)) assert.ok(!text.includes(key), `the key ${name} is shown in: ${text}`);
  }

  /**
   * @param {string} program @param {string[]} args @param {Environment} env
   * @returns {Promise<Outcome>}
   */
  run(program, args, env = {}, cwd = this.directory) {
    return new Promise(resolve => {
      execFile(program, args, { cwd, env: { ...process.env, ...env }, timeout: 180_000 }, (error, out, err) =>
        resolve({ code: error ? Number(error.code ?? -1) : 0, out, err }));
    });
  }

  /** Runs hanse and returns its output, which must show no key. @param {string[]} args @param {Environment} env */
  async succeeds(args, env = {}) {
    const { code, out, err } = await this.run(hanse, args, env);
    this.assertNoSecret(out + err);
    assert.equal(code, 0, `hanse ${args.join(' ')}: ${out}${err}`);
    return out;
  }

  /** @param {string[]} args @param {Environment} env */
  async json(args, env = {}) { return JSON.parse(await this.succeeds([...args, '-o', 'json'], env)); }

  /** Runs a command that cannot see the node's process, and so finds no token. @param {string[]} args @param {RegExp} message */
  failsForStranger(args, message) { return this.fails(args, message, {}, ['unshare', '--map-root-user', '--pid', '--fork', '--mount-proc']); }

  /** @param {string[]} args @param {RegExp} message @param {Environment} env @param {string[]} launcher */
  async fails(args, message, env = {}, launcher = []) {
    const [program, ...rest] = [...launcher, hanse, ...args];
    const { code, out, err } = await this.run(program, rest, env);
    this.assertNoSecret(out + err);
    assert.equal(code, 1, `hanse ${args.join(' ')}: ${out}${err}`);
    assert.match(out + err, message);
  }

  /**
   * Runs `body` while a hanse command runs. `body` receives a function that returns the command's output so far.
   * @param {string[]} args @param {(output: () => string) => Promise<void>} body
   */
  async during(args, body) {
    const child = spawn(hanse, args, { cwd: this.directory, timeout: 120_000 });
    const closed = new Promise(resolve => child.on('close', resolve));
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', data => { output += data; });
    try {
      await body(() => output);
    } catch (error) {
      console.log(`hanse ${args[0]} printed:\n${output}`);
      throw error;
    } finally {
      child.kill();
      await closed;
    }
    this.assertNoSecret(output);
  }

  /** Commits a transaction with this key, and returns the command's JSON. */
  transfer(key = 'app') {
    return this.json(['contract', 'send', `0x${'7'.repeat(40)}`, '--data', '0x', '--value', '1', '--from', 'test5', ...this.options(key)]);
  }
}
