// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a token contract reports about itself. Any contract can claim any name, so pages show its address as well.
import { decode, encodeCall, entryOf } from '../abi/coding';
import { contractAt } from '../abi/contracts';
import { groupCache } from '../api/cache';
import { ApiError } from '../api/client';
import { web3 } from '../api/node';

export type Standard = 'ERC-20' | 'ERC-721' | 'ERC-1155';
/** The standards make both values optional. Without `decimals`, amounts are in base units. */
export interface Unit {
  symbol: string;
  decimals?: number;
}
export interface Token extends Unit {
  standard: Standard;
  name: string;
  supply?: bigint;
}

export const CALL_GAS = '0xf4240'; // 1,000,000: opening a page must not let a contract keep the node busy.
const DECIMALS_MAX = 77n; // A uint256 has at most 78 digits.

/** Calls an optional function, such as `name() returns (string)`. Returns undefined if the contract does not support it. */
export const readOptional = <Value>(to: string, line: string, ...values: unknown[]): Promise<Value | undefined> =>
  readOptionalAt('latest', to, line, values);

/** Also returns undefined if the node no longer has the block's state. */
export async function readOptionalAt<Value>(
  block: string,
  to: string,
  line: string,
  values: unknown[],
): Promise<Value | undefined> {
  const entry = { ...entryOf(`function ${line}`), kind: (await contractAt(to)).kind };
  return web3<string>('eth_call', { to, gas: CALL_GAS, data: encodeCall(entry, values) }, block)
    .then(output => decode(entry.outputs, output)[0] as Value)
    .catch(error => {
      if (error instanceof ApiError && error.status !== 200) throw error;
      return undefined;
    });
}

/** Some early tokens return bytes32 instead of a string. */
async function readText(address: string, method: string): Promise<string> {
  const text = await readOptional<string>(address, `${method}() returns (string)`);
  if (text !== undefined) return text;
  const word = (await readOptional<string>(address, `${method}() returns (bytes32)`)) ?? '';
  const codes = (word.slice(2).match(/../g) ?? []).map(pair => parseInt(pair, 16));
  return new TextDecoder().decode(Uint8Array.from(codes)).split('\0')[0];
}

export const { get: unitOf } = groupCache(async (address): Promise<Unit> => {
  const [symbol, decimals] = await Promise.all([
    readText(address, 'symbol'),
    readOptional<bigint>(address, 'decimals() returns (uint256)'),
  ]);
  return { symbol, decimals: decimals !== undefined && decimals <= DECIMALS_MAX ? Number(decimals) : undefined };
});

export const { get: tokenNameOf } = groupCache(address => readText(address, 'name'));

/** Returns null if the contract is not a token. `emitted` is the standard of its events, if that is known. */
export async function tokenAt(address: string, emitted?: Standard): Promise<Token | null> {
  const supports = (id: string): Promise<boolean | undefined> =>
    readOptional(address, 'supportsInterface(bytes4) returns (bool)', id);
  const [unit, name, supply, is721, is1155] = await Promise.all([
    unitOf(address),
    tokenNameOf(address),
    readOptional<bigint>(address, 'totalSupply() returns (uint256)'),
    supports('0x80ac58cd'),
    supports('0xd9b67a26'),
  ]);
  if (Boolean(is721) !== Boolean(is1155))
    return { standard: is721 ? 'ERC-721' : 'ERC-1155', name, supply, symbol: unit.symbol };
  if (emitted && emitted !== 'ERC-20') return { standard: emitted, name, supply, symbol: unit.symbol };
  return emitted || (supply !== undefined && unit.symbol) ? { standard: 'ERC-20', name, supply, ...unit } : null;
}
