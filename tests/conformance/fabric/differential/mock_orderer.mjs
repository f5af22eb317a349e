// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An ordering service that delivers whatever blocks a test gives it, including transactions that no real orderer admits.
import { randomBytes } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import grpc from '@grpc/grpc-js';
import { blockHash, dataHash, headerBytes, lastConfigOf } from '../wire/blocks.mjs';
import { common, decode, encode, make, orderer } from '../wire/messages.mjs';
import { openEnvelope } from '../wire/transactions.mjs';

const same = bytes => bytes;
// As etcdraft writes it: consenter 1, next consenter 2, Raft index 3.
const kRaftMetadata = encode(common.Metadata, { value: Buffer.from('0a010110021803', 'hex') });

export class MockOrderer {
  blocks = [];
  #server = new grpc.Server();
  #events = new EventEmitter().setMaxListeners(0);

  // `organisation` signs the blocks. With `posesAsFabric`, they carry the metadata of Fabric's orderers instead of Hanse's.
  constructor(genesis, organisation, { posesAsFabric = true } = {}) {
    Object.assign(this, { organisation, posesAsFabric });
    this.append(genesis);
    this.#server.register('/orderer.AtomicBroadcast/Deliver', stream => this.#serve(stream).catch(() => stream.end()), same, same, 'bidi');
  }

  listen(port) {
    const { cert, key } = this.organisation.tls, credentials = grpc.ServerCredentials.createSsl(null, [{ cert_chain: cert, private_key: key }]);
    return new Promise((done, fail) => { this.#server.bindAsync(`127.0.0.1:${port}`, credentials, error => (error ? fail(error) : done())); });
  }

  append(block) {
    this.blocks.push(block);
    this.#events.emit('block');
  }

  // Appends a block of encoded envelopes, and returns its number.
  order(envelopes, { isConfig = false } = {}) {
    const number = this.blocks.length, parent = decode(common.Block, this.blocks.at(-1)), data = make(common.BlockData, { data: envelopes });
    const header = make(common.BlockHeader, { number, previousHash: blockHash(parent), dataHash: dataHash({ data }) });
    const lastConfig = make(common.LastConfig, { index: isConfig ? number : lastConfigOf(parent) });
    const value = encode(common.OrdererBlockMetadata, { lastConfig, consenterMetadata: this.posesAsFabric ? kRaftMetadata : undefined });
    const signer = this.organisation.node, signatureHeader = encode(common.SignatureHeader, { creator: signer.creator, nonce: randomBytes(24) });
    const signature = make(common.MetadataSignature, { signatureHeader, signature: signer.sign(Buffer.concat([value, signatureHeader, headerBytes(header)])) });
    const metadata = make(common.BlockMetadata, { metadata: [encode(common.Metadata, { value, signatures: [signature] }), '', '', '', ''] });
    this.append(encode(common.Block, { header, data, metadata }));
    return number;
  }

  close() { this.#server.forceShutdown(); }

  async #serve(stream) {
    const numberOf = position => position.specified?.number ?? (position.newest ? this.blocks.length - 1 : 0);
    for await (const request of stream) {
      const seek = decode(orderer.SeekInfo, openEnvelope(decode(common.Envelope, request)).data), last = numberOf(seek.stop);
      if (seek.behavior === orderer.SeekInfo.SeekBehavior.FAIL_IF_NOT_READY && last >= this.blocks.length) {
        stream.write(encode(orderer.DeliverResponse, { status: common.Status.NOT_FOUND }));
        continue;
      }
      for (let number = numberOf(seek.start); number <= last && !stream.cancelled; number++) {
        while (number >= this.blocks.length) await once(this.#events, 'block');
        stream.write(encode(orderer.DeliverResponse, { block: decode(common.Block, this.blocks[number]) }));
      }
      stream.write(encode(orderer.DeliverResponse, { status: common.Status.SUCCESS }));
    }
  }
}
