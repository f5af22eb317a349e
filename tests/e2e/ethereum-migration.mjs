#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves Ethereum chains to Hanse: a recorded one, and networks of real geth or GoQuorum nodes.
//   --geth PATH       geth 1.13, for the stages `clique` and `speed`
//   --quorum PATH     GoQuorum, for the stage `qbft`
//   --transfers 100   per round of the live workload
//   --record DIR      saves the live chain; ethereum-migration/recorded comes from `--stages clique --transfers 4`
//   --stride 1        of the kill points
//   --txs 40000 --accounts 0    the size of the chain in `--stages speed`
import { moveLiveNetwork } from './ethereum-migration/live.mjs';
import { moveRecordedChain, operate, rejectChanges, surviveKills } from './ethereum-migration/recorded.mjs';
import { measureSpeed } from './ethereum-migration/speed.mjs';
import { accept, option } from './harness/chain.mjs';
import { requireStrace } from './harness/interrupt.mjs';
import { skip } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';

// `needs` names the option that gives the old client's binary.
const kStages = {
  recorded: { chain: { args: ['--console', 'viewer'] }, run: moveRecordedChain },
  changes: { chain: { nodes: 1 }, run: rejectChanges },
  kills: { chain: { nodes: 1 }, run: surviveKills },
  operations: { chain: { nodes: 1, room: 1, args: ['--consensus', 'raft'] }, run: operate },
  clique: { needs: 'geth', run: (chain, geth) => moveLiveNetwork(chain, 'clique', geth) },
  qbft: { needs: 'quorum', run: (chain, quorum) => moveLiveNetwork(chain, 'qbft', quorum) },
  speed: { needs: 'geth', run: measureSpeed },
};

const stages = selectStages(Object.keys(kStages), Object.keys(kStages).filter(name => name !== 'speed'));
if (stages.includes('kills')) await requireStrace();
for (const name of stages) {
  const { needs, chain, run } = kStages[name], program = needs && option(needs, '');
  if (needs && !program) skip(name, `pass --${needs} PATH`);
  else await accept(name, { funded: false, ...chain }, made => run(made, program));
}
