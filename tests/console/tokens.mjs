// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An auditor follows ERC-20, ERC-721 and ERC-1155 tokens through the explorer.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, root, rpc, until } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, search, see, shownFor, type, withBrowser } from './browser.mjs';
import { api, compile, deploy, shell, walletAt, withDev } from './nodes.mjs';

const kOddSymbol = '=1<img src=x>';
const kOdd = `contract Odd {
  event Transfer(address indexed from, address indexed to, uint256 value);
  string public symbol = "${kOddSymbol}";
  uint256 slot = 5;
  function balanceOf(address) external pure returns (uint256) { return 3; }
  function decimals() external pure returns (uint8) { for (;;) {} }
  function transfer(address to, uint256 count) external { delete slot; for (uint256 i; i < count; ++i) emit Transfer(to, msg.sender, 7); }
}`;
const [alice, bob] = accounts.map(one => one.address.toLowerCase());

const template = name => compile(readFileSync(join(root, `web/templates/${name}.sol`), 'utf8'))[name];
const open = async (page, sending) => go(page, `group0/transaction/${(await sending).hash}`);
const seeSummary = (page, text) => page.locator('[data-summary]', { hasText: text }).waitFor();
const rowsOf = async within => (await within.locator('tbody tr').allInnerTexts()).map(text => text.replace(/\s+/g, ' ').trim());

async function downloaded(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).last().click()]);
  return download.path();
}

async function sendInTokenUnits(page, rye) {
  await see(page.locator('[data-token]'), /^1000000$/);
  const form = page.locator('[data-method=transfer]');
  await form.locator('summary').first().click();
  await type(form, 'to (address)', bob);
  await type(form, 'value (uint256)', '12');
  await see(form.locator('[data-preview]'), '0.000000000000000012 RYE');
  for (const [text, error] of [['1,500 RYE', 'could mean 1.5 or 1500'], ['12.5', 'an integer in base units'], [`0.${'1'.repeat(19)} RYE`, 'at most 18 decimal places']]) {
    await type(form, 'value (uint256)', text);
    await press(form, 'Send');
    await see(form, error);
  }
  await type(form, 'value (uint256)', ' 1250.5 rye ');
  await press(form, 'Send');
  await see(form, 'Confirmed:');
  assert.equal(await rye.balanceOf(bob), 12_505n * 10n ** 17n);
  const hash = await form.getByRole('status').getByRole('link').getAttribute('title');
  await type(form, 'value (uint256)', 'typo');
  await press(form, 'Send');
  await form.getByRole('status').waitFor({ state: 'detached' });
  await open(page, { hash });
}

async function auditTransaction(page, dev) {
  await seeSummary(page, 'Alice sent 1250.5 RYE (Grain) to Bob.');
  const hash = page.url().split('/').at(-1);
  await press(page.locator('h2.mono'), 'Copy');
  await see(page, 'Copied');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), hash);
  await shell(await shownFor(page.locator('[data-proof]')));
  const check = file => shell(`hanse proof check ${file} --genesis ${dev.folder}/groups/group0/genesis`);
  const verdict = await check(await downloaded(page, 'Download proof'));
  assert(verdict.includes(hash), verdict);
  assert.equal(await check('proof.json'), verdict);
  await press(page, 'Show state changes');
  await see(page.locator('[data-changes]'), `0x${(12_505n * 10n ** 17n).toString(16)}`);
  await look(page, 'token-transaction');
}

async function describeOtherTransactions(page, wallet, { rye, deeds, crates, odd }) {
  await open(page, rye.deploymentTransaction());
  await seeSummary(page, 'Alice deployed the contract Grain.');
  await see(page.locator('[data-transfers]'), 'minted');
  await open(page, wallet.sendTransaction({ to: bob, value: 15n * 10n ** 17n }));
  await seeSummary(page, 'Alice sent 1.5 coins to Bob.');
  await open(page, rye.attach(bob).transfer(bob, 1));
  await seeSummary(page, 'Alice sent data and 0 coins to Bob, which is not a contract');
  await open(page, rye.transfer(bob, 10n ** 40n, { gasLimit: 100_000 }));
  await seeSummary(page, `Alice failed to send ${10n ** 22n} RYE (Grain) to Bob.`);
  await (await deeds.mint(bob, '')).wait();
  for (const id of [3, 4]) await (await crates.mint(alice, id, 5_000)).wait();
  await (await crates.safeBatchTransferFrom(alice, bob, [3, 4], [1_000, 2], '0x')).wait();

  const forged = await odd.transfer(bob, 1);
  await open(page, forged);
  await seeSummary(page, 'Alice called transfer on Odd.');
  await press(page, 'Show state changes');
  await see(page.locator('[data-changes]'), 'Nonce');
  const changes = (await rowsOf(page.locator('[data-changes]'))).filter(row => !row.includes('Balance'));
  assert.deepEqual(changes.sort(), [`Alice Nonce ${forged.nonce} ${forged.nonce + 1}`, 'Odd Slot 0x1 0x5 0x0']);
}

async function auditAccount(page, { rye, odd }) {
  await go(page, `group0/address/${bob}?tab=transfers`);
  for (const text of ['1250.5 RYE (Grain)', '1 DEED (Deeds)', '1,000 × #3 ERC-1155 (Crates)']) await see(page.locator('[data-balances]'), text);
  await see(page.getByRole('table'), kOddSymbol);
  assert.deepEqual((await rowsOf(page)).map(row => row.replace(/^.*:\d\d /, '')), [`Bob Alice 7 base units ${kOddSymbol} (Odd)`,
    'Alice Bob 2 × #4 ERC-1155 (Crates)', 'Alice Bob 1,000 × #3 ERC-1155 (Crates)', 'minted Bob #1 DEED (Deeds)', 'Alice Bob 1250.5 RYE (Grain)']);
  await look(page, 'token-account');
  await odd.transfer(bob, 21);
  await see(page, 'Open this transaction to see its other transfers');
  const file = readFileSync(await downloaded(page, 'Export as CSV'), 'utf8');
  assert.equal(file.split('\n').filter(line => line.includes(odd.at)).length, 1 + 21);
  for (const part of [`"'${kOddSymbol}"`, `"ERC-20","${rye.at}","RYE","${alice}","${bob}","","1250.5","1250500000000000000000","in"`])
    assert(file.includes(part), `${part} is not in ${file}`);
}

const seeRows = (page, rows) => until(`the table is ${rows}`, 30_000, async () => {
  assert.deepEqual((await rowsOf(page)).map(row => row.replace(/^.*:\d\d /, '')), rows);
  return true;
});

async function filterLists(page, dev, rye) {
  await choose(page, 'Direction', 'in');
  await page.reload();
  await seeRows(page, ['Alice Bob 2 × #4 ERC-1155 (Crates)', 'Alice Bob 1,000 × #3 ERC-1155 (Crates)', 'minted Bob #1 DEED (Deeds)', 'Alice Bob 1250.5 RYE (Grain)']);
  await type(page, 'Token contract address', rye.target);
  await seeRows(page, ['Alice Bob 1250.5 RYE (Grain)']);
  const { items: incoming } = await api(dev.url, 'transactions', { address: alice, direction: 'in' });
  assert(incoming.some(one => one.hash === rye.deploymentTransaction().hash), 'a mint to the sender is incoming');
  await go(page, `group0/address/${bob}`);
  await page.locator('[data-change]', { hasText: '+1.5' }).waitFor();
  const history = readFileSync(await downloaded(page, 'Export as CSV'), 'utf8').trim().split('\r\n').slice(1);
  const amounts = history.map(line => line.split(',').slice(-3).map(cell => BigInt(cell.replace(/["']/g, ''))));
  assert.equal(amounts.reduce((sum, [received, paid, fee]) => sum + received - paid - fee, 0n), BigInt(await rpc(dev.web3, 'eth_getBalance', bob, 'latest')));
  await go(page, 'group0/transactions');
  await choose(page, 'Result', 'failed');
  await seeRows(page, [`Alice Grain transfer ${10n ** 22n} RYE to Bob 0`]);
  await type(page, 'Last day', '2020-01-31');
  await see(page, 'No transactions found.');

  for (const subject of [{}, { address: alice, direction: 'out' }]) {
    const { items: all } = await api(dev.url, 'transactions', { count: 1_000 }), found = [];
    const filters = { ...subject, status: 'success', since_ms: all.at(-3).time_ms, until_ms: all[1].time_ms, count: 2 };
    for (let before; before !== null;) {
      const { items, older } = await api(dev.url, 'transactions', { ...filters, before });
      found.push(...items);
      before = older;
    }
    assert(found.length > 2);
    const expected = all.filter(one => !one.status && one.time_ms >= filters.since_ms && one.time_ms < filters.until_ms);
    assert.deepEqual(found, expected.map(one => (subject.address ? { ...one, coins: { received: '0', paid: one.value, fee: '0' } } : one)));
  }
}

async function auditHolders(page, dev, { rye, crates, odd }) {
  await go(page, 'group0/tokens');
  await see(page, 'events do not add up');
  await look(page, 'tokens');
  await search(page, 'rye');
  await press(page, 'Holders');
  const holders = ['1 Alice 998749.5 RYE 99.87%', '2 Bob 1250.5 RYE 0.13%'];
  await seeRows(page, holders);
  await look(page, 'holders');
  assert.match(readFileSync(await downloaded(page, 'Export as CSV'), 'utf8'), new RegExp(`"${bob}".*"1250.5"`));
  const snapshot = await rpc(dev.web3, 'evm_snapshot');
  await rye.transfer(bob, await rye.balanceOf(alice));
  await seeRows(page, ['1 Bob 1000000 RYE 100%']);
  await rpc(dev.web3, 'evm_revert', snapshot);
  await seeRows(page, holders);

  await go(page, `group0/address/${crates.at}?tab=inventory`);
  await type(page, 'Start at token ID', '4');
  await seeRows(page, ['Bob 2 × #4 ERC-1155 –', 'Alice 4,998 × #4 ERC-1155 –']);
  await go(page, `group0/address/${odd.at}?tab=holders`);
  for (const text of ['this list is unreliable', 'the contract reports 3 base units']) await see(page, text);
  assert.match(readFileSync(await downloaded(page, 'Export as CSV'), 'utf8'), /"154","\d+","3"/);
  await go(page, `group0/address/${crates.at}?tab=methods`);
  await see(page, 'balanceOf(address,uint256)');
}

export const run = () => withDev(dev => withBrowser(async newTab => {
  const page = await newTab({ permissions: ['clipboard-read', 'clipboard-write'] }), wallet = walletAt(dev.web3), erc20 = template('ERC20Token');
  const rye = await deploy(wallet, erc20, 'Rye', 'RYE', 10n ** 24n), deeds = await deploy(wallet, template('ERC721Token'), 'Deed', 'DEED');
  const crates = await deploy(wallet, template('ERC1155Token'), ''), odd = await deploy(wallet, compile(kOdd).Odd);
  await api(dev.url, 'save-contract', { address: rye.at, abi: erc20.abi });
  for (const [label, address] of Object.entries({ Alice: alice, Bob: bob, Grain: rye.at, Deeds: deeds.at, Crates: crates.at, Odd: odd.at }))
    await api(dev.url, 'set-label', { address, label });
  await page.goto(`${dev.url}/#/group0/address/${rye.at}?tab=methods`);
  await sendInTokenUnits(page, rye);
  await auditTransaction(page, dev);
  await describeOtherTransactions(page, wallet, { rye, deeds, crates, odd });
  await auditAccount(page, { rye, odd });
  await filterLists(page, dev, rye);
  await auditHolders(page, dev, { rye, crates, odd });
  for (const [token, standard] of [[deeds, 'ERC-721'], [crates, 'ERC-1155'], [rye, 'ERC-20']]) {
    await go(page, `group0/address/${token.at}?tab=transfers`);
    await see(page.locator('[data-token]'), standard);
  }
  await look(page, 'token');
}));
