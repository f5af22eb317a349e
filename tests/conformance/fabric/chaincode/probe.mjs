// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode service in this process that speaks the shim's protocol itself, so that it can also do what no shim would.
// Its first argument is a JSON list of operations, [["put", "k", "v"], ["get", "k"]], named as the methods of Operations are.
// Its payload is the JSON list of what each one gave; one that the peer refuses gives {error}, and the rest still run.
// Bytes are written as text or as {hex}.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import grpc from '@grpc/grpc-js';
import { decode, encode, make, nameOf, peer, queryresult, sha256 } from '../wire/messages.mjs';
import { ccaasPackage } from '../wire/packages.mjs';
import { chaincodeSpec } from '../wire/transactions.mjs';

const { Type } = peer.ChaincodeMessage;
const kListedMax = 12;

export const probeArgs = (...operations) => [JSON.stringify(operations)];

const bytesOf = value => (value?.hex === undefined ? value : Buffer.from(value.hex, 'hex'));
export const textOf = bytes => (/^[ -~]*$/.test(bytes.toString('latin1')) ? bytes.toString() : { hex: bytes.toString('hex') });
export function jsonOf(bytes) {
  try { return JSON.parse(bytes); } catch { return textOf(bytes); }
}

class Refusal extends Error {}

function pair(bytes) {
  const { namespace, key, value } = decode(queryresult.KV, bytes);
  return [namespace, key, textOf(value)];
}

function document(bytes) {
  const { key, value } = decode(queryresult.KV, bytes);
  return [key, jsonOf(value)];
}

function modification(bytes) {
  const { txId, value, timestamp, isDelete } = decode(queryresult.KeyModification, bytes);
  return { txId, value: textOf(value), isDelete, timeMs: timestamp.seconds * 1000 + timestamp.nanos / 1e6 };
}

const metadataEntry = (metakey, value) => make(peer.StateMetadata, { metakey, value: bytesOf(value) });
const paging = ({ pageSize, bookmark }) => (pageSize === undefined ? undefined : encode(peer.QueryMetadata, { pagesize: pageSize, bookmark }));

// One run of the chaincode.
class Operations {
  #session;
  #request;
  #iterator = { id: 'none', read: pair };
  ending = { type: Type.COMPLETED, response: { status: 200 } };

  constructor(session, request) {
    this.#session = session;
    this.#request = request;
  }

  async #ask(type, payload, address) {
    const reply = await this.#session.ask(this.#request, { type, payload, ...address });
    if (reply.type !== Type.RESPONSE) throw new Refusal(reply.payload.toString());
    return reply.payload;
  }

  async #value(type, Message, fields) { return textOf(await this.#ask(type, encode(Message, fields))); }

  async #page(type, Message, fields, read, listedMax = kListedMax) {
    const { results, hasMore, id, metadata } = decode(peer.QueryResponse, await this.#ask(type, encode(Message, fields)));
    this.#iterator = { id, read, hasMore };
    const rows = results.map(result => read(result.resultbytes)), { fetchedRecordsCount, bookmark } = decode(peer.QueryResponseMetadata, metadata);
    const shown = rows.length > listedMax ? { count: rows.length, first: rows[0], last: rows.at(-1) } : { rows };
    return { ...shown, hasMore, ...(metadata.length > 0 && { fetched: fetchedRecordsCount, bookmark }) };
  }

  get(key, collection) { return this.#value(Type.GET_STATE, peer.GetState, { key, collection }); }
  hash(key, collection) { return this.#value(Type.GET_PRIVATE_DATA_HASH, peer.GetState, { key, collection }); }
  put(key, value, collection) { return this.#value(Type.PUT_STATE, peer.PutState, { key, value: bytesOf(value), collection }); }
  delete(key, collection) { return this.#value(Type.DEL_STATE, peer.DelState, { key, collection }); }
  purge(key, collection) { return this.#value(Type.PURGE_PRIVATE_DATA, peer.PurgePrivateState, { key, collection }); }
  async add(key, amount, collection) { return this.put(key, String(Number(await this.get(key, collection)) + amount), collection); }
  putTransient(key, collection) { return this.put(key, this.#transient()[key], collection); }
  async size(key) { return (await this.#ask(Type.GET_STATE, encode(peer.GetState, { key }))).length; }
  fill(key, size) { return this.put(key, Buffer.alloc(size, 'x')); }

  async getMany(keys, collection) {
    return decode(peer.GetStateMultipleResult, await this.#ask(Type.GET_STATE_MULTIPLE, encode(peer.GetStateMultiple, { keys, collection }))).values.map(textOf);
  }

  // A record is {type: 'PUT_STATE', key, value, collection}; with `name`, the value is that of a metadata entry.
  batch(...records) {
    const rec = records.map(({ type, name, value, ...fields }) =>
      make(peer.WriteRecord, { type: Type[type], ...fields, ...(name ? { metadata: metadataEntry(name, value) } : { value: bytesOf(value) }) }));
    return this.#value(Type.WRITE_BATCH_STATE, peer.WriteBatchState, { rec });
  }

  // Sorted, because a peer gives the entries in any order.
  async metadata(key, collection) {
    const { entries } = decode(peer.StateMetadataResult, await this.#ask(Type.GET_STATE_METADATA, encode(peer.GetStateMetadata, { key, collection })));
    return entries.map(({ metakey, value }) => [metakey, textOf(value)]).sort();
  }

  setMetadata(key, name, value, collection) { return this.#value(Type.PUT_STATE_METADATA, peer.PutStateMetadata, { key, collection, metadata: metadataEntry(name, value) }); }

  // The options are {collection, pageSize, bookmark, listsAllBytes}. The last one lists every row, and parses no value.
  range(startkey, endkey, options = {}) {
    return this.#page(Type.GET_STATE_BY_RANGE, peer.GetStateByRange, { startkey, endkey, collection: options.collection, metadata: paging(options) }, pair,
      options.listsAllBytes ? Infinity : kListedMax);
  }

  query(query, options = {}) {
    const fields = { query: JSON.stringify(query), collection: options.collection, metadata: paging(options) };
    return this.#page(Type.GET_QUERY_RESULT, peer.GetQueryResult, fields, options.listsAllBytes ? pair : document, Infinity);
  }

  history(key) { return this.#page(Type.GET_HISTORY_FOR_KEY, peer.GetHistoryForKey, { key }, modification); }
  next(id = this.#iterator.id) { return this.#page(Type.QUERY_STATE_NEXT, peer.QueryStateNext, { id }, this.#iterator.read); }
  close(id = this.#iterator.id) { return this.#page(Type.QUERY_STATE_CLOSE, peer.QueryStateClose, { id }, this.#iterator.read); }

  // Reads the rest of the open query, and gives the number of messages that it took.
  async drain() {
    let count = 0;
    for (; this.#iterator.hasMore; count++) await this.next();
    return count;
  }

  call(name, ...operations) { return this.invoke(name, probeArgs(...operations)); }

  async invoke(name, args) {
    const inner = decode(peer.ChaincodeMessage, await this.#ask(Type.INVOKE_CHAINCODE, encode(peer.ChaincodeSpec, chaincodeSpec(name, args.map(bytesOf)))));
    if (inner.type !== Type.COMPLETED) return { type: nameOf(Type, inner.type), payload: textOf(inner.payload) };
    const { status, message, payload } = decode(peer.Response, inner.payload);
    return { status, message, payload: jsonOf(payload) };
  }

  #transient() { return decode(peer.ChaincodeProposalPayload, decode(peer.Proposal, this.#request.proposal.proposalBytes).payload).transientmap; }

  // What the peer sent to start this run.
  request() {
    const { type, txid, channelId, payload, proposal } = this.#request, { args, isInit, decorations } = decode(peer.ChaincodeInput, payload);
    const transient = Object.entries(this.#transient()).map(([key, value]) => [key, textOf(value)]);
    const proposalHash = sha256(proposal.proposalBytes, proposal.signature).toString('hex');
    return { type: nameOf(Type, type), txid, channelId, args: args.slice(1).map(textOf), isInit, decorations, transient, proposalHash };
  }

  label() { return this.#session.probe.package.label; }
  event(eventName, payload, fields) { this.ending.chaincodeEvent = make(peer.ChaincodeEvent, { eventName, payload: bytesOf(payload), ...fields }); }
  respond(status, message, payload) { this.ending.response = { status, message, payload: bytesOf(payload) }; }
  sleep(ms) { return sleep(ms); }
  // Waits until the test resumes this run. See Probe.nextPause().
  pause() { return new Promise(resume => this.#session.probe.onPause(resume)); }

  // The rest is what a well-behaved chaincode does not do.
  random() { return randomUUID(); }
  putRandom(key) { return this.put(key, randomUUID()); }
  raw(type, payload) { return this.#ask(Type[type], bytesOf(payload)).then(textOf); }
  getAs(address, key) { return this.#ask(Type.GET_STATE, encode(peer.GetState, { key }), address).then(textOf); }
  send(type, fields) { this.#session.send({ type: Type[type], ...fields }); }
  endWith(type, payload) { this.ending = { type: Type[type], payload: bytesOf(payload) }; }
  hangUp() { this.#session.call.end(); }
  // Runs an operation on the second peer that executes this transaction, and on no other.
  onSecondPeer(name, ...args) { return this.#session.probe.isRepeated(this.#request.txid) ? this[name](...args) : undefined; }
}

// The stream of one peer.
class Session {
  #waiting = new Map();
  greeting = [];

  constructor(probe, call) {
    Object.assign(this, { probe, call });
    call.on('data', message => this.#receive(message)).on('error', () => {}).on('end', () => call.end());
    this.send({ type: Type.REGISTER, payload: encode(peer.ChaincodeID, { name: probe.package.id }) });
  }

  send(fields) { if (this.call.writable) this.call.write(fields); }

  ask({ txid, channelId }, fields) {
    const message = { txid, channelId, ...fields };
    return new Promise(done => {
      this.#waiting.set(`${message.channelId}/${message.txid}`, done);
      this.send(message);
    });
  }

  #receive(message) {
    const key = `${message.channelId}/${message.txid}`;
    if (message.type === Type.TRANSACTION || message.type === Type.INIT) this.#run(message);
    else if (message.type === Type.RESPONSE || message.type === Type.ERROR) {
      this.#waiting.get(key)?.(message);
      this.#waiting.delete(key);
    } else if (message.type !== Type.KEEPALIVE) this.greeting.push(message);
  }

  async #run(request) {
    const operations = new Operations(this, request), results = [];
    try {
      for (const [name, ...args] of JSON.parse(decode(peer.ChaincodeInput, request.payload).args[0] ?? '[]')) {
        try { results.push(await operations[name](...args)); } catch (error) {
          if (!(error instanceof Refusal)) throw error;
          results.push({ error: error.message });
        }
      }
    } catch (error) { operations.respond(500, `probe: ${error.message}`); }
    const { response, ...ending } = operations.ending;
    if (response) ending.payload = encode(peer.Response, { ...response, payload: response.payload ?? JSON.stringify(results) });
    this.send({ txid: request.txid, channelId: request.channelId, ...ending });
  }
}

export class Probe {
  sessions = [];
  onPause = resume => resume();
  #seen = new Set();
  #server = new grpc.Server({ 'grpc.max_receive_message_length': -1 });

  // Listens on this machine, by default on a free port; `package` is what the peers install. `tls` is {ca, cert, key, mutual}.
  static async start(label, tls, requestedPort = 0) {
    const probe = new Probe(), connect = {
      path: '/protos.Chaincode/Connect', requestStream: true, responseStream: true,
      requestDeserialize: bytes => decode(peer.ChaincodeMessage, bytes), responseSerialize: fields => encode(peer.ChaincodeMessage, fields),
    };
    probe.#server.addService({ connect }, { connect: call => probe.sessions.push(new Session(probe, call)) });
    const credentials = tls
      ? grpc.ServerCredentials.createSsl(tls.ca, [{ cert_chain: tls.cert, private_key: tls.key }], Boolean(tls.mutual)) : grpc.ServerCredentials.createInsecure();
    const port = await new Promise((done, fail) => probe.#server.bindAsync(`127.0.0.1:${requestedPort}`, credentials, (error, bound) => (error ? fail(error) : done(bound))));
    const client = tls?.mutual && { client_auth_required: true, client_cert: String(tls.cert), client_key: String(tls.key) };
    probe.address = `127.0.0.1:${port}`;
    probe.package = ccaasPackage(label, probe.address, tls && { tls_required: true, root_cert: String(tls.ca), ...client });
    return probe;
  }

  // Resolves, when a run reaches the operation `pause`, to the function that resumes that run.
  nextPause() { return new Promise(done => { this.onPause = done; }); }

  isRepeated(txId) { return this.#seen.has(txId) || !this.#seen.add(txId); }
  stop() { this.#server.forceShutdown(); }
}
