#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sites of the Pro form lose and gain services under load, and nobody misses them. Sessions outlive the node behind them,
// wrong settings are named, and sites agree with Air nodes under faults.
//   --stages turns,sessions,nodes,mistakes,mixed   --wait-ms 1000 --pause-ms 500: the bounds   --txs 100000
//   --rate N   transactions per second: 1000 in turns and 2000 in mixed; use 50 under TSan
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, clientPauseMs, ethers, freePorts, hanse, now, option, rpc, sleep, transfer, until } from './harness/chain.mjs';
import { attempt } from './harness/commands.mjs';
import { generator } from './history/faults.mjs';
import { Client } from './harness/load.mjs';
import { Session, urlOf } from './harness/site/clients.mjs';
import { allReady, faults, page, pidOf } from './harness/site/faults.mjs';
import { selectStages } from './harness/stages.mjs';

const waitMs = option('wait-ms', 1000), pauseMs = option('pause-ms', 500);
const siteOf = (chain, i) => Object.fromEntries(chain.processes(join(chain.dir, `node${i}`)).map(one => [one.role === 'node' ? 'node' : one.name, one]));
const morePorts = async () => ['--site-port', String(await freePorts(6800, 16))];
const endings = [];   // of what a stage has started, also when it fails

function child(...args) {
  const started = spawn(hanse, args, { stdio: 'ignore' });
  endings.push(() => started.kill('SIGKILL'));
  return started;
}
// With an account of its own, funded by a test account before any load uses that one.
async function roaming(urls, funder) {
  const account = ethers.Wallet.createRandom();
  await rpc(urls[0], 'eth_sendRawTransaction', await transfer(accounts[funder], 0, account.address, 10n ** 9n));
  for (const url of urls) await until('a client has funds', 60_000, async () => Number(await rpc(url, 'eth_getBalance', account.address, 'latest')));
  const receiver = ethers.Wallet.createRandom().address;
  const client = new Client(urls, account, { retry: 'requests', requestMs: 300, pauseMs: 10 + clientPauseMs, nonce: 0, receiver });
  endings.push(() => client.stop());
  return client;
}
async function checkReceived({ receiver, receipts }, url) {
  const received = Number(await rpc(url, 'eth_getBalance', receiver, 'latest'));
  assert(received === receipts.length, `${receipts.length} transfers were acknowledged, and ${received} ran`);
}
async function begin(chain) {
  chain.start();
  await until('all are connected', 60_000, () => chain.status().every(node => node.peers === chain.count - 1));
}
async function settle(chain, clients) {
  await Promise.all(clients.map(client => client.stop()));
  await chain.agree(60_000);
  for (const client of clients) await checkReceived(client, chain.web3(0));
}

async function turns(chain) {
  await begin(chain);
  const site = siteOf(chain, 0), { node, ...services } = site, rate = option('rate', 1000);
  const homes = [site.rpc0, site.rpc1].map(one => [urlOf(one), chain.web3(1)]), clients = await Promise.all(homes.map((urls, i) => roaming(urls, 5 + i)));
  const load = child('bench', 'transfer', '--rpc', `${chain.web3(2)},${chain.web3(3)}`, '--rate', String(rate), '--txs', String(120 * rate));
  await until('the load has begun', 120_000, async () => (await rpc(chain.native(2), 'getTotalTransactionCount', 'group0', '')).transactionCount > rate + clients[0].receipts.length + clients[1].receipts.length);
  const commits = await Session.open(chain.web3(2)), rows = [];
  const measure = async (what, happen) => {
    for (const client of clients) Object.assign(client, { urlIndex: 0, longestResponseMs: 0, longestReceiptMs: 0 });
    commits.longestPause = 0;
    await sleep(100);
    await happen();
    await allReady(Object.values(site));
    await sleep(1500);   // peers are handed over
    const [answer, receipt] = ['longestResponseMs', 'longestReceiptMs'].map(key => Math.round(Math.max(...clients.map(client => client[key]))));
    rows.push({ what, answer, receipt, pause: Math.round(commits.longestPause) });
    console.log(`${what}: the longest wait for an answer ${answer} ms, for a receipt ${receipt} ms; commits paused ${rows.at(-1).pause} ms`);
  };
  for (const [how, fault] of Object.entries(faults)) {
    for (const one of Object.values(services)) {
      const session = await Session.open(urlOf(one === site.rpc0 ? site.rpc1 : site.rpc0), true);
      await measure(`${one.name} ${how}`, () => fault(chain, one, 1000));
      await session.end();
    }
  }
  for (const role of ['rpc', 'gateway']) await measure(`${role}2 added`, async () => chain.jsonLater('site', 'add', role, node.folder, ...await morePorts()));
  const before = Object.values(site).map(pidOf);
  await measure('the site upgraded', () => chain.jsonLater('site', 'upgrade', node.folder));
  assert(Object.values(site).every(one => !before.includes(pidOf(one))), 'a process was not upgraded');
  await commits.end();
  assert(load.exitCode === null, 'the load ended before the faults did');
  load.kill();
  await settle(chain, clients);
  await until('three gateways share three peers', 30_000, () => chain.services(0).every(one => one.role === 'rpc' || one.peers > 0));
  await checkReceived(clients[0], urlOf(siteOf(chain, 0).rpc2));
  const late = rows.filter(row => Math.max(row.answer, row.receipt) > waitMs || row.pause > pauseMs);
  assert(late.length === 0, `beyond the bounds: ${late.map(row => row.what).join(', ')}`);
}

async function sessions(chain) {
  await begin(chain);
  const { node, rpc0, rpc1 } = siteOf(chain, 0), url = urlOf(rpc0), client = await roaming([chain.web3(1)], 5);
  const session = await Session.open(url, true), filter = await rpc(url, 'eth_newBlockFilter');
  const subscribers = [['open'], ['closed', '--key', 'test1', '--owner', 'test0']].map(args => child('amop', 'subscribe', ...args, '--rpc', chain.native(0), '--answer', 'here'));
  const reached = async (from, ...more) => {
    for (const args of [['open', 'x'], ['closed', 'x', '--key', 'test0', ...more]])
      await until(`the topic ${args[0]} is reached from ${from}`, 30_000, () => chain.jsonLater('amop', 'publish', ...args, '--rpc', from));
  };
  await reached(chain.native(1), '--allow', 'test1');
  for (const [how, fault] of Object.entries(faults)) {
    let refusal;
    const away = fault(chain, node, 1500), began = now();
    await until('the service says that its node is away', 10_000, () => rpc(url, 'eth_blockNumber').then(() => false, error => (refusal = error)));
    const took = Math.round(now() - began);
    assert(took <= waitMs && /no node is available for group group0/.test(refusal.message), `after ${took} ms: ${refusal.message}`);
    assert((await page(rpc0, 'readyz')).status === 503 && (await page(rpc0, 'healthz')).status === 200, 'a service without a node is healthy and not ready');
    await away;
    for (const from of [chain.native(1), `http://127.0.0.1:${rpc1.rpc}`]) await reached(from);
    console.log(`the node is ${how}: its service says so after ${took} ms, and topics are reached once it is back`);
  }
  await settle(chain, [client]);
  const head = await rpc(url, 'eth_getBlockByNumber', 'latest', false), told = [];
  await until('the subscriber has the last block', 20_000, () => session.heads.at(-1) === Number(head.number));
  await until('the filter has the last block', 20_000, async () => told.push(...await rpc(url, 'eth_getFilterChanges', filter)) && told.at(-1) === head.hash);
  assert(told.length === head.number - (await rpc(url, 'eth_getBlockByHash', told[0], false)).number + 1, 'the filter missed a block');
  await session.end();
  assert(subscribers.every(one => one.exitCode === null), 'a session of AMOP has ended');
  console.log(`one session had ${session.heads.length} blocks in order and one answer to each of ${session.answers.length} requests`);

  await fetch(url, { method: 'POST', headers: { 'Hanse-Call': 'order-17' }, body: '{"jsonrpc":"2.0","id":1,"method":"eth_blockNumber"}' });
  await until('both processes have logged the call', 10_000, () => chain.run('site', 'log', node.folder, '--call', 'order-17').match(/call=order-17/g).length === 2);

  for (const i of [2, 3]) chain.run('chain', 'stop', join(chain.dir, `node${i}`));
  await until('the doctor of a service names what its node lacks', 20_000, () => spawnSync(hanse, ['doctor', rpc0.folder]).stdout.includes('no quorum'));
}

async function nodes(chain) {
  const [first, second] = [0, 1].map(i => ({ folder: join(chain.dir, `node${i}`) }));
  chain.run('site', 'split', first.folder, ...await morePorts());
  chain.run('site', 'add', 'node', first.folder, '--node', second.folder, ...await morePorts());
  chain.start();
  const processes = chain.processes(first.folder);
  await allReady(processes);
  const client = await roaming([chain.web3(2)], 5), session = await Session.open(chain.web3(0), true);
  child('amop', 'subscribe', 'open', '--rpc', chain.native(0), '--answer', 'here');
  let shown = 0, reads = 0;
  for (const node of [first, second]) {
    await sleep(500);
    process.kill(pidOf(node), 'SIGKILL');
    for (const end = now() + 1500; now() < end; reads++) {
      const number = Number(await rpc(chain.web3(0), 'eth_blockNumber'));
      assert(number >= shown, `block ${number} was shown after ${shown}`);
      shown = number;
      await rpc(chain.native(0), 'getBlockNumber', 'group1', '');
    }
    await until('the topic is reached through the other node', 30_000, () => chain.jsonLater('amop', 'publish', 'open', 'x', '--rpc', chain.native(3)));
    await chain.jsonLater('chain', 'start', chain.dir);
    await allReady(processes);
  }
  await session.end();
  await settle(chain, [client]);
  console.log(`two nodes of two groups behind the same services were killed in turn: ${reads} reads, no error, none went back`);
}

async function mistakes(chain) {
  await begin(chain);
  const { node, rpc1 } = siteOf(chain, 0), copy = join(chain.dir, '../copy');
  const start = folder => attempt('chain', 'start', folder).output;
  // What the start and the process say with that change of its configuration.
  const saidWith = async (one, change, words) => {
    const file = join(one.folder, 'config.ini'), right = readFileSync(file, 'utf8');
    chain.run('chain', 'stop', one.folder);
    writeFileSync(file, change(right));
    const said = start(one.folder) + await page(one, 'readyz').then(reply => reply.text, () => '');
    assert(words.test(said), `${words} is not in: ${said}`);
    chain.run('chain', 'stop', one.folder);
    writeFileSync(file, right);
    chain.start();
  };
  const gatewayPort = readFileSync(join(node.folder, 'config.ini'), 'utf8').match(/^gateway_port = (\d+)/m)[1];
  await saidWith(rpc1, text => text.replace('group0 =', 'nobody ='), /no node at this site hosts group nobody/);
  await saidWith(rpc1, text => text.replace(/^nodes = .*/m, `nodes = 127.0.0.1:${gatewayPort}`), /rpc1 does not have the gateway role/);
  await saidWith(rpc1, text => text.replace(/^nodes = .*/m, `nodes = 127.0.0.1:${chain.ports.p2p}`), /untrusted CA/);
  await saidWith(rpc1, text => text.replaceAll('site/tls', '../conf/tls'), /untrusted CA/);
  await saidWith(rpc1, text => text.replace('role = rpc', 'role = rcp'), /must be rpc, gateway/);
  await saidWith(rpc1, text => text.replace('= standard', '= sm'), /config.ini.*requires a group with the standard suite/);
  await saidWith(node, text => text.replaceAll('= site/', '= conf/'), /use a separate site CA/);
  await saidWith(node, text => text.replaceAll('= conf/', '= site/'), /use a separate site CA/);
  for (const service of chain.services(0)) {
    cpSync(service.folder, join(copy, service.name), { recursive: true });
    const said = start(join(copy, service.name));
    chain.run('chain', 'stop', join(copy, service.name));
    assert(said.includes(String(service.web3 ?? service.p2p)), `a second ${service.name} with the same ports: ${said}`);
  }
  console.log('a group that is not there, the wrong port, certificates of the wrong authority and taken ports are named');
}

async function mixed(chain) {
  await begin(chain);
  const air = [0, 1].map(i => ({ folder: join(chain.dir, `node${i}`) })), txs = option('txs', 100_000), random = generator(option('seed', 1));
  const client = await roaming([chain.web3(0)], 5);
  for (const i of [2, 3]) await chain.jsonLater('site', 'split', join(chain.dir, `node${i}`), ...await morePorts());
  const [struck, entry] = [2, 3].map(i => siteOf(chain, i)), targets = [air[1], ...Object.values(struck), entry.gateway0, entry.gateway1, entry.rpc0];
  await allReady(Object.values(entry));
  let isOver = false, count = 0;
  const load = chain.jsonLater('bench', 'erc20', '--rpc', `${chain.web3(0)},${urlOf(entry.rpc1)}`, '--txs', String(txs), '--rate', String(option('rate', 2000))).finally(() => { isOver = true; });
  load.catch(() => {});
  for (; !isOver; count++) await Object.values(faults)[random.below(3)](chain, targets[random.below(targets.length)], random.between(100, 1200));
  assert((await load).committed === txs, 'not every transaction was committed');
  await chain.jsonLater('site', 'merge', struck.node.folder);
  await settle(chain, [client]);
  await checkReceived(client, chain.web3(2));
  console.log(`two Air nodes and two sites agree after ${txs} transactions and ${count} faults; one site is an Air node again`);
}

const stages = {
  turns: [turns, { form: 'pro' }],
  sessions: [sessions, { form: 'pro' }],
  nodes: [nodes, { form: 'air', args: ['--group', 'group0', '--group', 'group1:sm'] }],
  mistakes: [mistakes, { form: 'pro', nodes: 1 }],
  mixed: [mixed, { form: 'air' }],
};
for (const name of selectStages(Object.keys(stages))) {
  const [stage, options] = stages[name];
  await accept(`services, ${name}`, options, chain => stage(chain).finally(() => endings.splice(0).forEach(end => end())));
}
process.exit();
