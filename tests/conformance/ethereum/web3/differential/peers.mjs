// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two chains that are compared: Hanse with one node, and anvil, which mines what it has when it is told to.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { freePorts, post, root, rpc, until } from '../../../../e2e/harness/chain.mjs';
import { requirePackages } from '../../../../e2e/harness/npm.mjs';

const batchMax = 500;

export async function startAnvil() {
  const port = await freePorts(13500, 1);
  const bench = join(root, 'bench');
  requirePackages(bench, 'accept differential');
  const options = `--host 127.0.0.1 --port ${port} --chain-id 20200 --hardfork osaka --gas-limit 1000000000 --base-fee 0 --no-mining --order fifo ` +
    '--prune-history --silent';
  const anvil = spawn(join(bench, 'node_modules/.bin/anvil'), options.split(' '), { stdio: ['ignore', 'ignore', 'inherit'], detached: true });
  const peer = new Peer('anvil', `http://127.0.0.1:${port}`);
  peer.stop = () => { try { process.kill(-anvil.pid, 'SIGKILL'); } catch { /* it has ended */ } };
  process.on('exit', peer.stop);
  await until('anvil answers', 20_000, () => rpc(peer.url, 'eth_chainId'));
  peer.patienceMs = 1;
  peer.mine = () => peer.ask([['evm_mine']]);
  peer.keepOnly = async raws => {
    await peer.ask([['anvil_dropAllTransactions']]);
    await peer.send(raws);
  };
  return peer;
}

export class Peer {
  constructor(name, url) { Object.assign(this, { name, url, mine: async () => {}, keepOnly: async () => {}, patienceMs: 3000 }); }

  // [method, …params] each; results in their order, an error as { error }.
  async ask(calls) {
    const answers = [];
    for (let at = 0; at < calls.length; at += batchMax) {
      const body = calls.slice(at, at + batchMax).map(([method, ...params], i) => ({ jsonrpc: '2.0', id: i, method, params }));
      const replies = JSON.parse((await post(this.url, JSON.stringify(body), 120_000)).text);
      if (!Array.isArray(replies)) throw new Error(`${this.name}: ${JSON.stringify(replies).slice(0, 300)}`);
      const sorted = [];
      for (const reply of replies) sorted[reply.id] = reply.error ? { error: reply.error } : reply.result;
      answers.push(...sorted);
    }
    return answers;
  }
  send(raws) { return this.ask(raws.map(raw => ['eth_sendRawTransaction', raw])); }

  async receiptsNow(hashes) {
    const replies = await this.ask(hashes.map(hash => ['eth_getTransactionReceipt', hash]));
    // Without gas nothing ran: a block of ours may hold what another transaction of it made impossible.
    return replies.map(reply => (reply && BigInt(reply.gasUsed) ? essence(reply) : null));
  }
  // Of transactions that will run: one that has none within half a minute stays null.
  async receipts(hashes) {
    await this.mine();
    const found = new Map();
    const end = performance.now() + 30_000;
    for (let missing = hashes; missing.length && performance.now() < end; missing = hashes.filter(hash => !found.get(hash))) {
      const receipts = await this.receiptsNow(missing);
      missing.forEach((hash, i) => found.set(hash, receipts[i]));
    }
    return hashes.map(hash => found.get(hash));
  }
}

// What two chains must agree on: all but blocks and places in them.
function essence({ status, gasUsed, contractAddress, logs, from, to, type }) {
  return { status, gasUsed, contractAddress: contractAddress?.toLowerCase() ?? null, from: from.toLowerCase(), to: to?.toLowerCase() ?? null, type,
    logs: logs.map(({ address, topics, data }) => ({ address: address.toLowerCase(), topics, data })) };
}

// The places at which two values differ, as lines.
export function differences(ours, theirs, at = '') {
  if (ours === theirs) return [];
  if (ours && theirs && typeof ours === 'object' && typeof theirs === 'object')
    return [...new Set([...Object.keys(ours), ...Object.keys(theirs)])].flatMap(key => differences(ours[key], theirs[key], `${at}.${key}`));
  return [`${at.slice(1)}: ${JSON.stringify(ours)?.slice(0, 200)}, anvil ${JSON.stringify(theirs)?.slice(0, 200)}`];
}
