// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Modules that call host functions until they are out of gas.
import { forever, stylus } from './modules.mjs';

const escaped = bytes => Buffer.from(bytes).toString('hex').replace(/../g, '\\$&');
const data = (offset, bytes) => `(data (i32.const ${offset}) "${escaped(bytes)}")`;
const type = value => (typeof value === 'bigint' ? 'i64' : 'i32');
const kLongSize = 100_000;
// Offsets in memory: a counter that changes with every call, zeros, large numbers, and the transaction's input.
const [kCounter, kZeros, kLarge, kInput] = [0, 64, 256, 1024];
const kIncrement = '(i32.store (i32.const 0) (i32.add (i32.load (i32.const 0)) (i32.const 1)))';

export const liquid = (body, rest = '', pages = 1) => `(module ${rest} (memory (export "memory") ${pages})
  (func (export "deploy")) (func (export "hash_type") (result i32) (i32.const 0)) (func (export "main") ${body}))`;

// Returns the declaration of an import and code that calls it with constant arguments.
function hostCall(module, name, args, result = '') {
  return {
    declaration: `(import "${module}" "${name}" (func $${name} (param ${args.map(type).join(' ')}) (result ${result})))`,
    code: `(call $${name} ${args.map(value => `(${type(value)}.const ${value})`).join(' ')}) ${result && 'drop'}`,
  };
}

function stylusLoop(name, args, result = '', before = '') {
  const { declaration, code } = hostCall('vm_hooks', name, args, result);
  const large = Buffer.from(Array.from({ length: 96 }, (_, i) => 255 - i));
  return stylus(forever(before + code), declaration + data(kLarge, large), 17);
}

function liquidLoop(name, args, result = '', before = '', text = '') {
  const { declaration, code } = hostCall('bcos', name, args, result);
  return liquid(forever(before + code), declaration + data(kLarge, text), 17);
}

export const stylusHosts = {
  'storage_flush_cache': stylusLoop('storage_flush_cache', [0]),
  'msg_sender': stylusLoop('msg_sender', [0]),
  'msg_reentrant': stylusLoop('msg_reentrant', [], 'i32'),
  'block_number': stylusLoop('block_number', [], 'i64'),
  'read_args': stylusLoop('read_args', [0]),
  'read_return_data': stylusLoop('read_return_data', [0, 0, 0], 'i32'),
  'write_result, 1 byte': stylusLoop('write_result', [0, 1]),
  'write_result, 100 kB': stylusLoop('write_result', [0, kLongSize]),
  'native_keccak256, 32 bytes': stylusLoop('native_keccak256', [0, 32, 0]),
  'native_keccak256, 100 kB': stylusLoop('native_keccak256', [0, kLongSize, 0]),
  'math_mul_mod': stylusLoop('math_mul_mod', [kLarge, kLarge + 32, kLarge + 64]),
  'math_pow': stylusLoop('math_pow', [kLarge + 1, kLarge + 33]),
  'storage_load_bytes32': stylusLoop('storage_load_bytes32', [kCounter, kZeros], '', kIncrement),
  'storage_cache_bytes32': stylusLoop('storage_cache_bytes32', [kCounter, kLarge], '', kIncrement),
  'transient_store_bytes32': stylusLoop('transient_store_bytes32', [kCounter, kLarge], '', kIncrement),
  'account_balance': stylusLoop('account_balance', [kCounter, kZeros], '', kIncrement),
  'account_code': stylusLoop('account_code', [kLarge, 0, 32, 0], 'i32'),
  'emit_log': stylusLoop('emit_log', [0, 0, 0]),
  'call_contract, no input': stylusLoop('call_contract', [kLarge, 0, 0, kZeros, -1n, 0], 'i32'),
  'call_contract, 100 kB': stylusLoop('call_contract', [kLarge, 0, 100_000, kZeros, -1n, 0], 'i32'),
  'create1': stylusLoop('create1', [kZeros, 1, kZeros, 0, 0]),
};

export const liquidHosts = {
  'getCallDataSize': liquidLoop('getCallDataSize', [], 'i32'),
  'getReturnData': liquidLoop('getReturnData', [0]),
  'getBlockTimestamp': liquidLoop('getBlockTimestamp', [], 'i64'),
  'getCaller': liquidLoop('getCaller', [0], 'i32'),
  'getTxOrigin': liquidLoop('getTxOrigin', [0], 'i32'),
  'finish, 100 kB': liquidLoop('finish', [0, kLongSize]),
  'getStorage': liquidLoop('getStorage', [kCounter, 4, kZeros], 'i32', kIncrement),
  'getStorage, 1 kB key': liquidLoop('getStorage', [kCounter, 1000, kZeros], 'i32', kIncrement),
  'setStorage': liquidLoop('setStorage', [kCounter, 4, kCounter, 4], '', kIncrement),
  'setStorage, 16 kB unchanged': liquidLoop('setStorage', [0, 4, 0, 16_000]),
  'getExternalCodeSize': liquidLoop('getExternalCodeSize', [kLarge, 50], 'i32', '', '/a'.repeat(25)),
  'getExternalCodeSize, 60 kB path': liquidLoop('getExternalCodeSize', [kLarge, 60_000], 'i32', '', '/a'.repeat(30_000)),
  'log': liquidLoop('log', [0, 0, 0, 0, 0, 0, 0]),
};

export const liquidCaller = (name, input) =>
  liquidLoop('call', [kLarge, name.length, kLarge + name.length, input.length], 'i32', '', Buffer.concat([Buffer.from(name), input]));

const kCallerImports = `(import "vm_hooks" "read_args" (func $read (param i32)))
  (import "vm_hooks" "account_code_size" (func $size (param i32) (result i32)))
  (import "vm_hooks" "static_call_contract" (func $call (param i32 i32 i32 i64 i32) (result i32)))`;
const caller = body => stylus(`(call $read (i32.const ${kInput})) ${body}`, kCallerImports, 4);
const kAccount = `(i32.add (local.get $a) (i32.const ${kInput}))`;
const call = size => `(call $call ${kAccount} (i32.const ${kInput + 20}) ${size} (i64.const -1) (i32.const 0))`;
const forEachAccount = failed => caller(`(loop (if ${failed} (then unreachable))
  (br_if 0 (i32.lt_u (local.tee $a (i32.add (local.get $a) (i32.const 20))) (local.get $size))))`);
const kForward = call('(i32.sub (local.get $size) (i32.const 20))');

// The input of these two is a list of addresses.
export const callEach = forEachAccount(call('(i32.const 0)'));
export const inspectEach = forEachAccount(`(i32.eqz (call $size ${kAccount}))`);
// The input is an address and the data to send to it. The first call must succeed.
export const callForever = caller(`(if ${kForward} (then unreachable)) ${forever(`(drop ${kForward})`)}`);

// Fills its stack with large frames, then calls itself, 60 levels deep. That exhausts the pool of memories.
export const nested = stylus('(call $self (i32.const 0)) (call $descend (i32.const 60))', `${kCallerImports}
  (import "vm_hooks" "contract_address" (func $self (param i32)))
  (func $descend (param i32) (local ${'i64 '.repeat(500)})
    (if (local.get 0) (then (return (call $descend (i32.sub (local.get 0) (i32.const 1))))))
    (call $read (i32.const 32))
    (i32.store8 (i32.const 32) (local.tee 0 (i32.add (i32.load8_u (i32.const 32)) (i32.const 1))))
    (br_if 0 (i32.eq (local.get 0) (i32.const 60)))
    (if (call $call (i32.const 0) (i32.const 32) (i32.const 1) (i64.const -1) (i32.const 64)) (then unreachable)))`);
