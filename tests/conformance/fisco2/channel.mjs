// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A minimal client of the Channel protocol, for the tests that need no SDK.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { ethers, timeoutOf } from '../../e2e/harness/chain.mjs';

const kHeaderSize = 42;
const kRpc = 0x12, kHandshake = 0x14, kReceipt = 0x1000;

// Returns a transaction for chain 1 and group 1. Without `to`, it deploys a contract.
export function signTransaction(account, { to = '0x', data, blockLimit }) {
  const number = ethers.toBeArray;
  const fields = [number(ethers.toBigInt(randomBytes(31))), number(1), number(4_300_000), number(blockLimit), to, '0x', data, '0x01', '0x01', '0x'];
  const { v, r, s } = account.signingKey.sign(ethers.keccak256(ethers.encodeRlp(fields)));
  return ethers.encodeRlp([...fields, number(v), number(r), number(s)]);
}

export class Channel {
  isClosed = false;
  #socket;
  #received = Buffer.alloc(0);
  #pending = new Map();

  // Connects with the files of an SDK directory, and shakes hands.
  static open(port, directory, options = {}) {
    const [ca, cert, key] = ['ca.crt', 'sdk.crt', 'sdk.key'].map(name => readFileSync(join(directory, name)));
    return Channel.connect(port, { ca, cert, key, ...options });
  }

  static async connect(port, options) {
    const socket = connect({ host: '127.0.0.1', port, checkServerIdentity: () => undefined, ...options });
    await once(socket, 'secureConnect');
    const channel = new Channel(socket);
    await channel.#exchange(kHandshake, { minimumSupport: 1, maximumSupport: 3, clientType: 'test' });
    return channel;
  }

  constructor(socket) {
    this.#socket = socket.unref();
    socket.on('data', bytes => this.#receive(bytes)).on('error', () => socket.destroy()).on('close', () => {
      this.isClosed = true;
      for (const { reject } of this.#pending.values()) reject(new Error(`the node closed the connection: ${this.#received}`));
    });
  }

  #receive(bytes) {
    this.#received = Buffer.concat([this.#received, bytes]);
    while (this.#received.length >= kHeaderSize && this.#received.length >= this.#received.readUInt32BE(0)) {
      const frame = this.#received.subarray(0, this.#received.readUInt32BE(0));
      this.#received = this.#received.subarray(frame.length);
      const pending = this.#pending.get(frame.toString('latin1', 6, 38));
      if (pending?.type === frame.readUInt16BE(4)) pending.resolve(JSON.parse(frame.subarray(kHeaderSize)));
    }
  }

  #exchange(type, request, responseType = type) {
    const id = randomBytes(16).toString('hex');
    const frame = Buffer.concat([Buffer.alloc(kHeaderSize), Buffer.from(JSON.stringify(request))]);
    frame.writeUInt32BE(frame.length);
    frame.writeUInt16BE(type, 4);
    frame.write(id, 6);
    let timer;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { type: responseType, resolve, reject });
      timer = setTimeout(() => reject(new Error(`no response to ${JSON.stringify(request)}`)), timeoutOf(10_000));
      this.#socket.write(frame);
    }).finally(() => {
      clearTimeout(timer);
      this.#pending.delete(id);
    });
  }

  // Returns the whole JSON-RPC response.
  call(method, ...params) { return this.#exchange(kRpc, { jsonrpc: '2.0', id: 1, method, params }); }

  // Returns the pushed receipt.
  async send(account, fields) {
    const blockLimit = Number((await this.call('getBlockNumber', 1)).result) + 500;
    const params = [1, signTransaction(account, { blockLimit, ...fields })];
    return this.#exchange(kRpc, { jsonrpc: '2.0', id: 1, method: 'sendRawTransaction', params }, kReceipt);
  }

  close() { this.#socket.destroy(); }
}
