#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Damages the databases of any number of nodes, some of them while others are down. No node may give a wrong answer or
// forget its votes, and the group must repair itself once its nodes are up.
//   --seed N, --seeds COUNT   the first history, and how many are run
//   --cost TRANSFERS          instead, compares the repair of one damaged byte with downloading a ledger of that length
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, renameSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, ethers, get, now, option, post, rpc, until } from './harness/chain.mjs';

const kTransfersPerBlock = 8;

function randomFrom(seed) {
  let state = ethers.id(`repair ${seed}`);
  return count => Number(BigInt(state = ethers.keccak256(state)) % BigInt(count));
}

async function batch(url, calls) {
  const body = JSON.stringify(calls.map(([method, ...params], id) => ({ jsonrpc: '2.0', id, method, params })));
  return JSON.parse((await post(url, body, 60_000)).text).sort((a, b) => a.id - b.id);
}

class Group {
  processes = [];
  payees = [];
  hashes = [];

  constructor(chain) {
    this.chain = chain;
    this.all = Array.from({ length: chain.count }, (_, i) => i);
  }

  node(i) { return join(this.chain.dir, `node${i}`); }
  data(i) { return join(this.node(i), 'groups/group0/data'); }
  log(i) { return readFileSync(join(this.node(i), 'log/node.log'), 'utf8'); }
  start(nodes) { for (const i of nodes) this.processes[i] = this.chain.startNode(i); }

  stop(nodes, signal = 'SIGTERM') {
    return Promise.all(nodes.map(i => {
      assert(this.processes[i].kill(signal), `node${i} has exited`);
      return once(this.processes[i], 'exit');
    }));
  }

  async commit(blockCount) {
    for (let block = 0; block < blockCount; block++) {
      const signed = [];
      for (let i = 0; i < kTransfersPerBlock; i++) {
        const to = ethers.hexlify(randomBytes(20));
        const nonce = this.payees.push(to) - 1;
        signed.push(await accounts[0].signTransaction({ type: 2, chainId: 20200, nonce, to, value: 1, data: ethers.hexlify(randomBytes(300)), gasLimit: 100_000 }));
      }
      this.hashes.push(...signed.map(ethers.keccak256));
      await until('a block is committed', 90_000, async () => {
        await batch(this.chain.web3(0), signed.toReversed().map(raw => ['eth_sendRawTransaction', raw]));
        return rpc(this.chain.web3(0), 'eth_getTransactionReceipt', this.hashes.at(-1));
      });
    }
  }

  // Records what an intact node answers about every block, receipt and payee.
  async recordAnswers() {
    const head = await rpc(this.chain.web3(0), 'eth_blockNumber');
    this.questions = [
      ...Array.from({ length: Number(head) }, (_, i) => ['eth_getBlockByNumber', ethers.toQuantity(i + 1), true]),
      ...this.hashes.map(hash => ['eth_getTransactionReceipt', hash]),
      ...this.payees.flatMap(payee => [['eth_getBalance', payee, 'latest'], ['eth_getBalance', payee, '0x1']]),
    ];
    this.answers = await this.ask(0);
    assert(this.answers.every(answer => answer.result));
    for (const i of this.all) await this.answersAll(i);
  }

  async ask(i) {
    const answers = [];
    for (let first = 0; first < this.questions.length; first += 500) answers.push(...await batch(this.chain.web3(i), this.questions.slice(first, first + 500)));
    return answers;
  }

  // Returns true if the node answered everything. An error is acceptable, and a wrong answer fails the test.
  async check(i) {
    const answers = await this.ask(i).catch(() => []);
    for (const [at, answer] of answers.entries())
      if (!answer.error && JSON.stringify(answer.result) !== JSON.stringify(this.answers[at].result)) this.wrong ??= [i, this.questions[at], answer];
    return answers.length > 0 && answers.every(answer => !answer.error);
  }

  async answersAll(i) {
    await until(`node${i} answers everything`, 60_000, async () => await this.check(i) || this.wrong);
    assert.equal(this.wrong, undefined, `a wrong answer: ${JSON.stringify(this.wrong)}`);
  }

  // Returns the SST files of a column family, largest first. RocksDB names the family in each file's properties.
  tables(i, family) {
    const paths = readdirSync(this.data(i)).filter(name => name.endsWith('.sst')).map(name => join(this.data(i), name));
    const isOfFamily = path => new RegExp(`name${family}`).test(readFileSync(path, 'latin1').slice(-3000));
    const found = paths.filter(isOfFamily).sort((a, b) => statSync(b).size - statSync(a).size);
    assert(found.length > 0, `node${i} has no SST file of family ${family}`);
    return found;
  }

  // This also waits for the repair of damage that no query has read.
  async verify(i) {
    await until(`node${i} is intact`, 60_000, async () => (await this.chain.jsonLater('storage', 'verify', this.node(i))).verdict === 'passed');
  }
}

function flip(path, share) {
  const bytes = readFileSync(path);
  bytes[Math.floor(bytes.length * share)] ^= 255;
  writeFileSync(path, bytes);
}

// Each block stays intact on some node: shares differ by node, and node 0 never loses a whole file of blocks.
const kDamages = {
  'a byte of its transactions': (group, i) => flip(group.tables(i, '85')[0], 0.1 + 0.2 * i),
  'a byte of its receipts': (group, i) => flip(group.tables(i, i === 0 ? '85' : '86')[0], 0.1),
  'a byte of its state': (group, i) => flip(group.tables(i, 'default')[0], 0.001),
  'a byte of its trie': (group, i) => flip(group.tables(i, '96')[0], 0.3),
  'a byte of its transaction index': (group, i) => flip(group.tables(i, '84')[0], 0.3),
  'a truncated file': (group, i) => truncateSync(group.tables(i, i === 0 ? '90' : '86')[0], 500),
  'a deleted file': (group, i) => rmSync(group.tables(i, i === 0 ? '84' : '8e')[0]),
};

async function runRound(group, random, chooseDamage) {
  await group.commit(25);
  await group.recordAnswers();
  await group.stop(group.all);
  for (const i of group.all) {
    const name = chooseDamage(i);
    kDamages[name]?.(group, i);
    console.log(`node${i}: ${name ?? 'intact'}`);
  }
  const early = group.all.filter(() => random(3) > 0);
  group.start(early);
  for (const i of early) await until(`node${i} listens`, 60_000, () => get(`${group.chain.console(i)}/healthz`));
  await Promise.all(early.map(i => group.check(i)));
  const killed = early.filter(() => random(3) === 0);
  await group.stop(killed, 'SIGKILL');
  group.start(group.all.filter(i => !early.includes(i) || killed.includes(i)));
  await Promise.all(group.all.map(i => group.answersAll(i)));
  for (const i of group.all) await group.verify(i);
  await group.commit(1);
}

async function runHistory(chain, seed) {
  const group = new Group(chain), random = randomFrom(seed), names = Object.keys(kDamages);
  group.start(group.all);
  // A node whose ledger is younger than the first block must assume that it has lost its votes.
  for (const i of group.all) await until(`node${i} is ready`, 60_000, async () => (await get(`${chain.console(i)}/readyz`)).status === 200);
  await runRound(group, random, () => names[0]);
  for (const i of group.all) assert.match(group.log(i), /the repair needed [1-4] blocks/);
  await runRound(group, random, () => names[random(names.length + 1)]);
  await group.stop(group.all);
  for (const i of group.all) assert.deepEqual(group.log(i).match(/.*(data\.damaged-|non-voting: ).*/g), null, `node${i} has forgotten its votes`);
}

async function measureCost(chain, count) {
  const group = new Group(chain);
  const measure = async (what, isDone) => {
    const start = now();
    group.start([1]);
    await until(what, 600_000, isDone);
    const cpuMs = 10 * readFileSync(`/proc/${group.processes[1].pid}/stat`, 'utf8').split(' ').slice(13, 15).reduce((sum, ticks) => sum + Number(ticks), 0);
    console.log(`${what}: ${cpuMs} ms of CPU time, ${(now() - start).toFixed(0)} ms in all`);
    await group.stop([1]);
  };
  group.start(group.all);
  await until('node0 answers', 60_000, () => rpc(chain.web3(0), 'eth_getBalance', accounts[0].address, 'latest'));
  await chain.jsonLater('bench', 'transfer', '--rpc', chain.web3(0), '--txs', String(count), '--receivers', String(count), '--batch', '100');
  const head = await rpc(chain.web3(0), 'eth_blockNumber');
  const isCaughtUp = async () => Number(await rpc(chain.web3(1), 'eth_blockNumber')) >= Number(head);
  await until('node1 has all blocks', 60_000, isCaughtUp);
  await group.stop([1]);
  await measure('starting', isCaughtUp);
  flip(group.tables(1, '85')[0], 0.5);
  await measure('repairing one byte', () => /repaired .*sst/.test(group.log(1)) && isCaughtUp());
  console.log(group.log(1).match(/the repair needed \d+ blocks/)[0], `of ${Number(head)}`);
  rmSync(group.data(1), { recursive: true });
  renameSync(`${group.data(1)}.initialised`, `${group.data(1)}.lost`);
  await measure('downloading the ledger', isCaughtUp);
}

if (option('cost', 0)) await accept('cost', {}, chain => measureCost(chain, option('cost', 0)));
for (let seed = option('seed', 1); !option('cost', 0) && seed < option('seed', 1) + option('seeds', 2); seed++) {
  const options = seed % 2 ? { nodes: 3, consensus: 'raft' } : { nodes: 4, consensus: 'pbft' };
  await accept(`seed ${seed}, ${options.consensus}`, options, chain => runHistory(chain, seed));
}
