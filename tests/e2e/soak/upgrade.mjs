// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps of docs/operate/upgrade.md, which each organisation runs on its own machine.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse } from '../harness/chain.mjs';
import { checkInvariants } from '../operations/invariants.mjs';
import { mustDecide } from '../operations/members.mjs';

const kFeatures = ['feature_execution_v2', 'feature_tx_identity_v2', 'feature_messages_v2', 'feature_wasm', 'feature_confidential_payments',
  'feature_timed_governance'];

async function enableFabricRules(network) {
  const [first, second] = [network.newPath('update'), network.newPath('update')];
  const steps = [['--validation', 'fabric', '--out', first], ['--from', first, '--out', second], ['--from', second]];
  for (const [i, options] of steps.entries()) await network.run('channel', 'update', 'mychannel', '--dir', network.nodes[i].dir, ...options);
}

function missingFeatures(group) {
  const genesis = readFileSync(join(group.nodes[0].dir, 'groups', group.id, 'genesis'), 'utf8');
  return kFeatures.filter(feature => !genesis.includes(`\n${feature.replace('feature_', '')} = 1`));
}

export async function upgrade(network) {
  for (const node of network.nodes) {
    node.owner.command = [...node.owner.machine.enter, hanse];
    await network.stop(node);
    await network.start(node);
    await checkInvariants(network);
  }
  for (const group of network.groups)
    for (const feature of missingFeatures(group)) await mustDecide(network, group, 'setting', feature, 1);
  // Releases that create groups with execution rules v2 also create channels with Fabric's rules.
  if (missingFeatures(network.groups[0]).includes('feature_execution_v2')) await enableFabricRules(network);
}
