// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps of docs/operate/hand-over-ordering.md, and checks of an ordering service that serves Fabric's peers.
import assert from 'node:assert/strict';
import { load } from '../fabric/channel.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { expectStatus } from './hanse-peer.mjs';

const { issue, revocationList } = await load('wire/certificates.mjs');
const { configEnvelopeOf, configUpdate, setValue, updateEnvelope } = await load('wire/configuration.mjs');
const { common, decode, encode, make, msp, orderer } = await load('wire/messages.mjs');
const { until } = await load('wire/network.mjs');
const { envelope, header, openEnvelope, seal } = await load('wire/transactions.mjs');

export const all = (nodes, action) => Promise.all(nodes.map(action));

export async function fetchBlock(node, where) {
  const { network } = node;
  const stream = node.client.deliver(network.seek({ signer: network.ordererOrg.admin, start: where, stop: where }));
  const { block, status } = await stream.next();
  stream.close();
  assert(block, `${node.name} returned status ${status} for block ${where}`);
  return block;
}

export async function fetchConfigBlock(node) {
  const { metadata } = await fetchBlock(node, 'newest');
  return fetchBlock(node, decode(common.OrdererBlockMetadata, decode(common.Metadata, metadata.metadata[0]).value).lastConfig.index);
}

// Returns the channel's height once every running orderer has reached it.
export async function setMaintenance(hanse, running, state) {
  const { channels: [{ height }] } = expectStatus(0, await hanse.maintenance(state));
  await all(running, node => until(`${node.name} has ${height} blocks`, kWithinMs, async () => (await fetchBlock(node, 'newest')).header.number + 1 >= height));
  return height;
}

// Asserts that all orderers are ready at the same block, and returns the first report.
export function expectReady(results) {
  const reports = results.map(result => expectStatus(0, result).channels[0]);
  assert.equal(new Set(reports.map(report => `${report.height} ${report.block_hash}`)).size, 1);
  return reports[0];
}

export const obstaclesIn = result => expectStatus(3, result).channels[0].obstacles;

export async function handOver({ fabricOrderers, hanseOrderers }) {
  const height = await setMaintenance(hanseOrderers[0], fabricOrderers, 'on');
  await all(fabricOrderers, node => node.stop());
  assert.equal(expectReady(await all(hanseOrderers, node => node.import())).height, height);
  await all(hanseOrderers, node => node.start());
  await setMaintenance(hanseOrderers[0], hanseOrderers, 'off');
}

export async function handBack({ fabricOrderers, hanseOrderers }, beforeExport = () => {}) {
  const height = await setMaintenance(hanseOrderers[0], hanseOrderers, 'on');
  await all(hanseOrderers, node => node.stop());
  await beforeExport();
  assert.equal(expectReady(await all(hanseOrderers, node => node.export())).height, height);
  await all(fabricOrderers, node => node.start());
  // A SmartBFT orderer that starts late catches up only when further blocks follow.
  await setMaintenance(hanseOrderers[0], fabricOrderers.slice(0, 1), 'off');
}

export function signedUpdate(network, config, change) {
  const admins = [...network.orgs, network.ordererOrg].map(org => org.admin);
  return updateEnvelope(configUpdate(network.channel, config, change), admins, { signer: admins[0] });
}

function changeMsp(change) {
  return root => {
    const group = root.groups.Application.groups.Org2MSP;
    const config = decode(msp.FabricMSPConfig, decode(msp.MSPConfig, group.values.MSP.value).config);
    change(config);
    setValue(group, 'MSP', msp.MSPConfig, { config: encode(msp.FabricMSPConfig, config) });
  };
}

// Any writer can append a signature to an update that the administrators have approved.
function updateWithMalformedSignature(network, config) {
  const approved = signedUpdate(network, config, root => setValue(root.groups.Orderer, 'BatchTimeout', orderer.BatchTimeout, { timeout: '51ms' }));
  const extra = encode(common.ConfigUpdateEnvelope, { signatures: [make(common.ConfigSignature, { signatureHeader: Buffer.of(0xff) })] });
  return envelope({ type: common.HeaderType.CONFIG_UPDATE, channel: network.channel, signer: network.orgs[0].user }, Buffer.concat([openEnvelope(approved).data, extra]));
}

// Each of these would stop a Fabric peer. Fabric's orderers must reject them too, which shows that the cases are real.
export async function expectRejections(node) {
  const { network } = node;
  const { config } = configEnvelopeOf(await fetchConfigBlock(node));
  const [org1, org2] = network.orgs;
  const notCa = issue(org2.ca, { name: 'leaf' }).certificate;
  const intermediate = issue(org2.ca, { name: 'intermediate', isCa: true });
  const cases = {
    'an intermediate CA among the roots': changeMsp(one => { one.rootCerts.push(intermediate.certificate); }),
    'a root for TLS clients only': changeMsp(one => { one.rootCerts.push(issue(undefined, { mspId: 'Org2MSP', isForTlsClients: true }).certificate); }),
    'a revoked intermediate CA': changeMsp(one => {
      one.intermediateCerts.push(intermediate.certificate);
      one.revocationList.push(revocationList(org2.ca, [intermediate]));
    }),
    'a signing identity': changeMsp(one => { one.signingIdentity = make(msp.SigningIdentityInfo, { publicSigner: notCa }); }),
    'no administrator': changeMsp(one => { one.fabricNodeOus.adminOuIdentifier = undefined; one.admins = []; }),
    'a TLS root that is no CA': changeMsp(one => { one.tlsRootCerts = [Buffer.from(notCa)]; }),
    'another hashing width': root => setValue(root, 'BlockDataHashingStructure', common.BlockDataHashingStructure, { width: 2 }),
  };
  const updates = Object.entries(cases).map(([name, change]) => [name, signedUpdate(network, config, change)]);
  for (const [name, update] of [...updates, ['a malformed extra signature', updateWithMalformedSignature(network, config)]]) {
    const response = await node.client.broadcast(update);
    assert.equal(response.status, common.Status.BAD_REQUEST, `${node.name}, ${name}: ${response.info}`);
    if (node.fabric) assert.match(response.info, /Fabric's nodes would reject/, name);
  }
  const valid = header({ signer: org1.user, type: common.HeaderType.ENDORSER_TRANSACTION, channel: network.channel }).header;
  const txIdNotUtf8 = Buffer.from([0x2a, 1, 0xff]);
  const flawed = make(common.Header, { ...valid, channelHeader: Buffer.concat([valid.channelHeader, txIdNotUtf8]) });
  assert.equal((await node.client.broadcast(seal(org1.user, flawed, Buffer.from('data')))).status, common.Status.BAD_REQUEST);
}

// Of several updates of one value, only the first is still valid when it is ordered. Returns the number of a block that has
// only a filler in the place of such an update.
export function provokeFiller(node) {
  const { network } = node;
  let size = 30;
  return until('a block has only a filler', kWithinMs, async () => {
    const before = await fetchConfigBlock(node);
    const resize = root => setValue(root.groups.Orderer, 'BatchSize', orderer.BatchSize, { maxMessageCount: ++size, absoluteMaxBytes: 10 << 20, preferredMaxBytes: 2 << 20 });
    const updates = Array.from({ length: 4 }, () => signedUpdate(network, configEnvelopeOf(before).config, resize));
    await all(updates, update => node.client.broadcast(update));
    const changed = await until('one update is ordered', kWithinMs, async () => {
      const { number } = (await fetchConfigBlock(node)).header;
      return number > before.header.number && number;
    });
    const { number: newest } = (await fetchBlock(node, 'newest')).header;
    for (let number = changed + 1; number <= newest; number++) {
      const { data } = (await fetchBlock(node, number)).data;
      assert.notEqual(data.length, 0, `block ${number} is empty`);
      if (String(openEnvelope(decode(common.Envelope, data[0])).data) === 'empty block') return number;
    }
    return false;
  });
}

// The orderer loses its database, joins again with `block`, and must then serve the same early blocks as the others.
export async function rejoin(node, other, block) {
  await node.kill();
  node.loseChannels();
  await node.start();
  assert.equal((await node.client.join(block)).status, 201);
  const { height } = await other.status();
  await until(`${node.name} has caught up`, kWithinMs, async () => {
    const status = await node.status();
    return status.status === 'active' && status.height >= height;
  });
  for (const number of [0, 1, height - 1]) assert.deepEqual((await fetchBlock(node, number)).data, (await fetchBlock(other, number)).data);
}
