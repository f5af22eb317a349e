// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Eight clients pay through three signers that share a key, or sign for themselves and keep nothing. They retry and
// cancel at random. Meanwhile the test kills the signers, nodes and the leader; loses and repeats requests; lets stale and
// busy nodes answer; fills, deletes and restores outboxes; and sets the signers' clocks wrong. The seed chooses the faults.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, option, root, rpc, sleep } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';
import { accessListOf, balanceOf, payee, Signer, startProxy } from './fixture.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

const kFates = ['lose request', 'lose response', 'repeat request', 'answer stale', 'be busy'];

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

/** Returns the environment of a process whose clock is wrong. @param {string} directory @param {number} days */
function withWrongClock(directory, days) {
  const library = join(directory, 'clock.so'), file = join(directory, `clock${days}`);
  if (!existsSync(library)) execFileSync('cc', ['-O1', '-shared', '-fPIC', '-o', library, join(root, 'tests/e2e/ageing/clock.c')]);
  if (!existsSync(file)) writeFileSync(file, new Uint8Array(BigInt64Array.of(BigInt(days * 86_400)).buffer));
  return { ...process.env, LD_PRELOAD: library, HANSE_CLOCK_FILE: file };
}

/** Returns the faults by name. @param {Chain} chain @param {Signer[]} signers @param {(bound: number) => number} below */
function faultsOf(chain, signers, below) {
  const killNodes = async (/** @type {number[]} */ indexes) => {
    const { nodes } = await chain.jsonLater('chain', 'status', chain.dir).catch(({ stdout }) => JSON.parse(stdout));
    for (const index of indexes) process.kill(nodes[index].pid, 'SIGKILL');
    await sleep(200 + below(800));
    await chain.jsonLater('chain', 'start', chain.dir);
  };
  return {
    async signer() {
      const signer = signers[below(signers.length)];
      await signer.kill();
      await signer.start(withWrongClock(join(chain.dir, '..'), below(800) - 400));
    },
    // The outbox is replaced with its previous copy. The first time, that is nothing.
    async outbox() {
      const signer = signers[below(signers.length)];
      const [live, backup, next] = ['outbox', 'backup', 'next'].map(name => join(signer.dir, name));
      await signer.kill();
      mkdirSync(live, { recursive: true });
      renameSync(live, next);
      if (existsSync(backup)) renameSync(backup, live);
      renameSync(next, backup);
      await signer.start();
    },
    // The proxies return some of this node's responses while it catches up.
    async stale() {
      const { nodes } = await chain.jsonLater('chain', 'status', chain.dir).catch(({ stdout }) => JSON.parse(stdout));
      process.kill(nodes[3].pid, 'SIGSTOP');
      await sleep(1000 + below(2000));
      process.kill(nodes[3].pid, 'SIGCONT');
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
 * Signs a payment with a fresh nonce, as a client does that has forgotten its earlier attempts.
 * @param {Chain} chain @param {string} id @param {(bound: number) => number} below
 */
async function signAgain(chain, id, below) {
  const url = chain.web3(below(chain.count)), { address } = accounts[0];
  const [chainId, nonce] = await Promise.all([rpc(url, 'eth_chainId'), rpc(url, 'eth_getTransactionCount', address, 'pending')]);
  const fields = { type: 2, chainId, nonce, gasLimit: 30_000, to: payee(Number(id) % 3), value: 1, accessList: accessListOf(id) };
  await rpc(url, 'eth_sendRawTransaction', await accounts[0].signTransaction(fields));
}

/**
 * Repeats requests until each payment has a final outcome, which must never change. Its outcome is a hash or null.
 * @param {Signer[]} signers @param {string[]} ids @param {Map<string, string | null>} outcomes @param {(bound: number) => number} below
 */
async function settle(signers, ids, outcomes, below) {
  for (let open = ids; open.length > 0; open = open.filter(id => !outcomes.has(id) || below(20) === 0)) {
    const pick = () => signers[below(4) === 0 ? below(signers.length) : 0], signer = pick(), canceller = pick();
    if (below(5) === 0) await signAgain(signer.chain, open[0], below).catch(() => {});
    const asked = open.flatMap(id => (below(10) === 0 ? [id, id] : [id]));
    const cancelled = below(4) === 0 ? asked.filter(() => below(10) === 0) : [];
    const cancel = () => canceller.batch(cancelled.map(id => ['hanse_cancelPayment', signer.account, id]));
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

/** Returns the hashes of all successful transactions that paid a payee. @param {Signer} signer */
async function paymentsOnChain(signer) {
  const head = Number(await rpc(signer.chain.web3(0), 'eth_blockNumber')), hashes = [];
  for (let number = 1; number <= head; number++) {
    const receipts = await rpc(signer.chain.web3(0), 'eth_getBlockReceipts', `0x${number.toString(16)}`);
    for (const { transactionHash, status, from, to } of receipts) if (status === '0x1' && to !== from) hashes.push(transactionHash);
  }
  return hashes;
}

/** @param {Chain} chain */
export async function faults(chain) {
  const count = option('payments', 100_000), seed = option('seed', 1), below = generator(seed), kClients = 8;
  chain.start();
  const network = generator(seed + 1);
  const proxies = await chain.all(i => startProxy(chain.web3(i), () => kFates[network(100)] ?? 'pass', chain.web3(3)));
  const disk = join(chain.dir, '../first'), hasDisk = mountDisk(disk);
  /** @type {Signer[]} */
  const signers = [];
  try {
    for (const name of ['first', 'second', 'third']) signers.push(await Signer.make(chain, name === 'first' ? proxies : [...proxies].reverse(), { name }));
    await Promise.all(signers.map(signer => signer.start()));
    const faultNamed = faultsOf(chain, signers, below), names = Object.keys(faultNamed).filter(name => hasDisk || name !== 'disk');
    const outcomes = new Map(), injected = [];
    let next = 0, isDone = false;
    const paying = Promise.all(Array.from({ length: kClients }, async (_, client) => {
      const own = generator(seed + 2 + client);
      // Clients go on until every kind of fault has happened.
      while (next < count || injected.length < names.length) {
        const ids = Array.from({ length: 1 + own(next < count ? count / 400 : 3) }, () => String(next++));
        await settle(signers, ids, outcomes, own);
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
    const balances = await Promise.all([0, 1, 2].map(index => balanceOf(chain.web3(0), payee(index))));
    assert.equal(balances.reduce((sum, one) => sum + one), succeeded.length);
  } finally {
    for (const signer of signers) if (signer.process) await signer.kill();
    if (hasDisk) execFileSync('umount', [disk]);
  }
}
