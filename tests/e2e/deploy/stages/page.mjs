// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chromium takes four bare hosts from the file of `init` to their first receipt on the page of `hanse deploy console`,
// and then changes, inspects and upgrades them.
//   --shots DIR   save a screenshot of every page, in both languages
//   --manual      write docs/images/deploy-topology.png; needs the packages of `./dev setup screenshots`
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { choose, press, see, type } from '../../../console/browser.mjs';
import { hanse, root } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { withHosts } from '../hosts.mjs';
import { commitTransfer } from '../load.mjs';
import { Operator, nodesOf } from '../operator.mjs';
import { addSection, expectLinks, expectOutcome, field, fill, inspect, open, save, section, showPlan, withConsole, withPage } from '../page.mjs';
import { currentRelease, digestOf, nextRelease, releaseId } from '../releases.mjs';

const kMarkup = '<img src=x onerror=alert(1)>';
// A node waits to start while this file exists, which keeps a run in progress.
const kDropIn = '/run/systemd/system/hanse@.service.d/hold.conf';
const kHoldStarts = `mkdir -p $(dirname ${kDropIn})
  printf '%s\\n' '[Service]' "ExecStartPre=+/bin/sh -c 'while test -e ${kDropIn}; do sleep 0.1; done'" >${kDropIn}
  systemctl daemon-reload`;

function initialise(parent = mkdtempSync(join(tmpdir(), 'page-'))) {
  const directory = join(parent, 'bank-a');
  execFileSync(hanse, ['deploy', 'init', directory]);
  rmSync(join(directory, 'access.ini')); // The test calls the nodes without a credential.
  return { directory, file: join(directory, 'deploy.ini') };
}

async function checkAccess(link) {
  const { origin, port, hash } = new URL(link);
  const send = async (path, token, headers = {}, body = '{}') => {
    const [response] = await once(request(`${origin}/api/deploy/${path}`, { method: 'POST', headers: { authorization: `Bearer ${token}`, ...headers } }).end(body), 'response');
    return { status: response.statusCode, text: (await response.toArray()).join('') };
  };
  const token = hash.split('=')[1];
  assert.match(execFileSync('ss', ['-Hltn', `sport = :${port}`], { encoding: 'utf8' }), /^LISTEN +\d+ +\d+ +127\.0\.0\.1:\d+ +\S+ *\n$/);
  assert.match((await fetch(origin)).headers.get('content-security-policy'), /default-src 'none'.*frame-ancestors 'none'/);
  assert.equal((await send('preview', token)).status, 401);
  const session = JSON.parse((await send('login', token)).text).token;
  assert.equal((await send('login', token)).status, 401);
  assert.equal((await send('preview', session)).status, 200);
  for (const method of ['preview', 'save', 'status', 'check', 'plan', 'apply', 'run', 'logs']) {
    assert.equal((await send(method, '')).status, 401, method);
    assert.equal((await send(method, session, { origin: 'http://site.example' })).status, 403, method);
    assert.equal((await send(method, session, { host: `site.example:${port}` })).status, 403, method);
  }
  for (const body of ['', '[]', '{"edits":[1]}', '{"text":1}']) assert.equal((await send('preview', session, {}, body)).status, 400, body);
}

async function editSafely() {
  const { directory, file } = initialise();
  const read = () => readFileSync(file, 'latin1');
  // The last comment is in GBK.
  const original = `${read().replaceAll('\n', '\r\n')}# \xb1\xb1\xbe\xa9\r\n`;
  writeFileSync(file, original, 'latin1');
  await withPage(directory, async (page, link, newTab) => {
    await see(section(page, 'deployment'), 'release is missing');
    await inspect(page, 'file-incomplete');
    await fill(page, 'deployment', { release: 'a.tar.gz' });
    await save(page);
    const complete = original.replace('release = \r', 'release = a.tar.gz\r');
    assert.equal(read(), complete);

    await fill(page, 'node node1', { weight: kMarkup });
    await press(page, 'Save');
    await see(section(page, 'node node1'), `${kMarkup} must be a number`);
    await page.reload();
    assert.equal(await field(page, 'node node1', 'weight').inputValue(), kMarkup);
    assert.equal(read(), complete);
    await press(page, 'Text');
    assert.equal(Number(await page.locator('.numbers [data-problem]').innerText()), complete.split('\n').indexOf('host = host1\r') + 2);
    await inspect(page, 'file-text');
    await press(page, 'Discard');
    await press(page, 'Form');

    await fill(page, 'node node1', { weight: '2' });
    appendFileSync(file, '# by a colleague\r\n');
    await page.getByRole('button', { name: 'Save', exact: true }).dispatchEvent('click');
    await see(page, 'The file has changed on disk');
    await inspect(page, 'file-conflict');
    await press(page, 'Keep my changes');
    await save(page);
    const merged = `${complete.replace('host = host1\r\n', '$&weight = 2\r\n')}# by a colleague\r\n`;
    assert.equal(read(), merged);

    await press(page, 'Text');
    const editor = page.getByLabel('deploy.ini', { exact: true });
    await editor.fill((await editor.inputValue()).replace('weight = 2', 'weight = 3'));
    await press(page, 'Form');
    await press(section(page, 'node node2'), 'Delete');
    await save(page);
    assert.equal(read(), merged.replace('weight = 2', 'weight = 3').replace('\r\n[node node2]\r\nhost = host2\r\n', ''));

    const second = await page.context().newPage();
    await second.goto(page.url());
    await fill(second, 'node node0', { weight: '4' });
    await fill(page, 'node node1', { weight: '5' });
    await save(second);
    await page.reload();
    assert.equal(await field(page, 'node node1', 'weight').inputValue(), '5', 'each tab keeps its own draft');
    await fill(page, 'host host0', { ssh: 'admin@127.0.0.2' });
    await fill(page, 'host host1', { ssh: 'admin@127.0.0.2' });
    await see(page, 'address or ssh destination');

    const stranger = await newTab();
    await stranger.goto(link);
    await see(stranger, 'this link has already been used');
  });
}

async function deployFromForm(page, hosts, file) {
  await fill(page, 'deployment', { release: currentRelease(), release_sha256: digestOf(currentRelease()), ssh_config: hosts.sshConfig });
  await fill(page, 'chain', { fund_test_accounts: 'yes' });
  for (const [i, host] of hosts.all.entries()) await fill(page, `host host${i}`, { ssh: `admin@${host.address}` });
  await save(page);
  await inspect(page, 'file');

  await open(page, 'Check');
  await press(page, 'Check the hosts');
  await see(page.locator('[data-check]'), 'Debian');
  await inspect(page, 'check');

  await showPlan(page);
  appendFileSync(file, '# edited after the review\n');
  await press(page, 'Apply');
  await see(page, 'the file has changed since this plan was made');
  assert.equal(await (await showPlan(page)).locator('[data-action=start]').count(), 4);
  await inspect(page, 'plan-first');
  await press(page, 'Apply');
  await page.locator('[data-run]').waitFor();
  await page.reload();
  await expectOutcome(page, 'done');
  for (const i of hosts.all.keys()) await see(page.locator(`[data-host=host${i}] [data-state=done]`), 'start the node');
  await inspect(page, 'run-done');
  await commitTransfer(await hosts.all[0].url(8545));
  await expectLinks(page, { up: 6, down: 0 });
  await inspect(page, 'topology');
}

async function changeSetting(page, hosts) {
  await open(page, 'Configuration');
  await fill(page, 'settings', { 'limits.pool_count_max': '54321' });
  await save(page);
  const plan = await showPlan(page);
  assert.equal(await plan.locator('[data-action=restart]', { hasText: 'fault tolerance goes from 1 to 0' }).count(), 4);
  await inspect(page, 'plan-restart');
  await hosts.each(host => host.run(kHoldStarts));
  await press(page, 'Apply');
  await page.locator('[data-run] [data-state=started]').waitFor();
  await page.reload();
  await page.locator('[data-run] [data-state=queued]').first().waitFor();
  await inspect(page, 'run');
  await hosts.each(host => host.run(`rm ${kDropIn}; systemctl daemon-reload`));
  await expectOutcome(page, 'done');
  for (const [i, host] of hosts.all.entries()) assert.match(await host.run(`cat /var/lib/hanse/node${i}/config.ini`), /pool_count_max = 54321/);
}

async function searchLogs(page, hosts) {
  await hosts.all[1].run(`echo "$(date -u +%FT%T.000Z) warn test ${kMarkup}" >>/var/lib/hanse/node1/log/node.log`);
  await open(page, 'Logs');
  await press(page, 'Search');
  for (const i of hosts.all.keys()) await see(page.locator('[data-log]'), `host${i}/node${i}`);
  await inspect(page, 'logs');
  await type(page, 'Text', 'ONERROR');
  await choose(page, 'Minimum level', 'warn');
  await press(page, 'Search');
  await see(page.locator('[data-log]'), kMarkup);
  assert.equal(await page.locator('[data-log] tbody tr').count(), 1);
  await type(page, 'Since', 'yesterday-ish');
  await press(page, 'Search');
  await see(page.getByRole('alert'), 'yesterday-ish');
}

async function repairDrift(page, hosts) {
  await hosts.all[3].run('systemctl stop hanse@node3; echo "# by hand" >>/var/lib/hanse/node3/config.ini');
  await expectLinks(page, { up: 3, down: 3 });
  await inspect(page, 'topology-down');
  await open(page, 'Drift');
  await see(page, 'node3: config.ini was edited by hand');
  await inspect(page, 'drift');
  await showPlan(page);
  // The plan is stale once a host has changed, even though the file has not.
  await hosts.all[3].run('systemctl start hanse@node3');
  await press(page, 'Apply');
  await expectOutcome(page, 'failed');
  await see(page, 'the hosts have changed since plan');
  await showPlan(page);
  await press(page, 'Apply');
  await expectOutcome(page, 'done');
  await open(page, 'Drift');
  await see(page, 'The hosts match the file');
}

async function upgradeAndRollBack(page, hosts) {
  await open(page, 'Configuration');
  await fill(page, 'deployment', { release: nextRelease(), release_sha256: digestOf(nextRelease()) });
  await save(page);
  for (const [goal, button, release] of [['upgrade', 'Upgrade', nextRelease()], ['rollback', 'Roll back', currentRelease()]]) {
    await showPlan(page, goal);
    await inspect(page, `plan-${goal}`);
    await press(page, button);
    await expectOutcome(page, 'done');
    for (const node of await nodesOf(hosts.all)) assert.equal(node.release, releaseId(release));
  }
}

function operateFourHosts(hosts) {
  const { directory, file } = initialise(hosts.directory);
  return withPage(directory, async page => {
    await deployFromForm(page, hosts, file);
    for (const task of [changeSetting, searchLogs, repairDrift, upgradeAndRollBack]) await task(page, hosts);
    await commitTransfer(await hosts.all[3].url(8545));
  });
}

async function captureForManual(page) {
  await page.setViewportSize({ width: 1200, height: 732 });
  await page.mouse.move(0, 0);
  const input = await page.screenshot({ animations: 'disabled', style: '.file { visibility: hidden }' });
  writeFileSync(join(root, 'docs/images/deploy-topology.png'), execFileSync('pngquant', ['--nofs', '-'], { input }));
}

// Bank A uses the page and has a gateway; banks B and C use the commands.
async function showRoutes(hosts) {
  const own = [hosts.all.slice(0, 3), [hosts.all[3]], [hosts.all[4]]];
  const banks = await Promise.all(['bank-a', 'bank-b', 'bank-c'].map((name, i) => Operator.create(hosts, { name, own: own[i] })));
  for (const bank of banks) bank.set('chain', { founders: 'bank-a, bank-b, bank-c' });
  await withPage(banks[0].directory, async page => {
    await open(page, 'Configuration');
    for (const [i, zone] of ['beijing', 'beijing', 'shanghai'].entries()) await fill(page, `host host${i + 1}`, { zone });
    await addSection(page, 'gateway', 'gateway1', { node: 'node1', host: 'host1' });
    await save(page);
    await inspect(page, 'file-services');
    const applyOnPage = async outcome => {
      await showPlan(page);
      await press(page, 'Apply');
      await expectOutcome(page, outcome);
    };
    await applyOnPage('waiting');
    await see(page, 'bank-a.request');
    await inspect(page, 'run-waiting');
    for (const bank of banks.slice(1)) await bank.expect(3, 'apply');
    for (const sender of banks) {
      for (const receiver of banks.filter(other => other !== sender)) sender.send(`${sender.name}.request`, receiver);
    }
    for (const bank of banks.slice(1)) await bank.expect(3, 'apply');
    await applyOnPage('done');
    await expectLinks(page, { up: 10, down: 0 });
    await hosts.all[4].run('systemctl stop hanse@node5');
    await expectLinks(page, { up: 7, down: 3 });
    for (const link of ['gateway1 node1', 'gateway1 bank-b/node4']) assert.equal(await page.locator(`[data-link="${link}"].up`).count(), 1, link);
    await inspect(page, 'topology-consortium');
    if (process.argv.includes('--manual')) await captureForManual(page);
  });
}

export default async function () {
  await scenario('page: only the holder of the link has access', () => withConsole(initialise().directory, checkAccess));
  await scenario('page: editing loses nothing', editSafely);
  await scenario('page: four bare hosts', () => withHosts({}, operateFourHosts));
  await scenario('page: routes to other organisations', () => withHosts({ count: 5 }, showRoutes));
}
