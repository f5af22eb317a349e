// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Max site with a standby is under load while stores and PD members fail and regions move. The other sealer is an Air
// node, so every block needs both, and both must reach the same state root.
import { accounts, assert, ethers, now, option, sleep, transfer, until } from '../harness/chain.mjs';
import { urlOf } from '../harness/site/clients.mjs';
import { allReady, pidOf } from '../harness/site/faults.mjs';
import { inStep, makeMax, nobodyComplains, Patient } from '../harness/site/max.mjs';
import { clusterKey } from '../harness/site/tikv.mjs';
import { answersOf, expectAnswers, heightAt, load, moveToTikv, nextNonce, nodeFolder, prefixOf } from './ledger.mjs';

const kStateTags = [0x61, 0x73, 0x84, 0x96];   // Accounts, slots, the transaction index and trie nodes.

export async function faults(chain, cluster) {
  const folder = nodeFolder(chain, 1), outageMs = option('outage-ms', cluster.command ? 1000 : 25_000);
  await moveToTikv(chain, folder, cluster);
  const site = await makeMax(chain, 1, { onTikv: false }), url = urlOf(site.rpc0);
  chain.start();
  await load(chain, 0, 300);
  const prefix = await prefixOf(chain, folder);
  const splitInto = parts => cluster.split(kStateTags.flatMap(tag => Array.from({ length: parts }, (_, i) => clusterKey(prefix, tag, Math.floor(i * 256 / parts)))));
  await splitInto(3);

  // Each transfer pays a new account, so that the node reads and writes all over the key space.
  const firstNonce = await nextNonce(chain.web3(0));
  const client = new Patient(url, async count => {
    await sleep(100);
    return [await transfer(accounts[8], firstNonce + count, ethers.dataSlice(ethers.id(String(count)), 12))];
  });
  const progress = () => {
    const count = client.receipts.length;
    return until('transactions commit', 120_000, () => client.receipts.length > count + 2);
  };
  async function survive(what, fault) {
    await cluster.settle();
    await inStep(site);
    await progress();
    client.longest = 0;
    const began = now();
    await fault();
    await progress();
    await allReady([site.node, site.standby0]);
    console.log(`${what}: the longest wait for a receipt was ${client.longest.toFixed(0)} ms, in ${((now() - began) / 1000).toFixed(0)} s`);
  }
  const outage = (kind, index, state, meanwhile = async () => {}) => async () => {
    await cluster.set(kind, index, state);
    await meanwhile();
    await sleep(outageMs);
    await progress();
    await cluster.set(kind, index, 'up');
  };
  const takeOver = async () => {
    const [primary] = await inStep(site);
    process.kill(pidOf(primary), 'SIGKILL');
    await progress();
    await chain.jsonLater('chain', 'start', primary.folder);
  };

  await survive('a store is killed', outage('store', 0, 'down'));
  await survive('a store is paused', outage('store', 1, 'hang'));
  // Each takeover makes a new process find PD's leader and all regions.
  for (const [role, state, index] of [['leader', 'down', 0], ['leader', 'hang', 1], ['follower', 'down', 2], ['follower', 'hang', 0]]) {
    await cluster.lead(role === 'leader' ? index : (index + 1) % 3);
    await survive(`a PD ${role} is ${state === 'down' ? 'killed' : 'paused'}, and the standby takes over`, outage('pd', index, state, takeOver));
  }
  await survive('a store is killed, and the standby takes over', outage('store', 2, 'down', takeOver));
  await survive('regions split', () => splitInto(option('parts', 16)));
  await survive('regions move', () => cluster.moveRegions());
  await survive('the standby takes over', takeOver);

  await client.end(chain.web3(0), url);
  await nobodyComplains(chain);
  const [verified] = (await chain.jsonLater('storage', 'verify', folder)).groups, head = await chain.agree();
  assert(verified.state_root === head.state_root, `TiKV has the state root ${verified.state_root}, and the Air node ${head.state_root}`);
  const height = await heightAt(url), top = Math.min(height, 40);
  await expectAnswers(url, top, await answersOf(chain.web3(0), top, height), height);
  console.log(`${client.receipts.length} receipts are unchanged on both nodes, with ${await cluster.regionCount()} regions and the same state root`);
}
