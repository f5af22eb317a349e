// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stages for Hanse's short-lived commands.
import assert from 'node:assert/strict';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, root, until } from '../harness/chain.mjs';

/** @typedef {import('./secured-chain.mjs').SecuredChain} SecuredChain */

const kNeedsCredential = /HTTP status 401 \(a credential is required.*\); give an API key or token .*(HANSE_RPC_TOKEN|token_file)/;
const kRules = '[chain]\ntable = transactions\n[field.hash]\nfile = Hash\nchain = transaction_hash\n[match.by_hash]\nkeys = hash\n';

/** @param {SecuredChain} secured */
async function everyCommand(secured) {
  const greeter = join(root, 'examples/contracts/Greeter.json');
  const { contract: address, transaction: hash } =
    await secured.json(['contract', 'deploy', greeter, '--from', 'test0', ...secured.options()]);
  const web3 = ['--rpc', secured.web3(), '--rpc-ca', secured.ca()];
  const sockets = ['--rpc', secured.web3().replace('https', 'wss'), '--rpc-ca', secured.ca()];
  const native = ['--rpc', secured.chain.native(0)];
  const commandLines = [
    ['contract', 'send', address, 'setGreeting(string)', 'secure', '--from', 'test0', ...web3],
    ['contract', 'call', address, 'greeting()(string)', ...web3],
    ['block', 'show', ...web3],
    ['tx', 'show', hash, ...web3],
    ['receipt', 'show', hash, '--group', 'group0', ...native],
    ['proof', 'make', 'proof.json', '--receipt', hash, ...web3],
    ['group', 'usage', ...native],
    ['amop', 'publish', 'news', 'text', '--all', ...native],
    ['bench', 'transfer', '--txs', '20', ...web3],
    ['bench', 'transfer', '--txs', '20', ...sockets],
    ['bench', 'native', '--txs', '20', ...native],
    ['export', 'init', 'commands.ini', ...web3],
  ];
  for (const args of commandLines) {
    await secured.failsForStranger(args, kNeedsCredential);
    await secured.succeeds([...args, '--rpc-token-file', secured.path('app.key')]);
  }
  await secured.succeeds(['export', 'run', 'commands.ini', '--to-block', 'latest']);
  await secured.succeeds(['export', 'verify', 'commands.ini']);

  secured.write('rules.ini', `[source]\nurl = ${secured.web3()}\nca = ca-0.crt\n${kRules}`);
  secured.write('business.csv', `Hash,Note\n${hash},deployment\n`);
  const reconcile = ['reconcile', 'rules.ini', 'business.csv', '--to-block', '1', '--proofs', 'proofs'];
  await secured.failsForStranger(reconcile, /a credential is required.*`token_file`/);
  await secured.succeeds([...reconcile, '--rpc-token-file', 'app.key']);
  assert.equal(readdirSync(secured.path('proofs')).length, 1);
}

/** @param {SecuredChain} secured */
async function everyFormOfCredential(secured) {
  const { keys } = secured;
  /** @param {string} url @param {string[]} more */
  const show = (url, ...more) => ['block', 'show', '--rpc', url, ...more];
  const ca = ['--rpc-ca', secured.ca()];
  await secured.succeeds(show(secured.web3()), secured.environment());
  await secured.succeeds(show(secured.web3()), { SSL_CERT_FILE: secured.ca(), HANSE_RPC_TOKEN_FILE: 'app.key' });
  await secured.succeeds(show(`${secured.web3()}/key/${keys.app}`, ...ca));
  await secured.succeeds(show(secured.web3().replace('//', `//app:${keys.app}@`), ...ca));
  await secured.succeeds(show(`https://127.0.0.1:${secured.chain.ports.web3 + 1}/key/${keys.partner}`, '--rpc-ca', secured.ca(1)));
  await secured.succeeds(show(secured.native(), '--group', 'group0', '--rpc-sdk', secured.sdk()));
  const files = ['--group', 'group0', '--rpc-ca', join(secured.sdk(), 'ca.crt'), '--rpc-server-name', 'node0'];
  await secured.succeeds(show(secured.native(), ...files, '--rpc-certificate', join(secured.sdk(), 'sdk.crt'), '--rpc-key',
    join(secured.sdk(), 'sdk.key')));

  await secured.fails(show(`${secured.web3()}/key/${keys.partner}`, ...ca), /\/key\/\*\*\*: the key or token was rejected/);
  await secured.fails(['block', 'show', ...secured.options('viewer')], /access denied: /);
  await secured.fails(show(secured.web3()), /untrusted CA; give the server's CA with --rpc-ca/);
  await secured.fails(show(secured.web3().replace('localhost', '127.0.0.1'), ...ca), /is for localhost, not for 127.0.0.1/);
  await secured.fails(show(secured.chain.web3(0)), /TLS is required.*use an https:\/\/ URL/);
  await secured.fails(show(secured.chain.console(0).replace('http', 'https'), ...ca), /does not use TLS|untrusted CA/);
  await secured.fails(show(secured.native(), ...files), /give a client certificate with --rpc-certificate/);
  await secured.fails(show(secured.native(), '--group', 'group0', '--rpc-sdk', secured.sdk('stranger')), /401 .*stranger/);

  const amop = ['--rpc', secured.native().replace('https', 'wss'), '--rpc-sdk', secured.sdk()];
  await secured.during(['amop', 'subscribe', 'orders', '--answer', 'received', ...amop], () =>
    until('the subscriber replies', 10_000, async () =>
      (await secured.succeeds(['amop', 'publish', 'orders', 'rye', ...amop])).includes('received')));
}

/** Commands that are given a URL. @param {SecuredChain} secured */
export async function commands(secured) {
  await everyCommand(secured);
  await everyFormOfCredential(secured);
}

/** Commands that are given a directory. @param {SecuredChain} secured */
export async function directories(secured) {
  const { dir } = secured.chain;
  /** @param {Record<string, string>} env */
  const blockHashes = async env => JSON.parse((await secured.run(hanse, ['chain', 'status', dir, '-o', 'json'], env)).out)
    .nodes.map((/** @type {{ block_hash?: string }} */ node) => Boolean(node.block_hash));
  assert.deepEqual(await blockHashes({}), [true, true]);
  const node0 = join(dir, 'node0');
  const commands = [['committee', 'show', node0], ['group', 'usage', node0], ['node', 'promote', node0, 'node0', '--weight', '2']];
  await secured.succeeds(commands[0]);
  // Another user cannot read node0's token.
  rmSync(join(node0, 'rpc.token'));
  assert.deepEqual(await blockHashes({}), [false, true]);
  // node1 would reject node0's key, so its status shows that it did not receive that key.
  assert.deepEqual(await blockHashes(secured.environment()), [true, true]);
  assert.deepEqual(await blockHashes({ HANSE_RPC_SDK: secured.sdk() }), [true, true]);
  const files = { HANSE_RPC_CERTIFICATE: join(secured.sdk(), 'sdk.crt'), HANSE_RPC_KEY: join(secured.sdk(), 'sdk.key') };
  assert.deepEqual(await blockHashes(files), [true, true]);

  assert.ok((await secured.succeeds(['chain', 'start', dir])).includes(`Web3 https://127.0.0.1:${secured.chain.ports.web3}`));
  for (const args of commands) {
    await secured.failsForStranger(args, kNeedsCredential);
    await secured.succeeds(args, { HANSE_RPC_TOKEN_FILE: 'app.key' });
  }
}

/** @param {SecuredChain} secured */
export async function limits(secured) {
  for (const scheme of ['https', 'wss']) {
    const options = secured.options('slow').map(word => word.replace(/^https/, scheme));
    const report = await secured.json(['bench', 'transfer', '--txs', '50', ...options]);
    assert.equal(report.committed, 50);
    assert.ok(report.rate_limited > 0, JSON.stringify(report));
  }
  // The benchmark has used up the client's budget.
  await secured.transfer('slow');
}
