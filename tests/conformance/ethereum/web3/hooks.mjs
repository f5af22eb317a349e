// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The hooks of development chains that test frameworks use, by viem's test client: `hanse dev` has them, a real chain
// has not.
import { rpc, until } from '../../../e2e/harness/chain.mjs';
import {
  createPublicClient,
  createTestClient,
  createWalletClient,
  defineChain,
  http,
  parseEther,
  webSocket,
} from 'viem';
import { mnemonicToAccount } from 'viem/accounts';
import { compiled } from './contracts.mjs';

export const sources = ['Probe.sol', 'Token.sol'],
  development = true;

const account = mnemonicToAccount('test test test test test test test test test test test junk');
const somebody = '0x00000000000000000000000000000000000f00d5',
  word = number => `0x${number.toString(16).padStart(64, '0')}`;

async function state(check, { client, test, probe, abi }) {
  const last = () => client.readContract({ address: probe, abi, functionName: 'last' });
  await test.setBalance({ address: somebody, value: parseEther('3') });
  check.equal('a balance', await client.getBalance({ address: somebody }), parseEther('3'));
  await test.setNonce({ address: somebody, nonce: 9 });
  check.equal('a nonce', await client.getTransactionCount({ address: somebody }), 9);
  await test.setCode({ address: somebody, bytecode: '0x602a60005260206000f3' });
  check.equal('code', (await client.call({ to: somebody })).data, word(42));
  await test.setStorageAt({ address: probe, index: 0, value: word(77) });
  check.equal('a slot', await last(), 77n);
}

async function snapshots(check, { client, wallet, test }) {
  const before = [await client.getBlockNumber(), await client.getBalance({ address: somebody })],
    id = await test.snapshot();
  await client.waitForTransactionReceipt({
    hash: await wallet.sendTransaction({
      to: somebody,
      value: 5n,
      maxFeePerGas: 0n,
      maxPriorityFeePerGas: 0n,
      gas: 100_000n,
    }),
  });
  await test.setBalance({ address: somebody, value: 1n });
  await test.revert({ id });
  check.equal(
    'blocks and balances are back',
    [await client.getBlockNumber(), await client.getBalance({ address: somebody })],
    before,
  );
  check.equal('one serves once', await test.request({ method: 'evm_revert', params: [id] }), false);
  const { status } = await client.waitForTransactionReceipt({
    hash: await wallet.sendTransaction({ to: account.address, maxFeePerGas: 0n, maxPriorityFeePerGas: 0n }),
  });
  check.equal('the chain goes on from there', status, 'success');
}

// A page that listens while tests go back and forth.
async function listeners(check, { url, chain, client, test }) {
  const transport = webSocket(url.replace('http', 'ws'), { reconnect: false, retryCount: 0 }),
    listener = createPublicClient({ chain, transport }),
    filter = await client.createBlockFilter(),
    heads = [];
  const stop = listener.watchBlockNumber({ onBlockNumber: number => heads.push(number), onError: () => {} });
  await listener.getChainId();
  await new Promise(done => setTimeout(done, 200));
  const id = await test.snapshot(),
    first = (await client.getBlockNumber()) + 1n;
  await test.mine({ blocks: 3 });
  await client.getFilterChanges({ filter });
  await until('they hear', 5000, () => heads.length === 3).catch(() => {});
  await test.revert({ id });
  await test.mine({ blocks: 1 });
  await until('they go on', 5000, () => heads.length === 4).catch(() => {});
  check.equal('hear of each block', heads, [first, first + 1n, first + 2n, first]);
  check.equal('a filter has the new one', (await client.getFilterChanges({ filter })).length, 1);
  stop();
  (await listener.transport.getRpcClient()).close();
}

async function time(check, { url, client, test }) {
  const { number, timestamp } = await client.getBlock();
  await test.mine({ blocks: 3 });
  check.equal('blocks without transactions', await client.getBlockNumber(), number + 3n);
  await test.increaseTime({ seconds: 1000 });
  await test.mine({ blocks: 1 });
  check.ok('time that passed', (await client.getBlock()).timestamp >= timestamp + 1000n);
  // It reverts before the time in its input.
  await test.setCode({ address: somebody, bytecode: '0x5f354210600857005b5f5ffd' });
  await test.setNextBlockTimestamp({ timestamp: timestamp + 5000n });
  await rpc(url, 'eth_sendTransaction', { from: account.address, to: somebody, data: word(timestamp + 5000n) });
  check.equal('the time of the next block', (await client.getBlock()).timestamp, timestamp + 5000n);
  const last = await client.getBlockNumber();
  await rpc(url, 'evm_mine', { timestamp: Number(timestamp) + 6000, blocks: 2 });
  const first = await client.getBlock({ blockNumber: last + 1n });
  check.equal("ganache's options", [await client.getBlockNumber(), first.timestamp], [last + 2n, timestamp + 6000n]);
}

async function impersonation(check, { client, chain, url, test }) {
  const whale = '0x000000000000000000000000000000000000fa17',
    sender = createWalletClient({ chain, transport: http(url), account: whale });
  const send = () =>
    sender.sendTransaction({ to: somebody, value: 1n, gas: 100_000n, maxFeePerGas: 0n, maxPriorityFeePerGas: 0n });
  await test.setBalance({ address: whale, value: parseEther('1') });
  await check.fails('nobody signs for it before', send());
  await test.impersonateAccount({ address: whale });
  const receipt = await client.waitForTransactionReceipt({ hash: await send() });
  check.equal('it sends without a key', [receipt.from, receipt.status], [whale, 'success']);
  await test.stopImpersonatingAccount({ address: whale });
  await check.fails('nor after', send());
}

async function automine(check, { client, wallet, test }) {
  await test.setAutomine(false);
  const number = await client.getBlockNumber(),
    hash = await wallet.sendTransaction({ to: account.address, maxFeePerGas: 0n, maxPriorityFeePerGas: 0n });
  await new Promise(done => setTimeout(done, 300));
  check.equal(
    'it waits',
    [await client.getBlockNumber(), await client.getTransactionReceipt({ hash }).catch(error => error.name)],
    [number, 'TransactionReceiptNotFoundError'],
  );
  await test.mine({ blocks: 1 });
  check.equal('a block takes it', (await client.getTransactionReceipt({ hash })).blockNumber, number + 1n);
  await test.setAutomine(true);
  const receipt = await client.waitForTransactionReceipt({
    hash: await wallet.sendTransaction({ to: account.address, maxFeePerGas: 0n, maxPriorityFeePerGas: 0n }),
  });
  check.equal('and goes on by itself again', receipt.blockNumber, number + 2n);
}

async function tokens(check, { url, client, wallet, contracts: { Token } }) {
  const { contractAddress: address } = await client.waitForTransactionReceipt({
    hash: await wallet.deployContract({ ...Token, args: [5n], maxFeePerGas: 0n, maxPriorityFeePerGas: 0n }),
  });
  const read = (functionName, ...args) => client.readContract({ address, abi: Token.abi, functionName, args });
  await rpc(url, 'anvil_dealERC20', somebody, address, '0x64');
  check.equal('a balance', await read('balanceOf', somebody), 100n);
  await rpc(url, 'anvil_setERC20Allowance', somebody, account.address, address, '0x7');
  check.equal('an allowance', await read('allowance', somebody, account.address), 7n);
  await check.fails('of no token', rpc(url, 'anvil_dealERC20', somebody, somebody, '0x64'));
}

async function nextBlock(check, { url, client, test }) {
  const { gasLimit } = await client.getBlock();
  await rpc(url, 'hardhat_setPrevRandao', word(5));
  await test.setBlockGasLimit({ gasLimit: 30_000_000n });
  await test.mine({ blocks: 1 });
  const block = await client.getBlock();
  check.equal('as it was told', [block.mixHash, block.gasLimit], [word(5), 30_000_000n]);
  await test.setBlockGasLimit({ gasLimit });
}

// Hardhat's "localhost" and Remix' external provider leave signing to the node.
async function signing(check, { url, client }) {
  const { address } = account,
    fields = { from: address, to: somebody, value: '0x1', gas: '0x186a0' };
  const held = await rpc(url, 'eth_accounts');
  check.equal('the ten of the mnemonic', [held.length, held[0].toLowerCase()], [10, address.toLowerCase()]);
  check.equal('the same for a page that asks a wallet', await rpc(url, 'eth_requestAccounts'), held);
  const { status, from } = await client.waitForTransactionReceipt({
    hash: await rpc(url, 'eth_sendTransaction', fields),
  });
  check.equal('a transaction', [status, from.toLowerCase()], ['success', address.toLowerCase()]);
  const signature = await rpc(url, 'eth_sign', address, '0x68616e7365');
  check.ok('a text', await client.verifyMessage({ address, message: 'hanse', signature }));
  const typed = {
    domain: { name: 'hanse', chainId: 20200 },
    primaryType: 'Order',
    types: {
      EIP712Domain: [
        { name: 'name', type: 'string' },
        { name: 'chainId', type: 'uint256' },
      ],
      Order: [{ name: 'count', type: 'uint256' }],
    },
    message: { count: 5 },
  };
  const ordered = await rpc(url, 'eth_signTypedData_v4', address, typed);
  check.ok('typed data', await client.verifyTypedData({ ...typed, address, signature: ordered }));
  await check.fails(
    'for nobody else',
    rpc(url, 'eth_sendTransaction', { ...fields, from: '0x00000000000000000000000000000000000000ee' }),
  );
}

// At the address at which clients look for Multicall3.
async function multicall(check, { client, wallet, probe, abi }) {
  const address = '0xcA11bde05977b3631167028862bE2a173976CA11',
    { Multicall } = compiled(['Multicall.sol']).contracts;
  const { contractAddress } = await client.waitForTransactionReceipt({
    hash: await wallet.deployContract({ ...Multicall, maxFeePerGas: 0n, maxPriorityFeePerGas: 0n }),
  });
  const [code, own] = await Promise.all([address, contractAddress].map(each => client.getCode({ address: each })));
  check.ok('its code is what its source compiles to, without the metadata', own.startsWith(code));
  const last = { address: probe, abi, functionName: 'last' },
    outcomes = await client.multicall({
      multicallAddress: address,
      contracts: [last, { ...last, address }, { address, abi: Multicall.abi, functionName: 'getBlockNumber' }],
    });
  check.equal(
    "viem's reads in one call, one of which fails",
    outcomes.map(({ status, result }) => (status === 'success' ? result : status)),
    [await client.readContract(last), 'failure', await client.getBlockNumber()],
  );
}

export async function run(check, { url, chainId, contracts }) {
  const { Probe } = contracts;
  const chain = defineChain({
    id: chainId,
    name: 'dev',
    nativeCurrency: { name: 'Coin', symbol: 'HC', decimals: 18 },
    rpcUrls: { default: { http: [url] } },
  });
  const options = { chain, transport: http(url, { retryCount: 0 }), pollingInterval: 50, cacheTime: 0 },
    client = createPublicClient(options),
    wallet = createWalletClient({ ...options, account });
  const { contractAddress: probe } = await client.waitForTransactionReceipt({
    hash: await wallet.deployContract({ ...Probe, args: [1n], maxFeePerGas: 0n, maxPriorityFeePerGas: 0n }),
  });
  await check.step('signs for its accounts', () => signing(check, { url, client }));
  await check.step('deals tokens', () => tokens(check, { url, client, wallet, contracts }));
  await check.step('many calls in one', () => multicall(check, { client, wallet, probe, abi: Probe.abi }));
  for (const mode of ['anvil', 'hardhat']) {
    const place = { url, chain, client, wallet, probe, abi: Probe.abi, test: createTestClient({ ...options, mode }) };
    const steps = {
      sets: state,
      'a snapshot': snapshots,
      'a way back': listeners,
      mines: time,
      'the next block': nextBlock,
      impersonates: impersonation,
      'mining by hand': automine,
    };
    for (const [name, step] of Object.entries(steps)) await check.step(`${mode}_* ${name}`, () => step(check, place));
  }
}
