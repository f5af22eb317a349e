// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A governed chain of four: a setting is proposed and voted on, and the console finds by itself what goes wrong.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, rmSync, statfsSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { ethers, rpc, until } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, search, see, shownFor, type, withBrowser } from './browser.mjs';
import { api, compile, deploy, scratch, shell, walletAt, withChain } from './nodes.mjs';
import { skip } from '../e2e/harness/runner.mjs';

const keyOf = (chain, i) => join(chain.node(i), 'groups/group0/governor.pem');
const alertOf = (page, kind) => page.locator(`[data-alert=${kind}]`).first();

async function signAs(page, chain, i) {
  await go(page, 'group0/keys');
  await page.getByLabel('Key file (PEM or keystore)').setInputFiles(keyOf(chain, i));
  await page.locator('tbody tr').nth(i).waitFor();
  await go(page, 'group0/governance');
}

// The page knows a key's file by its name, so the command runs where that file is.
const runAs = (chain, i, line) => shell(`cd ${join(keyOf(chain, i), '..')}; ${line}`);

async function vote(page, chain) {
  const proposal = id => page.locator(`[data-proposal="${id}"]`);
  await signAs(page, chain, 0);
  await choose(page, 'Key', 'tx_count_limit');
  await type(page, 'Value', '2000');
  await press(page, 'Propose and approve');
  await see(proposal(1), 'tx_count_limit: 1000 → 2000');
  await choose(page, 'Key', 'empty_blocks');
  await type(page, 'Value', '1');
  await runAs(chain, 0, await shownFor(page.locator('section', { hasText: 'New proposal' })));
  await see(proposal(2), 'empty_blocks: 0 → 1');

  await signAs(page, chain, 1);
  await see(proposal(1), 'will need more votes');
  await runAs(chain, 1, await shownFor(proposal(1)));
  await see(proposal(1), 'has already voted or is not eligible');
  await signAs(page, chain, 2);
  await see(proposal(1), 'will pass this proposal');
  await look(page, 'governance');
  await press(proposal(1), 'Approve');
  await see(proposal(1), 'passed');
  await until('node3 has the setting', 30_000, async () => (await rpc(chain.native(3), 'getSystemConfigByKey', 'group0', '', 'tx_count_limit')).value === '2000');

  await choose(page, 'Proposal type', 'remove-node');
  await type(page, 'Node ID', 'node3');
  await press(page, 'Propose and approve');
  await see(proposal(3), '3 of 3 voting weight online, quorum is 3');
  await press(proposal(3), 'Withdraw');
  await see(proposal(3), 'withdrawn');
}

async function freeze(page, chain) {
  const wallet = walletAt(chain.web3(0)), { Counter } = compile('contract Counter { uint public n; function add() external { ++n; } }');
  const counter = await deploy(wallet, Counter);
  await api(chain.console(0), 'save-contract', { address: counter.at, abi: Counter.abi, label: 'Counter' });
  await go(page, 'group0/keys');
  await type(page, 'Private key (64 hex digits)', wallet.privateKey);
  await press(page, 'Import key');
  await search(page, 'counter');
  await press(page, 'Permissions');
  await press(page, 'Set policy');
  await see(page.locator('[data-rule]'), 'Allowlisted accounts only');
  await assert.rejects(counter.add());
  await type(page, 'Account', wallet.address);
  await press(page, 'Allow');
  await page.locator('dd', { hasText: wallet.address.slice(0, 8).toLowerCase() }).nth(2).waitFor();
  await (await counter.add()).wait();
  await press(page, 'Freeze');
  await see(page.locator('[data-state]'), 'frozen');
  await assert.rejects(counter.add());
  await look(page, 'permissions');
}

// A webhook and a mail server, which keep what they get.
async function withReceivers(body) {
  const told = { hooks: [], mails: [] };
  const web = createHttpServer(async (request, response) => {
    told.hooks.push(JSON.parse(Buffer.concat(await request.toArray())));
    response.end(request.url === '/refusing' ? '{"errcode":93000,"errmsg":"invalid webhook url"}' : '');
  });
  const mail = createServer(socket => {
    let text;
    socket.setEncoding('latin1').on('error', () => {}).write('220 test\r\n');
    socket.on('data', got => {
      if (text === undefined) return socket.write(got.startsWith('DATA') ? (text = '', '354 go on\r\n') : got.startsWith('QUIT') ? '221 bye\r\n' : '250 ok\r\n');
      if (!(text += got).endsWith('\r\n.\r\n')) return undefined;
      told.mails.push(text);
      text = undefined;
      return socket.write('250 ok\r\n');
    });
  });
  await Promise.all([web, mail].map(server => once(server.listen(0, '127.0.0.1'), 'listening')));
  await body({ ...told, hook: `http://127.0.0.1:${web.address().port}`, smtp: `smtp://127.0.0.1:${mail.address().port}` }).finally(() => [web, mail].forEach(server => server.close()));
}

async function addReceivers(page, chain, told) {
  await go(page, 'group0/alerts');
  await see(page, 'No active alerts');
  await type(page, 'Receiver name', 'night');
  await type(page, 'Address', `${told.hook}/secret`);
  await press(page, 'Save receiver');
  await press(page, 'Test: night');
  await press(page.getByRole('dialog'), 'Test');
  await see(page, 'Test alert sent.');
  await press(page, 'Close');
  assert.equal(told.hooks[0].alerts[0].kind, 'test');
  const hanse = line => shell(`hanse console ${chain.node(0)} ${line}`);
  assert(!(await hanse('receivers') + await hanse('audit')).includes('/secret'));
  await hanse(`save-receiver name=mail kind=MAIL url=${told.smtp} mail_from=node@example.org mail_to=a@example.org,b@example.org`);
  await hanse(`save-receiver name=chat kind=wecom level=error url=${told.hook}/refusing`);
  await assert.rejects(hanse('test-receiver name=chat'), /invalid webhook url/);
  await hanse('remove-receiver name=chat');
  await assert.rejects(hanse('save-receiver name=file kind=webhook url=file:///etc/hostname'), /must start with https/);

  for (const [label, text] of [['Rule name', '少 peers'], ['Metric', 'hanse_peer'], ['Threshold', '3'], ['Duration (seconds)', '0']]) await type(page, label, text);
  await choose(page, 'Condition', 'below');
  await press(page, 'Save rule');
  await see(page, '/metrics has no series hanse_peer');
  await type(page, 'Metric', 'hanse_peers{group="group0"}');
  await shell(await shownFor(page.getByRole('form', { name: 'Save rule' })));
}

async function stopNodes(page, chain, told) {
  await go(page, 'group0/');
  chain.run('chain', 'stop', chain.node(3));
  await see(alertOf(page, 'member_away'), 'node3 is not connected');
  await see(alertOf(page, 'rule'), '少 peers');
  await see(page, '3 of 4 sealers are connected');
  await look(page, 'overview');
  await go(page, 'group0/nodes');
  await see(page.locator('[data-member=node3]'), 'not connected');
  await see(page.locator('[data-member=node1]'), 'No quorum');
  await look(page, 'nodes');
  await until('mail and webhook tell of it', 60_000, () => told.mails.join().includes('node3 is not connected') && told.mails.join().includes('=E5=B0=91 peers')
    && told.hooks.some(one => one.alerts?.some(alert => alert.kind === 'member_away')));

  await go(page, 'group0/alerts');
  chain.run('chain', 'stop', chain.node(2));
  await see(alertOf(page, 'no_quorum'), 'Quorum lost');
  await see(alertOf(page, 'no_quorum'), 'docs/operate/runbooks/consensus.md#no-quorum');
  await look(page, 'alerts');
  chain.start();
  await see(page, 'No active alerts');
  await until('the webhook hears that it is over', 60_000, () => told.hooks.some(one => one.alerts?.some(alert => alert.kind === 'no_quorum' && alert.is_over)));
}

// Node 3 has a small disk. Once that is full it stays connected and falls behind.
async function fillDisk(page, newTab, chain) {
  const own = await newTab(), filler = join(chain.node(3), 'filler');
  await own.goto(`${chain.console(3)}/#/group0/alerts`);
  await until('the disk is full', 60_000, () => {  // fallocate fails if the node writes at the same time.
    rmSync(filler, { force: true });
    const { bavail, bsize } = statfsSync(chain.node(3));
    return execFileSync('fallocate', ['-l', String(bavail * bsize), filler]);
  });
  const wallet = walletAt(chain.web3(0));
  await until('node3 is found behind', 120_000, async () => {
    await (await wallet.sendTransaction({ to: ethers.ZeroAddress, gasLimit: 21_000 })).wait();
    await page.waitForTimeout(500);
    return await alertOf(page, 'member_behind').count() > 0;
  });
  await see(alertOf(page, 'member_behind'), 'node3 is at block');
  await own.locator('[data-alert^=disk_]').first().waitFor();
  await own.close();
  rmSync(filler);
  await see(page, 'No active alerts');
}

async function withSmallDisk(chain, body) {
  const folder = chain.node(3), kept = join(scratch, 'node3');
  cpSync(folder, kept, { recursive: true });
  mkdirSync(folder, { recursive: true });
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=700m,mode=700', 'tmpfs', folder], { stdio: 'ignore' });
  } catch {
    skip('a full disk, and a member that is behind', 'mounting a small disk needs root');
    return body(false);
  }
  cpSync(kept, folder, { recursive: true });
  return body(true).finally(() => {
    chain.stop();
    execFileSync('umount', ['-l', folder]);
  });
}

export const run = () => withChain({ funded: false, args: ['--fisco-permissions', '--console', 'admin'] }, chain => withSmallDisk(chain, hasSmallDisk => withBrowser(async newTab => {
  chain.start();
  const page = await newTab();
  await page.goto(chain.console(0));
  await vote(page, chain);
  await freeze(page, chain);
  await withReceivers(async told => {
    await addReceivers(page, chain, told);
    await stopNodes(page, chain, told);
    if (hasSmallDisk) await fillDisk(page, newTab, chain);
    chain.run('certificate', 'renew', chain.node(0), '--days', '5');
    await see(alertOf(page, 'certificate'), /expires in \d days?/);
  });
  await search(page, '1');
  await see(page.locator('[data-signers]'), /weight [34] \/ 4/);
  await look(page, 'block');
  for (const [name, text] of [['blocks', '#1'], ['settings', '2000'], ['groups', 'running'], ['network', 'node2 · group0'], ['metrics', 'peak'], ['logs', 'connected to'], ['users', 'Local users'], ['audit', 'Save an alert rule']]) {
    await go(page, `group0/${name}`);
    await see(page.locator('main .panel').locator('visible=true'), name === 'settings' ? /^2000$/ : text);
    await look(page, name);
  }
})));
