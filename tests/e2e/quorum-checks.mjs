#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands that change a group's members protect its quorum, and consider every group.
import { join } from 'node:path';
import { loseDisk } from '../released/stored_chain.mjs';
import { accept, assert, ethers, rpc, suspend, until } from './harness/chain.mjs';
import { attempt } from './harness/commands.mjs';

function expectRejection(...args) {
  const { status, stderr } = attempt(...args);
  assert(status === 1 && /group0 would lose its quorum.*--accept outage/.test(stderr), `hanse ${args.join(' ')}: ${status} ${stderr}`);
}

await accept('quorum checks', { funded: false }, async chain => {
  const dir = i => join(chain.dir, `node${i}`), stranger = ethers.Wallet.createRandom().signingKey.publicKey.slice(4);
  const status = async (node = 0) => JSON.parse(await rpc(chain.native(node), 'getConsensusStatus', 'group0', ''));
  const groupsChangedBy = (...args) => chain.json('node', ...args).groups.map(group => group.id).join();
  chain.run('group', 'new', chain.dir, 'first', '--node', 'node0');
  chain.run('group', 'new', chain.dir, 'second', '--node', 'node1');
  chain.start();
  await until('all nodes are connected', 60_000, () => chain.status().every(node => node.peers === 3));

  // A node of another organisation enters a private group only by name, and is removed from all of its groups.
  assert(groupsChangedBy('demote', chain.dir, stranger) === 'group0', 'a newcomer was admitted to a private group');
  chain.run('node', 'demote', chain.dir, stranger, '--group', 'second');
  assert(chain.run('proposal', 'new', chain.dir, 'remove-node', stranger).includes('--group second'), 'the other group is not named');
  await chain.agree(60_000);
  assert(groupsChangedBy('remove', chain.dir, stranger) === 'group0,second', 'the node stays in a group');

  // A sealer that lost its disk is connected, and cannot vote. It is frozen, or it would vote again within seconds.
  const ids = (await status()).consensusNodeList.map(sealer => sealer.nodeID), { nodeID: self } = await status();
  const suspension = join(chain.dir, 'suspension.txt');
  chain.run('node', 'suspend', chain.dir, 'node0', '--out', suspension);
  chain.run('chain', 'stop', dir(3));
  loseDisk(chain, 3);
  const { pid } = chain.startNode(3), agree = () => chain.agree(60_000, (_, i) => i < 3);
  for (const node of [0, 1]) // `node demote` asks a node other than the one that it changes.
    await until(`node${node} knows that one sealer cannot vote`, 60_000, async () => ids.includes((await status(node)).nonVotingNodeList[0]));
  await suspend(pid);
  try {
    expectRejection('committee', 'send', chain.dir, suspension);
    expectRejection('node', 'demote', chain.dir, 'node0');
  } finally { process.kill(pid, 'SIGKILL'); }
  await until('node0 has lost that sealer', 60_000, async () => (await status()).nonVotingNodeList.length === 0);

  // Only the deciding vote is rejected.
  const id = String(chain.json('proposal', 'new', dir(0), 'node', self, '0').id);
  await agree();
  chain.run('proposal', 'vote', dir(1), id);
  await agree();
  expectRejection('proposal', 'vote', dir(2), id);
  expectRejection('proposal', 'new', dir(2), 'node', self, '0');
  assert(chain.json('proposal', 'vote', dir(2), id, '--accept=outage').status === 'passed', '--accept outage does not cast the vote');
});
