// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Each way to sign: a key in the tab, a wallet, and the signing service, also in a group of SM2. The node sees no secret.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, freePorts, until } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, search, see, shownFor, type, withBrowser } from './browser.mjs';
import { api, saved, scratch, shell, utf16, walletAt, withChain, withProgram } from './nodes.mjs';

const RECEIVER = `0x${'12'.repeat(20)}`;
const PAYMENT_GAS = 21_000 + 2_400 + 1_900;   // a transfer, and the access list entry of its payment ID
const GAS_PRICE = 7, SPEND_MAX = 100 + 1.5 * PAYMENT_GAS * GAS_PRICE;   // the signer counts the highest possible fee

async function pay(page, to, wei, group = 'group0') {
  await go(page, `${group}/address/${to}`);
  await press(page, 'Send coins here');
  await type(page, 'Value (wei)', wei);
  await page.keyboard.press('Enter');
}

async function expectPaid(page, url, from, group = 'group0') {
  await see(page, 'Confirmed:');
  const hash = await page.getByRole('status').getByRole('link').getAttribute('title');
  assert.equal((await api(url, 'transaction', { group, hash })).from, from.toLowerCase());
  await go(page, `${group}/keys`);
  return hash;
}

async function inTab(page, url) {
  await type(page, 'Keystore password (for import and export)', 'rye and salt');
  const keystore = ethers.encryptKeystoreJsonSync(accounts[4], 'rye and salt', { scrypt: { N: 1024 } });
  await page.getByLabel('Key file (PEM or keystore)').setInputFiles(saved('mine.json', utf16(keystore)));
  await see(page.getByRole('table'), 'mine.json');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Export keystore')]);
  assert.equal(ethers.decryptKeystoreJsonSync(readFileSync(await download.path(), 'utf8'), 'rye and salt').privateKey, accounts[4].privateKey);
  for (const ambiguous of ['0,001 ether', '1,500 ether', '0,500', '1.000']) {
    await pay(page, RECEIVER, ambiguous);
    await see(page, 'enter an integer');
  }
  await pay(page, RECEIVER, '1.5 ether');
  await see(page.locator('[data-balance]'), '1.5');
  await shell((await shownFor(page.locator('section').last())).replace(accounts[4].address.toLowerCase(), 'test4'));
  await see(page.locator('[data-balance]'), /^3$/);
  await expectPaid(page, url, accounts[4].address);
}

// A wallet as EIP-1193 has it, which signs outside the page.
async function byWallet(page, chain) {
  const wallet = walletAt(chain.web3(0), 5);
  const answers = { eth_requestAccounts: () => [wallet.address], eth_chainId: () => '0x4ee8', eth_sendTransaction: async ({ gas, ...rest }) => (await wallet.sendTransaction({ ...rest, gasLimit: gas })).hash };
  await page.exposeFunction('askWallet', ({ method, params = [] }) => answers[method](...params));
  await page.evaluate('window.ethereum = { request: askWallet }');
  await press(page, 'Connect wallet');
  await see(page.getByRole('table'), 'browser wallet');
  await pay(page, RECEIVER, '1');
  await expectPaid(page, chain.console(0), wallet.address);
}

async function connect(page, token, address) {
  await type(page, 'Access token', token);
  await press(page, 'Connect');
  await see(page.getByRole('table'), address);
}

async function bySigner(page, url, { standard, sm, token, smToken }) {
  await type(page, 'Access token', 'guessed');
  await press(page, 'Connect');
  await see(page, 'invalid or missing token');
  await connect(page, token, standard);
  await look(page, 'keys');
  await pay(page, RECEIVER, '101');
  await see(page, `payments may spend at most ${SPEND_MAX} wei`);
  await pay(page, accounts[1].address, '1');
  await see(page, `payments may only send to ${RECEIVER}`);
  await pay(page, RECEIVER, '100');
  const hashes = [await expectPaid(page, url, standard)];

  await choose(page, 'Group', 'national');
  await see(page, 'SM2 groups require a signing service');
  await connect(page, smToken, sm);
  await go(page, 'national/settings');
  await type(page, 'Value', '777');
  await press(page, 'Apply');
  await see(page.locator('[data-setting=tx_count_limit]'), '777');
  hashes.push(await expectPaid(page, url, sm, 'national'));
  await go(page, 'group0/');
  await search(page, hashes[1]);
  await see(page.locator('[data-input]'), 'setValueByKey(string,string)');

  const lines = readFileSync(join(scratch, 'signer/signed.log'), 'utf8').trim().split('\n').map(line => JSON.parse(line));
  assert.deepEqual(lines.map(line => line.hash ?? 'refused'), ['refused', 'refused', ...hashes]);
}

async function makeSigner(port) {
  saved('password', utf16('a long password\n'));
  const json = async line => JSON.parse(await shell(`hanse signer ${line} -o json`));
  const standard = (await json('add-key signer --from test6 --password-file password')).address, sm = (await json('add-key signer --sm --password-file password')).address;
  await assert.rejects(shell(`echo other > other; hanse signer add-key signer --password-file other`), /all keys of a signer must use the same password/);
  const { token } = await json(`allow signer payments --as ${standard} --to ${RECEIVER} --value-max ${SPEND_MAX}`);
  await shell(`sed -i 's/^port = .*/port = ${port}/' signer/signer.ini`);
  return { standard, sm, token, allowSm: async () => (await json(`allow signer settings --as ${sm} --unlimited`)).token };
}

export async function run() {
  const port = await freePorts(20500, 1), origin = `http://127.0.0.1:${port}`, signer = await makeSigner(port);
  await withProgram(['signer', 'run', join(scratch, 'signer'), '--password-file', join(scratch, 'password')], async (_, { pid }) => {
    signer.smToken = await signer.allowSm();
    process.kill(pid, 'SIGHUP');
    const asked = { method: 'POST', headers: { authorization: `Bearer ${signer.smToken}` }, body: '{"jsonrpc":"2.0","id":1,"method":"eth_accounts"}' };
    await until('the signer knows a new caller', 30_000, async () => (await fetch(origin, asked)).ok);
    await withChain({ nodes: 1, args: ['--console', 'developer', '--group', 'group0', '--group', 'national:sm'] }, chain => withBrowser(async newTab => {
      chain.edit(0, text => text.replace(/^signers =.*/m, `signers = ${origin}`));
      chain.start();
      await shell(`hanse contract send ${ethers.toBeHex(0x1000, 20)} 'setValueByKey(string,string)' tx_gas_price ${ethers.toQuantity(GAS_PRICE)} --from test0 --rpc ${chain.web3(0)}`);
      const page = await newTab(), url = chain.console(0), toNode = [];
      page.on('request', request => request.url().startsWith(url) && toNode.push(JSON.stringify([request.url(), request.headers(), request.postData()])));
      await page.goto(`${url}/#/group0/keys`);
      await inTab(page, url);
      await byWallet(page, chain);
      await bySigner(page, url, signer);
      toNode.push(await page.evaluate('JSON.stringify([localStorage, sessionStorage])'));
      for (const secret of [accounts[4].privateKey.slice(2), signer.token, signer.smToken, 'rye and salt']) assert(!toNode.join().includes(secret));
    }, [origin]));
  });
}
