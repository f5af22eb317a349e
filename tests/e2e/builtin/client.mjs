// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls contracts in the same way on a node and on Hardhat Network.
import assert from 'node:assert/strict';
import { accounts, ethers, until } from '../harness/chain.mjs';
import { abiOf, hre } from './project.mjs';

export const sender = accounts[0].address;

export class Client {
  nonce = 0;

  constructor(request) {
    this.request = request;
  }

  async send(to, data) {
    const chainId = await this.request('eth_chainId');
    const gasPrice = await this.request('eth_gasPrice');
    const signed = await accounts[0].signTransaction({ type: 0, chainId, gasPrice, gasLimit: 16_000_000, nonce: this.nonce++, to, data });
    const hash = await this.request('eth_sendRawTransaction', signed);
    await until('a receipt', 30_000, () => this.request('eth_getTransactionReceipt', hash));
    const receipt = await this.request('eth_getTransactionReceipt', hash);
    assert.equal(receipt.status, '0x1');
    return receipt;
  }

  async deployProbe() {
    return (await this.send(null, hre.artifacts.readArtifactSync('Probe').bytecode)).contractAddress;
  }

  // Returns { values } or { reverted }. Encoding the values again detects missing results and types that are too narrow.
  async call(type, to, name, args) {
    const abi = abiOf(type);
    const fragment = abi.getFunction(name);
    let output;
    try {
      output = await this.request('eth_call', { from: sender, to, data: abi.encodeFunctionData(fragment, args) }, 'latest');
    } catch (error) {
      if (!ethers.isHexString(error.data, true)) throw error;
      return { reverted: error.data.startsWith('0x08c379a0') ? abi.parseError(error.data).args[0] : error.data };
    }
    const values = abi.decodeFunctionResult(fragment, output);
    assert.equal(abi.encodeFunctionResult(fragment, values), output, `the results of ${type}.${name}`);
    return { values: values.toArray(true) };
  }

  // Like call(), but also commits a successful write.
  async execute(type, to, name, args) {
    const abi = abiOf(type);
    const result = await this.call(type, to, name, args);
    if (result.values && !abi.getFunction(name).constant) await this.send(to, abi.encodeFunctionData(name, args));
    return result;
  }
}
