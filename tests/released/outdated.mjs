// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// This build refuses the processes of a release before the last one: as members, as services and as a standby.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, assert, hanse, rpc, until } from '../e2e/harness/chain.mjs';
import { expectOutput } from '../e2e/harness/commands.mjs';
import { Pair } from '../e2e/harness/site/pair.mjs';
import { kLastRelease } from './program.mjs';

const kRefusal = new RegExp(`^.* runs a release before ${kLastRelease},.*Upgrade every process to ${kLastRelease} first.*$`, 'gm');

/** Waits for the refusals of `count` different peers. @param {string} directory @param {number} count */
async function expectRefusals(directory, count) {
  const refusals = () => readFileSync(join(directory, 'log/node.log'), 'utf8').match(kRefusal) ?? [];
  const peers = () => new Set(refusals().map(line => line.replace(/^\S+ \S+/, '')));
  await until(`${directory} refuses ${count} peers`, 30_000, () => peers().size >= count);
  console.log([...peers()].join('\n'));
}

/** @param {import('../e2e/harness/chain.mjs').Chain} chain */
async function refuseMembers(chain) {
  for (const node of [0, 1, 2]) chain.startNode(node);
  await until('node0 responds', 30_000, () => rpc(chain.web3(0), 'eth_blockNumber'));
  expectOutput(1, /error +version: .* runs a release before/, 'doctor', join(chain.dir, 'node0'));
  chain.startNode(3, hanse);
  await expectRefusals(join(chain.dir, 'node3'), 3);
  const peerCount = async node => Number(await rpc(chain.web3(node), 'net_peerCount'));
  await until('only the old nodes are connected', 30_000, async () => String(await chain.all(peerCount)) === '2,2,2,0');
  chain.stop();
  chain.program = hanse;
  chain.start();
  await until('the nodes connect after an offline upgrade', 30_000, async () => String(await chain.all(peerCount)) === '3,3,3,3');
}

/** @param {import('../e2e/harness/chain.mjs').Chain} chain */
async function refuseSite(chain) {
  const site = await Pair.prepare(chain);
  chain.run(...site.split);
  chain.run(...site.addStandby);
  chain.start();
  await site.lead('node0');
  expectOutput(1, /nothing was restarted: .* runs a release before/, 'site', 'upgrade', site.node);
  for (const name of ['standby0', 'rpc0', 'gateway0', '.']) chain.run('chain', 'stop', join(site.node, name));
  chain.startNode(0, hanse);
  await until('node0 is the primary', 30_000, () => site.primary() === 'node0');
  // These commands fail, but leave their processes running.
  for (const name of ['rpc0', 'gateway0', 'standby0']) spawnSync(chain.program, ['chain', 'start', join(site.node, name)]);
  await expectRefusals(site.node, 3);
  assert(site.processes().every(one => one.name === 'node0' || !one.ready), 'a refused process is ready');
}

/** @param {string} program the old binary */
export async function checkOutdated(program) {
  await accept('outdated members are refused', { program }, refuseMembers);
  await accept('outdated services and an outdated standby are refused', { nodes: 1, program }, refuseSite);
}
