// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import vue from '@vitejs/plugin-vue';
import { libraryAbi } from './library-abi.mjs';

// licences.txt: those of every package of which something is in the page.
function licences() {
  const generateBundle = function (_, bundle) {
    const ids = Object.values(bundle).flatMap(chunk => Object.keys(chunk.modules ?? {}));
    ids.push(fileURLToPath(new URL('node_modules/lucide-static', import.meta.url))); // Only icons.css refers to it.
    const folders = new Set(ids.flatMap(id => id.match(/\/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
    const texts = [...folders].sort().map(folder => {
      const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
      const files = readdirSync(folder).filter(file => /^licen[cs]e/i.test(file));
      return [
        `npm: ${name} ${version}, ${license}`,
        ...files.map(file => readFileSync(`${folder}/${file}`, 'utf8')),
      ].join('\n\n');
    });
    this.emitFile({ type: 'asset', fileName: 'licences.txt', source: texts.join('\n\n') });
  };
  return { name: 'licences', generateBundle };
}

const node = { target: 'http://127.0.0.1:8600' };
// The node's console, and the page of `hanse deploy console`.
const input = ['index.html', 'deploy.html'];
const verifier = fileURLToPath(new URL('../verifiers/typescript/src', import.meta.url));
const wallet = fileURLToPath(new URL('../wallet/src', import.meta.url));

// Resolves the packages that these two libraries import from this directory. Vite's `dedupe` would also force this
// directory's @noble packages on ethers, which needs older ones.
const sharedPackages = {
  name: 'shared-packages',
  enforce: 'pre',
  resolveId(id, importer) {
    const isShared = /^@(noble|solana)\//.test(id) && [verifier, wallet].some(source => importer?.startsWith(source));
    return isShared ? this.resolve(id, import.meta.filename) : null;
  },
};

export default {
  base: './', // A proxy may serve the console under a path.
  plugins: [vue(), licences(), libraryAbi(), sharedPackages],
  // These libraries are built from their sources, with this directory's copies of their packages.
  resolve: { alias: { '@hanse/verifier': `${verifier}/index.ts`, '@hanse/wallet': `${wallet}/index.ts` } },
  // The library of SM3 asks for Node's crypto only where a browser's is missing.
  build: {
    target: 'es2022',
    reportCompressedSize: false,
    chunkSizeWarningLimit: 1800,
    rolldownOptions: { input, external: ['crypto'] },
  },
  server: { proxy: { '/api': node, '/solc': node }, fs: { allow: ['.', '../contracts/src', verifier, wallet] } },
};
