// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs scenarios on a Source that Fabric's nodes have just produced.
import { FabricNetwork, withNetwork } from './network.mjs';
import { Source } from './source.mjs';

// Calls body(source) while Org1's Fabric peer still runs. The other nodes are stopped, so a Hanse peer can only have imported
// what it serves. Call it outside a scenario.
export async function withLiveSource(options, body) {
  await withNetwork(await FabricNetwork.create(options), async network => {
    await network.start();
    const source = await Source.generate(network);
    await Promise.all([...network.fabricOrderers, network.orgs[1].fabric].map(node => node.kill()));
    await body(source);
  });
}
