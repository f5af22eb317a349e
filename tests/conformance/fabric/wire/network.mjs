// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A running network, from its descriptor: {dir, channel, block, peers: [{mspId, address}], orderers: [{address, admin}]}.
// `dir` holds the folder "organizations" as Fabric's test network lays it out, with one peer for each organisation.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { readOrganisation } from './identities.mjs';
import { nameOf, peer } from './messages.mjs';
import { Orderer, Peer } from './nodes.mjs';
import { proposal, seek, transaction } from './transactions.mjs';

// Gives the first answer of `attempt` that is true.
export async function until(what, ms, attempt) {
  const end = performance.now() + ms;
  for (;;) {
    let last;
    try {
      const answer = await attempt();
      if (answer) return answer;
    } catch (error) { last = error; }
    if (performance.now() > end) throw new Error(`not within ${ms} ms: ${what}${last ? ` (${last.message})` : ''}`);
    await sleep(100);
  }
}

export function payloadOf({ response }) {
  if (response.status !== 200) throw new Error(`status ${response.status}: ${response.message}`);
  return response.payload;
}

export class Network {
  // Each of `orgs` is {mspId, admin, user, node, ca, tls, adminTls, peer}; `ordererOrg` has no user and no peer.
  constructor({ dir, channel, block, peers, orderers }, { deadlineMs = 60_000 } = {}) {
    Object.assign(this, { channel, genesis: readFileSync(block) });
    this.orgs = peers.map(({ mspId, address }) => {
      const domain = `${mspId.replace(/MSP$/, '').toLowerCase()}.example.com`;
      const org = readOrganisation(mspId, join(dir, 'organizations/peerOrganizations', domain), domain, `peers/peer0.${domain}`);
      return { ...org, peer: new Peer(address, org.tls.ca, deadlineMs) };
    });
    this.peers = this.orgs.map(org => org.peer);
    this.ordererOrg = readOrganisation('OrdererMSP', join(dir, 'organizations/ordererOrganizations/example.com'), 'example.com', 'orderers/orderer.example.com');
    this.orderers = orderers.map(addresses => new Orderer(addresses, this.ordererOrg.adminTls, deadlineMs));
  }

  proposal(options) { return proposal({ signer: this.orgs[0].user, channel: this.channel, ...options }); }
  seek(options) { return seek({ signer: this.orgs[0].user, channel: this.channel, ...options }); }

  // Orderers serve a channel once they have a leader. A peer that joins before that waits long between its tries.
  ordering(channel = this.channel) {
    const serves = async node => (await node.deliver(this.seek({ channel, start: 0, stop: 0 })).first()).block;
    return Promise.all(this.orderers.map(node => until(`${node.address} serves ${channel}`, 60_000, () => serves(node))));
  }

  joinPeer(org, block = this.genesis) { return org.peer.process(proposal({ signer: org.admin, chaincode: 'cscc', args: ['JoinChain', block] })); }

  async join(block = this.genesis, channel = this.channel) {
    for (const { status, body } of await Promise.all(this.orderers.map(node => node.join(block)))) {
      if (status !== 201) throw new Error(`an orderer did not join: ${status} ${body}`);
    }
    await this.ordering(channel);
    (await Promise.all(this.orgs.map(org => this.joinPeer(org, block)))).forEach(payloadOf);
  }

  // The signed transaction, endorsed by the peers of `orgs` without a gateway.
  async endorse(proposed, orgs = this.orgs) { return transaction(proposed, await Promise.all(orgs.map(org => org.peer.process(proposed)))); }

  // Endorses, submits through the first gateway, and waits until every peer has the transaction as valid. Gives its block number.
  async transact(proposed, orgs) {
    await this.peers[0].submit(proposed, await this.endorse(proposed, orgs));
    const statuses = await Promise.all(this.peers.map(node => node.commitStatus(proposed)));
    const invalid = statuses.find(status => status.result !== peer.TxValidationCode.VALID);
    if (invalid) throw new Error(`not valid: ${nameOf(peer.TxValidationCode, invalid.result)}`);
    return statuses[0].blockNumber;
  }

  close() { for (const node of [...this.peers, ...this.orderers]) node.close(); }
}
