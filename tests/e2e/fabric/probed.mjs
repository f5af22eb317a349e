// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A network with the chaincode `probe` defined, which does what its argument says.
import { load } from './channel.mjs';

const { Probe, probeArgs } = await load('chaincode/probe.mjs');
const { define, gatewaysReady, install } = await load('wire/lifecycle.mjs');
const { nameOf, peer } = await load('wire/messages.mjs');
const { Network, payloadOf } = await load('wire/network.mjs');
const { chaincodePackage } = await load('wire/packages.mjs');
const { signPayload } = await load('wire/transactions.mjs');

class ProbedNetwork extends Network {
  propose(operations, options) { return this.proposal({ chaincode: 'probe', args: probeArgs(...operations), ...options }); }
  async read(i, operations) { return JSON.parse(payloadOf(await this.peers[i].process(this.propose(operations, { signer: this.orgs[i].user })))); }
  async prepare(i, proposed) { return signPayload(proposed.signer, (await this.peers[i].endorse(proposed)).payload); }

  async status(i, proposed) {
    const { result, blockNumber } = await this.peers[i].commitStatus(proposed);
    return { code: nameOf(peer.TxValidationCode, result), blockNumber };
  }

  // As an SDK does it, through the gateway of peer i.
  async send(i, proposed, prepared) {
    await this.peers[i].submit(proposed, prepared ?? await this.prepare(i, proposed));
    return this.status(i, proposed);
  }
}

// `files` are further files of the package, such as indexes.
export async function withProbe(descriptor, { definition, files, joins = false, deadlineMs = 60_000 }, body) {
  const network = new ProbedNetwork(descriptor, { deadlineMs });
  network.probe = await Probe.start('probe');
  if (files) network.probe.package = chaincodePackage('probe', { 'connection.json': JSON.stringify({ address: network.probe.address }), ...files });
  try {
    await (joins ? network.join() : network.ordering());
    await install(network, network.probe.package);
    await define(network, { name: 'probe', ...definition }, network.probe.package.id);
    await gatewaysReady(network, { chaincode: 'probe' });
    return await body(network);
  } finally {
    network.probe.stop();
    network.close();
  }
}
