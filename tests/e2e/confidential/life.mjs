// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The whole life of a token: payments, holds, receipts, a change of auditor and a seizure.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { kAdmin } from './fixture.mjs';

/** @typedef {import('./fixture.mjs').ConfidentialFixture} Fixture */

export const kFarFuture = '2099-01-01T00:00:00Z';

/** @param {Fixture} cash @param {RegExp} pattern @param {string[]} args */
export function expectFailure(cash, pattern, ...args) {
  const { status, stdout, stderr } = cash.attempt(...args);
  assert.equal(status, 1, `hanse ${args.join(' ')}: ${stderr}`);
  assert.match(stderr || stdout, pattern); // A verdict is in the standard output.
}

/** @param {Fixture} cash */
const balancesOf = cash => ['test1', 'test2', 'test3'].map(account => cash.balance(account));

/** @param {Fixture} cash @param {string} genesis @param {string} transaction */
function checkReceipt(cash, genesis, transaction) {
  cash.run('test1', 'receipt', transaction, 'paid.json');
  const verify = (file = 'paid.json', token = cash.token) => ['confidential', 'verify-receipt', file, '--token', token];
  const payment = cash.json(...verify(), '--genesis', genesis);
  assert.deepEqual([payment.base_units, payment.reference, payment.to], ['1250', 'INV-1 发票', cash.publicBalance('test2').account]);
  expectFailure(cash, /--genesis FILE or --fingerprint/, ...verify());
  expectFailure(cash, /fingerprint/, ...verify(), '--fingerprint', '0'.repeat(40));
  expectFailure(cash, /another token/, ...verify('paid.json', cash.holderList), '--genesis', genesis);
  expectFailure(cash, /no confidential payment/, ...cash.command('test2', 'receipt', transaction, 'other.json'));

  const text = readFileSync(join(cash.home, 'paid.json'), 'utf8'), receipt = JSON.parse(text);
  const flipped = (/** @type {string} */ hex) => hex.slice(0, 4) + (hex[4] === '0' ? '1' : '0') + hex.slice(5);
  const { block } = receipt.inclusion;
  const changes = [{ amount: '1251' }, { log_index: 1 }, { inclusion: { ...receipt.inclusion, block: { ...block, signatures: [] } } },
    ...['domain', 'token', 'transaction', 'from', 'to', 'key', 'proof'].map(name => ({ [name]: flipped(receipt[name]) }))];
  for (const change of changes) {
    const changed = { ...receipt, ...change };
    writeFileSync(join(cash.home, 'tampered.json'), JSON.stringify(changed));
    expectFailure(cash, /invalid (receipt|proof)/, ...verify('tampered.json', changed.token), '--genesis', genesis);
  }
  writeFileSync(join(cash.home, 'saved.json'), Buffer.from(`\ufeff${text.replace('\n', '\r\n')}`, 'utf16le'));
  assert.deepEqual(cash.json(...verify('saved.json'), '--fingerprint', payment.fingerprint), payment);
}

/** Leaves one hold open, of 3 from test2 to test1. @param {Fixture} cash */
function useHolds(cash) {
  /** @type {(from: string, to: string, amount: string) => string} */
  const hold = (from, to, amount) => String(cash.run(from, 'hold', to, amount, '--settler', 'test3', '--deadline', kFarFuture).hold);
  const released = hold('test1', 'test2', '20'), cancelled = hold('test1', 'test3', '7');
  const open = hold('test2', 'test1', '3');
  const legs = cash.run('test2', 'holds').holds.map((/** @type {any} */ leg) => [String(leg.hold), leg.amount, leg.deadline]);
  assert.deepEqual(legs, [[released, '20', kFarFuture], [open, '3', kFarFuture]]);
  assert.deepEqual(cash.run('test2', 'holds', released).holds.map((/** @type {any} */ leg) => leg.amount), ['20']);
  for (const id of [cancelled, '99']) expectFailure(cash, /no active hold/, ...cash.command('test2', 'holds', id));
  assert.equal(cash.audit().held, '30');
  expectFailure(cash, /NotSettler/, ...cash.command('test2', 'release', released));
  const { transaction } = cash.run('test3', 'release', released);
  assert.equal(cash.run('test1', 'receipt', transaction, 'released.json').base_units, '2000');
  cash.run('test3', 'cancel', cancelled);
  return open;
}

/** @param {Fixture} cash @param {string} openHold */
function rotateAuditor(cash, openHold) {
  // The new auditor prepares the call, and the administrator sends it.
  const { calls } = cash.json('confidential', 'set-auditor', '--dry-run', ...cash.withKeys('auditor2'));
  cash.json('contract', 'send', cash.token, '--data', calls[0], '--from', kAdmin, ...cash.endpoint);
  cash.auditors.push('auditor2');
  expectFailure(cash, /auditor key of epoch 1 is needed/, 'confidential', 'audit', ...cash.withKeys('auditor2'));
  const lagging = () => cash.audit().accounts.map((/** @type {any} */ account) => account.lags);
  assert.deepEqual(lagging(), [true, true, false]);
  cash.run('test3', 'release', openHold);
  cash.run('test1', 'refresh');
  assert.deepEqual(lagging(), [false, true, false]);
}

/** test2 has buckets of two epochs, and one of them is open. @param {Fixture} cash */
function seize(cash) {
  cash.run('test1', 'transfer', 'test2', '0.5');
  const command = ['confidential', 'seize', 'test2', 'test3', '--reason', 'court order 17'];
  const keys = cash.withKeys(...cash.auditors);
  expectFailure(cash, /is not frozen/, ...command, ...keys, '--from', kAdmin);
  cash.send(cash.token, 'setFrozen(address,bool,string)', 'test2', 'true', 'court order 17');
  expectFailure(cash, /AccountFrozen/, ...cash.command('test2', 'transfer', 'test1', '1'));
  expectFailure(cash, /lacks COMPLIANCE_ROLE/, ...command, ...keys, '--from', 'test3');
  expectFailure(cash, /epoch 1 is needed/, ...command, ...cash.withKeys('auditor2'), '--dry-run');
  for (const to of ['test9', cash.token])
    expectFailure(cash, /is not an admitted holder/, ...command.map(word => (word === 'test3' ? to : word)), ...keys, '--dry-run');
  assert.equal(cash.json(...command, ...keys, '--dry-run').calls.length, 3);
  assert.equal(cash.json(...command, ...keys, '--from', kAdmin).amount, '30');
  assert.equal(cash.publicBalance('test3').amount, '30');
}

/** Returns the hash of the first transfer. @param {Fixture} cash @param {string} genesis */
export function liveWholeLife(cash, genesis) {
  cash.fund('test1', '100');
  const { transaction } = cash.run('test1', 'transfer', 'test2', '12.50', '--reference', 'INV-1 发票');
  assert.deepEqual(balancesOf(cash), ['87.5', '12.5', '0']);
  expectFailure(cash, /insufficient funds/, ...cash.command('test2', 'transfer', 'test1', '12.51'));
  checkReceipt(cash, genesis, transaction);
  const openHold = useHolds(cash);
  const setFrozen = (/** @type {string} */ value) => cash.send(cash.token, 'setFrozen(address,bool,string)', 'test2', value, '');
  setFrozen('true');
  expectFailure(cash, new RegExp(`cancel hold ${openHold} first`), 'confidential', 'seize', 'test2', 'test3', '--reason', 'x', '--dry-run', ...cash.withKeys(...cash.auditors));
  setFrozen('false');
  assert.deepEqual(balancesOf(cash), ['67.5', '29.5', '0']);
  rotateAuditor(cash, openHold);
  seize(cash);
  cash.run('test1', 'withdraw', '10');
  assert.equal(cash.publicBalance('test1').amount, '10');
  assert.deepEqual(balancesOf(cash), ['60', '0', '0']);
  const { adds_up: addsUp, supply, pool, balances, held } = cash.json('confidential', 'audit', ...cash.withKeys('auditor2'));
  assert.deepEqual([addsUp, supply, pool, balances, held], [true, '100', '60', '60', '0']);
  return transaction;
}
