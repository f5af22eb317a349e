// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A contract for a development chain. Its method emit(to, amount, count) logs `count` ERC-20 transfers.
import { accounts, assert, ethers, rpc } from '../harness/chain.mjs';

const kSignatures = ['event Transfer(address indexed from, address indexed to, uint256 amount)', 'function emit(address to, uint256 amount, uint256 count)'];
export const emitterAbi = new ethers.Interface(kSignatures);
const runtime = ethers.concat([
  '0x602435600052', // memory[0] = amount
  '0x6044355b', // push count; the loop starts at offset 9
  '0x600435337f', emitterAbi.getEvent('Transfer').topicHash, '0x60206000a3', // log3(memory, topic, caller, to)
  '0x6001900380600957', // repeat while --count > 0
]);
export const emitterCode = ethers.concat(['0x60', ethers.toBeHex(ethers.dataLength(runtime)), '0x8060093d393df3', runtime]);

async function send(url, fields) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', accounts[0].address, 'latest'));
  const signed = await accounts[0].signTransaction({ type: 2, chainId: 20200, nonce, gasLimit: 15_000_000, ...fields });
  const receipt = await rpc(url, 'eth_sendRawTransactionSync', signed);
  assert(receipt.status === '0x1', `${receipt.transactionHash} failed`);
  return receipt;
}

export async function deployEmitter(url) {
  const address = (await send(url, { data: emitterCode })).contractAddress;
  const emit = (amount, count = 1) => send(url, { to: address, data: emitterAbi.encodeFunctionData('emit', [accounts[1].address, amount, count]) });
  return { address, emit, mapping: ['[contract.token]', `signatures = ${kSignatures.join('; ')}`, `address = ${address}`] };
}
