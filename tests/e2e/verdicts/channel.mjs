// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands that read a Fabric channel, whose three nodes are each a peer and an orderer.
import { Chain, freePorts, until } from '../harness/chain.mjs';
import { attempt, must } from './commands.mjs';

/** @type {import('./commands.mjs').Row[]} */
export const kRows = [
  { line: 'channel list --dir {node}', marksStale: true, files: ['{node}/fabric.ini'] },
];

/** @param {import('./commands.mjs').Crossing} cross */
export async function run(cross) {
  const chain = await Chain.make({ nodes: 3, form: 'air', consensus: 'raft' }), node = `${chain.dir}/node0`;
  const exitsWith = (status, line) => until(`${line} exits with ${status}`, 60_000, async () => (await attempt(line)).status === status);
  try {
    await must(`channel new trade --dir ${chain.dir} --fabric-port ${await freePorts(7050, 12)}`);
    chain.start();
    await exitsWith(0, `channel list --dir ${node}`);
    await cross.whole({ node });
    await must(`chain stop ${chain.dir}/node1`, `chain stop ${chain.dir}/node2`);
    await cross.lacking('stopped', { node: `${chain.dir}/node1` });
    await exitsWith(1, `channel list --dir ${node}`);
    await cross.lacking('cut-off', { node });
  } finally {
    chain.end();
  }
}
