// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes that have no channel, blocks that they refuse to join with, and the join itself.
import { common, decode, make, peer } from '../wire/messages.mjs';
import { setValue } from '../wire/configuration.mjs';
import { payloadOf } from '../wire/network.mjs';
import { kChannelsPath } from '../wire/nodes.mjs';
import { envelope } from '../wire/transactions.mjs';
import { genesisLike } from './genesis.mjs';
import { broadcastOf, each, kGarbage, kNothing, responseOf, restOf, shown, statusName, transcript } from './shapes.mjs';

export async function gather(suite) {
  const { org1, org2, orderer, peer1, channel, genesis } = suite;
  const cscc = (args, options) => suite.system('cscc', args, { signer: org1.admin, channel: '', ...options });
  const channels = async () => shown(decode(peer.ChannelQueryResponse, payloadOf(await cscc(['GetChannels']))));
  const delivered = node => transcript(node.deliver(suite.seek({ start: 0, stop: 0 })), ({ status }) => statusName(status));
  const like = options => genesisLike(genesis, { channel: 'refused', ...options });
  const wrongBlocks = {
    'no bytes': kNothing,
    'a block that is no message': kGarbage,
    'a block of another type': like({ type: common.HeaderType.ENDORSER_TRANSACTION }),
    'a block without an application group': like({ change: group => delete group.groups.Application }),
  };
  const tooNew = like({ change: group => setValue(group.groups.Application, 'Capabilities', common.Capabilities, { capabilities: { V9_9: make(common.Capability) } }) });

  await suite.facts({
    'the orderer lists no channel': async () => restOf(await orderer.admin('GET', kChannelsPath)),
    'the peer lists no channel': channels,
    'Deliver of the orderer before the join': () => delivered(orderer),
    'Deliver of the peer before the join': () => delivered(peer1),
    'Broadcast before the join': async () =>
      broadcastOf(await orderer.broadcast(envelope({ signer: org1.user, channel, type: common.HeaderType.ENDORSER_TRANSACTION }, 'early'))),
    ...each('the orderer is given ', {
      ...wrongBlocks,
      'a block with a wrong data hash': like({ changeBlock: block => block.header.dataHash.fill(0) }),
      'a block without metadata': like({ changeBlock: block => delete block.metadata }),
      'a block with capitals in the channel name': like({ channel: 'Refused' }),
      'a block with an unknown hashing algorithm': like({ change: group => setValue(group, 'HashingAlgorithm', common.HashingAlgorithm, { name: 'MD5' }) }),
    }, async block => restOf(await orderer.join(block))),
    'the orderer joins': async () => restOf(await orderer.join(genesis)),
    'the orderer joins again': async () => restOf(await orderer.join(genesis)),
  });
  await suite.ordering();
  await suite.facts({
    'the orderer lists the channel': async () => restOf(await orderer.admin('GET', kChannelsPath)),
    'the orderer describes the channel': async () => restOf(await orderer.admin('GET', `${kChannelsPath}/${channel}`)),
    ...each('the peer is given ', { ...wrongBlocks, 'a block with an unknown application capability': tooNew },
      async block => responseOf(await cscc(['JoinChain', block]))),
    'JoinChain without a block': async () => responseOf(await cscc(['JoinChain'])),
    'JoinChain by a client': async () => responseOf(await cscc(['JoinChain', genesis], { signer: org1.user })),
    'JoinChain by the administrator of the other organisation': async () => responseOf(await cscc(['JoinChain', genesis], { signer: org2.admin })),
    'refused joins leave no channel': channels,
    'the peers join': async () => (await Promise.all(suite.orgs.map(org => suite.joinPeer(org)))).map(responseOf),
    'the peer joins again': async () => responseOf(await suite.joinPeer(org1)),
    'the peer lists the channel': channels,
    'the chain has one block': async () => {
      const { height, previousblockhash } = decode(common.BlockchainInfo, payloadOf(await suite.system('qscc', ['GetChainInfo', channel])));
      return { height, previousHashSize: previousblockhash.length };
    },
  });
}
