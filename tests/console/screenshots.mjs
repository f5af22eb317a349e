#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the manual's screenshots to docs/images. Run `./dev setup test --all` and `./dev build hanse` first, and install
// the packages of `./dev setup screenshots`.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../e2e/harness/chain.mjs';
import { go, press, see, withBrowser } from './browser.mjs';
import { withConsortium } from './consortium.mjs';
import { shell, withDev } from './nodes.mjs';

async function capture(page, name, height) {
  await page.setViewportSize({ width: 1280, height });
  await page.mouse.move(0, 0);
  await page.evaluate(() => scrollTo(0, 0));
  const input = await page.screenshot({ animations: 'disabled' });
  writeFileSync(join(root, `docs/images/console-${name}.png`), execFileSync('pngquant', ['--nofs', '-'], { input }));
}

async function captureTutorial(page, dev) {
  await page.goto(`${dev.url}/#/group0/workbench`);
  await press(page, 'Compile');
  await press(page, 'Deploy');
  const address = await page.locator('[data-deployed]').getAttribute('data-deployed');
  await page.locator('[data-method=greeting] summary').first().click();
  await see(page.locator('[data-answer]'), 'Hello, Hanse!');
  await see(page, 'The source is verified');
  await capture(page, 'workbench', 740);

  const call = '"setGreeting(string)" "Hello, consortium"';
  const output = await shell(`hanse contract send ${address} ${call} --from test0 --rpc ${dev.web3}`);
  await go(page, `group0/transaction/${output.match(/0x[\da-f]{64}/)[0]}`);
  await see(page.locator('[data-input]'), 'Hello, consortium');
  await capture(page, 'transaction', 740);
  await page.close();
}

async function captureOverview(page, { url, web3 }) {
  await page.goto(url);
  await press(page, '15 minutes');
  for (const rate of [500, 1200, 800, 1000]) await shell(`hanse bench erc20 --txs ${12 * rate} --rate ${rate} --batch 50 --rpc ${web3}`);
  await capture(page, 'overview', 720);
  await page.close();
}

await withBrowser(async newTab => {
  await withDev(async dev => captureTutorial(await newTab(), dev), '--no-open');
  await withConsortium(async chain => captureOverview(await newTab(), chain));
});
