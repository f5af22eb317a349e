// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Confidential payments from before the faults, which must still decrypt, be spendable and add up afterwards.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { ConfidentialFixture } from '../confidential/fixture.mjs';

/** @typedef {import('../harness/chain.mjs').Chain} Chain */

/** @param {Chain} chain */
export function startConfidentialPayments(chain) {
  const cash = ConfidentialFixture.deploy(chain, { holders: ['test1', 'test2'] });
  cash.fund('test1', '100');
  const { transaction } = cash.run('test1', 'transfer', 'test2', '12.5');
  cash.run('test1', 'hold', 'test2', '7', '--settler', 'test2', '--deadline', '2099-01-01T00:00:00Z');
  return { cash, transaction };
}

/** @param {Chain} chain @param {ReturnType<typeof startConfidentialPayments>} started */
export async function finishConfidentialPayments(chain, { cash, transaction }) {
  await chain.agree(60_000);
  cash.endpoint = ['--rpc', chain.web3(2)];
  cash.run('test2', 'release', '1');
  cash.json(...cash.command('test2', 'replace-key', cash.keyFile('next')));
  cash.json('confidential', 'transfer', 'test1', '19.5', '--from', 'test2', ...cash.withKeys('next'));
  assert.deepEqual(cash.run('test1', 'payments').payments.map((/** @type {any} */ payment) => payment.amount), ['12.5', '7', '19.5']);
  assert.deepEqual([cash.balance('test1'), cash.audit().adds_up], ['100', true]);
  cash.run('test1', 'receipt', transaction, 'paid.json');
  const genesis = join(chain.dir, 'node0/groups/group0/genesis');
  assert.equal(cash.json('confidential', 'verify-receipt', 'paid.json', '--token', cash.token, '--genesis', genesis).base_units, '1250');
  await chain.agree(60_000);
}
