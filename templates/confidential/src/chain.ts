// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads contracts with ethers, sends transactions through signers, and connects the confidential client to both.
import { readFileSync } from 'node:fs';
import { Contract, ContractFactory, FunctionFragment, id, Interface, JsonRpcProvider, type JsonFragment } from 'ethers';
import type { Connection, SentTransaction } from '../lib/confidential/index.ts';
import { registerWithConsole } from './console.ts';
import { Signer, TransactionError } from './signer.ts';

interface Receipt {
  status: string;
  transactionHash: string;
  contractAddress: string | null;
  logs: SentTransaction['logs'];
}

const { HANSE_WEB3_URL: url } = process.env;
if (!url) throw new Error('Set HANSE_WEB3_URL and HANSE_PRIVATE_KEY, or use `npm start` for a temporary chain.');

// Without a cache, because the block number changes within milliseconds.
export const provider = new JsonRpcProvider(url, undefined, { staticNetwork: true, cacheTimeout: -1, batchMaxCount: 1 });
export const issuer = await Signer.open('data/signers/issuer');

function readArtifact(name: string): { abi: JsonFragment[]; bytecode: string } {
  return JSON.parse(readFileSync(`artifacts/${name}.json`, 'utf8'));
}

/** Returns the name of the custom error with which a call reverted, if that is why it failed. */
export function revertNameOf(error: unknown): string | undefined {
  const data = error instanceof TransactionError ? error.revertData : (error as { data?: unknown }).data;
  if (typeof data !== 'string' || data.length < 10) return undefined;
  const errors = ['Cash', 'Settlement'].flatMap(name => readArtifact(name).abi).filter(item => item.type === 'error');
  return new Interface(errors).getError(data.slice(0, 10))?.name;
}

/** Waits for the transaction's block, which is final. Throws if the transaction reverted. */
export function send(signer: Signer, contract: Contract, method: string, ...args: unknown[]): Promise<Receipt> {
  return signer.send({ to: contract.target as string, data: contract.interface.encodeFunctionData(method, args) });
}

export async function deploy(name: string, ...args: unknown[]): Promise<Contract> {
  const { abi, bytecode } = readArtifact(name);
  const { data } = await new ContractFactory(abi, bytecode).getDeployTransaction(...args);
  const address = (await issuer.send<Receipt>({ data })).contractAddress!.toLowerCase();
  await registerWithConsole(name, address, abi);
  return new Contract(address, abi, provider);
}

/** Without a signer, the connection can only read. */
export function connect(token: string, signer?: Signer): Connection {
  const coder = new Interface([]);
  return {
    token,
    topicOf: id,
    request: (method, params) => provider.send(method, params),
    async call(signature, values, block) {
      const fragment = FunctionFragment.from(signature);
      const data = coder.encodeFunctionData(fragment, values);
      return coder.decodeFunctionResult(fragment, await provider.send('eth_call', [{ to: token, data }, block]));
    },
    async send(signature, values) {
      if (!signer) throw new Error('This connection has no signer.');
      const data = coder.encodeFunctionData(FunctionFragment.from(signature), values);
      const { transactionHash: hash, logs } = await signer.send<Receipt>({ to: token, data });
      return { hash, logs };
    },
  };
}
