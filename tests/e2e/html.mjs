#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the HTML manual and reads it from the disk in Chromium, without a network. Options: --shots DIR saves screenshots.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { requirePackages } from './harness/npm.mjs';
import { scenario } from './harness/runner.mjs';

const kDesktop = { width: 1280, height: 800 }, kPhone = { width: 390, height: 800 };
const root = fileURLToPath(new URL('../..', import.meta.url));
const generator = join(root, 'tools/html_manual'), html = join(root, 'build/html');
const { shots } = parseArgs({ options: { shots: { type: 'string' } } }).values;
requirePackages(join(root, 'tests/console'));
const { chromium } = createRequire(join(root, 'tests/console/package.json'))('playwright-core');

/** @type {(directory: string) => string[]} */
const filesIn = directory => readdirSync(directory, { withFileTypes: true })
  .flatMap(entry => entry.isDirectory() ? filesIn(join(directory, entry.name)) : [join(directory, entry.name)]);

// Each page of the manual, with its path in the HTML manual.
const pages = filesIn(join(root, 'docs')).filter(file => file.endsWith('.md')).map(file => ({
  markdown: readFileSync(file, 'utf8'),
  path: relative(join(root, 'docs'), file).replace(/README\.md$/, 'index.md').replace(/\.md$/, '.html'),
}));

/**
 * Calls `body` with a tab, and fails if a script fails, a file is missing or a request leaves the manual's directory.
 * @param {{ width: number, height: number }} viewport
 * @param {(tab: any, open: (path: string) => Promise<void>) => Promise<void>} body
 */
async function withTab(viewport, body) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
    args: ['--no-sandbox', '--disable-dev-shm-usage', '--disable-gpu', '--host-resolver-rules=MAP * ~NOTFOUND'],
  });
  try {
    const context = await browser.newContext({ viewport, offline: true, reducedMotion: 'reduce' });
    // The theme draws a diagram in a closed shadow root, which a test cannot look into.
    await context.addInitScript(`const { attachShadow } = Element.prototype;
      Element.prototype.attachShadow = function () { return attachShadow.call(this, { mode: 'open' }); };`);
    const tab = await context.newPage(), home = `${pathToFileURL(html)}/`;
    /** @type {string[]} */
    const faults = [];
    tab.setDefaultTimeout(120_000);
    tab.on('pageerror', error => faults.push(`${tab.url()}: ${error.message}`));
    tab.on('request', request => request.url().startsWith(home) || faults.push(`a request to ${request.url()}`));
    tab.on('requestfailed', request => request.failure().errorText === 'net::ERR_ABORTED' || faults.push(`cannot load ${request.url()}`));
    await body(tab, path => tab.goto(home + path));
    assert.deepEqual(faults, []);
  } finally {
    await browser.close();
  }
}

/** @type {(tab: any, name: string) => Promise<void>} */
async function screenshot(tab, name) {
  if (shots) await tab.screenshot({ path: join(shots, `${name}-${tab.viewportSize().width}.png`), animations: 'disabled' });
}

await scenario('a broken link, a broken anchor or an unlinked page fails the build', () => {
  const directory = mkdtempSync(join(tmpdir(), 'hanse-html-'));
  try {
    mkdirSync(join(directory, 'docs'));
    writeFileSync(join(directory, 'docs', 'a.md'), '# A\n\n## `[rpc]` and config.ini\n');
    for (const [link, status] of [['a.md#rpc-and-configini', 0], ['a.md#absent', 1], ['a.md) [b](b.md', 1], ['README.md', 1]]) {
      writeFileSync(join(directory, 'docs/README.md'), `# Manual\n\n[a](${link})\n`);
      assert.equal(spawnSync(generator, [directory]).status, status, String(link));
    }
  } finally {
    rmSync(directory, { recursive: true });
  }
});

await scenario('every link leads somewhere', () => {
  execFileSync(generator, { stdio: 'inherit' });
  const files = new Map(filesIn(html).map(file => [file, file.endsWith('.html') ? readFileSync(file, 'utf8') : '']));
  const targets = new Set();
  for (const [file, text] of files)
    for (const [, link] of text.matchAll(/<(?:a|img|link|script) [^>]*\b(?:href|src)="([^"]*)"/g))
      targets.add(new URL(link, pathToFileURL(file)).href);
  assert(targets.size > pages.length);
  const broken = [...targets].map(target => new URL(target)).filter(url => url.protocol === 'file:').filter(url => {
    const text = files.get(fileURLToPath(url));
    return text === undefined || (url.hash && !text.includes(`id="${decodeURIComponent(url.hash.slice(1))}"`));
  });
  assert.deepEqual(broken.map(String), []);
});

await scenario('every page is in the navigation', () => {
  const unlisted = pages.filter(({ path }) => !readFileSync(join(html, path), 'utf8').includes('md-nav__link--active'));
  assert.deepEqual(unlisted.map(page => page.path), []);
});

for (const viewport of [kDesktop, kPhone]) {
  await scenario(`search finds a page at ${viewport.width} px`, () => withTab(viewport, async (tab, open) => {
    await open('index.html');
    await screenshot(tab, 'contents');
    await tab.locator('.md-search__button:visible, .md-header__button[for=__search]:visible').first().click();
    await tab.getByRole('combobox').fill('wrong PIN');
    const result = tab.locator('a[href*="hardware-keys.html#correct-a-wrong-pin"]');
    await result.waitFor();
    await screenshot(tab, 'search');
    await result.click();
    await tab.locator('#correct-a-wrong-pin').waitFor();
  }));

  await scenario(`every diagram is drawn at ${viewport.width} px`, () => withTab(viewport, async (tab, open) => {
    const illustrated = pages.filter(page => page.markdown.includes('```mermaid'));
    assert(illustrated.length > 0);
    for (const { markdown, path } of illustrated) {
      await open(path);
      for (let i = 0; i < markdown.split('```mermaid').length - 1; i++) {
        await tab.locator('div.mermaid svg:not([aria-roledescription=error])').nth(i).scrollIntoViewIfNeeded();
        await screenshot(tab, `diagram-${path.replace(/\W/g, '-')}-${i}`);
      }
    }
  }));
}

await scenario('no page is wider than a phone', () => withTab(kPhone, async (tab, open) => {
  const wide = [];
  for (const { path } of pages) {
    await open(path);
    if (await tab.evaluate('document.documentElement.scrollWidth > innerWidth')) wide.push(path);
  }
  assert.deepEqual(wide, []);
}));
