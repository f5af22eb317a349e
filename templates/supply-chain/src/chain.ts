// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys the contracts and signs for the three parties. In production, each party signs with its own service.
import { readFileSync } from 'node:fs';
import { createWalletClient, http, parseEther, parseEventLogs, publicActions } from 'viem';
import type { Abi, Address, Hex, TransactionReceipt } from 'viem';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { registerWithConsole } from './console.ts';

export const parties = ['supplier', 'buyer', 'bank'] as const;
export const contractNames = ['Deposit', 'Invoices', 'Market'] as const;
export type Party = (typeof parties)[number];
export type ContractName = (typeof contractNames)[number];

function readArtifact(name: ContractName): { abi: Abi; bytecode: Hex } {
  return JSON.parse(readFileSync(`artifacts/${name}.json`, 'utf8'));
}

export class Chain {
  /** The addresses of the parties and contracts, in lower case like those in the export. */
  readonly addresses = {} as Record<Party | ContractName, Address>;
  private readonly artifacts = { Deposit: readArtifact('Deposit'), Invoices: readArtifact('Invoices'), Market: readArtifact('Market') };
  private readonly accounts;
  private readonly client;

  private constructor(readonly url: string, bankKey: Hex) {
    this.client = createWalletClient({ transport: http(url), pollingInterval: 50 }).extend(publicActions);
    this.accounts = {
      supplier: privateKeyToAccount(generatePrivateKey()),
      buyer: privateKeyToAccount(generatePrivateKey()),
      bank: privateKeyToAccount(bankKey),
    };
    for (const party of parties) {
      this.addresses[party] = this.accounts[party].address.toLowerCase() as Address;
    }
  }

  /** Deploys new contracts as the bank, and creates a supplier and a buyer with coins for gas. */
  static async deploy(url: string, bankKey: Hex): Promise<Chain> {
    const chain = new Chain(url, bankKey);
    for (const party of parties) await registerWithConsole(party, chain.addresses[party]);
    await chain.deployContract('Deposit', []);
    await chain.deployContract('Invoices', [chain.addresses.Deposit]);
    await chain.deployContract('Market', []);
    for (const to of [chain.addresses.supplier, chain.addresses.buyer]) {
      await chain.confirm(await chain.client.sendTransaction({ account: chain.accounts.bank, chain: null, to, value: parseEther('10') }));
    }
    return chain;
  }

  /** Sends a transaction and waits until it is final. Throws if the contract rejects it. */
  async send(party: Party, name: ContractName, functionName: string, args: unknown[]): Promise<TransactionReceipt> {
    return this.confirm(await this.client.writeContract({ ...this.contract(name), functionName, args, account: this.accounts[party], chain: null }));
  }

  async read<T>(name: ContractName, functionName: string, args: unknown[]): Promise<T> {
    return await this.client.readContract({ ...this.contract(name), functionName, args }) as T;
  }

  /** Returns the arguments of the receipt's first event with this name. */
  event<T>(receipt: TransactionReceipt, name: ContractName, eventName: string): T {
    return parseEventLogs({ abi: this.artifacts[name].abi, logs: receipt.logs, eventName })[0].args as T;
  }

  /** Returns a block's number and its time in Unix seconds. The default is the latest block. */
  block(blockNumber?: bigint): Promise<{ number: bigint; timestamp: bigint }> {
    return this.client.getBlock({ blockNumber });
  }

  /** Returns the time in Unix seconds. An idle chain's last block is old, and a development chain can run ahead. */
  async now(): Promise<number> {
    const { timestamp } = await this.block();
    return Math.max(Number(timestamp), Math.floor(Date.now() / 1000));
  }

  // The contracts call one another, so a call can fail with an error from any of them.
  private contract(name: ContractName): { address: Address; abi: Abi } {
    const errors = Object.values(this.artifacts).flatMap(({ abi }) => abi.filter(item => item.type === 'error'));
    return { address: this.addresses[name], abi: [...this.artifacts[name].abi, ...errors] };
  }

  private async deployContract(name: ContractName, args: unknown[]): Promise<void> {
    const { abi, bytecode } = this.artifacts[name];
    const receipt = await this.confirm(await this.client.deployContract({ abi, bytecode, args, account: this.accounts.bank, chain: null }));
    this.addresses[name] = receipt.contractAddress!.toLowerCase() as Address;
    await registerWithConsole(name, this.addresses[name], abi);
  }

  private async confirm(hash: Hex): Promise<TransactionReceipt> {
    const receipt = await this.client.waitForTransactionReceipt({ hash });
    if (receipt.status !== 'success') throw new Error(`Transaction ${hash} reverted.`);
    return receipt;
  }
}
