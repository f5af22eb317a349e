// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps of docs/operate/upgrade.md, which each organisation runs on its own machine.
import { hanse } from '../harness/chain.mjs';
import { checkInvariants } from '../operations/invariants.mjs';
import { openConsole } from './consortium.mjs';

export async function upgrade(network) {
  for (const node of network.nodes) {
    node.owner.command = [...node.owner.machine.enter, hanse];
    await network.stop(node);
    openConsole(node);
    await network.start(node);
    await checkInvariants(network);
  }
}
