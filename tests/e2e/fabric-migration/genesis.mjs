// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates the organisations, the orderers' identities and a genesis block that Fabric's own nodes accept.
import { Chain } from '../harness/chain.mjs';
import { editSettings, freeFabricPort, load, without } from '../fabric/channel.mjs';
import { editGenesis, removeFabricRules } from '../fabric/following.mjs';

const { genesisLike } = await load('facts/genesis.mjs');
const { setValue } = await load('wire/configuration.mjs');
const { common, encode, make, orderer } = await load('wire/messages.mjs');

const kBatchTimeout = '50ms';
// The timeouts are long, so that a busy machine causes no view change.
const kSmartBftOptions = {
  requestBatchMaxCount: 100, requestBatchMaxBytes: 10 << 20, requestBatchMaxInterval: kBatchTimeout, incomingMessageBufferSize: 200, requestPoolSize: 400,
  requestForwardTimeout: '2s', requestComplainTimeout: '20s', requestAutoRemoveTimeout: '3m', viewChangeResendInterval: '5s', viewChangeTimeout: '20s',
  leaderHeartbeatTimeout: '1m', leaderHeartbeatCount: 10, collectTimeout: '1s',
};

function adaptToFabric(root, { consensus, version, orgs, smartBft, isNative }) {
  const { Application, Orderer } = root.groups;
  for (const mspId of Object.keys(Application.groups).sort().slice(orgs)) delete Application.groups[mspId];
  setValue(Orderer, 'BatchTimeout', orderer.BatchTimeout, { timeout: kBatchTimeout });
  if (!isNative) removeFabricRules(root);
  if (consensus === 'bft' && !isNative) {
    const metadata = encode(orderer.smartbft.Options, { ...kSmartBftOptions, ...smartBft });
    setValue(Orderer, 'ConsensusType', orderer.ConsensusType, { type: 'BFT', metadata });
  }
  if (version.startsWith('2.')) setValue(root, 'Capabilities', common.Capabilities, { capabilities: { V2_0: make(common.Capability) } });
}

// Returns the descriptor of a Network in a new temporary directory. `consensus` is 'raft' or 'bft', `version` is Fabric's,
// `smartBft` overrides SmartBFT's options, and `change` may edit the channel group. With `isNative`, the channel is one
// from `hanse channel new --fabric-peers`.
export async function createChannel({ consensus, version, orgs = 2, orderers = consensus === 'bft' ? 4 : 1, smartBft, isNative = false, change = () => {} }) {
  const nodes = Math.max(orderers, orgs);
  const chain = await Chain.make({ nodes });
  const create = (name, ...args) => chain.json('channel', 'new', name, '--dir', chain.dir, '--no-join', ...isNative ? ['--fabric-peers'] : [], ...args);
  create('unused', '--fabric-port', String(await freeFabricPort(nodes)));
  for (let i = orderers; i < nodes; i++) editSettings(chain, i, without('orderer'));
  const descriptor = create('mychannel', '--consensus', consensus === 'bft' ? 'pbft' : 'raft');
  editGenesis(descriptor, genesis => genesisLike(genesis, {
    change: root => {
      adaptToFabric(root, { consensus, version, orgs, smartBft, isNative });
      change(root);
    },
  }));
  return { ...descriptor, peers: descriptor.peers.slice(0, orgs) };
}
