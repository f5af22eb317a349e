// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What must hold whatever the operator does.
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { assert, now, option, sleep } from '../harness/chain.mjs';
import { kTokenHolder } from './load.mjs';

const kTimeoutMs = option('wait-ms', 90_000);
// A primary that was frozen needs a moment to learn that it has been replaced. It cannot vote meanwhile.
const kStepDownMs = 10_000;

// Repeats `check` until it stops throwing.
export async function eventually(failure, check) {
  for (const deadline = now() + kTimeoutMs; ; await sleep(200)) {
    try {
      return await check();
    } catch (error) {
      assert(now() < deadline, `${failure}: ${error.message}`);
    }
  }
}

// Waits for two more acknowledgements, because the first may belong to an earlier block.
export function checkProgress(loads) {
  return Promise.all(loads.map(load => {
    const target = load.acknowledged.length + 2;
    return eventually(`${load.name} halted without a warning`, () => assert(load.acknowledged.length >= target, `last error: ${load.lastError}`));
  }));
}

// Every member has the transactions from the last verified one on, or all of them.
export async function checkNothingIsLost(loads, all = false) {
  for (const load of loads) {
    const count = load.acknowledged.length, transactions = load.acknowledged.slice(all ? 0 : load.lastVerified ?? 0);
    assert(transactions.length > 0, `${load.name} has acknowledged nothing`);
    await Promise.all(load.nodes.map(node => eventually(`${node.dir} lacks a transaction of ${load.name}`, () => load.verify(node, transactions))));
    load.lastVerified = count - 1;
  }
}

async function fetchHoldings(node, group, cursor = '') {
  const { ok, text } = await node.consolePage(`api/v1/holdings?group=${group.id}&address=${kTokenHolder}&count=1000${cursor}`);
  assert(ok, text);
  const page = JSON.parse(text);
  if (page.older) page.items.push(...(await fetchHoldings(node, group, `&before=${page.older}`)).items);
  return page;
}

// Each console's index has counted every acknowledged mint exactly once.
export async function checkTokenBalances(group) {
  for (const node of group.nodes.filter(one => one.setting('index') === 'transactions'))
    await eventually(`${node.dir} has wrong token balances in ${group.id}`, async () => {
      const { items, first_block: firstBlock } = await fetchHoldings(node, group);
      for (const { token } of group.load.acknowledged.filter(one => one.token && one.blockNumber >= firstBlock))
        assert(items.find(one => one.token.endsWith(token.toLowerCase()))?.amount === '1', token);
    });
}

// Every process is ready, and every sealer and orderer votes.
export async function checkRecovered(nodes) {
  for (const one of nodes.flatMap(node => node.processes))
    await eventually(`${one.dir} does not recover`, async () => {
      for (const path of one.hasChannel && await one.leads() ? ['readyz', 'readyz?channel=mychannel'] : ['readyz']) {
        const { ok, text } = await one.page(path);
        assert(ok, text);
      }
      const { text } = await one.page('problems');
      assert(!/"(votes_lost|halted|duplicate_key|misconduct|site_link|failover)"/.test(text), text);
    });
}

// Whether a native RPC port serves a client with the TLS files in `dir`.
export function servesClient(port, dir, host = '127.0.0.1') {
  const [cert, key] = ['sdk.crt', 'sdk.key'].map(name => readFileSync(join(dir, name)));
  const options = { host, port, method: 'POST', cert, key, rejectUnauthorized: false, agent: false, signal: AbortSignal.timeout(10_000) };
  return new Promise(done => request(options, reply => done(reply.resume().statusCode === 200)).on('error', () => done(false))
    .end(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'getGroupList', params: [] })));
}

async function checkRevokedPartiesAreOut(network) {
  for (const { dir, owner } of network.revokedClients)
    for (const node of network.nodes.filter(one => one.owner === owner))
      for (const port of node.nativePorts)
        await eventually(`${node.dir} serves a revoked client`, async () => assert(!await servesClient(port, dir, node.host), dir));
  await Promise.all(network.expelledNodes.map(checkIsolated));
}

export async function checkIsolated(node) {
  for (const gateway of node.isSite ? node.services('gateway') : [node])
    await eventually(`${node.dir} was shut out and is still connected`, async () => {
      const { text } = await gateway.page('metrics');
      assert(/^hanse_gateway_/m.test(text), 'it has no gateway metrics');
      assert(!/^hanse_gateway_peer_connected\S* 1$/m.test(text), gateway.dir);
    });
}

export async function checkInvariants(network) {
  await checkProgress(network.loads);
  // On a busy machine, running clients would add transactions faster than they are verified.
  await Promise.all(network.loads.map(load => load.stop()));
  await checkNothingIsLost(network.loads);
  for (const load of network.loads) load.start();
  await checkRecovered(network.nodes);
  await checkRevokedPartiesAreOut(network);
}

// Runs tasks that take an AbortSignal, which aborts when the first task ends. Returns their results.
export async function runTogether(...tasks) {
  const finished = new AbortController();
  const running = tasks.map(task => task(finished.signal).finally(() => finished.abort()));
  await Promise.allSettled(running);
  return Promise.all(running);
}

// Polls all pairs until `signal` aborts, and rejects if both processes of one lead.
export async function watchLeaders(network, signal) {
  const lastSafeAt = new Map();
  for (; !signal.aborted; await sleep(1000))
    for (const node of network.nodes) {
      const bothLead = await node.standby?.leads() && await node.leads();
      if (!bothLead || !lastSafeAt.has(node)) lastSafeAt.set(node, now());
      assert(now() - lastSafeAt.get(node) < kStepDownMs, `two processes lead with the key of ${node.dir}`);
    }
}
