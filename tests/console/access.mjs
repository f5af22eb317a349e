// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who is let in, and what an open page does when a login ends or the node restarts.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { join } from 'node:path';
import { setKey, until } from '../e2e/harness/chain.mjs';
import { go, look, press, see, type, withBrowser } from './browser.mjs';
import { api, ask, saved, scratch, shell, utf16, withChain } from './nodes.mjs';

const PASSWORD = 'rye 黑麦 and salt', ADDRESS = `0x${'34'.repeat(20)}`;
const bearer = token => ({ authorization: `Bearer ${token}` });

async function get(url, options = {}) {
  const [response] = await once((url.startsWith('https') ? https : http).get(url, { agent: false, ...options }), 'response');
  return { status: response.statusCode, headers: response.headers, text: Buffer.concat(await response.toArray()).toString() };
}

async function isOffByDefault() {
  await withChain({ nodes: 1 }, async chain => {
    chain.start();
    assert.match((await get(chain.console(0))).text, /\[console\] enabled = yes/);
    assert(!readFileSync(join(chain.node(0), 'config.ini'), 'utf8').includes('[console]'), 'earlier releases would refuse it');
    assert(!existsSync(join(chain.node(0), 'console')) && !existsSync(join(chain.node(0), 'groups/group0/index')));
    await assert.rejects(shell(`hanse console ${chain.node(0)} status`), /has no console/);
  });
}

async function rolesHold(url, hanse) {
  const statusWith = async headers => (await get(`${url}/api/v1/status`, { headers })).status;
  assert.equal(await statusWith({}), 200);
  for (const headers of [{ host: 'evil.example' }, { origin: 'http://evil.example' }, { 'sec-fetch-site': 'cross-site' }, { 'x-forwarded-for': '192.0.2.1' }, bearer('guessed')])
    assert.equal(await statusWith(headers), 401, JSON.stringify(headers));
  for (const [path, statusForUnlistedHost] of Object.entries({ metrics: 403, problems: 403, healthz: 200, readyz: 200 })) {
    assert.equal((await get(`${url}/${path}`)).status, 200, path);
    assert.equal((await get(`${url}/${path}`, { headers: { host: 'monitor.example' } })).status, statusForUnlistedHost, path);
  }
  assert.match((await get(url)).headers['content-security-policy'], /^default-src 'none'; script-src 'self' 'wasm-unsafe-eval';/);
  assert.equal((await get(url, { path: '/solc/../../node.key' })).status, 404);
  assert.equal((await get(`${url}/api/v1/login?name=a&password=b`)).status, 405);

  await hanse(`save-user name=dora role=developer password=@${saved('secret', utf16(`${PASSWORD}\n`))}`);
  const dora = bearer((await api(url, 'login', { name: ' DORA ', password: PASSWORD })).token);
  const { paths } = await api(url, 'openapi.json'), roles = ['none', 'viewer', 'developer', 'admin'];
  assert(paths['/api/v1/web3/eth_call'].post.requestBody && !paths['/api/v1/web3/eth_sendRawTransaction']);
  for (const [path, { post }] of Object.entries(paths).filter(([name]) => !/logout|site/.test(name)))
    for (const [role, headers] of [['none', bearer('over')], ['viewer', {}], ['developer', dora]]) {
      const { status } = await ask(url, path.slice('/api/v1/'.length), {}, headers);
      assert.equal([401, 403].includes(status), roles.indexOf(role) < roles.indexOf(post['x-role']), `${path} as ${role}: ${status}`);
    }
  assert.equal((await ask(url, 'web3/eth_sendRawTransaction', { params: ['0x00'] })).status, 400);
  assert.match((await ask(url, 'blocks', { cuont: 1 })).answer.error.text, /unknown argument cuont; valid arguments: group, before, count/);
  const deep = await fetch(`${url}/api/v1/web3/eth_call`, { method: 'POST', body: `{"params":${'['.repeat(500_000)}${']'.repeat(500_000)}}` });
  assert.match((await deep.json()).error.text, /64 levels/);
  assert.equal((await ask(url, 'login', { name: 'dora', password: PASSWORD }, { origin: 'http://evil.example' })).status, 403);
  assert(JSON.parse(await hanse('audit count=1000 -o json')).items.some(one => one.name === 'dora' && one.method === 'remove-user' && one.error.includes('requires the admin role')));
  await api(url, 'logout', {}, dora);
  assert.equal(await statusWith(dora), 401);
}

async function logIn(page) {
  await type(page, 'Username', 'dora');
  await type(page, 'Password', PASSWORD);
  await page.keyboard.press('Enter');
}

async function formOutlasts(page, chain, hanse) {
  await page.goto(`${chain.console(0)}/#/group0/contracts`);
  await press(page, 'Log in');
  await look(page, 'login');
  await logIn(page);
  await type(page, 'Address', ADDRESS);
  await type(page, 'Label', 'typed before');

  chain.stop();
  await see(page, 'The node is not responding. Data may be out of date');
  chain.start();
  await page.getByText('Data may be out of date').waitFor({ state: 'detached' });
  assert.equal(await page.getByRole('dialog').count(), 0, 'the login outlasts the restart');

  // The click is under way as the login ends.
  await page.route('**/set-label', async route => {
    await hanse('save-user name=dora role=developer password=@secret --accept overwrite');
    await route.continue();
  }, { times: 1 });
  await press(page, 'Save label');
  await see(page, 'Your session has expired');
  await logIn(page);
  await see(page.getByRole('table'), 'typed before');
  const [last] = JSON.parse(await hanse('audit -o json')).items;
  assert.deepEqual([last.name, last.method, JSON.parse(last.arguments).label], ['dora', 'set-label', 'typed before']);
}

async function followsOwnAccount(page, hanse) {
  await hanse('save-user name=dora role=admin --accept overwrite');
  await see(page, 'Local users');
  await type(page, 'Current password', PASSWORD);
  await type(page, 'New password', 'another long password');
  await press(page, 'Update password');
  await see(page, 'Done.');
  await go(page, 'group0/network');
  await see(page, 'No peers connected');
  await go(page, 'group0/audit');
  await type(page, 'Contains', 'Change own password');
  await page.keyboard.press('Enter');
  await page.getByRole('row', { name: 'Create or change a user' }).first().waitFor({ state: 'detached' });
  await see(page.getByRole('table'), 'Change own password');
}

async function guessingIsSlow(url, hanse) {
  const tries = await Promise.all(Array.from({ length: 30 }, (_, i) => ask(url, 'login', { name: `guess${i}`, password: 'password' })));
  assert(tries.every(one => [403, 429].includes(one.status)) && tries.filter(one => one.status === 403).length < 12);
  assert(!(await hanse('audit count=1000')).includes('and salt'));
}

async function outlivesDamage(chain, hanse) {
  await hanse('save-rule name=busy metric=hanse_peers comparison=above threshold=1');
  chain.stop();
  const file = join(chain.node(0), 'console/console.db');
  writeFileSync(file, readFileSync(file, 'latin1').replaceAll('comparison TEXT', 'bomparison TEXT'), 'latin1');
  chain.start();
  await until('an alert names the database', 30_000, async () => (await hanse('alerts')).includes('cannot load alert rules'));
}

async function servesTls(chain) {
  await shell('openssl req -x509 -newkey rsa:2048 -nodes -keyout web.key -out web.crt -subj /CN=localhost -addext subjectAltName=IP:127.0.0.1 -days 2 2>&1');
  chain.stop();
  chain.edit(0, text => setKey('anonymous', `none\ncertificate = ${scratch}/web.crt\nkey = ${scratch}/web.key`)(text));
  writeFileSync(join(chain.node(0), 'console/console.db'), 'no database');
  chain.start();
  const url = chain.console(0).replace('http', 'https'), ca = readFileSync(join(scratch, 'web.crt'));
  assert.equal((await get(`${url}/api/v1/status`, { ca })).status, 401);
  const token = readFileSync(join(chain.node(0), 'console/token'), 'utf8').trim();
  for (const maxVersion of ['TLSv1.2', 'TLSv1.3']) assert.equal((await get(`${url}/api/v1/status`, { ca, maxVersion, headers: bearer(token) })).status, 200);
  assert.equal((await get(`${chain.console(0)}/readyz`)).status, 200);
  await until('an alert names the database', 30_000, async () => (await api(chain.console(0), 'alerts', {}, bearer(token))).raised[0].text.includes('console.db: file is not a database'));
}

export async function run() {
  await isOffByDefault();
  await withChain({ nodes: 1, args: ['--console', 'viewer'] }, async chain => {
    const hanse = line => shell(`hanse console ${chain.node(0)} ${line}`);
    chain.start();
    await rolesHold(chain.console(0), hanse);
    await withBrowser(async newTab => {
      const page = await newTab();
      await formOutlasts(page, chain, hanse);
      await go(page, 'group0/users');
      await see(page, 'requires the administrator role');
      await followsOwnAccount(page, hanse);
    });
    await guessingIsSlow(chain.console(0), hanse);
    await outlivesDamage(chain, hanse);
    await servesTls(chain);
  });
}
