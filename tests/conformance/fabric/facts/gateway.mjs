// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The five calls of the Gateway service.
import { setTimeout as sleep } from 'node:timers/promises';
import { isSignedBy } from '../wire/identities.mjs';
import { common, encode, gateway, make, orderer } from '../wire/messages.mjs';
import { signedRequest } from '../wire/nodes.mjs';
import { openTransaction, signPayload } from '../wire/transactions.mjs';
import { codeName, each, kGarbage, kNothing, kPatienceMs, mspOf, resultOf, shown, transcript } from './shapes.mjs';
import { strangers, wrongProposals } from './strangers.mjs';

export function preparedOf(envelope) {
  const { endorsements, action } = openTransaction(envelope);
  return { endorsers: endorsements.map(({ endorser }) => mspOf(endorser)).sort(), result: resultOf(action.response) };
}

const kRead = [['get', 'a']], kWrite = [['put', 'gateway', '1']];
const statuses = (...list) => Object.fromEntries(list.map(status => [status, [['respond', status, 'said', 'paid']]]));

function evaluateFacts(suite) {
  const { peer1 } = suite;
  const evaluate = async (operations, options, orgs) => resultOf(await peer1.evaluate(suite.propose(operations, options), orgs));
  return {
    'Evaluate gives the result': () => evaluate(kRead),
    'Evaluate writes nothing': async () => [await evaluate([['put', 'evaluated', '1']]), await evaluate([['get', 'evaluated']])],
    'Evaluate without a proposal': () => peer1.gateway('Evaluate', { channelId: suite.channel }),
    'Evaluate takes channel and id from the proposal': async () => resultOf(await peer1.evaluate({ signed: suite.propose(kRead).signed, channel: 'nowhere', txId: 'abc' })),
    ...each('Evaluate of ', wrongProposals(suite), async propose => resultOf(await peer1.evaluate(propose()))),
    ...each('Evaluate of a chaincode that answers ', statuses(199, 399, 400, 500), evaluate),
    'Evaluate of a chaincode that ends with an error': () => evaluate([['endWith', 'ERROR', 'broken']]),
    'Evaluate on the other organisation': () => evaluate([['respond', 500, 'said']], {}, ['Org2MSP']),
    'Evaluate on the other organisation with a wrong signature': () => evaluate(kRead, { signer: strangers(suite)['a signature by another key'] }, ['Org2MSP']),
    'Evaluate on an unknown organisation': () => evaluate(kRead, {}, ['Org9MSP']),
    'Evaluate on an unknown and a known organisation': () => evaluate(kRead, {}, ['Org9MSP', 'Org2MSP']),
    'Evaluate does not heed the endorsement policy': () => evaluate([['respond', 500, 'said']], { chaincode: 'second' }),
    'Evaluate with transient data of a chaincode that is not installed': () => evaluate(kRead, { chaincode: 'absent', transient: { k: 'v' } }),
    'Evaluate of qscc': async () => (await peer1.evaluate(suite.proposal({ chaincode: 'qscc', args: ['GetBlockByNumber', suite.channel, '0'] }))).status,
    'Evaluate of a refusal by qscc': () => peer1.evaluate(suite.proposal({ chaincode: 'qscc', args: ['Unknown', suite.channel, '0'] })),
    'Evaluate of _lifecycle': async () => (await peer1.evaluate(suite.proposal({ chaincode: '_lifecycle', args: ['QueryChaincodeDefinitions', ''] }))).status,
  };
}

function endorseFacts(suite) {
  const { peer1, peer2 } = suite;
  const endorse = async (operations, options, orgs) => preparedOf(await peer1.endorse(suite.propose(operations, options), orgs));
  return {
    'Endorse collects a majority': () => endorse(kWrite),
    'Endorse of a read collects a majority too': () => endorse(kRead),
    'Endorse stays at home when one organisation is enough': async () =>
      [await endorse(kWrite, { chaincode: 'either' }), preparedOf(await peer2.endorse(suite.propose(kWrite, { chaincode: 'either' })))],
    'Endorse when only the other organisation counts': () => endorse(kWrite, { chaincode: 'second' }),
    'Endorse adds the policy of a chaincode that is written to': () => endorse([['call', 'callee', ...kWrite]], { chaincode: 'either' }),
    'Endorse with a chaincode that is only read': () => endorse([...kWrite, ['call', 'callee', ...kRead]], { chaincode: 'either' }),
    'the prepared transaction': async () => {
      const proposed = suite.propose(kWrite, { transient: { secret: 'hidden' } }), envelope = await peer1.endorse(proposed), opened = openTransaction(envelope);
      return {
        signatureSize: envelope.signature.length,
        hasProposalHeader: encode(common.Header, opened.header).equals(encode(common.Header, proposed.header)),
        actionHeaders: opened.actions.map(({ header }) => header.equals(proposed.header.signatureHeader)),
        lacksTransient: opened.publicPayload.equals(proposed.publicPayload),
        verify: opened.endorsements.map(({ endorser, signature }) => isSignedBy(endorser, Buffer.concat([opened.proposalResponsePayload, endorser]), signature)),
      };
    },
    'Endorse without a proposal': () => peer1.gateway('Endorse', { channelId: suite.channel }),
    ...each('Endorse of ', wrongProposals(suite), async propose => preparedOf(await peer1.endorse(propose()))),
    ...each('Endorse of a chaincode that answers ', statuses(199, 399, 400, 500), endorse),
    'Endorse of a chaincode that ends with an error': () => endorse([['endWith', 'ERROR', 'broken']]),
    'Endorse when the second peer answers 500': () => endorse([['onSecondPeer', 'respond', 500, 'said']]),
    'Endorse when the results differ': () => endorse([['random']]),
    'Endorse when the writes differ': () => endorse([['putRandom', 'k']]),
    'Endorse when the events differ': () => endorse([['onSecondPeer', 'event', 'e', 'p']]),
    ...each('Endorse by the named organisations ', {
      'Org1MSP, though that is too few': ['Org1MSP'],
      'Org2MSP': ['Org2MSP'],
      'Org2MSP and Org1MSP': ['Org2MSP', 'Org1MSP'],
      'Org1MSP twice': ['Org1MSP', 'Org1MSP'],
      'Org9MSP': ['Org9MSP'],
      'Org1MSP and Org9MSP': ['Org1MSP', 'Org9MSP'],
      'OrdererMSP': ['OrdererMSP'],
    }, orgs => endorse(kWrite, {}, orgs)),
    'Endorse by a named organisation whose chaincode answers 500': () => endorse([['respond', 500, 'said']], {}, ['Org2MSP']),
    'Endorse by a named organisation of an unknown chaincode': () => endorse(kWrite, { chaincode: 'unknown' }, ['Org2MSP']),
    'Endorse by a named organisation on an unknown channel': () => endorse(kWrite, { channel: 'nowhere' }, ['Org2MSP']),
    'Endorse with transient data of a chaincode that is not installed': () => endorse(kWrite, { chaincode: 'absent', transient: { k: 'v' } }),
  };
}

function submitFacts(suite) {
  const { org1, org2, peer1, peer2 } = suite;
  async function prepare(operations) {
    const proposed = suite.propose(operations), { payload } = await peer1.endorse(proposed);
    return { ...proposed, payload, envelope: signPayload(org1.user, payload) };
  }
  async function submit(tx, envelope = tx.envelope, node = peer1) {
    await node.submit(tx, envelope);
    return (await suite.committed(envelope)).code;
  }
  const spoilt = async change => {
    const tx = await prepare(kWrite);
    return peer1.submit(tx, change(tx));
  };
  const status = async (tx, node = peer1, ms = undefined) => codeName((await node.commitStatus(tx, ms)).result);
  const raw = fields => signedRequest(org1.user, gateway.CommitStatusRequest, { transactionId: suite.seed.txId, channelId: suite.channel, ...fields });
  const wrongSigners = strangers(suite);
  return {
    'Submit commits': async () => [await submit(await prepare([['put', 'submitted', '1']])), await suite.run([['get', 'submitted']], { org: org2 })],
    'Submit through another gateway': async () => submit(await prepare(kWrite), undefined, peer2),
    'Submit does not read the id in its request': async () => submit({ ...await prepare(kWrite), txId: '' }),
    'Submit without a transaction': () => peer1.gateway('Submit', { channelId: suite.channel }),
    'Submit without a signature': () => spoilt(({ payload }) => make(common.Envelope, { payload })),
    'Submit signed by another': () => spoilt(({ payload }) => signPayload(org1.admin, payload)),
    'Submit of a payload that is no message': () => spoilt(() => signPayload(org1.user, kGarbage)),
    'Submit of an empty payload': () => spoilt(() => signPayload(org1.user, kNothing)),
    'Submit to an unknown channel': async () => submit({ ...await prepare(kWrite), channel: 'nowhere' }),
    'Submit to no channel': async () => submit({ ...await prepare(kWrite), channel: '' }),
    'CommitStatus of a committed transaction': async () => {
      const { result, blockNumber } = await peer2.commitStatus(suite.seed);
      return { code: codeName(result), namesItsBlock: blockNumber === suite.seed.number };
    },
    'CommitStatus asked before Submit': async () => {
      const tx = await prepare(kWrite), asked = peer1.commitStatus(tx);
      const [{ result, blockNumber }] = await Promise.all([asked, sleep(50).then(() => submit(tx))]);
      return { code: codeName(result), namesItsBlock: blockNumber === (await suite.committed(tx.envelope)).number };
    },
    'CommitStatus of a conflict': async () => {
      const operations = [['get', 'contested'], ['put', 'contested', '1']], first = await prepare(operations), second = await prepare(operations);
      await submit(first);
      await peer1.submit(second, second.envelope);
      const code = await status(second);
      return [code, (await suite.committed(second.envelope)).code];
    },
    'CommitStatus of an id that was submitted twice tells of the first': async () => {
      const tx = await prepare(kWrite), codes = [await submit(tx), await submit(tx, signPayload(org1.user, tx.payload))];
      const { result, blockNumber } = await peer1.commitStatus(tx);
      return { codes, code: codeName(result), namesFirstBlock: blockNumber === (await suite.committed(tx.envelope)).number };
    },
    'CommitStatus of an unknown transaction': () => status({ ...suite.seed, txId: 'abc' }, peer1, kPatienceMs),
    'CommitStatus without a request': () => peer1.gateway('CommitStatus', {}),
    'CommitStatus of a request that is no message': () => peer1.gateway('CommitStatus', { request: kGarbage, signature: org1.user.sign(kGarbage) }),
    'CommitStatus without an identity': () => peer1.gateway('CommitStatus', raw({ identity: kNothing })),
    'CommitStatus without a channel': () => peer1.gateway('CommitStatus', raw({ channelId: '' })),
    'CommitStatus without an id': () => peer1.gateway('CommitStatus', raw({ transactionId: '' })),
    'CommitStatus on an unknown channel': () => peer1.gateway('CommitStatus', raw({ channelId: 'nowhere' })),
    ...each('CommitStatus asked with ', {
      'a client of the other organisation': org2.user,
      'a peer': org1.node,
      'the ordering organisation': suite.ordererOrg.admin,
      'no signature': wrongSigners['no signature'],
      'a signature by another key': wrongSigners['a signature by another key'],
      'an unknown organisation': wrongSigners['a creator of an unknown organisation'],
      'an expired certificate': wrongSigners['a creator whose certificate has expired'],
    }, signer => status({ ...suite.seed, signer })),
  };
}

async function eventFacts(suite) {
  const { org1, org2, peer1 } = suite, emit = name => [['event', name, `of ${name}`]];
  const first = await suite.given('first', emit('one'));
  const silent = await suite.given('silent', kWrite);
  await suite.prepare('an invalid transaction with an event', () => suite.commit(emit('invalid'), { orgs: [org1] }));
  await suite.given('elsewhere', emit('other'), { chaincode: 'either' });
  const last = await suite.given('last', emit('two'));
  const open = options => peer1.chaincodeEvents({ signer: org1.user, channel: suite.channel, chaincode: 'probe', ...options });
  const blockName = number => ({ [first.number]: 'of first', [last.number]: 'of last' })[number] ?? 'another';
  const shape = ({ events, blockNumber }) => ({ block: blockName(blockNumber), events: shown(events) });
  const listen = (count, options) => transcript(open(options), shape, { count });
  const refusal = options => transcript(open(options), shape);
  async function live(options) {
    const stream = open(options);
    await sleep(kPatienceMs);
    await suite.given('live', emit('live'));
    return shown((await stream.first()).events);
  }
  const raw = fields => signedRequest(org1.user, gateway.ChaincodeEventsRequest, { channelId: suite.channel, chaincodeId: 'probe', ...fields });
  await suite.factsAtOnce({
    'ChaincodeEvents replays the valid events of one chaincode': () => listen(2, { start: first.number }),
    'ChaincodeEvents from a later block': () => listen(1, { start: silent.number, signer: org2.user }),
    'ChaincodeEvents after a transaction': () => listen(1, { after: first.txId }),
    'ChaincodeEvents after a transaction overrides the start': () => listen(0, { after: last.txId, start: first.number }),
    'ChaincodeEvents after a transaction without an event': () => listen(0, { after: silent.txId }),
    'ChaincodeEvents after an unknown transaction': () => listen(0, { after: 'abc', start: first.number }),
    'ChaincodeEvents of an unknown chaincode': () => listen(0, { chaincode: 'unknown', start: first.number }),
    'ChaincodeEvents from a block to come': () => listen(0, { start: last.number + 1000 }),
  });
  return {
    'ChaincodeEvents without a start': () => live({}),
    'ChaincodeEvents from the next commit': () => live({ start: 'nextCommit' }),
    'ChaincodeEvents from an empty position': () => live({ signed: raw({ startPosition: make(orderer.SeekPosition) }) }),
    'ChaincodeEvents from the oldest block': () => refusal({ start: 'oldest' }),
    'ChaincodeEvents from the newest block': () => refusal({ start: 'newest' }),
    'ChaincodeEvents without a request': () => refusal({ signed: {} }),
    'ChaincodeEvents of a request that is no message': () => refusal({ signed: { request: kGarbage, signature: org1.user.sign(kGarbage) } }),
    'ChaincodeEvents without an identity': () => refusal({ signed: raw({ identity: kNothing }) }),
    'ChaincodeEvents on an unknown channel': () => refusal({ channel: 'nowhere' }),
    'ChaincodeEvents on no channel': () => refusal({ channel: '' }),
    'ChaincodeEvents with a signature by another key': () => refusal({ signer: strangers(suite)['a signature by another key'] }),
    'ChaincodeEvents for the ordering organisation': () => refusal({ signer: suite.ordererOrg.admin }),
  };
}

export async function gather(suite) {
  for (const table of [evaluateFacts, endorseFacts, submitFacts, eventFacts]) await suite.facts(await table(suite));
}
