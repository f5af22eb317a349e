// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `peer`, `osnadmin`, the samples' applications and their chaincodes sent to Fabric, sent again to two peers and an orderer
// with the same keys; the answers must be Fabric's. See tests/conformance/fabric/replay/README.md.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { accept, assert } from '../harness/chain.mjs';
import { freeFabricPort, load } from './channel.mjs';

const { isService, readSession } = await load('replay/session.mjs');
const { playClients } = await load('replay/clients.mjs');
const { kKnownDifferences } = await load('replay/known.mjs');
const { RecordedService } = await load('replay/service.mjs');
const { differences } = await load('replay/views.mjs');
const { Network } = await load('wire/network.mjs');

const kTimeWindowS = 2 ** 32;

const section = (name, keys) => `[${name}]\n${Object.entries(keys).map(([key, value]) => `${key} = ${value}\n`).join('')}`;
const role = (mspId, home, port) => ({ port, msp_id: mspId, msp: `${home}/msp`, tls_cert: `${home}/tls/server.crt`, tls_key: `${home}/tls/server.key` });

// Writes the recorded keys and each node's fabric.ini, and gives the network's descriptor. `variables` hold the services' addresses.
async function layOut(chain, { files, genesis, nodes }, variables) {
  const folder = join(chain.dir, 'organizations'), block = join(chain.dir, 'mychannel.block');
  for (const [path, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes, { mode: 0o600 });
  }
  writeFileSync(block, genesis);
  const first = await freeFabricPort(2), at = port => `127.0.0.1:${port}`, peerPorts = [first + 1, first + 2001];
  const addresses = { [nodes.orderer]: at(first), [nodes.peer0]: at(peerPorts[0]), [nodes.peer1]: at(peerPorts[1]) };
  const orderer = section('orderer', role('OrdererMSP', `${folder}/ordererOrganizations/example.com/orderers/orderer.example.com`, first));
  const peers = peerPorts.map((port, i) => {
    const domain = `org${i + 1}.example.com`, mspId = `Org${i + 1}MSP`;
    const peer = section('peer', { ...role(mspId, `${folder}/peerOrganizations/${domain}/peers/peer0.${domain}`, port), address: nodes[`peer${i}`] });
    const sections = [section('fabric', { time_window_s: kTimeWindowS }), section('addresses', addresses), section('variables', variables), peer];
    writeFileSync(join(chain.dir, `node${i}/fabric.ini`), [...sections, i === 0 ? orderer : ''].join(''));
    return { mspId, address: at(port) };
  });
  return { dir: chain.dir, channel: 'mychannel', block, peers, orderers: [{ address: at(first), admin: at(first + 3) }] };
}

// Counts the answers, and keeps the first example of each kind of difference.
class Tally {
  count = 0;
  kinds = new Map();
  known = Object.entries(kKnownDifferences).map(([text, takeOut]) => ({ text, takeOut, times: 0 }));

  compare = (name, expected, got) => {
    this.count++;
    for (const one of this.known) if (one.takeOut(expected, got)) one.times++;
    const found = differences(expected, got);
    if (found.length === 0) return;
    const kind = `${name}: ${found[0].field}`;
    if (!this.kinds.has(kind)) this.kinds.set(kind, { times: 0, found });
    this.kinds.get(kind).times++;
  };

  print() {
    for (const { text, times } of this.known) console.log(times > 0 ? `known, ${times} times: ${text}` : `not met, remove it from known.mjs: ${text}`);
    for (const [kind, { times, found }] of this.kinds) {
      console.log(`${kind} (${times} times)`);
      for (const { field, expected, got } of found.slice(0, 4)) console.log(`  ${field}\n    Fabric ${expected}\n    Hanse  ${got}`);
    }
  }
}

export const run = () => accept('fabric, replay', { nodes: 2 }, async chain => {
  const session = readSession(), tally = new Tally();
  const names = [...new Set(session.calls.map(call => call.node).filter(isService))];
  const services = names.map(name => new RecordedService(session.events.filter(event => session.calls[event.call].node === name), tally.compare));
  let network;
  try {
    const variables = Object.fromEntries(await Promise.all(names.map(async (name, i) => [name, await services[i].listen()])));
    network = new Network(await layOut(chain, session, variables), { deadlineMs: 10_000 });
    chain.start();
    await playClients(session, network, tally.compare);
    for (const service of services) tally.compare('a chaincode at the end', { isRegistered: true, unfinished: [] }, service.progress());
  } finally {
    network?.close();
    for (const service of services) service.close();
    tally.print();
  }
  console.log(`${session.calls.length} calls, ${tally.count} answers, ${tally.kinds.size} unknown kinds of difference`);
  assert(tally.kinds.size === 0, 'some answers differ');
});
