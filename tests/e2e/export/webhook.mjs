// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A webhook receiver. It verifies signatures and ignores a message whose id it has seen, as a real receiver must.
import { createHash, createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { assert, freePorts } from '../harness/chain.mjs';
import { parseAsText } from './json-rows.mjs';

function isAuthentic(secret, headers, body) {
  const time = headers['webhook-timestamp'];
  const signature = createHmac('sha256', secret).update(`${headers['webhook-id']}.${time}.`)
    .update(body).digest('base64');
  return Math.abs(Date.now() / 1000 - Number(time)) < 300
    && headers['webhook-signature']?.split(' ').includes(`v1,${signature}`);
}

class Inbox {
  digests = new Map();
  changes = [];
  hasChangedBody = false;

  receive(id, body) {
    const digest = createHash('sha256').update(body).digest('hex');
    if (this.digests.has(id)) {
      this.hasChangedBody ||= this.digests.get(id) !== digest;
      return;
    }
    this.digests.set(id, digest);
    for (const change of parseAsText(body.toString()).data.changes) this.changes.push(change);
  }

  // Duplicate inserts are kept, so that tests notice them.
  rows(table) {
    assert(!this.hasChangedBody, 'a webhook id was repeated with another body');
    const rows = new Map();
    for (const { operation, key, row } of this.changes.filter(change => change.table === table)) {
      if (operation === 'delete') rows.delete(JSON.stringify(key));
      else rows.set(operation === 'insert' ? rows.size : JSON.stringify(key), row);
    }
    return [...rows.values()];
  }
}

export async function start(directory) {
  mkdirSync(directory, { recursive: true });
  const secret = randomBytes(32);
  const secretFile = join(directory, 'secret');
  writeFileSync(secretFile, `whsec_${secret.toString('base64')}\n`);
  const port = await freePorts(22400, 1);
  const inboxes = new Map();
  // A test can queue statuses here, to be returned after a message is stored. 0 drops the connection instead.
  const statuses = [];

  const server = createServer(async (request, response) => {
    const body = await buffer(request).catch(() => null);
    if (!body) return;
    const inbox = inboxes.get(request.url.slice(1));
    let status = 401;
    if (inbox && isAuthentic(secret, request.headers, body)) {
      inbox.receive(request.headers['webhook-id'], body);
      status = statuses.shift() ?? 204;
    }
    if (status === 0) response.destroy();
    else response.writeHead(status).end();
  });

  async function kill() {
    const closed = new Promise(done => { server.close(done); });
    server.closeAllConnections();
    await closed;
  }

  async function restart() {
    await kill();
    await once(server.listen(port, '127.0.0.1'), 'listening');
  }

  async function sink(id) {
    if (!inboxes.has(id)) inboxes.set(id, new Inbox());
    return ['type = webhook', `url = http://127.0.0.1:${port}/${id}`, `secret_file = ${secretFile}`,
      `state_directory = ${join(directory, id)}`, `max_request_bytes = ${80 << 20}`].join('\n');
  }

  await restart();
  const rows = async (id, table) => inboxes.get(id).rows(table);
  return { name: 'webhook', statuses, sink, rows, kill, restart, stop: kill };
}
