// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A signer that sends, a proxy that loses messages, and the commands of one user.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { ethers, get, hanse, post, root, rpc, until } from '../harness/chain.mjs';
import { freePorts } from '../harness/ports.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

export const payee = (/** @type {number} */ n) => `0x${(0xabc0000 + n).toString(16).padStart(40, '0')}`;
/** @type {(url: string, address: string) => Promise<number>} */
export const balanceOf = async (url, address) => Number(await rpc(url, 'eth_getBalance', address, 'latest'));

/** Starts a command with the chain's own home directory. @param {Chain} chain @param {...string} args */
export function command(chain, ...args) {
  const env = { ...process.env, HOME: join(chain.dir, '..') };
  /** @type {import('node:child_process').ChildProcess} */
  let child;
  /** @type {Promise<{ status: unknown, stdout: string, stderr: string }>} */
  const ended = new Promise(done => {
    child = execFile(hanse, args, { env }, (error, stdout, stderr) => done({ status: error ? error.code ?? error.signal : 0, stdout, stderr }));
  });
  return Object.assign(ended, { interrupt: () => child.kill('SIGINT') });
}

/**
 * Forwards to a node. `fate` decides for each body. With 'answer stale', it forwards to `staleUrl` as well, and returns
 * that response. With 'hide look-ups', the node gets an unknown method in place of each payment look-up.
 * @param {string} url @param {(body: string) => string} fate
 */
export async function startProxy(url, fate, staleUrl = url) {
  const server = createServer(async (incoming, outgoing) => {
    try {
      const body = await readText(incoming), decided = fate(body);
      if (decided === 'lose request') throw new Error(decided);
      if (decided === 'be busy') return void outgoing.writeHead(503).end();
      if (decided === 'repeat request' || decided === 'answer stale') await post(url, body, 60_000);
      const forwarded = decided === 'hide look-ups' ? body.replaceAll('getPayment', 'blocked') : body;
      const { text } = await post(decided === 'answer stale' ? staleUrl : url, forwarded, 60_000);
      if (decided === 'lose response') throw new Error(decided);
      outgoing.setHeader('content-type', 'application/json').end(text);
    } catch { outgoing.destroy(); }
  }).unref();
  server.on('connection', socket => socket.unref());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`;
}

/** Returns the access list that carries an ID. @param {string} id */
export const accessListOf = (id, deadline = 0) => [
  { address: ethers.toBeHex(0x1100, 20), storageKeys: [ethers.id(id)] },
  ...(deadline ? [{ address: ethers.toBeHex(0x1101, 20), storageKeys: [ethers.toBeHex(deadline, 32)] }] : []),
];

/** Returns the manual's code examples in a language. @param {string} language */
export const examplesIn = language =>
  [...readFileSync(join(root, 'docs/develop/exactly-once.md'), 'utf8').matchAll(new RegExp(`^\`{3}${language}\\n([^]*?)^\`{3}`, 'gm'))]
    .map(match => match[1]);

export class Signer {
  /** @type {import('node:child_process').ChildProcess} */ process;
  /** @type {string} */ base;
  /** @type {string} */ account;
  /** @type {string} */ url; // of a caller who may do anything
  /** @type {string} */ dir;
  /** @type {Chain} */ chain;

  /** Creates a signer for test0. @param {Chain} chain @param {string[]} nodes @param {string} settings */
  static async make(chain, nodes, { name = 'signer', settings = '', sm = false } = {}) {
    const signer = Object.assign(new Signer(), { chain, dir: join(chain.dir, '..', name) });
    const port = await freePorts(19000, 1), password = join(chain.dir, '../password');
    writeFileSync(password, 'a password for the test\n');
    signer.base = `http://127.0.0.1:${port}`;
    signer.account = chain.json('signer', 'add-key', signer.dir, '--from', 'test0', '--password-file', password, ...(sm ? ['--sm'] : [])).address;
    signer.url = signer.allow('payments', '--unlimited', '--reads');
    const file = join(signer.dir, 'signer.ini');
    writeFileSync(file, readFileSync(file, 'utf8').replace('8700', String(port)));
    appendFileSync(file, `\n[sender]\nrpc = ${nodes.join(', ')}\n${settings}\n`);
    return signer;
  }

  /** Returns a new caller's URL. @param {string} name @param {...string} rights */
  allow(name, ...rights) {
    return `${this.base}/key/${this.chain.json('signer', 'allow', this.dir, name, '--from', this.account, ...rights).token}`;
  }

  /** @param {NodeJS.ProcessEnv} [env] */
  async start(env) {
    this.process = spawn(hanse, ['signer', 'run', this.dir, '--password-file', join(this.dir, '../password')], { stdio: 'ignore', env });
    this.process.unref();
    await until('the signer answers', 30_000, () => get(`${this.base}/healthz`).catch(() => false));
    return this;
  }

  async kill() {
    this.process.ref();
    const ended = this.process.exitCode === null && this.process.signalCode === null ? once(this.process, 'exit') : null;
    this.process.kill('SIGKILL');
    await ended;
  }

  /** Returns the responses to a batch, in order. @param {[method: string, ...params: unknown[]][]} calls */
  async batch(calls, url = this.url) {
    const body = JSON.stringify(calls.map(([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params })));
    return JSON.parse((await post(url, body, 60_000)).text);
  }

  /** @type {(key: string | undefined, to: string, value?: number) => [string, object]} */
  payment = (idempotencyKey, to, value = 1) =>
    ['eth_sendTransaction', { from: this.account, to, value: `0x${value.toString(16)}`, idempotencyKey }];
}
