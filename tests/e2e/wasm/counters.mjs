// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One counter contract for each host interface, both with the same ABI. The constructor and `add` increase the total
// and log it, `spin` never returns, and `fail` reverts.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { ethers } from '../harness/chain.mjs';

const uint32 = [{ name: 'value', type: 'uint32' }];
export const abi = [
  { type: 'constructor', inputs: uint32, stateMutability: 'nonpayable' },
  { type: 'function', name: 'get', inputs: [], outputs: uint32, stateMutability: 'view' },
  { type: 'function', name: 'add', inputs: uint32, outputs: uint32, stateMutability: 'nonpayable' },
  { type: 'function', name: 'spin', inputs: [], outputs: [], stateMutability: 'nonpayable' },
  { type: 'function', name: 'fail', inputs: [], outputs: [], stateMutability: 'nonpayable' },
];
const coder = new ethers.Interface(abi);

export const word = value => ethers.toBeHex(value, 32);
export const calldata = (name, ...args) => coder.encodeFunctionData(name, args);

export function compileWat(text) {
  try {
    return execFileSync('wat2wasm', ['-', '--output=-'], { input: text, maxBuffer: 16 << 20 });
  } catch (error) {
    throw error.code === 'ENOENT' ? new Error('wat2wasm is not installed. Run: ./dev setup test') : error;
  }
}

/** Returns init code to which the constructor's ABI-encoded arguments can be appended. */
export function initCode(kind, module) {
  const sized = bytes => [ethers.toBeHex(bytes.length, 4), bytes];
  const selector = kind === 'stylus' ? ethers.id('stylus_constructor()').slice(0, 10) : '0x';
  return ethers.concat(['0xef5700', ...sized(module), ...sized(Buffer.from(JSON.stringify(abi))), selector]);
}

export const counters = ['stylus', 'liquid'].map(kind => {
  const text = readFileSync(new URL(`${kind}-counter.wat`, import.meta.url), 'utf8');
  const module = compileWat(text);
  const bytecode = initCode(kind, module);
  return { kind, text, module, bytecode, deployment: total => ethers.concat([bytecode, word(total)]) };
});

/** Returns variants of a counter that no group accepts, each with the reason that it must give. */
export function invalidModules({ text, module }) {
  const withField = field => compileWat(text.replace('(memory', `${field} (memory`));
  return [
    { module: module.subarray(0, -5), reason: /malformed/ },
    { module: withField(`(data (i32.const 0) "${'x'.repeat(1 << 20)}")`), reason: /1048576/ },
    { module: withField('(func (drop (f64.const 1)))'), reason: /f64\.const/ },
    { module: withField('(import "env" "random" (func))'), reason: /env.*random/ },
  ];
}
