#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the runbooks from their own text (runbooks/sections.mjs). Each stage creates one chain, and causes one
// disaster after another. After each runbook, every group must commit, with all its receipts and its earlier fault
// tolerance. `--only TEXT` selects sections by name, and `--verbose` prints the output of each command.
import assert from 'node:assert/strict';
import { option } from './harness/chain.mjs';
import { requireStrace } from './harness/interrupt.mjs';
import { enterNamespaces } from './harness/namespaces.mjs';
import { scenario, skipScript } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';
import { kOfAccessControl } from './runbooks/access.mjs';
import * as keys from './runbooks/keys.mjs';
import { Network } from './runbooks/network.mjs';
import { kNotExecuted } from './runbooks/not-executed.mjs';
import * as recovery from './runbooks/recovery.mjs';
import * as routine from './runbooks/routine.mjs';
import { allSections, Runbook } from './runbooks/sections.mjs';
import { kOfPairs, kOfTikv } from './runbooks/sites.mjs';

const kDisasters = [keys.stolenNodeKey, recovery.lostDisk, recovery.severalLostDisks, recovery.restoreAWholeNode];
const kOthers = [recovery.backUpANode, recovery.runADrill, recovery.restoreANode, recovery.damagedDatabase,
  recovery.allDatabasesLost, recovery.noQuorum, recovery.haltedGroup, keys.leakedTlsKey];
const kStages = {
  'one-node': { banks: [1, 1, 1, 1], groups: ['group0'], procedures: kDisasters.slice(0, 2) },
  'several-nodes': { banks: [2, 1, 1], groups: ['group0'], procedures: kDisasters.slice(2) },
  'one-node-rest': { banks: [1, 1, 1, 1], procedures: [...kDisasters, ...kOthers, ...Object.values(routine), keys.onlyNodeLost] },
  'several-nodes-rest': { banks: [2, 1, 1], procedures: [...kOthers, ...Object.values(routine), ...[...kDisasters].reverse()] },
  'special-cases': {
    banks: [1, 1, 1, 1],
    procedures: [keys.stolenKeyOfMovedNode, keys.stolenKeyOfRemovedNode, keys.stolenKeyOfNodeThatMissesTheVotes,
      keys.stolenKeyThatHasAppointedASigner],
  },
  'three-banks': { banks: [1, 1, 1], procedures: [keys.stolenNodeKey, recovery.restoreANode] },
  'sole-sealer': { banks: [1], procedures: [keys.stolenNodeKeyWithLocalVotes, recovery.restoreANode] },
  'raft': { banks: [1, 1, 1, 1], options: '--consensus raft', procedures: kDisasters },
  'rotating': { banks: [2, 1, 1], options: '--consensus rpbft', procedures: [keys.stolenNodeKey] },
  'one-directory': {
    groups: ['group0', 'group1:sm'],
    options: '--encrypt-password-file ~/password',
    procedures: [keys.stolenNodeKeyWithLocalVotes, recovery.severalLostDisksInOneDirectory, recovery.lostDisk],
  },
  'pair': { banks: [1, 1, 1, 1], procedures: kOfPairs },
  'tikv': { banks: [2, 1, 1], procedures: kOfTikv },
  'access': { banks: [2, 1, 1], procedures: [...kOfAccessControl, keys.stolenNodeKey] },
  'kills': { banks: [2], groups: ['group0'], procedures: [keys.interruptedReplacement] },
};

function checkCoverage() {
  const executed = new Set(Object.values(kStages).flatMap(stage => stage.procedures.map(({ section }) => section)));
  const left = allSections().filter(({ name, hasCommands }) => hasCommands && !executed.has(name)).map(({ name }) => name);
  const listed = Object.values(kNotExecuted).flat();
  assert.deepEqual(left.filter(name => !listed.includes(name)), [], 'execute these sections, or list them in runbooks/not-executed.mjs');
  assert.deepEqual(listed.filter(name => !left.includes(name)), [], 'remove these sections from runbooks/not-executed.mjs');
}

async function runStage(stage, { procedures, ...layout }) {
  const net = new Network();
  let isHealthy = false;
  const attempt = (name, body) => scenario(`${stage}: ${name}`, async () => {
    isHealthy = false;
    await body();
    isHealthy = true;
  });
  await attempt('the chain starts', () => net.create(layout));
  for (const { section, skipped, run } of procedures.filter(one => one.section.includes(option('only', '')))) {
    if (!isHealthy) break;
    await attempt(section, async () => {
      const book = new Runbook(section, net.shell, skipped);
      await run(book, net);
      book.assertComplete();
      await net.assertRecovered();
    });
  }
  if (isHealthy && net.margin > 0) await attempt('another sealer may fail', () => net.assertToleratesFailure());
  if (!isHealthy) for (const node of net.nodes) console.log(`--- ${node.dir}\n${await net.run(`tail -n 12 ${node.dir}/log/node.log`, [0, 1])}`);
  await net.close();
}

const stages = selectStages(['coverage', ...Object.keys(kStages)]);
const problem = await enterNamespaces({ userFlags: ['--map-current-user', '--keep-caps'], probe: ['true'] });
if (stages.includes('coverage')) await scenario('every section with commands is executed, or listed with a reason', checkCoverage);
if (problem) await skipScript(problem);
if (stages.includes('kills')) await requireStrace();
for (const stage of stages.filter(name => name in kStages)) await runStage(stage, kStages[stage]);
