// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Peers compare their commit hashes. One of three organisations validates a block differently, because only its peer has
// `couchdb_rules`: that peer halts, and the others warn and continue. All peers halt at a block that they cannot validate.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { accept, until } from '../harness/chain.mjs';
import { editSettings, freeFabricPort, load } from './channel.mjs';
import { createFollowedChannel, follow, resultAt } from './following.mjs';

const { Generator, definitionWrites } = await load('differential/generator.mjs');
const { chaincodePolicy, or } = await load('wire/policies.mjs');

const kWithinMs = 60_000;

export const run = () => accept('fabric, forks', { nodes: 3 }, async chain => {
  const descriptor = createFollowedChannel(chain, await freeFabricPort(3), 'legacy');
  // That peer cannot reach the orderer, so its blocks come from the other peers, with their validation codes.
  const [{ address, admin: unused }] = descriptor.orderers;
  editSettings(chain, 2, text => `${text.replace('[peer]\n', '[peer]\ncouchdb_rules = true\n')}[addresses]\n${address} = ${unused}\n`);
  const page = async (i, path) => (await fetch(`${chain.console(i)}/${path}`)).text();
  const shows = (i, path, pattern) => until(`node${i} shows ${pattern} in /${path}`, kWithinMs, async () => pattern.test(await page(i, path)));
  const doctor = i => spawnSync(chain.program, ['doctor', join(chain.dir, `node${i}`)], { encoding: 'utf8' }).stdout;

  await follow(chain, descriptor, {}, async (network, orderer) => {
    const generator = new Generator(network, 1), [first, second, third] = network.orgs;
    const order = (chaincode, writes) => orderer.order([generator.transaction('', { chaincode, namespaces: [{ name: chaincode, writes }] }).envelope]);
    const codeAt = async (org, number) => (await resultAt(network, org, number)).codes[0];
    order('_lifecycle', ['vscc', 'custom'].flatMap(plugin => definitionWrites(plugin, chaincodePolicy(or('Org1MSP.peer')), plugin)));
    const forked = order('vscc', [{ key: '_key', value: 'value' }]);
    assert.deepEqual(await Promise.all(network.orgs.map(org => codeAt(org, forked))), [0, 0, 24]);

    await shows(2, 'readyz?channel=mychannel', /stopped committing blocks: its ledger differs from that of most organisations/);
    await shows(2, 'readyz?channel=mychannel', /validation code 0 for transaction 0 of block 2, but this peer has 24/);
    await shows(2, 'metrics', /hanse_channel_problem\{channel="mychannel",problem="halted"\} 1/);
    assert.match(doctor(2), /runbooks\/fabric.md#diverged-peer/);
    assert.match((await third.peer.process(network.proposal({ chaincode: 'vscc' }))).response.message, /has halted channel/);
    for (const i of [0, 1]) {
      await shows(i, 'metrics', /hanse_channel_diverged_peers\{channel="mychannel"\} 1/);
      await shows(i, 'readyz?channel=mychannel', /^ready/);
    }
    await until('the doctor names the diverged peer', kWithinMs, () => /of Org3MSP has commit hash/.test(doctor(0)));
    const next = order('vscc', [{ key: 'key', value: 'value' }]);
    assert.deepEqual([await codeAt(first, next), await codeAt(second, next)], [0, 0]);

    order('custom', [{ key: 'key', value: 'value' }]);
    await shows(0, 'readyz?channel=mychannel', /stopped committing blocks: .* uses the validation plugin 'custom'/);
    const heightOf = async i => Number(/ledger_blockchain_height\{channel="mychannel"\} (\d+)/.exec(await page(i, 'metrics'))[1]);
    assert.deepEqual([await heightOf(0), await heightOf(2)], [next + 1, forked + 1]);
  });
});
