// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs `hanse ca` and `hanse dev --fabric`, and connects Fabric CA's client to them.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { globalAgent } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freeFabricPort, kCaPortOffsets } from '../fabric/channel.mjs';
import { freePorts, hanse, root, until } from '../harness/chain.mjs';
import { requirePackages } from '../harness/npm.mjs';
import { scenario } from '../harness/runner.mjs';

export const caTests = join(root, 'tests/conformance/fabric-ca');
requirePackages(caTests);
export const require = createRequire(join(caTests, 'package.json'));
const FabricCAServices = require('fabric-ca-client'), { Wallets } = require('fabric-network');
FabricCAServices.setConfigSetting('connection-timeout', 60_000);
globalAgent.keepAlive = false; // The client adds a listener to the socket for each request.

export const read = (...path) => readFileSync(join(...path), 'utf8');
export const openssl = (...args) => execFileSync('openssl', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
export const rejectsWith = (promise, code) => assert.rejects(promise, new RegExp(`code: ${code},`));

// A temporary directory and the programs that run in it.
class Workplace {
  dir = mkdtempSync(join(tmpdir(), 'hanse-ca-'));
  programs = [];

  path(name) { return join(this.dir, name); }
  write(name, content) {
    writeFileSync(this.path(name), content);
    return this.path(name);
  }

  attempt(args, input = '', encoding = 'utf8') { return spawnSync(hanse, args, { cwd: this.dir, input, encoding, timeout: 60_000 }); }
  run(args, input) {
    const { status, stdout, stderr } = this.attempt(args, input);
    assert.equal(status, 0, `hanse ${args.join(' ')}: ${stdout}${stderr}`);
    return stdout;
  }
  fails(pattern, args, input) {
    const { status, stderr } = this.attempt(args, input);
    assert.equal(status, 1, `hanse ${args.join(' ')}: ${stderr}`);
    assert.match(stderr, pattern);
  }

  // Resolves when the program has printed a whole line that contains `words`.
  async start(words, ...args) {
    const child = spawn(hanse, args, { cwd: this.dir, stdio: ['ignore', 'pipe', 'pipe'] }), ended = once(child, 'exit');
    const program = { said: '', stop: (signal = 'SIGINT') => { child.kill(signal); return ended; } };
    for (const output of [child.stdout, child.stderr]) output.on('data', bytes => { program.said += bytes; });
    this.programs.unshift(program);
    process.on('exit', () => child.kill()).setMaxListeners(0);
    const find = () => program.said.split('\n').slice(0, -1).find(line => line.includes(words));
    await until(words, 60_000, () => find() || child.exitCode !== null);
    assert(find(), program.said);
    return Object.assign(program, { line: find() });
  }

  createCa(name, ...args) { this.run(['ca', 'new', name, '--name', name, '--port', '0', '--password-file', '-', ...args], 'adminpw\r\n'); }
  configure(name, changes) {
    const change = (text, [key, value]) => text.replace(new RegExp(`^${key} =.*$`, 'm'), `${key} = ${value}`);
    this.write(`${name}/ca.ini`, Object.entries(changes).reduce(change, read(this.dir, name, 'ca.ini')));
  }

  // Returns the program, with a client that verifies the server's certificate.
  async startCa(name, trusted = name) {
    const program = await this.start('"url"', 'ca', 'run', name, '-o', 'json'), { url, name: caName } = JSON.parse(program.line);
    return Object.assign(program, { url, client: clientOf({ url, caName, tlsCACerts: { pem: [read(this.dir, trusted, 'ca-cert.pem')] } }) });
  }

  async startDev() {
    this.ports ??= await devPorts();
    const program = await this.start('"chain_id"', 'dev', '--fabric', '--no-open', '--data', 'dev', '-o', 'json', ...this.ports);
    return Object.assign(program, JSON.parse(program.line));
  }
}

async function devPorts() {
  const ports = [];
  for (const [name, from] of Object.entries({ p2p: 25000, rpc: 20500, web3: 10100, console: 15000 })) ports.push(`--${name}-port`, String(await freePorts(from, 2)));
  return [...ports, '--fabric-port', String(await freeFabricPort(2, kCaPortOffsets))];
}

export const inWorkplace = (name, body) => scenario(`fabric-ca, ${name}`, async () => {
  const place = new Workplace();
  try {
    await body(place);
  } catch (error) {
    for (const program of place.programs) console.log(program.said.slice(-4000));
    throw error;
  } finally {
    for (const program of place.programs) await program.stop();
    rmSync(place.dir, { recursive: true, force: true });
  }
});

// Takes an entry of a connection profile's certificateAuthorities.
export const clientOf = ({ url, caName, tlsCACerts }) => new FabricCAServices(url, { trustedRoots: tlsCACerts.pem, verify: true }, caName);

// Takes a wallet's entry, and returns what the client's methods take as the caller.
export async function userOf(identity) {
  const wallet = await Wallets.newInMemoryWallet();
  return wallet.getProviderRegistry().getProvider('X.509').getUserContext(identity, 'user');
}

// Returns a new key and a certificate request for it.
export function createRequest(name) {
  const both = openssl('req', '-new', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', '-', '-subj', `/CN=${name}`);
  const at = both.indexOf('-----BEGIN CERTIFICATE REQUEST');
  return { privateKey: both.slice(0, at), csr: both.slice(at) };
}

// The client generates keys slowly, in JavaScript, so only the tests of reenroll let it do that.
export async function enroll(client, id, secret, more = {}) {
  const { privateKey, csr } = createRequest(id);
  const { certificate, rootCertificate } = await client.enroll({ enrollmentID: id, enrollmentSecret: secret, csr, ...more });
  const user = await userOf({ type: 'X.509', mspId: 'Org1MSP', credentials: { certificate, privateKey } });
  return { certificate, privateKey, chain: rootCertificate, user };
}
