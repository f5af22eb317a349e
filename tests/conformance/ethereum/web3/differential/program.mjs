// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Random contracts that run: the writer knows how high the stack is, keeps memory small, and calls what exists. One in
// twenty has a byte changed afterwards, so that what is not valid is met as well. Left out is what two chains cannot agree
// on: time, block numbers and their hashes.
import { Assembler, opcodes } from './assembler.mjs';
import { precompileCall } from './precompiles.mjs';

export const slotCount = 4;            // slots that programs write, and that `dump` shows
export const dumpSize = 7;             // a call with so many bytes answers the slots

const unary = 'ISZERO NOT CLZ'.split(' ');
const binary = 'ADD MUL SUB DIV SDIV MOD SMOD SIGNEXTEND LT GT SLT SGT EQ AND OR XOR BYTE SHL SHR SAR'.split(' ');
const ternary = 'ADDMOD MULMOD'.split(' ');
const environment = ('ADDRESS ORIGIN CALLER CALLVALUE CALLDATASIZE CODESIZE GASPRICE RETURNDATASIZE COINBASE GASLIMIT CHAINID SELFBALANCE BASEFEE ' +
  'BLOBBASEFEE PC MSIZE GAS').split(' ');
const ones = (1n << 256n) - 1n;
const numberOf = bytes => BigInt('0x' + Buffer.from(bytes).toString('hex'));
// The first 32 bytes as the word that has them in front.
const wordOf = bytes => numberOf(bytes.slice(0, 32)) << BigInt(8 * Math.max(0, 32 - bytes.length));

class Writer {
  constructor(random, world) {
    this.random = random, this.world = world;
    this.code = new Assembler();
    this.height = 0, this.floor = 0;   // what a loop or a branch found on the stack stays as it is
    this.labels = 0;
  }
  number() {
    const { random } = this;
    return random.weighted([
      [5, () => BigInt(random.below(5))], [3, () => BigInt(random.below(300))], [1, () => ones], [1, () => 1n << 255n],
      [1, () => ones - BigInt(random.below(300))], [2, () => 1n << BigInt(random.below(256))],
      [2, () => numberOf(random.bytes(random.between(1, 32)))], [1, () => BigInt(this.address())]])();
  }
  address() {
    const { random, world } = this;
    return random.weighted([[8, () => random.pick(world.contracts)], [1, () => world.harness], [1, () => world.sender],
      [1, () => '0x' + Buffer.from(random.bytes(20)).toString('hex')]])();
  }
  push(...values) { for (const value of values) this.code.push(value), this.height++; }
  op(name, pops, pushes) { this.code.op(name), this.height += pushes - pops; }
  // Arguments from the stack where there are some, otherwise new ones.
  want(count) {
    for (let fresh = 0; fresh < count && (this.height - this.floor < count || this.random.chance(30)); fresh++) this.push(this.number());
  }
  memory() { return [this.random.below(160), this.random.weighted([[4, 32], [1, 0], [2, this.random.below(100)]])]; }   // offset, size
  block(steps) { for (let i = 0; i < steps; i++) this.random.weighted(this.steps)(); }

  // Leaves the stack as high as it was.
  level(steps) {
    const floor = this.floor, height = this.height;
    this.floor = height;
    this.block(steps);
    while (this.height > height) this.op('POP', 1, 0);
    this.floor = floor;
  }
  branch() {
    const after = `after${this.labels++}`;
    this.want(1);
    this.code.pushLabel(after), this.height++;
    this.op('JUMPI', 2, 0);
    this.level(this.random.between(1, 6));
    this.code.jumpdest(after);
  }
  loop() {
    const again = `again${this.labels++}`;
    this.push(this.random.between(1, 6));
    this.code.jumpdest(again);
    this.level(this.random.between(1, 5));
    this.push(1);
    this.code.put('SWAP1 SUB DUP1');
    this.code.pushLabel(again).op('JUMPI');
    this.height--;
    this.op('POP', 1, 0);
  }
  call() {
    const { random } = this, kind = random.weighted([[6, 'CALL'], [1, 'CALLCODE'], [2, 'DELEGATECALL'], [2, 'STATICCALL']]);
    const [inAt, inSize] = this.memory(), [outAt, outSize] = this.memory(), hasValue = kind === 'CALL' || kind === 'CALLCODE';
    this.push(outSize, outAt, inSize, inAt);
    if (hasValue) this.push(random.chance(70) ? 0 : random.below(4));
    this.push(this.address());
    if (random.chance(25)) this.op('GAS', 0, 1); else this.push(random.below(50_000));
    this.op(kind, hasValue ? 7 : 6, 1);
  }
  precompile() {
    const { address, input } = precompileCall(this.random);
    for (let at = 0; at < input.length; at += 32) this.code.put(wordOf(input.subarray(at)), 192 + at, 'MSTORE');
    this.push(this.random.below(100), 0, input.length, 192, address);
    this.op('GAS', 0, 1);
    this.op('STATICCALL', 6, 1);
  }
  create() {
    const { random } = this, salted = random.chance(50);
    // The created contract's code runs this: stores, maybe dies, and answers a few bytes.
    const made = new Assembler().put(random.below(3), random.below(3), 'SSTORE');
    random.weighted([
      [4, () => made.put(random.below(20), 0, 'RETURN')], [1, () => made.put(4, 0, 'REVERT')],
      [1, () => made.put(this.address(), 'SELFDESTRUCT')], [1, () => made.put('CALLER SLOAD', 0, 'MSTORE', 32, 0, 'RETURN')],
      [1, () => made.put(0xef, 0, 'MSTORE8', 1, 0, 'RETURN')]])();
    const init = made.code();
    this.push(wordOf(init), 0);
    this.op('MSTORE', 2, 0);
    if (salted) this.push(random.below(3));
    this.push(Math.min(init.length, 32), 0, random.chance(80) ? 0 : 1);
    this.op(salted ? 'CREATE2' : 'CREATE', salted ? 4 : 3, 1);
  }

  simple(names, pops) { return () => { this.want(pops); this.op(this.random.pick(names), pops, 1); }; }
  power() { return () => { this.want(1); this.push(this.number()); this.op('EXP', 2, 1); }; }
  copy(name) { return () => { const [at, size] = this.memory(); this.push(size, this.random.below(64), at); this.op(name, 3, 0); }; }
  reaching(name) {
    const isDup = name === 'DUP';
    return () => {
      const depth = Math.min(16, this.height - this.floor - (isDup ? 0 : 1));
      if (depth > 0) this.op(`${name}${this.random.between(1, depth)}`, 0, isDup ? 1 : 0);
    };
  }
  returnDataCopy() {
    if (this.random.chance(15)) this.push(this.random.below(40));   // more than there is, mostly: that takes all gas
    else this.op('RETURNDATASIZE', 0, 1);
    this.push(0, this.random.below(100));
    this.op('RETURNDATACOPY', 3, 0);
  }
  log() {
    const topics = this.random.below(5), [at, size] = this.memory();
    for (let i = 0; i < topics; i++) this.push(this.number());
    this.push(size, at);
    this.op(`LOG${topics}`, topics + 2, 0);
  }
  // What takes a place, and gives or takes a word.
  get(name, place) { return () => { this.push(place()); this.op(name, 1, 1); }; }
  set(name, place) { return () => { this.want(1); this.push(place()); this.op(name, 2, 0); }; }

  slot = () => this.random.below(slotCount);
  near = () => this.random.below(160);
  steps = [
    [6, this.simple(unary, 1)], [14, this.simple(binary, 2)], [3, this.simple(ternary, 3)], [1, this.power()],
    [8, () => this.op(this.random.pick(environment), 0, 1)],
    [5, this.reaching('DUP')], [4, this.reaching('SWAP')], [2, () => { if (this.height > this.floor) this.op('POP', 1, 0); }],
    [5, this.set('MSTORE', this.near)], [1, this.set('MSTORE8', this.near)], [3, this.get('MLOAD', this.near)],
    [5, this.get('SLOAD', this.slot)], [6, this.set('SSTORE', this.slot)],
    [2, this.get('TLOAD', this.slot)], [2, this.set('TSTORE', this.slot)],
    [2, this.get('CALLDATALOAD', this.near)], [1, this.get('BLOBHASH', () => this.random.below(2))],
    [1, this.copy('CALLDATACOPY')], [1, this.copy('CODECOPY')], [1, this.copy('MCOPY')], [1, () => this.returnDataCopy()],
    [1, this.get('BALANCE', () => this.address())], [1, this.get('EXTCODESIZE', () => this.address())], [1, this.get('EXTCODEHASH', () => this.address())],
    [1, () => { const [at, size] = this.memory(); this.push(size, this.near(), at, this.address()); this.op('EXTCODECOPY', 4, 0); }],
    [2, () => { const [at, size] = this.memory(); this.push(size, at); this.op('KECCAK256', 2, 1); }],
    [2, () => this.log()], [4, () => this.branch()], [2, () => this.loop()],
    [4, () => this.call()], [2, () => this.precompile()], [1, () => this.create()]];

  end() {
    const { random, code } = this;
    while (this.height > this.floor && random.chance(60)) this.push(random.below(4) * 32), this.op('MSTORE', 2, 0);
    const [at, size] = this.memory();
    random.weighted([[12, () => code.put(96, 0, 'RETURN')], [3, () => code.put('STOP')], [3, () => code.put(size, at, 'REVERT')],
      [2, () => code.put(this.address(), 'SELFDESTRUCT')], [1, () => code.put('INVALID')], [1, () => {}]])();
  }
}

function runtime(random, world) {
  const writer = new Writer(random, world), { code } = writer;
  code.put('CALLDATASIZE', dumpSize, 'XOR').pushLabel('program').put('JUMPI');
  for (let slot = 0; slot < slotCount; slot++) code.put(slot, 'SLOAD', slot * 32, 'MSTORE');
  code.put(slotCount * 32, 0, 'RETURN').jumpdest('program');
  writer.block(random.between(4, 40));
  writer.end();
  return code.code();
}

// Whether it asks for the block's number, time, hash or chance.
function asksForTheBlock(code) {
  for (let at = 0; at < code.length; at++) {
    if (['BLOCKHASH', 'TIMESTAMP', 'NUMBER', 'PREVRANDAO'].some(name => opcodes[name] === code[at])) return true;
    if (code[at] >= opcodes.PUSH0 && code[at] < opcodes.DUP1) at += code[at] - opcodes.PUSH0;
  }
  return false;
}

function withAChangedByte(random, code) {
  const changed = Uint8Array.from(code);
  changed[random.between(20, code.length - 1)] = random.below(256);
  return asksForTheBlock(changed) ? code : changed;
}

// Code that creates a random contract, after something random if `busy`: that may take all gas that it is given.
export function randomContract(random, world, busy) {
  let body = runtime(random, world);
  if (random.chance(5)) body = withAChangedByte(random, body);
  const writer = new Writer(random, world);
  if (busy) writer.level(random.between(1, 20));
  return writer.code.put(body.length, 'DUP1').pushLabel('body').put(0, 'CODECOPY', 0, 'RETURN').label('body').data(body).code();
}
