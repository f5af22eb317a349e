// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Solidity compiler that the demo installs.
import { createRequire } from 'node:module';
import { setFlagsFromString } from 'node:v8';

/**
 * Takes and returns solc's standard JSON.
 * @param {object} input
 * @param {(path: string) => { contents: string } | { error: string }} [readImport]
 */
export function runSolc(input, readImport) {
  // solc is a large WebAssembly module. Optimising it takes V8 longer than solc takes to compile a test's contracts.
  setFlagsFromString('--no-wasm-tier-up');
  setFlagsFromString('--no-wasm-dynamic-tiering');
  const solc = createRequire(new URL('../../../demo/package.json', import.meta.url))('solc');
  return JSON.parse(solc.compile(JSON.stringify(input), readImport && { import: readImport }));
}
