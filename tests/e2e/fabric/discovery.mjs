// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// fabric-network 2.2 with discovery on, against three organisations. Its connection profile names a single peer.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { acceptChannel, fabricTests, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { Gateway } = createRequire(join(fabricTests, 'package.json'))('fabric-network');
const { probeArgs } = await load('chaincode/probe.mjs');
const { issue } = await load('wire/certificates.mjs');
const { Connection } = await load('wire/connection.mjs');
const { Identity } = await load('wire/identities.mjs');
const { define } = await load('wire/lifecycle.mjs');
const { decode, discovery, encode, make, msp, peer } = await load('wire/messages.mjs');
const { and, chaincodePolicy, collections, or } = await load('wire/policies.mjs');
const { openTransaction } = await load('wire/transactions.mjs');

const kWithinMs = 60_000;
const kDefinition = { collections: collections({ name: 'shared', members: or('Org2MSP.member', 'Org3MSP.member') }) };

async function withSdk({ orgs: [org], channel }, body) {
  const profile = {
    name: 'test',
    client: { organization: 'Org1' },
    organizations: { Org1: { mspid: org.mspId, peers: ['first'] } },
    peers: { first: { url: `grpcs://${org.peer.address}`, tlsCACerts: { pem: org.tls.ca.toString() } } },
  };
  const credentials = { certificate: org.user.certificate.toString(), privateKey: org.user.key.export({ type: 'pkcs8', format: 'pem' }) };
  const gateway = new Gateway();
  try {
    await gateway.connect(profile, { identity: { type: 'X.509', mspId: org.mspId, credentials }, discovery: { enabled: true, asLocalhost: true } });
    return await body(await gateway.getNetwork(channel));
  } finally { gateway.disconnect(); }
}

// Submits a transaction and returns the organisations that endorsed it. The SDK throws unless it commits as valid.
async function endorsersOf(sdk, contract, ...operations) {
  const transaction = contract.createTransaction(...probeArgs(...operations));
  await transaction.submit();
  const stored = await sdk.getContract('qscc').evaluateTransaction('GetTransactionByID', sdk.getChannel().name, transaction.getTransactionId());
  const { endorsements } = openTransaction(decode(peer.ProcessedTransaction, stored).transactionenvelope);
  return endorsements.map(({ endorser }) => decode(msp.SerializedIdentity, endorser).mspid).sort();
}

async function checkSubmitting(network) {
  await define(network, { name: 'callee', validationParameter: chaincodePolicy(and('Org1MSP.peer', 'Org3MSP.peer')) }, network.probe.package.id);
  await until('the second chaincode is known everywhere', kWithinMs, () => network.peers[0].endorse(network.propose([], { chaincode: 'callee' })));
  await withSdk(network, async sdk => {
    assert.equal(sdk.getChannel().getCommitters().length, 3);
    assert.equal((await endorsersOf(sdk, sdk.getContract('probe'), ['put', 'a', '1'])).length, 2);
    assert.deepEqual(JSON.parse(await sdk.getContract('probe').evaluateTransaction(...probeArgs(['get', 'a']))), ['1']);
    assert.deepEqual(decode(peer.ChaincodeQueryResponse, await sdk.getContract('lscc').evaluateTransaction('GetChaincodes')).chaincodes, []);
  });
  await withSdk(network, async sdk => {
    const contract = sdk.getContract('probe').addDiscoveryInterest({ name: 'probe', collectionNames: ['shared'] });
    assert.deepEqual(await endorsersOf(sdk, contract, ['get', 'a', 'shared'], ['put', 'b', '2']), ['Org2MSP', 'Org3MSP']);
  });
  await withSdk(network, async sdk => {
    const contract = sdk.getContract('probe').addDiscoveryInterest({ name: 'callee' });
    assert.deepEqual(await endorsersOf(sdk, contract, ['call', 'callee', ['put', 'c', '3']]), ['Org1MSP', 'Org3MSP']);
  });
}

// Sends queries to the first peer and returns its results.
async function discover({ orgs: [org] }, signer, queries, { identity = signer } = {}) {
  const authentication = make(discovery.AuthInfo, { clientIdentity: identity.creator });
  const payload = encode(discovery.Request, { authentication, queries: queries.map(query => make(discovery.Query, query)) });
  const connection = new Connection(org.peer.address, org.tls.ca, kWithinMs);
  try {
    const request = encode(discovery.SignedRequest, { payload, signature: signer.sign(payload) });
    return (await connection.unary('/discovery.Discovery/Discover', request, discovery.Response)).results;
  } finally { connection.close(); }
}

const peersQuery = channel => ({ channel, peerQuery: make(discovery.PeerMembershipQuery) });
const summaryOf = ({ error, members }) => error?.content ?? Object.keys(members.peersByOrg).sort().join();

async function checkAccess(network) {
  const [own, other] = network.orgs;
  const queries = [peersQuery(network.channel), peersQuery('unknown'), { localPeers: make(discovery.LocalPeerQuery) }];
  const resultsFor = async (signer, options) => (await discover(network, signer, queries, options)).map(summaryOf);
  const all = 'Org1MSP,Org2MSP,Org3MSP';
  const denied = 'access denied';
  const stranger = issue(issue(null, { mspId: own.mspId, name: 'another CA' }));
  assert.deepEqual(await resultsFor(own.admin), [all, denied, all]);
  assert.deepEqual(await resultsFor(own.user), [all, denied, denied]);
  assert.deepEqual(await resultsFor(other.admin), [all, denied, denied]);
  assert.deepEqual(await resultsFor(network.ordererOrg.admin), [denied, denied, denied]);
  assert.deepEqual(await resultsFor(new Identity(own.mspId, stranger.certificate, stranger.key)), [denied, denied, denied]);
  assert.deepEqual(await resultsFor(own.user, { identity: own.admin }), [denied, denied, denied]);
}

// A connected client falls back on another layout, and a new one is no longer told about the peer.
// fabric-network signs the request of its commit listener first, but may send it only after several commits.
async function checkLateListener(network) {
  const write = () => network.transact(network.propose([['put', 'late', '1']]));
  const firstBlock = async time =>
    (await network.peers[0].deliver(network.seek({ start: 'newest', stop: 1e9, time }), 'DeliverFiltered').first()).filteredBlock.number;
  const newest = await write(), signedAt = Math.floor(Date.now() / 2) * 2 + 1; // never a whole second
  await write();
  const last = await write();
  assert.equal(await firstBlock(signedAt), newest);
  for (const time of [signedAt - 60_000, signedAt + 60_000]) assert.equal(await firstBlock(time), last);
}

function checkPeerLoss(chain, network) {
  return withSdk(network, async sdk => {
    const contract = sdk.getContract('probe');
    await endorsersOf(sdk, contract, ['put', 'd', '4']);
    process.kill(chain.pids()[1], 'SIGKILL');
    await until('the peer is no longer listed', kWithinMs, async () =>
      summaryOf((await discover(network, network.orgs[0].user, [peersQuery(network.channel)]))[0]) === 'Org1MSP,Org3MSP');
    assert.deepEqual(await endorsersOf(sdk, contract, ['put', 'e', '5']), ['Org1MSP', 'Org3MSP']);
    await withSdk(network, async fresh => {
      const needsPeer = fresh.getContract('probe').addDiscoveryInterest({ name: 'probe', collectionNames: ['shared'] });
      await assert.rejects(endorsersOf(fresh, needsPeer), /no peer combination can satisfy .* \[Org3MSP]/);
    });
  });
}

export const run = () => acceptChannel('fabric, discovery', { nodes: 3 }, (chain, descriptor) =>
  withProbe(descriptor, { definition: kDefinition }, async network => {
    await until('the peers have met', kWithinMs, () => network.peers[0].endorse(network.propose([]), network.orgs.map(org => org.mspId)));
    await checkSubmitting(network);
    await checkAccess(network);
    await checkLateListener(network);
    await checkPeerLoss(chain, network);
  }));
