#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The package for arm64, in qemu on this machine: the tests of the modules that compute and store bytes; a chain of one, whose folder
// this machine's build opens too; and a chain of two, where no block is decided unless both kinds of CPU execute it alike.
//   --tests 0: only the chains
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { ask } from '../released/answers.mjs';
import { goOn } from '../released/go_on.mjs';
import { accept, assert, hanse, now, option, root, rpc, until } from './harness/chain.mjs';

const built = join(root, 'build/arm64'), packages = join(root, 'build/packages/arm64');
const modules = ['base', 'crypto', 'codec', 'protocol', 'storage/kv', 'computing/confidential'];

function run(program, ...args) {
  const { status, error } = spawnSync(program, args, { cwd: root, stdio: 'inherit' });
  assert(status === 0, `${program} ${args.join(' ')}: ${error?.message ?? `exit code ${status}`}`);
}

// Unpacks the tarball and returns a script that runs it in qemu with no other arm64 files. The script calls the bundled loader
// itself, because the launcher cannot execute an arm64 program unless qemu is registered with the kernel.
function unpack(system) {
  const program = join(system, 'hanse'), glibc = join(system, 'lib/hanse/glibc');
  run('tar', '-xzf', join(packages, readdirSync(packages).find(name => name.endsWith('.tar.gz'))), '-C', system, '--strip-components=1');
  writeFileSync(program, `#!/bin/sh\nexec qemu-aarch64 ${glibc}/hanse --library-path ${glibc} --preload libpthread.so.0 ${system}/libexec/hanse "$@"\n`);
  chmodSync(program, 0o755);
  return program;
}

async function start(chain, node, program) {
  const began = now(), running = chain.startNode(node, program);
  await until('the node answers on both ports', 120_000, async () =>
    await rpc(chain.web3(node), 'eth_chainId') && await rpc(chain.native(node), 'getGroupList'));
  console.log(`${program} answers after ${(now() - began).toFixed(0)} ms`);
  return running;
}

// What both ports of a node tell of each block. To trace one, the node runs it again.
async function history(chain, node) {
  const last = await rpc(chain.native(node), 'getBlockNumber', 'group0', ''), questions = [];
  for (let number = 0; number <= last; number++) {
    const block = `0x${number.toString(16)}`;
    questions.push(['eth_getBlockByNumber', block, true], ['eth_getBlockReceipts', block], ['getBlockByNumber', 'group0', '', number, false, false]);
    if (number > 0) questions.push(['debug_traceBlockByNumber', block, { tracer: 'callTracer' }]);
  }
  return ask(chain, questions, node);
}

async function takeTurns(chain, programs) {
  let before;
  for (const program of programs) {
    const node = await start(chain, 0, program), gone = once(node, 'exit');
    if (before) assert(isDeepStrictEqual(await history(chain, 0), before), `${program} tells another history`);
    await goOn(chain);
    before = await until('every block has its signatures', 10_000, async () => {
      const answers = await history(chain, 0);
      return JSON.stringify(answers).split('"signatureList":[]').length <= 2 && answers;   // Nobody signs the genesis.
    });
    node.kill();
    const [code] = await gone;
    assert(code === 0, `${program} stopped with exit code ${code}`);
  }
}

async function runTogether(chain, programs) {
  await Promise.all(programs.map((program, node) => start(chain, node, program)));
  for (const node of [0, 1, 0, 1]) {
    await goOn(chain, node);
    await chain.agree(60_000);
  }
  // The signatures of a header reach the nodes after its block.
  await until('both nodes tell one history', 10_000, async () => isDeepStrictEqual(...await chain.all(node => history(chain, node))));
}

if (option('tests', 1)) {
  // Disks fail alike whatever the CPU, and qemu keeps memory of every thread that ended: hundreds of openings take all there is.
  process.env.GTEST_FILTER = '-*ARefusedOperation*:*AFlippedBit*:AnAgeingStore.*';
  run('cmake', '--build', built, '--target', ...modules.map(module => `${module.replace('/', '_')}_test`));
  run('ctest', '--test-dir', built, '--output-on-failure', '--no-tests=error', '-R', `^(${modules.join('|')})$`);
}
const system = mkdtempSync(join(tmpdir(), 'hanse-arm64-'));
try {
  const arm64 = unpack(system), [here, there] = [hanse, arm64].map(program => execFileSync(program, ['--version'], { encoding: 'utf8' }).trim());
  assert(here === there, `the package holds ${there}, and this machine built ${here}`);
  console.log(`in qemu: ${there}`);
  await accept('arm64 and this machine in turn, a chain of one', { nodes: 1 }, chain => takeTurns(chain, [arm64, hanse, arm64]));
  await accept('arm64 beside this machine, a chain of two', { nodes: 2 }, chain => runTogether(chain, [arm64, hanse]));
} finally {
  rmSync(system, { recursive: true, force: true });
}
