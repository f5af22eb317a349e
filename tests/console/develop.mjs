// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A developer's first minutes on `hanse dev`, and the same again by the commands that the page shows.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { now, option, rpc } from '../e2e/harness/chain.mjs';
import { go, look, press, search, see, shownFor, type, withBrowser } from './browser.mjs';
import { api, saved, shell, utf16, webPackage, withDev } from './nodes.mjs';

async function firstBlock(page, dev) {
  const sizes = [];
  page.on('response', response => sizes.push(Number(response.headers()['content-length'])));
  await page.goto(dev.url);
  await page.locator('[data-block="0"]').waitFor();
  const ms = now() - dev.startedAt, kib = sizes.reduce((sum, size) => sum + size) / 1024;
  console.log(`the first block is shown ${ms.toFixed(0)} ms after the command, with ${kib.toFixed(0)} KiB`);
  assert(ms <= option('first-block-ms', 2000) && kib <= 300);
}

async function deployGreeter(page, dev) {
  await page.getByRole('link', { name: 'Deploy your first contract' }).click();
  await press(page, 'Compile');
  await press(page, 'Deploy');
  const address = await page.locator('[data-deployed]').getAttribute('data-deployed');
  const [twin] = (await shell(await shownFor(page.locator('[data-deploy]')))).match(/0x[\da-f]{40}\b/i);
  assert.notEqual(twin.toLowerCase(), address);
  assert.equal(await rpc(dev.web3, 'eth_getCode', twin), await rpc(dev.web3, 'eth_getCode', address));
  return address;
}

async function greet(page) {
  const writes = page.locator('[data-method=setGreeting]'), reads = page.locator('[data-method=greeting]');
  await writes.locator('summary').first().click();
  await press(writes, 'Send');
  await see(writes, 'the greeting is empty');
  const text = "Moin, 汉萨 $HOME 'x' \"y\" `id`";
  await type(writes, 'text (string)', text);
  await page.keyboard.press('Shift+Enter');
  assert.equal(await writes.getByLabel('text (string)').inputValue(), `${text}\n`);
  await page.keyboard.press('Backspace');
  await page.keyboard.press('Enter');
  await see(writes.locator('[data-event]'), text);
  const hash = await writes.getByRole('status').getByRole('link').getAttribute('title');
  assert.equal(JSON.parse(await shell(`${await shownFor(writes, 'request')} -s`)).error.code, 10005, 'the request holds that very transaction');

  await type(writes, 'text (string)', `${text} again`);
  await shell(await shownFor(writes));
  await reads.locator('summary').first().click();
  await see(reads.locator('[data-answer]'), `${text} again`);
  assert.match(await shell(await shownFor(reads)), /Moin, 汉萨 \$HOME 'x' .* again/);
  assert((await shell(`${await shownFor(reads, 'request')} -s`)).includes(Buffer.from(`${text} again`).toString('hex')));
  return { hash, text };
}

async function exportProject(page) {
  for (const [button, file] of [['Export Hardhat project', 'hardhat.config'], ['Export Maven project', 'pom.xml']]) {
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
    assert(Object.keys(webPackage('fflate').unzipSync(readFileSync(await download.path()))).some(path => path.includes(file)));
  }
}

async function compileOwnFile(page) {
  const source = 'pragma solidity ^0.8.20;\nimport "./Greeter.sol";\n// 汉萨\ncontract Mine is Greeter { uint public n = missing; }\n';
  await page.locator('.cm-content').pressSequentially(' ');
  await see(page.locator('[data-deploy]'), 'Compile first');
  await page.getByLabel('Open local file').setInputFiles(saved('Mine.sol', utf16(source)));
  await see(page.locator('.cm-content'), 'contract Mine');
  await press(page, 'Compile');
  assert.equal(await page.locator('.cm-lintRange-error').textContent(), 'missing');
  await press(page, 'Save to node');
  await page.getByRole('button', { name: 'Remove from node: Mine.sol' }).waitFor();
  assert.equal(await page.getByLabel('Open a template or a saved file').locator('option').count(), 1 + 1 + 25);
}

async function useTable(page, dev) {
  await go(page, 'group0/files');
  await type(page, 'Name', 'orders');
  await type(page, 'Primary key', 'id');
  await type(page, 'Other columns', 'buyer， amount');
  await press(page, 'Create');
  await see(page, 'Confirmed:');
  await assert.rejects(shell(await shownFor(page.locator('section', { hasText: 'New entry' }))), /table already exists \(-50001\)/);
  await look(page, 'files');
  await search(page, '/tables/orders');
  for (const [label, text] of [['id', 'a1'], ['buyer', '=HYPERLINK("x")<b>'], ['amount', '007']]) await type(page, label, text);
  await press(page, 'Insert');
  await see(page.getByRole('table'), '=HYPERLINK("x")<b>');
  await press(page, 'Insert');
  await see(page, 'Key already exists (-51506)');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Export page as CSV')]);
  assert.equal(readFileSync(await download.path(), 'utf8'), '\ufeff"id","buyer","amount"\r\n"a1","\'=HYPERLINK(""x"")<b>","\'007"\r\n');
  await look(page, 'table');

  const insert = () => shownFor(page.locator('section', { hasText: 'Edit row' }));
  for (const line of [await insert(), (await insert()).replace(dev.web3, `${dev.native} --group group0`)])
    await assert.rejects(shell(line), /key already exists \(-51506\)/);
  await type(page, 'id', 'a2');
  await shell(await insert());
  await see(page.getByRole('table'), 'a2');
}

async function talk(page) {
  await go(page, 'group0/amop');
  await type(page, 'Subscription topic', 'rye');
  await press(page, 'Subscribe');
  await see(page, 'No messages yet');
  await type(page, 'Topic', 'rye');
  await type(page, 'Message', '<i>100 t</i>');
  await press(page, 'Publish');
  await see(page, 'Reply: received by the console');
  await type(page, 'Message', 'by the command');
  assert.match(await shell(await shownFor(page.getByRole('form', { name: 'Publish' }))), /received by the console/);
  await see(page.getByRole('table'), 'by the command');
  await see(page.getByRole('table'), '<i>100 t</i>');
  await look(page, 'amop');
}

export const run = () => withBrowser(async newTab => {
  const page = await newTab();
  await withDev(async dev => {
    await firstBlock(page, dev);
    const address = await deployGreeter(page, dev), { hash, text } = await greet(page);
    await look(page, 'workbench');
    await exportProject(page);
    await compileOwnFile(page);

    await search(page, ` ${hash.toUpperCase().replace('0X', '')} `);
    await see(page.locator('[data-input]'), 'setGreeting(string)');
    await see(page.locator('[data-input]'), text);
    await see(page.locator('[data-event]'), 'Greeted');
    await press(page, 'Trace transaction');
    await see(page.getByRole('table'), `setGreeting(${text})`);
    assert((await shell(await shownFor(page))).includes(hash));
    await look(page, 'transaction');

    await search(page, 'greet');
    await see(page.getByRole('table'), 'Contract creation');
    await look(page, 'address');
    await press(page, 'Events');
    await see(page, `${text} again`);
    await page.reload();
    await see(page, `${text} again`);
    await press(page, 'Storage');
    await see(page.getByRole('table'), '0x7');
    assert.equal((await api(dev.url, 'contract', { address, with_source: true })).source.includes('contract Greeter'), true);

    await useTable(page, dev);
    await talk(page);
    await go(page, 'group0/settings');
    await type(page, 'Value', '1,234');
    await page.keyboard.press('Enter');
    await see(page.locator('[data-setting=tx_count_limit]'), '1234');
    for (const name of ['contracts', 'transactions', 'search?text=nothing']) {
      await go(page, `group0/${name}`);
      await look(page, name.split('?')[0]);
    }
    await page.close();
  });
});
