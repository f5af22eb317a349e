// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The chain of features.mjs: one node with a console, a light client, some history, and a last block of 100 calls.
// Everything is `scale` times as large.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chain, ethers, freePorts, post, root, rpc, until } from '../tests/e2e/harness/chain.mjs';
import { threadCpuUs, total } from './figures.mjs';

const kWithinMs = 120_000;
// Loops as often as the first word of its input says, at 26 gas per round.
const kLoop = '5f355b600190038060025700';
// Passes its input and all its gas to the contract in slot 0, and fails if that does.
const kProxy = '365f5f375f5f365f5f5f545af1601157fe5b00';
// Increments the slot that the first word of its input names, and logs that word.
const kCounter = '5f35805460010181555f5fa100';

const initCode = (code, constructor = '') => {
  const byte = number => number.toString(16).padStart(2, '0');
  return `0x${constructor}60${byte(code.length / 2)}8060${byte(constructor.length / 2 + 9)}5f395ff3${code}`;
};
export const kSender = new ethers.Wallet(ethers.id('features'));
export const word = number => ethers.toBeHex(number, 32);

// The CPU time of the commands that have ended. The kernel reports hundredths of a second.
const commandsCpuMs = () => 10 * total(readFileSync('/proc/self/stat', 'utf8').match(/.*\) (.*)/)[1].split(' ').slice(13, 15), Number);

class Sender {
  nonce = 0;
  constructor(url) { this.url = url; }

  // Returns the hashes and the last receipt. The first nonce is sent last, so that all are in one block.
  async commit(transactions) {
    const signed = await Promise.all(transactions.map(fields => kSender.signTransaction(
      { type: 2, chainId: 20200, nonce: this.nonce++, gasLimit: 100_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0, ...fields })));
    const requests = signed.slice(1).map((raw, id) => ({ jsonrpc: '2.0', id, method: 'eth_sendRawTransaction', params: [raw] }));
    if (requests.length > 0) await post(this.url, JSON.stringify(requests));
    await rpc(this.url, 'eth_sendRawTransaction', signed[0]);
    const hashes = signed.map(raw => ethers.keccak256(raw));
    let receipt;
    await until('the transactions are committed', kWithinMs, async () => (receipt = await rpc(this.url, 'eth_getTransactionReceipt', hashes.at(-1))));
    assert.equal(receipt.status, '0x1');
    return { hashes, receipt };
  }

  async deploy(data) { return (await this.commit([{ data, gasLimit: 1_000_000 }])).receipt.contractAddress; }
}

async function fill(chain, scale) {
  const url = chain.web3(0), sender = new Sender(url);
  await chain.jsonLater('bench', 'erc20', '--rpc', url, '--txs', String(5000 * scale), '--batch', '10');
  const loop = await sender.deploy(initCode(kLoop));
  const proxy = await sender.deploy(initCode(kProxy, `73${loop.slice(2)}5f55`));
  const counter = await sender.deploy(initCode(kCounter));
  const module = join(chain.dir, 'counter.wasm');
  execFileSync('wat2wasm', [join(root, 'tests/e2e/wasm/stylus-counter.wat'), '-o', module]);
  const wasm = chain.json('contract', 'deploy', module, '--from', 'test0', '--rpc', url).contract;
  const { hashes, receipt } = await sender.commit(Array.from({ length: 100 * scale }, (_, i) => ({ to: counter, data: word(i) })));
  assert.equal(Number(receipt.transactionIndex), hashes.length - 1, 'the calls are not in one block');
  return { loop, proxy, counter, wasm, hashes, block: receipt.blockNumber };
}

export async function withFeatureChain(program, scale, body) {
  const chain = await Chain.make({ nodes: 1, program, args: ['--console', 'admin'] });
  let light;
  try {
    chain.start();
    const content = await fill(chain, scale), port = await freePorts(12_000, 1), lightUrl = `http://127.0.0.1:${port}`;
    const genesis = join(chain.dir, 'node0/groups/group0/genesis');
    light = spawn(program, ['light', 'run', '--genesis', genesis, '--port', String(port), '--rpc', chain.web3(0)], { stdio: 'ignore' });
    await until('the light client starts', kWithinMs, () => rpc(lightUrl, 'eth_blockNumber'));
    const pids = [...chain.pids(), light.pid];
    const cpuMs = () => commandsCpuMs() + total(pids, pid => total(Object.values(threadCpuUs(pid)), Number)) / 1000;
    await until('the node is idle', kWithinMs, async () => {
      const before = cpuMs();
      await new Promise(resolve => { setTimeout(resolve, 500); });
      return cpuMs() - before < 25;
    });
    return await body({ ...content, chain, scale, lightUrl, cpuMs, web3: (...request) => rpc(chain.web3(0), ...request) });
  } finally {
    if (light?.kill()) await once(light, 'exit');
    chain.end();
  }
}
