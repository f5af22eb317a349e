// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The page Privacy: the auction runs to its end, and the chain holds what the page says and no secret before its time.
import assert from 'node:assert/strict';
import { ethers, rpc } from '../e2e/harness/chain.mjs';
import { go, look, press, see, type, withBrowser } from './browser.mjs';
import { withDev } from './nodes.mjs';

const rowsOf = panel => panel.locator('tbody tr');
const addressIn = panel => panel.getByRole('link').first().getAttribute('title');

async function inputsOnChain(web3) {
  const inputs = [];
  for (let number = Number(await rpc(web3, 'eth_blockNumber')); number > 0; number--)
    inputs.push(...(await rpc(web3, 'eth_getBlockByNumber', ethers.toQuantity(number), true)).transactions.map(one => one.input));
  return inputs.join();
}

async function holdAuction(page, web3) {
  const panel = page.getByRole('region', { name: 'Sealed-bid auction' }), amounts = [123_456_789, 987_654_321, 0];
  const isOnChain = async amount => (await inputsOnChain(web3)).includes(ethers.toBeHex(amount, 32).slice(2));
  await press(panel, 'Start an auction');
  await type(panel, 'Amount', '1.5');
  await press(panel, 'Place sealed bid');
  await see(panel, 'Enter an integer');
  for (const [i, amount] of amounts.entries()) {
    await page.getByLabel('Signing account').selectOption({ index: i });
    await type(panel, 'Amount', ` ${amount} `);
    await press(panel, 'Place sealed bid');
    await see(rowsOf(panel).nth(i), 'sealed');
    await panel.getByRole('button', { name: 'Place sealed bid' }).click({ trial: true });
  }
  assert(!await isOnChain(amounts[1]), 'a sealed amount is on the chain');
  await press(panel, 'Close bidding');
  await see(panel, 'only the seller can close bidding');
  await page.getByLabel('Signing account').selectOption({ index: 0 });
  await press(panel, 'Close bidding');

  await go(page, 'group0/blocks');
  await panel.waitFor({ state: 'detached' });
  await go(page, 'group0/privacy');
  await press(rowsOf(panel).nth(1), 'Try a false amount');
  await see(panel, 'the amount does not match the commitment');
  for (const [i, amount] of amounts.entries()) {
    await press(rowsOf(panel).nth(i), 'Reveal');
    await rowsOf(panel).nth(i).getByRole('cell', { name: amount.toLocaleString('en'), exact: true }).waitFor();
  }
  await see(panel, 'Highest revealed bid: 987,654,321');
  assert(await isOnChain(amounts[1]));
  assert.equal(Number(await rpc(web3, 'eth_call', { to: await addressIn(panel), data: ethers.id('highest()').slice(0, 10) }, 'latest')), amounts[1]);
}

export const run = () => withDev(({ url, web3 }) => withBrowser(async newTab => {
  const page = await newTab();
  await page.goto(`${url}/#/group0/privacy`);
  await holdAuction(page, web3);
  await look(page, 'privacy');
}));
