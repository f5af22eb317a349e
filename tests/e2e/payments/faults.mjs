// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Eight clients pay through two signers that share a key, and retry and cancel at random. Meanwhile the test kills the
// signers, nodes and the leader, loses requests and responses, and fills a signer's disk. The seed chooses the faults.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { option, rpc, sleep } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';
import { payee, Signer, startProxy } from './fixture.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

/** Returns a seeded generator of integers below a bound. @param {number} seed */
function generator(seed) {
  let state = seed * 2654435761 % 2147483647 + 1;
  return (/** @type {number} */ bound) => (state = state * 48271 % 2147483647) % bound;
}

/** Mounts a small disk. Returns false if this user cannot. @param {string} directory */
function mountDisk(directory) {
  mkdirSync(directory);
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=200m', 'tmpfs', directory], { stdio: 'ignore' });
    return true;
  } catch {
    skip('a full disk', 'mounting a small disk needs root');
    return false;
  }
}

/** Returns the faults by name. @param {Chain} chain @param {Signer[]} signers @param {(bound: number) => number} below */
function faultsOf(chain, signers, below) {
  const killNodes = async (/** @type {number[]} */ indexes) => {
    const { nodes } = await chain.jsonLater('chain', 'status', chain.dir);
    for (const index of indexes) process.kill(nodes[index].pid, 'SIGKILL');
    await sleep(200 + below(800));
    await chain.jsonLater('chain', 'start', chain.dir);
  };
  return {
    async signer() {
      const signer = signers[below(signers.length)];
      await signer.kill();
      await signer.start();
    },
    node: () => killNodes([below(chain.count)]),
    leader: async () => killNodes([JSON.parse(await rpc(chain.native(0), 'getConsensusStatus', 'group0', '')).leaderIndex]),
    all: () => killNodes([0, 1, 2, 3]),
    async disk() {
      const ballast = join(signers[0].dir, 'ballast');
      assert.throws(() => writeFileSync(ballast, Buffer.alloc(200 << 20)), /ENOSPC/);
      await sleep(1000);
      rmSync(ballast);
    },
  };
}

/**
 * Repeats requests until each payment has a final outcome, which must never change. Its outcome is a hash or null.
 * @param {Signer} signer @param {string[]} ids @param {Map<string, string | null>} outcomes @param {(bound: number) => number} below
 */
async function settle(signer, ids, outcomes, below) {
  for (let open = ids; open.length > 0; open = open.filter(id => !outcomes.has(id) || below(20) === 0)) {
    const asked = open.flatMap(id => (below(10) === 0 ? [id, id] : [id]));
    const cancelled = below(4) === 0 ? asked.filter(() => below(10) === 0) : [];
    const cancel = () => signer.batch(cancelled.map(id => ['hanse_cancelPayment', signer.account, id]));
    const [sent, cancellations] = await Promise.all([
      signer.batch(asked.map(id => signer.payment(id, payee(Number(id) % 3)))),
      cancelled.length > 0 ? sleep(below(60)).then(cancel) : [],
    ].map(request => Promise.resolve(request).catch(() => sleep(100).then(() => []))));
    for (const [i, { result, error }] of [...sent.entries(), ...cancellations.entries()]) {
      if (error && error.code !== -32003) {
        assert([-32000, -32002].includes(error.code), error.message);
        continue;
      }
      const id = result?.id ?? asked[i];
      const outcome = result?.id ? (result.status === 'succeeded' ? result.transactionHash : null) : result ?? null;
      assert.equal(outcomes.has(id) ? outcomes.get(id) : outcome, outcome, `the outcome of ${id} has changed`);
      outcomes.set(id, outcome);
    }
    if (sent.some((/** @type {any} */ one) => one.error?.code === -32002)) await sleep(100);
  }
}

/** Returns the hashes of all transactions that paid a payee. @param {Signer} signer */
async function paymentsOnChain(signer) {
  const head = Number(await rpc(signer.chain.web3(0), 'eth_blockNumber')), hashes = [];
  for (let number = 1; number <= head; number++) {
    const { transactions } = await rpc(signer.chain.web3(0), 'eth_getBlockByNumber', `0x${number.toString(16)}`, true);
    for (const { hash, value } of transactions) if (value !== '0x0') hashes.push(hash);
  }
  return hashes;
}

/** @param {Chain} chain */
export async function faults(chain) {
  const count = option('payments', 100_000), seed = option('seed', 1), below = generator(seed), kClients = 8;
  for (const index of [0, 1]) chain.configure(index, 'limits', 'strict_nonces', 'yes');
  chain.start();
  const network = generator(seed + 1);
  const proxies = await chain.all(i => startProxy(chain.web3(i), () => ['lose request', 'lose response'][network(40)] ?? 'pass'));
  const disk = join(chain.dir, '../first'), hasDisk = mountDisk(disk);
  /** @type {Signer[]} */
  const signers = [];
  try {
    for (const name of ['first', 'second']) signers.push(await Signer.make(chain, name === 'first' ? proxies : [...proxies].reverse(), { name }));
    await Promise.all(signers.map(signer => signer.start()));
    const faultNamed = faultsOf(chain, signers, below), names = Object.keys(faultNamed).filter(name => hasDisk || name !== 'disk');
    const outcomes = new Map(), injected = [];
    let next = 0, isDone = false;
    const paying = Promise.all(Array.from({ length: kClients }, async (_, client) => {
      const own = generator(seed + 2 + client);
      // Clients go on until every kind of fault has happened.
      while (next < count || injected.length < names.length) {
        const ids = Array.from({ length: 1 + own(next < count ? count / 400 : 3) }, () => String(next++));
        await settle(signers[client === 0 ? 1 : 0], ids, outcomes, own);
      }
    })).finally(() => { isDone = true; });
    paying.catch(() => {});
    while (!isDone) {
      const name = names[injected.length < names.length ? (injected.length + seed) % names.length : below(names.length)];
      await faultNamed[name]();
      injected.push(name);
      await sleep(below(count / 25));
    }
    await paying;
    await chain.agree(30_000);
    const succeeded = [...outcomes.values()].filter(Boolean).sort(), executed = (await paymentsOnChain(signers[0])).sort();
    console.log(`${outcomes.size} payments, ${succeeded.length} successful, ${executed.length} executed; ${injected.length} faults`);
    assert(succeeded.length > count / 2 && succeeded.join() === executed.join(), 'the chain and the outcomes differ');
  } finally {
    for (const signer of signers) if (signer.process) await signer.kill();
    if (hasDisk) execFileSync('umount', [disk]);
  }
}
