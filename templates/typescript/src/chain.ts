// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the chain with viem, and sends this service's transactions through the signer.
import { randomUUID } from 'node:crypto';
import { ContractFunctionRevertedError, createClient, encodeDeployData, encodeFunctionData } from 'viem';
import { formatTransactionReceipt, getAddress, http, publicActions } from 'viem';
import type { Abi, Address, ContractConstructorArgs, ContractFunctionArgs, ContractFunctionName, Hex } from 'viem';
import type { RpcTransactionReceipt, TransactionReceipt } from 'viem';
import { contracts } from '../generated/contracts.ts';
import { registerWithConsole } from './console.ts';
import { Signer, TransactionError, type SendOptions } from './signer.ts';

if (process.env.HANSE_SUITE === 'sm') throw new Error('viem does not support SM groups; use the java template');

const signer = await Signer.open('data/signer');

/** Only reads. viem would repeat a failed send without an idempotency key, so use `transact` and `deploy`. */
export const client = createClient({
  account: signer.address,
  transport: http(signer.url, { methods: { exclude: ['eth_sendTransaction', 'wallet_sendTransaction'] } }),
  ccipRead: false, // Otherwise any contract could make this service request a URL of its choice.
}).extend(publicActions);

export class MissingLibrary extends Error {}

export interface Deployable<A extends Abi = Abi> {
  name: string;
  abi: A;
  bytecode: Hex;
  /** The byte offsets at which the bytecode needs a library's address, by file and library. */
  linkReferences: Record<string, Record<string, readonly { start: number }[]>>;
}

/** `value` is the amount to send, in wei. */
type Options = SendOptions & { value?: bigint };
type Writing = 'nonpayable' | 'payable';

export function describeRevert({ reason, data }: ContractFunctionRevertedError): string {
  return reason ?? (data ? `${data.errorName}(${data.args?.join(', ') ?? ''})` : 'the contract reverted');
}

async function send(abi: Abi, to: Address | undefined, data: Hex, options: Options): Promise<TransactionReceipt> {
  try {
    return formatTransactionReceipt(await signer.send<RpcTransactionReceipt>({ to, data, value: options.value }, options));
  } catch (error) {
    if (error instanceof TransactionError && error.revertData) {
      error.message = describeRevert(new ContractFunctionRevertedError({ abi, data: error.revertData, functionName: '' }));
    }
    throw error;
  }
}

/** Calls a function in a transaction, at most once per `options.key`, and waits until it is final. Throws if it reverts. */
export async function transact<const A extends Abi, Name extends ContractFunctionName<A, Writing>>(
  { abi, address }: { abi: A; address: Address },
  functionName: Name,
  args: ContractFunctionArgs<A, Writing, Name>,
  options: Options = {},
): Promise<TransactionReceipt> {
  const data = encodeFunctionData<Abi, string>({ abi, functionName, args: args as unknown[] });
  return send(abi, address, data, options);
}

/**
 * Deploys the contract's libraries, and writes their addresses into `code`. Each library is a step of `key`, so a
 * repeated deployment gets the same addresses and thus the same code, even after a restart.
 */
async function link({ name, linkReferences }: Deployable, code: string, key: string): Promise<Hex> {
  for (const [file, libraries] of Object.entries(linkReferences)) {
    for (const [library, places] of Object.entries(libraries)) {
      const artifact = Object.values<Deployable & { sourceName: string }>(contracts).find(one => one.name === library && one.sourceName === file);
      if (!artifact) throw new MissingLibrary(`${name} needs the library ${library}; add ${file} to the paths of \`hanse contract compile\``);
      const address = await deploy(artifact, [], { key, step: library });
      for (const { start } of places) code = code.slice(0, 2 + 2 * start) + address.slice(2) + code.slice(42 + 2 * start);
    }
  }
  return code as Hex;
}

/** Deploys a contract with its libraries, registers it with the console, and returns the receipt. */
export async function deployForReceipt(contract: Deployable, args?: readonly unknown[], options: Options = {}): Promise<TransactionReceipt> {
  const { name, abi, bytecode } = contract;
  const key = options.key ?? randomUUID();
  const data = await link(contract, encodeDeployData({ abi, bytecode, args }), key);
  const receipt = await send(abi, undefined, data, { ...options, key });
  await registerWithConsole(name, receipt.contractAddress!, abi);
  return receipt;
}

/** Deploys a contract from generated/contracts.ts, at most once per `options.key`, and returns its address. */
export async function deploy<const A extends Abi>(contract: Deployable<A>, args?: ContractConstructorArgs<A>, options?: Options): Promise<Address> {
  return getAddress((await deployForReceipt(contract, args as unknown[], options)).contractAddress!);
}
