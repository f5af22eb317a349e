// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A confidential token on a running chain, operated with the hanse command:
//   const cash = ConfidentialFixture.deploy(chain);   // test0 administers it; test1 to test3 are registered holders
//   cash.fund('test1', '100.00');
//   cash.run('test1', 'transfer', 'test2', '12.50', '--reference', 'INV-1');
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ethers, hanse, root } from '../harness/chain.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

export const kAdmin = 'test0', kPassword = 'correct horse battery';
let artifacts = '';

/** Returns a contract's artifact file. Each suite is compiled once per process. @param {string} name @param {boolean} isSm */
export function artifactOf(name, isSm) {
  if (!artifacts) {
    artifacts = mkdtempSync(join(tmpdir(), 'hanse-artifacts-'));
    process.on('exit', () => rmSync(artifacts, { recursive: true, force: true }));
  }
  const directory = join(artifacts, isSm ? 'sm' : 'standard');
  if (!existsSync(directory)) {
    const sources = ['ConfidentialToken', 'HolderList'].map(one => join(root, `contracts/src/finance/${one}.sol`));
    const { status, stderr } = spawnSync(hanse, ['contract', 'compile', ...sources, '--out', directory, ...(isSm ? ['--sm'] : [])], { encoding: 'utf8' });
    assert.equal(status, 0, stderr);
  }
  return join(directory, `${name}.json`);
}

export class ConfidentialFixture {
  token = '';
  holderList = '';
  /** @type {string[]} The name of each epoch's auditor key, oldest first. */
  auditors = [];

  /**
   * Deploys a token, appoints the auditor `auditor1` and registers the holders. With `group`, commands use the native port.
   * @param {Chain} chain
   * @param {{group?: string, isSm?: boolean, node?: number, decimals?: number, holders?: string[]}} options
   */
  static deploy(chain, { group = '', isSm = false, node = 0, decimals = 2, holders = ['test1', 'test2', 'test3'] } = {}) {
    const fixture = new ConfidentialFixture(chain, group, node);
    fixture.deployContracts(isSm, decimals);
    fixture.setAuditor();
    fixture.register(...holders);
    return fixture;
  }

  /** @param {Chain} chain @param {string} group @param {number} node */
  constructor(chain, group = '', node = 0) {
    this.endpoint = group ? ['--rpc', chain.native(node), '--group', group] : ['--rpc', chain.web3(node)];
    mkdirSync(join(chain.dir, '../wallets'), { recursive: true });
    this.home = mkdtempSync(join(chain.dir, '../wallets/home-'));
    this.env = { ...process.env, HOME: this.home };
    this.passwordFile = join(this.home, 'password.txt');
    writeFileSync(this.passwordFile, `${kPassword}\n`);
  }

  /** Runs any hanse command in the fixture's home directory. It may fail. @param {string[]} args */
  attempt(...args) { return spawnSync(hanse, args, { cwd: this.home, env: this.env, encoding: 'utf8', timeout: 180_000 }); }

  /** Runs any hanse command that must succeed, and returns its JSON output. @param {string[]} args */
  json(...args) {
    const { status, stdout, stderr } = this.attempt(...args, '-o', 'json');
    assert.equal(status, 0, `hanse ${args.join(' ')}: ${stderr}`);
    return JSON.parse(stdout);
  }

  /** Sends a transaction as the administrator. Arguments may be account names. @param {string} contract @param {string} signature @param {string[]} args */
  send(contract, signature, ...args) { return this.json('contract', 'send', contract, signature, ...args, '--from', kAdmin, ...this.endpoint); }

  /** Calls the token and returns the result as text. @param {string} signature @param {string[]} args */
  call(signature, ...args) {
    const { status, stdout, stderr } = this.attempt('contract', 'call', this.token, signature, ...args, ...this.endpoint);
    assert.equal(status, 0, stderr);
    return stdout.trim();
  }

  /** Gives the administrator all roles. @param {boolean} isSm @param {number} decimals */
  deployContracts(isSm = false, decimals = 2) {
    /** @type {(name: string, ...args: string[]) => string} */
    const deploy = (name, ...args) => this.json('contract', 'deploy', artifactOf(name, isSm), ...args, '--from', kAdmin, ...this.endpoint).contract;
    this.decimals = decimals;
    this.holderList = deploy('HolderList', kAdmin);
    this.token = deploy('ConfidentialToken', 'Cash', 'EUR', String(decimals), kAdmin, this.holderList);
    for (const role of ['ISSUER_ROLE', 'COMPLIANCE_ROLE']) this.send(this.token, 'grantRole(bytes32,address)', this.call(`${role}()(bytes32)`), kAdmin);
  }

  /** Returns the encryption key file of that name, creating it if necessary. Its password is cheap to check. @param {string} name */
  keyFile(name) {
    const file = join(this.home, `${name}.key.json`);
    if (!existsSync(file)) {
      const privateKey = `0x${randomBytes(32).toString('hex')}`;
      writeFileSync(file, ethers.encryptKeystoreJsonSync({ address: ethers.computeAddress(privateKey), privateKey }, kPassword, { scrypt: { N: 2 } }));
    }
    return file;
  }

  /** Returns the options for the token and these keys. @param {string[]} names */
  withKeys(...names) {
    const keys = names.flatMap(name => ['--key', this.keyFile(name)]);
    return ['--token', this.token, ...keys, ...(keys.length > 0 ? ['--password-file', this.passwordFile] : []), ...this.endpoint];
  }

  /** Returns the arguments of `hanse confidential VERB` for an account. @param {string} account @param {string} verb @param {string[]} args */
  command(account, verb, ...args) {
    const needsKey = !['deposit', 'release', 'cancel'].includes(verb);
    return ['confidential', verb, ...args, '--from', account, ...(needsKey ? this.withKeys(account) : this.withKeys())];
  }

  /** Runs `hanse confidential VERB` for an account, and returns its JSON output. @param {string} account @param {string} verb @param {string[]} args */
  run(account, verb, ...args) { return this.json(...this.command(account, verb, ...args)); }

  /** Starts the next epoch, and returns the name of its auditor key: auditor1, auditor2 and so on. */
  setAuditor() {
    const name = `auditor${this.auditors.length + 1}`;
    this.json('confidential', 'set-auditor', '--from', kAdmin, ...this.withKeys(name));
    this.auditors.push(name);
    return name;
  }

  /** Admits the accounts and registers their keys. @param {string[]} accounts */
  register(...accounts) {
    this.send(this.holderList, 'setAdmitted(address[],bool)', `[${accounts}]`, 'true');
    for (const account of accounts) this.run(account, 'register');
  }

  /** Mints an amount such as '100.00' and deposits it. @param {string} account @param {string} amount */
  fund(account, amount) {
    this.send(this.token, 'mint(address,uint256,string)', account, String(ethers.parseUnits(amount, this.decimals)), 'funding');
    this.run(account, 'deposit', amount);
  }

  /** Returns an account's address, and its public balance without trailing zeros. @param {string} account @returns {{account: string, amount: string}} */
  publicBalance(account) { return this.json('balance', account, '--token', this.token, ...this.endpoint); }

  /** Returns the confidential balance without trailing zeros, such as '12.5'. @param {string} account @returns {string} */
  balance(account) { return this.run(account, 'balance').amount; }

  /** Runs `hanse confidential audit` with all auditor keys. */
  audit() { return this.json('confidential', 'audit', ...this.withKeys(...this.auditors)); }
}
