// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Endorser.ProcessProposal: what it checks, and what its response is made of.
import { randomBytes } from 'node:crypto';
import { issue } from '../wire/certificates.mjs';
import { isSignedBy } from '../wire/identities.mjs';
import { decode, encode, kvrwset, peer, rwset, sha256 } from '../wire/messages.mjs';
import { actionOf, proposalHash } from '../wire/transactions.mjs';
import { each, kGarbage, namespacesOf, responseOf, resultOf, rwsetOf, shown } from './shapes.mjs';
import { kMinuteMs, wrongProposals } from './strangers.mjs';

export async function gather(suite) {
  const { org1, org2, peer1, peer2 } = suite, read = [['get', 'a']];
  const answer = async (operations, options) => responseOf(await suite.process(operations, options));
  const mixed = [['put', 'z', '1'], ['get', 'b'], ['get', 'a'], ['range', 'a', 'c'], ['put', 'k', 'v', 'shared'], ['call', 'callee', ['get', 'a']], ['event', 'e', 'p']];

  await suite.facts({
    ...each('', wrongProposals(suite), async propose => responseOf(await peer1.process(propose()))),
    'a request that is no message': () => peer1.unary('/protos.Endorser/ProcessProposal', kGarbage, peer.ProposalResponse),
    'an unknown method': () => peer1.unary('/protos.Endorser/Unknown', Buffer.alloc(0), peer.ProposalResponse),
    'an unknown service': () => peer1.unary('/protos.Unknown/Call', Buffer.alloc(0), peer.ProposalResponse),
    'a transaction id in capitals': () => {
      const nonce = randomBytes(24), txId = sha256(nonce, org1.user.creator).toString('hex');
      suite.name(txId, 'tx');
      return answer(read, { nonce, txId: txId.toUpperCase() }).catch(error => ({ grpc: error.code, message: error.message.replace(txId.toUpperCase(), '<TX>') }));
    },
    ...each('it takes ', {
      'a client': {},
      'an administrator': { signer: org1.admin },
      'a client of the other organisation': { signer: org2.user },
      'a client that was issued after the genesis, with a further unit': { signer: issue(org1.ca, { units: ['client', 'sales'] }) },
      'a time 14 minutes ago': { time: Date.now() - 14 * kMinuteMs },
      'a time 14 minutes ahead': { time: Date.now() + 14 * kMinuteMs },
      'a nonce of one byte': { nonce: Buffer.of(1) },
      'no arguments': { args: [] },
    }, options => answer(read, options)),
    'a proposal that is not committed may be sent twice': async () => {
      const proposed = suite.propose(read);
      return [responseOf(await peer1.process(proposed)), responseOf(await peer1.process(proposed))];
    },
    ...each('the chaincode answers with status ', Object.fromEntries([0, 199, 201, 399, 400, 404, 499, 500, 600].map(status => [status, status])),
      status => answer([['put', 'k', 'v'], ['respond', status, 'said', 'paid']])),
    'the simulation of a chaincode that answers 500': async () => {
      const answered = await suite.process([['put', 'k', 'v'], ['event', 'e', 'p'], ['respond', 500, 'said', 'paid']]), action = actionOf(answered.payload);
      return { rwset: rwsetOf(answered), response: resultOf(action.response), hasEvent: action.events.length > 0, chaincodeId: shown(action.chaincodeId) };
    },
    'the fields of a response': async () => {
      const answered = await suite.process(read);
      return { version: answered.version, fields: Object.keys(answered).sort() };
    },
    'the action repeats the response and names the version': async () => {
      const { response, chaincodeId, events } = actionOf((await suite.process([['respond', 201, 'said', 'paid']])).payload);
      return shown({ response, chaincodeId, events });
    },
    'the proposal hash leaves the transient data out': async () => {
      const proposed = suite.propose(read, { transient: { secret: 'hidden' } });
      return decode(peer.ProposalResponsePayload, (await peer1.process(proposed)).payload).proposalHash.equals(proposalHash(proposed));
    },
    'the peer signs the payload and its own identity': async () => {
      const { payload, endorsement: { endorser, signature } } = await suite.process(read);
      return { isPeer: endorser.equals(org1.node.creator), verifies: isSignedBy(endorser, Buffer.concat([payload, endorser]), signature) };
    },
    'two peers give the same bytes': async () => {
      const proposed = suite.propose(mixed), [first, second] = await Promise.all([peer1.process(proposed), peer2.process(proposed)]);
      return first.payload.length > 0 && first.payload.equals(second.payload);
    },
    'the payload is encoded in the order of its fields, without defaults': async () => {
      const answered = await suite.process(mixed), isPlain = (Type, bytes) => encode(Type, decode(Type, bytes)).equals(bytes);
      return [isPlain(peer.ProposalResponsePayload, answered.payload), isPlain(peer.ChaincodeAction, decode(peer.ProposalResponsePayload, answered.payload).extension),
        isPlain(rwset.TxReadWriteSet, actionOf(answered.payload).results), ...namespacesOf(answered).map(one => isPlain(kvrwset.KVRWSet, one.rwset))];
    },
    'a chaincode that does nothing reads its definition': async () => rwsetOf(await suite.process([])),
    'the definition of a called chaincode is read too': async () => rwsetOf(await suite.process([['call', 'callee']])),
    ...each('the interest of ', {
      'a read': read,
      'a write': [['put', 'k', 'v']],
      'a private write': [['put', 'k', 'v', 'shared']],
      'a private read': [['get', 'k', 'shared']],
      'a write in a called chaincode': [['call', 'callee', ['put', 'k', 'v']]],
    }, async operations => (await suite.process(operations)).interest.chaincodes.map(shown).sort((a, b) => a.name.localeCompare(b.name))),
  });
}
