// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's protobuf messages as plain objects. A field is named as its accessor is, without "get", "List" and "Map"; bytes are
// Buffers (a string stands for its UTF-8), maps are objects, and a nested message is what make() or decode() gave.
import { createHash } from 'node:crypto';
import protos from '@hyperledger/fabric-protos';

export const { common, discovery, gateway, google, msp, orderer, peer } = protos;
export const { lifecycle } = peer;
export const { queryresult, rwset } = protos.ledger;
export const { kvrwset } = rwset;

export const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest();
export const nameOf = (enumeration, value) => Object.keys(enumeration).find(name => enumeration[name] === value) ?? value;

const kType = Symbol('message type'), fieldsByType = new Map();

function fieldsOf(Type) {
  if (fieldsByType.has(Type)) return fieldsByType.get(Type);
  const methods = Type.prototype, fields = new Map();
  for (const getter of Object.keys(methods)) {
    const stem = /^get([A-Z][^_]*)$/.exec(getter)?.[1];
    if (!stem || !(methods[`set${stem}`] || stem.endsWith('Map'))) continue;
    const name = stem[0].toLowerCase() + stem.slice(1).replace(/(List|Map|\$)$/, ''), asBytes = methods[`${getter}_asU8`];
    fields.set(name, { get: asBytes ?? methods[getter], set: methods[`set${stem}`], has: methods[`has${stem}`], isBytes: Boolean(asBytes) });
  }
  fieldsByType.set(Type, fields);
  return fields;
}

const asBuffer = bytes => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

function toGenerated(value, isBytes) {
  if (Array.isArray(value)) return value.map(one => toGenerated(one, isBytes));
  if (isBytes && typeof value === 'string') return Buffer.from(value);
  if (!value[kType]) return value;
  const message = new value[kType](), fields = fieldsOf(value[kType]);
  for (const [name, content] of Object.entries(value)) {
    const field = fields.get(name);
    if (!field) throw new Error(`no field ${name} among ${[...fields.keys()].join(', ')}`);
    if (content === undefined || content === null) continue;
    if (field.set) field.set.call(message, toGenerated(content, field.isBytes));
    else for (const [key, entry] of Object.entries(content)) field.get.call(message).set(key, toGenerated(entry, true));
  }
  return message;
}

function toPlain(value) {
  if (value instanceof Uint8Array) return asBuffer(value);
  if (Array.isArray(value)) return value.map(toPlain);
  if (!value.constructor.deserializeBinary) return value;
  const plain = make(value.constructor);
  for (const [name, field] of fieldsOf(value.constructor)) {
    if (field.has && !field.has.call(value)) continue;
    const content = field.get.call(value);
    plain[name] = field.set ? toPlain(content) : Object.fromEntries(Array.from(content.entries(), ([key, entry]) => [key, toPlain(entry)]));
  }
  return plain;
}

export const make = (Type, fields = {}) => ({ ...fields, [kType]: Type });
export const encode = (Type, fields) => asBuffer(toGenerated(make(Type, fields)).serializeBinary());
export const decode = (Type, bytes) => toPlain(Type.deserializeBinary(bytes));

// The package does not export this type by name; a header that holds an empty one gives it.
const Timestamp = common.ChannelHeader.deserializeBinary(Uint8Array.of(0x1a, 0)).getTimestamp().constructor;
export const timestamp = ms => make(Timestamp, { seconds: Math.floor(ms / 1000), nanos: (ms % 1000) * 1e6 });
