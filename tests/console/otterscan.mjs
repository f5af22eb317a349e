// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The calls of Otterscan, as its book describes them ("ots namespace spec"), and the lists of the index behind them.
import assert from 'node:assert/strict';
import { accounts, ethers, rpc, transfer } from '../e2e/harness/chain.mjs';
import { api, compile, deploy, walletAt, withDev } from './nodes.mjs';

const SOURCE = `contract Child { constructor() payable {} function peek() external pure returns (uint256) { return 7; } }
contract Parent {
  event Transfer(address indexed from, address indexed to, uint256 amount);
  Child public child;
  function act(address payable paid, address credited) external payable {
    child = new Child{salt: 0, value: 2}();
    child.peek();
    paid.transfer(3);
    try this.undo(paid) {} catch {}
    emit Transfer(msg.sender, credited, 5);
  }
  function undo(address payable paid) external { paid.transfer(1); revert("undone"); }
}`;
const [PAID, CREDITED, BUSY] = ['a1', 'a2', 'a3'].map(byte => `0x${byte.repeat(20)}`);

async function checkOneTransaction(dev, ots) {
  const wallet = walletAt(dev.web3), parent = await deploy(wallet, compile(SOURCE).Parent);
  const { hash } = await parent.act(PAID, CREDITED, { value: 10 }), child = (await parent.child()).toLowerCase();
  assert.deepEqual([await ots('hasCode', child, 'latest'), await ots('hasCode', child, 1), await ots('hasCode', PAID, 'latest')], [true, false, false]);
  assert.deepEqual(await ots('getInternalOperations', hash), [{ type: 3, from: parent.at, to: child, value: '0x2' }, { type: 0, from: parent.at, to: PAID, value: '0x3' }]);
  assert.deepEqual((await ots('traceTransaction', hash)).map(({ type, depth, to, value }) => [type, depth, to, value]),
    [['CALL', 0, parent.at, '0xa'], ['CREATE2', 1, child, '0x2'], ['STATICCALL', 1, child, null], ['CALL', 1, PAID, '0x3'], ['CALL', 1, parent.at, '0x0'], ['CALL', 2, PAID, '0x1']]);
  assert.deepEqual(await ots('getContractCreator', child), { hash, creator: parent.at });
  assert.deepEqual(await ots('getContractCreator', parent.at), { hash: parent.deploymentTransaction().hash, creator: wallet.address.toLowerCase() });
  assert.equal(await ots('getContractCreator', PAID), null);
  for (const address of [PAID, CREDITED, child]) assert.deepEqual((await ots('searchTransactionsBefore', address, 0, 25)).txs.map(tx => tx.hash), [hash]);
  const only = async (address, part) => (await api(dev.url, 'transactions', { address, only: part })).items.length;
  assert.deepEqual([await only(CREDITED, 'transfers'), await only(PAID, 'transfers'), await only(parent.at, 'events'), await only(child, 'events')], [1, 0, 1, 0]);
  assert.deepEqual((await api(dev.url, 'contracts')).items.map(one => one.address), [child, parent.at]);

  const failed = await wallet.sendTransaction({ to: parent.at, data: parent.interface.encodeFunctionData('undo', [PAID]), gasLimit: 100_000, gasPrice: 5 });
  assert.equal(parent.interface.parseError(await ots('getTransactionError', failed.hash)).args[0], 'undone');
  assert.equal(await ots('getTransactionError', hash), '0x');
  const receipt = await rpc(dev.web3, 'eth_getTransactionReceipt', failed.hash), details = await ots('getBlockDetails', Number(receipt.blockNumber));
  assert.deepEqual([details.block.transactionCount, details.block.logsBloom, details.block.transactions, details.issuance.blockReward], [1, null, undefined, '0x0']);
  assert.equal(BigInt(details.totalFees), BigInt(receipt.gasUsed) * BigInt(receipt.effectiveGasPrice));
  assert.deepEqual(await ots('getBlockDetailsByHash', receipt.blockHash), details);
  assert.equal(await ots('getBlockDetails', 999), null);
  const { fullblock, receipts } = await ots('getBlockTransactions', Number(receipt.blockNumber), 0, 25);
  assert.deepEqual([fullblock.transactions[0].input.length, receipts[0].logs, receipts[0].logsBloom, receipts[0].status], [10, null, null, '0x0']);
}

// Blocks of 3, 1, 4 and 2 transactions to one address.
async function checkPages(dev, ots) {
  await rpc(dev.web3, 'evm_setAutomine', false);
  const hashes = [], blocks = [];
  for (const size of [3, 1, 4, 2]) {
    for (let i = 0; i < size; ++i) hashes.push(await rpc(dev.web3, 'eth_sendRawTransaction', await transfer(accounts[1], hashes.length, BUSY)));
    await rpc(dev.web3, 'evm_mine');
    blocks.push(Number(await rpc(dev.web3, 'eth_blockNumber')));
    if (size === 1) await ots('searchTransactionsBefore', BUSY, 0, 1);
  }
  const page = async (way, block, size) => {
    const { txs, receipts, firstPage, lastPage } = await ots(`searchTransactions${way}`, BUSY, block, size);
    assert(receipts.every((receipt, i) => receipt.transactionHash === txs[i].hash && receipt.timestamp > 0));
    return [txs.map(tx => hashes.indexOf(tx.hash)).join(''), firstPage, lastPage];
  };
  assert.deepEqual(await page('Before', 0, 3), ['987654', true, false]);
  assert.deepEqual(await page('Before', blocks[2], 1), ['3', false, false]);
  assert.deepEqual(await page('Before', blocks[2], 2), ['3210', false, true]);
  assert.deepEqual(await page('Before', blocks[0], 2), ['', false, true]);
  assert.deepEqual(await page('After', 0, 4), ['3210', false, true]);
  assert.deepEqual(await page('After', blocks[1], 1), ['7654', false, false]);
  assert.deepEqual(await page('After', blocks[1], 5), ['987654', true, false]);
  assert.deepEqual(await page('After', 2 ** 50, 5), ['', true, false]);
  const ofBlock = async number => (await ots('getBlockTransactions', blocks[2], number, 3)).fullblock.transactions.map(tx => hashes.indexOf(tx.hash)).join('');
  assert.deepEqual([await ofBlock(0), await ofBlock(1), await ofBlock(2)], ['567', '4', '']);
  for (const nonce of [0, 3, 4, 9, 10]) assert.equal(await ots('getTransactionBySenderAndNonce', accounts[1].address, nonce), hashes[nonce] ?? null);
  await assert.rejects(ots('searchTransactionsBefore', BUSY, 0, 0), /page size/);
}

export const run = () => withDev(async dev => {
  const ots = (method, ...params) => rpc(dev.web3, `ots_${method}`, ...params);
  assert.equal(await ots('getApiLevel'), 8);
  assert.equal((await rpc(dev.web3, 'erigon_getHeaderByNumber', 'latest')).number, '0x0');
  await checkOneTransaction(dev, ots);
  const snapshot = await rpc(dev.web3, 'evm_snapshot');
  await checkPages(dev, ots);

  // The way back, and on to a higher number than the index had reached.
  await rpc(dev.web3, 'evm_revert', snapshot);
  await rpc(dev.web3, 'anvil_mine', ethers.toQuantity(10));
  assert.deepEqual((await ots('searchTransactionsBefore', BUSY, 0, 25)).txs, []);
  assert.equal((await ots('searchTransactionsBefore', PAID, 0, 25)).txs.length, 2);
});
