// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An operator reads the health of a consortium from the Overview page while its organisations fail.
import assert from 'node:assert/strict';
import { look, press, see, withBrowser } from './browser.mjs';
import { withConsortium } from './consortium.mjs';
import { shell } from './nodes.mjs';

export const run = () => withConsortium(({ url }) => withBrowser(async newTab => {
  const page = await newTab(), health = page.locator('[data-health]'), organisation = name => page.locator(`[data-organisation=${name}]`);
  await shell('hanse proposal new bank-b setting tx_count_limit 900');
  await page.goto(url);
  for (const text of ['The chain is healthy', 'can lose 1 of them', 'Open proposals: 1', 'Days until a certificate expires']) await see(health, text);
  await see(organisation('bank-a'), 'needed for quorum');
  assert.doesNotMatch(await organisation('customs').innerText(), /needed for quorum/);
  await press(page, 'Month');
  await page.getByRole('img', { name: /^Free disk space: \d/ }).waitFor();
  await look(page, 'overview-consortium');
  await health.getByRole('link', { name: /Open proposals/ }).click();
  await see(page.locator('[data-proposal="1"]'), 'bank-b governor');

  // An offline member keeps its name when this node restarts.
  await shell('hanse chain stop customs; hanse chain stop bank-a/node0; hanse chain start bank-a');
  await page.goto(url);
  await see(organisation('customs'), 'not connected');
  await see(health, 'One failure could stop the group');
  await shell('hanse chain stop bank-b');
  await see(health, 'cannot reach a quorum');
  await shell('hanse chain stop bank-a');
  await see(health, 'Health is unknown');
}));
