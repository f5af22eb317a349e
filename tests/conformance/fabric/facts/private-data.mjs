// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collections: who may use them, what reaches the ledger and which peer, and how data leaves again.
// Of the chaincode "probe": "shared" and "brief" are of both organisations, "first" and "open" of Org1; "shared" and "first" are for
// members only, "first" is endorsed by Org1 alone, and "brief" lives for two blocks.
import { decode, rwset, sha256 } from '../wire/messages.mjs';
import { chaincodePolicy, collections, or } from '../wire/policies.mjs';
import { openTransaction, signPayload } from '../wire/transactions.mjs';
import { preparedOf } from './gateway.mjs';
import { each, keyValuesOf, statusName, transcript } from './shapes.mjs';
import { kBoth } from './suite.mjs';

const kOfFirst = '_implicit_org_Org1MSP', kOfSecond = '_implicit_org_Org2MSP';
const kSpread = {
  validationParameter: chaincodePolicy(or('Org1MSP.peer')),
  collections: collections({ name: 'wide', members: kBoth, requiredPeerCount: 1, maximumPeerCount: 1 }, { name: 'strict', members: kBoth, requiredPeerCount: 2, maximumPeerCount: 2 }),
};

function simulationFacts(suite) {
  const { org1, org2 } = suite, outsider = { signer: org2.user }, abroad = { org: org2 };
  return each('', {
    'put': [[['put', 'x', 'one', 'shared']]],
    'put of an empty value': [[['put', 'x', '', 'shared']]],
    'delete': [[['delete', 'k', 'shared']]],
    'purge': [[['purge', 'k', 'shared']]],
    'purge without a collection': [[['purge', 'k']]],
    'writes are sorted': [[['put', 'y', 'two', 'shared'], ['put', 'x', 'one', 'shared'], ['put', 'k', 'one', 'shared'], ['put', 'x', 'one', 'open'], ['put', 'x', 'one']]],
    'get': [[['get', 'k', 'shared']]],
    'get on the other member': [[['get', 'k', 'shared']], abroad],
    'get of an absent key': [[['get', 'x', 'shared']]],
    'get of many keys': [[['getMany', ['l', 'x', 'k'], 'shared']]],
    'get does not see a put': [[['put', 'x', 'one', 'shared'], ['get', 'x', 'shared']]],
    'private keys are not public': [[['get', 'l'], ['get', 'l', 'open']]],
    'the hash of a value': [[['hash', 'k', 'shared'], ['hash', 'x', 'shared']]],
    'a batch': [[['batch', { type: 'PUT_STATE', key: 'x', value: 'one', collection: 'shared' }, { type: 'DEL_STATE', key: 'k', collection: 'shared' },
      { type: 'PURGE_PRIVATE_DATA', key: 'l', collection: 'shared' }]]],
    'metadata': [[['metadata', 'k', 'shared'], ['setMetadata', 'k', 'note', 'n', 'shared']]],
    'a range': [[['range', 'a', 'z', { collection: 'shared' }]]],
    'a range with a page size': [[['range', 'a', 'z', { collection: 'shared', pageSize: 1 }]]],
    'a write after a range': [[['range', 'a', 'b', { collection: 'shared' }], ['put', 'x', 'one']]],
    'a range after a write': [[['put', 'x', 'one'], ['range', 'a', 'b', { collection: 'shared' }]]],
    'an unknown collection': [[['get', 'k', 'unknown'], ['put', 'k', 'one', 'unknown'], ['hash', 'k', 'unknown'], ['range', 'a', 'b', { collection: 'unknown' }]]],
    'a chaincode without collections': [[['get', 'k', 'shared'], ['put', 'k', 'one', 'shared'], ['hash', 'k', 'shared']], { chaincode: 'either' }],
    'an outsider reads for members only': [[['get', 'k', 'first'], ['getMany', ['k'], 'first'], ['range', 'a', 'z', { collection: 'first' }], ['metadata', 'k', 'first']], outsider],
    'an outsider writes for members only': [[['put', 'k', 'one', 'first'], ['delete', 'k', 'first'], ['purge', 'k', 'first'], ['setMetadata', 'k', 'note', 'n', 'first']], outsider],
    'an outsider reads a hash on its own peer': [[['hash', 'k', 'first']], { ...outsider, ...abroad }],
    'an outsider reads an open collection on a member': [[['get', 'k', 'open']], outsider],
    'get on a peer that is no member': [[['get', 'k', 'open'], ['get', 'x', 'open']], abroad],
    'a range on a peer that is no member': [[['range', 'a', 'z', { collection: 'open' }]], abroad],
    'put on a peer that is no member': [[['put', 'x', 'one', 'open']], abroad],
    'get of the implicit collection': [[['get', 'k', kOfFirst]]],
    'get of the implicit collection by an outsider': [[['get', 'k', kOfFirst]], outsider],
    'get of the implicit collection of another peer': [[['get', 'k', kOfFirst], ['hash', 'k', kOfFirst]], abroad],
    'every chaincode has implicit collections': [[['put', 'x', 'one', kOfSecond]], { chaincode: 'either', org: org1 }],
    'the implicit collection of an unknown organisation': [[['put', 'x', 'one', '_implicit_org_Org9MSP'], ['get', 'x', '_implicit_org_Org9MSP']]],
    'the implicit collection of the ordering organisation': [[['put', 'x', 'one', '_implicit_org_OrdererMSP']]],
  }, ([operations, options]) => suite.simulate(operations, options));
}

function privatePartsOf({ privateDataMap }) {
  return Object.values(privateDataMap).flatMap(({ nsPvtRwset }) => nsPvtRwset.flatMap(({ namespace, collectionPvtRwset }) =>
    collectionPvtRwset.map(({ collectionName, rwset: bytes }) => ({ namespace, collection: collectionName, bytes }))));
}

function deliveryOf(suite, tx, org, signer) {
  const stream = org.peer.deliver(suite.seek({ signer, start: tx.number, stop: tx.number }), 'DeliverWithPrivateData').end();
  return transcript(stream, ({ status, blockAndPrivateData: both }) =>
    (both ? privatePartsOf(both).map(({ bytes, ...names }) => ({ ...names, ...keyValuesOf(bytes) })) : statusName(status)));
}

function commitFacts(suite, stored) {
  const { org1, org2 } = suite, alone = { orgs: [org1] };
  const onBoth = operations => Promise.all(suite.orgs.map(org => suite.run(operations, { org })));
  return {
    'the block holds no private value': () => ['one', 'two'].map(value => openTransaction(stored.envelope).action.results.includes(value)),
    'DeliverWithPrivateData to a member of all': () => deliveryOf(suite, stored, org1, org1.user),
    'DeliverWithPrivateData to an outsider': () => deliveryOf(suite, stored, org1, org2.user),
    'DeliverWithPrivateData from a peer that has less': () => deliveryOf(suite, stored, org2, org1.user),
    'DeliverWithPrivateData of a block without any': () => deliveryOf(suite, suite.seed, org1, org1.user),
    'DeliverWithPrivateData to the ordering organisation': () => deliveryOf(suite, stored, org1, suite.ordererOrg.admin),
    'delivered private data has the hashes of the block': async () => {
      const { blockAndPrivateData } = await org1.peer.deliver(suite.seek({ start: stored.number, stop: stored.number }), 'DeliverWithPrivateData').first();
      const hashed = decode(rwset.TxReadWriteSet, openTransaction(stored.envelope).action.results).nsRwset.flatMap(one => one.collectionHashedRwset);
      const isHashed = ({ collection, bytes }) => hashed.find(one => one.collectionName === collection).pvtRwsetHash.equals(sha256(bytes));
      return { isAtItsIndex: Object.keys(blockAndPrivateData.privateDataMap).join() === String(stored.index), match: privatePartsOf(blockAndPrivateData).map(isHashed) };
    },
    'the policy of a collection takes the place of the chaincode\'s': () => suite.commit([['put', 'x', 'one', 'first']], alone),
    'a public write beside it needs the chaincode\'s': () => suite.commit([['put', 'x', 'two', 'first'], ['put', 'x', 'two']], alone),
    'a collection without a policy needs the chaincode\'s': () => suite.commit([['put', 'x', 'one', 'open']], alone),
    'an invalid transaction changes no private key': () => suite.run([['get', 'x', 'first'], ['get', 'x', 'open']]),
    'an organisation alone writes its implicit collection': () => suite.commit([['put', 'x', 'one', kOfFirst]], alone),
    'it does not write that of another': async () => {
      const proposed = suite.propose([['put', 'x', 'one', kOfSecond]], { chaincode: 'either' });
      // A real peer that lacks private data of its own looks for it for a minute, and commits nothing meanwhile.
      await org2.peer.process(proposed);
      return (await suite.order(await suite.endorse(proposed, [org1]))).code;
    },
    'a member that did not endorse is given the data': async () => {
      await suite.define('spread', { runs: 'probe', ...kSpread });
      return [await suite.commit([['put', 'x', 'one', 'wide']], { chaincode: 'spread', ...alone }), await suite.run([['get', 'x', 'wide']], { chaincode: 'spread', org: org2 })];
    },
    'a collection that requires more peers than there are': () => suite.run([['put', 'x', 'one', 'strict']], { chaincode: 'spread' }),
    'a private read conflicts': async () => {
      const reader = await suite.endorsed([['get', 'y', 'shared']]), hasher = await suite.endorsed([['hash', 'y', 'shared']]);
      await suite.given('change', [['put', 'y', 'one', 'shared']]);
      return [(await suite.order(reader)).code, (await suite.order(hasher)).code];
    },
    'private metadata is committed': async () => [await suite.commit([['setMetadata', 'y', 'note', 'n', 'shared']]), await onBoth([['get', 'y', 'shared'], ['metadata', 'y', 'shared']])],
    'a deleted key': async () => [await suite.commit([['delete', 'l', 'shared']]), await onBoth([['get', 'l', 'shared'], ['hash', 'l', 'shared']])],
    'a purged key': async () => [await suite.commit([['purge', 'k', 'shared']]), await onBoth([['get', 'k', 'shared'], ['hash', 'k', 'shared']])],
    'old blocks give a deleted key and not a purged one': () => deliveryOf(suite, stored, org2, org2.user),
    'a purged key may be written again': async () => [await suite.commit([['put', 'k', 'two', 'shared']]), await onBoth([['get', 'k', 'shared']])],
  };
}

function lifetimeFacts(suite) {
  let written;
  return {
    'a key after each of the blocks that follow it': async () => {
      written = await suite.given('brief', [['put', 'k', 'one', 'brief'], ['put', 'l', 'one', 'brief']]);
      const seen = [];
      for (const operations of [[['put', 'l', 'two', 'brief']], [], [], []]) {
        await suite.given('later', operations);
        const [value, hash, renewed] = await suite.run([['get', 'k', 'brief'], ['hash', 'k', 'brief'], ['get', 'l', 'brief']]);
        seen.push({ value, hash, renewed });
      }
      return seen;
    },
    'an expired key has no version': () => suite.simulate([['get', 'k', 'brief']]),
    'old blocks do not give an expired key': () => deliveryOf(suite, written, suite.org1, suite.org1.user),
  };
}

function gatewayFacts(suite) {
  const { org1, org2, peer1, peer2 } = suite, transient = { t: 'one' };
  const endorse = async (operations, options, orgs, node = peer1) => preparedOf(await node.endorse(suite.propose(operations, options), orgs));
  return {
    'transient data goes through the gateway into a collection': async () => {
      const proposed = suite.propose([['putTransient', 't', 'shared']], { transient: { t: 'top secret' } }), { payload } = await peer1.endorse(proposed);
      const envelope = signPayload(org1.user, payload);
      await peer1.submit(proposed, envelope);
      return { code: (await suite.committed(envelope)).code, isInBlock: payload.includes('top secret'), read: await suite.run([['get', 't', 'shared']], { org: org2 }) };
    },
    'the gateway follows the policy of a collection': () => endorse([['putTransient', 't', 'first']], { transient }),
    'the gateway follows the policy of an implicit collection': () => endorse([['putTransient', 't', kOfFirst]], { transient }),
    'the gateway asks an outsider for a blind write': () => endorse([['put', 't', 'one', 'open']]),
    'the gateway keeps transient data from an outsider': () => endorse([['putTransient', 't', 'open']], { transient }),
    'the gateway gives it to an outsider that is named': () => endorse([['putTransient', 't', 'open']], { transient }, ['Org1MSP', 'Org2MSP']),
    'the gateway does not ask an outsider to read': () => endorse([['get', 'k', 'open'], ['put', 'x', 'one']]),
    'the gateway of an outsider with transient data': () => endorse([['putTransient', 't', 'first']], { transient }, [], peer2),
    'the gateway sends transient data anywhere when no collection is used': () => endorse([['putTransient', 't']], { transient }),
  };
}

export async function gather(suite) {
  suite.nameHashes('k', 'l', 'x', 'y', 'one', 'two');
  const stored = await suite.given('stored', [['put', 'l', 'two', 'shared'], ...['shared', 'first', 'open', kOfFirst].map(collection => ['put', 'k', 'one', collection])]);
  for (const table of [simulationFacts, commitFacts, lifetimeFacts, gatewayFacts]) await suite.facts(table(suite, stored));
}
