// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The slowest modules known for each price in bridge/wasm/src/prices.rs, in the text format.
import { randomBytes, times } from '../../tests/e2e/wasm-engines/modules.mjs';

export const repeat = (count, make) => times(count, make).join(' ');
export const forever = body => `(loop ${body} (br 0))`;
export const stylus = (body, rest = '', pages = 1) => `(module ${rest} (memory (export "memory") ${pages})
  (func (export "user_entrypoint") (param $size i32) (result i32) (local $a i32) (local $b i32) (local $c i64) ${body} (i32.const 0)))`;

const random = randomBytes('wasm-gas', 1 << 19);
// Too many instructions, in too random an order, for the CPU to predict the interpreter's dispatch.
const shuffled = (count, choices) => repeat(count, i => choices[random[i] % choices.length]);
const nextRandom = '(local.tee $a (i32.add (i32.mul (local.get $a) (i32.const 1664525)) (i32.const 1013904223)))';
const randomBits = bits => `(i32.shr_u ${nextRandom} (i32.const ${32 - bits}))`;
const randomAddress = i => `(i32.const ${random.readUInt32LE(4 * i) % 0x3fff0 * 64 + 62})`;
const parameters = `(param ${'i32 '.repeat(32)})`;

// Links 16 MiB into one random cycle. Each pointer straddles two cache lines.
const linkMemory = `(loop
  (i32.store offset=62 (local.get $a)
    (local.tee $a (i32.and (i32.add (i32.mul (local.get $a) (i32.const 1664525)) (i32.const 1580160)) (i32.const 0xffff80))))
  (br_if 0 (local.get $a)))`;

// Each runs until it is out of gas.
export const endless = {
  'empty loop': stylus(forever('')),
  'unpredictable arithmetic': stylus(forever(`local.get $a ${shuffled(200_000, ['i32.clz', 'i32.ctz', 'i32.popcnt', 'i32.extend8_s', 'i32.extend16_s'])} local.set $a`)),
  'unpredictable arguments': stylus(forever(repeat(3000, i =>
    `${repeat(32, j => ['local.get $a', 'i32.const 1', 'local.get $b', 'i32.const 0'][random[32 * i + j] % 4])} call 0`)), `(func ${parameters})`),
  'division': stylus(forever(`local.get $c ${'i64.const -99 i64.or i64.const 3 i64.div_s '.repeat(100)} local.set $c`)),
  'br_table': stylus(`loop $top ${'block '.repeat(512)} ${randomBits(9)} br_table ${repeat(512, i => i)} ${'end br $top '.repeat(512)} end`),
  'calls': stylus(forever(repeat(50_000, i => `call ${random.readUInt16LE(2 * i) % 4000}`)), '(func)'.repeat(4000)),
  'indirect calls': stylus(forever(repeat(30_000, i => `i32.const ${random.readUInt16LE(2 * i) % 4000} call_indirect`)),
    `${'(func)'.repeat(4000)} (table funcref (elem ${repeat(4000, i => i)}))`),
  'locals': stylus(forever('call 0'), `(func (local ${'i64 '.repeat(4000)}))`),
  'dependent loads': stylus(linkMemory + forever(`local.get $a ${'i32.load offset=62 '.repeat(100)} local.set $a`), '', 256),
  'random stores': stylus(forever(repeat(25_000, i => `(i64.store ${randomAddress(i)} (local.get $c))`)), '', 256),
  'small memory.copy': stylus(forever(repeat(15_000, i => `(memory.copy ${randomAddress(2 * i)} ${randomAddress(2 * i + 1)} (i32.const ${random[i]}))`)), '', 256),
  'large memory.copy': stylus(forever('(memory.copy (i32.const 1) (i32.const 0x800020) (i32.const 0x7f0000))'), '', 256),
  'large memory.fill': stylus(forever('(memory.fill (i32.const 1) (i32.const 1) (i32.const 0xff0000))'), '', 256),
  'memory.grow by 0': stylus(forever('(drop (memory.grow (i32.const 0)))')),
};

const unused = (body, rest = '') => stylus('', `${rest} (func (param i32) ${body})`);

// Each returns immediately, so the cost is in loading and instantiation.
export const shapes = {
  'smallest module': stylus(''),
  'functions': stylus('', '(func call 0)'.repeat(4095)),
  'parameters': stylus('', `(func ${parameters} call 4000)`.repeat(4000) + '(func)'),
  'types': stylus('', repeat(500, i => `(type (func (param ${repeat(9, bit => (i >> bit & 1 ? 'i32' : 'i64'))})))`)),
  'imports': stylus('', '(import "vm_hooks" "create2" (func (param i32 i32 i32 i32 i32 i32)))'.repeat(128)),
  'exports': stylus('', repeat(1000, i => `(export "${i}" (func 0))`)),
  'globals': stylus('', '(global (mut i64) (i64.const 1))'.repeat(256)),
  'table': stylus('', `(table funcref (elem ${'0 '.repeat(4096)}))`),
  'data segments': stylus('', repeat(1024, i => `(data (i32.const ${64 * i}) "x")`)),
  'data': stylus('', `(data (i32.const 0) "${'x'.repeat(900_000)}")`, 14),
  'initial pages': stylus('', '', 256),
  'grown pages': stylus('(loop (br_if 0 (i32.ne (memory.grow (i32.const 1)) (i32.const -1))))'),
  'locals': unused(`(local ${'i64 '.repeat(4095)})`),
  'one-byte instructions': unused(`local.get 0 ${shuffled(60_000, ['i32.clz', 'i32.eqz', 'i32.popcnt', 'i32.extend8_s'])} drop`),
  'loops': unused('loop call 0 end '.repeat(5900), '(func)'),
  'nested loops': unused(`${'loop (result i32) '.repeat(1000)} local.get 0 ${'end '.repeat(1000)} drop `.repeat(5)),
  'runs': unused(`${'call 0 '.repeat(20)} ${'block local.get 0 br_if 0 return end '.repeat(4000)}`, '(func)'),
  'returns': unused(`${'call 0 '.repeat(20)} ${'block return end '.repeat(5400)}`, '(func)'),
  'branches': unused(`block (result i32) local.get 0 local.get 0 ${'local.get 0 br_if 0 '.repeat(15_000)} drop end drop`),
  'branch tables': unused(`block block local.get 0 br_table ${'0 1 '.repeat(2000)} end end `.repeat(15)),
  'deep operand stacks': unused(`${'local.get 0 '.repeat(1000)} ${'local.get 0 block end local.set 0 '.repeat(8000)} return`),
  'unreachable calls': unused(`unreachable ${'call 0 '.repeat(30_000)}`, `(func ${parameters})`),
};
