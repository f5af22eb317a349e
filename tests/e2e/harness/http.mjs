// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plain HTTP requests for polling. `fetch` takes several times as much CPU time, which would exceed that of the nodes.
import { Agent, request } from 'node:http';
import { setImmediate } from 'node:timers/promises';

// Idle connections are closed before a server would close them.
const agent = new Agent({ keepAlive: true, timeout: 4000 });

// The caller may just have restarted a server synchronously. A full turn of the event loop discards closed connections.
export async function discardClosedConnections() {
  await setImmediate();
  await setImmediate();
}

/**
 * Sends a GET request, or a POST request with a JSON body. Never retries. Rejects with a TimeoutError after `timeoutMs`.
 * @param {string} url
 * @param {string | Buffer | undefined} body
 * @param {number} timeoutMs
 * @returns {Promise<{ status: number, text: string }>}
 */
export async function send(url, body, timeoutMs) {
  await discardClosedConnections();
  const options = body === undefined ? { agent } : { agent, method: 'POST', headers: { 'content-type': 'application/json' } };
  let timer;
  return new Promise((resolve, reject) => {
    const call = request(url, options, response => {
      let text = '';
      response.setEncoding('utf8').on('data', chunk => { text += chunk; });
      response.on('error', reject).on('end', () => resolve({ status: response.statusCode, text }));
    });
    call.on('error', reject).end(body);
    timer = setTimeout(() => {
      reject(new DOMException(`no response from ${url} within ${timeoutMs} ms`, 'TimeoutError'));
      call.destroy();
    }, timeoutMs);
  }).finally(() => clearTimeout(timer));
}
