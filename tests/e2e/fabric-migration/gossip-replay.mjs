// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replays the recorded gossip of Org1's Fabric peer to a Hanse peer of Org1, both unchanged and forged. A peer handles the
// messages of a stream in order, so the response to a later request shows that it has handled a forged message.
import assert from 'node:assert/strict';
import { scenario } from '../harness/runner.mjs';
import { load } from '../fabric/channel.mjs';
import { portOf } from '../fabric/following.mjs';
import { GossipClient, Tag, channelMac, gossip, handshake, issuePeer, messageOf, pkiIdOf, seal } from './gossip-client.mjs';
import { expectStatus } from './hanse-peer.mjs';
import { readPrivateData } from './ledger-view.mjs';

const { MockOrderer } = await load('differential/mock_orderer.mjs');
const { issue } = await load('wire/certificates.mjs');
const { Identity, isSignedBy } = await load('wire/identities.mjs');
const { common, decode, discovery, encode, kvrwset, make, msp, peer } = await load('wire/messages.mjs');
const { until } = await load('wire/network.mjs');

const kWithinMs = 15_000;
const kOtherChannel = 'otherchannel';
const { VALID } = peer.TxValidationCode;

const eventually = (what, check) => until(what, kWithinMs, () => check().then(() => true));
const bytesOf = envelope => encode(gossip.Envelope, envelope);
const nameOf = ({ blockSeq, seqInBlock, namespace, collection }) => `${blockSeq}.${seqInBlock} ${namespace}/${collection}`;
const elementsOf = response => messageOf(response).privateres.elements;

// Returns the envelope with a changed message. Without a signer, it keeps the recorded signature.
function forge(envelope, change, signer) {
  const message = messageOf(envelope);
  change(message);
  const payload = encode(gossip.GossipMessage, message);
  const original = decode(gossip.Envelope, envelope);
  return bytesOf({ ...original, payload, signature: signer?.sign(payload) ?? original.signature });
}

// Returns the identity that the Fabric peer presented. Fabric normalises the signature in its certificate to low-S, so the
// certificate and the PKI-ID can differ from those of `org.node`.
function fabricIdentity(org, { conn }) {
  return new Identity(org.mspId, decode(msp.SerializedIdentity, messageOf(conn).conn.identity).idBytes, org.node.key);
}

// Returns whether an alive message or a state info is about the session's Fabric peer.
function isAboutFabricPeer({ conn }, envelope) {
  const { aliveMsg, stateInfo } = messageOf(envelope);
  return (aliveMsg?.membership ?? stateInfo).pkiId.equals(messageOf(conn).conn.pkiId);
}

function stateInfoOf(session) {
  return messageOf(session.stateSnapshot).stateSnapshot.elements.map(bytesOf).find(envelope => isAboutFabricPeer(session, envelope));
}

// Connects with the recorded handshake and the Fabric peer's TLS certificate.
const connectAsFabric = (node, session) => new GossipClient(node, node.org.tls, session.conn);
const connectAsPeerOf = (node, org) => new GossipClient(node, org.tls, handshake(issuePeer(org), org.tls));

// Returns the envelopes of the alive messages that the peer passes on to this client.
async function requestMembership(client) {
  const response = await client.request(seal({ nonce: 1, tag: Tag.EMPTY, memReq: make(gossip.MembershipRequest) }), 'memRes');
  return messageOf(response).memRes.alive.map(bytesOf);
}

// Returns what the discovery service says about the Fabric peer, or undefined if it is not listed.
async function discoverFabricPeer({ client, org, network }, session) {
  const query = make(discovery.Query, { channel: network.channel, peerQuery: make(discovery.PeerMembershipQuery) });
  const payload = encode(discovery.Request, { authentication: make(discovery.AuthInfo, { clientIdentity: org.user.creator }), queries: [query] });
  const request = encode(discovery.SignedRequest, { payload, signature: org.user.sign(payload) });
  const { results } = await client.unary('/discovery.Discovery/Discover', request, discovery.Response);
  const found = results[0].members.peersByOrg[org.mspId].peers.find(one => isAboutFabricPeer(session, bytesOf(one.membershipInfo)));
  if (!found) return undefined;
  const { ledgerHeight, chaincodes } = messageOf(bytesOf(found.stateInfo)).stateInfo.properties;
  const { endpoint } = messageOf(bytesOf(found.membershipInfo)).aliveMsg.membership;
  return { endpoint, height: ledgerHeight, chaincodes: chaincodes.map(one => one.name).sort() };
}

function expectListed(node, session, height) {
  const expected = { endpoint: messageOf(session.alive).aliveMsg.membership.endpoint, height, chaincodes: ['_lifecycle', 'probe'] };
  return eventually('the Fabric peer is listed', async () => assert.deepEqual(await discoverFabricPeer(node, session), expected));
}

function expectUnlisted(node, session) {
  return until('the Fabric peer is not listed', kWithinMs, async () => !await discoverFabricPeer(node, session));
}

// The alive message and the state info arrive first inside responses, and then as separate messages.
async function listFabricPeer(source, node, { sessions }) {
  const { Org1MSP: own, Org2MSP: foreign } = sessions;
  for (const [session, envelopes] of [[own, [own.membershipResponse, own.stateSnapshot]], [foreign, [foreign.alive, stateInfoOf(foreign)]]]) {
    await expectUnlisted(node, session);
    const client = connectAsFabric(node, session);
    const { payload, signature } = decode(gossip.Envelope, await client.receive('conn'));
    assert(isSignedBy(decode(gossip.GossipMessage, payload).conn.identity, payload, signature), "the Hanse peer's handshake has a bad signature");
    client.send(...envelopes);
    await expectListed(node, session, source.height);
    client.close();
  }
}

async function expectClosed(client, reason) {
  await assert.rejects(client.receive('privateres'), reason);
  client.close();
}

async function rejectHandshakes(node, { sessions, requests }) {
  const [org1, org2] = node.network.orgs;
  const { conn, alive } = sessions.Org1MSP;
  const stranger = issue(issue(null, { mspId: org1.mspId, name: 'another CA' }), { units: ['peer'] });
  const otherHash = messageOf(handshake(org1.node, org2.tls)).conn.tlsCertHash;
  const cases = [
    [org2.tls, conn, /another TLS certificate/],
    [{}, conn, /another TLS certificate/],
    [org2.tls, forge(conn, message => { message.conn.tlsCertHash = otherHash; }), /not signed by a peer/],
    [org1.tls, forge(conn, () => {}, org2.node), /not signed by a peer/],
    [org1.tls, seal(messageOf(conn)), /not signed by a peer/],
    [org1.tls, handshake(org1.user, org1.tls), /not signed by a peer/],
    [org1.tls, handshake(new Identity(org1.mspId, stranger.certificate, stranger.key), org1.tls), /not signed by a peer/],
    [org1.tls, forge(conn, message => { message.conn.pkiId = pkiIdOf(org2.node); }, org1.node), /handshake is malformed/],
    [org1.tls, alive, /handshake is malformed/],
    [org1.tls, conn.subarray(0, -1), /message is malformed/],
  ];
  for (const [tls, first, reason] of cases) {
    const client = new GossipClient(node, tls, first);
    client.send(requests[0]);
    await expectClosed(client, reason);
  }
}

async function rejectMalformed(node, { sessions, requests, push }) {
  const { Org1MSP: session } = sessions;
  for (const envelope of [session.alive, session.membershipResponse, session.stateSnapshot, session.responses[0], push.envelope]) {
    const { payload, signature } = decode(gossip.Envelope, envelope);
    for (const truncated of [envelope.subarray(0, -1), bytesOf({ payload: payload.subarray(0, -1), signature })]) {
      const client = connectAsFabric(node, session);
      client.send(truncated, requests[0]);
      await expectClosed(client, /message is malformed/);
    }
  }
}

// The forged messages have later timestamps, so a peer that accepted one would ignore the recorded message after it.
async function ignoreForgedAnnouncements(source, node, { sessions }) {
  const [org1, org2] = node.network.orgs;
  const { Org1MSP: session } = sessions;
  const state = stateInfoOf(session);
  const laterAlive = ({ aliveMsg }) => { aliveMsg.timestamp.incNum += 1e9; };
  const laterState = channel => ({ stateInfo }) => {
    stateInfo.timestamp.incNum += 1e9;
    stateInfo.properties.ledgerHeight += 1;
    stateInfo.channelMac = channelMac(fabricIdentity(org1, session), channel);
  };
  const laterSigned = forge(session.alive, laterAlive, org1.node);
  const signed = decode(gossip.Envelope, laterSigned);
  const badSecret = bytesOf({ ...signed, secretEnvelope: { ...signed.secretEnvelope, signature: signed.signature } });
  await expectUnlisted(node, session);
  const client = connectAsFabric(node, session);
  const observer = connectAsPeerOf(node, org1);
  const passedOn = async () => {
    await requestMembership(client);
    return (await requestMembership(observer)).filter(envelope => isAboutFabricPeer(session, envelope));
  };
  client.send(forge(session.alive, laterAlive), forge(session.alive, laterAlive, org2.node), badSecret, session.alive);
  client.send(forge(state, laterState(node.network.channel)), forge(state, laterState(node.network.channel), org2.node));
  client.send(forge(state, laterState(kOtherChannel), org1.node), state);
  assert.deepEqual(await passedOn(), [session.alive]);
  await expectListed(node, session, source.height);
  // The same changes are accepted with the right signature and channel, and the recorded messages cannot undo them.
  client.send(laterSigned, forge(state, laterState(node.network.channel), org1.node), session.alive, state);
  assert.deepEqual(await passedOn(), [laterSigned]);
  await expectListed(node, session, source.height + 1);
  client.close();
  observer.close();
}

async function ignoreOtherChannel(node, { sessions, requests, push }) {
  const client = connectAsFabric(node, sessions.Org1MSP);
  const moved = envelope => forge(envelope, message => Object.assign(message, { channel: kOtherChannel, nonce: 1 }));
  const identity = fabricIdentity(node.org, sessions.Org1MSP);
  const pull = channel => seal({ tag: Tag.CHAN_OR_ORG, stateInfoPullReq: make(gossip.StateInfoPullRequest, { channelMac: channelMac(identity, channel) }) });
  client.send(moved(requests[0]), moved(push.envelope), pull(kOtherChannel), pull(node.network.channel));
  await client.request(requests[0], 'privateres');
  await client.request(push.envelope, 'ack');
  const count = field => client.received.filter(envelope => messageOf(envelope)[field]).length;
  assert.deepEqual(['privateres', 'ack', 'stateSnapshot'].map(count), [1, 1, 1]);
  client.close();
}

// Sends the recorded requests as a peer of each organisation. Returns {org, fabric, hanse} for each request, with the elements
// of the two responses.
async function replayRequests(node, { sessions, requests }) {
  const results = [];
  for (const org of node.network.orgs) {
    const client = connectAsPeerOf(node, org);
    for (const [i, request] of requests.entries())
      results.push({ org, fabric: elementsOf(sessions[org.mspId].responses[i]), hanse: elementsOf(await client.request(request, 'privateres')) });
    client.close();
  }
  return results;
}

// Fabric returns the elements in any order, so they are compared by name.
const bytesByName = elements => new Map(elements.map(one => [nameOf(one.digest), encode(gossip.PvtDataElement, one).toString('latin1')]));

// Hanse does not keep the sets of invalid transactions, so it need not return them.
async function expectFabricSets(source, node, recorded) {
  const isValid = ({ digest }) => source.view.results[digest.blockSeq].codes[digest.seqInBlock] === VALID;
  for (const { org, fabric, hanse } of await replayRequests(node, recorded)) {
    const expected = bytesByName(fabric.filter(isValid));
    assert(expected.size > 0, 'there is no private data to compare');
    assert.deepEqual(bytesByName(hanse.filter(one => expected.has(nameOf(one.digest)))), expected);
    const collections = new Set(hanse.map(one => one.digest.collection));
    for (const name of ['first', '_implicit_org_Org1MSP']) assert.equal(collections.has(name), org === node.org, `${org.mspId} and the collection ${name}`);
  }
}

// A Fabric peer that receives any set for a digest, even an empty one, does not send that digest to another peer.
// Hanse keeps no values of invalid transactions, and returns an empty set for what it will never have. Without a response,
// a Fabric peer would wait for pullRetryThreshold at each such block; the stage `gossip` fails in that case.
async function expectNoOtherSets(node, recorded) {
  for (const { fabric, hanse } of await replayRequests(node, recorded)) {
    const expected = bytesByName(fabric);
    const withValues = hanse.filter(one => one.payload.some(set => set.length > 0));
    assert(withValues.length > 0 || fabric.length === 0, 'Hanse returned no values');
    const differing = [...bytesByName(withValues)].filter(([name, bytes]) => bytes !== expected.get(name));
    assert.deepEqual(differing.map(([name]) => name), []);
  }
}

// Responds with the recorded sets until the stream is closed. A copy with other values precedes each set, and must be ignored.
async function serveRecordedSets(client, response) {
  const recorded = new Map(elementsOf(response).map(one => [nameOf(one.digest), one.payload]));
  const withOtherValues = set => {
    const decoded = decode(kvrwset.KVRWSet, set);
    return encode(kvrwset.KVRWSet, { ...decoded, writes: decoded.writes.map(write => ({ ...write, isDelete: false, value: 'forged' })) });
  };
  for (;;) {
    const { nonce, privatereq } = messageOf(await client.receive('privatereq'));
    const elements = privatereq.digests.map(digest => {
      const sets = recorded.get(nameOf(digest)) ?? [];
      return make(gossip.PvtDataElement, { digest, payload: [...sets.map(withOtherValues), ...sets] });
    });
    client.send(forge(response, message => Object.assign(message, { nonce, privateres: { ...message.privateres, elements } })));
  }
}

async function reconcile(source, node, { sessions }) {
  const { Org1MSP: session } = sessions;
  // Hanse does not keep the sets of invalid transactions, or the empty set that remains of a purge.
  const expected = source.view.privateData.filter(({ code, writeSet }) => code === VALID && writeSet !== '');
  assert(expected.length > 0, 'there is no private data to reconcile');
  await node.network.waitForHeight(node, source.height);
  assert.deepEqual(await readPrivateData(node, source.height), []);
  const client = connectAsFabric(node, session);
  client.send(session.alive, session.stateSnapshot);
  await Promise.race([
    serveRecordedSets(client, session.responses[0]),
    eventually('the peer has the private data', async () => assert.deepEqual(await readPrivateData(node, source.height), expected)),
  ]);
  client.close();
}

// The client responds to no request, so the committed set can only come from the push.
async function commitPushed(source, node, { sessions, push }, orderer) {
  const client = connectAsFabric(node, sessions.Org1MSP);
  const errorOf = async envelope => messageOf(await client.request(envelope, 'ack')).ack.error;
  const changed = fields => forge(push.envelope, ({ privateData }) => Object.assign(privateData.payload, fields));
  const { privateRwset } = messageOf(push.envelope).privateData.payload;
  assert.match(await errorOf(changed({ collectionName: 'second' })), /not a member of the collection/);
  assert.match(await errorOf(changed({ privateRwset: privateRwset.subarray(0, -1) })), /KVRWSet/);
  assert.equal(await errorOf(push.envelope), '');
  client.close();
  const block = orderer.order([push.transaction]);
  await node.network.waitForHeight(node, block + 1);
  assert.deepEqual((await readPrivateData(node, block + 1)).at(-1),
    { block, tx: 0, code: VALID, namespace: 'probe', collection: 'shared', writeSet: privateRwset.toString('latin1') });
}

// `recorded` is the result of recordGossip().
export async function testGossipReplay(name, source, recorded) {
  const { network } = source;
  const step = (title, body) => scenario(`${name}: gossip: ${title}`, body);
  const orderer = new MockOrderer(network.genesis, network.ordererOrg);
  for (const block of source.blocks().slice(1)) orderer.append(encode(common.Block, block));
  network.onClose(() => orderer.close());
  await orderer.listen(portOf(network.orderers[0].address));
  const imported = await network.addHansePeer(network.orgs[0]);
  const joined = await network.addHansePeer(network.orgs[0]);
  expectStatus(0, await imported.migrate('import', ['--files', source.files]));
  await imported.start();
  await step('lists the Fabric peer while it is connected', () => listFabricPeer(source, imported, recorded));
  await step('rejects forged handshakes', () => rejectHandshakes(imported, recorded));
  await step('closes the stream after a truncated message', () => rejectMalformed(imported, recorded));
  await step('ignores forged alive messages and state info', () => ignoreForgedAnnouncements(source, imported, recorded));
  await step('ignores messages for another channel', () => ignoreOtherChannel(imported, recorded));
  await step("returns Fabric's private data, and only to members", () => expectFabricSets(source, imported, recorded));
  await step('returns no values that Fabric does not return', () => expectNoOtherSets(imported, recorded));
  await imported.stop();
  await joined.start();
  await joined.join();
  await step("reconciles private data from Fabric's responses", () => reconcile(source, joined, recorded));
  await step("returns Fabric's private data after reconciliation", () => expectFabricSets(source, joined, recorded));
  await step('commits the private data that Fabric pushed', () => commitPushed(source, joined, recorded, orderer));
  await joined.stop();
  orderer.close();
}
