// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What MetaMask asks of a node from adding the network to showing that a transaction is done, request by request. Its
// own wallet_* methods never reach the node.
import { accounts, ethers, rpc, until } from '../../../e2e/harness/chain.mjs';

const kFeeTooHigh = 10n ** 9n;

async function addsTheNetwork(check, { url, chainId }) {
  check.equal('the chain id is the one that was typed in', Number(await rpc(url, 'eth_chainId')), chainId);
  check.equal('the network id is the same', Number(await rpc(url, 'net_version')), chainId);
  const block = await rpc(url, 'eth_getBlockByNumber', 'latest', false);
  check.ok('a base fee says that EIP-1559 is known', block.baseFeePerGas !== undefined);
  check.ok(
    'the balance that it shows',
    BigInt(await rpc(url, 'eth_getBalance', accounts[7].address, block.number)) > 0n,
  );
}

// As its fee controller does: the tips of five blocks, a little more than the next base fee.
async function feesFor(url) {
  const history = await rpc(url, 'eth_feeHistory', '0x5', 'latest', [10, 20, 30]);
  const tips = history.reward.map(each => BigInt(each[1])),
    base = BigInt(history.baseFeePerGas.at(-1));
  const tip = tips.reduce((highest, each) => (each > highest ? each : highest), 0n);
  return { maxPriorityFeePerGas: tip, maxFeePerGas: base * 2n + tip };
}

async function sends(check, { url, chainId }) {
  const wallet = accounts[7],
    to = accounts[6].address;
  check.equal('the receiver is no contract', await rpc(url, 'eth_getCode', to, 'latest'), '0x');
  const fees = await feesFor(url);
  check.ok('the fee that it advises is bearable', fees.maxFeePerGas <= kFeeTooHigh, fees);
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'pending'));
  const gas = await rpc(url, 'eth_estimateGas', { from: wallet.address, to, value: '0xde0b6b3a7640000' });
  check.equal('the gas of a transfer', gas, '0x5208');
  const raw = await wallet.signTransaction({ type: 2, chainId, nonce, to, value: 10n ** 18n, gasLimit: gas, ...fees });
  const before = BigInt(await rpc(url, 'eth_getBalance', to, 'latest')),
    hash = await rpc(url, 'eth_sendRawTransaction', raw);
  check.equal('the hash is known beforehand', hash, ethers.keccak256(raw));
  let receipt;
  await until('a receipt', 10_000, async () => {
    await rpc(url, 'eth_blockNumber');
    receipt = await rpc(url, 'eth_getTransactionReceipt', hash);
    return receipt;
  });
  check.equal('confirmed', receipt.status, '0x1');
  check.equal(
    'in a block that it can read',
    (await rpc(url, 'eth_getBlockByHash', receipt.blockHash, false)).number,
    receipt.blockNumber,
  );
  check.equal('one coin arrived', BigInt(await rpc(url, 'eth_getBalance', to, 'latest')) - before, 10n ** 18n);
  check.equal('the next nonce', Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'latest')), nonce + 1);
}

// "Speed up" and "cancel" replace what waits; it waits here behind a gap.
async function speedsUp(check, { url, chainId }) {
  const wallet = accounts[9],
    nonce = Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'latest'));
  const send = async fields =>
    rpc(
      url,
      'eth_sendRawTransaction',
      await wallet.signTransaction({
        type: 2,
        chainId,
        to: accounts[6].address,
        value: 5n,
        gasLimit: 21_000,
        ...fields,
      }),
    );
  const price = tip => ({ maxFeePerGas: 20n * kFeeTooHigh + tip, maxPriorityFeePerGas: tip });
  const slow = await send({ nonce: nonce + 1, ...price(10n) });
  const refused = await send({ nonce: nonce + 1, value: 6n, ...price(10n) }).catch(error => error);
  check.ok('the same price does not replace', /underpriced/.test(refused.message), refused.message ?? refused);
  const cancel = await send({
    nonce: nonce + 1,
    to: wallet.address,
    value: 0n,
    maxFeePerGas: 30n * kFeeTooHigh,
    maxPriorityFeePerGas: 20n,
  });
  await send({ nonce, ...price(10n) });
  let receipt;
  await until('the dearer one runs', 10_000, async () => {
    receipt = await rpc(url, 'eth_getTransactionReceipt', cancel);
    return receipt;
  });
  check.equal('a dearer one does', [receipt.status, await rpc(url, 'eth_getTransactionReceipt', slow)], ['0x1', null]);
}

// The token list asks many balances in one call, of a contract that it brings with it or finds at a known address.
async function readsTokens(check, { url, chainId, contracts: { Token } }) {
  const wallet = accounts[7],
    token = new ethers.Interface(Token.abi),
    nonce = Number(await rpc(url, 'eth_getTransactionCount', wallet.address, 'latest'));
  const data = Token.bytecode + ethers.AbiCoder.defaultAbiCoder().encode(['uint256'], [1000]).slice(2);
  const hash = await rpc(
    url,
    'eth_sendRawTransaction',
    await wallet.signTransaction({
      type: 2,
      chainId,
      nonce,
      data,
      gasLimit: 5_000_000,
      maxFeePerGas: 2n * kFeeTooHigh,
      maxPriorityFeePerGas: 0n,
    }),
  );
  let receipt;
  await until('a token', 10_000, async () => {
    receipt = await rpc(url, 'eth_getTransactionReceipt', hash);
    return receipt;
  });
  const read = async name =>
    token.decodeFunctionResult(
      name,
      await rpc(
        url,
        'eth_call',
        {
          to: receipt.contractAddress,
          data: token.encodeFunctionData(name, name === 'balanceOf' ? [wallet.address] : []),
        },
        'latest',
      ),
    )[0];
  check.equal(
    'name, sign, decimals and balance',
    [await read('symbol'), await read('decimals'), await read('balanceOf')],
    ['HTH', 18n, 1000n],
  );
  const transfers = await rpc(url, 'eth_getLogs', {
    address: receipt.contractAddress,
    fromBlock: receipt.blockNumber,
    toBlock: 'latest',
    topics: [token.getEvent('Transfer').topicHash, null, ethers.zeroPadValue(wallet.address, 32)],
  });
  check.equal('what came in', transfers.length, 1);
}

export const sources = ['Token.sol'];

export async function run(check, target) {
  for (const [name, step] of Object.entries({
    'adds the network': addsTheNetwork,
    'sends a coin': sends,
    'speeds up': speedsUp,
    'shows a token': readsTokens,
  }))
    await check.step(name, () => step(check, target));
}
