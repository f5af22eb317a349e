// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse dev` and what test frameworks ask of it, in one session: each question meets what those before it did.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accounts, freePorts, hanse, rpc, until } from '../e2e/harness/chain.mjs';

const [me, other] = accounts.map(account => account.address.toLowerCase()), nobody = `0x${'aa'.repeat(20)}`, word = `0x${'7'.padStart(64, '0')}`;
const typed = { domain: { name: 'Hanse', chainId: 20200 }, primaryType: 'Cargo', message: { good: 'herring', barrels: '70' },
  types: { EIP712Domain: [{ name: 'name', type: 'string' }, { name: 'chainId', type: 'uint256' }], Cargo: [{ name: 'good', type: 'string' }, { name: 'barrels', type: 'uint256' }] } };
const transfer = { from: me, to: other, value: '0x5', gas: '0x5208' };
const both = (name, ...params) => [[`anvil_${name}`, ...params], [`hardhat_${name}`, ...params]];

export const session = [
  ['eth_accounts'], ['anvil_nodeInfo'], ...both('metadata'), ...both('getAutomine'), ['eth_sign', me, '0x68616e7365'], ['personal_sign', '0x68616e7365', me],
  ['eth_signTypedData_v4', me, typed], ['eth_signTransaction', { ...transfer, nonce: '0x0' }], ['eth_sign', nobody, '0x00'],
  ...both('setBalance', nobody, '0x64'), ['eth_getBalance', nobody, 'latest'], ...both('setNonce', nobody, '0x3'), ['eth_getTransactionCount', nobody, 'latest'],
  ...both('setCode', nobody, '0x602a60005260206000f3'), ['eth_call', { to: nobody }, 'latest'], ...both('setStorageAt', nobody, '0x0', word), ['eth_getStorageAt', nobody, '0x0', 'latest'],
  ['evm_snapshot'], ['anvil_snapshot'], ['eth_sendTransaction', transfer], ['eth_blockNumber'], ['anvil_revert', '0x2'], ['evm_revert', '0x1'], ['evm_revert', '0x1'], ['eth_blockNumber'],
  ...both('setCode', nobody, '0x'), ['eth_sendTransaction', { ...transfer, from: nobody, value: '0x1' }], ...both('impersonateAccount', nobody),
  ['eth_sendTransaction', { ...transfer, from: nobody, value: '0x1' }], ...both('stopImpersonatingAccount', nobody), ['anvil_autoImpersonateAccount', true], ['anvil_autoImpersonateAccount', false],
  ['evm_setAutomine', false], ['eth_sendTransaction', transfer], ['txpool_status'], ...both('dropTransaction', word), ...both('mine', '0x3', '0x5'), ['evm_mine'], ['eth_blockNumber'],
  ['anvil_setAutomine', true], ['evm_setIntervalMining', 0], ['anvil_setIntervalMining', 0],
  ['evm_setTime', 4_000_000_000], ['anvil_setTime', 4_000_000_100], ['evm_increaseTime', 60], ['anvil_increaseTime', '0x3c'], ['evm_setNextBlockTimestamp', 4_100_000_000], ['evm_mine'],
  ['anvil_setNextBlockTimestamp', 4_100_000_500], ['evm_mine'], ['eth_getBlockByNumber', 'latest', false],
  ...both('setNextBlockBaseFeePerGas', '0x0'), ...both('setMinGasPrice', '0x0'), ...both('setMinGasPrice', '0x1'), ...both('setCoinbase', nobody), ...both('reset'), ['eth_blockNumber'],
];

export class Development {
  static async start() {
    const port = await freePorts(12_000, 4), ports = ['web3', 'rpc', 'p2p', 'console'].flatMap((name, i) => [`--${name}-port`, String(port + i)]);
    const development = new Development();
    development.url = `http://127.0.0.1:${port}`;
    development.process = spawn(hanse, ['dev', '--no-open', ...ports], { stdio: 'ignore' });
    await until('hanse dev answers', 30_000, () => rpc(development.url, 'eth_chainId'));
    return development;
  }
  async stop() {
    this.process.kill('SIGINT');
    await once(this.process, 'exit');
  }
}
