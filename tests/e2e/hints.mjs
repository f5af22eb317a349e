#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes verify gossip in batches with both suites, in a chain with released nodes that know no signature hints.
//   --release 0.1.1   the version of nodes 2 and 3
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { openStored } from '../released/stored_chain.mjs';
import { accounts, assert, chainScenario, ethers, hanse, option, post, root, rpc, sleep, until } from './harness/chain.mjs';
import { skipScript } from './harness/runner.mjs';
import { signNative } from './history/native.mjs';
import { smSuite } from './history/sm-suite.mjs';

if (JSON.parse(execFileSync(hanse, ['bench', 'crypto', '--seconds', '0.1', '-o', 'json'], { encoding: 'utf8' })).lanes === 'none')
  await skipScript('this CPU has no SIMD engine');

const recorded = join(root, 'tests/released');
const [version, release] = execFileSync(join(recorded, 'build'), [option('release', '0.1.1')], { encoding: 'utf8' }).trim().split(' ');
const [rounds, batchSize] = [2, 200];
let senderCount = 0;

// Sends transactions of new senders, and waits for their receipts. The node is paused, so that they queue up as under load.
async function sendBatch(child, url, group, isSm) {
  const blockLimit = await rpc(url, 'getBlockNumber', group, '') + 100;
  const transactions = Array.from({ length: batchSize }, () => {
    const secret = ethers.id(`sender ${++senderCount}`);
    const call = { blockLimit, nonce: secret, to: accounts[9].address.toLowerCase(), input: '0x', group };
    return (isSm ? signNative(BigInt(secret), call, smSuite) : signNative(new ethers.SigningKey(secret), call)).encoded;
  });
  child.kill('SIGSTOP');
  const replies = Promise.all(transactions.map(encoded =>
    post(url, JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'sendTransaction', params: [group, '', encoded, false] }), 60_000)));
  await sleep(300);
  child.kill('SIGCONT');
  for (const { text } of await replies) assert(JSON.parse(text).result?.blockNumber, `no receipt: ${text}`);
}

async function countersOf(chain, node, group) {
  const lines = (await (await fetch(`${chain.console(node)}/metrics`)).text()).split('\n');
  const value = (name, labels = '') => Number(lines.find(line => line.startsWith(`hanse_${name}_total{group="${group}"${labels}}`))?.split(' ')[1]);
  return { dropped: value('dropped_messages'), accepted: value('signature_hints', ',result="accepted"'), wrong: value('signature_hints', ',result="wrong"') };
}

await chainScenario(`hints in a chain with ${version}`, () => openStored(join(recorded, version, 'chain.tar.xz')), async chain => {
  const programs = [hanse, hanse, release, release];
  const children = programs.map((program, node) => chain.startNode(node, program));
  for (const [group, isSm] of [['group0', false], ['group1', true]]) {
    const inSync = () => until(`all nodes of ${group} are in sync`, 60_000, async () => {
      const { nodes } = await chain.jsonLater('chain', 'status', chain.dir, '--group', group);
      return nodes.every(node => node.peers === 3 && node.block_hash === nodes[0].block_hash);
    });
    await inSync();
    const before = await chain.all(node => countersOf(chain, node, group));
    for (let i = 0; i < rounds * chain.count; i++) await sendBatch(children[i % chain.count], chain.native(i % chain.count), group, isSm);
    await inSync();
    for (const [node, program] of programs.entries()) {
      const { dropped, accepted, wrong } = await countersOf(chain, node, group);
      assert(dropped === before[node].dropped, `node ${node} dropped messages in ${group}`);
      if (program === release) continue;
      assert(wrong === 0, `node ${node} found ${wrong} wrong hints in ${group}`);
      assert(accepted > 0, `node ${node} used no hint in ${group}`);
      console.log(`${group}: node ${node} verified ${accepted} of the other new node's ${rounds * batchSize} transactions in batches`);
    }
  }
});
