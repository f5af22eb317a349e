// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A stored chain goes on: a transfer, and calls of a contract that counts, on both ports of a node.
import { accounts, assert, ethers, rpc, transfer } from '../e2e/harness/chain.mjs';
import { counterOf, initCode, tagged } from '../e2e/history/counter.mjs';
import { signNative } from '../e2e/history/native.mjs';

const [sender] = accounts, maker = new ethers.Wallet(ethers.id('after a release')), counter = counterOf(maker.address);
const order = { type: 2, chainId: 20200, gasLimit: 500_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 };

export async function goOn(chain, node = 0) {
  const web3 = chain.web3(node), native = chain.native(node), tag = Date.now();
  const nonceOf = async account => Number(await rpc(web3, 'eth_getTransactionCount', account.address, 'latest'));
  const send = async raw => assert((await rpc(web3, 'eth_sendRawTransactionSync', raw, '0x7530')).status === '0x1', 'a transaction failed');
  const count = async () => BigInt((await rpc(web3, 'eth_call', { to: counter }, 'latest')).slice(0, 66));

  await send(await transfer(sender, await nonceOf(sender), accounts[9].address));
  if (await rpc(web3, 'eth_getCode', counter, 'latest') === '0x') await send(await maker.signTransaction({ ...order, nonce: await nonceOf(maker), data: initCode }));
  const before = await count();
  await send(await sender.signTransaction({ ...order, nonce: await nonceOf(sender), to: counter, data: tagged(tag) }));
  const blockLimit = await rpc(native, 'getBlockNumber', 'group0', '') + 100, call = { blockLimit, nonce: `after ${tag}`, to: counter.toLowerCase(), input: tagged(tag + 1) };
  const receipt = await rpc(native, 'sendTransaction', 'group0', '', signNative(new ethers.SigningKey(sender.privateKey), call).encoded, false);
  assert(receipt.status === 0 && await count() === before + 2n, `a call on each port: ${JSON.stringify(receipt)}, ${before} became ${await count()}`);
}
