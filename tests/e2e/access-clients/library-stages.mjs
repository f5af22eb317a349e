// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stages for unmodified third-party clients. Each must commit a transaction with a valid credential, and fail with
// another node's key or an unlisted certificate.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { foundryPath, here as web3Project } from '../../conformance/ethereum/web3/programs.mjs';
import { accounts, root } from '../harness/chain.mjs';

/** @typedef {import('./secured-chain.mjs').SecuredChain} SecuredChain */
/** @typedef {import('./secured-chain.mjs').Outcome} Outcome */

const here = fileURLToPath(new URL('.', import.meta.url));

/** @param {SecuredChain} secured @param {string} key */
function environmentWith(secured, key) {
  return {
    RPC_URL: secured.web3(), RPC_KEY: secured.keys[key], PRIVATE_KEY: accounts[6].privateKey,
    NODE_EXTRA_CA_CERTS: secured.ca(),
  };
}

/** @param {Outcome} outcome @param {RegExp} expected */
function assertSuccess({ code, out, err }, expected) {
  assert.equal(code, 0, out + err);
  assert.match(out, expected);
}

/** @param {Outcome} outcome @param {RegExp} expected */
function assertFailure({ code, out, err }, expected) {
  assert.notEqual(code, 0, out + err);
  assert.match(out + err, expected);
}

/** ethers and viem. @param {SecuredChain} secured */
export async function javascript(secured) {
  /** @param {string} key @param {string[]} options */
  const outcomesWith = async (key, ...options) => {
    const { code, out, err } = await secured.run('node', [join(here, 'javascript-clients.mjs'), ...options], environmentWith(secured, key));
    assert.equal(code, 0, err);
    const outcomes = Object.entries(JSON.parse(out));
    assert.notEqual(outcomes.length, 0);
    return outcomes;
  };
  for (const [way, outcome] of await outcomesWith('app')) assert.equal(outcome, true, `${way}: ${outcome}`);
  for (const [way, outcome] of await outcomesWith('partner', '--without-built-in-websocket'))
    assert.match(String(outcome), /401|API key is unknown/, `${way}: ${outcome}`);
}

/** cast and Hardhat. @param {SecuredChain} secured */
export async function tools(secured) {
  /** @param {string} url @param {Record<string, string>} env */
  const cast = (url, env = {}) => secured.run(String(foundryPath('cast')),
    ['send', accounts[7].address, '--value', '1', '--private-key', accounts[6].privateKey],
    { ETH_RPC_URL: url, SSL_CERT_FILE: secured.ca(), NO_COLOR: '1', ...env });
  const { app, partner } = secured.keys;
  assertSuccess(await cast(secured.web3(), { ETH_RPC_HEADERS: `Authorization: Bearer ${app}` }), /status +1/);
  assertSuccess(await cast(`${secured.web3()}/key/${app}`), /status +1/);
  assertFailure(await cast(`${secured.web3()}/key/${partner}`), /API key is unknown/);

  /** @param {string} key */
  const hardhat = key => secured.run(join(web3Project, 'node_modules/.bin/hardhat'),
    ['run', '--no-compile', join(here, 'hardhat-transfer.cjs')],
    { ...environmentWith(secured, key), CHAIN_URL: secured.web3(), HARDHAT_DISABLE_TELEMETRY_PROMPT: 'true' }, web3Project);
  assertSuccess(await hardhat('app'), /status 1/);
  assertFailure(await hardhat('partner'), /API key is unknown/);
}

/** @param {SecuredChain} secured */
async function web3j(secured) {
  const store = ['-keystore', 'trust.p12', '-storepass', 'changeit'];
  assert.equal((await secured.run('keytool', ['-importcert', '-noprompt', '-file', secured.ca(), ...store])).code, 0);
  const args = ['-Djavax.net.ssl.trustStore=trust.p12', '-Djavax.net.ssl.trustStorePassword=changeit', '-cp',
    join(root, 'build/tools/web3j/*'), join(here, 'Web3jClient.java')];
  assertSuccess(await secured.run('java', args, environmentWith(secured, 'app')), /status 0x1\nstatus 0x1/);
  assertFailure(await secured.run('java', args, environmentWith(secured, 'partner')), /401.*API key is unknown/);
}

/** Runs the quick start's program with its configuration. @param {SecuredChain} secured */
async function fiscoSdk(secured) {
  const { build } = await import('../../conformance/fisco/sdk.mjs');
  assert.equal(build(), undefined);
  const example = join(root, 'examples/fisco-bcos');
  const directory = secured.path('fisco');
  mkdirSync(directory);
  cpSync(join(root, 'examples/contracts/Greeter.json'), secured.path('contracts/Greeter.json'));
  /** @param {string} client */
  const greet = client => {
    writeFileSync(join(directory, 'config.toml'), readFileSync(join(example, 'config.toml'), 'utf8')
      .replace('mychain/clients/greeter', secured.sdk(client)).replace('20200', String(secured.chain.ports.rpc)));
    return secured.run('java', ['-cp', join(root, 'build/fisco/libraries/*'),
      join(example, 'src/main/java/example/Greet.java')], {}, directory);
  };
  assertSuccess(await greet('java'), /Greeting: Hello from Java/);
  assertFailure(await greet('stranger'), /handshake|connect/i);
}

/** web3j and FISCO BCOS's Java SDK. @param {SecuredChain} secured */
export async function java(secured) {
  await web3j(secured);
  await fiscoSdk(secured);
}
