// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every kind of credential and every entry point. checkTable() compares both with the product's reference pages and
// with the kinds of names in its record of revocations, so a new port or credential must be added here.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { Channel } from '../../conformance/fisco2/channel.mjs';
import { Socket, callWith } from '../harness/access.mjs';
import { root, until } from '../harness/chain.mjs';

const kWeb3Call = ['eth_blockNumber'], kNativeCall = ['getBlockNumber', '1', ''], kFisco2Call = ['getBlockNumber', 1];

const optionsFor = (world, secret) => ({ token: secret.token, tls: { ...world.tls, ...secret.tls } });
// A refusal is an HTTP status, a TLS alert or a closed port. Any other error fails the test.
function refused(error) {
  if (error.status === 401 || /alert|ECONNRESET|ECONNREFUSED|EPIPE|hang up/.test(`${error.code} ${error.message}`)) return false;
  throw error;
}
const overHttp = call => (world, port, secret) =>
  callWith(`https://127.0.0.1:${port}`, optionsFor(world, secret), ...call).then(reply => reply.json?.result !== undefined, refused);
const overWebSocket = isNative => (world, port, secret) =>
  Socket.open(`https://127.0.0.1:${port}`, { ...optionsFor(world, secret), isNative }).then(socket => {
    socket.close();
    return true;
  }, refused);

// The Channel protocol has no field for a token, so only a certificate can get in.
const overChannel = (world, port, secret) => Channel.connect(port, optionsFor(world, secret).tls).then(channel => {
  channel.close();
  return true;
}, error => (/closed the connection/.test(error.message) ? false : refused(error)));

// The server sends an alert for a certificate that it rejects. Otherwise it speaks, or closes after the client's goodbye.
const overTls = (world, port, { tls }) => new Promise(resolve => {
  const socket = connect({ host: '127.0.0.1', port, ...tls, rejectUnauthorized: false }, () => socket.end());
  socket.on('data', () => resolve(true)).on('close', () => resolve(true));
  socket.on('error', error => resolve(!/alert|ECONNREFUSED/.test(`${error.code} ${error.message}`)));
});

// Starts the node that has the key, and waits until the other side has accepted or denied it.
async function asPeer(world, port, { peer }) {
  const denials = async () => Number((await world.gateway().page('metrics')).text.match(/^hanse_gateway_refused_total.*"denied".* (\d+)$/m)?.[1] ?? 0);
  const isConnected = async () => /^hanse_gateway_peer_connected.* 1$/m.test((await peer.page('metrics').catch(() => ({ text: '' }))).text);
  if (!await overTls(world, port, { tls: world.control.node.tls })) return false;
  const before = await denials();
  world.launch(peer);
  await until('the peer is accepted or denied', 60_000, async () => await isConnected() || await denials() > before);
  const isAccepted = await isConnected();
  await peer.stop('SIGKILL');
  return isAccepted;
}

// `key` is the port's key in config.ini, and `takes` the form of the credentials that can be presented there.
export const entryPoints = [
  { name: 'Web3 over HTTP', key: 'web3_port', takes: 'client', admits: overHttp(kWeb3Call) },
  { name: 'Web3 over WebSocket', key: 'web3_port', takes: 'client', admits: overWebSocket(false) },
  ...['native_port', 'wasm_port'].flatMap(key => [
    { name: `${key} over HTTP`, key, takes: 'client', admits: overHttp(kNativeCall) },
    { name: `${key} over WebSocket`, key, takes: 'client', admits: overWebSocket(true) }]),
  { name: 'the 2.x API over HTTP', key: 'native_port', takes: 'client', admits: overHttp(kFisco2Call) },
  { name: 'the Channel protocol', key: 'native_port', takes: 'client', needsCertificate: true, admits: overChannel },
  { name: 'the P2P handshake', key: 'listen_port', takes: 'node', admits: overTls },
  { name: 'a P2P session', key: 'listen_port', takes: 'peer', admits: asPeer },
  ...['rpc_port', 'gateway_port', 'executor_port', 'port'].map(key => ({ name: `the site's ${key}`, key, takes: 'service', admits: overTls })),
];

// `covers` names the keys and sections of the policy, and the kinds of names in the record.
export const credentials = [
  { name: 'the key of a revoked client', form: 'client', covers: ['keys', 'revoked', 'client:'],
    issue: world => world.addKey('leaver'), revoke: world => world.command('client', 'revoke', 'leaver') },
  { name: 'a removed key', form: 'client', covers: ['key:'],
    issue: world => world.addKey('careless'), revoke: (world, { id }) => world.command('client', 'revoke', 'careless', '--key', id) },
  { name: 'a rotated key', form: 'client', covers: [],
    issue: world => world.addKey('rotating'), revoke: world => world.command('client', 'rotate', 'rotating', '--overlap', '1s') },
  { name: 'the certificate of a revoked client', form: 'client', covers: ['certificates', 'certificate:'],
    issue: world => world.addCertificate('listed'), revoke: world => world.command('client', 'revoke', 'listed') },
  { name: 'a revoked client certificate', form: 'client', covers: [],
    issue: world => world.addCertificate('stolen'), revoke: world => world.command('certificate', 'revoke', 'stolen') },
  { name: 'a client of a distrusted CA', form: 'client', covers: ['ca:'],
    issue: world => world.foreign('sdk/sdk'), revoke: world => world.command('certificate', 'distrust', 'expelled-ca') },
  { name: 'a node of a distrusted CA', form: 'node', covers: [], issue: world => world.foreign('node0/conf/tls'), revoke: () => {} },
  { name: 'a JWT', form: 'client', covers: ['[issuer NAME]', 'token:'],
    issue: world => world.jwt('mallory'), revoke: world => world.deny('[issuer idp]', 'mallory') },
  { name: 'a wallet session', form: 'client', covers: ['[wallet]', 'account:'],
    issue: world => world.walletSession(), revoke: (world, { address }) => world.deny('[wallet]', address) },
  { name: 'a node certificate', form: 'node', covers: [],
    issue: world => world.identity('node2/conf/tls'), revoke: world => world.command('certificate', 'revoke', 'node2') },
  { name: 'a node key', form: 'peer', covers: ['node:'], issue: world => world.peer('node1'), revoke: (world, { id }) => world.denyNode(id) },
  { name: 'a service certificate', form: 'service', covers: [], needsSite: true,
    issue: world => world.identity('node0/rpc1/site/tls'), revoke: world => world.run('site', 'remove', world.node.dir, 'rpc1') },
];

// The ports of fabric.ini are left out: a channel revokes its identities in configuration blocks (fabric/updates.mjs).
const kElsewhere = {
  console_port: 'It accepts none of these credentials. Its users and sessions are rows of the console database (sign-in.mjs).',
};
const kNotCredentials = ['[access]', '[client NAME]', '[contract NAME]', '[audit]', 'mode', 'anonymous', 'trusted_proxies', 'role', 'accounts'];

export function checkTable() {
  const read = path => readFileSync(join(root, path), 'utf8'), all = (text, pattern) => [...text.matchAll(pattern)].map(match => match[1]);
  const ports = all(read('docs/reference/config.md'), /^\| `((?:\w+_)?port)` /gm);
  const policy = read('docs/reference/access-policy.md'), sectionOf = name => policy.split(`## \`${name}\``)[1].split('\n## ')[0];
  const kinds = [...all(policy, /^## `(\[.*\])`$/gm), ...['[access]', '[client NAME]'].flatMap(name => all(sectionOf(name), /^\| `(\w+)` /gm)),
    ...all(read('src/node/revocation/revocations.cpp'), /revocation_name\("(\w+)"/g).map(kind => `${kind}:`)];
  assert(ports.length > 5 && kinds.length > 15, 'the reference pages have changed their format');
  assert.deepEqual(ports.filter(key => !kElsewhere[key] && !entryPoints.some(entry => entry.key === key)), [], 'ports that the table lacks');
  const covered = [...kNotCredentials, ...credentials.flatMap(one => one.covers)];
  assert.deepEqual(kinds.filter(kind => !covered.includes(kind)), [], 'credentials that the table lacks');
  for (const one of credentials) assert(entryPoints.some(entry => entry.takes === one.form), `no entry point takes ${one.name}`);
}
