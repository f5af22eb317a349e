// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Loads the pinned soljson.js in Node.js as a compiler for SM groups, whose KECCAK256 opcode computes SM3.
//
// solc derives selectors, topics, storage slots and folded constants from one function, keccak256() in libsolutil. This
// file redirects that function to SM3, in memory. It finds the function by its code, so a new solc release may need
// another search. The node checks the selectors of each compilation, and tests/console/sm.mjs checks the other uses.
const assert = require('node:assert');
const { createHash } = require('node:crypto');

const FUNCTION_SECTION = 3,
  CODE_SECTION = 10;
const NOP = 0x01,
  END = 0x0b,
  CALL = 0x10,
  CALL_INDIRECT = 0x11,
  LOCAL_GET = 0x20,
  I32_CONST = 0x41,
  I64_CONST = 0x42,
  I32_SUB = 0x6b,
  I64_ROTL = 0x89;
const TABLE_SIZE = [0xfc, 0x10, 0];
const { Module } = WebAssembly;

/** @param {number} number @returns {number[]} Its unsigned LEB128 bytes. */
const encoded = number => (number < 128 ? [number] : [(number % 128) + 128, ...encoded(number >> 7)]);

/** @param {Buffer} wasm @returns {{ types: number[], bodies: Buffer[] }} The bodies are views of `wasm`. */
function readFunctions(wasm) {
  const types = [],
    bodies = [];
  let offset = 8;
  /** @returns {number} */
  function readNumber() {
    const byte = wasm[offset++];
    return byte < 128 ? byte : byte - 128 + 128 * readNumber();
  }
  while (offset < wasm.length) {
    const section = wasm[offset++],
      size = readNumber(),
      end = offset + size;
    const count = readNumber();
    for (let i = 0; section === FUNCTION_SECTION && i < count; i++) types.push(readNumber());
    for (let i = 0; section === CODE_SECTION && i < count; i++) {
      const length = readNumber();
      bodies.push(wasm.subarray(offset, offset + length));
      offset += length;
    }
    offset = end;
  }
  return { types, bodies };
}

/** Makes keccak256(result, input) call the last function in the module's table. @param {Buffer} wasm */
function redirectHash(wasm) {
  const { types, bodies } = readFunctions(wasm);
  // keccak256() is the only caller of the Keccak permutation, which its rotations identify.
  const importCount = Module.imports(new Module(wasm)).filter(one => one.kind === 'function').length;
  const permutation =
    importCount +
    bodies.findIndex(body => [44, 61, 62].every(bits => body.includes(Buffer.from([I64_CONST, bits, I64_ROTL]))));
  const call = Buffer.from([CALL, ...encoded(permutation)]);
  const [index, another] = bodies.flatMap((body, i) => (body.includes(call) ? [i] : []));
  assert(index !== undefined && another === undefined, 'cannot find keccak256() in this solc release');
  const body = bodies[index].fill(NOP),
    noLocals = 0;
  body.set([
    noLocals,
    LOCAL_GET,
    0,
    LOCAL_GET,
    1,
    ...TABLE_SIZE,
    I32_CONST,
    1,
    I32_SUB,
    CALL_INDIRECT,
    ...encoded(types[index]),
    0,
  ]);
  body[body.length - 1] = END;
}

/** @param {Uint8Array} binary */
WebAssembly.Module = function (binary) {
  WebAssembly.Module = Module;
  const wasm = Buffer.from(binary);
  redirectHash(wasm);
  return new Module(wasm);
};
const solc = require('./soljson.js');

/** @param {number} result The address of 32 bytes. @param {number} input The address of a pointer and a size. */
function sm3(result, input) {
  const [start, size] = solc.HEAPU32.subarray(input >>> 2);
  solc.HEAPU8.set(
    createHash('sm3')
      .update(solc.HEAPU8.subarray(start, start + size))
      .digest(),
    result >>> 0,
  );
}
solc.addFunction(sm3, 'vii');
module.exports = solc;
