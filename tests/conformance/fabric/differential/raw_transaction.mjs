// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encodes a transaction field by field, so that a test can damage any nested message before it is hashed and signed.
import { randomBytes } from 'node:crypto';
import { sha256 } from '../wire/messages.mjs';

const varint = value => (value < 0x80 ? [value] : [value % 0x80 + 0x80, ...varint(Math.floor(value / 0x80))]);
export const concat = (...parts) => Buffer.concat(parts.flat().filter(Boolean));
export const number = (field, value) => Buffer.from(value ? [...varint(field * 8), ...varint(Number(value))] : []);
export const bytes = (field, value) => (value === undefined ? undefined : concat(Buffer.from([...varint(field * 8 + 2), ...varint(Buffer.byteLength(value))]), Buffer.from(value)));

// The names under which encodeTransaction() passes messages to `damage`.
export const kLayers = ['payload', 'header', 'channel header', 'timestamp', 'signature header', 'header extension', 'chaincode id', 'transaction', 'action', 'action header',
  'action payload', 'endorsed action', 'endorsement', 'endorser', 'response payload', 'chaincode action', 'response', 'event', 'results', 'namespace', 'key set', 'read',
  'write', 'range', 'collection', 'hashed set', 'hashed read', 'hashed write'];

const versionOf = version => version && concat(number(1, version.block), number(2, version.tx));
const plainRead = ({ key, version }) => concat(bytes(1, key), bytes(2, versionOf(version)));

// The top level of Fabric's Merkle tree over more than `degree` reads.
function summaryOf(reads, degree) {
  const levels = [];
  const add = (level, hash) => {
    if ((levels[level] ??= []).push(hash) > degree) add(level + 1, sha256(...levels[level].splice(0)));
  };
  for (let at = 0; at < reads.length; at += degree + 1) add(0, sha256(concat(reads.slice(at, at + degree + 1).map(read => bytes(1, plainRead(read))))));
  for (let level = 0; level + 1 < levels.length; level++) {
    if (levels[level].length > 0) levels[level + 1].push(levels[level].length === 1 ? levels[level][0] : sha256(...levels[level]));
  }
  if (levels.at(-1).length > degree) levels.push([sha256(...levels.at(-1))]);
  return concat(number(1, degree), number(2, levels.length), levels.at(-1).map(hash => bytes(3, hash)));
}

function encodeRange({ start, end, isExhausted, reads, degree = 50, before }) {
  const results = reads.length > degree ? bytes(5, summaryOf(reads, degree)) : bytes(4, concat(reads.map(read => bytes(1, plainRead(read)))));
  return concat(bytes(1, start), bytes(2, end), number(3, isExhausted), before, results);
}

function encodeResults(namespaces, message) {
  const write = (layer, { key, value, isDelete, isPurge }) => message(layer, bytes(1, key), number(2, isDelete), bytes(3, value), number(4, isPurge));
  const metadata = ({ key, entries }) => concat(bytes(1, key), entries.map(([name, value]) => bytes(2, concat(bytes(1, name), bytes(2, value)))));
  const keySet = ({ reads = [], ranges = [], writes = [], metadataWrites = [] }) => message('key set', reads.map(one => bytes(1, message('read', plainRead(one)))),
    ranges.map(one => bytes(2, message('range', encodeRange(one)))), writes.map(one => bytes(3, write('write', one))), metadataWrites.map(one => bytes(4, metadata(one))));
  const hashedSet = ({ reads = [], writes = [], metadataWrites = [] }) => message('hashed set', reads.map(one => bytes(1, message('hashed read', plainRead(one)))),
    writes.map(one => bytes(2, write('hashed write', one))), metadataWrites.map(one => bytes(3, metadata(one))));
  const collection = one => bytes(3, message('collection', bytes(1, one.name), bytes(2, hashedSet(one))));
  return message('results', namespaces.map(one => bytes(2, message('namespace', bytes(1, one.name), bytes(2, keySet(one)), (one.collections ?? []).map(collection)))));
}

// Returns an encoded envelope. A signer is {creator, sign(bytes)}. In a collection, keys and values are already hashed.
export function encodeTransaction({ channel, signer, endorsers, chaincode, namespaces, nonce = randomBytes(24), txId = sha256(nonce, signer.creator).toString('hex'),
  type = 3, epoch = 0, version = '1', answeringChaincode = chaincode, eventChaincode = chaincode, input = bytes(1, 'input'), actionCount = 1, damage = (_, part) => part }) {
  const message = (layer, ...fields) => damage(layer, concat(...fields));
  const extension = message('header extension', bytes(2, message('chaincode id', bytes(2, chaincode))));
  const channelHeader = message('channel header', number(1, type), bytes(3, message('timestamp', number(1, 1_800_000_000))), bytes(4, channel), bytes(5, txId), number(6, epoch), bytes(7, extension));
  const [signatureHeader, actionHeader] = ['signature header', 'action header'].map(layer => message(layer, bytes(1, signer.creator), bytes(2, nonce)));
  const answer = message('chaincode action', bytes(1, encodeResults(namespaces, message)), bytes(2, message('event', bytes(1, eventChaincode), bytes(3, 'name'))),
    bytes(3, message('response', number(1, 200))), bytes(4, concat(bytes(2, answeringChaincode), bytes(3, version))));
  const response = message('response payload', bytes(1, damage('proposal hash', sha256(channelHeader, actionHeader, input))), bytes(2, answer));
  const endorsements = endorsers.map(endorser => {
    const identity = damage('endorser', endorser.creator);
    return bytes(2, message('endorsement', bytes(1, identity), bytes(2, endorser.sign(concat(response, identity)))));
  });
  const action = message('action', bytes(1, actionHeader), bytes(2, message('action payload', bytes(1, input), bytes(2, message('endorsed action', bytes(1, response), endorsements)))));
  const payload = message('payload', bytes(1, message('header', bytes(1, channelHeader), bytes(2, signatureHeader))), bytes(2, message('transaction', Array(actionCount).fill(bytes(1, action)))));
  return message('envelope', bytes(1, payload), bytes(2, signer.sign(payload)));
}
