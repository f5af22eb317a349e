// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Contracts for a group of the SM suite, from a solc that knows only Keccak: in their Yul, the selectors and topics become those of SM3.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ethers } from '../../e2e/harness/chain.mjs';
import { runSolc } from '../../e2e/harness/solc.mjs';

export const sm3 = text => `0x${createHash('sm3').update(text).digest('hex')}`;

// Without the optimizer: it would compute hashes of storage slots with Keccak, while the group's KECCAK256 computes SM3.
function compile(language, content, wanted) {
  const input = { language, sources: { source: { content } }, settings: { outputSelection: { '*': { '*': wanted } } } };
  const output = runSolc(input);
  const errors = (output.errors ?? []).filter(each => each.severity === 'error');
  if (errors.length) throw new Error(errors.map(each => each.formattedMessage).join('\n'));
  return output.contracts.source;
}

// As Yul has the hash of a signature: a topic, a selector, and a selector at the beginning of a word.
const forms = hash => [hash, hash.slice(0, 10), hash.slice(0, 10).padEnd(66, '0')];

// Only the contract's own signatures change: it cannot call another one by a function's name.
function bytecode(abi, yul) {
  const own = abi.filter(each => each.name).map(each => ethers.Fragment.from(each).format());
  const others = new Map([...own, 'Error(string)', 'Panic(uint256)'].flatMap(signature =>
    forms(ethers.id(signature)).map((form, i) => [BigInt(form), forms(sm3(signature))[i]])));
  const changed = yul.replace(/\b(?:0x[\da-f]+|\d+)\b/g, number => others.get(BigInt(number)) ?? number);
  return `0x${Object.values(compile('Yul', changed, ['evm.bytecode.object']))[0].evm.bytecode.object}`;
}

// name → { abi, bytecode }, of files that import nothing. An interface has no Yul.
export function compiledForSm(files, sources) {
  const all = files.flatMap(file => Object.entries(compile('Solidity', readFileSync(join(sources, file), 'utf8'), ['abi', 'ir'])));
  return { contracts: Object.fromEntries(all.map(([name, { abi, ir }]) => [name, { abi, bytecode: ir ? bytecode(abi, ir) : '0x' }])) };
}
