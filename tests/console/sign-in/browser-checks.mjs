// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The login dialog and the audit page in Chromium.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { option, until } from '../../e2e/harness/chain.mjs';
import { choose, go, look, press, see, type } from '../browser.mjs';
import { api } from '../nodes.mjs';
import { ROOT, tokens } from './api-checks.mjs';
import { ldapPassword } from './slapd.mjs';

const SSO_BUTTON = 'Log in with Example Bank SSO';

async function byOidc(page, account) {
  await press(page, SSO_BUTTON);
  await type(page, 'Account', account);
  await press(page, 'Continue');
}

async function byPassword(page, accountType, name, password) {
  await choose(page, 'Account type', accountType);
  await type(page, 'Username', name);
  await type(page, 'Password', password);
  await page.keyboard.press('Enter');
}

async function seeUser(page, text) {
  await see(page.locator('header'), text);
  tokens.push(await page.evaluate(() => localStorage.getItem('token')));
}

export async function logInThroughProviders(page, { url }) {
  await page.goto(`${url}/#/group0/users`);
  await page.getByRole('button', { name: SSO_BUTTON }).waitFor();
  await look(page, 'sign-in');
  await press(page.getByRole('dialog'), '中文');
  await see(page, '使用 Example Bank SSO 登录');
  await press(page.getByRole('dialog'), 'English');
  await byPassword(page, 'ldap', 'nora', ldapPassword('nora'));
  await see(page, 'none of your groups has access');
  await byPassword(page, 'ldap', 'dev', ldapPassword('dev'));
  await seeUser(page, 'dev · developer');
  await press(page, 'Log out');

  // The tab has started a login, but receives the response to another one.
  await press(page, SSO_BUTTON);
  await page.getByLabel('Account', { exact: true }).waitFor();
  await page.goto(`${url}/?code=forged&state=${'0'.repeat(64)}`);
  await see(page, 'not started in this browser tab');

  await go(page, 'group0/users');
  await byOidc(page, 'olga');
  await seeUser(page, 'olga · administrator');
  assert.equal(page.url(), `${url}/#/group0/users`);
  await type(page, 'Name', 'carl');
  await type(page, 'Password (at least 10 characters)', 'the password of carl');
  await press(page, 'Save user');
  await see(page.getByRole('group', { name: 'Users', exact: true }), 'carl');
  await see(page.getByRole('group', { name: 'External users' }), 'ldap:ada');
  assert.equal(await page.getByText('Change password').count(), 0);
  if (option('shots', '')) await look(page, 'external-users');
}

async function searchAudit(page, expected) {
  const rows = () => page.locator('[data-entries] tbody tr').allInnerTexts();
  await until(`the entries match ${expected}`, 30_000, async () => {
    await press(page.locator('[data-entries]'), 'Search');
    await page.locator('[data-entries][aria-busy=false]').waitFor();
    assert.match((await rows()).map(row => row.replace(/\s+/g, ' ')).join('\n'), expected);
    return true;
  });
}

export async function readAuditLog(page, { url, owner }) {
  await go(page, 'group0/audit');
  await see(page, /Entries 1–\d+ are intact/);
  await searchAudit(page, /Create or change a user carl/);
  await press(page, 'Show older entries');
  await page.locator('[data-entries] tbody tr').nth(50).waitFor();

  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Export all matches as CSV')]);
  const exported = readFileSync(await download.path(), 'utf8').trim().split('\r\n').slice(1).map(line => Number(line.split('"')[1]));
  assert.deepEqual(exported, exported.map((_, i) => exported.length - i), 'the export has every entry once');

  await type(page, 'Contains', 'nora');
  await choose(page, 'Show', 'denial');
  await searchAudit(page, /^(.* ldap:nora .* Denied .*cn=visitors.*\n?)+$/);
  await type(page, 'Contains', '');
  await choose(page, 'Show', 'change');
  await searchAudit(page, /Operator \(hanse console\) .* Create or change a user root/);
  await searchAudit(page, /Apply the login settings sign-in.ini Succeeded .*admin: LDAP group cn=others,/);
  if (option('shots', '')) await look(page, 'audit');
  await press(page, 'oidc:u-1001 (olga)');
  await searchAudit(page, /^.* oidc:u-1001 \(olga\) .* carl Succeeded created with a new password; role: viewer$/);
  await choose(page, 'Period', 'dates');
  await type(page, 'Last day', '2020-01-01');
  await see(page, 'No matching entries in this period');
  assert((await api(url, 'audit', { count: 1000 }, owner)).items.some(one => one.name === 'oidc:u-1001 (olga)' && one.method === 'save-user'));
}

export async function noticeMissingEntries(page, { folder }) {
  const checkpoint = await page.locator('[data-head]').innerText();
  await type(page, 'Earlier checkpoint', checkpoint);
  await press(page, 'Compare');
  await see(page, 'The log matches your checkpoint');

  const file = join(folder, 'audit', readdirSync(join(folder, 'audit')).find(name => name.endsWith('.jsonl')));
  const saved = readFileSync(file, 'utf8'), lines = saved.split(/(?<=\n)/);
  writeFileSync(file, lines.slice(0, 20).join(''));
  await press(page, 'Compare');
  await see(page, 'The log does not match your checkpoint');
  writeFileSync(file, lines.filter((_, i) => i !== 9).join(''));
  await page.reload();
  await see(page, 'The log has been altered or damaged');
  await see(page, 'Entries 1–9 are intact');
  if (option('shots', '')) await look(page, 'audit-altered');
  writeFileSync(file, saved);
}

export async function acknowledgeTheLoss(page, { url, owner, folder }) {
  const isAlerted = async () => (await api(url, 'alerts', {}, owner)).raised.some(one => one.text.includes('audit log was found incomplete'));
  rmSync(join(folder, 'audit', readdirSync(join(folder, 'audit')).sort().at(-1)));
  await until('the console raises an alert', 30_000, isAlerted);
  await page.reload();
  await type(page, 'What happened', 'INC-4711');
  await press(page, 'Acknowledge the loss');
  await page.getByLabel('What happened').waitFor({ state: 'detached' });
  const { items } = await api(url, 'audit-search', { text: 'audit.acknowledge' }, owner);
  assert.deepEqual(items.map(one => [one.caller, one.detail]), [['oidc:u-1001 (olga)', 'INC-4711']]);
  await until('the alert ends', 30_000, async () => !await isAlerted());
}

export async function workBehindAProxy(page, { url, owner, useProxy, auditReads }) {
  const home = await useProxy(), account = `0x${'12'.repeat(20)}`, outside = [];
  await auditReads();
  page.on('request', request => request.url().startsWith(new URL(home).origin) && !request.url().startsWith(home) && outside.push(request.url()));
  await page.goto(`${home}address/${account}`);
  await byOidc(page, 'olga');
  await see(page.locator('header'), 'olga · administrator');
  assert.equal(page.url(), `${home}#/group0/address/${account}`);
  await until('the log has the read, with the address of the browser', 30_000, async () => {
    const { items } = await api(url, 'audit-search', { kind: 'read', caller: 'oidc:u-1001 (olga)', text: account }, owner);
    return items.length > 0 && items.every(one => one.address === '127.0.0.1');
  });
  await go(page, 'group0/workbench');
  const compiler = page.context().waitForEvent('response', response => response.url().endsWith('/soljson.js'));
  await press(page, 'Compile');
  assert.equal((await compiler).status(), 200);
  assert.deepEqual(outside, []);
  await page.close();
}

export async function logInDuringAnOutage(page, { oidc, slapd, reconfigure }) {
  await Promise.all([oidc.stop(), slapd.stop()]);
  await reconfigure({ oidc: { timeout_seconds: 4 } }); // Any change empties the node's cache of the provider's endpoints.
  await press(page, 'Log out');
  await press(page, SSO_BUTTON);
  await see(page, 'Example Bank SSO is unavailable');
  await byPassword(page, 'ldap', 'ada', ldapPassword('ada'));
  await see(page, 'Example Bank directory is unavailable');
  if (option('shots', '')) await look(page, 'sign-in-outage');
  await byPassword(page, 'local', ROOT.name, ROOT.password);
  await seeUser(page, 'root · administrator');
}
