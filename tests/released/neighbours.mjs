// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes of a release (0 and 1) and of this build (2 and 3) in one chain: they decide together, follow each other as leaders,
// fetch blocks from each other alone, and help each other after a lost disk.
import { once } from 'node:events';
import { accounts, assert, ethers, hanse, rpc, until } from '../e2e/harness/chain.mjs';
import { Client } from '../e2e/harness/load.mjs';
import { goOn } from './go_on.mjs';
import { loseDisk } from './stored_chain.mjs';

export async function neighbours(chain, release) {
  const programs = [release, release, hanse, hanse], running = [];
  const start = async (...nodes) => {
    for (const node of nodes) running[node] = chain.startNode(node, programs[node]);
    await until(`nodes ${nodes} answer`, 30_000, async () => (await Promise.all(nodes.map(node => rpc(chain.web3(node), 'eth_blockNumber')))).length);
  };
  const stop = async (node, signal = 'SIGTERM') => {
    const gone = once(running[node], 'exit');
    running[node].kill(signal);
    await gone;
    delete running[node];
  };
  const inStep = () => until('all are in step', 60_000, async () => {
    const heads = await Promise.all(Object.keys(running).map(async node => (await rpc(chain.web3(+node), 'eth_getBlockByNumber', 'latest', false)).hash));
    return new Set(heads).size === 1;
  });
  const goOnFrom = async (node, times = 1) => {
    for (let i = 0; i < times; i++) { await inStep(); await goOn(chain, node); }
  };
  const nameOf = node => `node ${node}, ${isReleased(node) ? 'of the release' : 'of this build'},`;

  await start(0, 1, 2, 3);
  // The release has no check against a flag that it lacks, so both builds must reject it in the same block.
  const settings = new ethers.Interface(['function setValueByKey(string,string)']);
  for (const flag of ['feature_payment_ids', 'feature_explicit_grants', 'feature_no_ring_signatures']) {
    await inStep();
    const data = settings.encodeFunctionData('setValueByKey', [flag, '1']);
    const nonce = Number(await rpc(chain.web3(0), 'eth_getTransactionCount', accounts[0].address, 'latest'));
    const raw = await accounts[0].signTransaction({ chainId: 20200, gasLimit: 500_000, nonce, to: ethers.toBeHex(0x1000, 20), data });
    assert((await rpc(chain.web3(0), 'eth_sendRawTransactionSync', raw, '0x7530')).status === '0x0', `${flag} was set`);
    await goOnFrom(2);
  }
  const isReleased = node => programs[node] === release, leader = async node => JSON.parse(await rpc(chain.native(node), 'getConsensusStatus', 'group0', '')).leaderIndex;
  const followed = new Set();                             // until a leader of each kind was followed by one of the other
  for (let round = 1; followed.size < 2; round++) {
    assert(round < 12, 'one kind never leads after the other');
    for (const node of [0, 1, 2, 3]) await goOnFrom(node);
    const first = await leader(0);
    await stop(first, 'SIGKILL');
    await goOnFrom((first + 1) % 4);
    const next = await leader((first + 1) % 4);
    assert(next !== first, 'a node that is gone leads');
    if (isReleased(first) !== isReleased(next)) followed.add(isReleased(first));
    console.log(`  ${nameOf(first)} was killed while it led, and node ${next} leads`);
    await start(first);
  }
  for (const [away, other, from] of [[1, 0, 2], [3, 2, 0]]) {
    await stop(away);
    await goOnFrom(from, 8);
    const missed = await rpc(chain.web3(from), 'eth_blockNumber');
    await stop(other);                                   // only nodes of the other kind are left to ask
    await start(away);
    await until(`${nameOf(away)} has what it missed`, 30_000, async () => await rpc(chain.web3(away), 'eth_blockNumber') === missed);
    await start(other);
    console.log(`  ${nameOf(away)} fetched its blocks from the other kind alone`);
    await goOnFrom(away);
  }
  for (const node of [0, 2]) {
    await stop(node);
    loseDisk(chain, node);
    await start(node);
    const silent = async () => / 1$/m.test((await (await fetch(`${chain.console(node)}/metrics`)).text()).match(/^hanse_votes_lost\{group="group0"\}.*$/m)[0]);
    await goOnFrom(node, 8);
    await until(`${nameOf(node)} votes again`, 60_000, async () => !await silent());
    console.log(`  ${nameOf(node)} lost its disk, ran all blocks again and votes`);
  }
  for (const [node, program] of [[0, hanse], [2, release]]) {
    await stop(node);
    programs[node] = program;
    await start(node);
    await goOnFrom(node);
    console.log(`  node ${node} goes on as one ${isReleased(node) ? 'of the release again' : 'of this build'}`);
  }
  // Any order of upgrades goes through some of the 16 mixes. A Gray code visits them all, with one restart between two.
  let confirmed = 0;
  for (let step = 1; step < 16; step++) {
    const node = Math.log2(step & -step), url = chain.web3((node + 1) % 4);
    await inStep();
    const clients = accounts.slice(0, 3).map(account => new Client(url, account));
    await stop(node);
    programs[node] = isReleased(node) ? hanse : release;
    await start(node);
    const before = clients[0].receipts.length;
    await until('transfers go on', 60_000, () => clients[0].receipts.length > before + 20);
    await Promise.all(clients.map(client => client.stop()));
    await inStep();
    for (const client of clients) await client.checkAt(chain.web3(node)), confirmed += client.receipts.length;
  }
  console.log(`  all 16 mixes of the two builds, each reached under load: ${confirmed} transfers, all there`);
  for (const node of [0, 1, 2, 3]) await stop(node);
}
