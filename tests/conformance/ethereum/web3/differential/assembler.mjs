// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// EVM code out of opcode names, numbers and labels.
const names = {
  0x00: 'STOP ADD MUL SUB DIV SDIV MOD SMOD ADDMOD MULMOD EXP SIGNEXTEND',
  0x10: 'LT GT SLT SGT EQ ISZERO AND OR XOR NOT BYTE SHL SHR SAR CLZ',
  0x20: 'KECCAK256',
  0x30: 'ADDRESS BALANCE ORIGIN CALLER CALLVALUE CALLDATALOAD CALLDATASIZE CALLDATACOPY CODESIZE CODECOPY GASPRICE EXTCODESIZE ' +
    'EXTCODECOPY RETURNDATASIZE RETURNDATACOPY EXTCODEHASH',
  0x40: 'BLOCKHASH COINBASE TIMESTAMP NUMBER PREVRANDAO GASLIMIT CHAINID SELFBALANCE BASEFEE BLOBHASH BLOBBASEFEE',
  0x50: 'POP MLOAD MSTORE MSTORE8 SLOAD SSTORE JUMP JUMPI PC MSIZE GAS JUMPDEST TLOAD TSTORE MCOPY PUSH0',
  0xa0: 'LOG0 LOG1 LOG2 LOG3 LOG4',
  0xf0: 'CREATE CALL CALLCODE RETURN DELEGATECALL CREATE2',
  0xfa: 'STATICCALL', 0xfd: 'REVERT INVALID SELFDESTRUCT',
};
export const opcodes = Object.fromEntries(Object.entries(names).flatMap(([first, list]) =>
  list.split(' ').map((name, i) => [name, Number(first) + i])));
for (let i = 1; i <= 16; i++) Object.assign(opcodes, { [`DUP${i}`]: 0x7f + i, [`SWAP${i}`]: 0x8f + i });

export class Assembler {
  bytes = [];
  labels = new Map();
  uses = [];
  // Opcode names, several in a text; numbers, and addresses in hex, are pushed.
  put(...items) {
    for (const item of items) {
      if (typeof item === 'string' && !item.startsWith('0x')) for (const name of item.split(' ')) this.op(name);
      else this.push(item);
    }
    return this;
  }
  op(name) {
    const code = opcodes[name];
    if (code === undefined) throw new Error(`no opcode ${name}`);
    this.bytes.push(code);
  }
  push(value) {
    const digits = BigInt(value) === 0n ? '' : BigInt(value).toString(16);
    const data = Buffer.from(digits.length % 2 ? '0' + digits : digits, 'hex');
    this.bytes.push(0x5f + data.length, ...data);
  }
  pushLabel(label) { this.uses.push([this.bytes.length + 1, label]); this.bytes.push(0x61, 0, 0); return this; }
  label(name) { this.labels.set(name, this.bytes.length); return this; }          // a place in data
  jumpdest(name) { this.label(name).bytes.push(opcodes.JUMPDEST); return this; }
  data(bytes) { for (const byte of bytes) this.bytes.push(byte); return this; }
  code() {
    for (const [at, label] of this.uses) {
      const place = this.labels.get(label);
      this.bytes[at] = place >> 8, this.bytes[at + 1] = place & 255;
    }
    return Uint8Array.from(this.bytes);
  }
}
