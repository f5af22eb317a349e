// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One gossip stream to a peer of either kind. It sends and receives envelopes as bytes, so that they can be recorded and replayed.
import { X509Certificate } from 'node:crypto';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fabricTests, load } from '../fabric/channel.mjs';

const { issue } = await load('wire/certificates.mjs');
const { Connection } = await load('wire/connection.mjs');
const { decode, encode, make, sha256 } = await load('wire/messages.mjs');

export const { gossip } = createRequire(join(fabricTests, 'package.json'))('@hyperledger/fabric-protos');
export const { Tag } = gossip.GossipMessage;

const kReceiveWithinMs = 20_000;
const kRawBytes = { deserializeBinary: bytes => bytes };

export const issuePeer = org => issue(org.ca, { name: 'gossip client', units: ['peer'] });
export const pkiIdOf = identity => sha256(identity.mspId, identity.certificate);
export const channelMac = (identity, channel) => sha256(pkiIdOf(identity), channel);
export const messageOf = envelope => decode(gossip.GossipMessage, decode(gossip.Envelope, envelope).payload);

// Returns the encoded envelope of a message, which is unsigned if there is no signer.
export function seal(message, signer) {
  const payload = encode(gossip.GossipMessage, message);
  return encode(gossip.Envelope, { payload, signature: signer?.sign(payload) });
}

// Returns the first envelope of a stream on which `identity` shows the certificate of `tls`.
export function handshake(identity, tls) {
  const tlsCertHash = sha256(new X509Certificate(tls.cert).raw);
  return seal({ tag: Tag.EMPTY, conn: make(gossip.ConnEstablish, { pkiId: pkiIdOf(identity), identity: identity.creator, tlsCertHash }) }, identity);
}

export class GossipClient {
  // Every envelope that has been read, oldest first.
  received = [];
  #connection;
  #stream;

  // Opens a stream to `node` with the client certificate of `tls`, and sends the envelope `first`.
  constructor(node, tls, first) {
    this.#connection = new Connection(node.address, node.org.tls.ca, kReceiveWithinMs, tls);
    this.#stream = this.#connection.duplex('/gossip.Gossip/GossipStream', kRawBytes);
    node.network.onClose(() => this.close());
    this.send(first);
  }

  send(...envelopes) {
    for (const envelope of envelopes) this.#stream.write(envelope);
  }

  // Returns the next envelope whose message has this field and, if one is given, this nonce. Throws an RpcError if the peer
  // ends the stream with an error.
  async receive(field, nonce) {
    const deadline = performance.now() + kReceiveWithinMs;
    while (performance.now() < deadline) {
      const envelope = await this.#stream.next();
      if (!envelope) break;
      this.received.push(envelope);
      const message = messageOf(envelope);
      if (message[field] && (nonce === undefined || message.nonce === nonce)) return envelope;
    }
    throw new Error(`the peer sent no ${field}`);
  }

  // Sends an envelope, and returns the response that has this field and the same nonce.
  request(envelope, field) {
    this.send(envelope);
    return this.receive(field, messageOf(envelope).nonce);
  }

  close() {
    this.#stream.close();
    this.#connection.close();
  }
}
