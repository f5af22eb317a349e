// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain whose nodes are Fabric peers and orderers, as `hanse channel new` makes it.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, root } from '../harness/chain.mjs';
import { requirePackages } from '../harness/npm.mjs';
import { freePortsAt } from '../harness/ports.mjs';
import { skip } from '../harness/runner.mjs';

export const fabricTests = join(root, 'tests/conformance/fabric');
requirePackages(fabricTests);
export const load = path => import(join(fabricTests, path));

// Each node takes four ports, 2000 above those of the one before. `more` lists the offsets of other ports to lease.
export const freeFabricPort = (nodes, more = []) => freePortsAt(11_008, [...Array.from({ length: nodes }, (_, i) => 2000 * i), ...more]);
export const kCaPortOffsets = [4, 1004, 2004];  // of `hanse dev --fabric`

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

// Returns the line of [chaincode] that a peer needs on a kernel without version 2 of Landlock, and otherwise ''.
export function sandboxChoice() {
  const version = spawnSync('perl', ['-e', 'print syscall(444, 0, 0, 1)'], { encoding: 'utf8' }).stdout;
  if (Number(version) >= 2) return '';
  skip('the chaincode sandbox', 'this kernel has no Landlock');
  return 'sandbox = false';
}
