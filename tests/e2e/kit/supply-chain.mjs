// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts the supply-chain template and follows the manual's walkthrough in Chromium. `--screenshot FILE` saves the page.
import assert from 'node:assert/strict';
import { press, see, type, withBrowser } from '../../console/browser.mjs';
import { option } from '../harness/chain.mjs';

async function walkThrough(page) {
  async function step(...buttons) {
    for (const button of buttons) {
      await press(page, button);
      await page.locator('main[aria-busy=false]').waitFor();
      assert.equal(await page.locator('#error').textContent(), '', button);
    }
  }
  const balances = () => page.locator('.parties strong').allTextContents();

  await see(page, 'SQL export');
  await step('Supplier: submit', 'Buyer: accept', 'Supplier: offer', 'Bank: buy');
  assert.deepEqual(await balances(), ['€59,400.00', '€1,000,000.00', '€940,600.00']);
  await step('Bank: book fee', 'Reconcile now');
  assert.match(await page.locator('#reconciliations').innerText(), /1 difference.*Only in the statement\s+Service fee\s+€25\.00/s);
  if (option('screenshot', '')) await page.screenshot({ path: option('screenshot', ''), fullPage: true });
  await step('Buyer: pay', 'Bank: redeem', 'Supplier: redeem', 'Buyer: pay fee', 'Reconcile now');
  assert.deepEqual(await balances(), ['€99,400.00', '€899,975.00', '€1,000,625.00']);
  assert.match(await page.locator('#reconciliations h3').first().innerText(), /No differences/);

  await press(page, 'Supplier: submit');
  await see(page, 'already used this invoice number');
  await type(page, 'Invoice number', '<b>发票</b>');
  await step('Supplier: submit', 'Buyer: reject');
  assert.match(await page.locator('#invoices').innerText(), /<b>发票<\/b>.*rejected/);
  await page.setViewportSize({ width: 380, height: 760 });
  assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), 'the page fits a phone');
}

export default async function ({ generate, runDocumented, withServer }) {
  const project = await generate('supply-chain');
  await runDocumented('supply-chain', 'test', project);
  await withServer(project, 'npm start', /Page: +(\S+)[^]*Ctrl-C/, url => withBrowser(async newTab => {
    const page = await newTab({ viewport: { width: 1180, height: 860 } });
    await page.goto(url);
    await walkThrough(page);
  }));
}
