// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Test modules in the text format.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';

export const assemble = text => execFileSync('wat2wasm', ['-', '--output=-'], { input: text, maxBuffer: 4 << 20 });
export const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));
export const randomBytes = (seed, outputLength) => createHash('shake128', { outputLength }).update(`${seed}`).digest();

export const kImports = `
  (import "vm_hooks" "chainid" (func $chainid (result i64)))
  (import "vm_hooks" "write_result" (func (param i32 i32)))
  (import "vm_hooks" "call_contract" (func (param i32 i32 i32 i32 i64 i32) (result i32)))`;

export const contract = (body, rest = '') => `(module ${kImports} (memory 1 3) (export "memory" (memory 0)) ${rest}
  (func $main (export "user_entrypoint") (param i32) (result i32) ${body}))`;

// Adds an entry point to a module of wasm-smith. Input N calls function N and folds its result and all globals into one i32.
export function withEntryPoint(module) {
  const text = execFileSync('wasm2wat', ['-'], { input: module, encoding: 'utf8', maxBuffer: 64 << 20 });
  const fold = type => `${type === 'i32' ? 'i64.extend_i32_u' : ''} (i64.mul (local.get 1) (i64.const 31)) i64.add local.set 1`;
  const functions = text.matchAll(/^ {2}\(func \(;(\d+);\) \(type \d+\)(?: \(param ([^)]*)\))?(?: \(result (\w+)\))?/gm);
  const calls = [...functions].map(([, index, parameters, result], input) => {
    const args = parameters?.split(' ').map((type, i) => `${type}.const ${7 * i - input}`) ?? [];
    return `(i32.eq (local.get 0) (i32.const ${input})) if ${args.join(' ')} call ${index} ${result ? fold(result) : ''} end`;
  });
  const globals = [...text.matchAll(/\(global \(;(\d+);\) (?:\(mut )?(\w+)/g)].map(([, index, type]) => `global.get ${index} ${fold(type)}`);
  return `${text.trimEnd().slice(0, -1)} (export "memory" (memory 0))
    (func (export "user_entrypoint") (param i32) (result i32) (local i64) ${[...calls, ...globals].join('\n')}
      (i32.wrap_i64 (i64.rem_u (local.get 1) (i64.const 4294967291)))))`;
}

const kUnary = 'clz ctz popcnt extend8_s extend16_s'.split(' ');
const kBinary = 'add sub mul and or xor shl shr_s shr_u rotl rotr'.split(' ');
const kDivisions = 'div_s div_u rem_s rem_u'.split(' ');
const kComparisons = 'eq ne lt_s lt_u gt_s gt_u le_s le_u ge_s ge_u'.split(' ');
const kWidths = { i32: ['', '8', '16'], i64: ['', '8', '16', '32'] };
const kConstants = [0, 0, 1, -1, 2, 31, 32, 64, 255, -32768, 65536, 2147483647, -2147483648];

// A loop over random expressions. Unlike wasm-smith's code it rarely traps and uses every result. Values stay on the
// operand stack across branches, calls and charges, which exercises wasmi's register allocation.
export function expressionLoop(seed, iterations) {
  const random = randomBytes(seed, 1 << 15);
  let used = 0;
  const pick = choices => choices[random[used++ % random.length] % choices.length];
  const expression = (type, depth) => {
    const local = `$${type}_${pick([0, 1, 2])}`;
    if (depth <= 0) return pick([`(local.get ${local})`, `(local.get ${local})`, `(${type}.const ${pick(kConstants)})`, `(global.get $${type})`]);
    const value = (of = type) => expression(of, depth - pick([1, 1, 2, 9]));
    const other = pick(['i32', 'i64']);
    const width = pick(kWidths[type]);
    const address = () => pick([`(i32.and ${value('i32')} (i32.const 63))`, '(i32.const 8)', '(local.get 0)']);
    const condition = () => pick([
      () => `(${other}.${pick(kComparisons)} ${value(other)} ${value(other)})`, () => `(${other}.eqz ${value(other)})`, () => value('i32'),
    ])();
    const binary = () => `(${type}.${pick(kBinary)} ${value()} ${value()})`;
    const after = statement => `(block (result ${type}) ${pick([`${statement} @`, `@ ${statement}`]).replace('@', value())})`;
    return pick([
      binary, binary, binary, binary,
      () => `(${type}.${pick(kUnary)} ${value()})`,
      () => `(${type}.${pick(kDivisions)} ${value()} (${type}.or (${type}.shl ${value()} (${type}.const 1)) (${type}.const 2)))`,
      () => (type === 'i32' ? condition() : `(i64.extend_i32_${pick('su')} ${condition()})`),
      () => (type === 'i32' ? `(i32.wrap_i64 ${value('i64')})` : `(i64.extend32_s ${value()})`),
      () => `(local.tee ${local} ${value()})`,
      () => `(select ${value()} ${value()} ${condition()})`,
      () => `(if (result ${type}) ${condition()} (then ${value()}) (else ${value()}))`,
      () => `(block (result ${type}) (${type}.add ${value()} (br_if 0 ${value()} ${condition()})))`,
      () => `(block (result ${type}) (${type}.sub ${value()} (block (result ${type}) (br_table 0 1 0 ${value()} ${condition()}))))`,
      () => `(loop (result ${type}) ${value()})`,
      () => `(call $${type} ${value()} ${value()})`,
      () => `(call_indirect (param ${type} ${type}) (result ${type}) ${value()} ${value()} (i32.const ${type === 'i32' ? 0 : 1}))`,
      () => `(${type}.load${width && `${width}_${pick('su')}`} offset=${pick([0, 3])} ${address()})`,
      () => after(`(${type}.store${width} offset=${pick([0, 3])} ${address()} ${value()})`),
      () => after(`(${pick([`local.set ${local}`, `global.set $${type}`, 'drop'])} ${value()})`),
      () => after(`(if ${condition()} (then (local.set ${local} ${value()})))`),
      () => after(`(memory.${pick(['copy', 'fill'])} ${address()} ${address()} ${address()})`),
      () => after(`(local.set $i32_0 ${pick(['(memory.size)', '(memory.grow (local.get 0))'])})`),
    ])();
  };
  const forTypes = make => ['i32', 'i64'].flatMap(make).join('\n');
  const statements = forTypes(type => times(8, i => `
    (${type}.store (i32.const 256) (local.tee $${type}_${i % 3}
      (${type}.add ${expression(type, 5)} (${type}.mul (${type}.load (i32.const 256)) (${type}.const 1000003)))))`));
  return contract(`(local $count i32) ${forTypes(type => times(3, i => `(local $${type}_${i} ${type})`))}
    (loop ${statements} (br_if 0 (i32.lt_u (local.tee $count (i32.add (local.get $count) (i32.const 1))) (i32.const ${iterations}))))
    (local.get $i32_0)`,
  `(table funcref (elem $i32 $i64)) ${forTypes(type => `(global $${type} (mut ${type}) (${type}.const 5))
    (func $${type} (param ${type} ${type}) (result ${type})
      (if (${type}.eqz (local.get 0)) (then (return (local.get 1)))) (${type}.sub (local.get 0) (local.get 1)))`)}`);
}
