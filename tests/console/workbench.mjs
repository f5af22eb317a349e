// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Workbench's projects: nothing that a developer types is lost, and contracts can import OpenZeppelin.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { choose, look, press, see, type, withBrowser } from './browser.mjs';
import { api, saved, utf16, webPackage, withDev } from './nodes.mjs';

const kProjectLabel = 'Project (saved in this browser as you type)', kOpenLabel = 'Open a template or a saved file';
const kHeader = '// SPDX-License-Identifier: MIT\npragma solidity ^0.8.24;\n';
const kToken = `${kHeader}import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import "./lib/Supply.sol";
contract Rye is ERC20("Rye", "RYE") { constructor() { _mint(msg.sender, SUPPLY); } }`;

const editor = page => page.locator('.cm-content');
const tabs = page => page.getByRole('group', { name: 'Files' }).getByRole('button');
const fileNames = async page => (await tabs(page).allInnerTexts()).map(text => text.trim());

async function write(page, text) {
  await editor(page).press('Control+a');
  await page.keyboard.insertText(text);
}

async function answer(page, button, name, error) {
  const dialog = page.getByRole('dialog');
  await press(page, button);
  if (name) await type(dialog, 'Name', name);
  await press(dialog, name ? 'Save' : 'Delete');
  if (error) await see(dialog, error).then(() => press(dialog, 'Cancel'));
  await dialog.waitFor({ state: 'detached' });
}

async function keepsEarlierDraft(page, dev) {
  await page.goto(dev.url);
  await page.evaluate(() => localStorage.setItem('draft', JSON.stringify({ name: 'Greeter.sol', text: '// my draft' })));
  await page.getByRole('link', { name: 'Workbench' }).click();
  await see(editor(page), 'my draft');
  await choose(page, kOpenLabel, 'Greeter.sol');
  await see(page, 'was added as Greeter-2.sol');
  await editor(page).press('Control+z');
  await page.reload();
  await see(editor(page), 'contract Greeter');
  assert.deepEqual(await fileNames(page), ['Greeter-2.sol', 'Greeter.sol']);
  await write(page, '// a mistake');
  for (const name of ['Greeter.sol', 'Greeter-2.sol']) await press(page, name);
  await editor(page).press('Control+z');
  await see(editor(page), 'contract Greeter');
  await answer(page, 'Rename', 'Greeter', 'Greeter.sol already exists');
  await answer(page, 'New file', '../outside', 'Use letters');
}

async function buildsToken(page) {
  await answer(page, 'New project', '黑麦');
  await answer(page, 'Rename', 'lib/Supply');
  await write(page, `${kHeader}/* 汉萨 */ uint constant SUPPLY = missing;`);
  await page.getByLabel('Open local file').setInputFiles(saved('Rye.sol', utf16(kToken)));
  await see(editor(page), 'contract Rye');
  await press(page, 'Compile');
  await tabs(page).filter({ hasText: 'error' }).click();
  assert.equal(await page.locator('.cm-lintRange-error').textContent(), 'missing');
  await write(page, `${kHeader}uint constant SUPPLY = 1500.25 ether;`);
  await press(page, 'Rye.sol');
  await press(page, 'Compile');
  await press(page, 'Deploy');
  await page.locator('[data-method=totalSupply] summary').first().click();
  await see(page.locator('[data-answer]'), '1500.25 RYE');
  await look(page, 'workbench-project');

  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download project')]);
  const files = webPackage('fflate').unzipSync(readFileSync(await download.path()));
  assert.deepEqual(Object.keys(files), ['contracts/Rye.sol', 'contracts/lib/Supply.sol']);
  assert.equal(String(Buffer.from(files['contracts/Rye.sol'])), kToken);
  await page.locator('[data-deployed] h2 a').click();
  await see(page.locator('[data-token]'), 'ERC-20');
  await page.goBack();
  await page.locator('[data-deployed]').waitFor();
  return saved('黑麦.zip', readFileSync(await download.path()));
}

async function warnsAboutSharedFiles(page, zip) {
  await page.getByLabel('Open local file').setInputFiles(zip);
  await page.locator('option:checked', { hasText: '黑麦-2' }).waitFor({ state: 'attached' });
  await press(page, 'lib/Supply.sol');
  await press(page, 'Save to node');
  await see(page, 'Remove from node');
  await api(new URL(page.url()).origin, 'save-source', { name: 'lib/Supply.sol', text: '// of a colleague', accept: 'overwrite' });
  await press(page, 'Save to node');
  await see(page.getByRole('dialog'), "'lib/Supply.sol' already exists");
  await press(page, 'Proceed anyway');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await answer(page, 'Delete file');
  await press(page, 'Compile');
  await see(page, 'came from the node or the templates: lib/Supply.sol');
  await answer(page, 'Delete project');
  await choose(page, kProjectLabel, '黑麦');
  await press(page, 'Compile');
  await see(page, 'Deploy Rye');
}

async function sharesWithOtherTab(page) {
  const other = await page.context().newPage();
  await other.goto(page.url());
  await press(other, 'lib/Supply.sol');
  await write(other, '// from the second tab');
  await see(page.locator('[data-deploy]'), 'Compile first');
  await write(page, '// from the first tab');
  await other.reload();
  await see(editor(other), 'from the second tab');
  await press(other, 'Rye.sol');
  await see(editor(other), 'from the first tab');
  await other.close();
}

async function reportsFullStorage(page) {
  await page.evaluate(() => {
    for (let size = 1 << 23; size >= 1; size >>= 1) try { localStorage.setItem(`filler${size}`, 'x'.repeat(size)); } catch { /* Try a smaller one. */ }
  });
  await write(page, `// ${'long '.repeat(12)}`);
  await see(page, 'Your changes are not saved');
  await choose(page, kProjectLabel, 'default');
  await answer(page, 'Delete file');
  await see(editor(page), 'my draft');
  await page.getByText('Your changes are not saved').waitFor({ state: 'detached' });
  await answer(page, 'Delete project');
  await page.reload();
  await see(editor(page), 'long long');
  assert.deepEqual(await page.getByLabel(kProjectLabel).locator('option').allInnerTexts(), ['黑麦']);
}

export const run = () => withDev(dev => withBrowser(async newTab => {
  const page = await newTab();
  await keepsEarlierDraft(page, dev);
  await warnsAboutSharedFiles(page, await buildsToken(page));
  await sharesWithOtherTab(page);
  await reportsFullStorage(page);
}));
