// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Java SDK requests transactions and receipts with Merkle proofs. It has no verifier, so the MerkleProofUtility of
// web3sdk checks them against the roots in the block.
import assert from 'node:assert/strict';
import { buildJava } from '../../conformance/fisco2/clients.mjs';
import { accept, ethers, until } from '../harness/chain.mjs';
import { counterContract, peerOf, sdkDirectory, startChain, withDriver } from './context.mjs';

const kTreeWidth = 16;

async function checkProofs(sdk, verifier) {
  const counter = counterContract();
  const client = (method, ...args) => sdk('client', { method, args });
  const blockOf = number => client('getBlockByNumber', Number(number), false);

  async function verify(receipt) {
    const { transactionsRoot, receiptsRoot } = await blockOf(receipt.blockNumber);
    const check = changes => verifier('verify', { transactionsRoot, receiptsRoot, receipt: { ...receipt, ...changes } });
    assert.deepEqual(await check({}), { transaction: true, receipt: true });
    assert.deepEqual(await check({ transactionHash: ethers.ZeroHash, output: '0x01' }), { transaction: false, receipt: false });
  }

  async function verifyStored(hash) {
    const { transaction, txProof } = await client('getTransactionByHashWithProof', hash);
    const { transactionReceipt: receipt, receiptProof } = await client('getTransactionReceiptByHashWithProof', hash);
    assert.deepEqual(transaction, await client('getTransactionByHash', hash));
    assert.equal(receipt.transactionHash, hash);
    await verify({ ...receipt, txProof, receiptProof });
  }

  const sendWithProof = async fields => client('sendRawTransactionAndGetReceiptWithProof', await sdk('sign', fields));
  const deployed = await sendWithProof({ data: counter.deployment(7) });
  const to = deployed.contractAddress;
  const count = { to, data: counter.data('count', 'rye') };
  const receipts = [deployed, await sendWithProof(count), await sendWithProof({ to, data: counter.data('halve', 100) })];
  assert.deepEqual(receipts.map(receipt => Number(receipt.status)), [0, 0, 22]);
  for (const receipt of receipts) {
    await verify(receipt);
    await verifyStored(receipt.transactionHash);
  }

  const hash = await client('sendRawTransactionAndGetProof', await sdk('sign', count));
  await until('the transaction is committed', 10_000, () => client('getTransactionReceipt', hash));
  await verifyStored(hash);

  // A larger block has a tree of several levels.
  let transactions = [];
  await until('a block has more transactions than a tree node has children', 60_000, async () => {
    const before = Number(await client('getBlockNumber'));
    await sdk('load', { ...count, count: 300, rejectEvery: 1000, window: 300 }, 60_000);
    for (let number = Number(await client('getBlockNumber')); number > before && transactions.length <= kTreeWidth; number--)
      ({ transactions } = await blockOf(number));
    return transactions.length > kTreeWidth;
  });
  for (const index of [0, kTreeWidth - 1, kTreeWidth, -1]) await verifyStored(transactions.at(index));
}

export const proofsStage = name => accept(name, { funded: false, hasPolicy: true, args: ['--fisco2'] }, async chain => {
  const commands = ['java-sdk', 'web3sdk'].map(sdk => buildJava(sdk));
  const connect = driver => driver.connect(peerOf(chain, 0), sdkDirectory(chain));
  await startChain(chain);
  await withDriver(chain, commands[0], sdk => withDriver(chain, commands[1], async verifier => checkProofs(await connect(sdk), await connect(verifier))));
});
