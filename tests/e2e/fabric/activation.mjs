// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel that a release has stored keeps the legacy validation rules until an update enables Fabric's. A peer that
// rejoins from block 0 then applies each set of rules to the same blocks as the other peers did.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { openStored } from '../../released/stored_chain.mjs';
import { chainScenario, until } from '../harness/chain.mjs';
import { waitUntilReady } from './administration.mjs';
import { fabricTests, load } from './channel.mjs';
import { resultAt } from './following.mjs';
import { withProbe } from './probed.mjs';
import { kDefinition, onFreePorts } from './stored.mjs';

const { rwsetOf } = await load('facts/shapes.mjs');
const { transaction } = await load('wire/transactions.mjs');

// Returns the code of a transaction with a byte after each endorsement's signature, and how many keys of the chaincode's
// definition a private write reads.
async function observeRules(network) {
  const proposed = network.propose([['put', 'padded', '1']]), responses = await Promise.all(network.peers.map(node => node.process(proposed)));
  for (const { endorsement } of responses) endorsement.signature = Buffer.concat([endorsement.signature, Buffer.of(0)]);
  const { code } = await network.send(0, proposed, transaction(proposed, responses));
  const [lifecycle] = rwsetOf(await network.peers[0].process(network.propose([['put', 'price', '18', 'pair']])));
  return [code, lifecycle.reads.length];
}

export const run = () => chainScenario('fabric, activation', () => openStored(join(fabricTests, 'stored/1303555a.tar.xz')), async chain => {
  const descriptor = await onFreePorts(chain, JSON.parse(readFileSync(join(chain.dir, 'recorded.json')))), node3 = join(chain.dir, 'node3');
  chain.start();
  await withProbe(descriptor, { definition: { ...kDefinition, sequence: 2 } }, async network => {
    assert.deepEqual(await observeRules(network), ['ENDORSEMENT_POLICY_FAILURE', 1]);
    await chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, '--validation', 'fabric');
    await until('all peers endorse', 60_000, () => network.transact(network.propose([['put', 'mark', '1']])));
    assert.deepEqual(await observeRules(network), ['VALID', 5]);

    const last = await network.transact(network.propose([['put', 'mark', '2']]));
    await chain.jsonLater('chain', 'stop', node3);
    rmSync(join(node3, 'fabric/peer/mychannel'), { recursive: true });
    await chain.jsonLater('channel', 'join', descriptor.block, '--dir', node3);
    await chain.jsonLater('chain', 'start', node3);
    await waitUntilReady(chain, 3);
    const expected = await resultAt(network, network.orgs[0], last);
    await until('the rejoined peer has the same commit hash', 60_000, async () => {
      assert.deepEqual(await resultAt(network, network.orgs[3], last), expected);
      return true;
    });
  });
});
