#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the console costs a node, and how quickly it answers on a long chain.
//   --rounds 5 --txs 100000      one node with the index and without, in turn
//   --chain 1000000              ERC-20 transfers on the chain that is then asked
//   --holders 100000             their number of recipients
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { now, option, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { go, withBrowser } from '../tests/console/browser.mjs';
import { api, ask, withChain } from '../tests/console/nodes.mjs';
import { median, summary, table } from './figures.mjs';

// Of all its threads, in ticks of 10 ms.
const cpuMs = pid => 10 * readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ').slice(11, 13).reduce((sum, ticks) => sum + Number(ticks), 0);
const caughtUp = url => until('the index has every block and its coin movements', 600_000, async () => {
  const { status, answer } = await ask(url, 'transactions', { address: `0x${'5a'.repeat(20)}` });
  return status === 200 && answer.coin_gaps.length === 0;
});

// Microseconds of the node's CPU for a transaction, until the index has it too.
async function load(chain, workload, txs, hasIndex, receivers = 100_000) {
  const [pid] = chain.pids(), before = cpuMs(pid);
  const { committed } = await chain.jsonLater('bench', workload, '--rpc', chain.web3(0), '--txs', String(txs), '--receivers', String(receivers));
  if (hasIndex) await caughtUp(chain.console(0));
  return 1000 * (cpuMs(pid) - before) / committed;
}

async function costOf(workload, hasIndex) {
  let cost;
  await withChain({ nodes: 1, args: hasIndex ? ['--console', 'admin'] : [] }, async chain => {
    chain.start();
    cost = await load(chain, workload, option('txs', 100_000), hasIndex);
  });
  return cost;
}

async function compareWithoutIndex() {
  const rows = [];
  for (const workload of option('rounds', 5) > 0 ? ['transfer', 'erc20'] : []) {
    const on = [], off = [];
    for (let round = 0; round < option('rounds', 5); ++round)
      for (const hasIndex of round % 2 ? [true, false] : [false, true]) (hasIndex ? on : off).push(await costOf(workload, hasIndex));
    rows.push([workload, summary(off, 1), summary(on, 1), summary(on.map((cost, i) => cost / off[i]), 2)]);
  }
  console.log(`${table(['one node, CPU µs/tx', 'without index', 'with index', 'ratio'], rows)}\n`);
}

async function timeQuestions(url) {
  const { number } = await api(url, 'status'), [{ address: token }] = (await api(url, 'contracts')).items, samples = [];
  for (let i = 0; i < 50; ++i) samples.push((await api(url, 'transactions', { block: Math.ceil(number * (i + 1) / 51), count: 1 })).items[0]);
  const receiverOf = async ({ hash }) => `0x${(await api(url, 'transaction', { hash })).input.slice(34, 74)}`;
  for (const one of samples) one.receiver = await receiverOf(one);
  const questions = {
    'search for a hash': one => ['search', { text: one.hash }],
    'account lookup': one => ['account', { address: one.from }],
    '25 transactions of a busy sender': one => ['transactions', { address: one.from, before: one.block * 2 ** 20 }],
    '25 events of the token': one => ['transactions', { address: token, only: 'events', before: one.block * 2 ** 20 }],
    'transfers to an infrequent recipient': one => ['transactions', { address: one.receiver, only: 'transfers' }],
    'the largest holders of the token': () => ['holders', { address: token }],
    'holdings of an account': one => ['holdings', { address: one.receiver }],
    'transactions before a time': one => ['transactions', { until_ms: one.time_ms + 1, status: 'success' }],
  };
  const rows = [];
  for (const [name, question] of Object.entries(questions)) {
    const times = [];
    for (const one of samples) {
      const began = now(), answer = await api(url, ...question(one));
      times.push(now() - began);
      assert((answer.items ?? Object.keys(answer)).length > 0, name);
    }
    rows.push([name, median(times).toFixed(1), Math.max(...times).toFixed(1)]);
  }
  console.log(`${table(['latency of 50 queries, ms', 'median', 'max'], rows)}\n`);
}

// Measures navigation within a loaded tab, until the first content appears.
async function timePages(url) {
  const [token] = (await api(url, 'tokens')).items, { items } = await api(url, 'transactions', { count: 7 }), times = {};
  await withBrowser(async newTab => {
    const page = await newTab();
    await page.goto(url);
    await page.locator('.chart').first().waitFor();
    const sizes = await page.evaluate(() => performance.getEntries().map(one => one.encodedBodySize ?? 0));
    console.log(`first load: ${Math.round(sizes.reduce((sum, size) => sum + size) / 1000)} kB; the token has ${token.holders} holders`);
    for (const { hash, from, block } of items) {
      const paths = { blocks: 'blocks', block: `block/${block}`, transactions: 'transactions', transaction: `transaction/${hash}`, tokens: 'tokens',
        holders: `address/${token.address}?tab=holders`, address: `address/${from}`, overview: '' };
      for (const [name, path] of Object.entries(paths)) {
        await sleep(500);
        (times[name] ??= []).push(await page.evaluate(async target => {
          const row = () => document.querySelector('main tbody tr'), old = row(), began = performance.now();
          location.hash = `#/group0/${target}`;
          while (!row() || row() === old) await new Promise(requestAnimationFrame);
          return performance.now() - began;
        }, path));
      }
    }
  });
  console.log(`${table(['page', 'ms'], Object.entries(times).map(([name, all]) => [name, summary(all, 0)]))}\n`);
}

async function idleShare(pid) {
  const before = cpuMs(pid), began = now();
  await sleep(15_000);
  return `${(100 * (cpuMs(pid) - before) / (now() - began)).toFixed(1)} % of a core`;
}

async function withTenTabs(chain) {
  const [pid] = chain.pids();
  console.log(`idle node, no open tabs: ${await idleShare(pid)}`);
  await withBrowser(async newTab => {
    for (const path of ['', 'blocks', 'transactions', 'contracts', 'governance', 'nodes', 'network', 'metrics', 'alerts', 'logs']) {
      const page = await newTab();
      await page.goto(chain.console(0));
      await go(page, `group0/${path}`);
      await page.locator('main .panel').first().waitFor();
    }
    await sleep(2_000);
    console.log(`idle node, ten visible tabs: ${await idleShare(pid)}`);
  });
}

async function askLongChain(chain) {
  const txs = option('chain', 1_000_000), url = chain.console(0), folder = join(chain.node(0), 'groups/group0/index');
  chain.start();
  const cost = await load(chain, 'erc20', txs, true, option('holders', 100_000));
  chain.stop();
  const bytes = readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
  chain.start();
  await timeQuestions(url);
  await timePages(url);
  await withTenTabs(chain);
  const [pid] = chain.pids(), before = cpuMs(pid);
  await api(url, 'rebuild-index');
  await caughtUp(url);
  const again = 1000 * (cpuMs(pid) - before) / txs;
  console.log(`${txs} transactions: CPU ${cost.toFixed(1)} µs/tx, index size ${(bytes / txs).toFixed(0)} bytes/tx, index rebuild CPU ${again.toFixed(1)} µs/tx`);
}

await compareWithoutIndex();
if (option('chain', 1) > 0) await withChain({ nodes: 1, args: ['--console', 'admin'] }, askLongChain);
