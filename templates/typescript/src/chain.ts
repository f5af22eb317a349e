// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The connection to a node, and the account that signs this service's transactions.
import { createPrivateKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createPublicClient, createWalletClient, defineChain, getAddress, http, publicActions } from 'viem';
import type { Abi, Address, ContractConstructorArgs, Hash, Hex, TransactionReceipt } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { contracts } from '../generated/contracts.ts';
import { registerWithConsole } from './console.ts';

const { HANSE_WEB3_URL, HANSE_RPC_TOKEN, HANSE_PRIVATE_KEY, HANSE_PRIVATE_KEY_FILE, HANSE_SUITE } = process.env;

function readPrivateKey(): Hex {
  const text = HANSE_PRIVATE_KEY_FILE ? readFileSync(HANSE_PRIVATE_KEY_FILE, 'utf8') : HANSE_PRIVATE_KEY;
  if (text?.includes('-----BEGIN')) {
    const { crv, d } = createPrivateKey(text).export({ format: 'jwk' });
    if (crv === 'secp256k1' && d) return `0x${Buffer.from(d, 'base64url').toString('hex')}`;
  }
  const digits = text?.trim().match(/^(?:0x)?([0-9a-f]{64})$/i)?.[1];
  if (!digits) throw new Error('HANSE_PRIVATE_KEY_FILE must name a UTF-8 file with a secp256k1 key in PEM or hex format');
  return `0x${digits}`;
}

if (HANSE_SUITE === 'sm') throw new Error('viem cannot sign for an SM group; use the java template');
if (!HANSE_WEB3_URL) throw new Error('set HANSE_WEB3_URL, or use `npm run dev` to start a development chain');

const headers: Record<string, string> = HANSE_RPC_TOKEN ? { Authorization: `Bearer ${HANSE_RPC_TOKEN}` } : {};
const transport = http(HANSE_WEB3_URL, { fetchOptions: { headers } });
const chain = defineChain({
  id: await createPublicClient({ transport }).getChainId(),
  name: 'Hanse',
  nativeCurrency: { name: 'Coin', symbol: 'COIN', decimals: 18 },
  rpcUrls: { default: { http: [HANSE_WEB3_URL] } },
});

export const client = createWalletClient({
  account: privateKeyToAccount(readPrivateKey()),
  chain,
  transport,
  pollingInterval: 100,
  ccipRead: false, // Otherwise any contract could make this service request a URL of its choice.
}).extend(publicActions);

export class RevertedInBlock extends Error {}
export class MissingLibrary extends Error {}

export interface Deployable<A extends Abi = Abi> {
  name: string;
  abi: A;
  bytecode: Hex;
  /** The byte offsets at which the bytecode needs a library's address, by file and library. */
  linkReferences: Record<string, Record<string, readonly { start: number }[]>>;
}

let lastSubmission: Promise<unknown> = Promise.resolve();

/** Submits a transaction and waits for its block, which is final. Submissions are queued, so nonces never collide. */
export async function transact(submit: () => Promise<Hash>): Promise<TransactionReceipt> {
  const submission = lastSubmission.then(submit, submit);
  lastSubmission = submission;
  const receipt = await client.waitForTransactionReceipt({ hash: await submission, checkReplacement: false });
  if (receipt.status === 'reverted') throw new RevertedInBlock(`transaction ${receipt.transactionHash} reverted`);
  return receipt;
}

const libraryAddresses = new Map<string, Address>();

/** Returns the bytecode with the addresses of its libraries, which it deploys when they are first needed. */
async function link({ name, bytecode, linkReferences }: Deployable): Promise<Hex> {
  let code: string = bytecode;
  for (const [file, libraries] of Object.entries(linkReferences)) {
    for (const [library, places] of Object.entries(libraries)) {
      const artifact = Object.values<Deployable & { sourceName: string }>(contracts).find(one => one.name === library && one.sourceName === file);
      if (!artifact) throw new MissingLibrary(`${name} needs the library ${library}; add ${file} to the paths of \`hanse contract compile\``);
      const address = libraryAddresses.get(library) ?? (await deploy(artifact));
      libraryAddresses.set(library, address);
      for (const { start } of places) code = code.slice(0, 2 + 2 * start) + address.slice(2) + code.slice(42 + 2 * start);
    }
  }
  return code as Hex;
}

/** Deploys a contract with its libraries, registers it with the console, and returns the receipt. */
export async function deployForReceipt(contract: Deployable, args?: readonly unknown[], value?: bigint): Promise<TransactionReceipt> {
  const bytecode = await link(contract);
  const receipt = await transact(() => client.deployContract({ abi: contract.abi, bytecode, args, value }));
  await registerWithConsole(contract.name, receipt.contractAddress!, contract.abi);
  return receipt;
}

/** Deploys a contract from generated/contracts.ts and returns its address. */
export async function deploy<const A extends Abi>(contract: Deployable<A>, args?: ContractConstructorArgs<A>): Promise<Address> {
  return getAddress((await deployForReceipt(contract, args as unknown[])).contractAddress!);
}
