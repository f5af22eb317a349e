// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients of a chain whose processes come and go.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { assert, clientPauseMs, now, root, until } from '../chain.mjs';

const Socket = createRequire(join(root, 'demo/package.json'))('ws');

export const urlOf = service => `http://127.0.0.1:${service.web3}`;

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
