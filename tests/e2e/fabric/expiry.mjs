// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Private data with blockToLive lasts as long as the channel's BatchTimeout implies.
import assert from 'node:assert/strict';
import { now, sleep } from '../harness/chain.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { chaincodePolicy, collections, or } = await load('wire/policies.mjs');

const kMembers = or('Org1MSP.member', 'Org2MSP.member'), kTimeoutMs = 500;
const kDefinition = { validationParameter: chaincodePolicy(kMembers), collections: collections({ name: 'brief', members: kMembers, blockToLive: 1000 }) };

export const run = () => acceptChannel('fabric, expiry', { args: ['--batch-timeout', `${kTimeoutMs}ms`] }, (chain, descriptor) =>
  withProbe(descriptor, { definition: kDefinition }, async network => {
    const write = async key => Number((await network.send(0, network.propose([['put', key, '1']]))).blockNumber);
    const first = await write('first'), began = now(), writes = [];
    for (let i = 0; i < 30; i++) {
      writes.push(write(`key${i}`));
      await sleep(50);
    }
    const count = Math.max(...await Promise.all(writes)) - first, elapsedMs = now() - began;
    assert.ok(count <= elapsedMs / kTimeoutMs + 1, `${count} blocks in ${elapsedMs} ms`);
    await assert.rejects(chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, '--batch-timeout', '2ss'), ({ stdout }) => /positive duration/.test(stdout));
  }));
