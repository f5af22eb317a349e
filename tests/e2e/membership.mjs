#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node joins and another one leaves while clients work. A fifth joins as an observer, fetches the chain and seals; then the
// node that led when it all began is removed. Clients of the others, among them FISCO BCOS's SDK where there is Java, send one
// transaction after another all the while and notice nothing.
//   --blocks 10000 --gap-ms 5000
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, runJavaAgain } from '../conformance/fisco/sdk.mjs';
import { skip } from './harness/runner.mjs';
const { accept, accounts, assert, now, option, rpc, until } = await import('./harness/chain.mjs');
const { Client } = await import('./harness/load.mjs');

const isRaft = option('consensus', 'pbft') === 'raft';

await accept('membership', { room: 1 }, async chain => {
  chain.start();
  const leader = await chain.leaderAmong([0, 1, 2, 3]), stay = [0, 1, 2, 3].filter(i => i !== leader);
  const clients = stay.flatMap(node => [0, 1].map(k => new Client(chain.web3(node), accounts[2 * node + k])));
  const missing = build(), id = (await rpc(chain.native(leader), 'getSealerList', 'group0', ''))[leader].nodeID;
  if (missing) skip('a client with the Java SDK', missing);
  const sdk = missing ? true : runJavaAgain(chain, 'Watch', [id], stay);
  const head = () => rpc(chain.native(stay[0]), 'getBlockNumber', 'group0', '');
  await until(`${option('blocks', 10_000)} blocks`, 1_200_000, async () => await head() >= option('blocks', 10_000));

  let began = now();
  const added = (await chain.jsonLater('node', 'add', chain.dir)).groups[0];
  chain.count = 5;
  console.log(`node4 observes and has ${await rpc(chain.native(4), 'getBlockNumber', 'group0', '')} blocks after ${Math.round(now() - began)} ms`);
  assert(added.sealers === 4 && added.may_fail === 1, JSON.stringify(added));
  assert(chain.status()[4].role === 'observer', 'node4 is no observer');

  const promoted = (await chain.jsonLater('node', 'promote', chain.dir, 'node4')).groups[0];
  assert(promoted.sealers_before === 4 && promoted.sealers === 5 && promoted.may_fail === (isRaft ? 2 : 1), JSON.stringify(promoted));
  await until('node4 has proposed a block, or under Raft is a sealer', 60_000, async () => {
    if (isRaft) return chain.status()[4].role === 'sealer';
    const block = await rpc(chain.native(stay[0]), 'getBlockByNumber', 'group0', '', await head(), true, true);
    return block.sealerList[block.sealer].endsWith(promoted.node_id);
  });
  console.log('node4 seals');

  began = now();
  const removed = (await chain.jsonLater('node', 'remove', chain.dir, `node${leader}`)).groups[0];
  assert(removed.sealers === 4 && removed.may_fail === 1, JSON.stringify(removed));
  console.log(`node${leader}, which led at first, is removed and stopped after ${Math.round(now() - began)} ms`);
  const configOf = index => readFileSync(join(chain.dir, `node${index}/config.ini`), 'utf8');
  const [, port] = configOf(leader).match(/^listen_port = (\d+)/m);
  for (const index of stay) assert(!configOf(index).includes(`:${port}`), `node${index} still dials the removed node`);
  const before = await head();
  await until('blocks go on', 60_000, async () => await head() >= before + 20);
  assert(await sdk, 'the SDK noticed it');
  await Promise.all(clients.map(client => client.stop()));
  const gap = Math.round(Math.max(...clients.map(client => client.longestReceiptMs)));
  console.log(`${clients.reduce((sum, client) => sum + client.nonce, 0)} transfers, the longest took ${gap} ms`);
  assert(gap < option('gap-ms', 5000), `a client waited ${gap} ms`);
  await chain.agree(60_000, node => node.running);

  // Three of four answer. Without another of them nobody could decide that it comes back.
  process.kill(chain.pids()[stay[0]]);
  await until('a node is gone', 20_000, () => !chain.status()[stay[0]].running);
  if (isRaft) chain.run('node', 'demote', chain.dir, `node${stay[2]}`);   // two of three are still a majority
  let refusal = '';
  try { chain.run('node', 'demote', chain.dir, `node${stay[1]}`); } catch (error) { refusal = error.stderr; }
  assert(refusal.includes('would lose its quorum'), `demoted, or: ${refusal}`);
});
