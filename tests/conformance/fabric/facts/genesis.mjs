// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Genesis blocks that differ from the network's own.
import { dataHash, envelopesOf } from '../wire/blocks.mjs';
import { common, decode, encode } from '../wire/messages.mjs';
import { openEnvelope } from '../wire/transactions.mjs';

// `change` is given the channel group, and `changeBlock` the block after its data hash is made.
export function genesisLike(genesis, { channel, type, change = () => {}, changeBlock = () => {} }) {
  const block = decode(common.Block, genesis), { header, data } = openEnvelope(envelopesOf(block)[0]);
  const config = decode(common.ConfigEnvelope, data), old = decode(common.ChannelHeader, header.channelHeader);
  change(config.config.channelGroup);
  const channelHeader = encode(common.ChannelHeader, { ...old, channelId: channel ?? old.channelId, type: type ?? old.type });
  block.data.data = [encode(common.Envelope, { payload: encode(common.Payload, { header: { ...header, channelHeader }, data: encode(common.ConfigEnvelope, config) }) })];
  block.header.dataHash = dataHash(block);
  changeBlock(block);
  return encode(common.Block, block);
}
