// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An application that sends batches of ERC-20 transfers to the Web3 ports, and keeps its own record of the balances.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { compileToken } from '../../../demo/token.mjs';
import { postJson, requestFor } from '../harness/access.mjs';
import { ethers, option, sleep } from '../harness/chain.mjs';
import { eventually } from '../operations/invariants.mjs';
import { Load } from '../operations/load.mjs';

const kHolderCount = 200;
const kInitialBalance = 1_000_000_000n;
const kBatchSize = option('batch', 20);
const kPollCount = 20;

// Returns the results in the order of the requests. A request that fails has the result undefined.
async function callAll(node, method, paramsList) {
  const requests = paramsList.map((params, id) => requestFor(method, params, id));
  const { json, text } = await postJson(node.web3Urls[0], requests, node.web3Options('payments'));
  assert(Array.isArray(json), `${method}: ${text}`);
  return json.sort((a, b) => a.id - b.id).map(response => response.result);
}

const fetchReceipts = (node, transactions) => callAll(node, 'eth_getTransactionReceipt', transactions.map(({ hash }) => [hash]));

async function sign(holder, fields) {
  const raw = await holder.wallet.signTransaction({ type: 2, chainId: 20200, nonce: holder.nonce++, maxFeePerGas: 0, maxPriorityFeePerGas: 0, ...fields });
  return { raw, hash: ethers.keccak256(raw) };
}

// The transactions may have been sent before, so only their receipts count.
async function commit(node, transactions) {
  await callAll(node, 'eth_sendRawTransaction', transactions.map(({ raw }) => [raw]));
  for (let poll = 0; poll < kPollCount; poll++) {
    await sleep(200);
    const receipts = await fetchReceipts(node, transactions);
    if (receipts.every(Boolean)) return receipts;
  }
  throw new Error(`${node.dir} returned no receipts`);
}

// Each item of `acknowledged` is a batch.
export class TokenLoad extends Load {
  pauseMs = 500;
  name = 'the token in group0';
  holders = Array.from({ length: kHolderCount }, (_, i) => ({ wallet: new ethers.Wallet(ethers.id(`holder ${i}`)), nonce: 0, balance: kInitialBalance }));
  #transferCount = 0;
  #pending;

  async deploy(nodes) {
    const { abi, bytecode } = compileToken();
    Object.assign(this, { nodes, abi: new ethers.Interface(abi) });
    const data = ethers.concat([bytecode, this.abi.encodeDeploy([this.holders.map(one => one.wallet.address), kInitialBalance])]);
    const transaction = await sign(this.holders.at(-1), { data, gasLimit: 20_000_000 });
    [{ contractAddress: this.address }] = await eventually('the token is not deployed', () => commit(nodes[0], [transaction]));
    return this;
  }

  #signTransfer() {
    const from = this.holders[this.#transferCount++ % kHolderCount];
    const to = this.holders[randomInt(kHolderCount)];
    const amount = BigInt(randomInt(1, 1000));
    from.balance -= amount;
    to.balance += amount;
    return sign(from, { to: this.address, data: this.abi.encodeFunctionData('transfer', [to.wallet.address, amount]), gasLimit: 100_000 });
  }

  // Sends the same batch again until it has all receipts.
  async send(node) {
    this.#pending ??= await Promise.all(Array.from({ length: kBatchSize }, () => this.#signTransfer()));
    const receipts = await commit(node, this.#pending);
    this.#pending = undefined;
    return receipts.map(({ transactionHash, blockHash }) => ({ hash: transactionHash, blockHash }));
  }

  async verify(node, batches) {
    for (const batch of batches)
      assert.deepEqual((await fetchReceipts(node, batch)).map(one => [one?.blockHash, one?.status]), batch.map(one => [one.blockHash, '0x1']));
  }

  // The load must be paused.
  async checkBalances() {
    this.acknowledged.push(await eventually('the last batch is not committed', () => this.send(this.nodes[0])));
    const calls = this.holders.map(({ wallet }) => [{ to: this.address, data: this.abi.encodeFunctionData('balanceOf', [wallet.address]) }, 'latest']);
    for (const node of this.nodes)
      await eventually(`${node.dir} has wrong balances`, async () =>
        assert.deepEqual((await callAll(node, 'eth_call', calls)).map(BigInt), this.holders.map(one => one.balance)));
  }
}
