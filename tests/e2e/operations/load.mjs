// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients that keep sending to random nodes and remember every transaction that was acknowledged.
import { execFile } from 'node:child_process';
import { randomBytes, randomInt, randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { assert, ethers, hanse } from '../harness/chain.mjs';
import { Loop } from '../harness/load.mjs';
import { signNative } from '../history/native.mjs';
import { calldata, counters } from '../wasm/counters.mjs';

export const kTokenHolder = `0x${'cd'.repeat(20)}`;
// Creation code that emits Transfer(0, kTokenHolder, 1).
const kMint = `0x60015f5273${kTokenHolder.slice(2)}5f7f${ethers.id('Transfer(address,address,uint256)').slice(2)}60205fa3`;

export class Load extends Loop {
  acknowledged = [];
  lastError = 'none';

  async step() {
    try {
      this.acknowledged.push(await this.send(this.nodes[randomInt(this.nodes.length)]));
    } catch (error) {
      this.lastError = error.message;
    }
  }
}

export class GroupLoad extends Load {
  pauseMs = 300;
  usesWasm = true;
  #key = new ethers.SigningKey(randomBytes(32));
  #counterAddresses = [];
  #chainId;

  constructor(group) {
    super();
    Object.assign(this, { group, name: `group ${group.id}` });
  }
  get nodes() { return this.group.nodes; }
  // Cycles through a Stylus counter, a Liquid counter, an empty account and a new token. Each counter is deployed on its first turn.
  #payload(turn) {
    if (turn > counters.length) return { to: '', input: kMint };
    if (!counters[turn]) return { to: `0x${'ab'.repeat(20)}`, input: '0x' };
    const to = this.#counterAddresses[turn] ?? '';
    return { to, input: to ? calldata('add', 1) : counters[turn].deployment(0) };
  }
  async send(node) {
    const count = this.acknowledged.length;
    const turn = this.usesWasm ? count % (counters.length + 2) : counters.length + count % 2;
    const blockLimit = await node.call('getBlockNumber', this.group) + 500;
    const chain = this.#chainId ??= (await node.call('getGroupInfo', this.group)).chainID;
    const { hash, encoded } = signNative(this.#key, { blockLimit, chain, group: this.group.id, nonce: randomUUID(), ...this.#payload(turn) });
    const { blockNumber, status, contractAddress, output } = await node.call('sendTransaction', this.group, encoded, false);
    assert(blockNumber > 0, `${hash} is in no block`);
    if (counters[turn]) {
      assert(status === 0, `${hash} failed with status ${status}`);
      this.#counterAddresses[turn] ??= contractAddress;
    }
    return { hash, blockNumber, output, token: turn > counters.length && contractAddress };
  }
  async verify(node, transactions) {
    const height = await node.call('getBlockNumber', this.group), needed = transactions.at(-1).blockNumber;
    assert(height >= needed, `the node has only reached block ${height} of ${needed}`);
    for (const { hash, blockNumber, output } of transactions) {
      const receipt = await node.call('getTransactionReceipt', this.group, hash, false);
      assert(receipt?.blockNumber === blockNumber, `${hash} was acknowledged in block ${blockNumber}, and is in ${receipt?.blockNumber ?? 'none'}`);
      assert(receipt.output === output, `${hash} returned ${output}, but its receipt now has ${receipt.output}`);
    }
  }
}

export class ChannelLoad extends Load {
  pauseMs = 750;
  name = 'channel mychannel';

  constructor(nodes) {
    super();
    this.nodes = nodes;
  }
  #chaincode(node, verb, ...args) {
    const [program, ...prefix] = node.owner.command ?? [hanse];
    return promisify(execFile)(program, [...prefix, 'chaincode', verb, 'basic', ...args, '--dir', node.dir], { timeout: 10_000, maxBuffer: 1 << 26 });
  }
  async send(node) {
    const asset = randomUUID();
    await this.#chaincode(node, 'invoke', 'CreateAsset', asset, 'red', '1', 'Riga', '1');
    return asset;
  }
  async verify(node, assets) {
    const { stdout } = await this.#chaincode(node, 'query', 'GetAllAssets');
    for (const asset of assets) assert(stdout.includes(asset), `the asset ${asset} is missing`);
  }
}
