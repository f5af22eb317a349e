#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which browser origins and host names the RPC ports accept. All requests go to loopback, with the header fields of a browser.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { accept, hanse, setKey } from './harness/chain.mjs';

const kOrigin = 'https://app.example', kHost = 'node.example';
const kUpgrade = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Version': '13', 'Sec-WebSocket-Key': 'AAAAAAAAAAAAAAAAAAAAAA==' };
const kRejected = [403, undefined];

// Returns the status, and the origin that may read the response.
function send(url, method, headers) {
  return new Promise((resolve, reject) => {
    const finish = response => {
      resolve([response.statusCode, response.headers['access-control-allow-origin']]);
      response.socket.destroy();
    };
    request(url, { method, headers, agent: false }, finish).on('upgrade', finish).on('error', reject).end(method === 'POST' ? '{}' : undefined);
  });
}

// `allowed` is nothing, kOrigin (together with kHost) or '*'.
async function checkPort(url, allowed, { hasWebSocket = true } = {}) {
  assert.equal((await send(url, 'POST', {}))[0], 200);
  for (const [Origin, Host, isAllowed] of [[kOrigin, kHost, Boolean(allowed)], ['https://other.example', 'other.example', allowed === '*']]) {
    assert.deepEqual(await send(url, 'POST', { Origin }), isAllowed ? [200, allowed] : kRejected);
    assert.deepEqual(await send(url, 'OPTIONS', { Origin }), isAllowed ? [204, allowed] : kRejected);
    assert.equal((await send(url, 'POST', { Host }))[0], isAllowed ? 200 : 403);
    if (!hasWebSocket) continue;
    for (const headers of [{ Origin }, { Host, Origin: `http://${Host}` }]) assert.equal((await send(url, 'GET', { ...kUpgrade, ...headers }))[0], isAllowed ? 101 : 403);
  }
}

async function withServer(args, body) {
  const child = spawn(hanse, [...args, '-o', 'json'], { stdio: ['ignore', 'pipe', 'inherit'] }), closed = once(child, 'close');
  try {
    await body(JSON.parse((await Promise.race([once(child.stdout, 'data'), closed]))[0]));
  } finally {
    child.kill();
    await closed;
  }
}

async function checkConfigurations(chain, file) {
  const cases = [
    [undefined, text => text],
    [kOrigin, text => setKey('allowed_hosts', kHost)(setKey('allowed_origins', kOrigin)(text))],
    ['*', text => text.replace(/^(allowed_\w+) =.*/gm, '$1 = *')],
    [undefined, text => text.replace(/^allowed_.*\n/gm, '')],
  ];
  for (const [allowed, edit] of cases) {
    writeFileSync(file, edit(readFileSync(file, 'utf8')));
    chain.start();
    for (const url of [chain.web3(0), chain.native(0)]) await checkPort(url, allowed);
    assert.equal((await send(`${chain.console(0)}/api/v1/blocks`, 'GET', { Origin: chain.console(0) }))[0], 200);
    const monitoring = `http://127.0.0.1:${readFileSync(file, 'utf8').match(/^console_port = (\d+)/m)[1]}`;
    for (const page of ['metrics', 'problems']) assert.equal((await send(`${monitoring}/${page}`, 'GET', { Host: kHost }))[0], allowed ? 200 : 403);
    chain.stop();
  }
}

await accept('origins of a node, a light client and hanse dev', { nodes: 1, form: 'air', args: ['--console', 'viewer'] }, async chain => {
  await checkConfigurations(chain, join(chain.dir, 'node0/config.ini'));
  const light = ['light', 'run', '--genesis', join(chain.dir, 'node0/groups/group0/genesis'), '--from', chain.web3(0), '--port', '0'];
  await withServer(light, ({ url }) => checkPort(url, undefined, { hasWebSocket: false }));
  await withServer([...light, '--allowed-origins', kOrigin, '--allowed-hosts', kHost], ({ url }) => checkPort(url, kOrigin, { hasWebSocket: false }));
  const ports = Object.entries(chain.ports).flatMap(([name, port]) => [`--${name}-port`, String(port)]);
  await withServer(['dev', ...ports], ({ nodes }) => checkPort(nodes[0].web3, '*'));
});

await accept('origins of an RPC service', { nodes: 1, form: 'pro', args: ['--console', 'viewer'] }, chain =>
  checkConfigurations(chain, join(chain.dir, 'node0/rpc0/config.ini')));
