// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How answers are written down: as JSON, with what protobuf leaves out left out.
import { jsonOf, textOf } from '../chaincode/probe.mjs';
import { RpcError, Silence } from '../wire/connection.mjs';
import { common, decode, kvrwset, msp, nameOf, peer, rwset } from '../wire/messages.mjs';
import { actionOf } from '../wire/transactions.mjs';

// No protobuf message: a field's tag that never ends.
export const kGarbage = Buffer.from('ffffff', 'hex');
export const kNothing = Buffer.alloc(0);
// How long a call must stay unanswered to count as waiting.
export const kPatienceMs = 200;

export const hex = bytes => ({ hex: bytes.toString('hex') });
export const codeName = code => nameOf(peer.TxValidationCode, code);
export const statusName = status => nameOf(common.Status, status);
export const mspOf = creator => decode(msp.SerializedIdentity, creator).mspid;
export const byName = key => (a, b) => (a[key] < b[key] ? -1 : 1);

const isDefault = value => !value || value.length === 0;

export function shown(value) {
  if (Buffer.isBuffer(value)) return textOf(value);
  if (Array.isArray(value)) return value.map(shown);
  if (typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).filter(([, field]) => !isDefault(field)).map(([name, field]) => [name, shown(field)]));
}

export function failureOf(error) {
  if (error instanceof Silence || error.code === 'DEADLINE_EXCEEDED') return 'no answer';
  if (error instanceof RpcError) return { grpc: error.code, message: error.message, details: error.details.length > 0 ? error.details : undefined };
  return { failed: error.message };
}

export const resultOf = ({ status, message, payload }) => ({ status, message: message || undefined, payload: payload.length > 0 ? jsonOf(payload) : undefined });

// A ProposalResponse. "simulated" says that it holds a read/write set and no endorsement.
export const responseOf = answer => ({ ...resultOf(answer.response), state: answer.endorsement ? 'endorsed' : answer.payload.length > 0 ? 'simulated' : undefined });

export const broadcastOf = ({ status, info }) => ({ status: statusName(status), info: info || undefined });

// The suite puts the name of the transaction that stands there in its place.
const versionOf = version => (version ? `<version ${version.blockNum}.${version.txNum}>` : 'absent');
const readsOf = reads => reads.map(({ key, keyHash, version }) => [key ?? keyHash.toString('hex'), versionOf(version)]);

function rangeOf({ rawReads, readsMerkleHashes: summary, ...bounds }) {
  const reads = rawReads && readsOf(rawReads.kvReads);
  return {
    ...bounds,
    reads: reads?.length > 12 ? { count: reads.length, last: reads.at(-1) } : reads,
    summary: summary && { maxDegree: summary.maxDegree, maxLevel: summary.maxLevel, hashes: summary.maxLevelHashes.length },
  };
}

export function keyValuesOf(bytes) {
  const { reads, rangeQueriesInfo, ...writes } = decode(kvrwset.KVRWSet, bytes);
  return shown({ reads: readsOf(reads), ranges: rangeQueriesInfo.map(rangeOf), ...writes });
}

function hashesOf({ collectionName, hashedRwset, pvtRwsetHash }) {
  const { hashedReads, hashedWrites, metadataWrites } = decode(kvrwset.HashedRWSet, hashedRwset);
  const inHex = write => ({ ...write, keyHash: write.keyHash.toString('hex'), valueHash: write.valueHash?.toString('hex') });
  return shown({
    collection: collectionName, reads: readsOf(hashedReads), writes: hashedWrites.map(inHex), metadataWrites: metadataWrites.map(inHex), privateHash: pvtRwsetHash.toString('hex'),
  });
}

export const namespacesOf = answer => decode(rwset.TxReadWriteSet, actionOf(answer.payload).results).nsRwset;

// The read/write set of a ProposalResponse.
export const rwsetOf = answer =>
  namespacesOf(answer).map(one => shown({ namespace: one.namespace, ...keyValuesOf(one.rwset), collections: one.collectionHashedRwset.map(hashesOf) }));

// What a stream gives until it ends or stays silent: each message as `shape` writes it, then how it went on.
// After `count` messages, silence is expected and not waited out.
export async function transcript(stream, shape, { count = Infinity } = {}) {
  const seen = [];
  try {
    for (let message; (message = await stream.next(seen.length < count ? undefined : kPatienceMs));) seen.push(shape(message));
    return [...seen, 'ended'];
  } catch (error) {
    return [...seen, failureOf(error)];
  } finally { stream.close(); }
}

// The facts of a table, each made by `gather` from its row, under names that begin with `prefix`.
export const each = (prefix, table, gather) => Object.fromEntries(Object.entries(table).map(([name, row]) => [`${prefix}${name}`, () => gather(row)]));

// An answer of the orderer's administration port.
export function restOf({ status, headers, body }) {
  return { status, type: headers['content-type'], location: headers.location, allow: headers.allow, body: body.length > 0 ? jsonOf(body) : undefined };
}
