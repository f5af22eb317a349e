#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Clients that stay, on a running chain: ethers listens to blocks, events and the pool while transactions run, a node is killed
// and they come back, one of them never reads, and filters are abandoned by the thousand.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { join } from 'node:path';
const { accept, accounts, assert, ethers, post, root, rpc, until } = await import('./harness/chain.mjs');
const WebSocketOfNode = createRequire(join(root, 'demo/package.json'))('ws');

// A contract that emits its input as an event: the first word is the topic.
const notes = ['event Noted(uint256 topic, uint256 n)'], topic = ethers.id('Noted(uint256,uint256)');
const creation = '0x69365f5f375f35365fa1005f52600a6016f3';
const call = n => topic + ethers.toBeHex(n, 32).slice(2);
const fees = { type: 2, chainId: 20200, gasLimit: 200_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 };
const socketOf = (chain, i) => `ws://127.0.0.1:${chain.ports.web3 + i}`;
const rss = pid => Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/VmRSS:\s+(\d+)/)[1]) / 1024;
let nonce = 0;

const send = async (chain, i, order) => rpc(chain.web3(i), 'eth_sendRawTransaction', await accounts[0].signTransaction({ ...fees, nonce: nonce++, ...order }));
const receipt = async (chain, i, hash) => {
  let found;
  await until('it is decided', 20_000, async () => (found = await rpc(chain.web3(i), 'eth_getTransactionReceipt', hash)));
  return found;
};

// What a node tells a plain client, subject by subject.
async function listener(chain, i, subjects) {
  const socket = new WebSocketOfNode(socketOf(chain, i)), news = {}, names = {};
  socket.on('error', () => {});
  await new Promise((done, fail) => socket.once('open', done).once('close', () => fail(new Error('closed'))));
  socket.on('message', text => {
    const message = JSON.parse(text);
    if (message.id !== undefined) { names[message.result] = message.id, news[message.id] = []; return; }
    assert(names[message.params.subscription] !== undefined, 'news before the answer to their subscription');
    news[names[message.params.subscription]].push(message.params.result);
  });
  for (const [id, params] of Object.entries(subjects)) socket.send(JSON.stringify({ jsonrpc: '2.0', id, method: 'eth_subscribe', params }));
  await until('all subscriptions are answered', 5_000, () => Object.keys(news).length === Object.keys(subjects).length);
  return { socket, news };
}

async function listens(chain, address) {
  const providers = [1, 2].map(i => new ethers.WebSocketProvider(socketOf(chain, i)));
  const heard = providers.map(() => ({ blocks: [], notes: [] }));
  for (const [i, provider] of providers.entries()) {
    await provider.on('block', number => heard[i].blocks.push(number));
    await new ethers.Contract(address, notes, provider).on('Noted', (_, n) => heard[i].notes.push(Number(n)));
  }
  const plain = await listener(chain, 3, { heads: ['newHeads'], pool: ['newPendingTransactions'], whole: ['newPendingTransactions', true],
    logs: ['logs', { address, topics: [[topic]] }], none: ['logs', { address: accounts[0].address }] });
  const filter = await rpc(chain.web3(3), 'eth_newFilter', { address }), start = Number(await rpc(chain.web3(3), 'eth_blockNumber'));
  const count = 2_000, sent = [];
  for (let n = 0; n < count; n += 100) sent.push(...await Promise.all(Array.from({ length: 100 }, (_, k) => send(chain, (n + k) % 4, { to: address, data: call(n + k) }))));
  const last = Number((await receipt(chain, 3, sent.at(-1))).blockNumber);
  await until('everybody heard all', 20_000, () => heard.every(one => one.notes.length >= count) && plain.news.logs.length >= count && plain.news.heads.at(-1)?.number >= ethers.toQuantity(last));

  const all = list => [...list].sort((a, b) => a - b).every((n, i) => n === i) && list.length === count;
  for (const { blocks, notes } of heard) {
    assert(all(notes), `ethers heard ${notes.length} events of ${count}`);
    assert(blocks.every((number, i) => i === 0 || number > blocks[i - 1]), 'ethers hears blocks in order');
  }
  const { heads, pool, whole, logs, none } = plain.news;
  assert(Number(heads[0].number) === start + 1 && heads.every((head, i) => i === 0 || head.parentHash === heads[i - 1].hash), 'heads: each once, none left out');
  const block = await rpc(chain.web3(0), 'eth_getBlockByNumber', heads.at(-1).number, false);
  assert(Object.keys(heads.at(-1)).every(key => heads.at(-1)[key] === block[key]), 'a head is what the block says');
  assert(logs.every(log => log.removed === false) && all(logs.map(log => Number(`0x${log.data.slice(66)}`))) && none.length === 0, `logs: ${logs.length}`);
  assert(new Set(pool).size === count && sent.every(hash => pool.includes(hash)), `pending hashes: ${pool.length}`);
  assert(whole.length >= count * 0.99 && whole.every(tx => tx.from === accounts[0].address.toLowerCase()), `pending transactions: ${whole.length}`);
  assert((await rpc(chain.web3(3), 'eth_getFilterChanges', filter)).length === count, 'a filter answers the same');
  assert((await rpc(chain.web3(3), 'eth_getFilterChanges', filter)).length === 0, 'and once');
  console.log(`${count} events in ${heads.length} blocks: heard by ethers on two nodes, by a plain client on a third and by a filter, each once`);
  plain.socket.close();
  return providers;
}

async function comesBack(chain, address, providers) {
  const { socket, news } = await listener(chain, 1, { heads: ['newHeads'] });
  const closed = new Promise(done => socket.once('close', done));
  for (const provider of providers) provider.websocket.onerror = () => {};
  process.kill(chain.pids()[1], 'SIGKILL');
  await closed;
  await receipt(chain, 0, await send(chain, 0, { to: address, data: call(0) }));
  const child = chain.startNode(1);
  child.unref();
  let again;
  await until('the client is back', 20_000, async () => (again = await listener(chain, 1, { heads: ['newHeads'], logs: ['logs', { address }] })));
  await receipt(chain, 1, await send(chain, 1, { to: address, data: call(1) }));
  await until('it hears again', 10_000, () => again.news.logs.length > 0 && again.news.heads.length > 0);
  again.socket.close();
  for (const provider of providers) await provider.destroy();
  console.log(`a node killed under its clients: closed after ${news.heads.length} heads, back and told again`);
}

async function neverReads(chain, address) {
  const pid = chain.pids()[2], before = rss(pid);
  const silent = connect(chain.ports.web3 + 2, '127.0.0.1');
  const frame = text => { const head = Buffer.alloc(8); head[0] = 0x81, head[1] = 0xfe, head.writeUInt16BE(text.length, 2); return Buffer.concat([head, Buffer.from(text)]); };
  silent.on('error', () => {});
  silent.write('GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n');
  await new Promise(done => silent.once('data', done));
  silent.pause();
  const subscribe = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_subscribe', params: ['logs', {}] }).padEnd(200);
  for (let i = 0; i < 500; i++) silent.write(frame(subscribe));
  const busy = await listener(chain, 2, { heads: ['newHeads'] });
  const connections = () => Number(readFileSync(`/proc/${pid}/net/tcp`, 'utf8').split('\n').filter(line => {
    const [, local, remote, state] = line.trim().split(/\s+/);
    return state === '01' && local?.endsWith(`:${(chain.ports.web3 + 2).toString(16).toUpperCase().padStart(4, '0')}`) && remote.endsWith(`:${silent.localPort.toString(16).toUpperCase().padStart(4, '0')}`);
  }).length);
  assert(connections() === 1, 'the silent client is connected');
  let rounds = 0;
  await until('the node closes it', 60_000, async () => {
    rounds++;
    const sent = await Promise.all(Array.from({ length: 50 }, (_, n) => send(chain, 2, { to: address, data: call(n) })));
    await receipt(chain, 2, sent.at(-1));
    return connections() === 0;
  });
  const grown = rss(pid) - before;
  assert(busy.socket.readyState === 1 && busy.news.heads.length >= rounds && grown < 200, `the node went on; it grew by ${grown.toFixed(0)} MB`);
  busy.socket.close(), silent.destroy();
  console.log(`a client with 500 subscriptions that never reads: closed after ${rounds * 50} events; the node grew by ${grown.toFixed(0)} MB and served the others`);
}

async function abandonedFilters(chain) {
  const pid = chain.pids()[0], before = rss(pid), used = await rpc(chain.web3(0), 'eth_newBlockFilter');
  const topics = [Array.from({ length: 100 }, (_, i) => ethers.toBeHex(i, 32))];
  const batch = JSON.stringify(Array.from({ length: 500 }, (_, id) => ({ jsonrpc: '2.0', id, method: 'eth_newFilter', params: [{ topics }] })));
  for (let i = 0; i < 200; i++) {
    const { status } = await post(chain.web3(0), batch, 20_000);
    assert(status === 200, `batch ${i}: ${status}`);
    await rpc(chain.web3(0), 'eth_getFilterChanges', used);
  }
  const grown = rss(pid) - before;
  assert(grown < 250, `100,000 abandoned filters: the node grew by ${grown.toFixed(0)} MB`);
  console.log(`100,000 filters abandoned: one that is used still answers, the node grew by ${grown.toFixed(0)} MB`);
}

await accept('subscriptions', {}, async chain => {
  chain.start();
  const { contractAddress } = await receipt(chain, 0, await send(chain, 0, { data: creation }));
  const providers = await listens(chain, contractAddress);
  await neverReads(chain, contractAddress);
  await abandonedFilters(chain);
  await comesBack(chain, contractAddress, providers);
});
process.exit();
