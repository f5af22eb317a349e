// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode service that says what the recorded one said. The messages of one transaction are a dialogue, and so are those
// without a transaction id, by which a service registers. Each message of the peer must be the next one of its dialogue.
import grpc from '@grpc/grpc-js';
import { decode, encode, nameOf, peer } from '../wire/messages.mjs';

const { Type } = peer.ChaincodeMessage;
const kOpensIterator = [Type.GET_STATE_BY_RANGE, Type.GET_QUERY_RESULT, Type.GET_HISTORY_FOR_KEY];
const kNamesIterator = new Map([[Type.QUERY_STATE_NEXT, peer.QueryStateNext], [Type.QUERY_STATE_CLOSE, peer.QueryStateClose]]);
const same = bytes => bytes;

export class RecordedService {
  #dialogues = new Map();
  // The peer makes up the ids of iterators. This gives the present one for the recorded one.
  #iterators = new Map();
  #server = new grpc.Server();

  // `events` are those of the service's calls; compare(name, expected, got) is told of each message of the peer.
  constructor(events, compare) {
    this.compare = compare;
    for (const { kind, bytes } of events.filter(event => event.bytes)) {
      const message = decode(peer.ChaincodeMessage, bytes);
      if (message.type === Type.KEEPALIVE) continue;
      if (!this.#dialogues.has(message.txid)) this.#dialogues.set(message.txid, { steps: [], asked: [] });
      this.#dialogues.get(message.txid).steps.push({ isFromPeer: kind === 'request', message, bytes });
    }
    this.#server.register('/protos.Chaincode/Connect', stream => this.#serve(stream), same, same, 'bidi');
  }

  // Gives the address.
  listen() {
    return new Promise((done, fail) => {
      this.#server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (error, port) => (error ? fail(error) : done(`127.0.0.1:${port}`)));
    });
  }

  // Whether the peer has taken the registration, and the ids of the transactions whose dialogue has not come to its end.
  progress() {
    const open = [...this.#dialogues].filter(([, { steps }]) => steps.length > 0).map(([txId]) => txId);
    return { isRegistered: !open.includes(''), unfinished: open.filter(Boolean) };
  }

  close() { this.#server.forceShutdown(); }

  #serve(stream) {
    stream.on('error', () => {}).on('data', bytes => this.#hear(stream, decode(peer.ChaincodeMessage, bytes)));
    this.#speak(stream, this.#dialogues.get(''));
  }

  #speak(stream, dialogue) {
    while (dialogue.steps[0]?.isFromPeer === false) {
      const { message, bytes } = dialogue.steps.shift(), Query = kNamesIterator.get(message.type);
      if (message.txid) dialogue.asked.push(message.type);
      const renamed = () => encode(Query, { id: this.#iterators.get(decode(Query, message.payload).id) });
      stream.write(Query ? encode(peer.ChaincodeMessage, { ...message, payload: renamed() }) : bytes);
    }
  }

  #hear(stream, got) {
    if (got.type === Type.KEEPALIVE) return;
    const dialogue = this.#dialogues.get(got.txid), expected = dialogue?.steps.shift()?.message;
    // The Java shim goes on without waiting for the answer to QUERY_STATE_CLOSE, so several questions may be open.
    const asked = dialogue?.asked.shift(), name = `to the chaincode: ${nameOf(Type, got.type)}${asked ? ` to ${nameOf(Type, asked)}` : ''}`;
    if (!expected) {
      this.compare(name, 'nothing', `a message of transaction ${got.txid}`);
      stream.write(encode(peer.ChaincodeMessage, { type: Type.ERROR, txid: got.txid, channelId: got.channelId, payload: 'not in the recording' }));
      return;
    }
    const isPage = (kOpensIterator.includes(asked) || kNamesIterator.has(asked)) && [expected, got].every(one => one.type === Type.RESPONSE);
    if (isPage) {
      for (const one of [expected, got]) one.payload = decode(peer.QueryResponse, one.payload);
      if (!this.#iterators.has(expected.payload.id)) this.#iterators.set(expected.payload.id, got.payload.id);
      expected.payload.id = this.#iterators.get(expected.payload.id);
    }
    this.compare(name, expected, got);
    this.#speak(stream, dialogue);
  }
}
