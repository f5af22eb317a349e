// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A relay between the hanse command and a node, which records requests and lets a test interfere with them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text as readText } from 'node:stream/consumers';
import { hanse, post, timeoutOf } from '../harness/chain.mjs';

/** @typedef {import('./fixture.mjs').ConfidentialFixture} Fixture */
/** @typedef {{method: string, params: any[], forward: () => Promise<any>, kill: () => void}} Request */
/** @typedef {(request: Request) => Promise<any>} Interceptor Returns the response, or nothing to drop the connection. */

/** @param {Request} request */
export const isSubmission = ({ method }) => method === 'eth_sendRawTransaction' || method === 'sendTransaction';

/**
 * Runs a command with its --rpc replaced by a relay.
 * @param {Pick<Fixture, 'home' | 'env'>} cash @param {string[]} args @param {Interceptor} intercept
 */
export async function runThroughRelay(cash, args, intercept = request => request.forward()) {
  const url = args[args.indexOf('--rpc') + 1];
  let requests = '';
  const server = createServer(async (incoming, outgoing) => {
    const body = await readText(incoming);
    requests += body;
    const forward = async () => JSON.parse((await post(url, body, timeoutOf(60_000))).text);
    const response = await intercept({ ...JSON.parse(body), forward, kill: () => child.kill('SIGKILL') });
    if (response) outgoing.setHeader('content-type', 'application/json').end(JSON.stringify(response));
    else outgoing.destroy();
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const child = spawn(hanse, args.map(arg => (arg === url ? `http://127.0.0.1:${port}` : arg)), { cwd: cash.home, env: cash.env });
  const [stdout, stderr, [status]] = await Promise.all([readText(child.stdout), readText(child.stderr), once(child, 'close')]);
  server.closeAllConnections();
  server.close();
  return { status, stdout, stderr, requests };
}
