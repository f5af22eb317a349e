// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The harness's HTTP clients do not reuse a connection that the server closed while this process was blocked.
import { equal } from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { ethers, get } from './chain.mjs';

// Closes all connections when it gets a message, as a restart does, and then wakes the test.
const server = `
  const { parentPort } = require('node:worker_threads');
  const server = require('node:http').createServer((request, response) => response.end());
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
  parentPort.on('message', closed => {
    server.closeAllConnections();
    Atomics.store(closed, 0, 1);
    Atomics.notify(closed, 0);
  });`;

const clients = {
  get: async url => (await get(url)).status,
  fetch: async url => {
    const response = await fetch(url);
    await response.text();
    await setImmediate(); // The connection returns to the pool.
    return response.status;
  },
  ethers: async url => (await new ethers.FetchRequest(url).send()).statusCode,
};

for (const [name, statusOf] of Object.entries(clients)) {
  test(`${name} reconnects after a synchronous restart`, async context => {
    const worker = new Worker(server, { eval: true });
    context.after(() => worker.terminate());
    const [port] = await once(worker, 'message');
    for (let restart = 0; restart < 5; ++restart) {
      equal(await statusOf(`http://127.0.0.1:${port}`), 200);
      const closed = new Int32Array(new SharedArrayBuffer(4));
      worker.postMessage(closed);
      Atomics.wait(closed, 0, 0);
    }
  });
}
