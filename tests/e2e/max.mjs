#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sites of the Max form lose primaries, standbys, executors, etcd and TiKV under load, grow and shrink, and agree with the other forms.
//   --stages takeover,kills,growing,disasters,mistakes,members   --tikv HOST:PORT: a real cluster instead of the stand-in
//   --takeovers 10 --rate 500 --vote-ms 500: the bound   --rounds 1000   --txs 100000   --seed 1
import { spawn } from 'node:child_process';
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, hanse, now, option, rpc, setKey, sleep, transfer, until } from './harness/chain.mjs';
import { said } from './harness/commands.mjs';
import { generator } from './history/faults.mjs';
import { urlOf } from './harness/site/clients.mjs';
import { allReady, faults, page, pidOf } from './harness/site/faults.mjs';
import { deployHeavy, editFile, metric, signHeavy } from './harness/site/heavy.mjs';
import { endings, endStartedClients, folderOf, inStep, makeMax, morePorts, nobodyComplains, Patient, payer, siteOf } from './harness/site/max.mjs';
import { selectStages } from './harness/stages.mjs';

const says = (one, words) => until(`${one.name} says ${words}`, 60_000, async () => words.test((await page(one, 'problems')).text));
const quantile = (times, q) => [...times].sort((a, b) => a - b)[Math.min(times.length - 1, Math.floor(q * times.length))].toFixed(0);

async function burner(url) {
  const contract = await deployHeavy(url);
  return new Patient(url, async () => { await sleep(100); return Promise.all(Array.from({ length: 8 }, () => signHeavy(contract, 50_000))); });
}
const partsAway = async (...nodes) => (await Promise.all(nodes.map(one => metric(one, 'hanse_parts_total{where="executor"')))).reduce((a, b) => a + b);

async function takeover(chain, onTikv) {
  await chain.servers(['-region-rows', '960000']);   // as TiKV; with tiny regions each read is many calls
  const site = await makeMax(chain, 3, { onTikv }), rate = option('rate', 500), count = option('takeovers', 10), times = [];
  chain.start();
  const load = spawn(hanse, ['bench', 'transfer', '--rpc', chain.web3(0), '--txs', String(rate * 12 * count), '--rate', String(rate)], { stdio: 'ignore' });
  endings.push(() => load.kill('SIGKILL'));
  await until('the load has begun', 120_000, async () => Number(await rpc(chain.web3(0), 'eth_blockNumber')) > 100);
  const client = new Patient(urlOf(site.rpc0), async () => [await signHeavy(accounts[9].address, 1)]);
  for (let round = 0; round < count; round++) {
    const [primary, standby] = await inStep(site);
    await sleep(500);
    const votes = await metric(standby, 'hanse_votes_sent_total'), began = now();
    process.kill(pidOf(primary), 'SIGKILL');
    await until('the node votes again', 60_000, async () => await metric(standby, 'hanse_votes_sent_total') > votes);
    times.push(now() - began);
    await chain.jsonLater('chain', 'start', primary.folder);
  }
  const wasLoaded = load.exitCode === null;
  load.kill('SIGKILL');
  await client.end(chain.web3(0), urlOf(site.rpc0));
  await nobodyComplains(chain);
  console.log(`${count} primaries on ${onTikv ? 'TiKV' : 'RocksDB'} were killed at ${rate} tx/s: the node voted again after ${quantile(times, 0.5)} ms, at most ${quantile(times, 1)}; ` +
    `its client waited at most ${client.longest.toFixed(0)} ms, and its ${client.receipts.length} receipts hold`);
  assert(wasLoaded || option('vote-ms', 500) > 10_000, 'the load ended too early');
  assert(Math.max(...times) <= option('vote-ms', 500), `later than ${option('vote-ms', 500)} ms: ${times.map(Math.round)}`);
}

// Of two sealers each needs the other, so no lost vote or block is made up for.
async function kills(chain) {
  const site = await makeMax(chain, 1, { onTikv: true }), { etcd, tikv } = await chain.servers();
  const random = generator(option('seed', 1)), rounds = option('rounds', 1000), counts = {};
  chain.start();
  const url = urlOf(site.rpc0), clients = [payer(url), await burner(url)];
  const restart = async (one, ms) => {
    process.kill(pidOf(one), 'SIGKILL');
    await sleep(ms);
    await until(`${one.name} runs again`, 120_000, () => chain.jsonLater('chain', 'start', one.folder));
  };
  const revive = async (server, ms) => { await server.kill(); await sleep(ms); await server.start(); };
  const victims = {
    primary: ([primary], ms) => restart(primary, ms),
    standby: ([, standby], ms) => restart(standby, ms),
    executor: (_, ms) => restart(site[`executor${random.below(2)}`], ms),
    etcd: (_, ms) => revive(etcd, ms),
    ...(tikv.kill ? { TiKV: (_, ms) => revive(tikv, ms) } : {}),
  };
  for (let round = 1; round <= rounds; round++) {
    const pair = await inStep(site), names = Object.keys(victims), told = clients[0].receipts.length;
    const chosen = new Set(Array.from({ length: random.below(4) === 0 ? 3 : 1 }, () => names[random.below(names.length)]));
    await Promise.all([...chosen].map(async name => {
      counts[name] = (counts[name] ?? 0) + 1;
      await sleep(random.below(30));
      await victims[name](pair, random.below(100));
    }));
    await until(`the chain goes on after round ${round} (${[...chosen]})`, 120_000, () => clients[0].receipts.length > told + 1);
    if (round % 100 === 0) console.log(`round ${round}`);
  }
  const [primary] = await inStep(site);
  if (tikv.kill) {
    await tikv.kill();
    assert(/TiKV is unavailable, so nothing was changed/.test(said('site', 'switch', site.node.folder)), 'site switch ran without TiKV');
    await says(primary, /bring TiKV back/);
    await tikv.start();
    await allReady([primary]);
  }
  await until('executors run parts', 60_000, () => partsAway(primary));
  for (const client of clients) await client.end(chain.web3(0), url);
  await nobodyComplains(chain);
  console.log(`${rounds} rounds of kills (${Object.entries(counts).map(one => one.join(' ')).join(', ')}), ${await metric(primary, 'hanse_failover_term')} terms: ` +
    `${clients[0].receipts.length + clients[1].receipts.length} receipts hold at both members`);
}

async function growing(chain) {
  const folder = folderOf(chain, 1), ports = await morePorts(), { etcd } = await chain.servers();
  const site = (...args) => chain.jsonLater('site', ...args);
  chain.start();
  const clients = [payer(chain.web3(1)), await burner(chain.web3(1))];
  await site('split', folder, '--rpcs', '1', '--gateways', '1', ...ports);
  await site('add', 'standby', folder, '--etcd', etcd.address, ...ports);
  for (let count = 0; count < 3; count++) await site('add', 'executor', folder, ...ports);
  await site('remove', folder, 'executor0');
  const all = siteOf(chain, 1), [first] = await inStep(all);
  await until('executors run parts', 60_000, () => partsAway(first));
  await site('switch', folder);
  assert((await inStep(all))[0] !== first, 'the same process leads after a switch');
  const pids = Object.values(all).map(pidOf);
  await site('upgrade', folder);
  assert(Object.values(all).every(one => !pids.includes(pidOf(one))), 'the upgrade left a process out');

  const [frozen, waker] = await inStep(all);
  await faults.frozen(chain, frozen, 1500);
  assert((await inStep(all))[0] === waker, 'a primary that slept leads still');
  await allReady(Object.values(all));
  await until('nothing is wrong', 60_000, () => site('status', folder));

  // Without sync_config = no, the standby could receive the change before the status is read.
  editFile(join(folder, 'config.ini'), text => setKey('view_timeout_ms', 700)(text).replace('[failover]\n', '$&sync_config = no\n'));
  assert(/differ from the node's: config.ini/.test(said('site', 'status', folder)), 'the standby has old files, and nobody says so');
  await site('sync', folder);
  await until('nothing is wrong', 60_000, () => site('status', folder));
  if (waker === all.node) await site('switch', folder);
  await inStep(all);
  assert(/must be running as the primary/.test(said('site', 'remove', folder, 'standby0')), 'the primary was removed');
  await site('switch', folder);
  await site('remove', folder, 'standby0');
  await site('merge', folder);
  for (const client of clients) await client.end(chain.web3(0), chain.web3(1));
  await nobodyComplains(chain);
  console.log('under load an Air node became a Max site, changed its executors and primaries, was upgraded, and is an Air node again');
}

async function disasters(chain) {
  const site = await makeMax(chain, 0, { onTikv: false }), { etcd } = await chain.servers(), url = urlOf(site.rpc0);
  chain.start();
  const client = payer(url), goesOn = async () => {
    const told = client.receipts.length;
    await until('the chain goes on', 60_000, () => client.receipts.length > told + 1);
  };
  const [primary, standby] = await inStep(site);
  await etcd.kill();
  await says(primary, /etcd is unavailable/);
  for (const command of ['switch', 'upgrade'])
    assert(/etcd is unavailable, so nothing was changed/.test(said('site', command, site.node.folder)), `site ${command} ran without etcd`);
  await goesOn();
  rmSync(join(chain.dir, '../etcd'), { recursive: true });
  await etcd.start();
  for (const command of ['switch', 'upgrade'])
    assert(/nothing was changed.*etcd has lost its data/.test(said('site', command, site.node.folder)), `site ${command} ran with an empty etcd`);
  await says(primary, /hanse site promote/);
  await goesOn();

  await chain.jsonLater('chain', 'stop', site.node.folder);
  for (const { name, folder } of [primary, standby]) {
    const file = join(folder, 'config.ini'), right = readFileSync(file, 'utf8');
    editFile(file, text => text.replace(/\[failover\][^[]*/, ''));
    assert(/belongs to a failover pair/.test(said('node', 'run', '--dir', folder)), `${name} ran alone`);
    editFile(file, () => right);
  }
  for (const one of [primary, standby]) spawn(hanse, ['node', 'run', '--dir', one.folder], { stdio: 'ignore' });
  for (const one of [primary, standby]) await says(one, /etcd has lost its data/);
  assert(/stop both the primary and the standby/.test(said('site', 'promote', primary.folder, '--accept=double-vote')), 'a running pair was promoted');
  await chain.jsonLater('chain', 'stop', site.node.folder);
  assert(/was the primary more recently/.test(said('site', 'promote', standby.folder, '--accept=double-vote')), 'the process with less was promoted');
  chain.run('site', 'promote', primary.folder, '--accept=double-vote');
  await chain.jsonLater('chain', 'start', chain.dir);
  await inStep(site);
  await goesOn();
  await client.end(url);
  console.log('without etcd the chain goes on; when its data are lost neither leads until one is promoted; neither runs alone');
}

// The only sealer, so nobody could bring back what an operator's mistake has destroyed.
async function mistakes(chain) {
  const site = await makeMax(chain, 0, { onTikv: false }), { etcd } = await chain.servers(), url = urlOf(site.rpc0);
  const { node, standby0 } = site, dataOf = one => join(one.folder, 'groups/group0/data'), aside = name => join(chain.dir, '..', name);
  const wipe = one => ['', '.initialised'].forEach(end => rmSync(dataOf(one) + end, { recursive: true }));
  const stop = () => chain.jsonLater('chain', 'stop', chain.dir), start = () => chain.jsonLater('chain', 'start', chain.dir);
  const promote = (one, ...flags) => said('site', 'promote', one.folder, ...flags);
  let nonce = 0;
  const pay = async () => {
    assert(Number(await rpc(url, 'eth_getTransactionCount', accounts[8].address, 'latest')) === nonce, 'transfers are lost');
    const hash = await rpc(url, 'eth_sendRawTransaction', await transfer(accounts[8], nonce++, accounts[9].address));
    await until('a receipt', 60_000, () => rpc(url, 'eth_getTransactionReceipt', hash));
  };
  const leadsAfterStart = async one => {
    await start();
    assert((await inStep(site))[0] === one, `${one.name} does not lead`);
    await pay();
  };
  assert(/is empty; use the pair's other process/.test(promote(standby0, '--accept=double-vote')), 'an empty store was promoted');
  await leadsAfterStart(node);
  assert(/only be changed while both processes are stopped/.test(said('group', 'stop', chain.dir, 'group0')), 'a pair stopped a group');
  chain.run('backup', node.folder, aside('backup'));
  await stop();
  cpSync(dataOf(node), aside('copy'), { recursive: true });

  await leadsAfterStart(node);   // an old copy of its store seeds the standby
  await stop();
  wipe(standby0);
  cpSync(aside('copy'), dataOf(standby0), { recursive: true });
  await leadsAfterStart(node);
  const term = await metric(node, 'hanse_failover_term');
  await stop();

  wipe(node);   // its own backup is older than the standby
  assert(/standby0.* is newer than the backup/.test(said('restore', aside('backup'), node.folder)), 'restore overlooked the standby');
  chain.run('restore', aside('backup'), node.folder, '--accept=data-loss');
  for (const one of [node, standby0]) spawn(hanse, ['node', 'run', '--dir', one.folder], { stdio: 'ignore' });
  for (const one of [node, standby0]) await says(one, /not the primary/);
  await stop();
  assert(/could never resume voting/.test(promote(standby0)), 'the only sealer was silenced');
  assert(/was the primary more recently/.test(promote(node, '--accept=double-vote')), 'a backup was promoted over a newer store');
  renameSync(standby0.folder, aside('away'));
  chain.run('site', 'promote', node.folder, '--accept=double-vote');   // the wrong one, put right; its file comes back as from another machine
  renameSync(aside('away'), standby0.folder);
  const leftover = readFileSync(join(node.folder, 'promote'));
  chain.run('site', 'promote', standby0.folder, '--accept=double-vote');
  await leadsAfterStart(standby0);
  assert(/no problems found/.test(said('doctor', node.folder)), said('doctor', node.folder));
  const [{ block_number: last }] = chain.json('backup', node.folder, aside('second')).groups;
  process.kill(pidOf(node), 'SIGKILL');
  await pay();
  const backsUpAll = name => assert(chain.json('backup', node.folder, aside(name)).groups[0].block_number > last, `${name}: an old store was backed up`);
  backsUpAll('beside the primary');
  await stop();
  backsUpAll('of a stopped pair');
  await chain.jsonLater('chain', 'start', standby0.folder);
  writeFileSync(join(node.folder, 'promote'), leftover);
  await leadsAfterStart(standby0);
  assert(await metric(node, 'hanse_failover_term') === term + 2, 'a process led that should not have');
  await stop();

  await etcd.kill();   // the node's machine is lost together with etcd, and both are set up anew
  rmSync(aside('etcd'), { recursive: true });
  rmSync(join(node.folder, 'promote'));
  wipe(node);
  await etcd.start();
  for (const one of [standby0, node]) spawn(hanse, ['node', 'run', '--dir', one.folder], { stdio: 'ignore' });
  await says(node, /has seen newer data/);
  await stop();
  chain.run('site', 'promote', standby0.folder, '--accept=double-vote');
  wipe(node);
  await chain.jsonLater('chain', 'start', standby0.folder);   // An empty node that started first would cancel the promotion.
  await until('the promoted standby leads', 60_000, () => metric(standby0, 'hanse_failover_primary'));
  await leadsAfterStart(standby0);

  editFile(join(standby0.folder, 'config.ini'), text => setKey('deny', 'ab'.repeat(64))(text).replace('[failover]\n', '$&sync_config = no\n'));
  assert(/files differ/.test(said('site', 'switch', node.folder)), 'a pair with different lists switched');
  assert(/overwrote `deny = abab/.test(said('site', 'sync', node.folder)), 'a list was replaced in silence');
  await chain.jsonLater('site', 'switch', node.folder);
  await inStep(site);
  await stop();
  renameSync(standby0.folder, aside('standby0'));
  standby0.folder = aside('standby0');
  await start();
  await chain.jsonLater('chain', 'start', standby0.folder);
  endings.push(() => said('chain', 'stop', standby0.folder));
  await inStep(site);
  assert(/would take over; stop it first/.test(said('site', 'remove', node.folder, 'standby0')), 'a standby was left to take over');
  await chain.jsonLater('chain', 'stop', standby0.folder);
  await until('the standby is removed', 60_000, () => chain.jsonLater('site', 'remove', node.folder, 'standby0'));
  await pay();
  await chain.jsonLater('site', 'add', 'standby', node.folder, '--etcd', etcd.address, ...await morePorts());
  await inStep(siteOf(chain, 0));
  await pay();
  console.log('old copies, backups, wrong promotions and a pair that is founded twice lose nothing, and make no second primary');
}

// etcd goes back by one takeover. The process that it names must not lead, even after the other has stopped again.
async function restoredEtcd(chain) {
  const site = await makeMax(chain, 0, { onTikv: false }), { etcd } = await chain.servers(), url = urlOf(site.rpc0);
  const data = join(chain.dir, '../etcd'), stop = () => chain.jsonLater('chain', 'stop', chain.dir);
  chain.start();
  const [stale, later] = await inStep(site);
  await etcd.kill();
  cpSync(data, `${data}.old`, { recursive: true });
  await etcd.start();
  process.kill(pidOf(stale), 'SIGKILL');
  const client = payer(url);
  await until('a receipt', 60_000, () => client.receipts.length > 0);
  await client.end(url);
  await stop();
  await etcd.kill();
  rmSync(data, { recursive: true });
  renameSync(`${data}.old`, data);
  await etcd.start();
  for (const started of [[later, stale], [stale]]) {
    for (const one of started) spawn(hanse, ['node', 'run', '--dir', one.folder], { stdio: 'ignore' });
    await says(stale, /has seen newer data/);
    await stop();
  }
  editFile(join(later.folder, 'config.ini'), text => text.replace(/\[failover\][^[]*/, ''));
  chain.run('site', 'promote', later.folder, '--accept=double-vote');
  assert(/was the primary more recently/.test(said('site', 'promote', stale.folder, '--accept=double-vote')), 'the partner of a process that runs alone was promoted');
  await chain.jsonLater('chain', 'start', later.folder);
  const [{ block_number: last }] = chain.json('backup', site.node.folder, join(chain.dir, '../backup')).groups;
  assert(last >= Number(client.receipts.at(-1).blockNumber), 'blocks are lost, or the old store was backed up');
  console.log('after a restored etcd the stale process waits, and the later one goes on alone');
}

async function members(chain) {
  chain.run('site', 'split', folderOf(chain, 1), ...await morePorts());
  const sites = [await makeMax(chain, 2, { onTikv: false }), await makeMax(chain, 3, { onTikv: true })], txs = option('txs', 100_000);
  chain.start();
  const heavy = await burner(chain.web3(3));
  let committed = 0;
  for (const [load, url, share] of [['erc20', chain.web3(2), 0.4], ['transfer', chain.web3(1), 0.4], ['native', chain.native(3), 0.2]]) {
    committed += (await chain.jsonLater('bench', load, '--rpc', url, '--txs', String(share * txs), '--rate', '1000')).committed;
    // The next load reads the same senders' nonces from another node.
    const heights = () => Promise.all([1, 2, 3].map(async i => Number(await rpc(chain.web3(i), 'eth_blockNumber'))));
    const highest = Math.max(...await heights());
    await until('all nodes have the load', 60_000, async () => Math.min(...await heights()) >= highest);
  }
  assert(committed === txs, `${committed} of ${txs} were committed`);
  for (const site of sites) await until('executors run parts', 60_000, async () => partsAway((await inStep(site))[0]));
  await heavy.end(chain.web3(0));
  await nobodyComplains(chain);
  const head = await chain.agree();
  console.log(`Air, Pro, Max on RocksDB and Max on TiKV have the state root ${head.state_root.slice(0, 18)}… after ${txs} transfers, ` +
    `token transfers and native calls, and ${heavy.receipts.length} heavy ones`);
}

const stages = {
  takeover: [[chain => takeover(chain, false), 4], [chain => takeover(chain, true), 4]],
  kills: [[kills, 2]],
  growing: [[growing, 2]],
  disasters: [[disasters, 1], [restoredEtcd, 1]],
  mistakes: [[mistakes, 1]],
  members: [[members, 4]],
};
for (const name of selectStages(Object.keys(stages))) {
  for (const [stage, nodes] of stages[name])
    await accept(`max, ${name}`, { nodes, form: 'air' }, chain => stage(chain).finally(endStartedClients));
}
process.exit();
