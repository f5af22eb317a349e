// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hanse peers that receive their blocks from a mock orderer.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { editSettings, load, without } from './channel.mjs';

const { MockOrderer } = await load('differential/mock_orderer.mjs');
const { genesisLike } = await load('facts/genesis.mjs');
const { codesOf, commitHashOf } = await load('wire/blocks.mjs');
const { setValue } = await load('wire/configuration.mjs');
const { common, make } = await load('wire/messages.mjs');
const { Network, payloadOf } = await load('wire/network.mjs');

export const portOf = address => Number(address.split(':')[1]);

// Removes the capability that enables Fabric's validation rules, which the channels of configtxgen and some stored ones lack.
export function removeFabricRules(root) {
  setValue(root.groups.Application, 'Capabilities', common.Capabilities, { capabilities: { V2_5: make(common.Capability) } });
}

// Creates the organisations and the genesis block of `mychannel`, whose only orderer is left to the test. Returns the descriptor.
export function createFollowedChannel(chain, firstPort, validation) {
  const create = (name, ...args) => chain.json('channel', 'new', name, '--dir', chain.dir, '--no-join', '--consensus', 'raft', ...args);
  create('unused', '--fabric-port', String(firstPort));
  for (let i = 1; i < chain.count; i++) editSettings(chain, i, without('orderer'));
  const descriptor = create('mychannel');
  if (validation === 'legacy') editGenesis(descriptor, genesis => genesisLike(genesis, { change: removeFabricRules }));
  editSettings(chain, 0, without('orderer'));
  return descriptor;
}

export function editGenesis(descriptor, edit) { writeFileSync(descriptor.block, edit(readFileSync(descriptor.block))); }

export const joinPeer = (network, org) => until(`${org.peer.address} joins`, 60_000, async () => payloadOf(await network.joinPeer(org)));

// Returns a peer's validation codes and commit hash for a block, once it has committed the block.
export async function resultAt(network, org, number) {
  const request = () => org.peer.deliver(network.seek({ signer: org.admin, start: number, stop: number })).first();
  let { block } = await request();
  // A peer that is more than one block behind responds with NOT_FOUND instead of waiting.
  if (!block) await until(`${org.peer.address} has block ${number}`, 60_000, async () => (block = (await request()).block));
  return { codes: codesOf(block), commitHash: commitHashOf(block).toString('hex') };
}

// Starts the mock orderer and the nodes, joins the peers, and calls body(network, orderer).
export async function follow(chain, descriptor, options, body) {
  const network = new Network(descriptor, { deadlineMs: 60_000 }), orderer = new MockOrderer(network.genesis, network.ordererOrg, options);
  try {
    await orderer.listen(portOf(descriptor.orderers[0].address));
    chain.start();
    await Promise.all(network.orgs.slice(0, options.peerCount).map(org => joinPeer(network, org)));
    await body(network, orderer);
  } finally {
    network.close();
    orderer.close();
  }
}

export const homeOf = (chain, i) => join(chain.dir, `organizations/peerOrganizations/org${i + 1}.example.com/peers/peer0.org${i + 1}.example.com`);
