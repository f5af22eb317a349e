// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Access policies, credentials and TLS for the end-to-end tests.
import { execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { root, until } from './chain.mjs';

/** @typedef {import('./chain.mjs').Chain} Chain */
/** @typedef {{ca?: string | Buffer, cert?: string | Buffer, key?: string | Buffer}} Tls */
/** @typedef {{token?: string, headers?: Record<string, string>, tls?: Tls, timeoutMs?: number, agent?: import('node:http').Agent}} Options */

const WebSocket = createRequire(join(root, 'demo/package.json'))('ws');

export const kAccessDenied = 4100;
// The start of a policy.
export const kAdminRole = '[access]\n\n[role admin]\nclasses = *\n';

/** Returns an API key, and its entry for `keys` in a policy. @param {Date} [expires] */
export function newKey(expires) {
  const key = `hk_${randomBytes(32).toString('hex')}`;
  const hash = createHash('sha256').update(key).digest('hex');
  return { key, entry: `sha256:${hash}${expires ? ` until ${expires.toISOString()}` : ''}` };
}

/** Returns the directories of node i and its standby. @param {Chain} chain @param {number} i */
export const memberDirs = (chain, i) => [join(chain.dir, `node${i}`), join(chain.dir, `node${i}/standby0`)].filter(existsSync);

/**
 * Sets keys of [rpc] for node i, its standby and those of the named services that exist.
 * @param {Chain} chain @param {number} i @param {Record<string, string>} keys @param {string[]} services
 */
export function configureRpc(chain, i, keys, services = []) {
  const dirs = [...memberDirs(chain, i), ...services.map(name => join(chain.dir, `node${i}`, name)).filter(existsSync)];
  for (const file of dirs.map(dir => join(dir, 'config.ini'))) {
    let text = readFileSync(file, 'utf8');
    for (const [key, value] of Object.entries(keys))
      text = text.replace(new RegExp(`^${key} = .*\n`, 'm'), '').replace('[rpc]\n', `[rpc]\n${key} = ${value}\n`);
    writeFileSync(file, text);
  }
}

/**
 * Writes conf/access.ini, and `files` next to it, for node i and its standby. It applies from the next start or reload.
 * @param {Chain} chain @param {number} i @param {string | Buffer} policy @param {Record<string, string>} files
 */
export function writePolicy(chain, i, policy, files = {}) {
  for (const dir of memberDirs(chain, i))
    for (const [name, text] of Object.entries({ ...files, 'access.ini': policy })) writeFileSync(join(dir, 'conf', name), text, { mode: 0o600 });
  configureRpc(chain, i, { access_policy: 'conf/access.ini' });
}

/** Sends SIGHUP to node i and its standby, if they run. @param {Chain} chain @param {number} i */
export function sendReload(chain, i) {
  for (const file of memberDirs(chain, i).map(dir => join(dir, 'node.pid')).filter(existsSync)) {
    const pid = parseInt(readFileSync(file, 'utf8'));
    try {
      if (pid) process.kill(pid, 'SIGHUP');
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ESRCH') throw error;
    }
  }
}

/** Returns a metric of the process that serves node i's clients. @param {Chain} chain @param {number} i @param {string} series */
export async function clientMetric(chain, i, series) {
  const config = ['rpc0/config.ini', 'config.ini'].map(name => join(chain.dir, `node${i}`, name)).filter(existsSync)[0];
  const port = readFileSync(config, 'utf8').match(/^console_port = (\d+)/m)?.[1];
  const lines = (await (await fetch(`http://127.0.0.1:${port}/metrics`)).text()).split('\n');
  return Number(lines.find(line => line.startsWith(`${series} `))?.slice(series.length) ?? 0);
}

/**
 * Replaces the policy of the running node i with a different one, and waits until it is in force.
 * @param {Chain} chain @param {number} i @param {string | Buffer} policy @param {Record<string, string>} files
 */
export async function changePolicy(chain, i, policy, files = {}) {
  const before = await clientMetric(chain, i, 'hanse_access_policy_hash');
  writePolicy(chain, i, policy, files);
  sendReload(chain, i);
  await until('the new policy is in force', 10_000, async () => await clientMetric(chain, i, 'hanse_access_policy_hash') !== before);
}

/**
 * Gives node i's Web3 port a new self-signed certificate for localhost and 127.0.0.1, and returns its path.
 * @param {Chain} chain @param {number} i
 */
export function writeWeb3Certificate(chain, i) {
  const [first, ...others] = memberDirs(chain, i).map(dir => join(dir, 'conf/web3'));
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-days', '90', '-subj', '/CN=localhost',
    '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1', '-keyout', `${first}.key`, '-out', `${first}.crt`], { stdio: 'ignore' });
  for (const other of others)
    for (const extension of ['.crt', '.key']) writeFileSync(other + extension, readFileSync(first + extension), { mode: 0o600 });
  configureRpc(chain, i, { web3_certificate: 'conf/web3.crt', web3_key: 'conf/web3.key' });
  return `${first}.crt`;
}

/** @param {Options} options */
const headersOf = ({ token, headers }) => ({ ...(token ? { authorization: `Bearer ${token}` } : {}), ...headers });

/**
 * Posts JSON over HTTP or HTTPS.
 * @param {string} url @param {unknown} body @param {Options} options
 * @returns {Promise<{status: number, headers: import('node:http').IncomingHttpHeaders, text: string, json: any}>}
 */
export function postJson(url, body, options = {}) {
  return new Promise((resolve, reject) => {
    const settings = { method: 'POST', headers: headersOf(options), agent: options.agent ?? false, signal: AbortSignal.timeout(options.timeoutMs ?? 30_000), ...options.tls };
    (url.startsWith('https') ? httpsRequest : httpRequest)(url, settings, response => {
      let text = '';
      response.setEncoding('utf8').on('data', part => { text += part; }).on('error', reject).on('end', () => {
        const json = response.headers['content-type'] === 'application/json' ? JSON.parse(text) : undefined;
        resolve({ status: response.statusCode ?? 0, headers: response.headers, text, json });
      });
    }).on('error', reject).end(JSON.stringify(body));
  });
}

/** @param {string} method @param {unknown[]} params @param {number} id */
export const requestFor = (method, params = [], id = 1) => ({ jsonrpc: '2.0', id, method, params });

/** @param {string} url @param {Options} options @param {string} method @param {unknown[]} params */
export const callWith = (url, options, method, ...params) => postJson(url, requestFor(method, params), options);

/** Encodes a message of FISCO BCOS's WebSocket protocol. @param {number} type @param {string} sequence @param {string | Buffer} payload */
function nativeFrame(type, sequence, payload) {
  const head = Buffer.alloc(8);
  head.writeUInt16BE(type, 2);
  head.writeUInt16BE(sequence.length, 6);
  return Buffer.concat([head, Buffer.from(sequence), Buffer.alloc(2), Buffer.from(payload)]);
}

// A WebSocket to the Web3 port or, with `isNative`, to the FISCO BCOS port.
export class Socket {
  /** @type {any[]} Messages that respond to no request. */
  pushed = [];
  /** @type {Map<string, (message: any) => void>} */
  #waiting = new Map();
  #count = 0;

  /**
   * Rejects with an error whose `status` is the HTTP status if the handshake is turned down.
   * @param {string} url @param {Options & {isNative?: boolean}} options @returns {Promise<Socket>}
   */
  static open(url, options = {}) {
    return new Promise((resolve, reject) => {
      const ws = new WebSocket(url.replace(/^http/, 'ws'), { headers: headersOf(options), handshakeTimeout: 30_000, ...options.tls });
      ws.on('open', () => resolve(new Socket(ws, options.isNative ?? false))).on('error', reject);
      ws.on('unexpected-response', (/** @type {any} */ request, /** @type {any} */ response) => {
        reject(Object.assign(new Error(`status ${response.statusCode}`), { status: response.statusCode }));
        request.destroy();
      });
    });
  }

  /** @param {any} ws @param {boolean} isNative */
  constructor(ws, isNative) {
    this.ws = ws;
    this.isNative = isNative;
    /** @type {Promise<number>} Resolves to the time of closing, as Date.now(). */
    this.closed = new Promise(resolve => ws.on('close', () => resolve(Date.now())));
    ws.on('message', (/** @type {Buffer} */ data) => {
      const end = isNative ? 8 + data.readUInt16BE(6) : 0;
      const message = isNative
        ? { type: data.readUInt16BE(2), status: data.readInt16BE(4), id: data.toString('utf8', 8, end), payload: data.subarray(end + 2) }
        : JSON.parse(data.toString());
      const resolve = this.#waiting.get(String(message.id));
      if (this.#waiting.delete(String(message.id))) resolve?.(message);
      else this.pushed.push(message);
    });
  }

  /** @param {(id: number) => string | Buffer} encode @returns {Promise<any>} */
  #exchange(encode) {
    const id = ++this.#count;
    const response = new Promise(resolve => this.#waiting.set(String(id), resolve));
    this.ws.send(encode(id));
    return Promise.race([response, this.closed.then(() => Promise.reject(new Error('the WebSocket was closed')))]);
  }

  /** Sends a native message and returns the response. @param {number} type @param {string | Buffer} payload */
  exchange(type, payload) { return this.#exchange(id => nativeFrame(type, String(id), payload)); }
  /** Sends a native message that has no response. @param {number} type @param {string | Buffer} payload */
  notify(type, payload) { this.ws.send(nativeFrame(type, '', payload)); }

  /** Returns the whole JSON-RPC response. @param {string} method @param {unknown[]} params */
  async call(method, ...params) {
    if (!this.isNative) return this.#exchange(id => JSON.stringify(requestFor(method, params, id)));
    return JSON.parse((await this.exchange(0x102, JSON.stringify(requestFor(method, params)))).payload.toString());
  }

  close() { this.ws.terminate(); }
}

/** Returns the text of all files in directories named `log` or `audit` below `dir`. @param {string} dir */
export const allLogs = dir => /** @type {string[]} */ (readdirSync(dir, { recursive: true }))
  .filter(name => /(^|\/)(log|audit)\/[^/]+$/.test(name)).map(name => readFileSync(join(dir, name), 'utf8')).join('\n');
