#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node joins by snapshot, also under load and when it is killed meanwhile, and then seals like the others.
//   --accounts 20000    --txs 20000, which made them    --replay 1: another node runs all blocks, for comparison
import { deepStrictEqual as same, rejects } from 'node:assert';
import { once } from 'node:events';
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, ethers, now, option, rpc, setKey, sleep, until } from './harness/chain.mjs';
import { Client } from './harness/load.mjs';

const receivers = option('accounts', 20_000), txs = option('txs', receivers), kPatience = 3_600_000;
const headOf = async (chain, i) => Number(await rpc(chain.web3(i), 'eth_blockNumber'));
const data = (chain, i) => join(chain.dir, `node${i}/groups/group0/data`);

async function stopNode(chain, i, signal = 'SIGTERM') {
  process.kill(chain.pids()[i], signal);
  await until(`node${i} has ended`, 60_000, () => !chain.pids()[i]);
}
function forget(chain, i) {
  for (const end of ['', '.initialised', '.config']) rmSync(data(chain, i) + end, { recursive: true, force: true });
}
// Seconds from its start until it has the blocks that there were then.
async function timeJoining(chain, i) {
  const head = await headOf(chain, 0), began = now();
  chain.startNode(i).unref();
  await until(`node${i} has caught up`, kPatience, async () => await headOf(chain, i) >= head || (await sleep(50), false));
  return (now() - began) / 1000;
}

// On a busy machine, node4 may finish before this program sees the directory. Then it starts again from nothing.
async function killWhileItHas(chain, folder) {
  for (let attempt = 0; attempt < 20; attempt++) {
    const node = chain.startNode(4), ended = once(node, 'exit');
    let isOver = false;
    const joined = until('node4 has joined', kPatience, async () => isOver || await headOf(chain, 4) > 0).finally(() => { isOver = true; });
    while (!isOver && !existsSync(data(chain, 4) + folder)) await sleep(2);
    node.kill('SIGKILL');
    isOver = true;
    await Promise.all([ended, joined]);
    if (existsSync(data(chain, 4) + folder)) return;
    for (const end of ['.fetching', '.fetched']) rmSync(data(chain, 4) + end, { recursive: true, force: true });
    forget(chain, 4);
  }
  throw new Error(`no ${folder}`);
}

async function checkJoined(chain, old) {
  const url = chain.web3(4);
  // An idle group makes empty blocks until a sealer that lost its disk may vote again.
  await until('node4 has recovered', 60_000, async () => !(await (await fetch(`${chain.console(4)}/problems`)).text()).includes('votes_lost'));
  await chain.agree(60_000);
  // One more empty block may still be decided, so both nodes are asked about the same number.
  const head = await rpc(url, 'eth_blockNumber');
  await until('node0 has that block', 60_000, () => rpc(chain.web3(0), 'eth_getBlockByNumber', head, false));
  for (const call of [['eth_getBlockByNumber', head, true], ['eth_getProof', accounts[0].address, [], head], ['eth_getBlockByNumber', '0x0', false]])
    same(await rpc(url, ...call), await rpc(chain.web3(0), ...call));
  await rejects(rpc(url, 'eth_getBlockByNumber', '0x1', true), /not kept on this node/);
  await rejects(rpc(url, 'eth_getLogs', { fromBlock: '0x0' }), /not kept on this node/);
  for (const method of ['eth_getTransactionReceipt', 'eth_getTransactionByHash', 'debug_traceTransaction'])
    await rejects(rpc(url, method, ethers.keccak256(old)), /cannot tell whether the hash exists/);
  await rpc(url, 'eth_sendRawTransaction', old).catch(error => assert(/nonce too low/.test(error.message), error.message));
  same(await rpc(url, 'txpool_status'), { pending: '0x0', queued: '0x0' });
  const file = join(chain.dir, `proof-${now()}.json`);
  assert(chain.json('proof', 'make', file, '--rpc', url, '--account', accounts[0].address).epoch > 0, 'it proves the changes of members');
}

await accept('snapshot', { room: 1 }, async chain => {
  chain.start();
  const urls = chain.pids().map((_, i) => chain.web3(i)).join(',');
  for (let left = txs; left > 0; left -= 1e6) await chain.jsonLater('bench', 'transfer', '--rpc', urls, '--txs', String(Math.min(left, 1e6)), '--receivers', String(receivers), '--batch', '100');
  await chain.jsonLater('bench', 'erc20', '--rpc', urls, '--txs', '2000');
  const old = await rpc(chain.web3(0), 'eth_getRawTransactionByBlockNumberAndIndex', '0x1', '0x0');
  await chain.jsonLater('node', 'add', chain.dir, '--snapshot');
  chain.count = 5;
  await chain.jsonLater('bench', 'transfer', '--rpc', chain.web3(4), '--txs', '100');
  await checkJoined(chain, old);

  await stopNode(chain, 4), forget(chain, 4);
  const bySnapshot = await timeJoining(chain, 4);
  console.log(`${receivers} accounts after ${txs} transfers: a node joins by snapshot in ${bySnapshot.toFixed(1)} s`);
  if (option('replay', 0)) {
    const config = join(chain.dir, 'node4/config.ini'), text = readFileSync(config, 'utf8');
    await stopNode(chain, 4), forget(chain, 4);
    writeFileSync(config, setKey('join', 'replay')(text));
    const byReplay = await timeJoining(chain, 4);
    writeFileSync(config, text);
    console.log(`by replay in ${byReplay.toFixed(1)} s, ${(byReplay / bySnapshot).toFixed(1)} times as long`);
  }

  const clients = [0, 1, 2].map(i => new Client(chain.web3(i), accounts[i]));
  await stopNode(chain, 4), forget(chain, 4);
  for (const folder of ['.fetching', '.fetching', '.fetched']) await killWhileItHas(chain, folder);
  console.log(`killed three times under load, it has caught up after ${(await timeJoining(chain, 4)).toFixed(1)} s`);
  await stopNode(chain, 4), forget(chain, 4);
  console.log(`under load it joins in ${(await timeJoining(chain, 4)).toFixed(1)} s`);
  await chain.jsonLater('node', 'promote', chain.dir, 'node4');
  await until('node4 has proposed a block', 60_000, async () => (await rpc(chain.native(0), 'getBlockByNumber', 'group0', '', await headOf(chain, 0), true, true)).sealer === 4);

  await stopNode(chain, 4, 'SIGKILL');
  renameSync(`${data(chain, 4)}.initialised`, `${data(chain, 4)}.lost`);
  await timeJoining(chain, 4);
  assert(readFileSync(join(chain.dir, 'node4/log/node.log'), 'utf8').split('fetched the snapshot at block').length > 5, 'each of these was by snapshot');
  await Promise.all(clients.map(client => client.stop()));
  await checkJoined(chain, old);
});

await accept('snapshot, of the last block', { nodes: 1, room: 1 }, async chain => {
  chain.start();
  chain.run('node', 'add', chain.dir, '--snapshot');
  const [first, joined] = chain.status();
  assert(first.block_hash && joined.block_hash === first.block_hash, `on a chain that stands still: ${JSON.stringify(joined)}`);
});
