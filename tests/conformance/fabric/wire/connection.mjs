// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// gRPC over TLS with bytes going out and plain objects coming back. A call that fails throws an RpcError.
import grpc from '@grpc/grpc-js';
import { decode, gateway, google } from './messages.mjs';

export class RpcError extends Error {
  constructor({ code, details, metadata }) {
    super(details);
    this.code = grpc.status[code];
    const packed = metadata.get('grpc-status-details-bin').flatMap(bytes => decode(google.rpc.Status, bytes).details);
    this.details = packed.map(({ typeUrl, value }) => (typeUrl === 'type.googleapis.com/gateway.ErrorDetail' ? decode(gateway.ErrorDetail, value) : { typeUrl }));
  }
}

export class Silence extends Error {}

export class Stream {
  #arrived = [];
  #status;
  #wake = () => {};

  constructor(call, Type, deadlineMs) {
    Object.assign(this, { call, Type, deadlineMs });
    const note = change => { change(); this.#wake(); };
    call.on('data', bytes => note(() => this.#arrived.push(bytes)));
    call.on('error', () => {});
    // The status waits one turn of the event loop, in which the messages before it are handed over.
    call.on('status', status => setImmediate(() => note(() => { this.#status = status; })));
  }

  write(bytes) {
    this.call.write(bytes);
    return this;
  }

  // Says that nothing more is written.
  end() {
    this.call.end();
    return this;
  }

  // The next message, or undefined when the server has ended the stream well. Throws Silence when nothing comes in `ms`.
  async next(ms = this.deadlineMs) {
    if (this.#arrived.length === 0 && !this.#status) {
      let timer;
      await new Promise((done, fail) => {
        this.#wake = done;
        if (ms !== Infinity) timer = setTimeout(() => fail(new Silence(`no message within ${ms} ms`)), ms);
      }).finally(() => clearTimeout(timer));
    }
    if (this.#arrived.length > 0) return decode(this.Type, this.#arrived.shift());
    if (this.#status.code !== grpc.status.OK) throw new RpcError(this.#status);
    return undefined;
  }

  // The next message, after which the stream is closed.
  first() { return this.next().finally(() => this.close()); }
  close() { this.call.cancel(); }
}

const same = bytes => bytes;

export class Connection {
  // `key` and `cert` are the client's, for mutual TLS.
  constructor(address, tlsRoot, deadlineMs, { key, cert } = {}) {
    Object.assign(this, { address, deadlineMs });
    this.client = new grpc.Client(address, grpc.credentials.createSsl(tlsRoot, key, cert), {
      'grpc.ssl_target_name_override': 'localhost',
      'grpc.enable_http_proxy': 0,
      'grpc.max_receive_message_length': -1,
      'grpc.use_local_subchannel_pool': 1,
    });
  }

  async unary(path, bytes, Type, ms = this.deadlineMs) {
    return decode(Type, await new Promise((done, fail) => {
      this.client.makeUnaryRequest(path, same, same, bytes, { deadline: Date.now() + ms }, (error, reply) => (error ? fail(new RpcError(error)) : done(reply)));
    }));
  }

  serverStream(path, bytes, Type) { return new Stream(this.client.makeServerStreamRequest(path, same, same, bytes), Type, this.deadlineMs); }
  duplex(path, Type) { return new Stream(this.client.makeBidiStreamRequest(path, same, same), Type, this.deadlineMs); }
  close() { this.client.close(); }
}
