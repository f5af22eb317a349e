// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// No page shows success while its node is stopped, cut off or removed. Every page of the router must be in the table.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, root, until } from '../e2e/harness/chain.mjs';
import { go, look, see, withBrowser } from './browser.mjs';
import { openHideableTab } from './hidden-tab.mjs';
import { api, walletAt, withChain } from './nodes.mjs';

// `at` fills in the path. A page with `marks` shows success on a healthy node, and stays open while the node fails.
const pagesOf = hash => ({
  '': { marks: true },
  'blocks': {},
  'block/:number': { at: 'block/1', marks: true },
  'transactions': {},
  'transaction/:hash': { at: `transaction/${hash}`, marks: true },
  'tokens': {},
  'contracts': {},
  'address/:address': { at: `address/${accounts[7].address}` },
  'files': {},
  'channels': {},
  'channel/:channel/block/:number': { at: 'channel/trade/block/0' },
  'channel/:channel/block/:block/:index': { at: 'channel/trade/block/0/0' },
  'wallet': {},
  'proofs': {},
  'reconcile': {},
  'governance': {},
  'settings': {},
  'search': { at: 'search?text=INV-7777', marks: true },
  'workbench': {},
  'wasm': {},
  'keys': {},
  'privacy': {},
  'amop': {},
  'nodes': { marks: true },
  'groups': { marks: true },
  'administration': {},
  'network': {},
  'metrics': {},
  'alerts': { marks: true },
  'exports': {},
  'logs': {},
  'identities': {},
  'users': {},
  'audit': {},
});

// Runs in the page. It judges by the colours that are drawn, so it does not depend on the page's own classes.
function successMarks() {
  const isGreen = colour => {
    const [red, green, blue, alpha = 1] = colour.match(/[\d.]+/g)?.map(Number) ?? [];
    return alpha > 0 && green > red + 8 && green > blue + 8;
  };
  const drawn = [...document.querySelectorAll('main *')].filter(one => one.checkVisibility() && !one.closest('.cm-editor, .uplot'));
  const green = drawn.filter(one => {
    const style = getComputedStyle(one);
    return [style.color, style.backgroundColor, style.borderLeftColor, style.accentColor].some(isGreen);
  });
  const claims = document.querySelector('main').innerText.match(/is healthy|Can tolerate|can lose \d|No active alerts|No results/g);
  return [...green.map(one => one.outerHTML.slice(0, 120)), ...claims ?? []];
}

// Goes to a page, and waits until its requests have ended.
async function visit(page, path) {
  const pending = new Set();
  const start = request => pending.add(request), end = request => pending.delete(request);
  page.on('request', start).on('requestfinished', end).on('requestfailed', end);
  await go(page, `group0/${path}`);
  for (let quiet = 0; quiet < 2; quiet = pending.size ? 0 : quiet + 1) await page.waitForTimeout(50);
  page.off('request', start).off('requestfinished', end).off('requestfailed', end);
}

async function expectNoSuccess(page, what) {
  assert.deepEqual(await page.evaluate(successMarks), [], `${what}: ${page.url()}`);
}

async function visitAll(page, paths, what, banner) {
  await see(page, banner);
  for (const path of paths) {
    await visit(page, path);
    await expectNoSuccess(page, what);
    await see(page, banner);
  }
}

export const run = () => withChain({ nodes: 5, args: ['--console', 'admin'] }, chain => withBrowser(async newTab => {
  const router = readFileSync(join(root, 'web/src/router.ts'), 'utf8').split('export const router')[0];
  assert.deepEqual(Object.keys(pagesOf('')).sort(), [...router.matchAll(/\bpath: '(.*?)'/g)].map(match => match[1]).sort());

  chain.start();
  const { hash } = await (await walletAt(chain.web3(0)).sendTransaction({ to: accounts[7].address, value: 5 })).wait();
  const pages = Object.entries(pagesOf(hash)).map(([path, page]) => ({ at: path, ...page })), paths = pages.map(one => one.at);
  const open = async (node, path) => {
    const page = await newTab();
    await page.goto(`${chain.console(node)}/#/group0/${path}`);
    return page;
  };
  const expectSuccess = page => until(`success on ${page.url()}`, 60_000, async () => (await page.evaluate(successMarks)).length > 0);

  const removed = await open(4, '');
  await expectSuccess(removed);
  // The command stops a node that it removes, unless that node belongs to someone else.
  const { id } = (await api(chain.console(4), 'status')).members.find(one => one.is_self);
  await chain.jsonLater('node', 'remove', chain.node(0), id);
  const watching = [];
  for (const { at } of pages.filter(one => one.marks)) watching.push(await open(0, at));
  for (const page of watching) await expectSuccess(page);
  await visitAll(removed, paths, 'removed', 'This node is not current');
  await removed.close();

  const walking = await open(0, ''), expectAll = async (what, banner) => {
    for (const page of watching) {
      await see(page, banner);
      await until(`${what}: ${page.url()}`, 5_000, () => expectNoSuccess(page, what).then(() => true));
    }
    await visitAll(walking, paths, what, banner);
  };
  const others = [1, 2, 3].map(chain.node), nodesPage = watching.find(page => page.url().endsWith('/nodes'));
  await Promise.all(others.map(node => chain.jsonLater('chain', 'stop', node)));
  await until('node0 is stale', 30_000, async () => (await api(chain.console(0), 'status')).is_stale);
  await expectAll('cut off', 'This node is not current');
  await look(nodesPage, 'nodes-cut-off');

  // The pages recover by themselves.
  await Promise.all(others.map(node => chain.jsonLater('chain', 'start', node)));
  for (const page of watching) await expectSuccess(page);
  const hidden = await openHideableTab(walking.context().browser(), `${chain.console(0)}/#/group0/nodes`);
  await hidden.see('Can tolerate another failure');
  await hidden.setHidden(true);
  // A hidden tab does not poll. It must not show what it last knew, even for a moment, when it is shown again.
  await hidden.evaluate(`document.addEventListener('visibilitychange', () => { window.marks = (${successMarks})(); })`);
  await chain.jsonLater('chain', 'stop', chain.node(0));
  await hidden.setHidden(false);
  assert.deepEqual(await hidden.evaluate('marks'), []);
  await expectAll('stopped', 'The node is not responding');
  await look(nodesPage, 'nodes-stopped');
}));
