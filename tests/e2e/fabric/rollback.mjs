// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An orderer's directory is rolled back to the time when it was the only consenter, under BFT and under Raft.
import assert from 'node:assert/strict';
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { waitUntilReady } from './administration.mjs';
import { acceptChannel, load } from './channel.mjs';

const { blockHash } = await load('wire/blocks.mjs');
const { common } = await load('wire/messages.mjs');
const { Network } = await load('wire/network.mjs');
const { kChannelsPath } = await load('wire/nodes.mjs');
const { envelope } = await load('wire/transactions.mjs');

const kWithinMs = 60_000;
const node = (chain, i) => join(chain.dir, `node${i}`);
const copyOf = chain => join(chain.dir, '../copy');
const update = (chain, { channel }, ...args) => chain.jsonLater('channel', 'update', channel, '--dir', chain.dir, ...args);

function rollBack(chain) {
  chain.run('chain', 'stop', node(chain, 0));
  rmSync(join(node(chain, 0), 'fabric'), { recursive: true });
  cpSync(copyOf(chain), join(node(chain, 0), 'fabric'), { recursive: true });
  chain.run('chain', 'start', node(chain, 0));
}

async function newestBlock(network, i) {
  return (await network.orderers[i].deliver(network.seek({ start: 'newest', stop: 'newest' })).first()).block;
}

// Submits an envelope to the first orderer, and waits until each of `orderers` has it as its newest block.
async function order(network, orderers) {
  const sent = envelope({ signer: network.orgs[0].user, channel: network.channel, type: common.HeaderType.MESSAGE }, 'data');
  await until('the orderer accepts an envelope', kWithinMs, async () => (await network.orderers[0].broadcast(sent)).status === common.Status.SUCCESS);
  await until(`the orderers of ${network.channel} have the same block`, kWithinMs, async () => {
    const blocks = await Promise.all(orderers.map(i => newestBlock(network, i)));
    return blocks.every(block => Buffer.from(block.data.data[0]).includes(sent.payload) && blockHash(block).equals(blockHash(blocks[0])));
  });
}

async function checkRollbacks(chain, networks) {
  const forEach = step => Promise.all(networks.map(step));
  const waitForAll = () => forEach(({ channel }) => chain.all(i => waitUntilReady(chain, i, channel)));
  await waitForAll();
  await forEach(network => update(chain, network, '--remove-consenter', network.orderers[1].address));
  await forEach(network => order(network, [0]));
  chain.run('chain', 'stop', node(chain, 0));
  cpSync(join(node(chain, 0), 'fabric'), copyOf(chain), { recursive: true });
  chain.start();
  await forEach(network => order(network, [0]));
  await forEach(network => update(chain, network, '--add-consenter', node(chain, 1)));
  await forEach(network => order(network, [0, 1]));

  rollBack(chain);
  await forEach(network => order(network, [0, 1]));
  console.log('a rolled-back orderer follows the consenter that it did not know');

  chain.run('chain', 'stop', node(chain, 1));
  rollBack(chain);
  await forEach(network => order(network, [0]));
  chain.start();
  await forEach(async network => {
    const { channel, orderers } = network;
    await until(`the orderer reports the fork of ${channel}`, kWithinMs, async () =>
      (await (await fetch(`${chain.console(0)}/problems`)).text()).includes(`${channel}, orderer: this orderer has forked the channel`));
    assert.equal((await orderers[0].admin('DELETE', `${kChannelsPath}/${channel}`)).status, 204);
    const kept = readdirSync(join(node(chain, 0), 'fabric.left')).find(name => name.startsWith(`${channel}.orderer-`));
    assert(readdirSync(join(node(chain, 0), 'fabric.left', kept)).includes('CURRENT'));
    const config = await orderers[1].admin('GET', `${kChannelsPath}/${channel}/blocks/config`);
    assert.equal((await orderers[0].join(config.body)).status, 201);
    await order(network, [0, 1]);
  });
  console.log('an orderer that forked while it was alone stops, keeps its blocks and rejoins');
}

export const run = () => acceptChannel('fabric, rollback', {}, async (chain, descriptor) => {
  const descriptors = [descriptor, chain.json('channel', 'new', 'raft', '--consensus', 'raft', '--dir', chain.dir)];
  const networks = descriptors.map(one => new Network(one, { deadlineMs: kWithinMs }));
  try {
    await checkRollbacks(chain, networks);
  } finally {
    for (const network of networks) network.close();
  }
});
