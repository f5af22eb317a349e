// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Random sequences of transactions among three accounts and the contracts that they create. Many sequences go on side by side,
// a round at a time; in a round of a sequence one account sends, so that what it may do does not hang on an order.
import { ethers } from '../../../../e2e/harness/chain.mjs';
import { Assembler } from './assembler.mjs';
import { hex } from './ground.mjs';
import { differences } from './peers.mjs';
import { randomContract } from './program.mjs';
import { Random } from './random.mjs';
import { Account } from './signing.mjs';

const rounds = 5, batch = 400;
const balances = [1000, 10, 0];

class Sequence {
  constructor(seed, number) {
    this.number = number;
    this.random = new Random(seed, number);
    this.accounts = balances.map((_, i) => new Account(BigInt(ethers.id(`sequence ${seed} ${number} ${i}`)) >> 8n));
    this.created = this.accounts.flatMap(({ address }) => [0, 1, 2].map(nonce => ethers.getCreateAddress({ from: address, nonce })));
    this.names = { sender: this.accounts[0].address, harness: this.accounts[1].address, contracts: this.created };
    this.everybody = [...this.accounts.map(account => account.address), ...this.created];
    this.nonces = balances.map(() => 0);
    this.sent = [];
  }

  order(kind, mayBeWrong) {
    const { random } = this;
    const value = random.weighted([[10, 0], [5, random.below(8)], [1, 2000]]);
    if (kind === 'create')
      return { to: null, value, data: hex(randomContract(random, this.names, random.chance(20))), gasLimit: random.between(150_000, 600_000) };
    const data = hex(random.bytes(random.pick([0, 0, 4, 36, 100]))), to = random.pick(kind === 'call' ? this.created : this.everybody);
    return { to, value, data, gasLimit: mayBeWrong && random.chance(20) ? 21_000 + random.below(3_000) : random.between(100_000, 400_000) };
  }

  typed(order) {
    const { random } = this, type = random.weighted([[3, 0], [2, 1], [4, 2], [order.to ? 2 : 0, 4]]);
    const entry = slots => ({ address: random.pick(this.everybody), storageKeys: slots.map(slot => ethers.toBeHex(slot, 32)) });
    const accessList = type > 0 && random.chance(50) ? [entry([random.below(4)]), entry([])] : undefined;
    if (type !== 4) return { ...order, type, accessList };
    // None of the third account, which may not exist: anvil gives back gas for its delegation all the same.
    const authorizationList = Array.from({ length: random.between(1, 2) }, () => {
      const who = random.below(2), nonce = this.nonces[who] + random.weighted([[6, 0], [2, 1]]);
      const address = random.chance(20) ? ethers.ZeroAddress : random.pick(this.created);
      return this.accounts[who].authorize({ address, nonce, chainId: random.weighted([[6, 20200], [2, 0], [1, 1]]) });
    });
    return { ...order, type, accessList, authorizationList, gasLimit: order.gasLimit + 50_000 };
  }

  // What is sent in this round: mostly one transaction with the next nonce; also used ones, and later ones, which wait.
  round() {
    const { random } = this, who = random.weighted([[5, 0], [3, 1], [2, 2]]);
    // Two transactions compete only for a nonce that must wait: Hanse may run any other before its rival arrives.
    const step = random.weighted([[16, [0]], [2, [-1]], [2, [1, 0]], [1, [2, 1, 0]], [1, [1]], [1, [1, 1, 0]]]);
    // Anvil keeps what is not valid, and refuses the next in its place: only where nothing follows in this round.
    const mayBeWrong = step.length === 1 && step[0] <= 0;
    return step.map((ahead, wave) => {
      const order = this.typed(this.order(random.weighted([[4, 'create'], [5, 'call'], [3, 'transfer']]), mayBeWrong));
      if (step.length > 1 || ahead > 0) order.value = 0;         // whether it can pay would depend on when it is asked
      if (mayBeWrong && random.chance(3)) order.chainId = 1;
      const nonce = Math.max(0, this.nonces[who] + ahead), tx = { ...this.accounts[who].transaction({ ...order, nonce }), who, nonce, order, wave };
      this.sent.push(tx);
      return tx;
    });
  }
}

// An account's transaction that gives to many.
function gifts(sequences) {
  const code = new Assembler();
  for (const { accounts } of sequences)
    accounts.forEach(({ address }, i) => { if (balances[i]) code.put(0, 0, 0, 0, balances[i], address, 'GAS CALL POP'); });
  return { to: null, value: sequences.length * balances.reduce((a, b) => a + b), data: hex(code.put('STOP').code()), gasLimit: 16_000_000 };
}

// What one chain makes of the sequences.
class Observer {
  constructor(peer, sequences) {
    Object.assign(this, { peer, sequences, waiting: [], answers: new Map() });
    this.nonces = sequences.map(() => balances.map(() => 0));
  }
  // Reads the nonces of the accounts `who` of the sequences `at`, of all by default; whether any was another one before.
  async read(accounts = this.sequences.flatMap((_, at) => balances.map((_, who) => ({ at, who })))) {
    const counts = await this.peer.ask(accounts.map(({ at, who }) => ['eth_getTransactionCount', this.sequences[at].accounts[who].address, 'latest']));
    let moved = false;
    accounts.forEach(({ at, who }, i) => {
      moved ||= this.nonces[at][who] !== Number(counts[i]);
      this.nonces[at][who] = Number(counts[i]);
    });
    return moved;
  }
  // Until nothing can run, or what could has not for a while: anvil finds out late what others refuse at the door. A block may
  // come between two answers of a batch, so nonces that moved are read again.
  async settle() {
    let canRun = [];
    for (let quietSince = performance.now(); performance.now() - quietSince < this.peer.patienceMs; ) {
      await this.peer.mine();
      const moved = await this.read(this.waiting);
      canRun = this.waiting.filter(tx => tx.nonce === this.nonces[tx.at][tx.who]);
      if (!canRun.length && !moved) break;
      if (moved) quietSince = performance.now();
    }
    return canRun;
  }
  // On Hanse, a later transaction with the same nonce and fee replaces one that waits. anvil must be told to drop it.
  async dropReplaced(txs) {
    const slotOf = ({ at, who, nonce }) => `${at} ${who} ${nonce}`, taken = new Set(txs.map(slotOf));
    const kept = this.waiting.filter(tx => !taken.has(slotOf(tx)));
    if (kept.length < this.waiting.length) await this.peer.keepOnly(kept.map(tx => tx.raw));
    this.waiting = kept;
  }
  async round(txs) {
    for (let wave = 0; wave < 3; wave++) {            // the requests of a batch may be served in any order
      const now = txs.filter(tx => tx.wave === wave);
      await this.dropReplaced(now);
      const answers = await this.peer.send(now.map(tx => tx.raw));
      now.forEach((tx, i) => {
        this.answers.set(tx, answers[i].error?.message);
        if (!answers[i].error) this.waiting.push(tx);
      });
    }
    let canRun = await this.settle();
    if (canRun.length) {      // anvil does not look again at what waits when a delegation has raised a nonce
      await this.peer.keepOnly(this.waiting.map(tx => tx.raw));
      canRun = await this.settle();
    }
    this.waiting = this.waiting.filter(tx => tx.nonce > this.nonces[tx.at][tx.who]);
    if (canRun.length) await this.peer.keepOnly(this.waiting.map(tx => tx.raw));
  }
  // At the end: a busy anvil shows the new nonce of an account before the receipt.
  async receipts() {
    const txs = this.sequences.flatMap(sequence => sequence.sent).filter(tx => !this.answers.get(tx));
    const receipts = await this.peer.receiptsNow(txs.map(tx => tx.hash));
    return new Map(txs.map((tx, i) => [tx, receipts[i]]));
  }
}

export async function compareSequences({ ground, seed, from, count, report }) {
  const seen = { transactions: 0, succeeded: 0, failed: 0 };
  for (let first = from; first < from + count; first += batch) {
    const sequences = Array.from({ length: Math.min(batch, from + count - first) }, (_, i) => new Sequence(seed, first + i));
    for (let at = 0; at < sequences.length; at += 100) await ground.run([gifts(sequences.slice(at, at + 100))]);
    const [ours, theirs] = ground.peers.map(peer => new Observer(peer, sequences));
    for (let round = 0; round < rounds; round++) {
      const txs = sequences.flatMap((sequence, at) => sequence.round().map(tx => Object.assign(tx, { at })));
      await Promise.all([ours.round(txs).then(() => ours.read()), theirs.round(txs)]);
      sequences.forEach((sequence, at) => { sequence.nonces = [...ours.nonces[at]]; });
    }
    const states = await Promise.all(ground.peers.map(peer => ground.inspect(peer, sequences.map(sequence => sequence.everybody))));
    await theirs.read();
    const receipts = await Promise.all([ours.receipts(), theirs.receipts()]);
    sequences.forEach((sequence, at) => {
      const [mine, other] = [ours, theirs].map((observer, side) => ({ nonces: observer.nonces[at], state: states[side][at],
        receipts: sequence.sent.map(tx => receipts[side].get(tx) ?? null) }));
      const wrong = differences(mine, other);
      if (wrong.length) {
        const tx = sequence.sent[wrong.find(line => line.startsWith('receipts.'))?.match(/\d+/)[0]];
        const about = tx ? [`the first of them: account ${tx.who}, nonce ${tx.nonce}, ${JSON.stringify(tx.order).slice(0, 300)}`,
          `answers: ${ours.answers.get(tx)}, anvil ${theirs.answers.get(tx)}`] : [];
        report(`--programs 0 --sequences 1 --from ${sequence.number}`, [...wrong.slice(0, 8), ...about]);
      }
      seen.transactions += mine.receipts.length;
      seen.succeeded += mine.receipts.filter(receipt => receipt?.status === '0x1').length;
      seen.failed += mine.receipts.filter(receipt => receipt?.status === '0x0').length;
    });
  }
  return seen;
}
