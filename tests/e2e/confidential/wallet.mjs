// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the wallet does about many buckets, extreme amounts, mistakes, interruptions and a Byzantine node.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, hanse, until } from '../harness/chain.mjs';
import { incomplete } from './keys.mjs';
import { expectFailure } from './life.mjs';
import { isSubmission, runThroughRelay } from './relay.mjs';
import { sendCalls, tokenAbi } from './transactions.mjs';

/** @typedef {import('./fixture.mjs').ConfidentialFixture} Fixture */

/** It needs a token on the Web3 port, and leaves test3 without funds. @param {Fixture} cash */
export async function spendManyBuckets(cash) {
  cash.send(cash.token, 'mint(address,uint256,string)', 'test3', '3500', '');
  const pair = [tokenAbi.encodeFunctionData('deposit', [100]), tokenAbi.encodeFunctionData('seal')];
  await sendCalls(cash.endpoint[1], 3, cash.token, Array(35).fill(pair).flat().slice(0, -1));
  const { amount, buckets } = cash.run('test3', 'balance');
  assert.deepEqual([amount, buckets], ['35', 35]);
  const { status, stderr } = cash.attempt(...cash.command('test3', 'withdraw', '35'));
  assert.equal(status, 0, stderr);
  assert.deepEqual(stderr.match(/^\w+/gm), ['sealed', 'merged', 'merged']);
  assert.equal(cash.balance('test3'), '0');
}

/** It needs an empty pool. @param {Fixture} cash */
export function payExtremeAmounts(cash) {
  const largest = '184467440737095516.15';
  cash.fund('test1', largest);
  expectFailure(cash, /at most 184467440737095516.15 EUR/, ...cash.command('test1', 'transfer', 'test2', '184467440737095516.16'));
  cash.run('test1', 'transfer', 'test2', '0');
  const piped = spawnSync(hanse, cash.command('test1', 'transfer', 'test2', '-'), { env: cash.env, input: `${largest}\r\n`, encoding: 'utf8' });
  assert.equal(piped.status, 0, piped.stderr);
  assert.deepEqual([cash.balance('test1'), cash.balance('test2'), cash.audit().balances], ['0', largest, largest]);
  cash.run('test2', 'withdraw', largest);
}

/** @param {Fixture} cash */
export function rejectMistakes(cash) {
  const password = ['--password-file', cash.passwordFile];
  expectFailure(cash, /must be \.json/, 'confidential', 'new-key', 'plain.pem', ...password);
  const { key } = cash.json('confidential', 'new-key', 'test4.key.json', ...password);
  expectFailure(cash, /already exists/, 'confidential', 'new-key', 'test4.key.json', ...password);
  expectFailure(cash, /has no encryption key/, ...cash.command('test1', 'transfer', 'test4', '0'));
  expectFailure(cash, /NotAdmitted/, ...cash.command('test5', 'register'));
  cash.register('test4');
  assert(cash.call('accountOf(address)(bytes32,uint64,uint256)', 'test4').startsWith(key));
  cash.json('account', 'export', 'test5', 'signing.pem');
  expectFailure(cash, /must differ from the signing key/, 'confidential', 'register', '--from', 'test5', '--key', 'signing.pem', ...cash.withKeys());
  expectFailure(cash, /not the encryption key/, 'confidential', 'balance', '--from', 'test1', ...cash.withKeys('test2'));
  for (const amount of ['0.001', '1.000']) expectFailure(cash, /only 2 decimal places/, ...cash.command('test1', 'transfer', 'test2', amount));
  expectFailure(cash, /at most 140 bytes/, ...cash.command('test1', 'transfer', 'test2', '0', '--reference', 'x'.repeat(141)));
  for (const token of [cash.holderList, accounts[9].address])
    expectFailure(cash, /not a confidential token/, 'confidential', 'deposit', '1', '--from', 'test1', '--token', token, ...cash.endpoint);
}

/** Each payment of 1 from test1 to test3 must arrive exactly once. @param {Fixture} cash */
export async function surviveInterruptions(cash) {
  cash.fund('test1', '50');
  cash.run('test1', 'refresh');
  const pay = cash.command('test1', 'transfer', 'test3', '1');
  const statuses = () => cash.run('test1', 'balance').interrupted.map((/** @type {any} */ one) => one.status);
  const arrives = (/** @type {string} */ total) => until(`test3 has ${total}`, 30_000, () => cash.balance('test3') === total);

  /** @type {import('./relay.mjs').Interceptor} */
  const killAfterSubmission = async request => {
    const response = await request.forward();
    if (isSubmission(request)) request.kill();
    return response;
  };
  await runThroughRelay(cash, pay, killAfterSubmission);
  await arrives('1');
  assert.deepEqual(statuses(), ['executed']);
  for (let i = 0; i < 2; i++) expectFailure(cash, /transfer to 0x\w+ \(sent after block \d+\) was executed.*--acknowledge/, ...pay);
  cash.json(...pay, '--acknowledge');
  assert.deepEqual([cash.balance('test3'), statuses()], ['2', []]);

  // The payment is delayed in the network, and overtakes the repeated command's payment.
  /** @type {() => Promise<any>} */
  let deliver = async () => assert.fail('no payment was sent');
  const lost = await runThroughRelay(cash, pay, async request => {
    if (!isSubmission(request)) return request.forward();
    deliver = request.forward;
    return undefined;
  });
  assert.match(lost.stderr, /may still be executed/);
  assert.deepEqual(statuses(), ['waiting']);
  const repeated = await runThroughRelay(cash, pay, async request => {
    if (isSubmission(request)) await deliver().then(() => arrives('3'));
    return request.forward();
  });
  assert.match(repeated.stderr, /was executed/);
  assert.equal(cash.balance('test3'), '3');

  // The auditor changes while the payment is on its way.
  const epochs = cash.auditors.length;
  const rotated = await runThroughRelay(cash, [...pay, '--acknowledge'], request => {
    if (isSubmission(request) && cash.auditors.length === epochs) cash.setAuditor();
    return request.forward();
  });
  assert.equal(rotated.status, 0, rotated.stderr);
  assert.match(rotated.stderr, /proving again/);

  // Repeating a command with --acknowledge never acknowledges its own earlier attempt.
  await runThroughRelay(cash, [...pay, '--acknowledge'], killAfterSubmission);
  await arrives('5');
  for (let i = 0; i < 2; i++) expectFailure(cash, /was executed.*a new --id/, ...pay, '--acknowledge');
  const id = `INV-${cash.token}`;  // An account's IDs apply to all tokens of the group.
  const withId = [...pay, '--acknowledge', '--id', id];
  await runThroughRelay(cash, withId, killAfterSubmission);
  await arrives('6');
  expectFailure(cash, /already used for another payment/, ...cash.command('test1', 'transfer', 'test3', '2', '--id', id));
  assert.equal(cash.json(...withId).transaction, cash.json(...withId).transaction);
  expectFailure(cash, /already used for another payment/, ...cash.command('test1', 'transfer', 'test3', '2', '--id', id));

  // Commands for one account take turns.
  const parallel = await Promise.all([runThroughRelay(cash, pay), runThroughRelay(cash, pay)]);
  assert.deepEqual(parallel.map(({ status }) => status), [0, 0], parallel.map(({ stderr }) => stderr).join());
  assert.deepEqual([cash.balance('test3'), cash.balance('test1'), statuses()], ['8', '42', []]);

  // Two devices do not take turns, so a payment may fail. Its exit status must tell.
  const devices = ['a', 'b'].map(name => ({ home: cash.home, env: { ...cash.env, HOME: join(cash.home, name) } }));
  let paid = 0;
  for (let round = 0; round < 3; round++) {
    const results = await Promise.all(devices.map(device => runThroughRelay(device, pay)));
    for (const { stderr } of results) assert.doesNotMatch(stderr, /may (have been|still be) executed/);
    paid += results.filter(({ status }) => status === 0).length;
  }
  assert(paid >= 3);
  assert.equal(cash.balance('test3'), String(8 + paid));
}

/** A node reports the opposite of what happened to a payment of 1 from test1 to test3. @param {Fixture} cash */
export async function withstandFalseReceipts(cash) {
  const pay = cash.command('test1', 'transfer', 'test3', '1'), before = Number(cash.balance('test3'));
  /** @type {(changes: Record<string, string>) => import('./relay.mjs').Interceptor} */
  const changeStatus = changes => async request =>
    JSON.parse(JSON.stringify(await request.forward()), (key, value) => key === 'status' ? changes[value] ?? value : value);

  const denied = await runThroughRelay(cash, pay, changeStatus({ '0x1': '0x0', 'succeeded': 'reverted' }));
  assert.match(denied.stderr, /was executed/);
  expectFailure(cash, /was executed.*--acknowledge/, ...pay);

  let isFrozen = false;
  const claimed = await runThroughRelay(cash, [...pay, '--acknowledge'], request => {
    if (isSubmission(request) && !isFrozen) {
      cash.send(cash.token, 'setFrozen(address,bool,string)', 'test3', 'true', '');
      isFrozen = true;
    }
    return changeStatus({ '0x0': '0x1', 'reverted': 'succeeded' })(request);
  });
  assert.equal(claimed.status, 1);
  assert.match(claimed.stderr, /reported success.*has not been executed/);
  assert.equal(Number(cash.balance('test3')), before + 1);
}

/** A deposit that is committed between two of the audit's reads must not upset its sums. @param {Fixture} cash */
export async function auditOneBlock(cash) {
  const { pool } = cash.audit();
  let readCount = 0;
  const { stdout, stderr } = await runThroughRelay(cash, ['confidential', 'audit', ...cash.withKeys(...cash.auditors), '-o', 'json'], request => {
    if (['eth_call', 'callAtBlock'].includes(request.method) && ++readCount === 8) cash.fund('test2', '5');
    return request.forward();
  });
  assert.deepEqual([JSON.parse(stdout).adds_up, JSON.parse(stdout).pool], [true, pool], stderr);
  assert.equal(Number(cash.audit().pool), Number(pool) + 5);
}

/** A node claims that every account has test3's key. A light client prevents that. @param {Fixture} cash @param {string} genesis */
export async function withstandFalseKeys(cash, genesis) {
  const keyOf = (/** @type {string} */ account) => cash.call('accountOf(address)(bytes32,uint64,uint256)', account).slice(2, 66);
  const [trueKey, falseKey] = [keyOf('test2'), keyOf('test3')];
  /** @type {import('./relay.mjs').Interceptor} */
  const lie = async request => JSON.parse(JSON.stringify(await request.forward()).replaceAll(trueKey, falseKey));
  const pay = cash.command('test1', 'transfer', 'test2', '1'), before = Number(cash.balance('test2'));
  assert.equal((await runThroughRelay(cash, pay, lie)).status, 1);

  const light = spawn(hanse, ['light', 'run', '--genesis', genesis, ...cash.endpoint, '--port', '0', '-o', 'json'], { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    const [line] = await Promise.race([once(light.stdout, 'data'), once(light, 'close')]);
    const { status, stderr } = await runThroughRelay(cash, [...pay, '--light', JSON.parse(line).url], lie);
    assert.equal(status, 0, stderr);
  } finally { light.kill(); }
  assert.equal(Number(cash.balance('test2')), before + 1);
}

/** @param {import('../harness/chain.mjs').Chain} chain @param {Fixture} cash */
export async function restoreOnSnapshotNode(chain, cash) {
  cash.fund('test1', '100');
  cash.run('test1', 'transfer', 'test2', '40');
  cash.run('test1', 'hold', 'test2', '5', '--settler', 'test3', '--deadline', '2099-01-01T00:00:00Z');
  chain.run('node', 'add', chain.dir, '--snapshot');
  chain.count++;
  await chain.agree(60_000);
  assert.match(readFileSync(join(chain.dir, 'node1/log/node.log'), 'utf8'), /fetched the snapshot/);
  cash.endpoint = ['--rpc', chain.web3(1)];
  cash.env.HOME = join(cash.home, 'another-machine');
  assert.deepEqual([cash.balance('test1'), cash.balance('test2'), cash.run('test2', 'holds').holds[0].amount], ['55', '40', '5']);
  cash.run('test2', 'transfer', 'test3', '40');
  assert.deepEqual([cash.balance('test3'), cash.audit().adds_up], ['40', true]);
  const { first_block: first, payments } = incomplete(cash, ...cash.command('test2', 'payments'));
  assert.deepEqual(payments.map((/** @type {any} */ payment) => payment.to), [cash.publicBalance('test3').account]);
  assert.deepEqual(cash.run('test2', 'payments', '--from-block', String(first)).payments, payments);
}
