// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compiles the contract library's ABIs while the page is built, so that they cannot differ from its sources.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const read = path => readFileSync(new URL(path, import.meta.url), 'utf8');

/** Returns the distinct functions, events and errors of contracts/src, each as JSON. */
function libraryEntries() {
  const list = directory =>
    readdirSync(new URL(`../contracts/src/${directory}`, import.meta.url), { withFileTypes: true }).flatMap(one =>
      one.isDirectory() ? list(`${directory}${one.name}/`) : directory + one.name,
    );
  const paths = list('').filter(path => path.endsWith('.sol') && !path.includes('/mocks/'));
  const input = {
    language: 'Solidity',
    sources: Object.fromEntries(paths.map(path => [path, { content: read(`../contracts/src/${path}`) }])),
    settings: { outputSelection: Object.fromEntries(paths.map(path => [path, { '*': ['abi'] }])) },
  };
  const solc = createRequire(import.meta.url)('solc');
  const { errors = [], contracts } = JSON.parse(
    solc.compile(JSON.stringify(input), { import: path => ({ contents: read(`node_modules/${path}`) }) }),
  );
  const error = errors.find(one => one.severity === 'error');
  if (error) throw new Error(error.formattedMessage);
  const entries = Object.values(contracts).flatMap(file => Object.values(file).flatMap(contract => contract.abi));
  const withoutSourceTypes = (key, value) => (key === 'internalType' ? undefined : value);
  return [...new Set(entries.filter(one => one.name).map(one => JSON.stringify(one, withoutSourceTypes)))];
}

export function libraryAbi() {
  const ID = 'virtual:library-abi';
  return {
    name: 'library-abi',
    resolveId: id => (id === ID ? `\0${ID}` : undefined),
    load: id => (id === `\0${ID}` ? `export default ${JSON.stringify(libraryEntries())};` : undefined),
  };
}
