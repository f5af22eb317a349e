// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { setTimeout as sleep } from 'node:timers/promises';
import { createWalletClient, http, publicActions, toHex, TransactionReceiptNotFoundError } from 'viem';
import { abi } from './abi.mjs';

/** @typedef {import('viem').Hex} Hex */

const kReceiptTimeoutMs = 60_000;
const kReceiptPollMs = 50;

/** A connection to one group's Web3 port. Each transaction is awaited, and throws if it fails. */
export class Group {
  /**
   * @param {string} url
   * @param {import('viem').LocalAccount} account
   * @param {() => string} [readToken] Returns the current API key or JWT.
   */
  constructor(url, account, readToken) {
    const transport = http(url, {
      onFetchRequest: (_request, init) =>
        readToken ? { ...init, headers: { ...init.headers, authorization: `Bearer ${readToken()}` } } : undefined,
    });
    // With CCIP Read, a seller's token could revert with a URL for the relayer to fetch.
    this.client = createWalletClient({ account, transport, ccipRead: false }).extend(publicActions);
  }

  /**
   * @param {Hex} address
   * @param {string} functionName
   * @param {unknown[]} args
   * @returns {Promise<any>}
   */
  read(address, functionName, args = []) {
    return this.client.readContract({ address, abi, functionName, args });
  }

  /**
   * Sends a transaction, unless a simulation shows that it would revert.
   * @param {Hex} address
   * @param {string} functionName
   * @param {unknown[]} args
   * @param {bigint} [gas] The gas limit. It is estimated by default.
   */
  async send(address, functionName, args, gas) {
    const call = { address, abi, functionName, args, gas };
    await this.client.simulateContract(call);
    await this.waitForReceipt(await this.client.writeContract({ ...call, chain: null }));
  }

  /**
   * @param {{abi: import('viem').Abi, bytecode: Hex}} artifact
   * @param {unknown[]} args
   * @returns {Promise<Hex>} The contract's address.
   */
  async deploy(artifact, args) {
    const hash = await this.client.deployContract({ abi: artifact.abi, bytecode: artifact.bytecode, args, chain: null });
    const receipt = await this.waitForReceipt(hash);
    return /** @type {Hex} */ (receipt.contractAddress);
  }

  /** Sends an empty transaction, because an idle group produces no blocks. */
  async produceBlock() {
    await this.waitForReceipt(await this.client.sendTransaction({ to: this.client.account.address, chain: null }));
  }

  /**
   * @param {object} subject
   * @param {bigint} firstEpoch The first epoch whose last header the proof includes.
   * @param {Hex | 'latest'} block
   * @returns {Promise<any>} A proof file.
   */
  getProof(subject, firstEpoch, block = 'latest') {
    const request = { method: 'hanse_getProof', params: [subject, block, toHex(firstEpoch)] };
    return this.client.request(/** @type {any} */ (request));
  }

  /** @param {Hex} hash */
  async waitForReceipt(hash) {
    const deadline = performance.now() + kReceiptTimeoutMs;
    while (performance.now() < deadline) {
      const receipt = await this.client.getTransactionReceipt({ hash }).catch(error => {
        if (!(error instanceof TransactionReceiptNotFoundError)) throw error;
      });
      if (!receipt) await sleep(kReceiptPollMs);
      else if (receipt.status === 'success') return receipt;
      else throw new Error(`transaction ${hash} reverted`);
    }
    throw new Error(`transaction ${hash} has no receipt after ${kReceiptTimeoutMs / 1000} seconds`);
  }
}
