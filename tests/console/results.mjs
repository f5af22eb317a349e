// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A result belongs to the inputs and the connection that produced it, and a list says if it is cut off.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { accounts, freePorts, rpc, sleep, until } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, search, see, type, withBrowser } from './browser.mjs';
import { openHideableTab } from './hidden-tab.mjs';
import { api, ask, compile, deploy, walletAt, withChain, withDev, withProgram } from './nodes.mjs';

const kSource = `// SPDX-License-Identifier: MIT
pragma solidity ^0.8.24;
contract Odd {
  event Tick(uint256 number);
  function transfer(address, uint256) external returns (bool) { return false; }
  function tick(uint256 count) external { for (uint256 i; i < count; i++) emit Tick(i); }
}`;
const gone = (within, text) => within.getByText(text).first().waitFor({ state: 'detached' });

// Forwards requests to the node. It drops the connection instead of passing on the reply to the method `proxy.loses`.
async function withProxy(url, body) {
  const proxy = { url: '', loses: '' };
  const server = createServer((asked, answer) => {
    const forwarded = request(url + asked.url, { method: asked.method, headers: asked.headers }, reply => {
      if (asked.url === `/api/v1/${proxy.loses}`) reply.resume().on('end', () => asked.socket.destroy());
      else reply.pipe(answer.writeHead(reply.statusCode, { ...reply.headers, connection: 'close' }));
    });
    asked.pipe(forwarded.on('error', () => asked.socket.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  proxy.url = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`;
  try {
    await body(proxy);
  } finally { server.close().closeAllConnections(); }
}

const lostReplies = (page, dev) => withProxy(dev.url, async proxy => {
  const payee = `0x${'77'.repeat(20)}`, balance = async () => BigInt(await rpc(dev.web3, 'eth_getBalance', payee, 'latest'));
  await page.goto(`${proxy.url}/#/group0/address/${payee}?tab=pay`);
  await type(page, 'Value (wei)', '5');
  proxy.loses = 'send';
  await press(page, 'Send');
  await see(page, 'may still be executed');
  await until('the node has acted', 30_000, async () => await balance() === 5n);
  assert.equal(await page.getByText('Confirmed:').count(), 0);
  proxy.loses = '';
  await press(page, 'Send');
  await see(page, 'Confirmed:');
  assert.equal(await balance(), 5n);
  await type(page, 'Value (wei)', '6');
  await see(page, 'Previous transaction:');

  const register = async port => {
    await type(page, 'Monitoring URL', `http://127.0.0.1:${port}`);
    await press(page, 'Register exporter');
  };
  await go(page, 'group0/exports');
  await type(page, 'Exporter name', 'books');
  proxy.loses = 'save-exporter';
  await register(new URL(dev.url).port);
  await see(page, 'It may have carried out the request');
  await see(page.getByRole('table'), 'books');
  assert.equal(await page.getByText('Done.').count(), 0);
  proxy.loses = '';
  await register(new URL(proxy.url).port);
  await see(page.getByRole('dialog'), 'already exists');
  await press(page.getByRole('dialog'), 'Cancel');
  await page.goto(dev.url);
});

async function subscribesWhileHidden(page, dev) {
  const tab = await openHideableTab(page.context().browser(), `${dev.url}/#/group0/amop`);
  await tab.submit('Subscription topic', 'rye');
  await tab.see('No messages yet');
  await tab.setHidden(true);
  await sleep(13_000); // A subscription that is not renewed ends after 10 s.
  await api(dev.url, 'amop-publish', { topic: 'rye', text: 'while hidden' });
  await tab.setHidden(false);
  await tab.see('while hidden');
  assert.doesNotMatch(await tab.evaluate('document.body.innerText'), /interrupted/);
  await tab.close();
}

async function reportsOnlyDeliveries(page, dev) {
  const publish = text => ask(dev.url, 'amop-publish', { topic: 'salt', text });
  await go(page, 'group0/amop');
  await type(page, 'Subscription topic', 'salt');
  await press(page, 'Subscribe');
  await see(page, 'No messages yet');
  await type(page, 'Topic', 'salt');
  await type(page, 'Message', 'first');
  await press(page, 'Publish');
  await see(page, 'Reply: received by the console');
  await type(page, 'Topic', 'nobody');
  await gone(page, 'Reply:');
  await choose(page, 'To', 'true');
  await press(page, 'Publish');
  await see(page, 'does not report whether anyone received it');

  // One listener's stop does not end another's subscription.
  await api(dev.url, 'amop-listen', { topic: 'salt', listener: 2 ** 32, stop: true });
  await publish(`two\nlines ${'汉'.repeat(2_000)}`);
  await see(page.getByRole('table'), /^\s*two\slines 汉+\s+truncated/);
  assert.equal((await publish('last')).status, 200);
  await press(page, 'Stop');
  await see(page, 'unsubscribed');
  await see(page.getByRole('table'), 'last');
  assert.match((await publish('too late')).answer.error.text, /no subscribers/);
  await look(page, 'amop-stopped');
}

async function searchesAgain(page, dev) {

  await search(page, 'rye barn');
  await see(page, 'No results');
  await api(dev.url, 'set-label', { address: accounts[4].address, label: 'rye barn' });
  await api(dev.url, 'set-label', { address: accounts[5].address, label: 'rye barn 2' });
  await search(page, 'rye barn');
  await see(page.getByRole('table'), 'rye barn 2');
  await search(page, accounts[4].address.replace(/[a-f]/, letter => letter.toUpperCase()));
  await see(page.getByRole('alert'), 'checksum');
  assert.equal(await page.getByRole('table').count(), 0);
}

async function confirmsOnlyEffects(page, dev) {
  const { Odd } = compile(kSource), odd = await deploy(walletAt(dev.web3, 3), Odd);
  const send = async (address, method, values) => {
    await api(dev.url, 'save-contract', { address, abi: Odd.abi });
    await go(page, `group0/address/${address}?tab=methods`);
    const form = page.locator(`[data-method=${method}]`);
    await form.locator('summary').first().click();
    for (const [label, text] of Object.entries(values)) await type(form, label, text);
    await press(form, 'Send');
    return form;
  };
  await see(await send(odd.at, 'transfer', { '0 (address)': accounts[1].address, '1 (uint256)': '1' }), 'the token returned false');
  assert.equal(await page.getByText('Confirmed:').count(), 0);
  await page.getByRole('status').getByRole('link').click();
  await see(page, 'the token returned false');

  const ticks = await send(odd.at, 'tick', { 'count (uint256)': '40' });
  await see(ticks, 'Only 10 of 40 are shown');
  await go(page, `group0/address/${odd.at}?tab=events`);
  await see(page, 'Only 20 of 40 are shown');
  await look(page, 'events-cut-off');
}

async function createsInOpenDirectory(page) {
  for (const [directory, name] of [['/', 'trade'], ['/apps/trade', 'sub']]) {
    await go(page, `group0/files?path=${directory}`);
    await choose(page, 'Type', 'folder');
    await type(page, 'Name', name);
    await press(page, 'Create');
    await see(page, 'Confirmed:');
  }
  await page.getByRole('table').getByRole('link', { name: 'sub' }).waitFor();
  await see(page.locator('[data-new-path]'), '/apps/trade/sub');
}

async function workbenchForgets(newTab) {
  const port = await freePorts(20500, 4), page = await newTab(), panel = page.locator('[data-deployed]');
  const args = ['dev', ...['web3', 'rpc', 'p2p', 'console'].flatMap((name, i) => [`--${name}-port`, String(port + i)])];
  await withProgram(args, async ({ nodes: [node] }) => {
    await page.goto(`${node.console}/#/group0/workbench`);
    await press(page, 'Compile');
    await press(page, 'Deploy');
    await see(page, 'The source is verified');
    await page.locator('.cm-content').press('Control+End');
    await page.keyboard.insertText('// edited');
    await press(page, 'Compile');
    await see(page, 'Previous transaction:');
    await see(panel, 'deployed from different code');
    assert.doesNotMatch(await page.locator('[data-deploy]').innerText(), /Confirmed|is verified/);
    await look(page, 'workbench-edited');

    await rpc(node.web3, 'hardhat_setCode', await panel.getAttribute('data-deployed'), '0x');
    await rpc(node.web3, 'hardhat_mine', '0x1');
    const form = page.locator('[data-method=setGreeting]');
    await form.locator('summary').first().click();
    await type(form, 'text (string)', 'Moin');
    await press(form, 'Send');
    await see(form, 'an address without code');
  });
  const reloaded = page.waitForEvent('load', { timeout: 120_000 }); // The page reloads itself when it finds another chain.
  await withProgram(args, async () => {
    await reloaded;
    await see(page, 'Compile first');
    assert.equal(await panel.count(), 0);
  });
  await page.close();
}

const listsOpenProposals = newTab => withChain({ nodes: 2, funded: false, args: ['--console', 'admin'] }, async chain => {
  chain.start();
  const propose = (i, expiry) => chain.jsonLater('proposal', 'new', chain.node(0), 'mint', `0x${String(i).padStart(40, '7')}`, '1', '--expiry', expiry);
  const page = await newTab(), card = id => page.locator(`[data-proposal="${id}"]`);
  await until('the first proposal is made', 30_000, () => propose(100, '1h'));
  for (let i = 101; i <= 120; i++) await propose(i, '1s');
  await page.goto(`${chain.console(0)}/#/group0/governance`);
  await see(card(1), 'open until');
  await go(page, 'group0/keys');
  await page.getByLabel('Key file').setInputFiles(join(chain.node(0), 'groups/group0/governor.pem'));
  await press(page, 'Import key');
  await go(page, 'group0/governance');
  await type(page, 'Value', '922');
  await type(page, 'Voting period', '5s');
  await press(page, 'Propose and approve');
  await see(card(22), 'open until');
  await see(card(22), 'expired'); // No block follows.
  await look(page, 'governance-expired');
  await page.close();
});

export const run = () => withBrowser(async newTab => {
  await withDev(async dev => {
    const page = await newTab();
    const inTheForeground = async () => {
      for (const step of [lostReplies, reportsOnlyDeliveries, searchesAgain, confirmsOnlyEffects, createsInOpenDirectory]) await step(page, dev);
    };
    await Promise.all([subscribesWhileHidden(page, dev), inTheForeground()]);
    await page.close();
  });

  await workbenchForgets(newTab);
  await listsOpenProposals(newTab);
});
