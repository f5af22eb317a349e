// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The codes that peers give to transactions which an orderer lets through. These are made here and endorsed with the peers' keys.
// A payload that is no message (2), a wrong signature of the creator (4) and an update of the configuration (7) never reach a
// peer: the area "broadcast" has the orderer's answers to them.
import { issue } from '../wire/certificates.mjs';
import { mirrored } from '../wire/identities.mjs';
import { common, encode, kvrwset, make, peer, rwset } from '../wire/messages.mjs';
import { envelopeBytes } from '../wire/nodes.mjs';
import { endorsement, proposalHash, seal, signPayload, transactionAction } from '../wire/transactions.mjs';
import { codeName, each, kGarbage, kNothing, statusName } from './shapes.mjs';
import { kMinuteMs } from './strangers.mjs';

const write = (key, value) => make(kvrwset.KVWrite, { key, value });
const read = (key, location) => make(kvrwset.KVRead, { key, version: location && make(kvrwset.Version, { blockNum: location.number, txNum: location.index }) });
const space = (namespace, fields, rest) => make(rwset.NsReadWriteSet, { namespace, rwset: encode(kvrwset.KVRWSet, fields), ...rest });
const kWrites = { writes: [write('made', '1')] };
const id = (name, version) => make(peer.ChaincodeID, { name, version });

// Each option takes the place of one part of a transaction that is valid without it.
function handMade(suite, { proposal, spaces = [space('probe', kWrites)], action, response, responsePayload, endorsers = suite.orgs.map(org => org.node),
  endorsements = list => list, actions = list => list, data } = {}) {
  const proposed = suite.propose([], proposal);
  const extension = encode(peer.ChaincodeAction, {
    results: encode(rwset.TxReadWriteSet, { nsRwset: spaces }), response: make(peer.Response, { status: 200 }), chaincodeId: id(proposal?.chaincode ?? 'probe', '1'), ...action,
  });
  const payload = responsePayload ?? encode(peer.ProposalResponsePayload, { proposalHash: proposalHash(proposed), extension, ...response });
  const one = transactionAction(proposed, payload, endorsements(endorsers.map(endorser => endorsement(endorser, payload))));
  return { ...proposed, envelope: seal(proposed.signer, proposed.header, data ?? encode(peer.Transaction, { actions: actions([one]) })) };
}

function headerCases({ org1, ordererOrg }) {
  const proposing = proposal => ({ proposal });
  return {
    'nothing wrong': {},
    'the header type MESSAGE': proposing({ type: common.HeaderType.MESSAGE }),
    'the header type DELIVER_SEEK_INFO': proposing({ type: common.HeaderType.DELIVER_SEEK_INFO }),
    'an unknown header type': proposing({ type: 99 }),
    'epoch 1': proposing({ epoch: 1 }),
    'no nonce': proposing({ nonce: kNothing }),
    'a wrong id': proposing({ txId: 'wrong' }),
    'no id': proposing({ txId: '' }),
    'no time': proposing({ time: null }),
    'a time of yesterday': proposing({ time: Date.now() - 1440 * kMinuteMs }),
    'a creator of the ordering organisation': proposing({ signer: ordererOrg.admin }),
    'a header extension that is no message': proposing({ extension: kGarbage }),
    'no header extension': proposing({ extension: kNothing }),
    'no data': { data: kNothing },
    'data that is no message': { data: kGarbage },
    'two actions': { actions: ([one]) => [one, one] },
    'an action without a header': { actions: ([one]) => [{ ...one, header: kNothing }] },
    'an action with the header of another': { actions: ([one]) => [{ ...one, header: encode(common.SignatureHeader, { creator: org1.admin.creator, nonce: 'n' }) }] },
    'an action whose payload is no message': { actions: ([one]) => [{ ...one, payload: kGarbage }] },
    'a response payload that is no message': { responsePayload: kGarbage },
    'a wrong proposal hash': { response: { proposalHash: Buffer.alloc(32) } },
  };
}

function actionCases() {
  const event = fields => ({ action: { events: encode(peer.ChaincodeEvent, { eventName: 'e', ...fields }) } });
  const hashed = (collectionName, hashedRwset = kNothing) => make(rwset.CollectionHashedReadWriteSet, { collectionName, hashedRwset });
  return {
    'a chaincode action that is no message': { response: { extension: kGarbage } },
    'no chaincode action': { response: { extension: kNothing } },
    'a read/write set that is no message': { action: { results: kGarbage } },
    'a namespace that is no message': { spaces: [space('probe', {}, { rwset: kGarbage })] },
    'a collection that is no message': { spaces: [space('probe', kWrites, { collectionHashedRwset: [hashed('shared', kGarbage)] })] },
    'no read/write set': { spaces: [] },
    'no chaincode id in the action': { action: { chaincodeId: undefined } },
    'another chaincode in the action': { action: { chaincodeId: id('callee', '1') } },
    'an empty chaincode name': { proposal: { chaincode: '' } },
    'an empty version': { action: { chaincodeId: id('probe', '') } },
    'a version that is not the definition\'s': { action: { chaincodeId: id('probe', '9') } },
    'an unknown chaincode': { proposal: { chaincode: 'unknown' }, spaces: [] },
    'the chaincode qscc': { proposal: { chaincode: 'qscc' }, spaces: [] },
    'a chaincode that is not installed': { proposal: { chaincode: 'absent' }, spaces: [space('absent', kWrites)] },
    'a response of status 500': { action: { response: make(peer.Response, { status: 500 }) } },
    'an event that is no message': { action: { events: kGarbage } },
    'an event of another chaincode': event({ chaincodeId: 'callee' }),
    'an event of another transaction': event({ chaincodeId: 'probe', txId: 'abc' }),
    'a namespace twice': { spaces: [space('probe', kWrites), space('probe', {})] },
    'namespaces out of order': { spaces: [space('probe', kWrites), space('callee', kWrites)] },
    'a write to an unknown namespace': { spaces: [space('probe', kWrites), space('unknown', kWrites)] },
    'a write to the empty namespace': { spaces: [space('', kWrites), space('probe', kWrites)] },
    'a read of an unknown namespace': { spaces: [space('probe', kWrites), space('unknown', { reads: [read('k')] })] },
    'a write to _lifecycle by one organisation': { proposal: { chaincode: 'either' }, spaces: [space('_lifecycle', kWrites)], endorsements: ([first]) => [first] },
  };
}

function endorsementCases({ org1, org2 }) {
  const second = change => ({ endorsements: ([first, other]) => [first, { ...other, ...change(other) }] });
  return {
    'no endorsement': { endorsers: [] },
    'one endorsement of two': { endorsers: [org1.node] },
    'one endorser twice': { endorsers: [org1.node, org1.node] },
    'two peers of one organisation': { endorsers: [org1.node, issue(org1.ca, { units: ['peer'] })] },
    'an administrator in place of a peer': { endorsers: [org1.node, org2.admin] },
    'a peer that no node runs as': { endorsers: [org1.node, issue(org2.ca, { units: ['peer'] })] },
    'a peer whose certificate has expired': { endorsers: [org1.node, issue(org2.ca, { units: ['peer'], lifeMs: 1000 })] },
    'a peer certified by a stranger': { endorsers: [org1.node, issue(issue(undefined, { mspId: 'Org2MSP' }), { units: ['peer'] })] },
    'an endorsement with a wrong signature': second(() => ({ signature: org2.node.sign(kGarbage) })),
    'an endorsement with high s': second(({ signature }) => ({ signature: mirrored(signature) })),
    'a wrong signature before the right one of the same peer': { endorsements: ([first, other]) => [first, { ...other, signature: first.signature }, other] },
    'a further endorser that is no message': { endorsements: list => [{ ...list[0], endorser: kGarbage }, ...list] },
    'the wrong one of two organisations': { proposal: { chaincode: 'second' }, spaces: [space('second', kWrites)], endorsers: [org1.node] },
  };
}

function versionCases({ seed, org1 }) {
  const reading = (...reads) => ({ spaces: [space('probe', { reads })] }), stale = { number: seed.number - 1, index: 0 };
  const range = (endKey, itrExhausted, kvReads, reads) => {
    const info = make(kvrwset.RangeQueryInfo, { startKey: 'a', endKey, itrExhausted, rawReads: make(kvrwset.QueryReads, { kvReads }) });
    return { spaces: [space('probe', { reads, rangeQueriesInfo: [info] })] };
  };
  return {
    'a read of the right version': reading(read('a', seed), read('never')),
    'a read of an earlier block': reading(read('a', stale)),
    'a read of another place in the block': reading(read('a', { ...seed, index: seed.index + 1 })),
    'a key that is there read as absent': reading(read('a')),
    'an absent key read with the version 0.0': reading(read('never', { number: 0, index: 0 })),
    'a stale read in another namespace': { spaces: [space('callee', { reads: [read('a', stale)] }), space('probe', kWrites)] },
    'a stale read and too few endorsements': { ...reading(read('a', stale)), endorsers: [org1.node] },
    'a range that holds': range('b', true, [read('a', seed)]),
    'a range that lacks a key': range('b', true, []),
    'a range with a key too many': range('b', true, [read('a', seed), read('aa', seed)]),
    'a range with a stale version': range('b', true, [read('a', stale)]),
    'an unfinished range takes in its end': range('b', false, [read('a', seed), read('b', seed)]),
    'an unfinished range that lacks its end': range('b', false, [read('a', seed)]),
    'a stale read and a phantom': range('b', true, [], [read('a', stale)]),
  };
}

function sequenceFacts(suite) {
  const { org1, peer1 } = suite, codeOf = async envelope => (await suite.order(envelope)).code;
  const again = ({ envelope }) => signPayload(org1.user, envelope.payload);
  // Sent without waiting, so that they may share a block; the codes do not depend on whether they do.
  async function together(...envelopes) {
    const stream = suite.orderer.broadcastStream();
    try {
      for (const envelope of envelopes) stream.write(envelopeBytes(envelope));
      for (let i = 0; i < envelopes.length; i++) if (statusName((await stream.next()).status) !== 'SUCCESS') throw new Error(`envelope ${i} is refused`);
      return (await Promise.all(envelopes.map(envelope => suite.committed(envelope)))).map(({ code }) => code);
    } finally { stream.close(); }
  }
  const touching = (key, options) => handMade(suite, { spaces: [space('probe', { reads: [read(key)], writes: [write(key, '1')] })], ...options }).envelope;
  const writing = (...writes) => handMade(suite, { spaces: [space('probe', { writes })] }).envelope;
  const after = async (codes, key) => [await codes, await suite.run([['get', key]])];
  return {
    'the id of a valid transaction again': () => codeOf(again(suite.seed)),
    'the id of an invalid transaction again': async () => {
      const nonce = Buffer.from('used by an invalid one');
      return [await codeOf(handMade(suite, { proposal: { nonce }, endorsers: [] }).envelope), await codeOf(handMade(suite, { proposal: { nonce } }).envelope)];
    },
    'an id that another transaction claimed wrongly': async () => {
      const rightful = handMade(suite), codes = [await codeOf(handMade(suite, { proposal: { txId: rightful.txId } }).envelope), await codeOf(rightful.envelope)];
      return [...codes, codeName((await peer1.commitStatus(rightful)).result)];
    },
    'one id twice at once': () => {
      const made = handMade(suite);
      return together(made.envelope, again(made));
    },
    'two updates of one key at once': () => together(touching('raced'), touching('raced')),
    'an invalid update does not stand in the way': () => together(touching('spared', { endorsers: [] }), touching('spared')),
    'two blind writes at once': () => after(together(writing(write('blind', '1')), writing(write('blind', '2'))), 'blind'),
    'a delete with a value': () => after(codeOf(writing({ ...write('blind', '3'), isDelete: true })), 'blind'),
    'a write without a value': async () => [await codeOf(writing(write('raced'))), await suite.simulate([['get', 'raced']])],
    'a write of the empty key': () => after(codeOf(writing(write('', '1'))), ''),
  };
}

export async function gather(suite) {
  const coded = cases => each('', cases, async parts => (await suite.order(handMade(suite, parts).envelope)).code);
  // A peer of Fabric 3.1 does not survive every malformed transaction that shares a block with another.
  await suite.facts(coded({ ...headerCases(suite), ...actionCases() }));
  await suite.factsAtOnce(coded({ ...endorsementCases(suite), ...versionCases(suite) }));
  await suite.facts(sequenceFacts(suite));
}
