// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An outbox, the record of revocations, and a committee's periods in time.
import assert from 'node:assert/strict';
import { isSubmission, runThroughRelay } from '../../e2e/confidential/relay.mjs';
import { accounts, rpc } from '../../e2e/harness/chain.mjs';
import { json, kWeb3, kWorkspace, portOptions, read, run, write } from './workspace.mjs';

const kPolicy = 'governed/node0/conf/access.ini';
const pay = (id, amount) => `transfer test1 ${amount} --id ${id} --from test0 --rpc ${kWeb3}`;
const balanceOfPayee = async () => BigInt(await rpc(kWeb3, 'eth_getBalance', accounts[1].address, 'latest'));

const chain = {
  create() {
    run('chain new chain --nodes 1 --fund-test-accounts');
    run('chain start chain');
  },
  open: () => run('chain start chain'),
  close: () => run('chain stop chain'),
};

// INV-1 is finished. INV-2 is signed, but has reached no node.
const outbox = {
  async create() {
    run(pay('INV-1', 5));
    await runThroughRelay({ home: kWorkspace, env: process.env }, pay('INV-2', 7).split(' '), async request =>
      isSubmission(request) ? request.kill() : request.forward());
  },
  read: () => json('outbox list --from test0'),
  async resume() {
    const before = await balanceOfPayee();
    for (const command of [pay('INV-1', 5), 'outbox finish INV-2 --from test0', pay('INV-2', 7)]) run(command);
    assert.equal(await balanceOfPayee() - before, 7n);
  },
};

// The supplier's revocation stands, and that of billing has been lifted.
const revocations = {
  create() {
    run(`chain new governed --nodes 1 ${portOptions(10)}`);
    run('client init governed');
    for (const name of ['billing', 'supplier']) run(`client add governed ${name} --role app --no-expiry --key-file ${name}.key`);
    write('first-policy.ini', read(kPolicy));
    run('chain start governed');
    run('client revoke governed billing');
    write(kPolicy, read('first-policy.ini'));
    run('revocation lift governed client:billing');
    run('client revoke governed supplier');
  },
  open: () => run('chain start governed'),
  read: () => json('revocation list governed'),
  close: () => run('chain stop governed'),
  resume() {
    write(kPolicy, read('first-policy.ini'));
    run('client reload governed', { status: 1 });
    run('revocation lift governed client:supplier');
  },
};

// The proposal has passed, so what it shows does not depend on the date.
const timedProposal = {
  create: () => run('proposal new governed setting tx_count_limit 900 --expiry 12h'),
  read: () => json('proposal show governed 1'),
  resume: () => assert.equal(json('proposal new governed setting tx_count_limit 800 --expiry 1h').status, 'passed'),
};

export const parts = { chain, outbox, revocations, timedProposal };
