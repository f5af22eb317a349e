// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The services of a peer and of an orderer, one method for each call.
import { randomBytes } from 'node:crypto';
import { request } from 'node:https';
import { Connection } from './connection.mjs';
import { common, encode, gateway, orderer, peer } from './messages.mjs';
import { position } from './transactions.mjs';

export const envelopeBytes = envelope => encode(common.Envelope, envelope);

export function signedRequest(signer, Type, fields) {
  const bytes = encode(Type, { identity: signer.creator, ...fields });
  return { request: bytes, signature: signer.sign(bytes) };
}

export class Peer extends Connection {
  // Calls a unary method of the gateway with the fields of its request.
  gateway(method, fields, ms) {
    const Request = gateway[`Signed${method}Request`] ?? gateway[`${method}Request`];
    return this.unary(`/gateway.Gateway/${method}`, encode(Request, fields), gateway[`${method}Response`], ms);
  }

  process({ signed }, ms) { return this.unary('/protos.Endorser/ProcessProposal', encode(peer.SignedProposal, signed), peer.ProposalResponse, ms); }

  async evaluate({ txId, channel, signed }, targetOrganizations) {
    return (await this.gateway('Evaluate', { transactionId: txId, channelId: channel, proposedTransaction: signed, targetOrganizations })).result;
  }

  // Gives the envelope, which is not signed yet.
  async endorse({ txId, channel, signed }, endorsingOrganizations) {
    return (await this.gateway('Endorse', { transactionId: txId, channelId: channel, proposedTransaction: signed, endorsingOrganizations })).preparedTransaction;
  }

  submit({ txId, channel }, envelope) { return this.gateway('Submit', { transactionId: txId, channelId: channel, preparedTransaction: envelope }); }

  commitStatus({ txId, channel, signer }, ms) {
    return this.gateway('CommitStatus', signedRequest(signer, gateway.CommitStatusRequest, { transactionId: txId, channelId: channel }), ms);
  }

  chaincodeEvents({ signer, channel, chaincode, start, after,
    signed = signedRequest(signer, gateway.ChaincodeEventsRequest, { channelId: channel, chaincodeId: chaincode, startPosition: position(start), afterTransactionId: after }) }) {
    return this.serverStream('/gateway.Gateway/ChaincodeEvents', encode(gateway.SignedChaincodeEventsRequest, signed), gateway.ChaincodeEventsResponse);
  }

  // `method` is also DeliverFiltered or DeliverWithPrivateData.
  deliver(seek, method = 'Deliver') { return this.duplex(`/protos.Deliver/${method}`, peer.DeliverResponse).write(envelopeBytes(seek)); }
}

// A multipart/form-data body of {name: bytes}, each a file.
export function form(parts) {
  const boundary = randomBytes(16).toString('hex');
  const head = name => `--${boundary}\r\nContent-Disposition: form-data; name="${name}"; filename="${name}"\r\nContent-Type: application/octet-stream\r\n\r\n`;
  const pieces = [...Object.entries(parts).flatMap(([name, bytes]) => [head(name), bytes, '\r\n']), `--${boundary}--\r\n`];
  return { headers: { 'content-type': `multipart/form-data; boundary=${boundary}` }, body: Buffer.concat(pieces.map(piece => Buffer.from(piece))) };
}

export const kChannelsPath = '/participation/v1/channels';

export class Orderer extends Connection {
  // `tls` is {ca, cert, key}: the administration port wants a client certificate.
  constructor({ address, admin }, tls, deadlineMs) {
    super(address, tls.ca, deadlineMs);
    Object.assign(this, { adminAddress: admin, tls });
  }

  broadcastStream() { return this.duplex('/orderer.AtomicBroadcast/Broadcast', orderer.BroadcastResponse); }
  broadcast(envelope) { return this.broadcastStream().write(envelopeBytes(envelope)).first(); }
  deliver(seek) { return this.duplex('/orderer.AtomicBroadcast/Deliver', orderer.DeliverResponse).write(envelopeBytes(seek)); }

  // What osnadmin does. Gives {status, headers, body}.
  admin(method, path, { headers, body, tls = this.tls } = {}) {
    const options = { method, headers, ...tls, agent: false, signal: AbortSignal.timeout(this.deadlineMs) };
    return new Promise((done, fail) => {
      const read = reply => reply.toArray().then(chunks => done({ status: reply.statusCode, headers: reply.headers, body: Buffer.concat(chunks) }), fail);
      request(`https://${this.adminAddress}${path}`, options, read).on('error', fail).end(body);
    });
  }

  join(block) { return this.admin('POST', kChannelsPath, form({ 'config-block': block })); }
}
