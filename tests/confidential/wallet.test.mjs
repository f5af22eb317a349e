// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The wallet pays once, although the node loses its response, delays the transaction or misreports the outcome.
import assert from 'node:assert/strict';
import test from 'node:test';
import { client } from './client.mjs';
import { findLeaks, formsOfAmount, formsOfBytes } from './leaks.mjs';
import { auditor, domain, publicBucket, recipient, sender } from './vectors.mjs';

const { chunksOf, fromHex, toHex } = client;
const [payer, payee, token] = ['aa', 'bb', 'cc'].map(byte => `0x${byte.repeat(20)}`);
const kFunds = 9_000_000_000n, kAmount = 2_391_846_205n;
const earlierPayment = message => ({ code: 'earlier_payment', message });

const loseResponse = execute => { execute(); throw new Error('timeout'); };
const dropTransaction = () => { throw new Error('timeout'); };

/** A node with the payer's buckets. Like the token, it executes a spend only if all of its buckets still exist. */
class MockNode {
  token = token;
  counter = 0n;
  lastId = 0n;
  buckets = [];
  store = new Map();
  /** Each function handles one transaction instead of the node, and receives the function that executes it. */
  faults = [];

  constructor(amounts = [kFunds]) { for (const amount of amounts) this.credit(amount); }

  credit(amount, isOpen = false) { this.buckets.push([++this.lastId, 1, 1, isOpen, toHex(publicBucket(chunksOf(amount)))]); }
  /** Returns a new instance, as after a reload or in another tab. */
  wallet(store = this.store) { return new client.Wallet(this, payer, sender, store); }
  async statuses() { return (await this.wallet().pending()).map(({ operation, status }) => `${operation} ${status}`); }

  topicOf(signature) { return signature; }
  async request() { return '0x7'; }

  async call(signature, [first, start]) {
    const results = {
      domain: [toHex(domain)],
      auditorEpoch: [1],
      auditorKey: [toHex(auditor.publicKey)],
      accountOf: [toHex((first === payer ? sender : recipient).publicKey), this.counter, 0n],
      bucketsOf: [this.buckets.slice(start, start + 32)],
    };
    return results[signature.split('(')[0]];
  }

  async send(signature, values) {
    const fault = this.faults.shift() ?? (execute => execute());
    return fault(() => this.execute(signature, values));
  }

  execute(signature, values) {
    const at = values.findIndex(Array.isArray);
    if (at < 0) {
      for (const bucket of this.buckets) bucket[3] = false;
    } else {
      const [ids, payload] = values.slice(at), kept = this.buckets.filter(([id]) => !ids.includes(id));
      if (kept.length + ids.length !== this.buckets.length) throw new Error('reverted');
      const start = signature.startsWith('withdraw') ? 0 : 512;
      this.buckets = [...kept, [++this.lastId, 1, 1, false, toHex(fromHex(payload).subarray(start, start + 384))]];
      this.counter++;
    }
    return { hash: '0x01', logs: [{ address: token, topics: [client.HOLD_EVENT, '0x05'] }] };
  }
}

const spends = {
  transfer: wallet => wallet.transfer(payee, kAmount),
  hold: wallet => wallet.hold(kAmount, { to: payee, settler: payee, deadline: 1n }),
  withdraw: wallet => wallet.withdraw(kAmount),
};

for (const [operation, spend] of Object.entries(spends)) {
  test(`${operation}: after a lost response, a repeat pays nothing until the user acknowledges`, async () => {
    const node = new MockNode();
    node.faults.push(loseResponse);
    await assert.rejects(spend(node.wallet()));
    await assert.rejects(spend(node.wallet()), earlierPayment(/was executed/));
    assert.equal(await node.wallet().balance(), kFunds - kAmount);
    await node.wallet().acknowledge((await node.wallet().pending())[0].counter);
    await spend(node.wallet());
    assert.equal(await node.wallet().balance(), kFunds - 2n * kAmount);
    assert.equal(node.store.size, 0);
  });
}

test('a repeat replaces a delayed transaction, whose note cannot be acknowledged', async () => {
  const node = new MockNode();
  let delayed;
  node.faults.push(execute => dropTransaction(delayed = execute));
  await assert.rejects(spends.transfer(node.wallet()), /timeout/);
  await node.wallet().acknowledge(0n);
  assert.deepEqual(await node.statuses(), ['transfer waiting']);
  await spends.transfer(node.wallet());
  assert.throws(delayed, /reverted/);
  assert.deepEqual(await node.statuses(), []);
});

test('a delayed transaction that overtakes its replacement is reported as executed', async () => {
  const node = new MockNode();
  let delayed;
  node.faults.push(execute => dropTransaction(delayed = execute), execute => delayed() && execute());
  await assert.rejects(spends.transfer(node.wallet()), /timeout/);
  await assert.rejects(spends.transfer(node.wallet()), earlierPayment(/was executed/));
  assert.deepEqual(await node.statuses(), ['transfer executed']);
});

test('a repeat stops if the first tab finishes the payment while the second one seals', async () => {
  const node = new MockNode();
  let repeat;
  node.faults.push(execute => new Promise(resolve => {
    node.credit(0n, true);
    node.faults.push(async seal => {
      resolve(execute());
      await first;
      return seal();
    });
    repeat = assert.rejects(spends.transfer(node.wallet()), { code: 'unconfirmed', message: /another client/ });
  }));
  const first = spends.transfer(node.wallet());
  await first;
  await repeat;
  assert.equal(await node.wallet().balance(), kFunds - kAmount);
});

test('a merge replaces a delayed transaction, and the payment is then made once', async () => {
  const node = new MockNode(Array(18).fill(1n));
  node.faults.push(dropTransaction);
  await assert.rejects(node.wallet().withdraw(1n), /timeout/);
  await node.wallet().withdraw(17n);
  assert.deepEqual([node.counter, await node.wallet().balance(), node.store.size], [2n, 1n, 0]);
});

test('the state decides the outcome, whatever the node reports', async () => {
  const node = new MockNode();
  node.faults.push(() => ({ hash: '0x01', logs: [] }), execute => { execute(); throw new Error('reverted'); });
  await assert.rejects(spends.withdraw(node.wallet()), { code: 'unconfirmed', message: /reported success.*has not been executed/ });
  await assert.rejects(spends.withdraw(node.wallet()), earlierPayment(/reported a failure.*was executed/));
  await assert.rejects(node.wallet().withdraw(kFunds), earlierPayment(/was executed/));
});

test('a hold whose receipt lacks its event is not repeated', async () => {
  const node = new MockNode();
  node.faults.push(execute => ({ ...execute(), logs: [] }));
  await assert.rejects(spends.hold(node.wallet()), earlierPayment(/names no hold/));
  assert.deepEqual(await node.statuses(), ['hold executed']);
});

test('the outcome is unknown once a client without the note has spent', async () => {
  const node = new MockNode();
  node.faults.push(loseResponse);
  await assert.rejects(spends.withdraw(node.wallet()));
  await node.wallet(new Map()).withdraw(0n);
  await assert.rejects(spends.withdraw(node.wallet()), earlierPayment(/may have been executed/));
});

test('a note stays after a success on request, and contains no amount or key', async () => {
  const node = new MockNode();
  await node.wallet().transfer(payee, kAmount, '', { keepsNote: true });
  assert.deepEqual(await node.statuses(), ['transfer executed']);
  const secrets = [...[kAmount, kFunds, kFunds - kAmount].flatMap(formsOfAmount), ...formsOfBytes(sender.exportScalar())];
  assert.deepEqual(findLeaks([...node.store].join(), secrets), []);
});

test('nothing is sent if the note cannot be saved, or if a note is damaged', async () => {
  const node = new MockNode();
  const full = Object.assign(new Map(), { set: () => Promise.reject(new Error('disk full')) });
  await assert.rejects(spends.withdraw(node.wallet(full)), /disk full/);
  node.faults.push(dropTransaction);
  await assert.rejects(spends.withdraw(node.wallet()), /timeout/);
  for (const text of ['', '{}', 'null']) {
    node.store.set([...node.store.keys()][0], text);
    await assert.rejects(spends.withdraw(node.wallet()), /is damaged/);
  }
  assert.equal(node.counter, 0n);
});

test('a stale node gives no balance and no audit, although it tells its block number', async () => {
  const node = new MockNode(), call = node.call.bind(node);
  node.call = (signature, values, block) => (block === 'latest' ? Promise.reject(new Error('not current')) : call(signature, values));
  await assert.rejects(node.wallet().balance(), /not current/);
  await assert.rejects(client.TokenState.latest(node), /not current/);
});
