// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compiles Mapped.sol, and sends transactions to its contracts on a development chain.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { accounts, assert, post, root, rpc, until } from '../harness/chain.mjs';
import { runSolc } from '../harness/solc.mjs';
import { requirePackages } from '../harness/npm.mjs';

const packages = join(root, 'tests/conformance/ethereum/web3');
requirePackages(packages);
export const viem = createRequire(join(packages, 'package.json'))('viem');
export const sender = accounts[0].address.toLowerCase();

function compile() {
  const input = {
    language: 'Solidity',
    sources: { 'Mapped.sol': { content: readFileSync(new URL('Mapped.sol', import.meta.url), 'utf8') } },
    settings: { outputSelection: { 'Mapped.sol': { '*': ['abi', 'evm.bytecode.object'] } } },
  };
  const readImport = path => ({ contents: readFileSync(join(root, 'demo/node_modules', path), 'utf8') });
  const { contracts, errors = [] } = runSolc(input, readImport);
  for (const error of errors) assert(error.severity !== 'error', error.formattedMessage);
  return contracts['Mapped.sol'];
}

export const artifacts = compile();

// Resolves to the receipt, whether the transaction succeeds or not.
export async function send(url, to, data) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', sender, 'latest'));
  const chainId = await rpc(url, 'eth_chainId');
  const signed = await accounts[0].signTransaction({ to, data, nonce, chainId, gasLimit: 200_000_000, type: 0 });
  // The development chain may report a revert as an error, but still includes the transaction.
  const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_sendRawTransaction', params: [signed] });
  const { error } = JSON.parse((await post(url, request, 60_000)).text);
  assert(!error || error.message.includes('revert'), JSON.stringify(error));
  const hash = viem.keccak256(signed);
  /** @type {any} */
  let receipt;
  await until('a receipt arrives', 60_000, async () => receipt = await rpc(url, 'eth_getTransactionReceipt', hash));
  return receipt;
}

export function contractAt(url, name, address) {
  const { abi } = artifacts[name];
  const call = (functionName, ...args) => send(url, address, viem.encodeFunctionData({ abi, functionName, args }));
  return { address, call };
}

export async function deploy(url, name, ...args) {
  const { abi, evm } = artifacts[name];
  const receipt = await send(url, null, viem.encodeDeployData({ abi, bytecode: `0x${evm.bytecode.object}`, args }));
  assert(receipt.status === '0x1', `${name} was not deployed`);
  return contractAt(url, name, receipt.contractAddress);
}

// Resolves to a table's rows in the order of the chain.
export async function orderedRows(exported, table) {
  const columns = ['block_number', 'transaction_index', 'log_index', 'batch_index'];
  const position = (row, column) => Number(row[`_${column}`] ?? row[column] ?? 0);
  const compare = (a, b) => columns.map(column => position(a, column) - position(b, column)).find(Boolean) ?? 0;
  return (await exported.rows(table)).sort(compare);
}
