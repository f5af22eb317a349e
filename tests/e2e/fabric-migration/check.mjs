// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse migrate check` on a running Fabric peer, and then on its files.
import { scenario } from '../harness/runner.mjs';
import { expectClean, testFileCheck } from './check-files.mjs';
import { withLiveSource } from './live-source.mjs';
import { selectNetworks } from './versions.mjs';

export async function run() {
  for (const { name, ...options } of selectNetworks('check', ['raft', 'bft'])) {
    await withLiveSource(options, async source => {
      const [org] = source.network.orgs;
      await scenario(`${name}: finds no blocker on a running peer`, async () => {
        const node = await source.network.addHansePeer(org);
        expectClean(source, await node.migrate('check', ['--peer', org.fabric.address]));
      });
      await org.fabric.stop();
      await testFileCheck(name, source);
    });
  }
}
