#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group of each kind of rules, as its users meet it: what a contract reads as the time, through both ports, in
// transactions, calls and traces; long code; FISCO BCOS's contracts for benchmarks. All nodes execute alike.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, rpc, until } from './harness/chain.mjs';

const clock = '0x6942805f555f5260205ff35f52600a6016f3';    // its contract stores TIMESTAMP in slot 0 and answers it
const zeros = size => `62${size.toString(16).padStart(6, '0')}6000f3`;
const bank = '0x0000000000000000000000000000000000006200';

async function holds(chain, isNative) {
  chain.start();
  const web3 = chain.web3(0), native = chain.native(0), unit = isNative ? 1 : 1000;
  const rules = isNative ? 'native' : 'ethereum';
  assert((await rpc(native, 'getGroupInfo', 'group0')).rules === rules, 'the group tells its rules');
  assert(chain.status().every(node => node.rules === rules), 'chain status tells them');

  const signer = ['--from', 'test0', '--group', 'group0', '--rpc', native];
  const file = join(chain.dir, 'code');
  const deploy = code => { writeFileSync(file, code); return chain.json('contract', 'deploy', file, ...signer); };
  const refusal = (...args) => {
    try { chain.run(...args); } catch (error) { return error.stderr; }
    throw new Error(`${args.join(' ')} succeeded`);
  };

  const { contract } = deploy(clock);
  const seen = value => assert(BigInt(value.value) === BigInt(Math.floor(value.block / unit)), `${JSON.stringify(value)}, ${rules}`);
  const timeOf = async number => (await rpc(native, 'getBlockByNumber', 'group0', '', Number(number), true, true)).timestamp;
  const sent = chain.json('contract', 'send', contract, '--data', '0x', ...signer);
  seen({ from: 'native transaction', value: await rpc(web3, 'eth_getStorageAt', contract, '0x0', 'latest'), block: await timeOf(sent.block_number) });

  const signed = await accounts[1].signTransaction({ type: 2, chainId: 20200, nonce: 0, to: contract, gasLimit: 100_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 });
  const hash = await rpc(web3, 'eth_sendRawTransaction', signed);
  let receipt;
  await until('a receipt', 20_000, async () => (receipt = await rpc(web3, 'eth_getTransactionReceipt', hash)));
  const block = await timeOf(receipt.blockNumber);
  seen({ from: 'web3 transaction', value: await rpc(web3, 'eth_getStorageAt', contract, '0x0', 'latest'), block });
  seen({ from: 'eth_call', value: await rpc(web3, 'eth_call', { to: contract }, receipt.blockNumber), block });
  const calledAt = Date.now(), present = Number((await rpc(native, 'call', 'group0', '', contract, '0x')).output);
  assert(present >= Math.floor(calledAt / unit) && present <= Math.max(Date.now(), block) / unit, `a native call sees the time ${present}, ${rules}`);
  seen({ from: 'trace', value: (await rpc(web3, 'debug_traceTransaction', hash, { tracer: 'callTracer' })).output, block });
  const shown = BigInt((await rpc(web3, 'eth_getBlockByNumber', receipt.blockNumber, false)).timestamp);
  assert(shown === BigInt(Math.floor(block / 1000)), 'JSON-RPC of Ethereum speaks of seconds everywhere');

  const long = deploy(zeros(262_144)).contract;
  assert((await rpc(web3, 'eth_getCode', long, 'latest')).length === 2 + 2 * 262_144, 'long code is there');
  writeFileSync(file, zeros(262_145));
  refusal('contract', 'deploy', file, ...signer);
  writeFileSync(file, '00'.repeat(600_000));
  const why = refusal('contract', 'deploy', file, ...signer);
  assert(why.split('the init code is').length === 2, `a reason is told once: ${why}`);
  writeFileSync(file, zeros(24_577));
  const byEthereum = ['contract', 'deploy', file, '--from', 'test2', '--rpc', web3];
  if (isNative) chain.run(...byEthereum);
  else refusal(...byEthereum);

  const add = ['contract', 'send', bank, 'updateBalance(string,uint256)', 'ann', '5', ...signer];
  if (isNative) chain.run(...add);
  else assert(refusal(...add).includes('Call address error'), 'there is no contract');

  chain.run('contract', 'send', '0x0000000000000000000000000000000000001000', 'setValueByKey(string,string)', 'tx_gas_limit', '3000000000', ...signer);
  await until('the limit holds', 20_000, async () => (await rpc(native, 'getSystemConfigByKey', 'group0', '', 'tx_gas_limit')).value === '3000000000');
  deploy(clock);
  await chain.agree();
}

await accept('rules of an ethereum group', { nodes: 1 }, chain => holds(chain, false));
await accept('rules of a native group', { args: ['--native'] }, chain => holds(chain, true));
