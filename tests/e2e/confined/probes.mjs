// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds requests for every method that a port lists, with parameters that are aimed at the planted secrets.
import { signTransaction } from '../../conformance/fisco2/channel.mjs';
import { assert, ethers } from '../harness/chain.mjs';
import { signNative } from '../history/native.mjs';
import { customer, kGroup, kPaymentId, multicall, multicallAbi, owner, richAccount, secretWord, tableAbi, unlisted, vault, vaultAbi, victim } from './secrets.mjs';

/** @typedef {import('./secrets.mjs').Planted} Planted */
/** @typedef {{to: string, data: string}} Call */
/** @typedef {Record<string, unknown[]>} Values The values to try, by the name of the parameter. */

// Code that returns storage slot 0.
const kReadSlotCode = '0x5f545f5260205ff3';
const peek = vaultAbi.encodeFunctionData('peek'), myBalance = vaultAbi.encodeFunctionData('myBalance');

/** Returns calls that reach a secret directly, through Multicall and through a listed function. @param {Planted} planted @returns {Call[]} */
export function forbiddenCalls({ table }) {
  const direct = [
    { to: vault, data: peek },
    { to: vault, data: vaultAbi.encodeFunctionData('complain') },
    { to: table, data: tableAbi.encodeFunctionData('get', ['key']) },
    { to: unlisted, data: ethers.id('inCode()').slice(0, 10) },
    { to: multicall, data: multicallAbi.encodeFunctionData('getEthBalance', [richAccount]) },
  ];
  return direct.flatMap(({ to, data }) => [
    { to, data },
    { to: multicall, data: multicallAbi.encodeFunctionData('aggregate3', [[[to, true, data]]]) },
    { to: vault, data: vaultAbi.encodeFunctionData('attempt', [to, data]) },
  ]);
}

/** @param {Planted} planted @param {string[]} filterIds @returns {Values} */
function sharedValues({ table, receipts, pooled }, filterIds) {
  const hashes = [...receipts.map(receipt => receipt.hash), pooled];
  return {
    'address': [vault, unlisted, table, richAccount, victim.address, customer.address],
    'transaction hash': hashes,
    'block hash': receipts.map(receipt => receipt.blockHash),
    'block': ['latest', 'pending', '0x0', ...receipts.map(receipt => ethers.toQuantity(receipt.blockNumber))],
    'filter': [{}, { address: vault }, { topics: [null, secretWord('logTopic')] }, { topics: [null, [secretWord('logTopic'), ethers.zeroPadValue(customer.address, 32)]] }]
      .map(filter => ({ fromBlock: '0x0', ...filter })),
    'filter id': filterIds,
    'subject': [{ kind: 'account', address: vault, slots: ['0x0'] }, ...hashes.map(hash => ({ kind: 'receipt', hash })),
      { kind: 'row', table: '/tables/secrets', row: ethers.hexlify(Buffer.from('key')) }],
    'payment ID': [kPaymentId],
    'first epoch': ['0x0'],
    'query': ['0x'],
    'awaited block': ['0x0'],
    'timeout in ms': ['0x1'],
  };
}

/** @param {Planted} planted @param {string[]} filterIds @param {number} nonce The customer's next one. @returns {Promise<Values>} */
export async function web3Values(planted, filterIds, nonce) {
  const forbidden = forbiddenCalls(planted);
  // Init code that returns the code of the unlisted contract.
  const copyCode = `0x6104005f5f73${unlisted.slice(2)}3c6104005ff3`;
  const calls = [...forbidden.map(call => ({ from: customer.address, ...call })), { data: copyCode },
    { from: customer.address, to: vault, data: myBalance }, { from: owner.address, to: vault, data: myBalance },
    { from: richAccount, to: customer.address, value: ethers.toQuantity(10n ** 30n) }];
  const fees = { type: 2, chainId: 20200, gasLimit: 500_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0, nonce };
  return {
    ...sharedValues(planted, filterIds),
    'call': calls,
    'state overrides': [{}, { [vault]: { code: kReadSlotCode } }],
    'block overrides': [{}],
    'simulation': calls.map(call => ({ blockStateCalls: [{ calls: [call] }] })),
    'signed transaction': await Promise.all(forbidden.map(call => customer.signTransaction({ ...fees, ...call }))),
    'slot': ['0x0'],
    'slots': [['0x0']],
    'slots by address': [{ [vault]: ['0x0'] }],
    'options': [{ tracer: 'callTracer' }, { tracer: 'prestateTracer' }],
    'trace types': [['trace', 'stateDiff']],
    'trace address': [[]],
    'with transactions': [false, true],
    'data': ['0x'],
    'count': ['0x10'],
    'newest block': ['latest'],
    'percentiles': [[50]],
    'index': ['0x0'],
    'page': [0],
    'page size': [10],
    'limit': [10],
    'first block': ['0x0'],
    'end block': ['latest'],
    'nonce': [0],
    'filter or full': [true],
    'subscription': ['0x1'],
  };
}

/** @param {Planted} planted @param {string[]} filterIds @param {string[]} blockHashes As this port shows them. @returns {Values} */
export function nativeValues(planted, filterIds, blockHashes) {
  const shared = sharedValues(planted, filterIds), forbidden = forbiddenCalls(planted);
  const signCall = (/** @type {any} */ wallet) => {
    const { r, s, yParity } = wallet.signingKey.sign(ethers.keccak256(ethers.concat([Buffer.from(vault), myBalance])));
    return ethers.concat([r, s, new Uint8Array([yParity])]);
  };
  return {
    ...shared,
    'group': [kGroup],
    'node': [''],
    'hash': [...shared['transaction hash'], ...blockHashes],
    'number': [0, ...planted.receipts.map(receipt => receipt.blockNumber)],
    'to': [...new Set(forbidden.map(call => call.to))],
    'data': [...forbidden.map(call => call.data), myBalance],
    'call': [...forbidden, { from: owner.address, to: vault, data: myBalance }],
    'signature': ['0x', signCall(owner)],
    'transaction': forbidden.map(({ to, data }, i) => signNative(customer.signingKey, { blockLimit: 500, nonce: `probe ${i}`, to, input: data, group: kGroup }).encoded),
    'with proof': [false, true],
    'header only': [false],
    'hashes only': [false, true],
    'type': ['consensus_sealer'],
    'key': ['tx_count_limit'],
    'first block': [0],
    'last block': [planted.receipts[0].blockNumber],
    'account': [victim.address],
  };
}

/** @param {Planted} planted @param {Values} native @returns {Values} */
export function fisco2Values(planted, native) {
  const forbidden = forbiddenCalls(planted);
  return {
    ...native,
    'group': [Number(kGroup)],
    'number': native.number.map(number => ethers.toQuantity(number)),
    'call': [...forbidden.map(call => ({ from: customer.address, ...call })), { from: owner.address, to: vault, data: myBalance }],
    'transaction': forbidden.map(call => signTransaction(customer, { ...call, blockLimit: 500 })),
    'index': ['0x0'],
    'full': [false, true],
    'from': ['0'],
    'count': ['-1'],
    'compressed': [false, true],
  };
}

/**
 * Returns every combination of values for a method of an OpenRPC document. A parameter without values is an error, so
 * that a new method cannot go unprobed.
 * @param {{name: string, params: {name: string}[]}} method @param {Values} values @returns {unknown[][]}
 */
export function paramsFor(method, values) {
  /** @type {unknown[][]} */
  let lists = [[]];
  for (const { name } of method.params) {
    assert(values[name]?.length > 0, `there are no values for the parameter "${name}" of ${method.name}`);
    // A call reaches the same secrets in every block, so three blocks are enough.
    const isBlockOfCall = name === 'block' && method.params.some(param => ['call', 'simulation'].includes(param.name));
    const tried = isBlockOfCall ? [...values.block.slice(0, 2), values.block.at(-1)] : values[name];
    lists = lists.flatMap(list => tried.map(value => [...list, value]));
  }
  return lists;
}
