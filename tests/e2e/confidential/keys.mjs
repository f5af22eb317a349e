// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys that are replaced, lost or stolen, and what the remaining keys still read.
import assert from 'node:assert/strict';
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { kAdmin } from './fixture.mjs';
import { expectFailure, kFarFuture } from './life.mjs';

/** @typedef {import('./fixture.mjs').ConfidentialFixture} Fixture */

/** Returns the output of a command that must mark it as incomplete. @param {Fixture} cash @param {string[]} args */
export function incomplete(cash, ...args) {
  const { status, stdout, stderr } = cash.attempt(...args, '-o', 'json');
  assert.equal(status, 1, stderr);
  assert.equal(JSON.parse(stdout).verdict, 'incomplete');
  assert.equal(JSON.parse(stdout).complete, false);
  return JSON.parse(stdout);
}

const amountsOf = (/** @type {{amount: string | null}[]} */ items) => items.map(item => item.amount);
/** @type {(cash: Fixture, from: string, to: string, amount: string) => string} */
const hold = (cash, from, to, amount) => String(cash.run(from, 'hold', to, amount, '--settler', 'test3', '--deadline', kFarFuture).hold);
/** The fixture then creates a new key for the account. @type {(cash: Fixture, account: string) => void} */
const retireKey = (cash, account) => renameSync(cash.keyFile(account), join(cash.home, `old-${account}.key.json`));
/** @type {(cash: Fixture, account: string, ...keys: string[]) => string[]} */
const replaceKey = (cash, account, ...keys) =>
  ['confidential', 'replace-key', cash.keyFile(account), '--from', account, ...cash.withKeys(...keys), ...(keys.length ? [] : ['--password-file', cash.passwordFile])];

/** Reconciles a statement of test2 with these keys. @param {Fixture} cash @param {string[]} keys */
function reconcile(cash, ...keys) {
  const [, url, , group] = cash.endpoint;
  writeFileSync(join(cash.home, 'statement.csv'), 'Reference,Amount\nINV-1,12.50\nINV-2,3.00\n');
  writeFileSync(join(cash.home, 'rules.ini'), `[source]\nurl = ${url}\n${group ? `group = ${group}` : ''}\n[token.cash]\naddress = ${cash.token}
account = ${cash.publicBalance('test2').account}\naccount_keys = ${keys.map(key => cash.keyFile(key))}\npassword_file = ${cash.passwordFile}
[chain]\ntable = cash_own_payments\n[field.reference]\nfile = Reference\nchain = reference
[amount]\nfile = Amount\nchain = amount\ndecimals = 2\ncurrency = EUR\nfile_default_currency = EUR\n[match.by_reference]\nkeys = reference\n`);
  const { status, stdout, stderr } = cash.attempt('reconcile', 'rules.ini', 'statement.csv', '-o', 'json');
  assert(stdout, stderr);
  const count = (/** @type {string} */ name) => JSON.parse(stdout).classes.find((/** @type {any} */ one) => one.class === name)?.chain.rows ?? 0;
  return { isClean: status === 0, matched: count('matched'), unreadable: count('unreadable') };
}

/** test2 replaces its key while a hold for it is open. @param {Fixture} cash */
function replaceStolenKey(cash) {
  cash.run('test1', 'transfer', 'test2', '12.50', '--reference', 'INV-1');
  const open = hold(cash, 'test1', 'test2', '7');
  retireKey(cash, 'test2');
  expectFailure(cash, /pass the account's current key/, ...replaceKey(cash, 'test2'));
  for (let i = 0; i < 2; i++) assert.equal(cash.json(...replaceKey(cash, 'test2', 'old-test2')).amount, '12.5');
  cash.run('test1', 'transfer', 'test2', '3', '--reference', 'INV-2');
  cash.run('test1', 'transfer', 'test3', '1');
  const asOwner = (/** @type {string} */ verb, /** @type {string[]} */ ...keys) => ['confidential', verb, '--from', 'test2', ...cash.withKeys(...keys)];
  assert.deepEqual(amountsOf(cash.json(...asOwner('payments', 'old-test2', 'test2')).payments), ['12.5', '3']);
  assert.deepEqual(amountsOf(incomplete(cash, ...asOwner('payments', 'test2')).payments), [null, '3']);
  assert.deepEqual(amountsOf(incomplete(cash, ...asOwner('payments', 'old-test2')).payments), ['12.5', null]);
  assert.deepEqual(amountsOf(incomplete(cash, ...asOwner('holds', 'test2')).holds), [null]);
  expectFailure(cash, /not the encryption key/, ...asOwner('payments', 'test3'));
  expectFailure(cash, /not the encryption key/, ...asOwner('refresh', 'old-test2'));
  assert.deepEqual(reconcile(cash, 'test2', 'old-test2'), { isClean: true, matched: 2, unreadable: 0 });
  assert.deepEqual(reconcile(cash, 'test2'), { isClean: false, matched: 1, unreadable: 1 });

  cash.run('test3', 'release', open);
  const partial = incomplete(cash, ...asOwner('balance', 'test2'));
  assert.deepEqual([partial.amount, partial.readable_amount], [null, '15.5']);
  cash.run('test2', 'transfer', 'test3', '0.5');
  cash.json(...asOwner('refresh', 'old-test2', 'test2'));
  assert.equal(cash.balance('test2'), '22');
}

/** test1 loses its encryption key, and test3 its signing key. No balance becomes public. @param {Fixture} cash */
function recoverLostKeys(cash) {
  const recover = (/** @type {string} */ account, /** @type {string} */ to) =>
    ['confidential', 'recover', account, to, '--reason', 'lost key', '--from', kAdmin, ...cash.withKeys(...cash.auditors)];
  retireKey(cash, 'test1');
  const [, ...approval] = cash.attempt(...replaceKey(cash, 'test1')).stderr.match(/'(approveKey\S+)' (0x\w+) (0x\w+)/);
  cash.send(cash.token, ...approval);
  assert.equal(incomplete(cash, ...replaceKey(cash, 'test1')).readable_amount, '0');
  cash.json(...recover('test1', 'test1'));
  expectFailure(cash, /is not frozen/, ...recover('test3', 'test1'));
  cash.send(cash.token, 'setFrozen(address,bool,string)', 'test3', 'true', 'lost key');
  cash.json(...recover('test3', 'test1'));
  cash.send(cash.token, 'setFrozen(address,bool,string)', 'test3', 'false', '');
  assert.deepEqual([cash.balance('test1'), cash.audit().pool, cash.audit().adds_up], ['78', '100', true]);
}

/** One old cent blocks neither the audit nor a seizure. @param {Fixture} cash */
function loseAuditorKey(cash) {
  const cent = hold(cash, 'test1', 'test2', '0.01');
  const keys = cash.withKeys(cash.setAuditor());
  for (const account of ['test1', 'test2']) cash.run(account, 'refresh');
  hold(cash, 'test1', 'test1', '70');
  const { accounts, holds, balances } = incomplete(cash, 'confidential', 'audit', ...keys);
  assert.deepEqual(accounts.map((/** @type {any} */ one) => [one.amount, one.held, one.unreadable]), [[null, null, 1], ['22', '0', 0], ['0', '0', 0]]);
  assert.deepEqual([balances, accounts[0].readable_amount, accounts[0].readable_held], [null, '7.99', '70']);
  assert.deepEqual(holds.map((/** @type {any} */ one) => [one.from, one.amount]), [[accounts[0].account, null], [accounts[0].account, '70']]);
  cash.run('test3', 'release', cent);
  cash.send(cash.token, 'setFrozen(address,bool,string)', 'test2', 'true', 'order');
  const seizure = incomplete(cash, 'confidential', 'seize', 'test2', 'test3', '--reason', 'order', '--from', kAdmin, ...keys);
  assert.deepEqual([seizure.amount, seizure.unreadable, cash.publicBalance('test3').amount], ['22', 1, '22']);
}

/** @param {Fixture} cash */
export function replaceAndLoseKeys(cash) {
  cash.fund('test1', '100');
  replaceStolenKey(cash);
  recoverLostKeys(cash);
  loseAuditorKey(cash);
}
