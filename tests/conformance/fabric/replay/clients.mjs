// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends the clients' side of a session to a network, event by event, and takes each answer where the recording has Fabric's.
import grpc from '@grpc/grpc-js';
import { RpcError, Silence } from '../wire/connection.mjs';
import { awaitCommit, isOrdering, isService } from './session.mjs';
import { errorView, invocationOf, replyView } from './views.mjs';

// A message type that leaves the bytes as they are.
const Raw = { deserializeBinary: bytes => bytes };

function recordedEnding({ code, message, details }) {
  if (code === grpc.status.OK) return { code: 'OK' };
  const metadata = new grpc.Metadata();
  if (details.length > 0) metadata.set('grpc-status-details-bin', details);
  return errorView(new RpcError({ code, details: message, metadata }));
}

// A stream's next message or its ending, as a view.
async function nextOf(call) {
  try {
    const bytes = await call.stream.next();
    return bytes ? { bytes, view: replyView(call.path, bytes, call.invocation) } : { view: { code: 'OK' } };
  } catch (error) {
    if (error instanceof RpcError) return { view: errorView(error) };
    if (error instanceof Silence) return { view: { code: error.message } };
    throw error;
  }
}

async function playGrpc(network, call, event, compare) {
  call.stream ??= { orderer: network.orderers[0], peer0: network.peers[0], peer1: network.peers[1] }[call.node].duplex(call.path, Raw);
  if (event.kind === 'request') {
    Object.assign(call, { request: event.bytes, invocation: invocationOf(call.path, event.bytes) });
    call.stream.write(event.bytes);
  } else if (event.kind === 'end') call.stream.end();
  else if (event.kind === 'cancel') call.stream.close();
  else {
    const { bytes, view } = await nextOf(call), name = [call.path, call.invocation?.name].filter(Boolean).join(' ');
    compare(name, event.kind === 'reply' ? replyView(call.path, event.bytes, call.invocation) : recordedEnding(event), view);
    if (bytes && isOrdering(call.path)) await awaitCommit(network, call.path, call.request, bytes);
  }
}

async function playAdmin(network, call, { kind, bytes, type, code, location }, compare) {
  if (kind === 'request') {
    call.reply = await network.orderers[0].admin(call.method, call.path, { headers: type && { 'content-type': type }, body: bytes });
    return;
  }
  const { status, headers, body } = call.reply;
  compare(`${call.method} ${call.path}`, { code, type, location, body: JSON.parse(bytes) },
    { code: status, type: headers['content-type'], location: headers.location, body: JSON.parse(body) });
  if (call.method === 'POST') await network.ordering();
}

// compare(name, expected, got) is told of each answer.
export async function playClients(session, network, compare) {
  const calls = session.calls.map(call => ({ ...call }));
  for (const event of session.events) {
    const call = calls[event.call];
    if (!isService(call.node)) await (call.node === 'admin' ? playAdmin : playGrpc)(network, call, event, compare);
  }
}
