// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Reconciliation and Exports pages, and the limits of their API.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { freePorts, hanse } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, see, type, withBrowser } from './browser.mjs';
import { api, ask, compile, deploy, saved, scratch, shell, utf16, walletAt, withDev } from './nodes.mjs';

const SOURCE = `contract Bank {
  struct Note { uint8 kind; }
  event Paid(string invoice, uint256 indexed cents, Note note);
  event Transfer(address indexed from, address indexed to, uint256 amount);
  event PaymentReference(string ref);
  mapping(address => mapping(address => uint256)) public allowance;
  constructor() {
    emit Paid("A1", 1050, Note(1));
    emit Paid("A2", 2000, Note(1));
    emit Transfer(address(0), msg.sender, 1050);
    emit PaymentReference("A1");
  }
}`;

const TOKEN = `contract Euro {
  string public constant symbol = "EUR";
  uint8 public constant decimals = 2;
  event Transfer(address indexed from, address indexed to, uint256 amount);
  constructor() {
    emit Transfer(address(1), msg.sender, 10000);
    emit Transfer(msg.sender, address(2), 2500);
    emit Transfer(address(1), address(2), 900);
  }
}`;

async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await file.path());
}

async function useReconciliation(page, { url, web3, folder }) {
  const { Bank } = compile(SOURCE), bank = await deploy(walletAt(web3), Bank), { hash } = bank.deploymentTransaction();
  await api(url, 'save-contract', { address: bank.at, abi: Bank.abi });
  await page.goto(`${url}/#/group0/reconcile`);
  await page.getByLabel('Business file').setInputFiles(saved('bank.csv', utf16(`Invoice;Amount;Hash\nA1;10,50;${hash}\nA2;20,25;\n<b>发票</b>;3,00;\n`)));
  const columns = { 'Key 1 in the file': 'Hash', 'Key 1 on the chain': 'transaction_hash', 'Amount in the file': 'Amount', 'Amount on the chain': 'amount' };
  for (const [label, column] of Object.entries(columns)) await choose(page, label, column);
  await type(page, 'Token decimals', '2');
  await type(page, 'Token address', bank.target);
  await press(page, 'Reconcile');
  for (const text of ['Differences: 2', "the currency of the ledger's amounts is unknown", 'the currency of row 2 is unknown', 'Completeness was not checked']) await see(page.locator('[data-verdict]'), text);
  await type(page, 'Token currency', 'EUR');

  await choose(page, 'Compare with', 'payments');
  await choose(page, 'Key 1 in the file', 'Invoice');
  await choose(page, 'Key 1 on the chain', 'reference');
  await type(page, 'Token address', walletAt(web3).address);
  await press(page, 'Reconcile');
  await see(page, 'there is no contract');
  await type(page, 'Token address', bank.target);
  await press(page, 'Reconcile');
  assert.match(String(await download(page, 'Download CSV')), /matched,keys,.*A1/);

  await choose(page, 'Compare with', 'event');
  await type(page, 'Contract address', bank.at);
  await press(page, 'Load events');
  await choose(page, 'Key 1 in the file', 'Invoice');
  await choose(page, 'Key 1 on the chain', 'invoice');
  await choose(page, 'Amount on the chain', 'cents');
  await type(page, 'First day', '2020-01-01');
  await press(page, 'Reconcile');
  const differences = page.getByRole('group', { name: 'Differences' });
  for (const text of [/^0\.25$/, '<b>发票</b>']) await see(differences, text);
  assert.equal(await differences.getByRole('link').getAttribute('href'), `#/group0/transaction/${hash}`);
  await look(page, 'reconcile');
  assert.match(String(await download(page, 'Download CSV')), /only_in_file.*发票/);
  assert.match(readFileSync(saved('rules.ini', await download(page, 'Download rules')), 'utf8'), /currency = EUR/);
  assert.equal(JSON.parse(await shell('hanse reconcile rules.ini bank.csv -o json || test $? = 3')).differences, 2);
  await page.getByLabel('Business file').setInputFiles(saved('report.xlsx', await download(page, 'Download XLSX')));
  await see(page, 'report.xlsx · Rows');
  assert(!readdirSync(`${folder}/console`).includes('reconcile'), 'the job directory is deleted');
}

async function reconcileStatement(page, { url, web3 }) {
  const wallet = walletAt(web3), euro = await deploy(wallet, compile(TOKEN).Euro), hash = euro.deploymentTransaction().hash;
  const today = new Date().toISOString().slice(0, 10);
  let count = 0;
  async function upload(currency, { day = today, debit = '-25.00' } = {}) {
    const name = `statement${++count}.csv`, rows = [['100.00', 'C'], [debit, 'D']].map(cells => [day, hash, ...cells, currency]);
    await page.getByLabel('Business file').setInputFiles(saved(name, ['Date,Hash,Amount,Type,Transaction Currency', ...rows].join('\n')));
    await see(page, `${name} · Rows`);
  }
  async function expectVerdict(name, text = 'Differences') {
    await press(page, 'Reconcile');
    await see(page.locator('[data-verdict]'), text);
    assert.equal(await page.locator('[data-verdict]').getAttribute('data-verdict'), name, await page.locator('[data-verdict]').innerText());
  }
  await page.goto(`${url}/#/group0/reconcile`);
  await upload('USD');
  const columns = { 'Key 1 in the file': 'Hash', 'Key 1 on the chain': 'transaction_hash', 'Amount in the file': 'Amount', 'Amount on the chain': 'amount', 'Time in the file': 'Date' };
  for (const [label, column] of Object.entries(columns)) await choose(page, label, column);
  const texts = { 'Token decimals': '2', 'Token address': euro.target, 'Statement of account': wallet.address, 'Time zone': 'UTC' };
  for (const [label, text] of Object.entries(texts)) await type(page, label, text);
  await expectVerdict('incomplete', 'the currency of row 2 is unknown');
  await choose(page, 'Currency in the file', 'Transaction Currency');
  await expectVerdict('failed');
  await type(page, 'Token currency', 'USD');
  await press(page, 'Reconcile');
  await see(page, 'has the symbol EUR');
  await type(page, 'Token currency', 'EUR');
  await upload('EUR');
  await expectVerdict('passed');
  assert.match(await page.getByRole('group', { name: 'Bridge' }).innerText(), /Net movement\s+75\s+75/);
  await look(page, 'reconcile-statement');
  await upload('EUR', { day: '2025-06-30' });
  await expectVerdict('failed');
  await upload('EUR', { debit: '25.00' });
  await expectVerdict('failed');
  await choose(page, 'Column that marks debits', 'Type');
  await type(page, 'Debit mark', 'D');
  await expectVerdict('passed');
}

async function checkLimits({ url, web3 }) {
  const refusal = async (given, headers) => (await ask(url, 'reconcile', { name: 'a.csv', file: '61', rules: [], ...given }, headers)).answer.error.text;
  for (const rule of [['source', 'url', web3], ['reconcile', 'state', 'x'], ['chain', 'export', 'x'], ['contract.a', 'abi', 'x'], ['token.a', 'auditor_keys', 'x'], ['field.a]\n[b', 'file', 'x']])
    assert.match(await refusal({ rules: [rule] }), /cannot be set in the console/);
  assert.match(await refusal({ rules: [['chain', 'table', 'logs\nexport = x']] }), /must be one line/);
  assert.match(await refusal({ file: '61'.repeat((4 << 20) + 1) }), /exceeds 4 MiB/);
  const user = { name: 'dora', password: 'rye and salt' };
  await api(url, 'save-user', { ...user, role: 'viewer' });
  assert.match(await refusal({}, { authorization: `Bearer ${(await api(url, 'login', user)).token}` }), /requires the developer role/);
}

async function useExports(page, { web3 }) {
  const port = await freePorts(20700, 1);
  saved('export.ini', `[export]\nmonitoring = 127.0.0.1:${port}\n[source]\nurl = ${web3}\n[sink]\ntype = sqlite\n`);
  const exporter = spawn(hanse, ['export', 'run'], { cwd: scratch, stdio: ['ignore', 'ignore', 'inherit'] });
  try {
    await go(page, 'group0/exports');
    await type(page, 'Exporter name', 'books');
    await type(page, 'Monitoring URL', `http://localhost:${port}`);
    await press(page, 'Register exporter');
    await see(page, 'following');
    await look(page, 'exports');
  } finally { exporter.kill(); }
  await see(page, 'unreachable');
}

export const run = () => withDev(node => withBrowser(async newTab => {
  const page = await newTab();
  await useReconciliation(page, node);
  await reconcileStatement(await newTab(), node);
  await useExports(page, node);
  await checkLimits(node);
}));
