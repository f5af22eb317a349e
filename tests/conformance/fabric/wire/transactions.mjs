// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proposals and envelopes. Every part has a default that is right, and a caller may put another in its place.
import { randomBytes } from 'node:crypto';
import { common, decode, encode, make, orderer, peer, sha256, timestamp } from './messages.mjs';

// A `time` of null leaves the timestamp out.
export function header({ signer, type, channel = '', extension, time = Date.now(), epoch, tlsCertHash, nonce = randomBytes(24), creator = signer.creator,
  txId = sha256(nonce, creator).toString('hex'),
  channelHeader = encode(common.ChannelHeader, { type, timestamp: time === null ? undefined : timestamp(time), channelId: channel, txId, epoch, extension, tlsCertHash }),
  signatureHeader = encode(common.SignatureHeader, { creator, nonce }) }) {
  return { txId, header: make(common.Header, { channelHeader, signatureHeader }) };
}

export const chaincodeId = name => make(peer.ChaincodeID, { name });
export const chaincodeSpec = (name, args, isInit) => make(peer.ChaincodeSpec, { chaincodeId: chaincodeId(name), input: make(peer.ChaincodeInput, { args, isInit }) });

export const signProposal = (signer, proposalBytes) => make(peer.SignedProposal, { proposalBytes, signature: signer.sign(proposalBytes) });

// `signed` goes to a peer, and the rest makes the transaction. Options that are not named here are those of header().
export function proposal({ chaincode, args = [], isInit, transient,
  input = encode(peer.ChaincodeInvocationSpec, { chaincodeSpec: chaincodeSpec(chaincode, args, isInit) }), ...options }) {
  const extension = encode(peer.ChaincodeHeaderExtension, { chaincodeId: chaincodeId(chaincode) });
  const made = header({ type: common.HeaderType.ENDORSER_TRANSACTION, extension, ...options });
  const payload = encode(peer.ChaincodeProposalPayload, { input, transientmap: transient });
  const signed = signProposal(options.signer, encode(peer.Proposal, { header: encode(common.Header, made.header), payload }));
  return { ...made, signer: options.signer, channel: options.channel, signed, publicPayload: encode(peer.ChaincodeProposalPayload, { input }) };
}

export const proposalHash = proposed => sha256(proposed.header.channelHeader, proposed.header.signatureHeader, proposed.publicPayload);

export const endorsement = (endorser, responsePayload) =>
  make(peer.Endorsement, { endorser: endorser.creator, signature: endorser.sign(Buffer.concat([responsePayload, endorser.creator])) });

export const signPayload = (signer, payload) => make(common.Envelope, { payload, signature: signer.sign(payload) });
export const seal = (signer, payloadHeader, data) => signPayload(signer, encode(common.Payload, { header: payloadHeader, data }));
export const envelope = (options, data) => seal(options.signer, header(options).header, data);

export function transactionAction(proposed, proposalResponsePayload, endorsements) {
  const action = make(peer.ChaincodeEndorsedAction, { proposalResponsePayload, endorsements });
  const payload = encode(peer.ChaincodeActionPayload, { chaincodeProposalPayload: proposed.publicPayload, action });
  return make(peer.TransactionAction, { header: proposed.header.signatureHeader, payload });
}

// The signed envelope of a proposal with the peers' answers to it.
export function transaction(proposed, responses) {
  const refusal = responses.find(response => !response.endorsement)?.response;
  if (refusal) throw new Error(`not endorsed: ${refusal.status} ${refusal.message}`);
  const actions = [transactionAction(proposed, responses[0].payload, responses.map(response => response.endorsement))];
  return seal(proposed.signer, proposed.header, encode(peer.Transaction, { actions }));
}

export function openEnvelope({ payload }) {
  const { header: parts, data } = decode(common.Payload, payload);
  return { ...decode(common.ChannelHeader, parts.channelHeader), ...decode(common.SignatureHeader, parts.signatureHeader), header: parts, data };
}

// The ChaincodeAction in the payload of a proposal response.
export const actionOf = responsePayload => decode(peer.ChaincodeAction, decode(peer.ProposalResponsePayload, responsePayload).extension);

export function openTransaction(sealed) {
  const opened = openEnvelope(sealed), { actions } = decode(peer.Transaction, opened.data);
  const { chaincodeProposalPayload, action } = decode(peer.ChaincodeActionPayload, actions[0].payload);
  return { ...opened, ...action, actions, publicPayload: chaincodeProposalPayload, action: actionOf(action.proposalResponsePayload) };
}

// `where` is a block number, 'oldest', 'newest' or 'nextCommit'.
export function position(where) {
  if (where === undefined) return undefined;
  if (typeof where === 'number') return make(orderer.SeekPosition, { specified: make(orderer.SeekSpecified, { number: where }) });
  return make(orderer.SeekPosition, { [where]: make({ oldest: orderer.SeekOldest, newest: orderer.SeekNewest, nextCommit: orderer.SeekNextCommit }[where]) });
}

export function seek({ start, stop, behavior, contentType, data = encode(orderer.SeekInfo, { start: position(start), stop: position(stop), behavior, contentType }), ...options }) {
  return envelope({ type: common.HeaderType.DELIVER_SEEK_INFO, ...options }, data);
}
