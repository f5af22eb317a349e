// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records the gossip envelopes that Org1's Fabric peer sends to a peer of each organisation.
import { load } from '../fabric/channel.mjs';
import { GossipClient, Tag, channelMac, gossip, handshake, issuePeer, messageOf, pkiIdOf, seal } from './gossip-client.mjs';

const { common, decode, make, rwset } = await load('wire/messages.mjs');
const { envelopeBytes } = await load('wire/nodes.mjs');
const { endorsement, openEnvelope, openTransaction, transaction } = await load('wire/transactions.mjs');

// Returns a digest for each collection that a transaction of the block uses, whether or not the transaction is valid.
function digestsOf({ header, data }) {
  return data.data.flatMap((bytes, seqInBlock) => {
    const envelope = decode(common.Envelope, bytes);
    if (openEnvelope(envelope).type !== common.HeaderType.ENDORSER_TRANSACTION) return [];
    const { txId, action } = openTransaction(envelope);
    return decode(rwset.TxReadWriteSet, action.results).nsRwset.flatMap(({ namespace, collectionHashedRwset }) =>
      collectionHashedRwset.map(({ collectionName }) =>
        make(gossip.PvtDataDigest, { txId, namespace, collection: collectionName, blockSeq: header.number, seqInBlock })));
  });
}

// Returns two requests for all private data: as a committing peer sends it, and as reconciliation does, without transaction IDs.
function privateRequests(source) {
  const all = source.blocks().flatMap(digestsOf);
  return [all, all.map(digest => ({ ...digest, txId: '' }))].map((digests, i) =>
    seal({ nonce: 100 + i, channel: source.network.channel, tag: Tag.CHAN_ONLY, privatereq: make(gossip.RemotePvtDataRequest, { digests }) }));
}

// Makes the client a member of the channel. It takes the address of Org2's Fabric peer, which a replay redirects.
async function recordMembership({ network, height }, client, identity) {
  const pkiId = pkiIdOf(identity);
  const mac = channelMac(identity, network.channel);
  const timestamp = make(gossip.PeerTime, { incNum: Date.now() * 1e6, seqNum: 1 });
  const membership = make(gossip.Member, { endpoint: network.orgs[1].fabric.address, pkiId });
  const ownAlive = seal({ tag: Tag.EMPTY, aliveMsg: make(gossip.AliveMessage, { membership, timestamp, identity: identity.creator }) }, identity);
  const memReq = make(gossip.MembershipRequest, { selfInformation: decode(gossip.Envelope, ownAlive) });
  const stateInfo = make(gossip.StateInfo, { timestamp, pkiId, channelMac: mac, properties: make(gossip.Properties, { ledgerHeight: height }) });
  const stateInfoPullReq = make(gossip.StateInfoPullRequest, { channelMac: mac });
  const conn = await client.receive('conn');
  const membershipResponse = await client.request(seal({ nonce: 1, tag: Tag.EMPTY, memReq }), 'memRes');
  client.send(seal({ tag: Tag.CHAN_OR_ORG, stateInfo }, identity));
  // Fabric also forwards the alive messages of other peers.
  const isOwn = envelope => messageOf(envelope).aliveMsg.membership.pkiId.equals(messageOf(conn).conn.pkiId);
  let alive;
  do alive = await client.receive('aliveMsg'); while (!isOwn(alive));
  client.send(seal({ tag: Tag.CHAN_OR_ORG, stateInfoPullReq }));
  return { conn, membershipResponse, alive, stateSnapshot: await client.receive('stateSnapshot') };
}

// Returns the push that follows an endorsement, and a transaction of that endorsement which has not been ordered.
async function recordPush({ network }, client) {
  const [org1, org2] = network.orgs;
  const proposed = network.propose([['put', 'pushed', 'pushed value', 'shared']]);
  const response = await org1.peer.process(proposed);
  const envelope = transaction(proposed, [response, { endorsement: endorsement(org2.node, response.payload) }]);
  return { envelope: await client.receive('privateData'), transaction: envelopeBytes(envelope) };
}

// Returns {requests, sessions, push}. `sessions` has, for each MSP ID, the envelopes that a peer of that organisation received:
// {conn, membershipResponse, alive, stateSnapshot, responses}, with one response for each of `requests`. Org1's Fabric peer
// must be the only running peer.
export async function recordGossip(source) {
  const [org1, org2] = source.network.orgs;
  const recorded = { requests: privateRequests(source), sessions: {} };
  // Org2's client comes first, so it is the only running peer that can receive the push.
  for (const [org, identity] of [[org2, org2.node], [org1, issuePeer(org1)]]) {
    const client = new GossipClient(org1.fabric, org.tls, handshake(identity, org.tls));
    const session = { ...await recordMembership(source, client, identity), responses: [] };
    for (const request of recorded.requests) session.responses.push(await client.request(request, 'privateres'));
    recorded.push ??= await recordPush(source, client);
    recorded.sessions[org.mspId] = session;
    client.close();
  }
  return recorded;
}
