// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the interfaces with the function tables in the node's sources.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../harness/chain.mjs';
import { abiOf, addresses, builtIns, toAddress } from './project.mjs';

function readSources(directory) {
  return readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' })
    .filter(name => /(?<!_test|_fuzz|_fixture)\.[ch]pp$/.test(name))
    .map(name => readFileSync(join(root, directory, name), 'utf8'));
}

// Returns "ADDRESS SIGNATURE" for each function and event of the contracts that precompiled.cpp registers.
function listNodeSignatures() {
  const sources = readSources('src/computing/precompiled');
  const text = [...sources, ...readSources('src/protocol')].join('\n');
  const resolve = term => (term.startsWith('k') ? text.match(`\\b${term} = (built_in\\(\\w+\\)|"[^"]*")`)[1] : term);
  const describe = (address, signature) => `${toAddress(resolve(address).match(/0x\w+/)[0])} ${JSON.parse(resolve(signature))}`;
  const found = [...text.matchAll(/call\.log\((\w+),\s*("[^"]+")/g)].map(([, address, event]) => describe(address, event));
  for (const contract of text.match(/const Contract& contract :\s*\{([^}]+)\}/)[1].match(/\w+/g)) {
    const definition = new RegExp(`Contract ${contract}\\(\\) \\{\\s*return \\{([^,]+),\\s*(\\w+)`);
    const source = sources.find(file => definition.test(file));
    assert.ok(source, `cannot find the definition of ${contract}()`);
    const [, address, table] = source.match(definition);
    const entries = source.match(`Function ${table}\\[\\] = \\{([^]*?)\\};`)[1];
    for (const [, signature] of entries.matchAll(/\{\s*("[^"]+"|\w+),/g)) {
      // Solidity cannot declare the alias of verifyProductProof whose signature contains spaces.
      if (signature !== 'kFallback') found.push(describe(address, signature.replaceAll(' ', '')));
    }
  }
  return new Set(found);
}

export function checkSignatures() {
  // The node has one function table for both kinds of table.
  const tableTypes = ['ITable', 'IKVTable'];
  const declared = builtIns.flatMap(({ type, address }) => (tableTypes.includes(type) ? tableTypes : [type])
    .flatMap(name => abiOf(name).fragments)
    .map(fragment => `${address} ${fragment.format()}`));
  assert.ok(declared.length > 0);
  assert.deepEqual(declared.sort(), [...listNodeSignatures()].sort());
  assert.deepEqual(addresses, Object.fromEntries(builtIns.map(({ name, address }) => [name, address])));
}
