// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Contracts compiled by the solc that the demo installs.
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import '../../../e2e/harness/chain.mjs'; // checks that the demo's packages are installed
import { runSolc } from '../../../e2e/harness/solc.mjs';
import { folder, here } from './programs.mjs';

const demoPackages = join(here, '../../../../demo/node_modules');

function readImport(path) {
  const file = join(demoPackages, path);
  return existsSync(file) ? { contents: readFileSync(file, 'utf8') } : { error: `there is no ${path}` };
}

function compile(files, read) {
  const input = {
    language: 'Solidity',
    sources: Object.fromEntries(files.map(name => [name, { content: read(name) }])),
    settings: {
      optimizer: { enabled: true, runs: 200 },
      outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } },
    },
  };
  const output = runSolc(input, readImport);
  const errors = (output.errors ?? []).filter(each => each.severity === 'error');
  if (errors.length) throw new Error(errors.map(each => each.formattedMessage).join('\n'));
  const ours = files.flatMap(file => Object.entries(output.contracts[file]));
  return Object.fromEntries(ours.map(([name, { abi, evm }]) => [name, { abi, bytecode: `0x${evm.bytecode.object}` }]));
}

// name → { abi, bytecode }, and the file that holds the same. Compiling takes seconds: it is done once for each text.
export function compiled(files, sources = join(here, 'contracts')) {
  const read = name => readFileSync(join(sources, name), 'utf8');
  const versions = readFileSync(join(here, '../../../../demo/package-lock.json'));
  const file = join(
    folder,
    `contracts-${createHash('sha256').update(versions).update(files.map(read).join()).digest('hex').slice(0, 16)}.json`,
  );
  if (!existsSync(file)) {
    const draft = `${file}.${randomUUID()}`; // Another test may read the file at any time.
    writeFileSync(draft, JSON.stringify(compile(files, read)));
    renameSync(draft, file);
  }
  return { contracts: JSON.parse(readFileSync(file, 'utf8')), file };
}
