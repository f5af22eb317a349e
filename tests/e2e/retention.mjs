#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A running, encrypted node archives and prunes its group, and fetches the blocks again. A node that joined by snapshot
// fetches them from that node. fabric/retention.mjs does the same for a channel.
//   --stages alone,standby   In `standby`, a pair prunes under load while its primary changes.
//   --takeovers 2            How often the primary is killed.
import { deepStrictEqual as same, rejects } from 'node:assert';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { assertReceiptsAt, startLoad } from './deploy/load.mjs';
import { accept, accounts, assert, get, now, option, rpc, setKey, until } from './harness/chain.mjs';
import { archiveMetric, setArchive } from './harness/retention.mjs';
import { page as pageOf } from './harness/site/faults.mjs';
import { Pair } from './harness/site/pair.mjs';
import { selectStages } from './harness/stages.mjs';
import { Process } from './operations/node.mjs';

const kHeavyBytes = 100_000, kHeavyCount = 12, kKept = 257, kHeld = 70, kHead = kKept + 2 * kHeld;
const kStride = 20; // The number of blocks that a pair must prune between two faults.
const kLogs = '0x600760286000a1'; // Init code that logs one topic and 40 bytes.
const [sender, other] = accounts;
const tableBytes = directory => readdirSync(directory).filter(name => name.includes('.sst'))
  .reduce((sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0), 0);

let nonce = 0;
const send = async (url, fields = { to: other.address }) =>
  rpc(url, 'eth_sendRawTransactionSync', await sender.signTransaction({ type: 0, chainId: 20200, nonce: nonce++, gasLimit: 5_000_000, ...fields }));

const history = (url, { transactionHash, blockNumber }) => Promise.all([
  rpc(url, 'eth_getTransactionReceipt', transactionHash), rpc(url, 'eth_getBlockByNumber', blockNumber, true),
  rpc(url, 'eth_getLogs', { fromBlock: '0x0', toBlock: 'latest' }), rpc(url, 'ots_getTransactionBySenderAndNonce', sender.address, 0)]);

// The address index follows the ledger with a delay, and is rebuilt after a backfill.
const untilPassing = (what, check) => until(what, 60_000, () => check().then(() => true));

function enableIndex(node) {
  const file = join(node, 'config.ini'), text = readFileSync(file, 'utf8');
  if (!text.includes('[console]')) writeFileSync(file, `${text}\n[console]\nindex = transactions\n`);
}

// With this limit, a Raft node needs only its last kKept blocks.
const shortenBlockLimit = genesis => writeFileSync(genesis, setKey('block_limit', 100)(readFileSync(genesis, 'utf8')));

async function pruneAlone(chain) {
  const [node0, node1, directory, password] = ['node0', 'node1', 'old', 'password'].map(name => join(chain.dir, name));
  const [genesis, data] = ['genesis', 'data'].map(name => join(node0, 'groups/group0', name));
  const url = chain.web3(0), page = async (i, name) => (await get(`${chain.console(i)}/${name}`)).text;
  const reach = (i, first) => until(`node ${i} starts at block ${first}`, 60_000, async () =>
    archiveMetric(await page(i, 'metrics'), 'first_block')[0] === first);
  const restart = (node, keys) => {
    chain.run('chain', 'stop', node);
    setArchive(join(node, 'config.ini'), keys);
    chain.run('chain', 'start', node);
  };
  shortenBlockLimit(genesis);
  enableIndex(node0);
  writeFileSync(password, randomBytes(16).toString('hex'), { mode: 0o600 });
  chain.run('encryption', 'on', node0, '--encrypt-password-file', password);
  chain.start();
  const oldest = await send(url, { data: kLogs });
  for (let i = 0; i < kHeavyCount; i++) await send(url, { to: other.address, data: `0x${randomBytes(kHeavyBytes).toString('hex')}` });
  while (Number((await send(url)).blockNumber) < kHead);
  await until('the index has the oldest block', 60_000, async () => (await history(url, oldest)).every(Boolean));
  const expected = await history(url, oldest);

  let exported = kHeld;
  const exporter = createServer((request, response) => response.end(JSON.stringify({ ledger: 'group0', exported_block: exported })));
  await once(exporter.listen(0, '127.0.0.1').unref(), 'listening');
  restart(node0, { keep_blocks: 1, directory, exporters: `127.0.0.1:${exporter.address().port}` });
  const before = tableBytes(data);
  await until('the missing directory is reported', 20_000, async () => (await page(0, 'problems')).includes('is not a directory'));
  await untilPassing('the metric shows the failure', async () => same(archiveMetric(await page(0, 'metrics'), 'failing'), [1]));
  mkdirSync(directory);
  await reach(0, kHeld);
  exported = kHead;
  await reach(0, kHead - kKept + 1);
  await until('the disk space is freed', 60_000, () => before - tableBytes(data) > 0.9 * kHeavyCount * kHeavyBytes);
  await rejects(rpc(url, 'eth_getTransactionReceipt', oldest.transactionHash), /is not kept/);
  await untilPassing('a search ends at the first complete block', async () => {
    const found = await rpc(url, 'ots_searchTransactionsBefore', sender.address, kHead - kKept + 3, 25);
    same([found.txs.length, found.lastPage], [2, false]);
  });
  const files = join(directory, 'group/group0');
  same(chain.json('archive', 'check', files, '--genesis', genesis).last, kHead - kKept);
  for (const name of readdirSync(files).filter(one => one.endsWith('.hanse-archive')))
    assert(readFileSync(join(files, name), 'latin1').startsWith('HANSEENC'), `${name} is not encrypted`);
  console.log(`pruned while running: ${before} bytes of SST files became ${tableBytes(data)}`);

  await new Process(node0).stop('SIGKILL');
  restart(node0, { backfill: 'yes', directory });
  await reach(0, 1);
  await untilPassing('the old blocks are back', async () => same(await history(url, oldest), expected));

  chain.json('node', 'add', chain.dir, '--snapshot');
  chain.count = 2;
  enableIndex(node1);
  restart(node1, {});
  await send(url);
  await until('node 1 catches up', 60_000, async () => await rpc(chain.web3(1), 'eth_blockNumber') === await rpc(url, 'eth_blockNumber'));
  await rejects(rpc(chain.web3(1), 'eth_getBlockReceipts', '0x1'), /is not kept/);
  await until('the index starts after the snapshot', 30_000, () =>
    rejects(rpc(chain.web3(1), 'ots_getTransactionBySenderAndNonce', sender.address, 0), /does not cover/).then(() => true));
  restart(node1, { backfill: 'yes' });
  await reach(1, 1);
  await untilPassing('the index covers the old blocks', async () => same(await history(chain.web3(1), oldest), await history(url, oldest)));
  chain.stop();
  chain.run('storage', 'verify', node1, '--skip', 'history');
}

// The node is the only member, so whatever it prunes without archiving it is lost.
async function pruneWithStandby(chain) {
  const site = await Pair.prepare(chain), url = chain.web3(0);
  const directory = join(chain.dir, 'old'), genesis = join(site.node, 'groups/group0/genesis');
  const findPrimary = () => site.processes().find(one => one.primary);
  const readMetric = async (process, name) => archiveMetric((await pageOf(process, 'metrics')).text, name)[0];
  const startWith = async keys => {
    for (const member of [site.node, site.standby]) setArchive(join(member, 'config.ini'), keys);
    chain.start();
    await site.ready();
  };
  // Resolves to the first block that the primary stores.
  const prunePast = async block => {
    await until('a process leads', 60_000, findPrimary);
    const began = now();
    let primary, first;
    await until(`the primary prunes block ${block}`, 120_000, async () => {
      primary = findPrimary(); // On a slow machine, the standby may take over meanwhile.
      first = await readMetric(primary, 'first_block');
      assert(first > block, (await pageOf(primary, 'problems')).text);
      return true;
    });
    console.log(`${primary.name} stores the blocks from ${first} on, after ${Math.round(now() - began)} ms`);
    return first;
  };
  shortenBlockLimit(genesis);
  enableIndex(site.node);
  mkdirSync(directory);
  chain.run(...site.split);
  chain.run(...site.addStandby);
  await startWith({ keep_blocks: 1, directory });

  const load = startLoad([url, url], 5);
  try {
    let first = await prunePast(1);
    for (let round = 0; round < option('takeovers', 2); round++) {
      await new Process(findPrimary().folder).stop('SIGKILL');
      await untilPassing('the standby has pruned its own database', () =>
        rejects(rpc(url, 'eth_getBlockReceipts', `0x${(first - 1).toString(16)}`), /is not kept/));
      first = await prunePast(first + kStride);
      await chain.jsonLater('chain', 'start', chain.dir);
      await site.ready();
      first = await prunePast(first + kStride);
    }
  } finally {
    await load.stop();
  }
  await until('the site is healthy', 60_000, async () => await chain.jsonLater('site', 'status', site.node));
  const first = await prunePast(1);
  chain.stop();
  const archived = chain.json('archive', 'check', join(directory, 'group/group0'), '--genesis', genesis);
  assert(archived.first <= 1 && archived.last >= first - 1, `pruned below ${first}, but archived ${JSON.stringify(archived)}`);

  await startWith({ backfill: 'yes', directory });
  await until('the old blocks are back', 60_000, async () => await readMetric(findPrimary(), 'first_block') === 1);
  chain.run('site', 'switch', site.node);
  await assertReceiptsAt([url], load.receipts);
  chain.stop();
  chain.run('storage', 'verify', site.node, '--skip', 'history');
  console.log(`blocks below ${first} were pruned; all ${load.receipts.length} acknowledged transactions came back`);
}

const stages = {
  alone: () => accept('retention', { nodes: 1, room: 1, consensus: 'raft' }, pruneAlone),
  standby: () => accept('retention with a standby', { nodes: 1, consensus: 'raft' }, pruneWithStandby),
};
for (const name of selectStages(Object.keys(stages))) await stages[name]();
