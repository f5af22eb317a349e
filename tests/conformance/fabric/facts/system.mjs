// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The system chaincodes qscc and cscc on a channel that is joined.
import { blockHash } from '../wire/blocks.mjs';
import { configEnvelopeOf } from '../wire/configuration.mjs';
import { common, decode, encode, peer } from '../wire/messages.mjs';
import { payloadOf } from '../wire/network.mjs';
import { envelopeBytes } from '../wire/nodes.mjs';
import { actionOf } from '../wire/transactions.mjs';
import { codeName, each, responseOf, rwsetOf, shown } from './shapes.mjs';

export async function gather(suite) {
  const { org1, org2, ordererOrg, channel, seed, ledger } = suite;
  const qscc = (...args) => suite.system('qscc', args), cscc = (...args) => suite.system('cscc', args);
  const isBlock = async (answer, number) => payloadOf(await answer).equals(encode(common.Block, await ledger.block(number)));
  const local = { channel: '' }, outcome = async answer => ({ ...responseOf(await answer), payload: undefined });
  async function processed({ txId, envelope }) {
    const { transactionenvelope, validationcode } = decode(peer.ProcessedTransaction, payloadOf(await qscc('GetTransactionByID', channel, txId)));
    return { code: codeName(validationcode), isTheEnvelope: envelopeBytes(transactionenvelope).equals(envelopeBytes(envelope)) };
  }

  await suite.facts({
    'GetChainInfo': async () => {
      const { height, currentblockhash, previousblockhash, ...rest } = decode(common.BlockchainInfo, payloadOf(await qscc('GetChainInfo', channel)));
      const newest = await ledger.block(height - 1);
      return { current: currentblockhash.equals(blockHash(newest)), previous: previousblockhash.equals(newest.header.previousHash), ...rest };
    },
    'GetBlockByNumber gives what Deliver gives': () => isBlock(qscc('GetBlockByNumber', channel, String(seed.number)), seed.number),
    'GetBlockByNumber of the genesis': () => isBlock(qscc('GetBlockByNumber', channel, '0'), 0),
    'GetBlockByNumber of the largest number gives the newest': async () => isBlock(qscc('GetBlockByNumber', channel, '18446744073709551615'), await suite.newestNumber()),
    'GetBlockByHash': async () => isBlock(qscc('GetBlockByHash', channel, blockHash(await ledger.block(seed.number))), seed.number),
    'GetBlockByTxID': () => isBlock(qscc('GetBlockByTxID', channel, seed.txId), seed.number),
    'GetTransactionByID': () => processed(seed),
    'GetTransactionByID of an invalid transaction': async () => {
      const proposed = suite.propose([['put', 'system', '1']]), envelope = await suite.endorse(proposed, [org1]);
      await suite.order(envelope);
      return processed({ ...proposed, envelope });
    },
    'a call of qscc is endorsed': async () => {
      const answer = await qscc('GetChainInfo', channel);
      return { ...await outcome(answer), chaincodeId: shown(actionOf(answer.payload).chaincodeId), rwset: rwsetOf(answer) };
    },
    ...each('qscc with ', {
      'no arguments': [],
      'one argument': ['GetChainInfo'],
      'an unknown function': ['Unknown', channel, 'x'],
      'an unknown channel': ['GetChainInfo', 'nowhere'],
      'an empty channel': ['GetChainInfo', ''],
      'no block number': ['GetBlockByNumber', channel],
      'an empty block number': ['GetBlockByNumber', channel, ''],
      'a block number that is a word': ['GetBlockByNumber', channel, 'one'],
      'a negative block number': ['GetBlockByNumber', channel, '-1'],
      'a block number to come': ['GetBlockByNumber', channel, '1000000'],
      'an unknown block hash': ['GetBlockByHash', channel, 'abc'],
      'an empty block hash': ['GetBlockByHash', channel, ''],
      'an unknown transaction': ['GetTransactionByID', channel, 'abc'],
      'an empty transaction id': ['GetTransactionByID', channel, ''],
      'the block of an unknown transaction': ['GetBlockByTxID', channel, 'abc'],
    }, async args => responseOf(await qscc(...args))),
    ...each('GetChainInfo asked ', {
      'without a channel in the header': local,
      'by the other organisation': { signer: org2.user },
      'by the other organisation without a channel in the header': { signer: org2.user, ...local },
      'by a peer': { signer: org1.node },
      'by the ordering organisation': { signer: ordererOrg.admin },
    }, options => outcome(suite.system('qscc', ['GetChainInfo', channel], options))),
    'GetConfigBlock': () => isBlock(cscc('GetConfigBlock', channel), 0),
    'GetChannelConfig': async () => encode(common.Config, decode(common.Config, payloadOf(await cscc('GetChannelConfig', channel))))
      .equals(encode(common.Config, configEnvelopeOf(decode(common.Block, suite.genesis)).config)),
    'GetConfigBlock without a channel in the header': () => outcome(suite.system('cscc', ['GetConfigBlock', channel], local)),
    'GetConfigBlock by the ordering organisation': () => outcome(suite.system('cscc', ['GetConfigBlock', channel], { signer: ordererOrg.admin })),
    'GetChannelConfig by the ordering organisation': () => outcome(suite.system('cscc', ['GetChannelConfig', channel], { signer: ordererOrg.admin })),
    'GetChannels by a client': () => outcome(suite.system('cscc', ['GetChannels'], local)),
    'GetChannels with a channel in the header': () => outcome(cscc('GetChannels')),
    'GetChannels by the other organisation': () => outcome(suite.system('cscc', ['GetChannels'], { signer: org2.admin, ...local })),
    'GetChannels by the other organisation with a channel in the header': () => outcome(suite.system('cscc', ['GetChannels'], { signer: org2.admin })),
    ...each('cscc with ', {
      'no arguments': [],
      'an unknown function': ['Unknown', channel],
      'GetConfigBlock of no channel': ['GetConfigBlock'],
      'GetConfigBlock of an unknown channel': ['GetConfigBlock', 'nowhere'],
      'GetChannelConfig of an unknown channel': ['GetChannelConfig', 'nowhere'],
      'GetChannelConfig of an empty channel': ['GetChannelConfig', ''],
    }, async args => responseOf(await cscc(...args))),
  });
}
