#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The leader is killed, stopped (SIGSTOP), or cut off (its packets dropped): commits go on within 600 ms. The cut-off part needs
// root and iptables and is left out, with a line, where they are not to be had.   --rounds 3 --nodes 4
import { execFileSync } from 'node:child_process';
import { skip } from './harness/runner.mjs';
const { accept, accounts, assert, now, option, rpc, sleep, transfer, until } = await import('./harness/chain.mjs');

// One sender that always has a transaction waiting at a healthy node; the gap is between two receipts around the fault.
async function gapAround(chain, healthy, fault) {
  const account = accounts[1], stop = { now: false };
  const countAt = tag => rpc(chain.web3(healthy), 'eth_getTransactionCount', account.address, tag);
  await until('nothing of the sender waits', 5_000, async () => (await countAt('latest')) === (await countAt('pending')));
  let nonce = Number(await countAt('latest'));
  let last = now(), gap = 0, count = 0;
  const sender = (async () => {
    while (!stop.now) {
      const hash = await rpc(chain.web3(healthy), 'eth_sendRawTransaction', await transfer(account, nonce++, accounts[9].address));
      while (!stop.now && !(await rpc(chain.web3(healthy), 'eth_getTransactionReceipt', hash))) await sleep(3);
      gap = Math.max(gap, now() - last), last = now(), count++;
    }
  })();
  await until('commits flow', 5_000, () => count > 30);
  gap = 0;
  await fault();
  const before = count;
  await until('commits go on', 15_000, () => count > before + 60);
  stop.now = true;
  await sender;
  return gap;
}

function cutOff(chain, index, on) {
  const nodes = chain.status(), isGateway = one => one.role === 'gateway';
  const [all, own] = chain.form === 'air' ? [nodes, [nodes[index]]] : [chain.services().filter(isGateway), chain.services(index).filter(isGateway)];
  const lines = execFileSync('ss', ['-tnpH', 'state', 'established'], { encoding: 'utf8' }).split('\n').filter(line => own.some(({ pid }) => line.includes(`pid=${pid},`)));
  const p2p = port => all.some(one => one.p2p === port);
  for (const line of lines) {
    const [local, remote] = line.match(/\d+\.\d+\.\d+\.\d+\]?:\d+/g).map(end => Number(end.split(':').pop()));
    if (!p2p(local) && !p2p(remote)) continue;
    for (const [from, to] of [[local, remote], [remote, local]])
      on.push(['INPUT', '-p', 'tcp', '--sport', String(from), '--dport', String(to), '-j', 'DROP']);
  }
  for (const one of own) on.push(['INPUT', '-p', 'tcp', '--dport', String(one.p2p), '-j', 'DROP']);
  on.forEach(rule => execFileSync('iptables', ['-I', ...rule]));
}

function canDrop() {
  try { execFileSync('iptables', ['-L', 'INPUT', '-n'], { stdio: 'ignore' }); return true; } catch { return false; }
}

await accept('failover', { nodes: option('nodes', 4) }, async chain => {
  chain.start();
  const bound = option('gap-ms', 600);
  const results = { killed: [], stopped: [], 'cut off': [] };
  await gapAround(chain, 0, () => {});                   // under Raft nobody leads before an election
  const leaderAndHealthy = () => {
    const leader = chain.status()[0].leader;
    return [leader, (leader + 2) % chain.count];
  };
  for (let round = 0; round < option('rounds', 3); round++) {
    let [leader, healthy] = leaderAndHealthy();
    let pid = chain.status()[leader].pid;
    results.killed.push(await gapAround(chain, healthy, () => process.kill(pid, 'SIGKILL')));
    chain.start();
    await chain.agree();

    [leader, healthy] = leaderAndHealthy();
    pid = chain.status()[leader].pid;
    results.stopped.push(await gapAround(chain, healthy, () => process.kill(pid, 'SIGSTOP')));
    process.kill(pid, 'SIGCONT');
    await chain.agree();

    if (!canDrop()) { if (round === 0) skip('a partitioned leader', 'it needs root and iptables'); continue; }
    [leader, healthy] = leaderAndHealthy();
    const rules = [];
    try { results['cut off'].push(await gapAround(chain, healthy, () => cutOff(chain, leader, rules))); }
    finally { rules.forEach(rule => execFileSync('iptables', ['-D', ...rule])); }
    await chain.agree(30_000);
  }
  for (const [what, gaps] of Object.entries(results)) {
    if (gaps.length) console.log(`leader ${what}: gaps in commits ${gaps.map(gap => gap.toFixed(0)).join(', ')} ms`);
    assert(gaps.every(gap => gap <= bound), `leader ${what}: a gap above ${bound} ms`);
  }
});
