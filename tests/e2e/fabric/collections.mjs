// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who receives private data, and what DeliverWithPrivateData returns. Also plugins in definitions, and duplicate ids in a block.
import assert from 'node:assert/strict';
import { until } from '../harness/chain.mjs';
import { broadcastUpdate } from './administration.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { codesOf, envelopesOf } = await load('wire/blocks.mjs');
const { approve, commit, define } = await load('wire/lifecycle.mjs');
const { common, decode, peer, rwset, sha256 } = await load('wire/messages.mjs');
const { payloadOf } = await load('wire/network.mjs');
const { envelopeBytes } = await load('wire/nodes.mjs');
const { chaincodePolicy, collections, keyPolicy, or } = await load('wire/policies.mjs');
const { openTransaction } = await load('wire/transactions.mjs');

const kWithinMs = 60_000, kBoth = or('Org1MSP.member', 'Org2MSP.member');
const definitionWith = members => ({
  validationParameter: chaincodePolicy(kBoth),
  collections: collections({ name: 'pulled', members: kBoth }, { name: 'changing', members, memberOnlyRead: true },
    { name: 'narrow', members: or('Org1MSP.member', 'Org2MSP.client'), maximumPeerCount: 1 }),
});

// Only the first peer endorses, so the second gets private data from the first or not at all. Returns the block number.
const write = (network, ...operations) => network.transact(network.propose(operations), [network.orgs[0]]);
const setPolicy = (key, collection) => ['setMetadata', key, 'VALIDATION_PARAMETER', { hex: keyPolicy(kBoth).toString('hex') }, collection];

// Returns the collections that peer i delivers for a block with one transaction, and checks their hashes.
async function delivered(network, i, number, signer = network.orgs[0].user) {
  const response = await network.peers[i].deliver(network.seek({ signer, start: number, stop: number }), 'DeliverWithPrivateData').first();
  const { block, privateDataMap } = response.blockAndPrivateData;
  const hashed = decode(rwset.TxReadWriteSet, openTransaction(envelopesOf(block)[0]).action.results).nsRwset.flatMap(one => one.collectionHashedRwset);
  const sets = Object.values(privateDataMap).flatMap(one => one.nsPvtRwset).flatMap(one => one.collectionPvtRwset);
  for (const set of sets) assert(sha256(set.rwset).equals(hashed.find(one => one.collectionName === set.collectionName).pvtRwsetHash), 'a set has another hash');
  return sets.map(set => set.collectionName);
}

async function checkDeliveredSets(network) {
  const blocks = [
    await write(network, ['put', 'a', '1', 'pulled'], ['put', 'b', '2', 'pulled'], setPolicy('a', 'pulled')),
    await write(network, setPolicy('b', 'pulled')),
    await write(network, ['delete', 'b', 'pulled'], ['delete', 'never written', 'pulled'], ['put', 'c', '3', 'pulled']),
  ];
  for (const number of blocks)
    for (const i of [0, 1]) await until(`peer ${i} delivers block ${number}`, 15_000, async () => (await delivered(network, i, number)).length === 1);
}

async function checkDefinitionOfTheBlock(network) {
  const before = await write(network, ['put', 'a', '1', 'changing']);
  await define(network, { name: 'probe', sequence: 2, ...definitionWith(kBoth) }, network.probe.package.id);
  const after = await write(network, ['put', 'a', '2', 'changing']);
  assert.deepEqual(await delivered(network, 0, before), ['changing']);
  assert.deepEqual(await delivered(network, 0, before, network.orgs[1].user), []);
  assert.deepEqual(await delivered(network, 0, after, network.orgs[1].user), ['changing']);
}

async function checkMemberPolicy(network) {
  const number = await write(network, ['put', 'a', '1', 'narrow']);
  assert.deepEqual(await delivered(network, 0, number), ['narrow']);
  assert.deepEqual(await delivered(network, 1, number), []);
}

async function checkImplicitCollection(network) {
  const implicit = '_implicit_org_Org2MSP';
  await network.transact(network.propose([['put', 'a', '1', implicit], setPolicy('a', implicit)]));
  assert.deepEqual(await delivered(network, 1, await write(network, ['put', 'a', '2', implicit])), []);
}

async function checkPlugins(network) {
  for (const plugin of [{ endorsementPlugin: 'custom' }, { validationPlugin: 'custom' }]) {
    const definition = { name: 'plugged', version: '1', sequence: 1, ...plugin };
    await assert.rejects(approve(network, network.orgs[0], definition), /plugin 'custom' is not supported/);
    await assert.rejects(commit(network, definition), /plugin 'custom' is not supported/);
  }
}

// The orderer decides where blocks end, so this repeats until one block has an invalid transaction and then a valid one with its id.
async function checkDuplicateId(network) {
  const { ENDORSEMENT_POLICY_FAILURE: invalid, VALID: valid } = peer.TxValidationCode;
  let proposed;
  const lookUp = async name => payloadOf(await network.peers[0].process(network.proposal({ chaincode: 'qscc', args: [name, network.channel, proposed.txId] })));
  await until('both transactions are in one block', kWithinMs, async () => {
    proposed = network.propose([['put', 'twice', '1', '_implicit_org_Org2MSP']]);
    const envelopes = await Promise.all([network.endorse(network.propose([])), ...network.orgs.map(org => network.endorse(proposed, [org]))]);
    const stream = network.orderers[0].broadcastStream();
    for (const envelope of envelopes) stream.write(envelopeBytes(envelope));
    await network.status(0, proposed).finally(() => stream.close());
    const block = decode(common.Block, await lookUp('GetBlockByTxID')), ids = envelopesOf(block).map(one => openTransaction(one).txId);
    return codesOf(block).filter((_, i) => ids[i] === proposed.txId).join() === [invalid, valid].join();
  });
  assert.equal(decode(peer.ProcessedTransaction, await lookUp('GetTransactionByID')).validationcode, invalid);
  assert.equal((await network.status(0, proposed)).code, 'VALID');
}

// The second peer loses its right to read. It still gets blocks, from the orderer in its own node.
async function checkReaders(network) {
  const { status, info } = await broadcastUpdate(network, group => {
    group.groups.Application.groups.Org2MSP.policies.Readers.policy.value = keyPolicy(or('Org2MSP.client'));
  });
  assert.equal(status, common.Status.SUCCESS, info);
  await until('the peer gets no private data', 15_000, async () => (await delivered(network, 1, await write(network, ['put', 'd', '4', 'pulled']))).length === 0);
}

const kChecks = [checkDeliveredSets, checkDefinitionOfTheBlock, checkMemberPolicy, checkImplicitCollection, checkPlugins, checkDuplicateId, checkReaders];

export const run = () => acceptChannel('fabric, collections', {}, (chain, descriptor) =>
  withProbe(descriptor, { definition: definitionWith(or('Org1MSP.member')) }, async network => {
    await until('the peers have met', kWithinMs, () => network.peers[1].endorse(network.propose([]), ['Org1MSP']));
    const failures = [];
    for (const check of kChecks) await check(network).catch(error => failures.push(`${check.name}: ${error.message}`));
    assert(failures.length === 0, failures.join('\n'));
  }));
