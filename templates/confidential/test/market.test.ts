// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs against the temporary chain that `npm test` starts. The tests share one market, and run in order.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { Auditor, checkReceipt, SecretKey, TokenState, Wallet, type Connection } from '../lib/confidential/index.ts';
import { connect, issuer, provider, revertNameOf, send } from '../src/chain.ts';
import { cancel, offer, openMarket, settle } from '../src/market.ts';
import { openNoteStore } from '../src/notes.ts';
import { readView } from '../src/views.ts';

const market = await openMarket();
const { cash, bond, connection, banks: { north, south } } = market;
const latest = (): Promise<TokenState> => TokenState.latest(connection);
const balances = (): Promise<bigint[]> => Promise.all([north.wallet.balance(), south.wallet.balance()]);
const reverts = (name: string) => (error: unknown): boolean => revertNameOf(error) === name;

test('a bond settles against a price that only the parties and the supervisor see', async () => {
  const id = await offer(market, north, south, 100n, 9_876_543n);
  for (const viewer of ['north', 'south', 'supervisor', 'member'] as const) {
    assert.equal((await readView(market, viewer)).offers[0].cents, viewer === 'member' ? undefined : 9_876_543n);
  }
  assert.equal((await readView(market, 'supervisor')).total, 2_000_000_000n);
  await assert.rejects(settle(market, south, id, 100n, 9_876_544n), /different price/);
  await assert.rejects(cancel(market, north, id), reverts('NotSettler'));

  await settle(market, south, id, 100n, 9_876_543n);
  assert.deepEqual(await balances(), [990_123_457n, 1_009_876_543n]);
  assert.equal(await bond.balanceOf(north.wallet.account), 1100n);
  assert.deepEqual((await readView(market, 'north')).banks.map(bank => bank.cents), [990_123_457n, undefined]);
});

test('nothing moves if the seller lacks the bonds, and declining returns the cash', async () => {
  const before = await balances();
  const id = await offer(market, north, south, 5000n, 100n);
  await assert.rejects(settle(market, south, id, 5000n, 100n), reverts('ERC20InsufficientBalance'));
  assert.deepEqual((await south.wallet.holds()).map(hold => hold.amount), [100n]);
  await cancel(market, south, id);
  assert.deepEqual(await balances(), before);
});

test('an overdraft, an unregistered recipient or a wrong key sends no transaction', async () => {
  const nonce = await provider.getTransactionCount(north.wallet.account);
  await assert.rejects(north.wallet.transfer(south.wallet.account, 2_000_000_000n), { code: 'insufficient_balance' });
  await assert.rejects(north.wallet.transfer(issuer.address, 1n), { code: 'not_registered' });
  const stranger = new Wallet(connect(connection.token, north.signer), north.wallet.account, new SecretKey(randomBytes(32)), new Map());
  await assert.rejects(stranger.withdraw(1n), { code: 'wrong_key' });
  assert.equal(await provider.getTransactionCount(north.wallet.account), nonce);
});

test('a payment whose response is lost is not made again, even after a restart', async () => {
  const before = await north.wallet.balance();
  const direct = connect(connection.token, north.signer);
  const lossy: Connection = {
    ...direct,
    async send(signature, values) {
      const sent = await direct.send(signature, values);
      if (signature.startsWith('confidentialTransfer')) throw new Error('timeout');
      return sent;
    },
  };
  // This wallet shares only its files with North Bank's.
  const crashed = new Wallet(lossy, north.wallet.account, north.key, openNoteStore('data/pending'));
  await assert.rejects(crashed.transfer(south.wallet.account, 9n));
  await assert.rejects(north.wallet.transfer(south.wallet.account, 9n), { code: 'earlier_payment' });
  assert.equal(await north.wallet.balance(), before - 9n);
  const [{ counter, status }] = await north.wallet.pending();
  assert.equal(status, 'executed');
  await north.wallet.acknowledge(counter);
  assert.deepEqual(await north.wallet.pending(), []);
});

test('a receipt discloses one payment, and cannot be altered', async () => {
  const genesis = readFileSync(`${process.env.HANSE_DEV_DIR}/node0/groups/group0/genesis`, 'utf8');
  const { hash } = await north.wallet.transfer(south.wallet.account, 4200n, 'Invoice 7');
  const receipt = await north.wallet.receipt(hash);
  const { amount, to, reference } = checkReceipt(genesis, connection.token, receipt);
  assert.deepEqual([amount, to, reference], [4200n, south.wallet.account, 'Invoice 7']);
  for (const change of [{ amount: '4201' }, { to: issuer.address }, { log_index: 1 }]) {
    assert.throws(() => checkReceipt(genesis, connection.token, { ...receipt, ...change }), { code: 'invalid_receipt' });
  }
  assert.throws(() => checkReceipt(genesis, bond.target as string, receipt), /another token/);
  assert.throws(() => checkReceipt(genesis.replace('chain0', 'chain1'), connection.token, receipt), /different genesis/);
  await assert.rejects(south.wallet.receipt(hash), { code: 'invalid_input' });
});

test('a wallet with many buckets merges them only if the largest do not suffice, and queues its spends', async () => {
  const bucketCount = async (): Promise<number> => (await (await latest()).buckets(north.wallet.account)).length;
  await north.wallet.withdraw(34n);
  const before = await north.wallet.balance();
  for (let i = 0; i < 34; i++) {
    await north.wallet.deposit(1n);
    await send(north.signer, cash, 'seal');
  }
  await north.wallet.transfer(south.wallet.account, 4n);
  assert.equal(await bucketCount(), 35 - 15);
  await Promise.all([north.wallet.transfer(south.wallet.account, before + 29n), north.wallet.withdraw(1n)]);
  assert.equal(await bucketCount(), 1);
  assert.equal(await north.wallet.balance(), 0n);
  await south.wallet.transfer(north.wallet.account, 500n);
});

test('a new supervisor needs the earlier key for old buckets, and can help to seize them', async () => {
  const key = new SecretKey(randomBytes(32));
  const supervisor = new Auditor(connection, [key, market.supervisorKey]);
  const holdId = await offer(market, north, south, 1n, 7n);
  await send(issuer, cash, 'setAuditor', ...await supervisor.proveAppointment(key));
  await north.wallet.transfer(south.wallet.account, 5n);
  const partial = await readView({ ...market, supervisor: new Auditor(connection, [key]) }, 'supervisor');
  assert.deepEqual([partial.total, ...partial.banks.map(bank => bank.cents)], [undefined, undefined, undefined]);
  const lagging = async (): Promise<boolean[]> => (await supervisor.audit(await latest())).accounts.map(one => one.isLagging);
  assert.deepEqual(await lagging(), [true, true], 'a hold keeps its epoch');
  await cancel(market, south, holdId);
  await north.wallet.withdraw(0n);
  assert.deepEqual(await lagging(), [false, true]);

  const { account } = south.wallet;
  const balance = await south.wallet.balance();
  await send(issuer, cash, 'grantRole', await cash.COMPLIANCE_ROLE(), issuer.address);
  await send(issuer, cash, 'setFrozen', account, true, 'Court order');
  await send(issuer, cash, 'sealFrozen', account);
  for (let part; (part = await supervisor.proveSeizure(account, account, 'Court order'));) {
    await send(issuer, cash, 'seize', account, account, part.amount, part.bucketIds, part.proof, 'Court order');
  }
  assert.equal(await cash.balanceOf(account), balance);
  const { total, pool } = await supervisor.audit(await latest());
  assert.equal(total, pool);
  assert.equal(total, await north.wallet.balance());
});
