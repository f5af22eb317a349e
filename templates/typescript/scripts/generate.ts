// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes generated/: the artifacts as constants, from which viem infers the type of every call, and the bundled page.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { build } from 'esbuild';

const contracts: Record<string, unknown> = {};
for (const file of readdirSync('artifacts').filter(name => name.endsWith('.json'))) {
  const { contractName, sourceName = '', abi, bytecode, linkReferences = {}, userdoc = {} } = JSON.parse(readFileSync(`artifacts/${file}`, 'utf8'));
  contracts[contractName] = { name: contractName, sourceName, abi, bytecode, linkReferences, notice: userdoc.notice ?? '', methods: userdoc.methods ?? {} };
}

rmSync('generated', { recursive: true, force: true });
mkdirSync('generated');
writeFileSync('generated/contracts.ts', `export const contracts = ${JSON.stringify(contracts, null, 2)} as const;\n`);

if (existsSync('page')) {
  await build({
    entryPoints: ['page/index.html', 'page/main.ts', 'page/style.css'],
    loader: { '.html': 'copy' },
    bundle: true,
    format: 'esm',
    outdir: 'generated/page',
  });
}
