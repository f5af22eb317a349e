// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the confidential template against four nodes and follows its README in Chromium. Then the CLI and the JavaScript
// client read each other's key files, balances and receipts. `--shots DIR` saves the pages.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findLeaks, formsOfAmount } from '../../confidential/leaks.mjs';
import { press, see, type, withBrowser } from '../../console/browser.mjs';
import { withChain } from '../../console/nodes.mjs';
import { accounts, option, rpc } from '../harness/chain.mjs';

const kPassword = 'correct horse battery', kPrice = 739_184_625n, kPayment = 526_409_831n;

async function visit(page, party) {
  await page.getByRole('link', { name: party }).click();
  await page.locator('nav a[aria-current]', { hasText: party }).waitFor();
  await page.locator('#banks strong').first().waitFor();
}

async function step(page, button, error = /^$/) {
  await press(page, button);
  await page.locator('main[aria-busy=false]').waitFor();
  assert.match(await page.locator('#error').textContent(), error, button);
}

async function checkPage(page, name, balances) {
  assert.deepEqual(await page.locator('#banks strong').allTextContents(), balances);
  for (const width of [380, 1180]) {
    await page.setViewportSize({ width, height: 760 });
    assert(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), `${name} is wider than ${width} pixels`);
    if (option('shots', '')) await page.screenshot({ path: join(option('shots', ''), `confidential-${name}-${width}.png`), fullPage: true });
  }
}

async function trade(page, receiptFile) {
  await visit(page, 'North Bank');
  await type(page, 'Bonds', '750');
  await type(page, 'Total price (€)', '10000000.01');
  await step(page, 'Offer', /balance is too small/);
  await type(page, 'Total price (€)', '7391846.25');
  await step(page, 'Offer');
  assert.equal(await page.locator('#pending').textContent(), '');
  await step(page, 'Cancel', /only after its deadline/);

  await visit(page, 'Any other member');
  assert.match(await page.locator('#offers').innerText(), /North Bank\s+South Bank\s+750\s+Encrypted/);
  await checkPage(page, 'member', ['Encrypted', 'Encrypted']);
  await visit(page, 'Supervisor');
  assert.match(await page.locator('main').innerText(), /Balanced.*€20,000,000\.00.*750\s+€7,391,846\.25/s);
  await checkPage(page, 'supervisor', ['€2,608,153.75', '€10,000,000.00']);
  await visit(page, 'South Bank');
  await checkPage(page, 'south', ['Encrypted', '€10,000,000.00']);
  await step(page, 'Settle');
  await see(page, '1,750 bonds');
  await type(page, 'Amount (€)', '1,5');
  await step(page, 'Pay', /without commas/);
  await type(page, 'Amount (€)', '0.25');
  await type(page, 'Reference', '<b>手续费</b>');
  await page.route('**/pay', route => route.fetch().then(() => route.abort()), { times: 1 });
  await step(page, 'Pay', /Failed to fetch/);
  await page.reload();
  await see(page.locator('#pending'), /The transfer to .* was executed/);
  await type(page, 'Amount (€)', '0.25');
  await step(page, 'Pay', /nothing was sent, because the transfer .* was executed/);
  await checkPage(page, 'interrupted', ['Encrypted', '€17,391,846.00']);
  await step(page, 'Acknowledge');
  assert.equal(await page.locator('#pending').textContent(), '');

  await visit(page, 'North Bank');
  assert.match(await page.locator('#payments').innerText(), /€0\.25\s+<b>手续费<\/b>/);
  await checkPage(page, 'north', ['€2,608,154.00', 'Encrypted']);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
  await download.saveAs(receiptFile);
}

// `hanse` created the keys of South Bank and the supervisor, and the service created the others.
async function compareWithCli({ run, attempt }, project, chain, url, token) {
  const genesis = join(chain.dir, 'node3/groups/group0/genesis');
  const hanse = async line => JSON.parse(await run(project, `hanse confidential ${line} --token ${token} -o json`));
  const withKey = (name, line) => hanse(`${line} --key data/keys/${name}.json --password-file password --rpc ${chain.web3(2)}`);
  const view = async party => (await fetch(`${url}/api/${party}/view`)).json();

  const { from: north, to: south, base_units: price } = await hanse(`verify-receipt js.json --genesis ${genesis}`);
  assert.equal(price, String(kPrice));
  await chain.agree();
  assert.equal((await withKey('north', `balance --from ${north}`)).base_units, (await view('north')).banks[0].cents);

  await run(project, 'hanse account convert data/keys/south-account.json south.pem --password-file password --unencrypted');
  const { transaction } = await withKey('south', `transfer ${north} 5264098.31 --from south.pem`);
  await withKey('south', `receipt ${transaction} cli.json --from ${south}`);
  await chain.agree();
  const expected = [260_815_400n + kPayment, 1_739_184_600n - kPayment].map(String);
  assert.deepEqual([(await view('north')).banks[0].cents, (await view('south')).banks[1].cents], expected);
  assert.deepEqual((await view('supervisor')).banks.map(bank => bank.cents), expected);
  assert.deepEqual((await withKey('supervisor', 'audit')).accounts.map(account => account.base_units), expected);
  assert.match(await run(project, `npm run check-receipt cli.json ${genesis} ${token}`), new RegExp(`${south} paid ${kPayment} base units to ${north}`));
  const refused = await attempt(project, `npm run check-receipt cli.json ${genesis} ${north}`);
  assert.equal(refused.status, 1);
  assert.match(refused.output, /another token/);
}

async function checkLedger(chain) {
  const records = [];
  for (let number = Number(await rpc(chain.web3(1), 'eth_blockNumber')); number > 0; number--) {
    const tag = `0x${number.toString(16)}`;
    for (const [method, ...more] of [['eth_getBlockByNumber', true], ['eth_getBlockReceipts'], ['debug_traceBlockByNumber', { tracer: 'callTracer' }]])
      records.push(JSON.stringify(await rpc(chain.web3(1), method, tag, ...more)));
  }
  records.push(...await chain.all(i => readFileSync(join(chain.dir, `node${i}/log/node.log`), 'utf8')));
  assert.deepEqual(findLeaks(records.join(), [kPrice, kPayment].flatMap(formsOfAmount)), []);
  assert.notDeepEqual(findLeaks(records.join(), formsOfAmount(1_000_000_000n)), [], 'the search must find the public deposits');
}

export default async function (workspace) {
  const { generate, run, runDocumented, withServer, write } = workspace;
  const project = await generate('confidential');
  await runDocumented('confidential', 'test', project);
  await withServer(project, 'npm start', /Page: +(\S+)[^]*Genesis: +(.+)[^]*Ctrl-C/, async (url, genesis) => {
    assert.match(readFileSync(genesis, 'utf8'), /confidential_payments/);
    assert.equal((await fetch(`${url}/api/north/view`)).status, 200);
    assert.equal((await fetch(`${url}/api/north/view`, { headers: { Origin: 'null' } })).status, 403);
  });

  write(project, 'password', `${kPassword}\n`);
  mkdirSync(join(project, 'data/keys'), { recursive: true });
  for (const name of ['south', 'supervisor']) await run(project, `hanse confidential new-key data/keys/${name}.json --password-file password`);
  await withChain({ nodes: 4, program: (await run(project, 'command -v hanse')).trim() }, async chain => {
    chain.start();
    const env = { HANSE_WEB3_URL: chain.web3(0), HANSE_PRIVATE_KEY: accounts[0].privateKey, KEY_PASSWORD: kPassword };
    await withServer(project, 'npm run serve', /Page: +(\S+)[^]*Token: +(\S+)[^]*Ctrl-C/, async (url, token) => {
      await withBrowser(async newTab => {
        const page = await newTab();
        await page.goto(url);
        await trade(page, join(project, 'js.json'));
      });
      await compareWithCli(workspace, project, chain, url, token);
    }, env);
    await checkLedger(chain);
  });
}
