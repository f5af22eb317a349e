// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group for FISCO BCOS 2.x applications, and a group with adjusted limits.
import assert from 'node:assert/strict';
import { renameSync, rmSync } from 'node:fs';
import { Channel } from '../../conformance/fisco2/channel.mjs';
import { counterContract } from '../../e2e/fisco2/context.mjs';
import { accounts, ethers, rpc } from '../../e2e/harness/chain.mjs';
import { differences } from '../answers.mjs';
import { json, kNative, portOptions, read, run, waitForSync, write } from './workspace.mjs';

const kCns = ethers.toBeHex(0x1004, 20);
const cnsAbi = new ethers.Interface(['function insert(string, string, string, string)', 'function selectByName(string)']);
const readInventory = extension => read(new URL(`../../conformance/fisco2/contracts/0.6.10/Inventory.${extension}`, import.meta.url)).trim();
const inventoryAbi = new ethers.Interface(readInventory('abi'));

// Calls `body` with a function that sends a transaction over the Channel protocol, and checks its status.
async function withSender(body) {
  const channel = await Channel.open(new URL(kNative).port, 'chain/sdk');
  await body(async (fields, status = '0x0') => {
    const receipt = await channel.send(accounts[0], fields);
    assert.equal(receipt.status, status);
    return receipt;
  });
  channel.close();
}

// Returns a node's responses about the blocks up to `last`, and about the contracts' current state.
async function readGroup(url, { last, inventory }) {
  const ask = (method, ...params) => rpc(`${url}/v2`, method, 1, ...params);
  const call = (to, data) => ask('call', { from: accounts[0].address, to, data }).then(({ output }) => output);
  const blocks = [];
  for (let number = 0; number <= last; number++) {
    const tag = ethers.toQuantity(number), block = await ask('getBlockByNumber', tag, true);
    const receipts = await Promise.all(block.transactions.map(({ hash }) => ask('getTransactionReceipt', hash)));
    const batch = await ask('getBatchReceiptsByBlockNumberAndRange', tag, '0', '-1', false);
    // The 2.x API derives its own roots, and shows no sealers for block 0. The 3.x API has what is stored.
    const { txsRoot: transactionsRoot, receiptsRoot, sealerList } = await rpc(url, 'getBlockByNumber', '1', '', number, true, true);
    batch.blockInfo.receiptRoot = receiptsRoot;
    if (number === 0) block.sealerList = sealerList.map(id => id.replace('0x', ''));
    // Each node keeps the signatures of another quorum.
    blocks.push({ block: { ...block, transactionsRoot, receiptsRoot, signatureList: null }, receipts, batch });
  }
  return {
    blocks,
    rows: await call(inventory, inventoryAbi.encodeFunctionData('list', ['north'])),
    names: await call(kCns, cnsAbi.encodeFunctionData('selectByName', ['Inventory'])),
  };
}

const fisco2Group = {
  async create() {
    run('chain new chain --nodes 4 --fisco2');
    await this.open();
    await withSender(async send => {
      const counter = counterContract();
      const { contractAddress: to } = await send({ data: counter.deployment(7) });
      await send({ to, data: counter.data('count', 'rye') });
      const { contractAddress: inventory } = await send({ data: `0x${readInventory('bin')}` });
      const change = (name, ...args) => ({ to: inventory, data: inventoryAbi.encodeFunctionData(name, args) });
      await send(change('add', 'north', 'rye', 5));
      await send(change('add', 'north', 'oats', -2));
      await send(change('addAndRevert', 'north', 'barley'), '0x16');
      const { blockNumber } = await send({ to: kCns, data: cnsAbi.encodeFunctionData('insert', ['Inventory', '1.0', inventory, '[]']) });
      write('stored.json', JSON.stringify({ last: Number(blockNumber), inventory }));
    });
    await waitForSync('chain');
  },
  async open() {
    run('chain start chain');
    await waitForSync('chain');
  },
  read: () => readGroup(kNative, JSON.parse(read('stored.json'))),
  close: () => run('chain stop chain'),
  // A node that has lost its disk executes the release's blocks again.
  async resume(expected) {
    const stored = JSON.parse(read('stored.json')), data = 'chain/node2/groups/1/data';
    run('chain stop chain/node2');
    rmSync(data, { recursive: true });
    renameSync(`${data}.initialised`, `${data}.lost`);
    await this.open();
    await withSender(send => send({ to: stored.inventory, data: inventoryAbi.encodeFunctionData('add', ['south', 'rye', 1]) }));
    await waitForSync('chain');
    assert.deepEqual([...differences(expected, await readGroup('http://127.0.0.1:20202', stored))], []);
    this.close();
  },
};

const kLargeCodeBytes = 30_000, kLimitsWeb3 = 'http://127.0.0.1:8555';

// Deploys more code than the default limit, with more declared gas than a transaction may use. Returns the code's size.
async function deployLargeContract() {
  const ask = (...request) => rpc(kLimitsWeb3, ...request), [owner] = accounts;
  const { contractAddress } = await ask('eth_sendRawTransactionSync', await owner.signTransaction({
    type: 0,
    chainId: await ask('eth_chainId'),
    nonce: Number(await ask('eth_getTransactionCount', owner.address, 'latest')),
    gasLimit: 2n ** 40n,
    data: ethers.concat(['0x61', ethers.toBeHex(kLargeCodeBytes, 2), '0x5ff3']), // PUSH2 size, PUSH0, RETURN
  }));
  return ethers.dataLength(await ask('eth_getCode', contractAddress, 'latest'));
}

const adjustedLimits = {
  async create() {
    run(`chain new limits --nodes 1 ${portOptions(10)}`);
    this.open();
    for (const setting of ['feature_adjustable_limits 1', 'code_size_limit 40000', `declared_gas_limit ${2n ** 41n}`])
      assert.equal(json(`proposal new limits setting ${setting} --accept irreversible`).status, 'passed');
    await this.resume();
  },
  open: () => run('chain start limits'),
  read: () => rpc(kLimitsWeb3, 'eth_getBlockByNumber', 'latest', true),
  close: () => run('chain stop limits'),
  resume: async () => assert.equal(await deployLargeContract(), kLargeCodeBytes),
};

export const parts = { fisco2Group, adjustedLimits };
