// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A reference peer whose Deliver service returns whatever blocks a test gives it.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fabricTests, load } from '../fabric/channel.mjs';

const grpc = createRequire(join(fabricTests, 'package.json'))('@grpc/grpc-js');
const { common, decode, encode, orderer, peer } = await load('wire/messages.mjs');
const { openEnvelope } = await load('wire/transactions.mjs');

const same = bytes => bytes;

export class MockPeer {
  #server = new grpc.Server();

  // `blocks` are decoded, with a peer's metadata. `tls` is {cert, key}.
  constructor(blocks, tls) {
    Object.assign(this, { blocks, tls });
    const serve = stream => stream.on('data', request => this.#respond(stream, request)).on('end', () => stream.end()).on('error', () => {});
    this.#server.register('/protos.Deliver/Deliver', serve, same, same, 'bidi');
  }

  listen(port) {
    const credentials = grpc.ServerCredentials.createSsl(null, [{ cert_chain: this.tls.cert, private_key: this.tls.key }]);
    return new Promise((done, fail) => { this.#server.bindAsync(`127.0.0.1:${port}`, credentials, error => (error ? fail(error) : done())); });
  }

  close() { this.#server.forceShutdown(); }

  // The ledger never grows, so a request that waits for a later block gets no status.
  #respond(stream, request) {
    const { SUCCESS, NOT_FOUND } = common.Status;
    const seek = decode(orderer.SeekInfo, openEnvelope(decode(common.Envelope, request)).data);
    const numberOf = position => position.specified?.number ?? (position.newest ? this.blocks.length - 1 : 0);
    const [first, last] = [numberOf(seek.start), numberOf(seek.stop)];
    for (const block of this.blocks.slice(first, last + 1)) stream.write(encode(peer.DeliverResponse, { block }));
    if (last < this.blocks.length) stream.write(encode(peer.DeliverResponse, { status: SUCCESS }));
    else if (seek.behavior === orderer.SeekInfo.SeekBehavior.FAIL_IF_NOT_READY) stream.write(encode(peer.DeliverResponse, { status: NOT_FOUND }));
  }
}
