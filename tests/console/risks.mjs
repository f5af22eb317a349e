// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The page asks before a risky change, and forgets a user's keys when another user takes over.
import assert from 'node:assert/strict';
import { rpc, until } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, see, type, withBrowser } from './browser.mjs';
import { api, ask, saved, shell, withChain } from './nodes.mjs';

const PASSWORD = 'rye and salt', PASSWORD_LABEL = 'Password (at least 10 characters)';
const riskDialog = page => page.getByRole('dialog', { name: 'Accept the risk?' });
const signers = page => page.getByLabel('Signing account');

async function answer(page, reason, button) {
  await see(riskDialog(page), reason);
  await press(riskDialog(page), button);
  await page.getByText(reason).waitFor({ state: 'detached' });
}

async function logIn(page, name) {
  await type(page.getByRole('dialog'), 'Username', name);
  await type(page.getByRole('dialog'), 'Password', PASSWORD);
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await see(page.locator('header'), `${name} · `);
}

async function importKey(page, file) {
  await go(page, 'group0/keys');
  await page.getByLabel('Key file').setInputFiles(file);
  await press(page, 'Import key');
  await signers(page).waitFor();
}

async function usersAreNotOverwritten(page, hanse) {
  const roles = async () => JSON.parse(await hanse('users -o json')).map(one => `${one.name} ${one.role}`).join();
  await go(page, 'group0/users');
  await see(page.getByRole('group', { name: 'Users', exact: true }), 'south');
  await type(page, 'Name', 'SOUTH');
  await type(page, PASSWORD_LABEL, PASSWORD);
  await press(page, 'Save user');
  await riskDialog(page).waitFor();
  await look(page, 'risk');
  await answer(page, /'south' already exists, and this would change it: a new password$/, 'Proceed anyway');
  await see(page, 'Done.');
  const { items } = JSON.parse(await hanse('audit-search text=password kind=change -o json'));
  assert.deepEqual([items[0].caller, items[0].outcome, items[0].detail.split(';')[0]], ['ada', 'ok', 'changed: a new password']);

  await press(page, 'Remove: ada');
  await press(page.getByRole('dialog'), 'Remove');
  await answer(page, 'last local administrator', 'Cancel');
  await press(page, 'Close');
  await assert.rejects(hanse('save-user name=ADA role=viewer --accept overwrite'), /To accept this risk: .* --accept lockout/);
  await assert.rejects(hanse('save-user name=north password=@secret'), /To accept this risk: .* --accept overwrite/);
  await hanse('save-user name=north password=@secret --accept overwrite');
  assert.equal(await roles(), 'ada admin,north developer,south developer');
}

async function recordsAreNotOverwritten(url, admin) {
  const records = {
    'save-rule': [{ metric: 'hanse_peers', comparison: 'above', threshold: 9, for_s: 7 }, { threshold: 8 }],
    'save-receiver': [{ kind: 'mail', url: url.replace('http', 'smtp'), level: 'error', mail_from: 'a@example.org', mail_to: 'b@example.org', login: 'a:b' }, { mail_to: 'c@example.org' }],
    'save-exporter': [{ url }, { url: `${url}/status` }],
    'save-source': [{ text: 'one' }, { text: 'two' }],
  };
  for (const [method, [first, change]] of Object.entries(records)) {
    await until(`${method} creates a record`, 30_000, () => api(url, method, { name: 'kept', ...first }, admin));
    const { status, answer: { error } } = await ask(url, method, { name: 'kept', ...change }, admin);
    assert.deepEqual([status, error.risks], [409, ['overwrite']], method);
    await api(url, method, { name: 'kept', ...change, accept: 'overwrite' }, admin);
  }
  assert.deepEqual(await api(url, 'rules', {}, admin), [{ name: 'kept', ...records['save-rule'][0], threshold: 8 }]);
  assert.equal((await api(url, 'receivers', {}, admin))[0].level, 'error');
  const moved = await ask(url, 'save-receiver', { name: 'kept', url: url.replace('http', 'smtps'), accept: 'overwrite' }, admin);
  assert.match(moved.answer.error.text, /login: give it again/);
  await api(url, 'remove-receiver', { name: 'kept' }, admin);
}

async function keysGoWithTheirUser(page, hanse, keyFile) {
  await press(page, 'Log out');
  await logIn(page, 'south');
  await importKey(page, keyFile);
  await hanse('save-user name=south password=@secret --accept overwrite'); // This ends the session.
  await logIn(page, 'south');
  assert.equal(await signers(page).count(), 1, 'the same user continues');

  await go(page, 'group0/contracts');
  await type(page, 'Address', `0x${'34'.repeat(20)}`);
  await type(page, 'Label', 'by south');
  await page.route('**/set-label', route => hanse('remove-user name=south').then(() => route.continue()), { times: 1 });
  await press(page, 'Save label');
  await logIn(page, 'north');
  assert.equal(await signers(page).count(), 0);
  assert.equal(await page.getByLabel('Label', { exact: true }).inputValue(), '');
  assert(!(await hanse('labels')).includes('by south'), 'a request of south was sent as north');

  await importKey(page, keyFile);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await Promise.all([other.waitForEvent('load'), press(other, 'Log out')]); // Closing a page that is reloading can hang.
  await signers(page).waitFor({ state: 'detached' });
  await other.close();
  await page.getByText('north · ').waitFor({ state: 'detached' });
  await logIn(page, 'north');
}

async function changesNeedConsent(page, chain, keyOf) {
  await importKey(page, keyOf(2));
  await go(page, 'group0/settings');
  await choose(page, 'Key', 'feature_adjustable_limits');
  await type(page, 'Value', '1');
  await press(page, 'Propose and approve');
  await answer(page, 'can never be disabled', 'Proceed anyway');
  await see(page, 'Confirmed:');

  const sealers = () => rpc(chain.native(0), 'getSealerList', 'group0', '');
  chain.run('chain', 'stop', chain.node(3));
  await until('node3 is gone', 30_000, async () => Number(await rpc(chain.web3(0), 'net_peerCount')) === 2);
  const { id } = chain.json('proposal', 'new', chain.node(0), 'remove-node', (await sealers())[2].nodeID);
  await until('node1 has voted', 30_000, () => chain.json('proposal', 'vote', chain.node(1), String(id)));
  await go(page, 'group0/governance');
  const card = page.locator(`[data-proposal="${id}"]`);
  await see(card, 'Your approval will pass');
  await press(card, 'Approve');
  await answer(page, 'would lose its quorum', 'Cancel');
  await see(card, 'Nothing was changed');
  assert.equal((await sealers()).length, 4);
  await press(card, 'Approve');
  await answer(page, 'would lose its quorum', 'Proceed anyway');
  await until('node2 is removed', 30_000, async () => (await sealers()).length === 3);
}

export async function run() {
  await withChain({ funded: false, args: ['--console', 'none'] }, async chain => {
    const url = chain.console(0), hanse = line => shell(`hanse console ${chain.node(0)} ${line}`);
    const keyOf = i => `${chain.node(i)}/groups/group0/governor.pem`;
    chain.start();
    saved('secret', PASSWORD);
    for (const user of ['ada role=admin', 'south role=developer', 'north role=developer']) await hanse(`save-user name=${user} password=@secret`);
    const { token } = await api(url, 'login', { name: 'ada', password: PASSWORD });
    await recordsAreNotOverwritten(url, { authorization: `Bearer ${token}` });
    await withBrowser(async newTab => {
      const page = await newTab();
      await page.goto(url);
      await logIn(page, 'ada');
      await usersAreNotOverwritten(page, hanse);
      await keysGoWithTheirUser(page, hanse, keyOf(0));
      await changesNeedConsent(page, chain, keyOf);
    });
  });
}
