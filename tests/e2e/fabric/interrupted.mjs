// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `channel new`, `channel update` and `chaincode deploy` are killed at each step, and finish when they are run again.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { accept, hanse } from '../harness/chain.mjs';
import { atEveryKillPoint, requireStrace, runInterrupted } from '../harness/interrupt.mjs';
import { waitUntilReady } from './administration.mjs';
import { freeFabricPort } from './channel.mjs';

async function checkCreation(chain) {
  const args = ['channel', 'new', 'mychannel', '--dir', chain.dir, '--fabric-port', String(await freeFabricPort(2))];
  const has = path => existsSync(join(chain.dir, path));
  const isReported = () => spawnSync(hanse, ['doctor', chain.dir], { encoding: 'utf8' }).stdout.includes('was interrupted');
  const reset = () => {
    for (const path of ['organizations', 'mychannel.block', 'node0/fabric', 'node1/fabric', 'node0/fabric.ini', 'node1/fabric.ini'])
      rmSync(join(chain.dir, path), { recursive: true, force: true });
  };
  // Most renames write keys into a directory that is not in place yet. Find the last of them.
  let first = 0;
  for (let step = 128; step >= 1; step /= 2) {
    reset();
    await runInterrupted(args, 'rename', first + step);
    if (!has('organizations')) first += step;
    rmSync(join(chain.dir, 'mychannel.block.joining'), { force: true });
  }
  for (let count = first; ; count++) {
    reset();
    if (!(await runInterrupted(args, 'rename', count)).killed) break;
    if (has('node0/fabric') || (has('organizations') && !has('node1/fabric.ini'))) assert(isReported(), `the doctor misses kill ${count}`);
    chain.run(...args);
    const blocks = [0, 1].map(i => readdirSync(join(chain.dir, `node${i}/fabric/join`)).filter(name => name.endsWith('.block')));
    assert.equal(blocks[0].length, 1);
    assert.deepEqual(blocks[1], blocks[0]);
    assert(!isReported(), `the doctor still reports kill ${count}`);
  }
}

// The main thread waits on a futex for each response of a node. The last argument gets a new value for each run.
function checkRepeatable(chain, command, stride) {
  const args = [...command, ''];
  let sequence = 0;
  return atEveryKillPoint(args, {
    syscalls: ['futex'], stride,
    reset: () => { args[args.length - 1] = String(++sequence); },
    check: async () => assert.equal((await chain.jsonLater(...args)).sequence, sequence),
  });
}

function checkStandby(chain) {
  const dir = join(chain.dir, '../max');
  chain.run('chain', 'new', dir, '--nodes', '1', '--form', 'max', '--etcd', '127.0.0.1:1', '--tikv', '127.0.0.1:2');
  chain.run('channel', 'new', 'mychannel', '--dir', dir);
  assert(existsSync(join(dir, 'node0/standby0/fabric.ini')));
}

const test = () => accept('fabric, interrupted', { nodes: 2 }, async chain => {
  await checkCreation(chain);
  checkStandby(chain);
  chain.start();
  await chain.all(i => waitUntilReady(chain, i));
  await checkRepeatable(chain, ['channel', 'update', 'mychannel', '--dir', chain.dir, '--block-size'], 3);
  await checkRepeatable(chain, ['chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', chain.dir, '--version'], 3);
});

export async function run() {
  await requireStrace();
  return test();
}
