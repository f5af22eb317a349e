#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reconciles statements with planted differences against a development chain, and prints CPU time and peak memory.
//   --rows N       payments in the statement (default 3000; a workbook holds about a million)
//   --stages A,B   formats, export, reports, carry and balance (the default); memory, which uses ten times the rows
//   --files A,B    the files of the formats stage
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Context } from './export/context.mjs';
import { accept, accounts, ethers, hanse, option, root, rpc } from './harness/chain.mjs';
import { scenario } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';
import { checkBalance } from './reconcile/balance.mjs';
import { Payments, centsOf, describeLine, expectedDifferences, idOf } from './reconcile/payments.mjs';

const kFirstDataRows = {
  'plain.csv': 2, 'us.csv': 3, 'german.csv': 4, 'chinese.csv': 3, 'unicode.tsv': 2, 'pipes.txt': 3, 'lines.jsonl': 1,
  'excel.xlsx': 4, '1904.xlsx': 4,
};
const kMegabytesMax = 500;
const kRules = `
[reconcile]
time_zone = Europe/Berlin
[file]
total_labels = Total, Summe, 合计
[chain]
table = bank_evt_paid
[field.id]
file = Reference
chain = id
[field.payer]
file = Payer
chain = payer
[field.payee]
file = Payee
chain = payee
normalize = bytes_as_text
[amount]
file = Amount
chain = amount
decimals = 18
currency = EUR
file_default_currency = EUR
[time]
file = Booked
[match.by_id]
keys = id
compare = payer, payee
amount_tolerance = 0.01
time_tolerance = 5m
`;
const kTransferRules = `
[reconcile]
state = transfers.state
[field.to]
file = To
chain = to_address
[amount]
file = Amount
chain = amount
currency = none
[time]
file = Day
[match.sums]
keys = to
group = chain
time_tolerance = 3d
`;

const python = join(root, 'build/tools/export-python/bin/python');
assert(existsSync(python), 'XlsxWriter is not installed; run ./dev setup test');
const rows = option('rows', 3000);
const context = new Context(['sqlite']);
const path = name => join(context.directory, name);
const read = name => readFileSync(path(name), 'utf8');
const readLines = name => read(name).trimEnd().split('\n').slice(1).map(line => JSON.parse(line));
const period = day => ['--from', day, '--to', day];
let chain;
let payments;
let statement;

async function runPython(...args) {
  const script = join(root, 'tests/e2e/reconcile/files.py');
  const options = { cwd: context.directory, maxBuffer: Infinity };
  const { stdout } = await promisify(execFile)(python, [script, ...args], options);
  return stdout && JSON.parse(stdout);
}

async function runHanse(status, ...args) {
  const result = await runPython('measure', hanse, ...args, '-o', 'json');
  assert.equal(result.status, status, result.stderr + result.stdout);
  return { ...result, json: JSON.parse(result.stdout) };
}

function checkTotals(summary, plan) {
  const units = tally => ethers.parseUnits(tally.sum, 2);
  for (const side of ['file', 'chain']) {
    assert.equal(summary.classes.reduce((sum, one) => sum + one[side].rows, 0), summary.read[side].rows);
    assert.equal(summary.classes.reduce((sum, one) => sum + units(one[side]), 0n), units(summary.read[side]));
  }
  let cents = 0;
  for (let i = 0; i < plan.rows; i++) cents += centsOf(i);
  assert.equal(units(summary.read.chain), BigInt(cents));
  const lines = name => summary.classes.find(one => one.class === name).lines;
  const planted = kind => plan.plants.filter(plant => plant[1] === kind).length;
  assert.equal(lines('within_tolerance'), planted('rounded'));
  assert.equal(lines('matched'), plan.rows - plan.plants.length + planted('extra') + planted('twice'));
}

async function runMeasured(rules, file, emitted, ...args) {
  const { json, seconds, megabytes } = await runHanse(3, 'reconcile', rules, file, ...period(emitted.day), ...args);
  const command = [rules, file, ...args].join(' ');
  console.log(`${emitted.plan.rows} rows, ${seconds.toFixed(2)} s of CPU, ${megabytes.toFixed(0)} MB: ${command}`);
  assert(megabytes < kMegabytesMax, `the run used ${megabytes} MB`);
  checkTotals(json, emitted.plan);
}

async function checkPlanted(rules, file, emitted) {
  await runPython('write', JSON.stringify(emitted.plan), file);
  await runMeasured(rules, file, emitted, '--report', 'planted.jsonl', '--differences-only');
  const expected = expectedDifferences(emitted, kFirstDataRows[file], !/xlsx|jsonl/.test(file));
  assert.deepEqual(readLines('planted.jsonl').map(describeLine).sort(), expected);
}

async function checkFormats() {
  statement ??= await payments.emit('2026-01-20', rows);
  for (const file of option('files', Object.keys(kFirstDataRows).join()).split(',')) {
    await scenario(`${file} gives exactly the planted differences`, async () => {
      await checkPlanted('direct.ini', file, statement);
      if (file === 'plain.csv') await runMeasured('direct.ini', file, statement, '--report', 'full.csv');
      rmSync(path(file));
    });
  }
}

async function checkExport() {
  statement ??= await payments.emit('2026-01-20', rows);
  const mapping = `[tables]\nlogs = false\n${payments.section}`;
  const exported = await context.newExport('sqlite', { source: chain.source, mapping });
  writeFileSync(path('exported.ini'), `${kRules}[chain]\nexport = ${exported.config}\n`);
  await exported.json('run', '--to-block', '1');
  writeFileSync(path('empty.csv'), 'Reference,Payer,Payee,Amount,Booked\n');
  const { stderr } = await runHanse(1, 'reconcile', 'exported.ini', 'empty.csv', ...period(statement.day));
  assert.match(stderr, /not reached/);
  const { json: stale } = await runHanse(3, 'reconcile', 'exported.ini', 'empty.csv');
  assert.match(stale.notes.join(), /In doubt: the export is at block 1 of/);
  await runHanse(0, 'reconcile', 'exported.ini', 'empty.csv', '--to-block', '1');
  await exported.catchUp();
  await checkPlanted('exported.ini', 'plain.csv', statement);

  // Payments that the table lacks are never clean: those that do not fit the ABI, and those before from_block.
  const runWith = (status, rules) => {
    writeFileSync(path('changed.ini'), rules);
    return runHanse(status, 'reconcile', 'changed.ini', 'empty.csv', ...period(statement.day));
  };
  const indexed = payments.section.replace('uint256 amount', 'uint256 indexed amount');
  const misfit = await context.newExport('sqlite', { source: chain.source, mapping: `[tables]\nlogs = false\n${indexed}` });
  await misfit.catchUp();
  const direct = `${kRules}[source]\n${chain.source}\n`;
  for (const rules of [`${direct}${indexed}\n`, `${kRules}[chain]\nexport = ${misfit.config}\n`])
    assert.equal((await runWith(3, rules)).json.classes.find(one => one.class === 'unreadable').chain.rows, rows);
  assert.equal((await runWith(3, `${direct}${indexed}\n[tables]\nundecoded_logs = false\n`)).json.doubts, 1);
  const later = `${direct}${payments.section}\nfrom_block = ${Number(await rpc(chain.url, 'eth_blockNumber')) + 1}\n`;
  assert.match((await runWith(1, later)).stderr, /lower the contract's from_block/);
}

async function checkReports() {
  const emitted = await payments.emit('2026-01-21', 1200);
  await runPython('write', JSON.stringify(emitted.plan), 'german.csv');
  const reports = ['csv', 'xlsx', 'html', 'jsonl'].flatMap(extension => ['--report', `report.${extension}`]);
  const args = ['reconcile', 'direct.ini', 'german.csv', ...period(emitted.day), ...reports, '--proofs', 'proofs'];
  const { json: summary } = await runHanse(3, ...args);
  for (const name of ['direct.ini', 'german.csv']) {
    const digest = createHash('sha256').update(readFileSync(path(name))).digest('hex');
    for (const report of ['csv', 'html', 'jsonl']) assert(read(`report.${report}`).includes(digest));
  }
  const lines = readLines('report.jsonl');
  const cells = lines.map(line => summary.columns.map(column => line[column] ?? ''));
  const csv = (await runPython('read', 'report.csv')).slice(1).filter(row => row[0] !== 'summary');
  assert.deepEqual(csv, cells.map(row => row.map(cell => cell.replace(/^=/, "'="))));
  const filled = table => table.map(row => row.filter(Boolean));
  const sheet = await runPython('read', 'report.xlsx');
  // The workbook stores local times as Excel's day numbers.
  const dayNumber = text => (Date.parse(text.length > 10 ? `${text.slice(0, 19)}Z` : text) / 86400000) + 25569;
  const asStored = (cell, i) => (cell && summary.columns[i].endsWith('_time') ? dayNumber(cell) : cell);
  const rounded = cell => (/^4\d{4}\.\d{5,}$/.test(cell) ? Number(cell).toFixed(6) : String(cell));
  const comparable = table => filled(table).map(row => row.map(rounded));
  const stored = cells.slice(0, summary.differences).map(row => row.map(asStored));
  assert.deepEqual(comparable(sheet.slice(1)), comparable(stored));
  assert(!read('report.html').includes('<b>'));

  const { json: { fingerprint } } = await runHanse(0, 'proof', 'make', 'block.json', '--rpc', chain.url);
  for (const i of [1, 1198]) {
    const line = lines.find(one => one['file.id'] === idOf(i));
    assert.equal(line.transaction_hash, emitted.hashOf(i));
    const { json } = await runHanse(0, 'proof', 'check', `proofs/${line.proof}`, '--fingerprint', fingerprint);
    assert.equal(json.fact.hash, line.transaction_hash);
  }

  const { json: preview } = await runHanse(0, 'reconcile', '--preview', 'german.csv');
  assert.equal(preview.header_row, 3);
  assert.deepEqual([preview.columns[1].format, preview.columns[4].format], ['dmy', 'comma']);
  const { json: { tables } } = await runHanse(0, 'reconcile', '--tables', 'direct.ini');
  assert(tables.some(table => table.name === 'bank_evt_paid'));
  await runHanse(2, 'reconcile', 'direct.ini');
  await runHanse(2, 'reconcile', 'direct.ini', 'german.csv', '--from', '03/04/2026');
}

async function checkCarryOver() {
  writeFileSync(path('transfers.ini'), `${kTransferRules}[source]\n${chain.source}\n`);
  const to = accounts[1].address;
  for (const time of ['23:58', '23:59'])
    await payments.call(Date.parse(`2026-01-22T${time}Z`) / 1000, 'transfer', to, ethers.MaxUint256);
  const runDay = async (status, day, row = '') => {
    writeFileSync(path('transfers.csv'), `To,Amount,Day\n${row}`);
    return (await runHanse(status, 'reconcile', 'transfers.ini', 'transfers.csv', ...period(day))).json;
  };
  const ages = summary => summary.first_differences.map(line => `${line.class} ${line.age_days}`);
  const sum = 2n * ethers.MaxUint256;
  assert.deepEqual(ages(await runDay(3, '2026-01-22')), ['only_on_chain 0', 'only_on_chain 0']);
  const wrong = await runDay(3, '2026-01-24', `${to},${sum - 1n},2026-01-24`);
  assert.deepEqual(ages(wrong), ['different 0', 'different 2', 'different 2']);
  assert.match((await runDay(1, '2026-01-24', `${to},"1,234",2026-01-24`)).error.text, /"Amount".*decimal_separator/);
  const corrected = await runDay(0, '2026-01-24', `${to},${sum},2026-01-24`);
  assert.deepEqual(corrected.carried.chain, { rows: 2, sum: String(sum) });
  assert.equal((await runDay(0, '2026-01-25')).total.chain.rows, 0);
}

async function checkMemory() {
  const emitted = await payments.emit('2026-01-27', 10 * rows);
  await checkPlanted('direct.ini', 'plain.csv', emitted);
  await runMeasured('direct.ini', 'plain.csv', emitted, '--report', 'full.html');
}

// They run in this order, because each uses later days of the chain.
const kStages = {
  formats: checkFormats,
  export: () => scenario('an export gives the same differences once it has reached the period', checkExport),
  reports: () => scenario('all reports agree, and their proofs verify', checkReports),
  carry: () => scenario('256-bit token transfers carry over until a corrected file matches them', checkCarryOver),
  balance: () => accept('a closing balance is compared with a token after the node has pruned that state',
    { nodes: 1, form: 'air', consensus: 'raft' }, checkBalance),
  memory: () => scenario('memory stays bounded with ten times the rows', checkMemory),
};

const stages = selectStages(Object.keys(kStages), ['formats', 'export', 'reports', 'carry', 'balance']);
try {
  chain = await context.startDevChain('--timestamp', String(Date.parse('2026-01-19') / 1000));
  payments = await Payments.deploy(chain.url);
  writeFileSync(path('direct.ini'), `${kRules}[source]\n${chain.source}\n${payments.section}\n`);
  for (const [name, run] of Object.entries(kStages)) if (stages.includes(name)) await run();
} finally {
  await context.close();
}
