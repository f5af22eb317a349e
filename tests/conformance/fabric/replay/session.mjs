// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The recording and its file. A session is {files, genesis, nodes, calls, events}:
//   files   {path: bytes}, the folder "organizations" that cryptogen made
//   nodes   {name: address} of peer0, peer1 and orderer, as the channel and the peers name them
//   calls   [{node, path, agent}]; `node` is also "admin", whose calls have a `method`, or the variable that names a chaincode service
//   events  [{call, kind, …}] in the order in which they passed the proxy; `call` is an index of `calls`. The kinds:
//           request {bytes}, end and cancel come from the caller; reply {bytes} and status {code, message, details} from the server.
//           The request of an HTTP call also has a `type`, and its reply `type`, `location` and `code`.
// The file is Brotli over one line of JSON, in which {size} stands for bytes, and then those bytes in the same order.
import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { common, decode, gateway, orderer } from '../wire/messages.mjs';
import { openEnvelope } from '../wire/transactions.mjs';

export function writeSession(file, session) {
  const pieces = [];
  const line = JSON.stringify(session, function (key, value) {
    if (!Buffer.isBuffer(this[key])) return value;
    pieces.push(this[key]);
    return { size: this[key].length };
  });
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(file, brotliCompressSync(Buffer.concat([Buffer.from(`${line}\n`), ...pieces]), { params }));
}

export function readSession(file = new URL('session.br', import.meta.url)) {
  const all = brotliDecompressSync(readFileSync(file));
  let at = all.indexOf('\n') + 1;
  return JSON.parse(all.subarray(0, at), (_, value) => (value?.size === undefined ? value : all.subarray(at, at += value.size)));
}

export const isService = node => node.startsWith('service');

const kSubmit = '/gateway.Gateway/Submit', kBroadcast = '/orderer.AtomicBroadcast/Broadcast';
export const isOrdering = path => path === kSubmit || path === kBroadcast;

// Waits until every peer has committed what a call has sent for ordering. Both the recorder and the replay do so, and therefore
// each transaction has a block of its own, and no answer depends on which peer is ahead.
export async function awaitCommit(network, path, request, reply) {
  if (path === kBroadcast && decode(orderer.BroadcastResponse, reply).status !== common.Status.SUCCESS) return;
  const { txId, channelId } = openEnvelope(path === kSubmit ? decode(gateway.SubmitRequest, request).preparedTransaction : decode(common.Envelope, request));
  await Promise.all(network.orgs.map(org => org.peer.commitStatus({ txId, channel: channelId, signer: org.user })));
}
