// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signers and proposals that are wrong in one way each, for the areas that offer them to different services.
import { issue } from '../wire/certificates.mjs';
import { Identity, mirrored } from '../wire/identities.mjs';
import { common, decode, encode, make, peer } from '../wire/messages.mjs';
import { chaincodeId, signProposal } from '../wire/transactions.mjs';
import { kGarbage, kNothing } from './shapes.mjs';

export const kMinuteMs = 60_000;

// Each claims to be a client of Org1, unless its name says otherwise.
export function strangers({ org1, org2 }) {
  const { user } = org1, signing = sign => ({ creator: user.creator, sign });
  return {
    'no signature': signing(() => kNothing),
    'a signature that is no DER': signing(() => kGarbage),
    'a signature by another key': signing(bytes => org1.admin.sign(bytes)),
    'a signature with high s': signing(bytes => mirrored(user.sign(bytes))),
    'a creator that is no message': { creator: kGarbage, sign: bytes => user.sign(bytes) },
    'a creator without a certificate': new Identity('Org1MSP', 'no certificate', user.key),
    'a creator of an unknown organisation': new Identity('Org9MSP', user.certificate, user.key),
    'a creator certified by the other organisation': new Identity('Org1MSP', org2.user.certificate, org2.user.key),
    'a creator without a role': issue(org1.ca, { units: [] }),
    'a creator with two roles': issue(org1.ca, { units: ['client', 'admin'] }),
    'a creator that is a CA': issue(org1.ca, { isCa: true }),
    'a creator whose certificate has expired': issue(org1.ca, { lifeMs: 1000 }),
  };
}

// {name: function that gives the proposal}
export function wrongProposals(suite) {
  const propose = options => suite.propose([['get', 'a']], options);
  const withBytes = bytes => ({ ...propose(), signed: signProposal(suite.org1.user, bytes) });
  const withParts = parts => withBytes(encode(peer.Proposal, { ...decode(peer.Proposal, propose().signed.proposalBytes), ...parts }));
  const withSpec = fields => propose({ input: encode(peer.ChaincodeInvocationSpec, { chaincodeSpec: make(peer.ChaincodeSpec, fields) }) });
  return {
    'no proposal bytes': () => withBytes(kNothing),
    'a proposal that is no message': () => withBytes(kGarbage),
    'no header': () => withParts({ header: kNothing }),
    'a header that is no message': () => withParts({ header: kGarbage }),
    'a channel header that is no message': () => propose({ channelHeader: kGarbage }),
    'a signature header that is no message': () => propose({ signatureHeader: kGarbage }),
    'a header extension that is no message': () => propose({ extension: kGarbage }),
    'no header extension': () => propose({ extension: kNothing }),
    'an empty chaincode name': () => propose({ chaincode: '' }),
    'a payload that is no message': () => withParts({ payload: kGarbage }),
    'an invocation that is no message': () => propose({ input: kGarbage }),
    'an invocation without a chaincode spec': () => propose({ input: kNothing }),
    'a chaincode spec without input': () => withSpec({ chaincodeId: chaincodeId('probe') }),
    'a chaincode spec without a chaincode id': () => withSpec({ input: make(peer.ChaincodeInput, { args: ['[["label"]]'] }) }),
    'different chaincodes in header and spec': () => withSpec({ chaincodeId: chaincodeId('callee'), input: make(peer.ChaincodeInput, { args: ['[["label"]]'] }) }),
    'the header type MESSAGE': () => propose({ type: common.HeaderType.MESSAGE }),
    'the header type CONFIG': () => propose({ type: common.HeaderType.CONFIG }),
    'epoch 1': () => propose({ epoch: 1 }),
    'no nonce': () => propose({ nonce: kNothing }),
    'no creator': () => propose({ creator: kNothing }),
    'a wrong transaction id': () => {
      const { header } = propose();
      return propose({ signatureHeader: header.signatureHeader, txId: 'abc' });
    },
    'a time 16 minutes ago': () => propose({ time: Date.now() - 16 * kMinuteMs }),
    'a time 16 minutes ahead': () => propose({ time: Date.now() + 16 * kMinuteMs }),
    'no time': () => propose({ time: null }),
    'a proposal that is in the ledger': () => suite.seed,
    'an unknown channel': () => propose({ channel: 'nowhere' }),
    'no channel': () => propose({ channel: '' }),
    'an unknown chaincode': () => propose({ chaincode: 'unknown' }),
    'a chaincode that is defined and not installed': () => propose({ chaincode: 'absent' }),
    'a creator that is a peer': () => propose({ signer: suite.org1.node }),
    'a creator of the ordering organisation': () => propose({ signer: suite.ordererOrg.admin }),
    ...Object.fromEntries(Object.entries(strangers(suite)).map(([name, signer]) => [name, () => propose({ signer })])),
  };
}
