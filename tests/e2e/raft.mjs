#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Three Raft nodes lose their leader, their power, one disk, and two disks. Each time the group goes on, and every node has every
// transfer that a client was told of.
import { spawnSync } from 'node:child_process';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, hanse, rpc, until } from './harness/chain.mjs';
import { Client } from './harness/load.mjs';

const consensusAt = async (chain, node) => JSON.parse(await rpc(chain.native(node), 'getConsensusStatus', 'group0', ''));
const isSilent = async (chain, node) => /^hanse_votes_lost\{.*\} 1$/m.test(await (await fetch(`${chain.console(node)}/metrics`)).text());

function loseDisks(chain, ...nodes) {
  chain.stop();
  for (const data of nodes.map(node => join(chain.dir, `node${node}/groups/group0/data`))) {
    rmSync(data, { recursive: true });
    renameSync(`${data}.initialised`, `${data}.lost`);
  }
}

async function kill(chain, ...nodes) {
  const pids = chain.pids();
  for (const node of nodes) process.kill(pids[node], 'SIGKILL');
  for (const node of nodes) await until(`node ${node} is gone`, 10_000, () => consensusAt(chain, node).then(() => false, () => true));
}

await accept('raft', { nodes: 3, consensus: 'raft' }, async chain => {
  const clients = [];
  const transfersAt = async (node, meanwhile = () => {}) => {
    const client = new Client(chain.web3(node), accounts[clients.length]);
    clients.push(client);
    await until('transfers are confirmed', 60_000, () => client.receipts.length > 5);
    await meanwhile();
    const before = client.receipts.length;
    await until('transfers go on', 60_000, () => client.receipts.length > before + 10);
    await client.stop();
  };
  const allIsThere = async what => {
    chain.start();
    await chain.agree(60_000);
    await until('all vote', 60_000, async () => !(await chain.all(node => isSilent(chain, node))).includes(true));
    for (const client of clients) await chain.all(node => client.checkAt(chain.web3(node)));
    console.log(`${what}: every node has all ${clients.flatMap(client => client.receipts).length} transfers`);
  };

  chain.start();
  await transfersAt(0);
  const { leaderIndex, minRequiredQuorum, view } = await consensusAt(chain, 0), other = (leaderIndex + 2) % 3;
  assert(minRequiredQuorum === 2, `a quorum of three is ${minRequiredQuorum}`);
  await transfersAt(other, () => kill(chain, leaderIndex));
  const after = await consensusAt(chain, other);
  assert(after.view > view && after.leaderIndex !== leaderIndex, `node ${after.leaderIndex} leads term ${after.view}`);
  await until('a block shows the signatures of the two that are left', 30_000,
    async () => (await rpc(chain.native(other), 'getBlockByNumber', 'group0', '', after.blockNumber, true, true)).signatureList.length === 2);
  await allIsThere('the leader was killed');

  await transfersAt(1);
  await kill(chain, 0, 1, 2);
  await allIsThere('all were killed');

  loseDisks(chain, 1);
  await allIsThere('one disk was lost');
  await transfersAt(1, () => kill(chain, 0));
  await allIsThere('its vote was needed');

  loseDisks(chain, 0, 1);
  const refused = spawnSync(hanse, ['recover', 'chain', chain.dir], { encoding: 'utf8' });
  assert(refused.status === 1 && refused.stderr.includes('--accept data-loss'), `a majority of disks lost, and no warning: ${refused.stdout}${refused.stderr}`);
  chain.run('recover', 'chain', chain.dir, '--accept=data-loss');
  await allIsThere('two disks were lost');
  await transfersAt(0, () => kill(chain, 2));
  await allIsThere('the two decided alone');
});
