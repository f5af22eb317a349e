// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the checked-in ABI and bytecode of Inventory.sol for each compiler, so that tests need no compiler.
// Run `npm install && node compile.mjs` in this directory after changing a contract.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const file = name => new URL(name, import.meta.url);
const sources = Object.fromEntries(
  ['Inventory.sol', 'Table.sol'].map(name => [name, { content: readFileSync(file(name), 'utf8') }]));
const settings = { optimizer: { enabled: true }, outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } };

for (const version of ['0.4.25', '0.6.10']) {
  const solc = require(`solc-${version}`);
  const compile = solc.compileStandardWrapper ?? solc.compile;
  const output = JSON.parse(compile(JSON.stringify({ language: 'Solidity', sources, settings })));
  const errors = (output.errors ?? []).filter(each => each.severity === 'error');
  if (errors.length) throw new Error(errors.map(each => each.formattedMessage).join('\n'));
  const { abi, evm } = output.contracts['Inventory.sol'].Inventory;
  mkdirSync(file(version), { recursive: true });
  writeFileSync(file(`${version}/Inventory.abi`), `${JSON.stringify(abi)}\n`);
  writeFileSync(file(`${version}/Inventory.bin`), evm.bytecode.object);
}
