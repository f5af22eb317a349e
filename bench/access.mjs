#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What access control costs one node, and how well a rate limit protects a quiet client from a flood.
//   --rounds 8   --seconds 2   --txs 20000   --only cost|flood
import { execFile } from 'node:child_process';
import { generateKeyPairSync, sign } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { Agent } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { callWith, kAdminRole, newKey, requestFor, writePolicy } from '../tests/e2e/harness/access.mjs';
import { Chain, accounts, assert, hanse, now, option, sleep } from '../tests/e2e/harness/chain.mjs';
import { isSelected, summary, table, withInterval } from './figures.mjs';

const run = promisify(execFile);
const [rounds, seconds, txs] = [option('rounds', 8), option('seconds', 2), option('txs', 20_000)];
const keys = { plain: newKey(), metered: newKey(), limited: newKey() };
const signer = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const kPolicy = `${kAdminRole}
[role plain]\nclasses = *
[role metered]\nclasses = *\nrate = 1000000000
[role limited]\nclasses = *\nrate = 500
[issuer test]\nissuer = https://issuer.example\naudience = hanse\nkeys_file = issuer.pem\ndefault_role = plain
${Object.entries(keys).map(([name, { entry }]) => `[client ${name}]\nrole = ${name}\nkeys = ${entry}\n`).join('')}`;
const kBalance = requestFor('eth_getBalance', [accounts[0].address, 'latest']);
// Creation code that loops until it has used its million gas.
const kHeavyCall = requestFor('eth_call', [{ data: '0x5b600056', gas: '0xf4240' }, 'latest']);

function newToken() {
  const encode = (/** @type {object} */ part) => Buffer.from(JSON.stringify(part)).toString('base64url');
  const signed = `${encode({ alg: 'ES256' })}.${encode({ iss: 'https://issuer.example', aud: 'hanse', sub: 'bench', exp: Math.floor(Date.now() / 1000) + 3600 })}`;
  return `${signed}.${sign('sha256', Buffer.from(signed), { key: signer.privateKey, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
}

/** @param {number} pid */
const cpuUs = pid => readdirSync(`/proc/${pid}/task`).reduce((sum, task) => sum + parseInt(readFileSync(`/proc/${pid}/task/${task}/schedstat`, 'utf8')) / 1000, 0);

/** Runs wrk, and returns the numbers of requests and of rejections. @param {Chain} chain @param {object} body @param {string} token @param {number} duration */
async function load(chain, body, token, duration) {
  const script = join(chain.dir, 'post.lua');
  writeFileSync(script, `wrk.method = "POST"\nwrk.body = '${JSON.stringify(body)}'\n${token ? `wrk.headers["Authorization"] = "Bearer ${token}"\n` : ''}`);
  const { stdout } = await run('wrk', ['-t1', '-c64', `-d${duration}s`, '-s', script, chain.web3(0)]);
  return { requests: Number(stdout.match(/(\d+) requests in/)?.[1]), rejected: Number(stdout.match(/Non-2xx[^:]*: (\d+)/)?.[1] ?? 0) };
}

/** @param {boolean} hasPolicy @param {(chain: Chain) => Promise<void>} body */
async function withNode(hasPolicy, body) {
  const chain = await Chain.make({ nodes: 1 });
  try {
    if (hasPolicy) writePolicy(chain, 0, kPolicy, { 'issuer.pem': signer.publicKey.export({ type: 'spki', format: 'pem' }).toString() });
    chain.start();
    await body(chain);
  } finally { chain.end(); }
}

/** Returns the node's CPU time for a read and for a transfer. @param {string} token */
async function measureCost(token) {
  const cost = { read: 0, transfer: 0 };
  await withNode(token !== '', async chain => {
    const [pid] = chain.pids(), before = cpuUs(pid);
    const { requests, rejected } = await load(chain, kBalance, token, seconds);
    assert(rejected === 0, `${rejected} requests were rejected`);
    cost.read = (cpuUs(pid) - before) / requests;
    const args = ['bench', 'transfer', '--rpc', chain.web3(0), '--txs', String(txs), '--pids', String(pid), '-o', 'json'];
    cost.transfer = JSON.parse((await run(hanse, args, { env: { ...process.env, HANSE_RPC_TOKEN: token } })).stdout).cpu_us_per_tx;
  });
  return cost;
}

async function reportCost() {
  const tokens = { 'no policy': '', 'API key': keys.plain.key, 'API key with a rate limit': keys.metered.key, 'cached JWT': newToken() };
  /** @type {Record<string, {read: number, transfer: number}[]>} */
  const costs = Object.fromEntries(Object.keys(tokens).map(name => [name, []]));
  for (let round = 0; round < rounds; round++) {
    const order = round % 2 ? Object.entries(tokens).reverse() : Object.entries(tokens);
    for (const [name, token] of order) costs[name].push(await measureCost(token));
  }
  const cells = (/** @type {string} */ name) => /** @type {const} */ (['read', 'transfer']).flatMap(work =>
    [summary(costs[name].map(cost => cost[work]), 1), withInterval(costs[name].map((cost, i) => cost[work] / costs['no policy'][i][work]))]);
  console.log(table(['', 'CPU µs per read', 'ratio', 'CPU µs per transfer', 'ratio'], Object.keys(tokens).map(name => [name, ...cells(name)])));
}

/** Returns the 99th percentile of a client that makes a small call about every 5 ms. @param {Chain} chain */
async function quietP99Ms(chain) {
  const agent = new Agent({ keepAlive: true }), latencies = [];
  for (const end = now() + 1000 * seconds; now() < end; await sleep(5)) {
    const start = now();
    const { json } = await callWith(chain.web3(0), { token: keys.plain.key, agent }, 'eth_call', { to: accounts[0].address }, 'latest');
    assert(json.result === '0x', JSON.stringify(json));
    latencies.push(now() - start);
  }
  agent.destroy();
  return latencies.sort((a, b) => a - b)[Math.floor(latencies.length * 0.99)];
}

/** @param {Chain} chain */
async function reportFlood(chain) {
  const floods = { 'no flood': '', 'flood without a limit': keys.plain.key, 'flood with `rate = 500`': keys.limited.key };
  /** @type {Record<string, number[]>} */
  const p99s = Object.fromEntries(Object.keys(floods).map(name => [name, []]));
  await quietP99Ms(chain); // Warms up the client.
  for (let round = 0; round < rounds; round++) {
    for (const [name, token] of Object.entries(floods)) {
      const flood = token && load(chain, kHeavyCall, token, seconds + 1);
      await sleep(500);
      p99s[name].push(await quietP99Ms(chain));
      await flood;
    }
  }
  console.log(table(['', 'quiet client p99 ms', 'ratio'],
    Object.entries(p99s).map(([name, all]) => [name, summary(all, 2), withInterval(all.map((p99, i) => p99 / p99s['no flood'][i]))])));
}

if (isSelected('cost')) await reportCost();
if (isSelected('flood')) await withNode(true, reportFlood);
