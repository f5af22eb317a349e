// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The TypeScript client in wallet/src, bundled and with its prover loaded.
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { requirePackages } from '../e2e/harness/npm.mjs';

const pathOf = relative => fileURLToPath(new URL(relative, import.meta.url));
requirePackages(pathOf('.'));

// The output must be below this directory, so that it imports this directory's packages.
const outfile = pathOf(`node_modules/.client-${randomUUID()}.mjs`);
createRequire(import.meta.url)('esbuild').buildSync({
  entryPoints: [pathOf('../../wallet/src/index.ts')],
  alias: { '@hanse/verifier': pathOf('../../verifiers/typescript/src/index.ts') },
  external: ['@noble/*', '@solana/*'],
  tsconfigRaw: '{}',
  format: 'esm',
  bundle: true,
  outfile,
});

export const client = await import(pathToFileURL(outfile).href).finally(() => rmSync(outfile));

await client.loadProver(readFileSync(pathOf('node_modules/@solana/zk-sdk/dist/web/index_bg.wasm')));
