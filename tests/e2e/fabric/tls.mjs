// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Orderers with RSA and P-384 TLS keys under Raft and PBFT, on nodes that all require client certificates.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { ecKey, kRsa, replaceOrdererTlsKey, waitUntilReady } from './administration.mjs';
import { acceptChannel, editSettings, load, without } from './channel.mjs';

const { issue } = await load('wire/certificates.mjs');
const { Connection } = await load('wire/connection.mjs');
const { common, nameOf, orderer, sha256 } = await load('wire/messages.mjs');
const { Network } = await load('wire/network.mjs');
const { envelopeBytes } = await load('wire/nodes.mjs');

const kWithinMs = 60_000, kClientCa = issue(null, { mspId: 'clients', name: 'client CA' });
const hashOf = ({ cert }) => sha256(new X509Certificate(cert).raw);

function clientOf(ca) {
  const { certificate, key } = issue(ca);
  return { cert: certificate, key: Buffer.from(key.export({ type: 'pkcs8', format: 'pem' })) };
}

// Node 0 has both roles, node 1 is only a peer, and node 2 is only an orderer.
function prepare(chain) {
  editSettings(chain, 1, without('orderer'));
  for (const section of ['peer', 'chaincode']) editSettings(chain, 2, without(section));
  writeFileSync(join(chain.dir, 'clients.crt'), kClientCa.certificate);
  for (const i of [0, 1, 2]) editSettings(chain, i, text => text.replace(/^\[(peer|orderer)]\n/gm, '$&client_auth = true\nclient_ca = ../clients.crt\n'));
  replaceOrdererTlsKey(chain, 0, kRsa);
  replaceOrdererTlsKey(chain, 2, ecKey('P-384'));
}

async function checkClients(network, address, serverCa, method) {
  async function seek(client, tlsCertHash) {
    const connection = new Connection(address, serverCa, kWithinMs, client);
    try {
      const request = envelopeBytes(network.seek({ start: 0, stop: 0, tlsCertHash }));
      const { block, status } = await connection.duplex(method, orderer.DeliverResponse).write(request).first();
      return block ? 'block' : nameOf(common.Status, status);
    } catch (error) { return error.code; } finally { connection.close(); }
  }
  const member = network.orgs[1].tls, listed = clientOf(kClientCa), unknown = clientOf(issue(null, { mspId: 'other', name: 'other CA' }));
  assert.equal(await seek(member, hashOf(member)), 'block');
  assert.equal(await seek(listed, hashOf(listed)), 'block');
  assert.equal(await seek(listed, hashOf(member)), 'BAD_REQUEST');
  assert.equal(await seek(listed), 'BAD_REQUEST');
  assert.match(await seek(unknown, hashOf(unknown)), /UNAVAILABLE|INTERNAL/);
  assert.match(await seek(), /UNAVAILABLE|INTERNAL/);
}

export const run = () => acceptChannel('fabric, tls', { nodes: 3, prepare }, async (chain, descriptor) => {
  const command = (...args) => chain.jsonLater(...args, '--dir', chain.dir), channels = ['mychannel', 'bft'];
  await command('channel', 'new', 'bft', '--consensus', 'pbft');
  for (const channel of channels) {
    await chain.all(i => waitUntilReady(chain, i, channel));
    await command('chaincode', 'deploy', 'sample', '--name', 'basic', '--channel', channel);
  }
  chain.stop();
  chain.start();
  for (const channel of channels) await until(`${channel} continues`, kWithinMs, () => command('chaincode', 'invoke', 'basic', 'InitLedger', '--channel', channel));
  assert.equal((await command('channel', 'list')).channels.length, 6);
  const network = new Network(descriptor);
  try {
    await checkClients(network, network.peers[0].address, network.orgs[0].tls.ca, '/protos.Deliver/Deliver');
    await checkClients(network, network.orderers[0].address, network.ordererOrg.tls.ca, '/orderer.AtomicBroadcast/Deliver');
  } finally { network.close(); }
});
