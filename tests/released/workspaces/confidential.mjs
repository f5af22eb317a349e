// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A confidential token's key files, a receipt, the wallet's note of an interrupted payment, and the auditor's export.
import assert from 'node:assert/strict';
import { ConfidentialFixture, kPassword } from '../../e2e/confidential/fixture.mjs';
import { isSubmission, runThroughRelay } from '../../e2e/confidential/relay.mjs';
import { until } from '../../e2e/harness/chain.mjs';
import { json, kTimeoutMs, kWeb3, kWorkspace, read, run, verifyExport, write } from './workspace.mjs';

const withKey = name => `--token ${read('cash.address')} --key ${name}.json --password-file cash.password --rpc ${kWeb3}`;
const asPayer = command => `confidential ${command} --from test6 ${withKey('test6')}`;

export const confidentialWallet = {
  async create() {
    const cash = new ConfidentialFixture({ dir: `${kWorkspace}/chain`, web3: () => kWeb3 });
    cash.deployContracts();
    write('cash.address', cash.token);
    write('cash.password', `${kPassword}\n`);
    for (const name of ['auditor', 'test6']) run(`confidential new-key ${name}.json --password-file cash.password`);
    run(`confidential set-auditor --from test0 ${withKey('auditor')}`);
    cash.register('test9');
    cash.send(cash.holderList, 'setAdmitted(address[],bool)', '[test6]', 'true');
    run(asPayer('register'));
    cash.fund('test6', '100');
    run(asPayer(`receipt ${json(asPayer('transfer test9 12.5 --reference INV-1')).transaction} paid.json`));
    await runThroughRelay({ home: kWorkspace, env: process.env }, asPayer('transfer test9 7').split(' '), async request => {
      const response = await request.forward();
      if (isSubmission(request)) request.kill();
      return response;
    });
    await until('the interrupted payment arrives', kTimeoutMs, () => cash.balance('test9') === '19.5');
    write('audited.ini', `[sink]\ntype = sqlite\npath = audited.db\n[token.cash]\naddress = ${cash.token}\nauditor_keys = auditor.json\npassword_file = cash.password\n`);
    run('export run audited.ini --to-block latest');
  },
  read() {
    const { amount, buckets, interrupted } = json(asPayer('balance'));
    assert.deepEqual(interrupted.map(({ status }) => status), ['executed']);
    return { amount, buckets, receipt: json(`confidential verify-receipt paid.json --token ${read('cash.address')} --genesis chain/node0/groups/group0/genesis`) };
  },
  resume() {
    run(asPayer('transfer test9 80.5 --acknowledge'));
    run('export run audited.ini --to-block latest');
    verifyExport('audited.ini');
  },
};
