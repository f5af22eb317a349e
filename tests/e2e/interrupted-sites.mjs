#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Site and group commands are killed at their system calls, are reported as half done, and finish when run again.
// --stride N tries every Nth call.   --syscalls rename,unlink,kill   --stages forms,services,nodes,groups,standby,pair
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, assert, option } from './harness/chain.mjs';
import { attempt, expectOutput } from './harness/commands.mjs';
import { requireStrace, runInterrupted } from './harness/interrupt.mjs';
import { Pair } from './harness/site/pair.mjs';
import { selectStages } from './harness/stages.mjs';

const stride = option('stride', 1);
const syscalls = option('syscalls', 'rename,unlink,kill').split(',');

// Returns false if the command ended before the kill point.
async function killAndRepeat(site, args, syscall, count) {
  const { killed, status, output } = await runInterrupted(args, syscall, count);
  assert(killed || status === 0, output);
  if (!killed) return false;
  const name = `${args[0]} ${args[1]}`;
  // A site command records itself before its first rename or signal.
  if (args[0] === 'site' && ['rename', 'kill'].includes(syscall)) {
    expectOutput(1, new RegExp(`${name}.*is incomplete`), 'site', 'status', site.node);
    expectOutput(1, new RegExp(name), 'doctor', site.node);
  }
  site.chain.run(...args);
  return true;
}

// `steps(round)` returns commands that lead back to the first state, each with a check of its result.
async function killInCycles(site, steps) {
  let kills = 0;
  let round = 0;
  for (const syscall of syscalls) {
    for (let count = 1, before = -1; kills > before; count += stride) {
      before = kills;
      for (const [args, isDone] of steps(round++)) {
        try {
          if (await killAndRepeat(site, args, syscall, count)) kills++;
          await site.ready();
          assert(isDone(), 'the change is not complete');
          assert(!/is incomplete|partly removed/.test(attempt('site', 'status', site.chain.dir).output), 'the change is still reported');
          await site.commit();
        } catch (cause) {
          throw new Error(`hanse ${args.join(' ')}, killed before ${syscall} number ${count}: ${cause.message}`, { cause });
        }
      }
    }
  }
  assert(kills > 0, 'no command was killed');
  console.log(`${kills} kills`);
}

const hasProcesses = (site, names) => () => site.processes().map(one => one.name).sort().join(' ') === names;

const stages = {
  forms: site => killInCycles(site, () => [
    [['site', 'merge', site.node], hasProcesses(site, 'node0')],
    [site.split, hasProcesses(site, 'gateway0 node0 rpc0')],
  ]),

  services(site) {
    const issued = name => readFileSync(join(site.node, `site/issued/${name}.crt`), 'utf8').match(/BEGIN/g).length;
    return killInCycles(site, () => [
      [['site', 'add', 'rpc', site.node, ...site.ports], hasProcesses(site, 'gateway0 node0 rpc0 rpc1')],
      [['site', 'renew', site.node], () => issued('rpc1') === 2],
      [['site', 'remove', site.node, 'rpc1'], hasProcesses(site, 'gateway0 node0 rpc0')],
    ]);
  },

  nodes(site) {
    const added = join(site.chain.dir, 'node1');
    return killInCycles(site, () => [
      [['site', 'add', 'node', site.node, '--node', added, ...site.ports], hasProcesses(site, 'gateway0 node0 node1 rpc0')],
      [['site', 'merge', added], () => hasProcesses(site, 'gateway0 node0 rpc0')() && !existsSync(join(added, 'site'))],
    ]);
  },

  groups(site) {
    const { chain } = site;
    const rows = id => chain.report('group', 'list', chain.dir).groups.filter(one => one.group === id);
    const states = (id, expected) => () => rows(id).map(one => one.status + one.note).join(' ') === expected;
    const budgets = new Set();
    const keepsBudget = () => budgets.add(rows('group0')[0].memory_budget_mb).size === 1;
    return killInCycles(site, round => [
      [['group', 'new', chain.dir, `g${round}`, '--open'], states(`g${round}`, 'running running')],
      [['group', 'leave', site.node, `g${round}`], states(`g${round}`, 'stopped running')],
      [['group', 'remove', chain.dir, `g${round}`], () => states(`g${round}`, 'removed removed')() && keepsBudget()],
    ]);
  },

  standby: site => killInCycles(site, () => [
    [site.addStandby, hasProcesses(site, 'gateway0 node0 rpc0 standby0')],
    [site.removeStandby, hasProcesses(site, 'gateway0 node0 rpc0')],
  ]),

  async pair(site) {
    site.chain.run(...site.addStandby);
    await site.ready();
    await killInCycles(site, round => {
      const primary = site.primary();
      const pids = site.processes().map(one => one.pid);
      const denied = round.toString(16).padStart(128, 'a');
      site.chain.configure(0, 'p2p', 'deny', denied);
      return [
        [['site', 'sync', site.node], () => readFileSync(join(site.standby, 'config.ini'), 'utf8').includes(denied)],
        [['site', 'switch', site.node], () => site.primary() !== primary],
        [['site', 'upgrade', site.node], () => site.processes().every(one => !pids.includes(one.pid))],
      ];
    });
  },
};

const chosen = selectStages(Object.keys(stages));
await requireStrace();
for (const name of chosen) {
  await accept(`interrupted-sites ${name}`, { nodes: ['nodes', 'groups'].includes(name) ? 2 : 1 }, async chain => {
    chain.configure(0, 'limits', 'memory_budget_mb', 384);   // Group commands edit only an explicit budget.
    const site = await Pair.prepare(chain);
    chain.run(...site.split);
    chain.start();
    await stages[name](site);
  });
}
