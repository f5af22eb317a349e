// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A confidential token's payments as a member and the auditor export them, in SQL and in `hanse reconcile`.
import assert from 'node:assert/strict';
import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ConfidentialFixture } from '../confidential/fixture.mjs';
import { accept, accounts, ethers } from '../harness/chain.mjs';

/** @typedef {import('./context.mjs').Context} Context */
/** @typedef {import('./context.mjs').Export} Export */

const kHolders = ['test1', 'test2', 'test3'];
const kSecret = '1234567.89', kSecretPattern = /1234567\.?89/;
const kOpenHold = '3';
const kBalances = `SELECT account, sum(change) AS balance
  FROM (SELECT to_address AS account, amount AS change FROM cash_audited_payments
        UNION ALL SELECT from_address, -amount FROM cash_audited_payments) AS moves
  WHERE account <> '${ethers.ZeroAddress}' GROUP BY account`;
// The statements of test1. The public one lists deposits and withdrawals, and the audited one confidential payments.
const kPublicStatement = 'funding,9000000.00\nPUB-1,5.00\n,-9000000.00\n,10.00\n';
const kAuditedStatement = `funding,9000000.00\nPUB-1,5.00\nINV-1 发票,-${kSecret}\nINV-2,-43.21\nHOLD-1,-20.00\n`;

const cents = (/** @type {string} */ amount) => ethers.parseUnits(amount, 2);
const modeOf = (/** @type {string} */ path) => statSync(path).mode & 0o777;
/** @type {(cash: ConfidentialFixture, account: string) => string} */
const addressOf = (cash, account) => cash.publicBalance(account).account.toLowerCase();
/** @type {(target: Export, sql: string) => Promise<string>} */
const query = (target, sql) => target.server.query(target.id, sql);

/** @param {ConfidentialFixture} cash @param {string[]} keys */
function tokenSection(cash, ...keys) {
  const files = keys.map(name => cash.keyFile(name)).join(', ');
  return `[token.cash]\naddress = ${cash.token}\n${files && `auditor_keys = ${files}\npassword_file = ${cash.passwordFile}\n`}`;
}

/** Checks the status and the output, which must not contain the secret amount. @param {Export} target @param {number} status @param {RegExp} pattern @param {string[]} args */
async function expectExport(target, status, pattern, ...args) {
  const result = await target.command(...args), output = result.stdout + result.stderr;
  assert.equal(result.status, status, output);
  assert.match(output, pattern);
  assert.doesNotMatch(output, kSecretPattern);
}

/** Uses every operation that moves coins, and leaves one hold of test2 open. @param {ConfidentialFixture} cash */
function makePayments(cash) {
  /** @type {(from: string, to: string, amount: string, reference: string) => string} */
  const hold = (from, to, amount, reference) => String(
    cash.run(from, 'hold', to, amount, '--settler', 'test3', '--deadline', '2099-01-01T00:00:00Z', '--reference', reference).hold);
  cash.fund('test1', '9000000');
  cash.send(cash.token, 'mint(address,uint256,string)', 'test3', '4000', 'MINT-3');
  cash.json('contract', 'send', cash.token, 'transferWithReference(address,uint256,string)', 'test1', '500', 'PUB-1', '--from', 'test3', ...cash.endpoint);
  cash.run('test1', 'transfer', 'test2', kSecret, '--reference', 'INV-1 发票');
  const released = hold('test1', 'test2', '20', 'HOLD-1');
  cash.run('test3', 'cancel', hold('test1', 'test3', '7', 'HOLD-2'));
  hold('test2', 'test1', kOpenHold, 'HOLD-3');
  cash.setAuditor();
  cash.run('test1', 'transfer', 'test3', '43.21', '--reference', 'INV-2');
  cash.run('test3', 'release', released);
  cash.run('test1', 'withdraw', '10');
  cash.send(cash.token, 'setFrozen(address,bool,string)', 'test3', 'true', 'order 17');
  cash.send(cash.token, 'forceTransfer(address,address,uint256,string)', 'test3', 'test2', '100', 'order 17');
  cash.json('confidential', 'seize', 'test3', 'test2', '--reason', 'order 18', ...cash.withKeys(...cash.auditors), '--from', 'test0');
}

/** The export has passed all blocks before it gets the token. @param {ConfidentialFixture} cash @param {Export} auditor */
async function addKeys(cash, auditor) {
  const run = ['run', '--to-block', 'latest'], file = join(auditor.server.directory, `${auditor.id}.db`);
  const references = async () => (await query(auditor, 'SELECT kind, reference FROM cash_audited_payments ORDER BY block_number')).trimEnd().split('\n');
  await auditor.catchUp();
  chmodSync(file, 0o644);
  auditor.configure({ mapping: tokenSection(cash, 'auditor1', 'test1') });
  await expectExport(auditor, 1, /other users can access .*\.db,/, ...run);
  chmodSync(file, 0o600);
  await expectExport(auditor, 1, /lacks the key of auditor epoch 2,/, ...run);
  const firstEpoch = ['public\tfunding', 'public\tMINT-3', 'public\tPUB-1', 'confidential\tINV-1 发票'];
  assert.deepEqual(await references(), firstEpoch);
  auditor.configure({ mapping: tokenSection(cash, 'auditor2') });
  await expectExport(auditor, 1, /lacks the key of auditor epoch 1,/, ...run); // for the release of HOLD-1
  auditor.configure({ mapping: tokenSection(cash, 'auditor2', 'auditor1') });
  await expectExport(auditor, 0, /stopped/, ...run);
  assert.deepEqual(await references(), [...firstEpoch, 'confidential\tINV-2', 'confidential\tHOLD-1', 'forced\torder 17', 'seizure\torder 18']);
}

/** @param {ConfidentialFixture} cash @param {Export} auditor @param {Export} member */
async function checkSums(cash, auditor, member) {
  /** @type {(target: Export, sql: string) => Promise<Record<string, bigint>>} */
  const balances = async (target, sql) => Object.fromEntries(
    (await query(target, sql)).trimEnd().split('\n').map(line => line.split('\t')).map(([account, sum]) => [account, BigInt(sum)]));
  /** @type {Record<string, bigint>} */
  const owned = {}, publicSums = await balances(member, kBalances.replaceAll('_audited', ''));
  for (const holder of kHolders) {
    const { account, amount } = cash.publicBalance(holder);
    assert.equal(publicSums[account.toLowerCase()], cents(amount));
    owned[account.toLowerCase()] = cents(amount) + cents(cash.balance(holder)) + cents(holder === 'test2' ? kOpenHold : '0');
  }
  assert.deepEqual(await balances(auditor, kBalances), owned);
  assert.match(await query(auditor, '.dump'), kSecretPattern);
  assert.doesNotMatch(await query(member, '.dump'), kSecretPattern);
  assert.doesNotMatch(await query(auditor, '.dump _hanse_state'), kSecretPattern);
}

/** @param {ConfidentialFixture} cash @param {Export} auditor @param {Export} member */
function checkReconciliation(cash, auditor, member) {
  const account = addressOf(cash, 'test1'), report = join(cash.home, 'report.csv');
  /** @type {(ledger: string, table: string, statement: string, decimals?: number) => any} */
  const reconcile = (ledger, table, statement, decimals = 2) => {
    writeFileSync(join(cash.home, 'statement.csv'), `Currency: EUR\nReference,Amount\n${statement}`);
    writeFileSync(join(cash.home, 'rules.ini'), `${ledger}\n[chain]\ntable = ${table}\n[chain.only]\nfrom_address | to_address = ${account}
[field.reference]\nfile = Reference\nchain = reference\n[amount]\nfile = Amount\nchain = amount\ndecimals = ${decimals}
chain_negative_if = from_address = ${account}\n[match.by_reference]\nkeys = reference\n[match.by_amount]\nkeys = amount\n`);
    const { status, stdout, stderr } = cash.attempt('reconcile', 'rules.ini', 'statement.csv', '--report', report, '-o', 'json');
    assert(status === 0 || status === 3, stderr);
    const { differences, doubts } = JSON.parse(stdout);
    return { differences, doubts };
  };
  const clean = { differences: 0, doubts: 0 }, node = `[source]\n${auditor.sections.source}\n`;
  assert.deepEqual(reconcile(node + tokenSection(cash), 'cash_payments', kPublicStatement), clean);
  assert.deepEqual(reconcile(`[chain]\nexport = ${member.config}`, 'cash_payments', kPublicStatement), clean);
  assert.match(readFileSync(report, 'utf8'), /matched,by_reference,.*PUB-1/);
  assert.equal(reconcile(node + tokenSection(cash), 'cash_payments', kPublicStatement, 3).doubts, 1, 'the decimals are checked');
  for (const ledger of [node + tokenSection(cash, ...cash.auditors), `[chain]\nexport = ${auditor.config}`]) {
    assert.deepEqual(reconcile(ledger, 'cash_audited_payments', kAuditedStatement), clean);
    assert.equal(modeOf(report), 0o600);
    assert.equal(reconcile(ledger, 'cash_audited_payments', kAuditedStatement.replace('43.21', '43.12')).differences, 1);
  }
}

/** @param {Context} context @param {ConfidentialFixture} cash @param {string} source */
async function rejectOtherAddresses(context, cash, source) {
  const target = await context.newExport('sqlite', { source });
  /** @type {[address: string, keys: string[], message: RegExp][]} */
  const cases = [
    [addressOf(cash, 'test1'), [], /\[token\.cash\] address 0x\w+: there is no contract at that address/],
    [cash.holderList, [], /not an ERC-20 token/],
    [cash.holderList, ['auditor1'], /not a confidential token/],
  ];
  for (const [address, keys, message] of cases) {
    target.configure({ mapping: tokenSection(cash, ...keys).replace(cash.token, address) });
    await expectExport(target, 1, message, 'run', '--to-block', 'latest');
  }
}

/** @param {Context} context @param {ConfidentialFixture} cash @param {string} source */
async function checkPayments(context, cash, source) {
  makePayments(cash);
  await rejectOtherAddresses(context, cash, source);
  const member = await context.newExport('sqlite', { source, mapping: tokenSection(cash) });
  const auditor = await context.newExport('sqlite', { source });
  await member.catchUp();
  await addKeys(cash, auditor);
  await checkSums(cash, auditor, member);
  checkReconciliation(cash, auditor, member);
  await expectExport(auditor, 0, /: 0 differences/, 'verify', '--all');
  await query(auditor, "UPDATE cash_audited_payments SET amount = '1' WHERE reference LIKE 'INV-1%'");
  await expectExport(auditor, 1, /changed +cash_audited_payments .*: amount/, 'verify', '--all');

  const files = await context.newExport('sqlite', { source, sink: 'type = csv\npath = csv', mapping: tokenSection(cash, ...cash.auditors) });
  await files.catchUp();
  assert.equal(modeOf(join(files.directory, 'csv')), 0o700);
  await expectExport(files, 1, /: 0 differences\nINCOMPLETE: .* not in the sample/, 'verify', '--sample', '5');

  cash.send(ethers.toBeHex(0x1005, 20), 'setContractStatus(address,bool)', cash.token, 'true');
  assert.match(cash.attempt('confidential', 'audit', ...cash.withKeys(...cash.auditors)).stderr, /Contract is frozen/);
  await expectExport(member, 0, /stopped/, 'run', '--to-block', 'latest');
}

/** @param {Context} context */
export default async function (context) {
  for (const suite of ['standard', 'sm']) {
    await accept(`token payments, ${suite}`, { nodes: 1, args: ['--group', `group0:${suite}`, '--fisco-permissions'] }, (/** @type {import('../harness/chain.mjs').Chain} */ chain) => {
      chain.start();
      chain.run('committee', 'new', chain.dir, '--governor', accounts[0].address); // Without one, contracts cannot be frozen.
      if (suite === 'standard') return checkPayments(context, ConfidentialFixture.deploy(chain), `url = ${chain.web3(0)}`);
      const cash = ConfidentialFixture.deploy(chain, { group: 'group0', isSm: true });
      return checkPayments(context, cash, `url = ${chain.native(0)}\ngroup = group0`);
    });
  }
}
