// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients that keep sending transactions in the background while a test changes the chain.
import { accounts, assert, clientPauseMs, ethers, now, post, rpc, sleep, timeoutOf, transfer, until } from './chain.mjs';

/** @typedef {{ transactionHash: string, blockHash: string, status: string, seenAt: number }} Receipt */

// Repeats step(), which a subclass defines, until the loop is stopped or a step throws.
export class Loop {
  pauseMs = clientPauseMs;
  /** @type {Promise<void>} */ running;
  #isStopped = true;

  async step() {}

  start() {
    if (!this.#isStopped) return this;
    this.#isStopped = false;
    this.running = this.#run();
    // stop() throws the error, but the test may time out before it gets there.
    this.running.catch(error => console.log(`a background client has failed: ${error.message}`));
    return this;
  }

  // Resolves when the current step has ended. Rejects if a step has thrown.
  stop() {
    this.#isStopped = true;
    return this.running;
  }

  async #run() {
    while (!this.#isStopped) {
      await this.step();
      if (this.pauseMs) await sleep(this.pauseMs);
    }
  }
}

// Sends one transfer after another and waits for each receipt. A transfer that reverts or times out fails the client.
export class Client extends Loop {
  /**
   * What is repeated, at the next URL, after an error. Any other error fails the client.
   * - `queries`: the queries for a receipt.
   * - `requests`: all requests. An accepted transfer is never sent again, so its loss fails the client.
   * - `transfers`: also an accepted transfer, which a restart may have lost. Each transfer starts at the first URL.
   * @type {'nothing' | 'queries' | 'requests' | 'transfers'}
   */
  retry = 'queries';
  resendMs = Infinity; // An accepted transfer is sent to the next URL if it has no receipt after this time.
  requestMs = Infinity; // Shortens the timeout of a request. It doubles whenever all URLs have failed.
  timeoutMs = 60_000; // For one transfer, with all retries.
  pollMs = 20;
  receiver = accounts[9].address;
  value = 1n;
  /** @type {number} By default, the client queries it. */ nonce;
  urlIndex = 0;

  /** @type {Receipt[]} */ receipts = [];
  resent = 0; // How often `resendMs` has passed.
  longestResponseMs = 0;
  longestReceiptMs = 0;
  #deadline = 0;
  #failedAt = 0;

  /**
   * Starts the client.
   * @param {string | string[]} urls
   * @param {(typeof accounts)[number]} account
   * @param {Partial<Client>} settings Values for the fields above.
   */
  constructor(urls, account, settings = {}) {
    super();
    this.urls = [urls].flat();
    this.account = account;
    Object.assign(this, settings);
    this.start();
  }

  async step() {
    this.nonce ??= Number(await rpc(this.urls[0], 'eth_getTransactionCount', this.account.address, 'pending'));
    if (this.retry === 'transfers') this.urlIndex = 0;
    const began = now();
    this.#deadline = began + timeoutOf(this.timeoutMs);
    const raw = await transfer(this.account, this.nonce++, this.receiver, this.value);
    let receipt;
    while (!receipt) receipt = await this.#send(raw);
    assert(receipt.status === '0x1', `a transfer failed: ${JSON.stringify(receipt)}`);
    this.receipts.push({ ...receipt, seenAt: now() });
    this.longestReceiptMs = Math.max(this.longestReceiptMs, now() - began);
  }

  /** Checks that a node has exactly the transfers of this client, which must be stopped. @param {string} url */
  async checkAt(url) {
    for (const { transactionHash } of this.receipts)
      assert(await rpc(url, 'eth_getTransactionReceipt', transactionHash), `${url} lacks ${transactionHash}`);
    const nonce = Number(await rpc(url, 'eth_getTransactionCount', this.account.address, 'latest'));
    assert(nonce === this.nonce, `${url} has nonce ${nonce} instead of ${this.nonce}`);
  }

  /** Resolves to the receipt, or to undefined if the transfer must be sent again. @param {string} raw */
  async #send(raw) {
    const isRetried = this.retry === 'requests' || this.retry === 'transfers';
    const hash = await this.#request('eth_sendRawTransaction', raw, isRetried);
    assert(hash === ethers.keccak256(raw), `a node returned the wrong hash ${hash}`);
    const sentAt = now();
    do {
      const receipt = await this.#request('eth_getTransactionReceipt', hash, this.retry !== 'nothing');
      if (receipt) return receipt;
      assert(now() < this.#deadline, `no receipt for the accepted transfer ${hash} within ${timeoutOf(this.timeoutMs)} ms`);
      await sleep(this.pollMs);
      if (this.retry === 'transfers' && this.#failedAt > sentAt) return;
    } while (now() - sentAt < this.resendMs);
    this.resent++;
    this.urlIndex++;
  }

  /** @param {string} method @param {string} param @param {boolean} isRetried */
  async #request(method, param, isRetried) {
    const began = now();
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [param] });
    for (let attempt = 0; ; attempt++) {
      const round = Math.floor(attempt / this.urls.length);
      const url = this.urls[this.urlIndex % this.urls.length];
      const response = post(url, body, Math.min(this.requestMs * 2 ** round, timeoutOf(5000)));
      const { result, error } = await response.then(({ text }) => JSON.parse(text)).catch(error => ({ error }));
      this.longestResponseMs = Math.max(this.longestResponseMs, now() - began);
      if (!error) return result;
      // An earlier attempt to send the transfer has succeeded.
      if (isRetried && /already known|nonce too low/.test(error.message)) return ethers.keccak256(param);
      assert(isRetried && now() < this.#deadline, `${method} at ${url}: ${error.message}`);
      this.#failedAt = now();
      this.urlIndex++;
      if (round > 0) await sleep(20);
    }
  }
}

// Clients that survive the restart of any node. They use the funded accounts from index 1.
export class Clients {
  /** @type {Receipt[]} Those of all clients, oldest first. */ receipts = [];
  #clients;

  /** @param {(string | string[])[]} urls Those of each client. @param {Partial<Client>} settings */
  constructor(urls, settings = {}) {
    const shared = { retry: /** @type {const} */ ('transfers'), timeoutMs: 120_000, receipts: this.receipts, ...settings };
    this.#clients = urls.map((own, index) => new Client(own, accounts[index + 1], shared));
  }

  get resent() { return this.#clients.reduce((sum, client) => sum + client.resent, 0); }

  /** Resolves once the clients have received `count` more receipts. @param {number} count */
  async advance(count, timeoutMs = 120_000) {
    const target = this.receipts.length + count;
    await until(`${count} more receipts`, timeoutMs, () => this.receipts.length >= target);
  }

  // The longest time in which no client received a receipt, after the time `since` (as returned by now()).
  longestPauseMs(since = 0) {
    const times = this.receipts.map(receipt => receipt.seenAt);
    return times.slice(1).reduce((longest, time, index) => (time > since ? Math.max(longest, time - times[index]) : longest), 0);
  }

  stop() { return Promise.all(this.#clients.map(client => client.stop())); }
}
