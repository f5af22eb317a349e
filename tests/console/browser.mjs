// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chromium, and what holds of every page in it: no script fails, no request leaves the node, and axe finds nothing serious.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { option, root } from '../e2e/harness/chain.mjs';
import { requirePackages } from '../e2e/harness/npm.mjs';

const folder = join(root, 'tests/console');
requirePackages(folder);
const load = createRequire(join(folder, 'package.json'));
const axe = readFileSync(load.resolve('axe-core/axe.min.js'), 'utf8');
const shots = option('shots', ''), faults = [];

// Without a GPU, each frame of an animation or of a blinking caret is painted by the CPU.
const kStopAnimations = `document.adoptedStyleSheets = [new CSSStyleSheet()];
  document.adoptedStyleSheets[0].replaceSync('* { transition: none !important; animation: none !important; caret-animation: manual }')`;

// `body` gets a function that opens a tab; `origins`: those that the page may call beside its own.
export async function withBrowser(body, origins = []) {
  const args = ['--no-sandbox', '--disable-dev-shm-usage', '--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    '--js-flags=--liftoff-only'];  // Optimising solc's WebAssembly costs more than it saves.
  const env = { ...process.env, LC_ALL: 'C.UTF-8' }; // Without a UTF-8 locale, Chromium cannot open a file with a Chinese name.
  const browser = await load('playwright-core').chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell', args, env });
  const pages = [];
  async function newTab(options = {}) {
    const page = await (await browser.newContext({ locale: 'en-GB', viewport: { width: 1360, height: 860 }, ...options })).newPage();
    page.setDefaultTimeout(option('wait-ms', 180_000));
    page.on('pageerror', error => faults.push(error.stack));
    page.on('console', line => line.type() === 'error' && !/^Failed to load resource/.test(line.text()) && faults.push(line.text()));
    page.on('dialog', dialog => faults.push(`a script ran: ${dialog.message()}`) && dialog.dismiss());
    page.context().on('request', request => {
      const { origin } = new URL(request.url());
      if (!request.isNavigationRequest() && ![new URL(page.url()).origin, ...origins].includes(origin)) faults.push(`a request to ${request.url()}`);
    });
    await page.addInitScript(kStopAnimations);
    pages.push(page);
    return page;
  }
  try {
    await body(newTab);
    assert.equal(faults.length, 0, 'faults of the page');
  } catch (error) {
    console.log(faults.join('\n'), await pages[0]?.locator('main').innerText({ timeout: 1_000 }).then(text => text.replace(/\s+/g, ' ').slice(0, 1_500), () => ''));
    throw error;
  } finally { await browser.close(); }
}

export const press = (within, name) => within.getByRole('button', { name, exact: true }).click();
// A dialog that fades out still takes the focus back, and what is typed meanwhile is lost.
export async function type(within, label, text) {
  const field = within.getByLabel(label, { exact: true });
  await field.page().locator('.n-modal[class*=leave-active]').first().waitFor({ state: 'detached' });
  await field.fill(text);
}
export const choose = (within, label, value) => within.getByLabel(label, { exact: true }).selectOption(value);
export const see = (within, text) => within.getByText(text).first().waitFor();
export const shownFor = (within, what = 'command') => within.locator(`[data-shows=${what}]`).first().textContent();
export const go = (page, path) => page.evaluate(hash => { location.hash = hash; }, `#/${path}`);

export async function search(page, text) {
  await page.keyboard.press('Control+k');
  await page.keyboard.insertText(text);
  await page.keyboard.press('Enter');
}

// Until no request but the page's own polling is under way.
async function settle(page) {
  let last = Date.now();
  const note = request => { if (!/\/(status|alerts|amop-listen|deploy\/run)$/.test(request.url())) last = Date.now(); };
  page.on('request', note).on('requestfinished', note);
  do await page.waitForTimeout(100); while (Date.now() - last < 300);
  page.off('request', note).off('requestfinished', note);
}

async function lookOnce(page, name) {
  await settle(page);
  if (!await page.evaluate('"axe" in window')) await page.evaluate(axe);
  const { violations } = await page.evaluate('axe.run({ resultTypes: ["violations"] })');
  const serious = violations.filter(one => ['serious', 'critical'].includes(one.impact));
  faults.push(...serious.map(one => `${name}, ${one.id}: ${one.nodes[0].html} ${one.nodes[0].failureSummary}`));
  if (await page.evaluate('document.documentElement.scrollWidth > innerWidth')) faults.push(`${name} is wider than the screen`);
  if (!shots) return;
  mkdirSync(shots, { recursive: true });
  await page.screenshot({ path: join(shots, `${name}.png`), fullPage: true });
}

// In English, light and wide; then in Chinese, dark and narrow. Pictures in Chinese are wide too.
export async function look(page, name) {
  const pressAnyway = text => page.locator('header button', { hasText: text }).dispatchEvent('click');
  await lookOnce(page, `${name}-en`);
  await pressAnyway('Dark');
  await pressAnyway('中文');
  if (shots) await lookOnce(page, `${name}-zh`);
  await page.setViewportSize({ width: 380, height: 760 });
  await lookOnce(page, `${name}-narrow`);
  await page.setViewportSize({ width: 1360, height: 860 });
  await pressAnyway('English');
  await pressAnyway('Light');
}
