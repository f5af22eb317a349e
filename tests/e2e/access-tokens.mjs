#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// JWTs and wallet sign-in on a real node: forged tokens, expiry, key rotation and a provider's outage under load.
// usage: tests/e2e/access-tokens.mjs [--form pro] [--expiry-ms 3000] [--close-ms 1000]
import assert from 'node:assert/strict';
import { createHmac, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { Signer, encodePart, issued, kAudience, startProvider, startSmallIssuer } from './access-tokens/issuers.mjs';
import { checkSecretChange, checkWalletSignIn, kWalletDomain, signIn } from './access-tokens/wallet.mjs';
import { Socket, allLogs, callWith, changePolicy, kAccessDenied, kAdminRole, writePolicy } from './harness/access.mjs';
import { accept, clientPauseMs, option, sleep } from './harness/chain.mjs';

/** @typedef {Awaited<ReturnType<typeof startProvider>>} Provider */

const kOffline = 'urn:example:offline';
const rsa = new Signer('RS256', 'rsa'), ecdsa = new Signer('ES256', 'ecdsa'), edwards = new Signer('EdDSA', 'edwards');
const small = await startSmallIssuer([rsa, ecdsa]);

/** @param {string} providerUrl @param {string} untrustedUrl */
const policyFor = (providerUrl, untrustedUrl) => `${kAdminRole}
[role reader]
classes = status, read

[role monitor]
classes = status

[role customer]
classes = status, read
confined = yes

[issuer corp]
issuer = ${providerUrl}
audience = ${kAudience}
ca = provider.crt
groups_claim = scope
role.reader = ledger.read

[issuer wrong-ca]
issuer = ${untrustedUrl}
audience = ${kAudience}
ca = provider.crt
default_role = reader

[issuer small]
issuer = ${small.url}
audience = ${kAudience}
groups_claim = realm_access.roles
role.reader = readers
default_role = monitor
denied = mallory

[issuer offline]
issuer = ${kOffline}
audience = ${kAudience}
keys_file = offline.pem
accounts_claim = https://example.com/accounts
default_role = customer

[wallet]
role = customer
domains = ${kWalletDomain}
secret_file = wallet.secret
`;

/** @param {string} url @param {string} token @param {number} status @param {RegExp} reason */
async function expectStatus(url, token, status, reason = /"result"/) {
  const response = await callWith(url, { token }, 'eth_chainId');
  assert.equal(response.status, status, `${reason}: ${response.text}`);
  assert.match(response.text, reason);
}

/** @param {string} url @param {Provider} provider */
async function checkRoles(url, provider) {
  const own = `0x${'11'.repeat(20)}`, other = `0x${'22'.repeat(20)}`;
  /** @param {string} token @param {string} address */
  const balance = async (token, address) => {
    const response = await callWith(url, { token }, 'eth_getBalance', address, 'latest');
    assert.equal(response.status, 200, response.text);
    return response.json.result ?? response.json.error.code;
  };
  assert.equal(await balance(await provider.token(), other), '0x0');
  await expectStatus(url, await provider.token('other'), 401, /maps to a role/);
  await expectStatus(url, await provider.token('ledger.read', 'urn:another:api'), 401, /audience/);
  assert.equal(await balance(ecdsa.token(small.url, { realm_access: { roles: ['readers'] } }), other), '0x0');
  assert.equal(await balance(rsa.token(small.url), other), kAccessDenied);
  const customer = edwards.token(kOffline, { 'https://example.com/accounts': [own] });
  assert.equal(await balance(customer, own), '0x0');
  assert.equal(await balance(customer, other), kAccessDenied);
  assert.equal((await callWith(`${url}/key/${customer}`, {}, 'eth_chainId')).status, 200);
  assert.equal((await callWith(url, { headers: { authorization: `Basic ${btoa(`any:${customer}`)}` } }, 'eth_chainId')).status, 200);
}

/** @param {string} url */
async function checkForgeries(url) {
  const [header, claims, signature] = rsa.token(small.url).split('.'), forger = new Signer('ES256', 'ecdsa');
  const symmetric = `${encodePart({ alg: 'HS256', kid: 'rsa' })}.${claims}`;
  /** @type {[string, RegExp][]} */
  const cases = [
    [`${encodePart({ alg: 'none' })}.${claims}.`, /algorithm/],
    [`${symmetric}.${createHmac('sha256', rsa.pem).update(symmetric).digest('base64url')}`, /algorithm/],
    [ecdsa.token(small.url, {}, { kid: 'rsa' }), /does not match its key/],
    [`${header}.${rsa.token(small.url, { sub: 'root' }).split('.')[1]}.${signature}`, /signature is invalid/],
    [forger.token(small.url, {}, { jwk: forger.jwk }), /signature is invalid/],
    [rsa.token(kOffline), /known key/],
    [rsa.token('urn:example:unknown'), /issuer/],
    [rsa.token(small.url, { aud: 'another' }), /audience/],
    [rsa.token(small.url, { exp: Math.floor(Date.now() / 1000) - 1 }), /expired/],
    [rsa.token(small.url, { exp: undefined }), /exp claim/],
    [rsa.token(small.url, { nonce: 'n', at_hash: 'h' }), /ID token/],
    [rsa.token(small.url, { sub: 'mallory' }), /deny list/],
  ];
  await Promise.all(cases.map(async ([token, reason]) => {
    await expectStatus(url, token, 401, reason);
    await assert.rejects(Socket.open(`${url}/key/${token}`), { status: 401 });
  }));
}

const expiryMs = option('expiry-ms', 3000), closeMs = option('close-ms', 1000);

/** Returns the time at which the node closed the socket. @param {Socket} socket @param {number} ms */
const closedWithin = (socket, ms) => Promise.race([socket.closed, new Promise((_, reject) => {
  setTimeout(reject, ms, new Error('the WebSocket stayed open')).unref();
})]);

/** @param {string} url */
async function checkExpiry(url) {
  const expires = Math.ceil(Date.now() / 1000) * 1000 + expiryMs;
  const tokens = [rsa.token(small.url, { exp: expires / 1000 }), await signIn(url, { expirationTime: new Date(expires) })];
  await Promise.all(tokens.map(async token => {
    const socket = await Socket.open(url, { token });
    assert.ok((await socket.call('eth_chainId')).result);
    const late = await closedWithin(socket, 2 * expiryMs + closeMs) - expires;
    console.log(`a WebSocket was closed ${late} ms after its token expired`);
    assert.ok(late >= 0 && late < closeMs);
    await expectStatus(url, token, 401, /expired/);
  }));
}

// Tokens with invented key IDs trigger the fetch that reveals the withdrawal.
/** @param {string} url */
async function checkWithdrawal(url) {
  const token = ecdsa.token(small.url), before = small.keyRequests;
  const withdrawn = await Socket.open(url, { token }), kept = await Socket.open(url, { token: rsa.token(small.url) });
  small.signers = [rsa];
  await Promise.all(Array.from({ length: 20 }, (_, i) => expectStatus(url, ecdsa.token(small.url, {}, { kid: `junk-${i}` }), 401, /known key/)));
  await closedWithin(withdrawn, closeMs);
  assert.ok(small.keyRequests - before <= 2, `${small.keyRequests - before} fetches`);
  assert.ok((await kept.call('eth_chainId')).result);
  kept.close();
  await expectStatus(url, token, 401, /known key/);
}

/**
 * Runs `action` while four clients call the node, and fails if any call fails. Returns the number of calls.
 * @param {string} url @param {() => string | Promise<string>} nextToken @param {() => Promise<unknown>} action
 */
async function underLoad(url, nextToken, action) {
  const load = { isOver: false, calls: 0 };
  const clients = Array.from({ length: 4 }, async () => {
    while (!load.isOver) {
      const token = await nextToken();
      for (let i = 0; i < 20 && !load.isOver; i++) {
        await expectStatus(url, token, 200);
        load.calls++;
        await sleep(10 + clientPauseMs);
      }
    }
  });
  await Promise.all([...clients, action().finally(() => { load.isOver = true; })]);
  assert.ok(load.calls > 0);
  return load.calls;
}

/** @param {string} url @param {Provider} provider */
async function checkRotationAndOutage(url, provider) {
  const old = await provider.token();
  const duringRotation = await underLoad(url, provider.token, async () => {
    await sleep(300);
    provider.rotate();
    const rotated = await provider.token();
    assert.notEqual(rotated.split('.')[0], old.split('.')[0]);
    await expectStatus(url, rotated, 200);
    await sleep(300);
  });

  // The node has not seen these tokens, so its cache cannot hide a loss of the keys.
  const spare = await Promise.all(Array.from({ length: 41 }, () => provider.token())), last = spare.splice(40)[0];
  provider.stop();
  let turn = 0;
  const duringOutage = await underLoad(url, () => spare[turn++ % spare.length], async () => {
    await expectStatus(url, rsa.token(provider.url), 503, /cannot fetch/);
    for (const token of [old, last]) await expectStatus(url, token, 200);
  });
  console.log(`no failure in ${duringRotation} calls during a rotation and ${duringOutage} during an outage`);
}

await accept('JWTs and wallet sign-in', { nodes: 1 }, async chain => {
  const provider = await startProvider(join(chain.dir, '..')), untrusted = await startProvider(join(chain.dir, '..'));
  const policy = policyFor(provider.url, untrusted.url), url = chain.web3(0);
  const secrets = [randomBytes(32).toString('hex'), randomBytes(32).toString('hex')];
  writePolicy(chain, 0, policy, { 'provider.crt': provider.certificate, 'offline.pem': edwards.pem, 'wallet.secret': secrets[0] });
  chain.configure(0, 'log', 'level', 'trace');
  chain.start();

  await checkRoles(url, provider);
  await checkForgeries(url);
  await checkWalletSignIn(url);
  // These run together, because each waits up to 10 seconds for a fetch.
  const unverifiable = await untrusted.token();
  await Promise.all([checkExpiry(url), checkWithdrawal(url), checkRotationAndOutage(url, provider), expectStatus(url, unverifiable, 503, /cannot fetch/)]);
  await checkSecretChange(url, () => changePolicy(chain, 0, policy, { 'wallet.secret': secrets[1] }));
  await expectStatus(url, edwards.token(kOffline), 200);

  chain.stop();
  const logs = allLogs(chain.dir);
  assert.match(logs, /cannot fetch the signing keys.*certificate/);
  assert.match(logs, /wallet sign-in/);
  assert.match(logs, /another audience/);
  for (const part of [...issued.flatMap(token => token.split('.').slice(-2)), ...secrets])
    assert.ok(!logs.includes(part.slice(-40)), `a log contains ${part}`);
});
