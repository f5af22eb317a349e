// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A clerk pays in a regulated token, and finds each payment again, whether or not it succeeded.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, root } from '../e2e/harness/chain.mjs';
import { createToken } from './auditor.mjs';
import { choose, go, look, press, search, see, type, withBrowser } from './browser.mjs';
import { api, compile, deploy, walletAt, withDev } from './nodes.mjs';

const [alice, bob, carol] = accounts.map(one => one.address.toLowerCase());  // Carol is not admitted.
const GAS = { gasLimit: 500_000 };

const withId = id => ({ ...GAS, type: 1, accessList: [{ address: ethers.toBeHex(0x1100, 20), storageKeys: [ethers.id(id)] }] });
const mined = async sending => (await (await sending).wait().catch(error => error.receipt)).hash;
const seeSummary = (page, text) => page.locator('[data-summary]', { hasText: text }).waitFor();
const seeRow = (within, pattern) => within.getByRole('row', { name: pattern }).first().waitFor();

async function paysInEuros(page, { address, token }) {
  await go(page, `group0/address/${address}?tab=methods`);
  await type(page, 'Filter methods', 'transferWithReference');
  const form = page.locator('[data-method=transferWithReference]');
  await form.locator('summary').first().click();
  await see(form, 'A plain number is in base units');
  await type(form, 'to (address)', bob);
  await type(form, 'ref (string)', '/INV/2026/77');
  for (const [amount, error] of [['12.5 ether', 'such as “1500.5 EUR”'], ['2.000 EUR', 'could mean 2 or 2000'], ['9999 EUR', 'balance: 462.50 EUR, needed: 9999.00 EUR']]) {
    await type(form, 'amount (uint256)', amount);
    await press(form, 'Send');
    await see(form, error);
  }
  await type(form, 'amount (uint256)', '12.50 EUR');
  await see(form.locator('[data-preview]'), '= 12.50 EUR');
  await press(form, 'Send');
  await see(form, 'Confirmed:');
  assert.equal(await token.balanceOf(bob), 4n * 1250n);
}

async function findsFailedPayment(page, { token }) {
  await mined(token.transferWithReference(carol, 1250, 'INV-9001', GAS));
  await search(page, 'inv-9001');
  await seeRow(page, /failed .* Alice Carol 12\.50 EUR .* INV-9001/);
  await see(page, 'All blocks were searched');
  await page.locator('[data-payments] a.mono').click();
  await seeSummary(page, 'Alice failed to send 12.50 EUR (Euro) to Carol, with the reference “INV-9001”.');
  await see(page.locator('[data-reason]'), 'NotAdmitted');
  await look(page, 'failed-payment');
  await search(page, carol);
  await seeRow(page, /failed .* 12\.50 EUR to Carol ?, with the reference “ ?INV-9001/);
  await look(page, 'failed-payment-in-list');
}

async function findsAnyReference(page, { token }) {
  for (const reference of ['#2', bob]) await mined(token.transferWithReference(bob, 1, reference));
  for (const reference of ['/INV/2026/77', '#2', bob]) {
    await search(page, reference);
    await seeRow(page.locator('[data-payments]'), reference);
  }
  await mined(token.transferOnceBatch(Array.from({ length: 60 }, (_, i) => [bob, 100, `PAY-${i}`])));
  await search(page, 'PAY-33');  // Its transfer is the last event of a page, and its reference the first of the next.
  await seeRow(page, 'PAY-33');
  await page.locator('[data-payments] a.mono').click();
  await seeSummary(page, 'Alice sent 60 payments, in total 60.00 EUR');
  await see(page.locator('[data-transfers] [aria-current=true]'), 'PAY-33');
}

async function findsPaymentIds(page, { url, web3 }, { token }) {
  const paid = await mined(token.transferWithReference(bob, 700, 'rent', withId('batch/7')));
  await mined(walletAt(web3).sendTransaction({ to: bob, value: 10n ** 18n, ...withId('batch/8') }));
  await search(page, 'batch/7');
  await seeRow(page, /Alice Bob 7\.00 EUR .* rent/);
  await search(page, 'batch/8');
  await seeRow(page, 'Alice Bob 1 coin');
  await go(page, `group0/transaction/${paid}`);
  await seeSummary(page, 'Alice sent 7.00 EUR (Euro) to Bob, with the reference “rent”.');

  const failed = [];
  for (let i = 0; i < 3; i++) failed.unshift(await mined(token.transferOnceBatch([[bob, 1, 'PAY-0'], [bob, 1, 'other']], GAS)));
  const found = [];
  for (let before; before !== null;) {
    const { items, older } = await api(url, 'payments', { reference: 'PAY-0', source: 'transactions', count: 1, before });
    found.push(...items.map(one => one.hash));
    before = older;
  }
  assert.deepEqual(found, failed);
}

async function filtersAndExports(page, { url, web3 }, { address }) {
  const template = compile(readFileSync(join(root, 'web/templates/ERC20Token.sol'), 'utf8')).ERC20Token;
  const rye = await deploy(walletAt(web3), template, 'Rye', 'RYE', 10n ** 24n);
  for (let i = 0; i < 26; i++) await mined(rye.transfer(bob, 1, GAS));
  const listed = token => api(url, 'transactions', { address: bob, only: 'transfers', token });
  assert.equal((await listed(address)).items.length, 8, 'a page of newer transfers hides none');
  assert.equal((await listed(rye.at)).items.length, 25);
  assert.deepEqual(await listed(carol), { items: [], older: null });

  await go(page, `group0/address/${bob}?tab=transfers`);
  await type(page, 'Token contract address', 'EUR');
  await see(page.getByRole('alert'), 'whole address');
  await type(page, 'Token contract address', address);
  await seeRow(page, / in .* Alice Bob 7\.00 EUR .* rent/);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export as CSV' }).last().click()]);
  const [heads, ...rows] = readFileSync(await download.path(), 'utf8').trim().split('\r\n').map(line => line.slice(1, -1).split('","'));
  const column = name => rows.map(row => row[heads.indexOf(name)]);
  assert.equal(column('amount').reduce((sum, cell) => sum + Math.round(100 * Number(cell)), 0), 4 * 1250 + 2 + 6000 + 700);
  assert.deepEqual(new Set(column('direction')), new Set(['in']));
  assert.deepEqual(column('reference').slice(0, 61), ['rent', ...Array.from({ length: 60 }, (_, i) => `PAY-${59 - i}`)]);
}

async function deploysWithSupply(page) {
  await go(page, 'group0/workbench');
  const list = page.getByLabel('Open a template or a saved file');
  await list.press('ArrowDown');
  await page.keyboard.press('Escape');
  await choose(page, 'Open a template or a saved file', 'ERC20Token.sol');
  await see(page.locator('.cm-content'), 'contract ERC20Token');
  assert.equal(await page.getByRole('group', { name: 'Files' }).getByRole('button').count(), 2, 'an arrow key adds no file');
  await press(page, 'Compile');
  await type(page, 'tokenSymbol (string)', 'RYE');
  for (const [typed, supply] of [['1000', '0.000000000000001 RYE'], ['1000 RYE', /^1000 RYE$/]]) {
    await type(page, 'initialSupply (uint256)', typed);
    await see(page.locator('[data-preview]'), supply);
  }
  await press(page, 'Deploy');
  await page.locator('[data-method=totalSupply] summary').first().click();
  await see(page.locator('[data-method=totalSupply] [data-answer]'), '= 1000 RYE');

  await page.locator('.cm-content').press('Control+a');
  await page.keyboard.insertText('import "@hanse/contracts/finance/HolderList.sol"; contract List is HolderList(msg.sender) {}');
  await press(page, 'Compile');
  await see(page, 'Deploy List');
}

async function keepsKeys(page) {
  await go(page, 'group0/keys');
  await type(page, 'Private key (64 hex digits)', '0'.repeat(64));
  await page.keyboard.press('Enter');
  await see(page, 'not a valid secp256k1 private key');
  await press(page, 'Generate key');
  await page.getByRole('button', { name: 'Remove' }).waitFor();
  assert.equal(await page.evaluate('dispatchEvent(new Event("beforeunload", { cancelable: true }))'), false, 'a reload asks first');
  await press(page, 'Remove');
  await see(page.getByRole('dialog'), 'has not been exported');
  await press(page, 'Proceed anyway');
  await page.getByRole('button', { name: 'Remove' }).waitFor({ state: 'detached' });
}

async function introducesEnglishErrors(page) {
  await press(page, '中文');
  await search(page, accounts[4].address.replace(/[a-f]/, letter => letter.toUpperCase()));
  await see(page.getByRole('alert'), /^请求未成功。.*checksum/);
}

export const run = () => withDev(dev => withBrowser(async newTab => {
  const euro = await createToken(dev), page = await newTab();
  await api(dev.url, 'save-contract', { address: euro.address, abi: JSON.parse(euro.token.interface.formatJson()) });
  for (const [label, address] of Object.entries({ Alice: alice, Bob: bob, Carol: carol, Euro: euro.address })) await api(dev.url, 'set-label', { address, label });
  await page.goto(dev.url);
  for (const step of [paysInEuros, findsFailedPayment, findsAnyReference]) await step(page, euro);
  for (const step of [findsPaymentIds, filtersAndExports]) await step(page, dev, euro);
  for (const step of [deploysWithSupply, keepsKeys, introducesEnglishErrors]) await step(page);
}));
