// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two formats in which a WebAssembly module is deployed (docs/reference/wasm.md).
import { hexlify, toBeHex, toUtf8Bytes } from 'ethers/utils';
import { encode, entriesOf, entryOf, selectorOf, type Entry } from '../abi/coding';
import { encodeScale } from '../abi/scale';
import { itemsOf, type Parameter, type Value } from '../abi/values';
import type { WasmKind } from '../api/types';
import type { NativeCall } from '../keys/native';

/** `module` is hex. `abi` may be empty. */
export interface WasmContract {
  kind: WasmKind;
  module: string;
  abi: unknown[];
}

const STYLUS_CONSTRUCTOR: Entry = { ...entryOf('function stylus_constructor()'), kind: 'stylus' };

export const constructorOf = (contract: WasmContract): Entry | undefined =>
  entriesOf(contract.abi).find(one => one.type === 'constructor');

// Native transactions accept only ASCII.
function abiText({ abi }: WasmContract): string {
  return abi.length
    ? JSON.stringify(abi).replace(/[^ -~]/g, unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    : '';
}

/** Returns the data of an ordinary creation. A Stylus constructor runs only if the ABI declares it. */
export function initCode(contract: WasmContract, values: Value[]): string {
  const sized = (hex: string): string[] => [toBeHex(hex.length / 2 - 1, 4), hex];
  const parts = [...sized(contract.module), ...sized(hexlify(toUtf8Bytes(abiText(contract))))];
  const constructor = constructorOf(contract);
  if (constructor && contract.kind === 'stylus') parts.push(selectorOf(STYLUS_CONSTRUCTOR));
  if (constructor) parts.push(encode(constructor.inputs, values));
  return `0xef5700${parts.map(hex => hex.slice(2)).join('')}`;
}

/** Contracts are deployed under /apps, whether or not the path starts with it. */
export const fullPath = (path: string): string => path.replace(/^\/?(apps\/)?/, '/apps/');

/** Returns the fields of a native transaction that deploys a Liquid contract at a path. */
export function pathDeployment(contract: WasmContract, values: Value[], path: string): NativeCall {
  const encoded = encodeScale(constructorOf(contract)?.inputs ?? [], values);
  return {
    to: fullPath(path),
    input: encodeScale([{ type: 'bytes' }, { type: 'bytes' }], [contract.module, encoded]),
    abi: abiText(contract),
  };
}

/** Formats a constructor argument for `hanse contract deploy`. */
export function argumentWord(parameter: Parameter, value: Value, isNested = false): string {
  if (!Array.isArray(value)) return isNested && parameter.type === 'string' ? JSON.stringify(value) : String(value);
  const list = itemsOf(parameter);
  const parts = value.map((part, i) => argumentWord(list?.item ?? parameter.components![i], part, true)).join(',');
  return list ? `[${parts}]` : `(${parts})`;
}
