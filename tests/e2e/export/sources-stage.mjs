// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The sources of a group: both ports, an SM group behind RPC services and TLS, archives, and user tables.
// `--form max` runs the site's scenario in Max mode.
import { deepStrictEqual as same, match } from 'node:assert';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, ethers, freePorts, now, option, rpc, setKey, sleep, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';

const kTableManager = ethers.toBeHex(0x1002, 20);
const kLoggingCode = '0x600760286000a160016000f3'; // Emits a log and deploys one byte.
const kAnyTokenCode = '0x6360205ff35f526004601cf3'; // Deploys code that returns one word for any call.
const kMirrorAll = ['[tables]', 'user_tables = all'];
const kTables = new ethers.Interface([
  'function createTable(string, (string, string[]))', 'function createKVTable(string, string, string)',
  'function appendColumns(string, string[])', 'function openTable(string) returns (address)',
  'function insert((string, string[]))', 'function update(string, (string, string)[])', 'function remove(string)',
  'function select((uint8, string)[], (uint32, uint32)) returns ((string, string[])[])', 'function set(string, string)',
]);

// Sends transactions to a Web3 port, one per block.
class Sender {
  nonce = 0;
  constructor(url) { this.url = url; }

  async send(fields) {
    const signed = await accounts[0].signTransaction({ type: 0, chainId: 20200, nonce: this.nonce++, gasLimit: 5_000_000, ...fields });
    const receipt = await rpc(this.url, 'eth_sendRawTransactionSync', signed);
    same(receipt.status, '0x1');
    return receipt;
  }

  write(to, method, ...args) { return this.send({ to, data: kTables.encodeFunctionData(method, args) }); }

  async read(to, method, ...args) {
    const output = await rpc(this.url, 'eth_call', { to, data: kTables.encodeFunctionData(method, args) }, 'latest');
    return kTables.decodeFunctionResult(method, output)[0];
  }

  async createOrders(...keys) {
    await this.write(kTableManager, 'createTable', 'orders', ['id', ['item']]);
    const orders = await this.read(kTableManager, 'openTable', 'orders');
    for (const key of keys) await this.write(orders, 'insert', [key, [`"${key}" 订单`]]);
    return orders;
  }
}

async function assertSameHistory(actual, expected) {
  for (const table of ['blocks', 'transactions', 'receipts', 'logs']) {
    const sorted = async run => (await run.rows(table)).map(row => JSON.stringify(row)).sort();
    const rows = await sorted(expected);
    assert(rows.length > 0, `${table} is empty`);
    same(await sorted(actual), rows);
  }
}

async function assertMirrorsOrders(sender, orders, rows, columns = ['item']) {
  const onChain = (await sender.read(orders, 'select', [[1, '']], [0, 100])).toArray(true);
  assert(onChain.length > 0, 'the table is empty');
  const mirrored = rows.filter(row => row.table_name === 'orders')
    .map(row => [row.key_text, columns.map(column => JSON.parse(row.fields)[column] ?? '')]);
  same(mirrored.sort(), onChain);
}

async function assertStops(run, message) {
  const { status, stderr } = await run.command('run', '--to-block', 'latest');
  assert(status !== 0, 'the export succeeded');
  match(stderr, message);
}

async function checkUserTables(context, chain, sender) {
  const orders = await sender.createOrders('a', 'b', 'c');
  const run = await context.newExport('sqlite', { source: chain.source, mapping: kMirrorAll });
  await run.catchUp();
  await assertMirrorsOrders(sender, orders, await run.rows('user_table_rows'));

  const exporter = run.start();
  await sender.write(orders, 'remove', 'a');
  await sender.write(kTableManager, 'appendColumns', 'orders', ['price']);
  await sender.write(orders, 'update', 'b', [['price', '12']]);
  await sender.write(kTableManager, 'createKVTable', 'settings', 'name', 'value');
  await sender.write(await sender.read(kTableManager, 'openTable', 'settings'), 'set', 'k\0', 'v\0');
  const setting = async () => (await run.rows('user_table_rows')).find(row => row.table_name === 'settings');
  await until('the mirror follows the chain', 30_000, setting);
  await exporter.stop();
  await assertMirrorsOrders(sender, orders, await run.rows('user_table_rows'), ['item', 'price']);
  const row = await setting();
  same(row.key_hash, `0x${createHash('sha256').update('settings:k\0').digest('hex')}`);
  same([row.key_bytes, JSON.parse(row.fields), JSON.parse(row.raw_fields)], ['0x6b00', { value: 'v\ufffd' }, { value: '0x7600' }]);
}

async function checkPorts(context, chain, sender) {
  // Five logs of 1 MiB need more than one chunk.
  await sender.send({ data: `0x${'621000006000a0'.repeat(5)}`, gasLimit: 50_000_000 });
  const web3 = await context.newExport('sqlite', { source: chain.source });
  await web3.catchUp();
  same((await web3.rows('logs')).map(log => ethers.dataLength(log.data)), Array(5).fill(1 << 20));
  const native = await context.newExport('sqlite', { source: `url = ${chain.native}` });
  await assertStops(native, /set \[source\] group/);
  native.configure({ source: [`url = ${chain.native}`, 'group = group0'] });
  await native.catchUp();
  await assertSameHistory(native, web3);
}

// `read` requests the ledger's information once the next block exists, and `send` produces that block.
async function checkLongPoll(read, send) {
  const started = now();
  const before = await read(100);
  assert(now() - started >= 90, 'the request did not wait');
  const waiting = read(10_000); // rpc() fails after five seconds.
  await sleep(100);
  await send();
  assert(await waiting !== before, 'the request returned before the block');
}

async function checkSite(context, chain) {
  chain.run('client', 'new', chain.dir, 'exporter');
  chain.configure(0, 'rpc', 'protocols', 'tls, tlcp, tls-sm');
  chain.start();
  const url = chain.native(0);
  const keys = ['--accounts', join(chain.dir, 'accounts')];
  const target = ['--rpc', url, '--group', 'group0'];
  const { address } = chain.json('account', 'new', '--sm', ...keys);
  const contract = (...args) => chain.jsonLater('contract', ...args, '--from', address, ...keys, ...target);
  const artifact = join(chain.dir, 'contract.json');
  writeFileSync(artifact, JSON.stringify({ bytecode: kLoggingCode, abi: [{ type: 'event', name: 'Paid', inputs: [] }] }));
  const { receipt } = await contract('deploy', artifact);
  await contract('send', kTableManager, 'createKVTable(string,string,string)', 'kv', 'k', 'v');
  const table = chain.run('contract', 'call', kTableManager, 'openTable(string)(address)', 'kv', ...target).trim();
  await checkLongPoll(ms => rpc(url, 'readExport', 'group0', '0x', 3, ms),
    () => contract('send', table, 'set(string,string)', 'a', 'b'));

  const plain = await context.newExport('sqlite', { source: [`url = ${url}`, 'group = group0'], mapping: kMirrorAll });
  await plain.catchUp();
  same((await plain.rows('logs')).map(log => log.transaction_hash), [receipt.transactionHash]);
  same(await plain.rows('coin_gaps'), []);
  same((await plain.rows('user_table_rows')).map(row => [row.key_text, JSON.parse(row.fields)]), [['a', { v: 'b' }]]);
  await plain.json('init', 'known.ini', ...target);
  match(readFileSync(join(plain.directory, 'known.ini'), 'utf8'), new RegExp(`address = ${receipt.contractAddress}`, 'i'));
  const secure = [`url = ${url.replace('http', 'https')}`, 'group = group0', `certificates = ${chain.dir}/clients/exporter`];
  for (const protocol of ['', 'tls_protocol = tls', 'tls_protocol = tls-sm']) {
    const run = await context.newExport('sqlite', { source: [...secure, protocol] });
    await run.catchUp();
    await assertSameHistory(run, plain);
  }
}

async function checkArchive(context, chain) {
  const genesis = join(chain.dir, 'node0/groups/group0/genesis');
  const archive = join(chain.dir, 'archive');
  writeFileSync(genesis, setKey('block_limit', 100)(readFileSync(genesis, 'utf8')));
  chain.configure(0, 'storage', 'history_blocks', 20);
  chain.start();
  const source = `url = ${chain.web3(0)}`;
  const sender = new Sender(chain.web3(0));
  const orders = await sender.createOrders('a', 'b');
  const clean = await context.newExport('sqlite', { source, mapping: kMirrorAll });
  await clean.catchUp();
  await sender.write(orders, 'remove', 'a');
  while (sender.nonce < 270) await sender.send({ data: kLoggingCode }); // A node keeps at least 257 blocks.
  await assertStops(clean, /user_tables_generation = 2/);
  clean.configure({ mapping: [...kMirrorAll, 'user_tables_generation = 2'] });
  await clean.catchUp();
  await assertMirrorsOrders(sender, orders, await clean.rows('user_table_rows_2'));

  chain.stop();
  for (const below of ['6', '12']) chain.run('archive', 'make', join(chain.dir, 'node0'), '--to', archive, '--below', below);
  chain.start();
  const run = await context.newExport('sqlite', { source, mapping: kMirrorAll });
  await assertStops(run, /archive/);
  run.configure({ source: [`archive = ${archive}`, `genesis = ${genesis}`] });
  await run.json('run');
  same((await run.rows('blocks')).length, 12);
  same((await run.rows('coin_gaps')).map(row => row.reason), Array(11).fill('not_served'));
  run.configure({ source });
  await run.catchUp();
  await assertSameHistory(run, clean);
  same((await run.rows('user_table_rows')).map(row => row.key_text), ['b']);
}

// The other two Raft sealers are a quorum, so node0 is stale while it does not hear them.
async function checkStaleNode(context, chain) {
  chain.start();
  const { contractAddress: token } = await new Sender(chain.web3(0)).send({ data: kAnyTokenCode });
  const monitoring = `127.0.0.1:${await freePorts(15000, 1)}`;
  const health = async () => (await fetch(`http://${monitoring}/health`)).status;
  const source = `url = ${chain.web3(0)}`;
  const follower = await context.newExport('sqlite', { source, options: `monitoring = ${monitoring}` });
  const exporter = follower.start();
  await until('the exporter has no lag', 30_000, async () => await health() === 200 && (await follower.json('status')).lag_blocks === 0);
  const head = await rpc(chain.web3(0), 'eth_blockNumber');

  for (const node of ['node1', 'node2']) await chain.jsonLater('chain', 'stop', join(chain.dir, node));
  await until('the exporter is unhealthy', 30_000, async () => await health() === 503);
  match(await (await fetch(`http://${monitoring}/metrics`)).text(), /^hanse_export_lag_seconds\S+ nan$/m);
  const assertIncomplete = async (target, ...args) => {
    const { verdict, lag_blocks: lag } = await target.report(...args);
    assert(verdict === 'incomplete' && lag !== 0, `${args[0]} is ${verdict}, with a lag of ${lag}`);
  };
  await assertIncomplete(follower, 'status');
  for (const port of [source, [`url = ${chain.native(0)}`, 'group = group0']]) {
    const job = await context.newExport('sqlite', { source: port, mapping: `[token.cash]\naddress = ${token}` });
    same((await job.json('run', '--to-block', String(Number(head)))).exported_block, Number(head));
    for (const args of [['run', '--to-block', 'latest', '--retry-seconds', '0'], ['status'], ['verify']]) await assertIncomplete(job, ...args);
    job.configure({ mapping: `[token.later]\naddress = ${accounts[1].address}` });
    match((await job.report('run', '--to-block', '1', '--retry-seconds', '0')).error, /may lack the token/);
  }

  await chain.jsonLater('chain', 'start', join(chain.dir, 'node1'));
  await until('the exporter is healthy', 30_000, async () => await health() === 200);
  same((await exporter.stop()).status, 0);
}

export default async function (context) {
  const dev = await context.startDevChain();
  const sender = new Sender(dev.url);
  await scenario('a request waits for the next block', () =>
    checkLongPoll(ms => rpc(dev.url, 'hanse_readExport', '0x', 1, ms), () => sender.send({ to: accounts[1].address })));
  await scenario('mirrored user tables equal those of the chain', () => checkUserTables(context, dev, sender));
  await scenario('both ports export a block of several chunks', () => checkPorts(context, dev, sender));
  await accept('an SM group is exported through an RPC service, with and without TLS',
    { nodes: 1, funded: false, form: option('form', 'pro'), args: ['--sm'] }, chain => checkSite(context, chain));
  await accept('pruned data stops an export, which continues from an archive or a new snapshot',
    { nodes: 1, form: 'air', consensus: 'raft' }, chain => checkArchive(context, chain));
  await accept('nothing passes on a stale node, except an export up to a block number',
    { nodes: 3, form: 'air', consensus: 'raft' }, chain => checkStaleNode(context, chain));
}
