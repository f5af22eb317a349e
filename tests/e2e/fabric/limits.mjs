// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Connection limits: nodes link up although clients fill the ports, and clients reconnect after an idle timeout.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { join } from 'node:path';
import { sleep, until } from '../harness/chain.mjs';
import { acceptChannel, editSettings, load } from './channel.mjs';

const [{ Network }, { chaincodePackage }, { define, gatewaysReady, install }, { signPayload }] =
  await Promise.all(['network', 'packages', 'lifecycle', 'transactions'].map(name => load(`wire/${name}.mjs`)));

const { common, encode } = await load('wire/messages.mjs');

const kConnections = 4;
const kWithinMs = 60_000;

function prepare(chain) {
  editSettings(chain, 0, text => `${text}\n[fabric]\nconnections_max = ${kConnections}\nidle_timeout_s = 1\n`);
}

// Opens a connection and a stream that sends nothing but the envelope, if there is one.
async function occupy(address, ca, path, envelope) {
  const session = connect(`https://${address}`, { ca });
  session.on('error', () => {});
  await once(session, 'connect');
  const stream = path && session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' }).on('error', () => {});
  if (envelope) {
    const message = encode(common.Envelope, envelope), prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(message.length, 1);
    await new Promise(resolve => stream.write(Buffer.concat([prefix, message]), resolve));
  }
  await new Promise(resolve => session.ping(resolve));
  return session;
}

// Submits through one gateway, which needs both peers and both orderers.
async function createAsset(network, i, asset) {
  const proposed = network.proposal({ chaincode: 'basic', args: ['CreateAsset', asset, 'blue', '5', 'Ann', '100'] });
  const gateway = network.peers[i];
  await gateway.submit(proposed, signPayload(proposed.signer, (await gateway.endorse(proposed)).payload));
  assert.equal((await gateway.commitStatus(proposed)).result, 0);
  return true;
}

async function checkSilentStreams(descriptor, network) {
  const sessions = [];
  const { address } = descriptor.peers[0];
  try {
    await sleep(1100);  // As in checkFlood().
    for (let i = 0; i < kConnections; i++) sessions.push(await occupy(address, network.orgs[0].tls.ca, '/protos.Deliver/Deliver'));
    let attempt = 0;
    await until('a client replaces a silent stream', kWithinMs, () => createAsset(network, 0, `silent${attempt++}`));
  } finally {
    for (const session of sessions) session.destroy();
  }
}

async function checkFlood(chain, descriptor, network) {
  const ports = [
    [descriptor.peers[0].address, network.orgs[0].tls.ca, '/protos.Deliver/Deliver', '/protos.Endorser/ProcessProposal'],
    [descriptor.orderers[0].address, network.ordererOrg.tls.ca, '/orderer.AtomicBroadcast/Deliver', '/orderer.AtomicBroadcast/Broadcast'],
  ];
  const subscription = network.seek({ start: 'newest', stop: Number.MAX_SAFE_INTEGER });
  const sessions = [];
  try {
    chain.run('chain', 'stop', join(chain.dir, 'node1'));
    await sleep(1100);  // The flood can only evict the client's connection once that has been idle for a second.
    for (const [address, ca, deliver, other] of ports) {
      for (let i = 0; i < kConnections; i++) sessions.push(await occupy(address, ca, deliver, subscription));
      for (let i = 0; i < 2 * kConnections; i++) sessions.push(await occupy(address, ca, other));
    }
    const metrics = await (await fetch(`${chain.console(0)}/metrics`)).text();
    for (const port of ['peer', 'orderer']) {
      assert.match(metrics, new RegExp(`hanse_fabric_rejected_connections_total{port="${port}",reason="port_limit"} [1-9]`));
    }
    await assert.rejects(createAsset(network, 0, 'rejected'), { code: 'UNAVAILABLE', message: /too many connections/ });
    chain.start();
    let attempt = 0;
    await until('node1 commits with the help of node0', kWithinMs, () => createAsset(network, 1, `flood${attempt++}`));
  } finally {
    for (const session of sessions) session.destroy();
  }
}

async function checkIdleTimeout(descriptor, network) {
  const blocks = network.peers[0].deliver(network.seek({ start: 'newest', stop: Number.MAX_SAFE_INTEGER }));
  const newest = (await blocks.next()).block.header.number;
  await network.orderers[0].deliver(network.seek({ start: 0, stop: 0 })).first();
  const idle = await occupy(descriptor.orderers[0].address, network.ordererOrg.tls.ca);
  await once(idle, 'goaway', { signal: AbortSignal.timeout(kWithinMs) });
  idle.destroy();
  assert((await network.orderers[0].deliver(network.seek({ start: 0, stop: 0 })).first()).block, 'the client did not reconnect');
  await createAsset(network, 0, 'later');
  assert.equal((await blocks.next()).block.header.number, newest + 1);
  blocks.close();
}

export const run = () => acceptChannel('fabric, limits', { prepare }, async (chain, descriptor) => {
  const network = new Network(descriptor, { deadlineMs: 10_000 });
  const sample = chaincodePackage('sample', {}, 'sample');
  try {
    await network.ordering();
    await install(network, sample);
    await define(network, { name: 'basic' }, sample.id);
    await gatewaysReady(network, { chaincode: 'basic', args: ['AssetExists', 'none'] });
    await checkIdleTimeout(descriptor, network);
    await checkFlood(chain, descriptor, network);
    await checkSilentStreams(descriptor, network);
  } finally {
    network.close();
  }
});
