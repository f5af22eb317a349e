// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain whose nodes are Fabric peers and orderers, as `hanse channel new` makes it.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, freePorts, root } from '../harness/chain.mjs';
import { requirePackages } from '../harness/npm.mjs';

export const fabricTests = join(root, 'tests/conformance/fabric');
requirePackages(fabricTests);
export const load = path => import(join(fabricTests, path));

// Each node takes four ports, 2000 above those of the one before. Modulo 16 they are apart from those that the chain has chosen.
export async function freeFabricPort(nodes) {
  for (;;) {
    const first = await freePorts(11_008, 4), others = [];
    for (let i = 1; i < nodes; i++) others.push(await freePorts(first + 2000 * i, 4, 1) === first + 2000 * i);
    if (others.every(Boolean)) return first;
  }
}

export function editSettings(chain, i, change) {
  const file = join(chain.dir, `node${i}/fabric.ini`);
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}
export const without = section => text => text.replace(new RegExp(`^\\[${section}\\]\n(?:(?!\\[).*\n)*`, 'm'), '');

// Calls body(chain, descriptor) once the nodes serve. Only the first `orderers` of them order; `prepare` runs before the channel is made.
export function acceptChannel(name, { nodes = 2, orderers = nodes, args = [], chainArgs = [], prepare = () => {} }, body) {
  return accept(name, { nodes, args: ['--console', 'admin', ...chainArgs] }, async chain => {
    chain.run('channel', 'new', 'unused', '--dir', chain.dir, '--no-join', '--fabric-port', String(await freeFabricPort(nodes)));
    for (let i = orderers; i < nodes; i++) editSettings(chain, i, without('orderer'));
    await prepare(chain);
    const descriptor = chain.json('channel', 'new', 'mychannel', '--dir', chain.dir, ...args);
    chain.start();
    await body(chain, descriptor);
  });
}
