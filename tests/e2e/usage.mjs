#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse group usage` and the metrics show equals sums over receipts: on every member, after a restart, and over several pages.
import { deepStrictEqual as same } from 'node:assert';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
const { accept, accounts, assert, ethers, freePorts, hanse, post, rpc, sleep, until } = await import('./harness/chain.mjs');

const logs = '0x600760286000a1';  // init code that logs one topic and 40 bytes
const reverts = '0x60056000fd';   // and one that reverts with five
const columns = ['transactions', 'gas', 'sent_bytes', 'stored_bytes'];
const sum = numbers => numbers.reduce((a, b) => a + b, 0);
const totalOf = rows => Object.fromEntries(columns.map(name => [name, sum(rows.map(row => row[name]))]));

// One transaction, and what it should count for.
async function send(url, account, fields, outputBytes = 0) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', account.address, 'latest'));
  const chainId = await rpc(url, 'eth_chainId'), gasPrice = await rpc(url, 'eth_gasPrice');
  const raw = await account.signTransaction({ type: 0, chainId, nonce, gasPrice, gasLimit: 200_000, ...fields });
  const hash = await rpc(url, 'eth_sendRawTransaction', raw);
  let receipt;
  await until('a receipt', 60_000, async () => (receipt = await rpc(url, 'eth_getTransactionReceipt', hash)));
  const size = ethers.dataLength(raw), logged = sum(receipt.logs.map(log => 20 + 32 * log.topics.length + ethers.dataLength(log.data)));
  return { account: receipt.from.toLowerCase(), block: Number(receipt.blockNumber), transactions: 1, gas: Number(receipt.gasUsed),
    sent_bytes: size, stored_bytes: size + logged + outputBytes };
}

async function sendSome(url) {
  return [...await Promise.all([
    send(url, accounts[0], { data: logs }),
    send(url, accounts[1], { data: reverts }, 5),
    send(url, accounts[2], { to: accounts[9].address, data: '0x' + '00'.repeat(900) }),
  ]), await send(url, accounts[0], { to: accounts[9].address, value: 1 })];
}

function byAccount(sent, by = 'gas') {
  return [...new Set(sent.map(one => one.account))].sort()
    .map(account => ({ account, ...totalOf(sent.filter(one => one.account === account)) })).sort((a, b) => b[by] - a[by]);
}
function expectSums(report, sent) { same([report.total, report.accounts], [totalOf(sent), byAccount(sent)]); }

const usage = (chain, node, ...args) => chain.json('group', 'usage', '--rpc', chain.native(node), ...args);

function checkOptions(chain, sent) {
  expectSums(chain.json('group', 'usage', chain.dir, 'group0'), sent);
  const [from, to] = [sent[3].block, sent[7].block - 1];
  expectSums(usage(chain, 0, '--from-block', `${from}`, '--to-block', `${to}`), sent.slice(3, 7));
  same(usage(chain, 0, '--top', '2', '--by', 'sent_bytes').accounts, byAccount(sent, 'sent_bytes').slice(0, 2));
  same(usage(chain, 0, '--account', accounts[1].address).accounts, byAccount([sent[1], sent[5]]));
  const command = ['group', 'usage', '--rpc', chain.native(0)];
  same(chain.run(...command, '--csv'), [['account', ...columns], ...byAccount(sent).map(Object.values)].join('\n') + '\n');
  assert(chain.run(...command, '--top', '1').includes('the top 1 of 3 accounts by gas'), 'the text says that it is cut');
  for (const [args, cause] of [[['group7'], 'is not running group group7'], [['--to-block', '999'], 'block 999 does not exist'],
    [['--from-block', '2', '--to-block', '1'], 'is after the last'], [['--account', '0x12'], 'invalid address'], [['--csv', '-o', 'json'], 'either']]) {
    const { status, stderr } = spawnSync(hanse, [...command, ...args], { encoding: 'utf8' });
    assert(status !== 0 && stderr.includes(cause), `${args}: ${stderr}`);
  }
}

async function checkMetrics(chain, sent) {
  const metric = async (node, name, direction, group = 'group0') => {
    const lines = (await (await fetch(`${chain.console(node)}/metrics`)).text()).split('\n');
    const series = `hanse_${name}{group="${group}"${direction ? `,direction="${direction}"` : ''}} `;
    return Number(lines.find(line => line.startsWith(series)).slice(series.length));
  };
  await until('the gas is counted', 60_000, async () => await metric(0, 'gas_used_total') === totalOf(sent).gas);
  const data = join(chain.dir, 'node0/groups/group0/data');
  await until('the size of the store is that of its files', 60_000, async () =>
    await metric(0, 'store_bytes') === sum(readdirSync(data).map(name => statSync(join(data, name)).size)));
  for (const way of ['in', 'out']) assert(await metric(0, 'peer_bytes_total', way) > 0, `peer traffic ${way}`);
  assert(usage(chain, 0).node.client_bytes_in > 2 * totalOf(sent).sent_bytes, 'transactions came in as hex');
  if (chain.form !== 'air') return;  // the metrics of clients are at the RPC services
  const clientBytes = () => Promise.all(['group0', 'group1'].flatMap(group => ['in', 'out'].map(way => metric(0, 'client_bytes_total', way, group))));
  const ask = async (url, method, ...params) => {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    return [body.length, JSON.stringify(JSON.parse((await post(url, body)).text).result).length];
  };
  const before = await clientBytes();
  const asked = [...await ask(chain.web3(0), 'eth_chainId'), ...await ask(chain.native(0), 'getSealerList', 'group1', '')];
  same((await clientBytes()).map((bytes, i) => bytes - before[i]), asked);
}

// Around one transaction, and again if a session changed meanwhile: the two ends do not learn of that at the same moment.
async function checkPeers(chain) {
  const bytes = async () => {
    const pages = await chain.all(i => rpc(chain.native(i), 'getGroupUsage', 'group0', '', 0, 0));
    return ['peerBytesIn', 'peerBytesOut'].map(name => sum(pages.map(page => page.node[name])));
  };
  await until('the nodes receive as much as they send', 60_000, async () => {
    const before = await bytes();
    const { sent_bytes: size } = await send(chain.web3(0), accounts[0], { to: accounts[9].address, data: '0x' + '00'.repeat(5000) });
    await sleep(300);
    const [received, given] = (await bytes()).map((count, i) => count - before[i]);
    return received === given && received > 3 * size;
  });
}

function checkNative(chain) {
  const file = join(chain.dir, 'contract.hex');
  writeFileSync(file, logs);
  const { receipt } = chain.json('contract', 'deploy', file, '--from', 'test0', '--rpc', chain.native(0), '--group', 'group1');
  same(usage(chain, 0, 'group1').accounts.map(one => [one.account, one.transactions, one.gas, one.stored_bytes - one.sent_bytes]),
    [[receipt.from, 1, Number(receipt.gasUsed), 20 + 32 + 40]]);
}

// On a development chain, where blocks are cheap: transactions stand on both sides of a page's end.
async function checkPages(chain) {
  const port = await freePorts(17_000, 4), [web3, native] = [port, port + 1].map(one => `http://127.0.0.1:${one}`);
  const ports = ['web3', 'rpc', 'console', 'p2p'].flatMap((name, i) => [`--${name}-port`, `${port + i}`]);
  const dev = spawn(hanse, ['dev', ...ports], { stdio: 'ignore', timeout: 300_000 }), ended = once(dev, 'exit');
  try {
    await until('hanse dev answers', 60_000, () => rpc(web3, 'eth_chainId'));
    for (let i = 0; i < 18; i++) await rpc(web3, 'anvil_mine', 111);
    const sent = await sendSome(web3);
    same([Math.min(...sent.map(one => one.block)), (await rpc(native, 'getGroupUsage', 'group0', '', 0, 2000)).lastBlock], [1999, 1999]);
    expectSums(chain.json('group', 'usage', '--rpc', native), sent);
  } finally {
    dev.kill();
    await ended;
  }
}

await accept('usage', { args: ['--group', 'group0', '--group', 'group1:sm'] }, async chain => {
  chain.start();
  expectSums(usage(chain, 0), []);
  const sent = [...await sendSome(chain.web3(0)), ...await sendSome(chain.web3(0))];
  const checkMembers = () => chain.all(async i => {
    await until('the last block', 60_000, async () => await rpc(chain.native(i), 'getBlockNumber', 'group0', '') === sent.at(-1).block);
    expectSums(usage(chain, i), sent);
  });
  checkNative(chain);
  await checkMembers();
  checkOptions(chain, sent);
  await checkMetrics(chain, sent);
  chain.stop();
  assert(spawnSync(hanse, ['group', 'usage', chain.dir]).stderr.includes('is running group group0'), 'a stopped chain is named as the cause');
  chain.start();
  await checkMembers();
  await checkPeers(chain);
  await checkPages(chain);
});
