// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four nodes of the last release are upgraded one at a time, while clients write to a PBFT channel and a Raft channel through all of them.
// No acknowledged transaction may be lost, and all peers must have the same validation codes and commit hashes.
//   --txs 50 (per client and mix of versions)
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { releasedProgram } from '../../released/program.mjs';
import { openStored } from '../../released/stored_chain.mjs';
import { option } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { waitUntilReady } from './administration.mjs';
import { fabricTests } from './channel.mjs';
import { withProbe } from './probed.mjs';
import { kDefinition, onFreePorts } from './stored.mjs';
import { Writer, checkAgreement, checkNothingLost } from './writers.mjs';

// The stored channel that the release starts with.
const kArchive = 'stored/5a6b911d.tar.xz';

async function upgradeUnderLoad(chain, networks) {
  const writers = networks.flatMap(network => network.peers.map((_, i) => new Writer(network, i)));
  const update = (channel, ...args) => chain.jsonLater('channel', 'update', channel, '--dir', chain.dir, ...args);
  try {
    for (let i = 0; i < chain.count; i++) {
      await chain.jsonLater('chain', 'stop', join(chain.dir, `node${i}`));
      chain.startNode(i);
      for (const { channel } of networks) {
        await waitUntilReady(chain, i, channel);
        await update(channel, '--block-size', String(20 + i));
      }
      await Promise.all(writers.map(writer => writer.commits(option('txs', 50))));
      for (const network of networks) await checkAgreement(network);
    }
  } finally { await Promise.all(writers.map(writer => writer.stop())); }
  for (const writer of writers) await checkNothingLost(writer);
  console.log(`fabric, upgrade: all peers have the ${writers.flatMap(writer => writer.acknowledged).length} acknowledged transactions`);
}

async function upgradeRelease() {
  const old = releasedProgram();
  const chain = await openStored(join(fabricTests, kArchive));
  try {
    const descriptor = await onFreePorts(chain, JSON.parse(readFileSync(join(chain.dir, 'recorded.json'))));
    execFileSync(old, ['channel', 'new', 'raft', '--consensus', 'raft', '--dir', chain.dir]);
    for (let i = 0; i < chain.count; i++) chain.startNode(i, old);
    for (const channel of ['mychannel', 'raft']) await chain.all(i => waitUntilReady(chain, i, channel));
    await withProbe(descriptor, { definition: { ...kDefinition, sequence: 2 } }, pbft =>
      withProbe({ ...descriptor, channel: 'raft' }, { definition: kDefinition }, raft => upgradeUnderLoad(chain, [pbft, raft])));
  } finally { chain.end(); }
}

export const run = () => scenario('fabric, upgrade', upgradeRelease);
