// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys the contracts, and sends each party's transactions through its own signer.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BaseError, ContractFunctionRevertedError, createPublicClient, encodeDeployData, encodeFunctionData } from 'viem';
import { formatTransactionReceipt, http, parseEther, parseEventLogs } from 'viem';
import type { Abi, Address, Hex, RpcTransactionReceipt, TransactionReceipt } from 'viem';
import { generatePrivateKey } from 'viem/accounts';
import { registerWithConsole } from './console.ts';
import { Signer, TransactionError, type SendOptions } from './signer.ts';

export const parties = ['supplier', 'buyer', 'bank'] as const;
export const contractNames = ['Deposit', 'Invoices', 'Market'] as const;
export type Party = (typeof parties)[number];
export type ContractName = (typeof contractNames)[number];

function readArtifact(name: ContractName): { abi: Abi; bytecode: Hex } {
  return JSON.parse(readFileSync(`artifacts/${name}.json`, 'utf8'));
}

const artifacts = { Deposit: readArtifact('Deposit'), Invoices: readArtifact('Invoices'), Market: readArtifact('Market') };
// The contracts call one another, so a call can fail with an error from any of them.
const errors = Object.values(artifacts).flatMap(({ abi }) => abi.filter(item => item.type === 'error'));

/** Returns the name of the custom error with which a transaction or a read reverted, if that is why it failed. */
export function revertNameOf(error: unknown): string | undefined {
  if (error instanceof TransactionError) {
    return new ContractFunctionRevertedError({ abi: errors, data: error.revertData, functionName: '' }).data?.errorName;
  }
  const revert = error instanceof BaseError && error.walk(cause => cause instanceof ContractFunctionRevertedError);
  return revert instanceof ContractFunctionRevertedError ? revert.data?.errorName : undefined;
}

export class Chain {
  /** The addresses of the parties and contracts, in lower case like those in the export. */
  readonly addresses = {} as Record<Party | ContractName, Address>;
  private readonly client;
  readonly url: string;
  private readonly signers: Record<Party, Signer>;

  private constructor(url: string, signers: Record<Party, Signer>) {
    this.url = url;
    this.signers = signers;
    this.client = createPublicClient({ transport: http(url) });
    for (const party of parties) {
      this.addresses[party] = signers[party].address.toLowerCase() as Address;
    }
  }

  /** Deploys new contracts as the bank, and creates a supplier and a buyer with coins for gas. */
  static async deploy(url: string, directory: string): Promise<Chain> {
    const [supplier, buyer, bank] = await Promise.all([
      Signer.open(join(directory, 'supplier'), generatePrivateKey()),
      Signer.open(join(directory, 'buyer'), generatePrivateKey()),
      Signer.open(join(directory, 'bank')),
    ]);
    const chain = new Chain(url, { supplier, buyer, bank });
    for (const party of parties) await registerWithConsole(party, chain.addresses[party]);
    await chain.deployContract('Deposit', []);
    await chain.deployContract('Invoices', [chain.addresses.Deposit]);
    await chain.deployContract('Market', []);
    for (const { address } of [supplier, buyer]) await bank.send({ to: address, value: parseEther('10') });
    return chain;
  }

  /** Sends a transaction, at most once per `options.key`, and waits until it is final. Throws if the contract rejects it. */
  async send(party: Party, name: ContractName, functionName: string, args: unknown[], options?: SendOptions): Promise<TransactionReceipt> {
    const data = encodeFunctionData({ abi: artifacts[name].abi, functionName, args });
    return formatTransactionReceipt(await this.signers[party].send<RpcTransactionReceipt>({ to: this.addresses[name], data }, options));
  }

  async read<T>(name: ContractName, functionName: string, args: unknown[]): Promise<T> {
    const abi = [...artifacts[name].abi, ...errors];
    return await this.client.readContract({ address: this.addresses[name], abi, functionName, args }) as T;
  }

  /** Returns the arguments of the receipt's first event with this name. */
  event<T>(receipt: TransactionReceipt, name: ContractName, eventName: string): T {
    return parseEventLogs({ abi: artifacts[name].abi, logs: receipt.logs, eventName })[0].args as T;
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

  private async deployContract(name: ContractName, args: unknown[]): Promise<void> {
    const { abi, bytecode } = artifacts[name];
    const receipt = await this.signers.bank.send<RpcTransactionReceipt>({ data: encodeDeployData({ abi, bytecode, args }) });
    this.addresses[name] = receipt.contractAddress!.toLowerCase() as Address;
    await registerWithConsole(name, this.addresses[name], abi);
  }
}
