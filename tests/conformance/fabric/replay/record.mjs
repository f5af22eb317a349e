#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// record.mjs DESCRIPTOR FILE [VARIABLE=PORT:SERVICE_PORT]…
// Stands on the test network's ports before the Fabric network of DESCRIPTOR (see wire/network.mjs), and on each PORT before a
// chaincode service. Passes all bytes on unchanged, and writes them to FILE when it gets SIGINT or SIGTERM.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { connect, createSecureServer, createServer } from 'node:http2';
import { createServer as createHttpsServer } from 'node:https';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Network } from '../wire/network.mjs';
import { awaitCommit, isOrdering, writeSession } from './session.mjs';

const kPorts = { orderer: 7050, admin: 7053, peer0: 7051, peer1: 9051 }, kHost = '127.0.0.1';
// `peer` asks for the newest block and then sends its transaction. This pause lets that block come first.
const kOrderingDelayMs = 200;
const kPrefixSize = 5;

const [descriptorFile, file, ...services] = process.argv.slice(2);
const descriptor = JSON.parse(readFileSync(descriptorFile)), network = new Network(descriptor, { deadlineMs: 30_000 });
const nodes = { orderer: descriptor.orderers[0].address, peer0: descriptor.peers[0].address, peer1: descriptor.peers[1].address };
const calls = [], events = [];

// Calls take(frame) for each gRPC message of a stream, with its prefix.
function onFrames(stream, take) {
  let held = Buffer.alloc(0);
  stream.on('data', chunk => {
    held = Buffer.concat([held, chunk]);
    while (held.length >= kPrefixSize && held.length >= kPrefixSize + held.readUInt32BE(1)) {
      if (held[0] !== 0) throw new Error('a compressed message cannot be recorded');
      const size = kPrefixSize + held.readUInt32BE(1);
      take(held.subarray(0, size));
      held = held.subarray(size);
    }
  });
}

const statusOf = headers => ({
  code: Number(headers['grpc-status']),
  message: decodeURIComponent(headers['grpc-message'] ?? ''),
  details: Buffer.from(headers['grpc-status-details-bin'] ?? '', 'base64'),
});

function relay(node, front, headers, back) {
  const path = headers[':path'], call = calls.push({ node, path, agent: headers['user-agent'] }) - 1;
  let queue = Promise.resolve(), isOver = false, request;
  // The steps of a call keep their order while one of them waits.
  const pass = (event, forward, wait) => {
    queue = queue.then(wait).then(() => {
      if (isOver) return;
      isOver = event.kind === 'status' || event.kind === 'cancel';
      events.push({ call, ...event });
      forward();
    });
  };
  const answer = act => () => front.destroyed || front.closed || act();
  onFrames(front, frame => {
    request = frame.subarray(kPrefixSize);
    pass({ kind: 'request', bytes: request }, () => back.write(frame), () => isOrdering(path) && sleep(kOrderingDelayMs));
  });
  onFrames(back, frame => {
    const bytes = frame.subarray(kPrefixSize);
    pass({ kind: 'reply', bytes }, answer(() => front.write(frame)), () => isOrdering(path) && awaitCommit(network, path, request, bytes));
  });
  front.on('end', () => front.aborted || pass({ kind: 'end' }, () => back.end()));
  front.on('close', () => pass({ kind: 'cancel' }, () => back.destroy()));
  let trailers;
  back.on('trailers', given => { trailers = given; });
  back.on('response', given => {
    if (given['grpc-status']) pass({ kind: 'status', ...statusOf(given) }, answer(() => front.respond(given, { endStream: true })));
    else answer(() => front.respond(given, { waitForTrailers: true }))();
  });
  front.on('wantTrailers', () => front.sendTrailers(trailers));
  back.on('end', () => trailers && pass({ kind: 'status', ...statusOf(trailers) }, answer(() => front.end())));
  back.on('close', () => trailers || pass({ kind: 'cancel' }, () => front.destroy()));
  for (const stream of [front, back]) stream.on('error', () => {});
}

// Each connection that comes in has one of its own going out.
function proxyGrpc(node, port, address, tls) {
  const server = tls ? createSecureServer(tls) : createServer();
  server.on('session', front => {
    const back = tls ? connect(`https://${address}`, { ca: tls.ca, servername: 'localhost' }) : connect(`http://${address}`);
    front.on('stream', (stream, headers) => relay(node, stream, headers, back.request(headers)));
    for (const [one, other] of [[front, back], [back, front]]) one.on('error', () => {}).on('close', () => other.destroy());
  });
  server.listen(port, kHost);
}

async function relayAdmin(request, response) {
  const { method, url: path, headers: { 'content-type': type, 'user-agent': agent } } = request;
  const call = calls.push({ node: 'admin', method, path, agent }) - 1, bytes = Buffer.concat(await request.toArray());
  events.push({ call, kind: 'request', bytes, type });
  const { status, headers, body } = await network.orderers[0].admin(method, path, { headers: type && { 'content-type': type }, body: bytes });
  events.push({ call, kind: 'reply', bytes: body, code: status, type: headers['content-type'], location: headers.location });
  response.writeHead(status, headers).end(body);
}

function save() {
  const folder = join(descriptor.dir, 'organizations');
  const paths = readdirSync(folder, { recursive: true }).filter(path => statSync(join(folder, path)).isFile()).sort();
  const files = Object.fromEntries(paths.map(path => [path, readFileSync(join(folder, path))]));
  writeSession(file, { files, genesis: network.genesis, nodes, calls, events });
  console.log(`${calls.length} calls, ${statSync(file).size} bytes`);
  process.exit(0);
}

createHttpsServer(network.ordererOrg.tls, relayAdmin).listen(kPorts.admin, kHost);
proxyGrpc('orderer', kPorts.orderer, nodes.orderer, network.ordererOrg.tls);
network.orgs.forEach((org, i) => proxyGrpc(`peer${i}`, kPorts[`peer${i}`], nodes[`peer${i}`], org.tls));
for (const [variable, port, servicePort] of services.map(text => text.split(/[=:]/))) proxyGrpc(variable, Number(port), `${kHost}:${servicePort}`);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, save);
