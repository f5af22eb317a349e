// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client of FISCO BCOS's port that stays connected. Its answers, and why its connection ended.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { until } from './chain.mjs';

// `folder`: what `hanse client new` makes.
export function connectTls(host, port, folder) {
  const file = name => readFileSync(join(folder, name));
  const socket = connect({ host, port, ca: file('ca.crt'), cert: file('sdk.crt'), key: file('sdk.key'), checkServerIdentity: () => undefined });
  const self = { heard: '', ended: undefined, ask() {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'getBlockNumber', params: ['group0', ''] });
    socket.write(`POST / HTTP/1.1\r\nHost: x\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
  }, close: () => socket.destroy() };
  socket.on('data', data => { self.heard += data; }).on('error', error => { self.ended ??= error.message; }).on('close', () => { self.ended ??= 'closed'; });
  return self;
}

export async function served(one) {
  one.heard = '';
  one.ask();
  await until('a client is answered', 10_000, () => /"result":\d+/.test(one.heard));
}
