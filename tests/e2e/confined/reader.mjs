// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client that asks for the secrets in every way that it can, and records which of them it was shown.
import { Agent } from 'node:http';
import { inflateSync } from 'node:zlib';
import { Socket, callWith } from '../harness/access.mjs';
import { assert, until } from '../harness/chain.mjs';
import { paramsFor } from './probes.mjs';
import { kGroup, secretsIn } from './secrets.mjs';

/** @typedef {import('./secrets.mjs').Planted} Planted */
/** @typedef {(method: string, ...params: unknown[]) => Promise<any>} Send Resolves to the whole response. */
/** @typedef {'web3' | 'native' | 'fisco2'} Api */

const kSubscribeToEvents = 0x120, kEvents = 0x122, kHandshake = 0x100;
const kParallelRequests = 16;

/** Returns a response as text, with a 2.x batch of receipts decompressed. @param {string} method @param {any} response */
function searchableText(method, response) {
  const isCompressed = method.startsWith('getBatchReceipts') && typeof response.result === 'string';
  return isCompressed ? inflateSync(Buffer.from(response.result, 'base64')).toString() : JSON.stringify(response);
}

export class Reader {
  /** @type {Map<string, string>} The first request that revealed each secret. */
  found = new Map();
  /** @type {Set<string>} The methods that returned a result at least once. */
  served = new Set();
  /** @type {{web3: string[], native: string[]}} */
  filterIds = { web3: [], native: [] };
  requestCount = 0;
  #agent = new Agent({ keepAlive: true });

  /** @param {import('../harness/chain.mjs').Chain} chain @param {string} token */
  static async connect(chain, token) {
    const [web3, native] = await Promise.all([Socket.open(chain.web3(0), { token }), Socket.open(chain.native(0), { token, isNative: true })]);
    return new Reader(chain, token, web3, native);
  }

  /** @param {import('../harness/chain.mjs').Chain} chain @param {string} token @param {Socket} web3 @param {Socket} native */
  constructor(chain, token, web3, native) {
    /** @type {Record<string, Socket>} */
    this.sockets = { web3, native };
    /** @param {string} url @returns {Send} */
    const overHttp = url => async (method, ...params) => (await callWith(url, { token, agent: this.#agent }, method, ...params)).json;
    /** @type {Record<Api, Send>} */
    this.http = { web3: overHttp(chain.web3(0)), native: overHttp(chain.native(0)), fisco2: overHttp(`${chain.native(0)}/v2`) };
  }

  // Subscribes to everything, and installs every kind of filter. Call it before the secrets are planted.
  async watch() {
    const { web3, native } = this.sockets;
    for (const params of [['newHeads'], ['logs', {}], ['newPendingTransactions', true]]) await web3.call('eth_subscribe', ...params);
    native.pushed.push(await native.exchange(kHandshake, JSON.stringify({ minVersion: 1, maxVersion: 2 })));
    await this.subscribeToEvents('live');
    for (const [name, ...params] of /** @type {[string, ...unknown[]][]} */ ([['newFilter', {}], ['newBlockFilter'], ['newPendingTransactionFilter']])) {
      this.filterIds.web3.push((await this.http.web3(`eth_${name}`, ...params)).result ?? '0x1');
      this.filterIds.native.push((await this.http.native(name, kGroup, ...params)).result ?? '0x1');
    }
  }

  /** @param {string} id */
  async subscribeToEvents(id) {
    const { payload } = await this.sockets.native.exchange(kSubscribeToEvents, JSON.stringify({ id, group: kGroup, params: { fromBlock: 1 } }));
    assert(JSON.parse(payload).status === 0, `the event subscription failed: ${payload}`);
  }

  /** Returns the logs that a FISCO BCOS event subscription has delivered. @param {string} id @returns {any[]} */
  events(id) {
    const messages = this.sockets.native.pushed.filter(({ type }) => type === kEvents).map(({ payload }) => JSON.parse(payload));
    return messages.filter(message => message.id === id).flatMap(message => message.result);
  }

  /** Returns the results that the Web3 port's subscriptions have delivered. @returns {any[]} */
  notifications() { return this.sockets.web3.pushed.map(message => message.params.result); }

  /** Waits for the notifications about the planted blocks, and searches them. @param {Planted} planted @param {number} logCount */
  async searchNotifications(planted, logCount) {
    await this.subscribeToEvents('past');
    const lastHash = planted.receipts.at(-1).blockHash;
    await until('the last header has arrived', 20_000, () => this.notifications().some(result => result.hash === lastHash));
    await until('all logs have arrived', 20_000, () =>
      [this.notifications().filter(result => result.topics), this.events('live'), this.events('past')].every(logs => logs.length >= logCount));
    this.search(planted, 'a Web3 subscription', JSON.stringify(this.sockets.web3.pushed));
    this.search(planted, 'a native notification', this.sockets.native.pushed.map(({ payload }) => payload).join());
  }

  /** @param {Planted} planted @param {string} source @param {string} response */
  search(planted, source, response) {
    for (const name of secretsIn(planted, response)) if (!this.found.has(name)) this.found.set(name, source);
  }

  /**
   * Calls every method of an API with every combination of the values.
   * @param {Planted} planted @param {Api} api @param {'http' | 'websocket'} transport
   * @param {import('./probes.mjs').Values} values
   */
  async probe(planted, api, transport, values) {
    /** @type {Send} */
    const send = transport === 'http' ? this.http[api] : (method, ...params) => this.sockets[api].call(method, ...params);
    const { methods } = (await send('rpc.discover')).result;
    assert(methods.length > 30, `the ${api} API lists only ${methods.length} methods`);
    for (const method of methods) {
      const waiting = paramsFor(method, values);
      this.requestCount += waiting.length;
      await Promise.all(Array.from({ length: kParallelRequests }, async () => {
        for (let params = waiting.pop(); params; params = waiting.pop()) {
          const response = await send(method.name, ...params);
          if ('result' in response) this.served.add(`${api} ${method.name}`);
          this.search(planted, `${method.name} ${JSON.stringify(params)} over ${transport}`, searchableText(method.name, response));
        }
      }));
    }
  }

  close() {
    this.#agent.destroy();
    for (const socket of Object.values(this.sockets)) socket.close();
  }
}
