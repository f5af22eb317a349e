// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The page Confidential wallet, with a counterparty in Node.js. No request, URL or storage contains an amount or the key.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { client } from '../confidential/client.mjs';
import { findLeaks, formsOfAmount, formsOfBytes } from '../confidential/leaks.mjs';
import { ConfidentialFixture } from '../e2e/confidential/fixture.mjs';
import { accounts, ethers, option, root, until } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, see, shownFor, type, withBrowser } from './browser.mjs';
import { ask, compile, deploy, saved, scratch, shell, utf16, walletAt, withDev } from './nodes.mjs';

const kPassword = 'pässword 密码', kPaid = 7_391_846_205n, kHeld = 5_264_098_317n;
const [owner, other] = accounts.map(account => account.address);

const keyFile = (name, privateKey) =>
  saved(name, utf16(ethers.encryptKeystoreJsonSync({ address: ethers.computeAddress(privateKey), privateKey }, kPassword, { scrypt: { N: 2 } })));

function connect(token, signer) {
  const method = signature => new ethers.Contract(token, [`function ${signature}`], signer).getFunction(signature.split('(')[0]);
  return {
    token,
    topicOf: ethers.id,
    request: (name, params) => signer.provider.send(name, params),
    call: (signature, values, blockTag) => method(signature).staticCallResult(...values, { blockTag }),
    send: (signature, values) => confirm(method(signature).send(...values), signer.provider),
  };
}

async function confirm(sending, provider) {
  const { hash } = await sending;
  let receipt;
  await until('the transaction is final', 30_000, async () => receipt = await provider.getTransactionReceipt(hash));
  assert.equal(receipt.status, 1);
  return receipt;
}

/** Deploys a token, gives the first account 90 million public euros, and returns the second account's wallet. */
async function deployToken(web3) {
  await shell(`hanse contract compile ${join(root, 'contracts/src/finance')}/{ConfidentialToken,HolderList}.sol --out wallet`);
  const admin = walletAt(web3);
  const create = (name, ...values) => {
    const { abi, bytecode } = JSON.parse(readFileSync(join(scratch, `wallet/${name}.json`), 'utf8'));
    return deploy(admin, { abi, evm: { bytecode: { object: bytecode } } }, ...values);
  };
  const list = await create('HolderList', owner);
  const token = await create('ConfidentialToken', 'Cash', 'EUR', 2, owner, list.at);
  const appointment = await new client.Auditor(connect(token.at, admin), []).proveAppointment(new client.SecretKey(randomBytes(32)));
  await confirm(list.setAdmitted([owner, other], true), admin.provider);
  await confirm(token.grantRole(await token.ISSUER_ROLE(), owner), admin.provider);
  await confirm(token.setAuditor(...appointment), admin.provider);
  await confirm(token.mint(owner, 9_000_000_000n, ''), admin.provider);
  const counterparty = new client.Wallet(connect(token.at, walletAt(web3, 1)), other, new client.SecretKey(randomBytes(32)), new Map());
  await counterparty.register();
  return { token: token.at, counterparty };
}

async function open(page, token, file) {
  await type(page, 'Token address', token);
  await page.getByLabel('Encryption key file').setInputFiles(file);
  await see(page, file.split('/').at(-1));
  await type(page, 'Password', kPassword);
  await press(page, 'Open wallet');
}

async function send(page, operation, amount, to) {
  await choose(page, 'Operation', operation);
  await type(page, 'Amount', amount);
  if (to) await type(page, 'Recipient', to);
  await press(page, 'Send');
}

// The page may show the new balance before the operation ends and clears the form.
async function seeBalance(page, amount) {
  await page.locator('.figures .panel', { hasText: 'Confidential balance' }).getByText(`${amount} EUR`, { exact: true }).waitFor();
  await see(page, 'Confirmed:');
}

async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await file.path(), 'utf8');
}

async function checkReceipts(page, token) {
  const receipt = await download(page, 'Download receipt');
  const panel = page.getByRole('region', { name: 'Check a receipt' });
  await type(panel, 'Expected token', token);
  await panel.getByLabel('Receipt file').setInputFiles(saved('forged.json', receipt.replace(`"${kPaid}"`, `"${kPaid + 1n}"`)));
  await see(panel, 'does not match its amount');
  await panel.getByLabel('Receipt file').setInputFiles(saved('receipt.json', utf16(receipt)));
  await see(panel, 'The receipt is valid');
  await see(panel, '73918462.05 EUR');
}

/** Each payment is of 1 euro, and is repeated after a different fault. The balance starts at 16 million. */
async function repeatPayments(page, url, token, file, counterparty) {
  const before = await counterparty.balance();
  const pay = tab => send(tab, 'transfer', '1', other);
  const seeOutcome = (tab, text) => see(tab.getByRole('region', { name: 'Interrupted payments' }), text);
  const acknowledge = async tab => {
    await press(tab, 'Acknowledge');
    await until('the form is cleared', 60_000, async () => await tab.getByLabel('Amount', { exact: true }).inputValue() === '');
  };

  // The response is lost, and the user reloads the page.
  await page.route('**/api/v1/send', route => route.fetch().then(() => route.abort()), { times: 1 });
  await pay(page);
  await seeOutcome(page, 'It was executed');
  const notes = await page.evaluate('JSON.stringify(localStorage)');
  await page.reload();
  await open(page, token, file);
  await pay(page);
  await see(page, /nothing was sent, because the transfer .* was executed/);
  await look(page, 'wallet-interrupted');
  await acknowledge(page);

  // The transaction is delayed, and the user repeats the payment in another tab.
  let delayed;
  await page.route('**/api/v1/send', route => { delayed = route.request().postDataJSON(); return route.abort(); }, { times: 1 });
  await pay(page);
  await seeOutcome(page, 'It has not been executed');
  const second = await page.context().newPage();
  second.setDefaultTimeout(option('wait-ms', 180_000));
  await second.goto(`${url}/#/group0/wallet`);
  await open(second, token, file);
  await seeOutcome(second, 'It has not been executed');
  await pay(second);
  await seeBalance(second, '15999998.00');
  await page.bringToFront();
  await page.getByRole('region', { name: 'Interrupted payments' }).waitFor({ state: 'detached' });
  await second.close();
  assert.notEqual((await ask(url, 'send', delayed)).status, 200);

  // The node reports a revert, but has executed the transaction.
  await page.route('**/api/v1/transaction', async route => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...await response.json(), status: 16, message: 'reverted' } });
  });
  await pay(page);
  await see(page, /the node reported a failure.* was executed/);
  await page.unroute('**/api/v1/transaction');
  await acknowledge(page);
  assert.equal(await counterparty.balance(), before + 300n);
  return notes;
}

// A settler that emits a malformed payment event must not prevent the payer's receipt.
async function checkNoisySettler(web3, token, payer) {
  const admin = walletAt(web3);
  const settler = await deploy(admin, compile(`// SPDX-License-Identifier: MIT
    pragma solidity ^0.8.0;
    contract Settler {
      function release(uint256) external {}
      function settle(Settler token, uint256 id) external {
        bytes32 topic = keccak256("${client.PAYMENT_EVENT}");
        assembly { log1(0, 0, topic) }
        token.release(id);
      }
    }`).Settler);
  const id = await payer.hold(3n, { to: owner, settler: settler.at, deadline: 2n ** 64n - 1n });
  const receipt = await payer.receipt((await confirm(settler.settle(token, id), admin.provider)).hash);
  assert.equal(client.checkReceipt(receipt.inclusion.genesis, token, receipt).amount, 3n);
}

/** In an SM group, the page signs through a signing service, and the CLI is its counterparty. */
export async function useSmWallet(page, chain, group, account) {
  const cash = ConfidentialFixture.deploy(chain, { group, isSm: true, holders: ['test1'] });
  const payee = cash.publicBalance('test1').account.toLowerCase();
  cash.send(cash.holderList, 'setAdmitted(address[],bool)', `[${account}]`, 'true');
  cash.send(cash.token, 'mint(address,uint256,string)', account, '9000000000', 'funding');
  await go(page, `${group}/wallet`);
  await open(page, cash.token, keyFile('sm.json', ethers.hexlify(randomBytes(32))));
  await press(page, 'Register key');
  await seeBalance(page, '0.00');
  await send(page, 'deposit', '90000000');
  await seeBalance(page, '90000000.00');
  await send(page, 'transfer', '73918462.05', payee);
  await seeBalance(page, '16081537.95');
  assert.equal(cash.balance('test1'), '73918462.05');
  await checkReceipts(page, cash.token);
  const trusted = ['--token', cash.token, '--genesis', join(chain.node(0), `groups/${group}/genesis`)];
  assert.equal(cash.json('confidential', 'verify-receipt', join(scratch, 'receipt.json'), ...trusted).base_units, String(kPaid));
  cash.run('test1', 'hold', account, '5', '--settler', account, '--deadline', '2099-01-01T00:00:00Z');
  await send(page, 'withdraw', '81537.95');
  await seeBalance(page, '16000000.00');
  await see(page.getByRole('group', { name: 'Holds' }), '5.00 EUR');
  assert.equal(cash.audit().adds_up, true);
}

export const run = () => withDev(({ url, web3 }) => withBrowser(async newTab => {
  const { token, counterparty } = await deployToken(web3);
  const seed = randomBytes(32), file = keyFile('bank.json', ethers.hexlify(seed));
  const page = await newTab(), requests = [];
  page.on('request', request => requests.push(JSON.stringify([request.url(), request.headers(), request.postData()])));
  await page.goto(url);
  await go(page, 'group0/wallet');
  await see(page, 'whoever serves this page controls its code');

  await open(page, other, file);
  await see(page, 'not a confidential token');
  await open(page, token, keyFile('signing.json', accounts[0].privateKey));
  await see(page, "This is the account's signing key");
  assert(!requests.some(request => request.includes('.wasm')), 'the prover is loaded before it is needed');
  await open(page, token, file);
  await press(page, 'Register key');
  await seeBalance(page, '0.00');
  await send(page, 'deposit', '90000000.01');
  await see(page, 'balance: 90000000.00 EUR, needed: 90000000.01 EUR');
  await send(page, 'deposit', '90000000');
  await seeBalance(page, '90000000.00');

  await send(page, 'transfer', '1,5', other);
  await see(page, 'without commas');
  await send(page, 'transfer', '2.000', other);
  await see(page, 'could mean 2 or 2000');
  await send(page, 'transfer', '90000000.01', other);
  await see(page, 'balance is too small');
  await type(page, 'Reference (public)', '<b>发票</b>');
  await type(page, 'Amount', '73918462.05 eur');
  await see(page.locator('[data-preview]'), '= 73918462.05 EUR');
  const command = await shownFor(page);
  assert.match(command, /^hanse confidential transfer TO AMOUNT /);
  await press(page, 'Send');
  await seeBalance(page, '16081537.95');
  await see(page, '<b>发票</b>');
  await see(page.getByRole('group', { name: 'Latest payments' }), /^\d{4}-\d\d-\d\d \d\d:/);
  assert.equal(await counterparty.balance(), kPaid);
  await checkReceipts(page, token);

  await counterparty.hold(kHeld, { to: owner, settler: owner, deadline: 2n ** 64n - 1n });
  await press(page, 'Lock wallet');
  await open(page, token, file);
  await see(page, '16081537.95 EUR');
  await go(page, `group0/address/${token}`);
  await page.getByRole('button', { name: 'Lock wallet' }).waitFor({ state: 'detached' });
  await go(page, 'group0/wallet'); // The next step needs the form, which only a locked wallet shows.
  await open(page, token, keyFile('wrong.json', ethers.hexlify(randomBytes(32))));
  await see(page, 'registered a different encryption key');
  await open(page, token, file);
  await see(page, '52640983.17 EUR');
  await look(page, 'wallet');
  await press(page, 'Return to sender');
  await see(page, 'Confirmed:');
  assert.equal(await counterparty.balance(), kPaid);
  await send(page, 'withdraw', '81537.95');
  await seeBalance(page, '16000000.00');

  const notes = await repeatPayments(page, url, token, file, counterparty);
  assert.match(notes, /remainder/);
  const storage = await page.evaluate('JSON.stringify([localStorage, sessionStorage, document.cookie, history.state, location.href])');
  assert.deepEqual(await page.evaluate('indexedDB.databases()'), []);
  const exposed = [...requests, notes, storage, command].join('\n');
  const secrets = [...[kPaid, kHeld, 1_608_153_795n, 1_599_999_900n].flatMap(formsOfAmount), ...[seed, new client.SecretKey(seed).exportScalar()].flatMap(formsOfBytes), kPassword];
  assert.deepEqual(findLeaks(exposed, secrets), []);
  assert.notDeepEqual(findLeaks(exposed, formsOfAmount(9_000_000_000n)), [], 'the search must find the public deposit');

  await checkNoisySettler(web3, token, counterparty);

  await page.reload();
  await type(page, 'Password', kPassword);
  assert.equal(JSON.parse(await download(page, 'Create key file')).version, 3);
  await see(page, 'Back up the downloaded file');
  if (process.argv.includes('--shots')) await look(page, 'wallet-locked');
}));
