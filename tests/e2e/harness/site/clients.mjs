// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients of a chain whose processes come and go.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { assert, clientPauseMs, ethers, now, post, root, rpc, sleep, transfer, until } from '../chain.mjs';

const Socket = createRequire(join(root, 'tests/demo/package.json'))('ws');
const kRequestMs = 300;   // then a client asks its next address

export const urlOf = service => `http://127.0.0.1:${service.web3}`;

// Sends one transfer after the other and waits for its receipt. It turns to its next address after an error or 300 ms.
// What was acknowledged is never sent again: a transfer that is lost stops it.
export class RoamingClient {
  /** @type {string[]} */ urls;
  account;
  /** @type {string} */ receiver;
  /** @type {number} */ count;

  constructor(urls, account) {
    Object.assign(this, { urls, account, receiver: ethers.Wallet.createRandom().address, count: 0, longestAnswer: 0, longestReceipt: 0 });
    this.running = this.run();
    this.running.catch(() => {});   // end() throws it
  }
  async ask(method, ...params) {
    const began = now(), body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    for (let attempt = 0; ; attempt++) {
      const patience = kRequestMs * 2 ** Math.min(5, Math.floor(attempt / this.urls.length));
      const reply = await post(this.urls[0], body, patience).then(({ text }) => JSON.parse(text), error => ({ error }));
      this.longestAnswer = Math.max(this.longestAnswer, now() - began);
      if (!reply.error || (attempt > 0 && /already known|nonce too low/.test(reply.error.message))) return reply.result;
      assert(now() - began < 60_000, `${method}: ${reply.error.message}`);
      this.urls.push(this.urls.shift());
    }
  }
  async run() {
    for (; !this.over; this.count++) {
      const raw = await transfer(this.account, this.count, this.receiver), began = now();
      await this.ask('eth_sendRawTransaction', raw);
      await until(`the receipt of acknowledged transfer ${this.count}`, 60_000, () => this.ask('eth_getTransactionReceipt', ethers.keccak256(raw)));
      this.longestReceipt = Math.max(this.longestReceipt, now() - began);
      await sleep(10 + clientPauseMs);
    }
  }
  async end() {
    this.over = true;
    await this.running;
  }
  async checkAt(url) {
    const received = Number(await rpc(url, 'eth_getBalance', this.receiver, 'latest'));
    assert(received === this.count, `${this.count} transfers were acknowledged, and ${received} ran`);
  }
}

// A WebSocket session that follows the blocks and, if `asks`, sends a request every 5 ms and counts the answers to each.
export class Session {
  socket;
  heads;
  answers;
  /** @type {boolean} */ isClosed;
  /** @type {NodeJS.Timeout} */ timer;

  static async open(url, asks = false) {
    const session = Object.assign(new Session(), { socket: new Socket(url.replace('http', 'ws')), heads: [], answers: [], longestPause: 0 });
    session.socket.on('error', () => {}).on('close', () => { session.isClosed = true; }).on('message', text => session.hear(JSON.parse(text)));
    await until('the session is open', 20_000, () => session.socket.readyState === Socket.OPEN);
    session.ask('eth_subscribe', 'newHeads');
    await until('it has subscribed', 20_000, () => session.answers[0]);
    if (asks) session.timer = setInterval(() => session.ask('eth_getBlockByNumber', 'latest', false), 5 + clientPauseMs).unref();
    return session;
  }
  ask(method, ...params) { this.socket.send(JSON.stringify({ jsonrpc: '2.0', id: this.answers.push(0) - 1, method, params }), () => {}); }
  hear({ id, params }) {
    if (id !== undefined) { this.answers[id]++; return; }
    this.heads.push(Number(params.result.number));
    this.longestPause = Math.max(this.longestPause, now() - (this.heardAt ?? now()));
    this.heardAt = now();
  }
  async end() {
    clearInterval(this.timer);
    assert(!this.isClosed, 'a session was closed');
    await until('every request has an answer', 20_000, () => this.answers.every(count => count > 0));
    this.socket.terminate();
    assert(this.answers.every(count => count === 1), 'a request has two answers');
    assert(this.heads.length > 0 && this.heads.every((number, i) => number === this.heads[0] + i), 'a subscriber missed a block or got one twice');
  }
}
