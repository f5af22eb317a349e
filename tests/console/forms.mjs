// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console of a node behind services, and of groups that stop and start.
import assert from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, rpc, until } from '../e2e/harness/chain.mjs';
import { choose, go, press, see, shownFor, withBrowser } from './browser.mjs';
import { api, ask, shell, walletAt, withChain } from './nodes.mjs';

async function indexOutlasts(chain) {
  const url = chain.console(0), folder = join(chain.node(0), 'groups/group0/index'), wallet = walletAt(chain.web3(0)), sent = [];
  const expectAll = () => until('the index has all', 30_000, async () => {
    assert.deepEqual((await api(url, 'transactions', { address: accounts[7].address })).items.map(one => one.hash), sent);
    return true;
  });
  for (const between of [() => {}, () => rmSync(folder, { recursive: true }), () => shell(`echo broken > ${folder}/CURRENT`)]) {
    sent.unshift((await (await wallet.sendTransaction({ to: accounts[7].address, value: 1 })).wait()).hash);
    await expectAll();
    chain.stop();
    assert(existsSync(folder));
    await between();
    chain.start();
    await expectAll();
  }
  await api(url, 'rebuild-index');
  await expectAll();
  await assert.rejects(rpc(chain.web3(0), 'ots_searchTransactionsBefore', wallet.address, 0, 5), /the index is not available through an RPC service/);
}

// Of two sealers neither can be spared.
const stopsByForce = () => withChain({ nodes: 2, args: ['--console', 'admin', '--group', 'group0', '--group', 'trade'] }, chain => withBrowser(async newTab => {
  chain.start();
  await until('the two are connected', 30_000, async () => (await rpc(chain.native(0), 'getGroupPeers', 'trade')).length === 2);
  const page = await newTab(), dialog = page.getByRole('dialog');
  await page.goto(`${chain.console(0)}/#/group0/groups`);
  await press(page, 'Stop: trade');
  await press(dialog, 'Stop');
  await see(dialog, 'would lose its quorum');
  await dialog.getByLabel('Force').check();
  assert.match(await shownFor(dialog), /^hanse group stop .* trade --accept outage$/);
  await press(dialog, 'Stop');
  await see(page.locator('[data-group=trade]'), 'stopped');
  assert.equal(await page.getByRole('button', { name: 'Stop: group0' }).count(), 0, 'the last group that runs cannot be stopped');
  await press(page, 'Remove: trade');
  assert(!await dialog.getByLabel('Force').isChecked(), 'each action is forced by itself');
  assert.equal((await ask(chain.console(0), 'change-group', { name: 'trade', action: 'start', force: true })).status, 400);
}));

const servesSite = () => withChain({ nodes: 1, form: 'pro', args: ['--console', 'admin', '--rpcs', '1', '--gateways', '1', '--group', 'group0', '--group', 'trade'] }, async chain => {
  chain.start();
  const { console: port } = chain.processes().find(one => one.role === 'node');
  chain.console = () => `http://127.0.0.1:${port}`;
  await indexOutlasts(chain);
  await withBrowser(async newTab => {
    const page = await newTab(), trade = page.locator('[data-group=trade]');
    await page.goto(`${chain.console()}/#/group0/block/1`);
    assert.match(await shell(await shownFor(page)), /0x[\da-f]{64}/);
    await go(page, 'group0/nodes');
    await see(page.locator('[data-process=gateway0]'), /^ready/);
    await go(page, 'group0/network');
    for (const text of ['received – · sent –', 'The gateway services count these']) await see(page, text);
    await go(page, 'group0/logs');
    await choose(page, 'Process', 'rpc0');
    await see(page.locator('[data-log]'), 'serving 1 node(s)');

    await go(page, 'trade/groups');
    await press(page, 'Stop: trade');
    await press(page.getByRole('dialog'), 'Stop');
    await see(trade, 'stopped');
    await press(page, 'Start: trade');
    const start = await shownFor(page.getByRole('dialog'));
    await press(page, 'Close');   // first, because the dialog disappears once the page sees the group running
    await shell(start);
    await see(trade, 'running');
    await go(page, 'trade/');
    await page.locator('[data-block="0"]').waitFor();
  });
});

export const run = () => servesSite().then(stopsByForce);
