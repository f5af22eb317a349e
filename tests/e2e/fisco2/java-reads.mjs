// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every read method of the Java SDK's Client, on a chain whose only blocks hold the three given receipts.
import assert from 'node:assert/strict';
import { rpc, until } from '../harness/chain.mjs';
import { peerOf } from './context.mjs';

const kUnknownHash = `0x${'ab'.repeat(32)}`;
const bare = hex => hex.replace(/^0x/, '');
const assertSameItems = (actual, expected) => assert.deepEqual([...actual].sort(), [...expected].sort());

async function checkTransaction(connection, read, receipt) {
  const { transactionHash: hash, blockHash, blockNumber } = receipt;
  const transaction = await read('getTransactionByHash', hash);
  assert.deepEqual([transaction.hash, transaction.from, transaction.to, transaction.input], [hash, receipt.from, receipt.to, receipt.input]);
  assert.equal(await connection('rehash', { data: hash }), hash);
  assert.deepEqual(await read('getTransactionByBlockHashAndIndex', blockHash, 0), transaction);
  assert.deepEqual(await read('getTransactionByBlockNumberAndIndex', Number(blockNumber), 0), transaction);
  assert.deepEqual((await read('getBlockByHash', blockHash, true)).transactions, [transaction]);
  // The SDK fills in `message` for a pushed receipt.
  const stored = await read('getTransactionReceipt', hash);
  assert.deepEqual({ ...stored, message: receipt.message }, receipt);
  const batch = await read('getBatchReceiptsByBlockNumberAndRange', Number(blockNumber), '0', '-1');
  assert.deepEqual(batch.transactionReceipts, [stored]);
  assert.deepEqual([batch.blockInfo.blockHash, batch.blockInfo.receiptsCount], [blockHash, '0x1']);
  assert.deepEqual(await read('getBatchReceiptsByBlockHashAndRange', blockHash, '0', '1'), batch);
}

async function checkBlocks(read, { deployed, counted }, sealers) {
  // Sealers sign a header after its commit.
  await until('a quorum has signed', 10_000, async () => (await read('getBlockHeaderByNumber', 2, true)).signatureList.length >= 3);
  const { transactions, ...header } = await read('getBlockByNumber', 2, true);
  assert.deepEqual([header.number, header.hash, header.parentHash], [2, counted.blockHash, deployed.blockHash]);
  assert.deepEqual([header.logsBloom, header.gasUsed, transactions.length], [counted.logsBloom, counted.gasUsed, 1]);
  assert(Math.abs(Number(header.timestamp) - Date.now()) < 600_000, `timestamp ${header.timestamp}`);
  assertSameItems(header.sealerList, sealers);
  for (const [method, block] of [['getBlockHeaderByNumber', 2], ['getBlockHeaderByHash', header.hash]])
    assert.deepEqual(await read(method, block, false), { ...header, signatureList: null });
  assert.equal(await read('getBlockHashByNumber', 2), header.hash);
  assert.equal((await read('getBlockByNumber', 0, false)).hash, await read('getBlockHashByNumber', 0));
  assert.deepEqual((await read('getBlockByHash', header.hash, false)).transactions, [counted.transactionHash]);
  assert.equal(await read('getBlockNumber'), '0x3');
  assert.equal(await read('getBlockLimit'), 503);
  assert.deepEqual(await read('getTotalTransactionCount'), { txSum: '0x3', blockNumber: '0x3', failedTxSum: '0x1' });
  const code = bare(await read('getCode', deployed.contractAddress));
  assert(code.length > 100 && deployed.input.includes(code), `code ${code}`);
}

async function checkStatus(chain, read, sealers, isSm) {
  const version = await read('getNodeVersion');
  assert.deepEqual([version['FISCO-BCOS Version'], version['Chain Id']], [isSm ? '2.11.0 gm' : '2.11.0', '1']);
  assert.deepEqual(await read('getGroupList'), ['1']);
  for (const method of ['getSealerList', 'getGroupPeers', 'getNodeIDList']) assertSameItems(await read(method), sealers);
  assert.deepEqual(await read('getObserverList'), []);
  const self = (await read('getNodeInfo', peerOf(chain, 0))).NodeID;
  assertSameItems([self, ...(await read('getPeers')).map(peer => peer.NodeID)], sealers);
  const sync = await read('getSyncStatus');
  assert.deepEqual([sync.nodeId, sync.blockNumber, sync.isSyncing, sync.peers.length], [self, '3', 'false', 3]);
  assert.equal(sync.genesisHash, bare(await read('getBlockHashByNumber', 0)));
  const view = Number(await read('getPbftView'));
  const consensus = (await read('getConsensusStatus')).baseConsensusInfo;
  assert.deepEqual([consensus.nodeId, consensus.nodeNum, consensus.highestblockNumber], [self, '4', '3']);
  assert(Number(consensus.currentView) >= view, `views ${view} and ${consensus.currentView}`);
  assertSameItems(consensus['sealer.'], sealers);
  assert.equal(await read('getPendingTxSize'), '0x0');
  assert.deepEqual(await read('getPendingTransaction'), []);
  for (const key of ['tx_count_limit', 'tx_gas_limit'])
    assert.equal(await read('getSystemConfigByKey', key), (await rpc(chain.native(0), 'getSystemConfigByKey', '1', '', key)).value);
}

async function checkErrors(chain, read) {
  assert.equal(await read('getTransactionReceipt', kUnknownHash), null);
  assert.equal(await read('getTransactionByHash', kUnknownHash), null);
  await assert.rejects(read('getBlockByNumber', 99, false), /-40004.*block 99 does not exist/);
  await assert.rejects(read('getTransactionByBlockNumberAndIndex', 2, 1), /the block has 1 transactions/);
  await assert.rejects(read('getSystemConfigByKey', 'colour'), /unknown system configuration key/);
  await assert.rejects(read('queryPeers', peerOf(chain, 0)), /use getPeers/);
}

export async function checkJavaReads(chain, connection, receipts, isSm) {
  await chain.agree();
  const read = (method, ...args) => connection('client', { method, args });
  const sealers = (await rpc(chain.native(0), 'getSealerList', '1', '')).map(sealer => sealer.nodeID);
  assert.equal(sealers.length, 4);
  for (const receipt of Object.values(receipts)) await checkTransaction(connection, read, receipt);
  await checkBlocks(read, receipts, sealers);
  await checkStatus(chain, read, sealers, isSm);
  await checkErrors(chain, read);
}
