// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse contract` with WebAssembly files, on a chain with the standard group `group0` and the SM group `sm`.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rpc } from '../harness/chain.mjs';
import { abi, calldata, counters, invalidModules } from './counters.mjs';

const [stylus, liquid] = counters;
const viaGroup = (chain, group) => ['--rpc', chain.native(0), '--group', group];

export function assertFails(command, reason) {
  assert.throws(command, { status: 1, stderr: reason });
}

function save(chain, name, contents) {
  const file = join(chain.dir, name);
  writeFileSync(file, contents);
  return file;
}

export function deployByCommand(chain, { module }, ...args) {
  const files = [save(chain, 'counter.wasm', module), '--abi', save(chain, 'counter.abi', JSON.stringify(abi))];
  return chain.json('contract', 'deploy', ...files, ...args, '--from', 'test0').contract;
}

export function checkFiles(chain) {
  for (const { kind, module } of counters) {
    const summary = chain.json('contract', 'check', save(chain, 'counter.wasm', module));
    assert.deepEqual([summary.interface, summary.size, summary.pages], [kind, module.length, 1]);
    assert(summary.load_gas > 0 && summary.deploy_gas > 200 * module.length, JSON.stringify(summary));
  }
  const deploy = (...args) => chain.run('contract', 'deploy', ...args, '--from', 'test0', '--rpc', chain.web3(0));
  const mistakes = [
    { name: 'counter.wat', module: stylus.text, reason: /wat2wasm/ },
    { name: 'counter.hex', module: stylus.module.toString('hex'), reason: /hex-encoded/ },
    { module: '', reason: /is empty/ },
    { module: '\x7fELF', reason: /not a WebAssembly module/ },
    { module: Buffer.alloc(5 << 20), reason: /1048576 bytes.*--release/ },
  ];
  for (const { name = 'bad.wasm', module, reason } of [...mistakes, ...invalidModules(stylus)]) {
    const file = save(chain, name, module);
    assertFails(() => chain.run('contract', 'check', file), reason);
    assertFails(() => deploy(file), reason);
  }
  const file = save(chain, 'counter.wasm', liquid.module);
  assertFails(() => deploy(file), /add --abi/);
  assertFails(() => deploy(save(chain, 'counter.abi', JSON.stringify(abi))), /looks like an ABI/);
  assertFails(() => deploy(file, '--abi', save(chain, 'bad.abi', '{}')), /not an ABI/);
  assertFails(() => deploy(file, '--path', '/apps/counter'), /add --group/);
  assertFails(() => deployByCommand(chain, stylus, '--rpc', chain.web3(0)), /constructor\(uint32\)/);
}

function deployAndCall(chain, counter, endpoint, ...options) {
  const address = deployByCommand(chain, counter, '300', ...endpoint, ...options);
  chain.run('contract', 'send', address, 'add(uint32)', '2', '--from', 'test1', ...endpoint);
  assert.equal(chain.run('contract', 'call', address, 'get()(uint32)', ...endpoint), '302\n');
  return address;
}

export async function checkCommands(chain) {
  const native = viaGroup(chain, 'group0');
  for (const counter of counters) {
    const path = `/apps/counters/${counter.kind}`;
    deployAndCall(chain, counter, ['--rpc', chain.web3(0)]);
    deployAndCall(chain, counter, native);
    const address = deployAndCall(chain, counter, native, '--path', path);
    assertFails(() => chain.run('contract', 'call', path, 'get()', ...native), new RegExp(`not a path.*use ${address}`));
    assertFails(() => deployByCommand(chain, counter, '1', ...native, '--path', path), /status 17/);
    const { output } = await rpc(`http://127.0.0.1:${chain.status()[0].wasm}`, 'call', 'group0', '', path, calldata('get'));
    assert.equal(output, '0x2e010000', 'the total in SCALE');
  }
  deployAndCall(chain, stylus, viaGroup(chain, 'sm'));
  assertFails(() => deployByCommand(chain, liquid, '1', ...viaGroup(chain, 'sm')), /SM3/);
}
