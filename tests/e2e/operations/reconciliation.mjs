// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// After the faults, the sender's own list of payments must agree with the ledger, and prove the payee's balance.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse } from '../harness/chain.mjs';

/**
 * @param {import('../harness/chain.mjs').Chain} chain
 * @param {{ address: string, hashes: string[] }} payee  Each hash is a payment of one wei.
 */
export function reconcilePayments(chain, { address, hashes }) {
  writeFileSync(join(chain.dir, 'rules.ini'), `[source]\nurl = ${chain.web3(0)}\n[chain]\ntable = transactions
[chain.only]\nto_address = ${address}\n[field.hash]\nchain = transaction_hash\n[amount]\nchain = value\ncurrency = none\nbalance = balance
[balance]\naccount = ${address}\n[match.by_hash]\nkeys = hash\n`);
  const run = rows => {
    writeFileSync(join(chain.dir, 'paid.csv'), ['hash,amount,balance', ...rows, ''].join('\n'));
    return spawnSync(hanse, ['reconcile', 'rules.ini', 'paid.csv'], { cwd: chain.dir, encoding: 'utf8' });
  };
  const rows = hashes.map((hash, i) => `${hash},1,${i + 1}`);
  const complete = run(rows);
  assert.equal(complete.status, 0, complete.stdout + complete.stderr);
  assert.equal(run(rows.slice(0, -1)).status, 3);
}
