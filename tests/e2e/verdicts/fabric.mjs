// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands that check the move of a recorded Fabric peer.
import { join } from 'node:path';
import { expectStatus } from '../fabric-migration/hanse-peer.mjs';
import { withRecordedSource } from '../fabric-migration/recording.mjs';

const kFiles = ['{files}', '{blockFile}'];

/** @type {import('./commands.mjs').Row[]} */
export const kRows = [
  { line: 'migrate check {channel} --dir {node} --files {files}', files: kFiles, passesOn: ['stopped', 'lagging'] },
  { line: 'migrate compare {channel} --dir {node} --files {files}', files: kFiles },
];

/** @param {import('./commands.mjs').Crossing} cross */
export function run(cross) {
  return withRecordedSource(async ({ network, files }) => {
    const { channel, orgs: [org] } = network;
    const values = { channel, files, blockFile: join(files, 'ledgersData/chains/chains', channel, 'blockfile_000000') };
    const peer = await network.addHansePeer(org);
    expectStatus(0, await peer.migrate('import', ['--files', files]));
    await peer.start();
    await cross.whole({ ...values, node: peer.chain.dir });
    await peer.stop();
    await cross.lacking('stopped', { ...values, node: peer.chain.dir });
    const lagging = await network.addHansePeer(org);
    await lagging.start();
    await lagging.join();
    await cross.lacking('lagging', { ...values, node: lagging.chain.dir });
  });
}
