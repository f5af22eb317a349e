// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The relayer's scheduling, with mock groups. tests/e2e/exchange.mjs runs the relayer against real nodes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Status } from '../../src/exchange/relayer/abi.mjs';
import { Relayer } from '../../src/exchange/relayer/relayer.mjs';

const kWanted = `0x${'1'.repeat(40)}`;
const kOther = `0x${'2'.repeat(40)}`;

// Returns a relayer for 100 listed orders that sell `kOther`. Reading an order takes one simulated second.
function createRelayer(context, assets) {
  const ids = Array.from({ length: 100 }, (_, index) => `0x${index}`);
  const seen = { nowMs: 0, orderReads: 0, followedAtMs: [] };
  context.mock.method(performance, 'now', () => seen.nowMs);
  const functions = {
    pending: (start, end) => ids.slice(start, end),
    stateOf: () => [Status.open],
    orderOf() {
      seen.nowMs += 1000;
      seen.orderReads++;
      return { terms: { asset: kOther, deadline: Infinity } };
    },
  };
  const group = { read: async (_address, name, args) => functions[name](...args) };
  const relayer = new Relayer({
    assetGroup: group,
    paymentGroup: group,
    assets,
    toEscrow: { follow: async () => seen.followedAtMs.push(seen.nowMs) },
    toPayment: { follow: async () => {} },
    report: (subject, outcome) => assert.fail(`${subject}: ${outcome}`),
  });
  return { relayer, seen };
}

test('a flood of orders does not postpone epoch changes', async context => {
  const { relayer, seen } = createRelayer(context);
  await relayer.poll();
  const times = [...seen.followedAtMs, seen.nowMs];
  const longestGapMs = Math.max(...times.slice(1).map((time, index) => time - times[index]));
  assert.ok(longestGapMs <= 5000, `epochs were not followed for ${longestGapMs} ms`);
});

test('an order for another asset is read only once', async context => {
  const { relayer, seen } = createRelayer(context, [kWanted]);
  await relayer.poll();
  await relayer.poll();
  assert.equal(seen.orderReads, 100);
});
