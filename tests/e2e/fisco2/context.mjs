// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the stages of fisco2.mjs share.
import { join } from 'node:path';
import { compiled } from '../../conformance/ethereum/web3/contracts.mjs';
import { compiledForSm, sm3 } from '../../conformance/fisco/sm-contracts.mjs';
import { Driver } from '../../conformance/fisco2/clients.mjs';
import { ethers, root, until } from '../harness/chain.mjs';

export const peerOf = (chain, i) => `127.0.0.1:${chain.ports.rpc + i}`;
export const sdkDirectory = chain => join(chain.dir, 'sdk');

export async function startChain(chain) {
  chain.start();
  await until('all nodes are connected', 30_000, () => chain.status().every(node => node.peers === chain.count - 1));
}

// Returns the encodings for tests/conformance/fisco/contracts/Counter.sol.
export function counterContract(isSm = false) {
  const { abi, bytecode } = (isSm ? compiledForSm : compiled)(['Counter.sol'], join(root, 'tests/conformance/fisco/contracts')).contracts.Counter;
  const coder = new ethers.Interface(abi);
  const hash = isSm ? sm3 : ethers.id;
  return {
    deployment: first => ethers.concat([bytecode, coder.encodeDeploy([first])]),
    data: (name, ...args) => hash(coder.getFunction(name).format()).slice(0, 10) + coder.encodeFunctionData(name, args).slice(10),
    topic: hash(coder.getEvent('Counted').format()),
  };
}

// Returns the first string of ABI-encoded data.
export const decodeText = data => ethers.AbiCoder.defaultAbiCoder().decode(['string'], data)[0];

// Runs `body` with a started client program. Prints the end of the SDK's log if `body` fails.
export async function withDriver(chain, command, body) {
  const driver = new Driver(command, join(chain.dir, '../client'));
  try {
    return await body(driver);
  } catch (error) {
    console.log(`--- the SDK's log\n${driver.log().split('\n').filter(line => !line.includes('callback is null')).slice(-15).join('\n')}`);
    throw error;
  } finally {
    driver.stop();
  }
}
