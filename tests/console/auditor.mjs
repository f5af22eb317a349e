// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An auditor finds a payment of the library's regulated token, proves it, and reconciles statements with a rules file.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, root } from '../e2e/harness/chain.mjs';
import { runSolc } from '../e2e/harness/solc.mjs';
import { choose, go, look, press, search, see, type, withBrowser } from './browser.mjs';
import { api, ask, compile, deploy, saved, shell, utf16, walletAt, webPackage, withDev } from './nodes.mjs';

const MARKUP = '<b>发票</b> \u202e7';
const NOISE = `contract Noise {
  event Transfer(address indexed, address indexed, uint256);
  event PaymentReference(string);
  event ForcedTransfer(address indexed, address indexed, uint256, string);
  event ConfidentialTransfer(address indexed, address indexed, uint32, bytes, string);
  event Seized(address indexed, address indexed, uint64, string);
  constructor() {
    emit Transfer(msg.sender, msg.sender, 5);
    emit ForcedTransfer(msg.sender, msg.sender, 5, "case 1");
    emit Transfer(msg.sender, msg.sender, 6);
    emit ConfidentialTransfer(msg.sender, msg.sender, 1, "ciphertext", "case 2");
    emit Seized(msg.sender, msg.sender, 7, "case 3");
  }
  function emitMany(string calldata text, uint256 count) external {
    for (uint256 i = 0; i < count; i++) emit PaymentReference(text);
  }
}`;
const PAYER_IBAN = 'DE89370400440532013000';

function compileToken() {
  const read = path => readFileSync(join(root, path.startsWith('@') ? 'web/node_modules' : 'contracts/src', path), 'utf8');
  const settings = { evmVersion: 'cancun', outputSelection: { '*': Object.fromEntries(['RegulatedToken', 'HolderList'].map(name => [name, ['abi', 'evm.bytecode.object']])) } };
  webPackage('@openzeppelin/contracts/package.json');
  const { contracts } = runSolc({ language: 'Solidity', sources: { 'finance/RegulatedToken.sol': { content: read('finance/RegulatedToken.sol') } }, settings }, path => ({ contents: read(path) }));
  return { ...contracts['finance/RegulatedToken.sol'], ...contracts['finance/HolderList.sol'] };
}

// A deployment through the Web3 port gives the node no ABI. The grant goes through the console, for its audit log.
export async function createToken({ url, web3 }) {
  const { RegulatedToken, HolderList } = compileToken(), wallet = walletAt(web3);
  const holders = await deploy(wallet, HolderList, wallet.address);
  const token = await deploy(wallet, RegulatedToken, 'Euro', 'EUR', 2, wallet.address, holders.at), address = token.at;
  await (await holders.setAdmitted([wallet.address, accounts[1].address], true)).wait();
  const grant = await wallet.populateTransaction(await token.grantRole.populateTransaction(ethers.id('ISSUER_ROLE'), wallet.address));
  await wallet.provider.waitForTransaction((await api(url, 'send', { transaction: await wallet.signTransaction(grant) })).hash);
  await (await token.mint(wallet.address, 50_000, 'FUND-1')).wait();
  const hashes = [];
  for (const reference of ['INV-1', 'INV-10', MARKUP]) hashes.push((await (await token.transferWithReference(accounts[1].address, 1250, reference)).wait()).hash);
  return { address, hashes, token };
}

async function findPayment(page, { url, web3 }, { address, hashes }) {
  await page.goto(url);
  await page.getByLabel('Search', { exact: true }).waitFor();
  const payments = page.locator('[data-payments]');
  await search(page, '发票');
  await see(payments, '<b>发票</b> \\u202e7');
  await search(page, 'inv-1');
  for (const text of [/^INV-1$/, /^12\.50$/, 'All blocks were searched']) await see(payments, text);
  assert.equal(await payments.locator('tbody tr').count(), 1, 'INV-10 is another reference');
  await look(page, 'search-payment');
  await payments.locator(`a[href*="${hashes[0]}"]`).click();
  await see(page.locator('[data-input]'), 'transferWithReference(address,uint256,string)');
  await see(page.locator('[data-event]', { hasText: 'PaymentReference' }), /^INV-1$/);
  await look(page, 'library-payment');

  await api(url, 'save-contract', { address, abi: ['event PaymentReference(string invoice)'] });
  await page.reload();
  await see(page.locator('[data-event]', { hasText: 'PaymentReference' }), 'invoice');

  const proof = await shell(`hanse proof make paid.json --receipt ${hashes[0]} --rpc ${web3}`);
  assert.match(proof, /this is Transfer, with\n.*\n.*\n {4}value 1250\n[^]*this is PaymentReference, with\n {4}ref "INV-1"\n/);
  await go(page, 'group0/audit');
  await see(page.locator('[data-call]'), 'grantRole');
  await look(page, 'audit-call');
}

// Two blocks have more references than the search reads at a time, and a third has more matches than fit on a page.
async function searchBusyChain(page, { url, web3 }) {
  const noise = await deploy(walletAt(web3), compile(NOISE).Noise);
  const { items } = await api(url, 'payments', { reference: 'case' });
  assert.deepEqual(items.map(one => [one.reference, one.transfer?.amount]), [['case 3', undefined], ['case 2', undefined], ['case 1', '5']]);
  for (const [text, count] of [['BULK', 30], ['noise', 5_001], ['noise', 5_001]]) await (await noise.emitMany(text, count, { gasLimit: 30_000_000 })).wait();
  assert.equal((await api(url, 'payments', { reference: 'INV-1' })).items.length, 1);
  await search(page, 'bulk');
  await see(page, 'This result may be incomplete');
  await press(page, 'Search older blocks');
  await see(page, 'All blocks were searched');
  assert.equal(await page.locator('[data-payments] tbody tr').count(), 30);
}

// Returns an MT940 file, with one entry unless its balances are equal. Statement 2 is today's.
function statement(number, currency, opening, closing) {
  const day = new Date(Date.now() + (number - 2) * 86_400_000).toISOString().slice(2, 10).replaceAll('-', ''), amount = closing - opening;
  const entry = [`:61:${day}${amount < 0 ? 'D' : 'C'}${Math.abs(amount)},00NTRFFUND-1//B${number}`, `:86:166?20EREF+FUND-1?31${PAYER_IBAN}`];
  const lines = [`:20:S${number}`, ':25:DE02120300000000202051', `:28C:${number}/1`, `:60F:C${day}${currency}${opening},00`, ...(amount ? entry : []), `:62F:C${day}${currency}${closing},00`, '-'];
  return saved(`day ${number}.sta`, `${lines.join('\r\n')}\r\n`);
}

async function reconcileWithRules(page, { url }, { address }) {
  const rules = `# 对账规则
[source]
archive = last-year
[token.euro]
address = ${address}
[chain]
table = euro_payments
[chain.only]
from_address = ${ethers.ZeroAddress}
[file.only]
amount >= 0
[field.reference]
chain = reference
[field.customer]
file = counterparty_account
lookup = C:\\Books\\客户.csv
chain = to_address
[match.reference]
keys = reference, customer
[amount]
chain = amount
decimals = 2
`;
  const upload = (label, files) => page.getByLabel(label).setInputFiles(files);
  async function expectVerdict(tone, ...texts) {
    await press(page, 'Reconcile');
    const verdict = page.locator('[data-verdict]');
    await verdict.waitFor();
    for (const text of texts) await see(verdict, text);
    assert((await verdict.getAttribute('class')).split(' ').includes(tone), await verdict.innerText());
  }
  await go(page, 'group0/reconcile');
  await choose(page, 'Rules from', 'file');
  await upload('Business file', [statement(1, 'USD', 0, 0), statement(2, 'USD', 0, 500)]);
  await upload('Rules file', saved('rules.ini', utf16(rules)));
  await press(page, 'Reconcile');
  await see(page, 'needs the lookup table 客户.csv');
  await upload('Lookup tables', saved('客户.csv', `IBAN,Address\n${PAYER_IBAN},${accounts[0].address}\n`));
  await see(page, 'Lookup tables: 客户.csv');
  await expectVerdict('error', /Differences: [1-9]/); // The token's symbol is EUR.

  await type(page, 'Or paste the rules', `${rules}currency = EUR\n`);
  assert.equal(await page.locator('[data-verdict]').count(), 0, 'a result does not outlive its rules');
  await expectVerdict('error', /Differences: [1-9]/);
  await upload('Business file', [statement(2, 'EUR', 0, 500), statement(4, 'EUR', 70, 65)]);
  await see(page, 'day 4.sta');
  await expectVerdict('warning', 'Differences: 0', /^\s*Not checked/);
  await upload('Business file', [statement(1, 'EUR', 0, 0), statement(2, 'EUR', 0, 500)]);
  await see(page, 'day 1.sta');
  await expectVerdict('good', /^\s*Differences: 0\s*$/);
  assert.doesNotMatch(await page.locator('[data-verdict]').innerText(), /not checked/);
  assert.match(await page.getByRole('group', { name: 'Bridge' }).innerText(), /Opening balance\s+0[^]*matched\s+1\s+500\s+1\s+500[^]*Closing balance\s+500/);
  await see(page.getByRole('group', { name: 'Accounts' }), 'DE02120300000000202051');
  await type(page, 'Or paste the rules', `${rules}currency = EUR\n[balance]\ntoken = ${address}\noffset = 1\n[accepted]\n0123 = known`);
  await expectVerdict('warning');
  await see(page.locator('[data-balance] .bad'), '-1');
  await look(page, 'reconcile-bridge');

  await type(page, 'Or paste the rules', `${rules}sign = both\n`);
  await press(page, 'Reconcile');
  await see(page, /^rules\.ini:23: \[amount\] sign/);
  await type(page, 'Or paste the rules', `${rules}[reconcile]\nstate = books.db\n`);
  await press(page, 'Reconcile');
  await see(page, 'run `hanse reconcile` to carry rows over');

  for (const name of ['../a.csv', '..', 'rules.ini'])
    for (const list of ['lookups', 'more_files'])
      assert.match((await ask(url, 'reconcile', { name: 'a.csv', file: '61', rules_file: '#private', [list]: [[name, 'c0ffee']] })).answer.error.text, /rename the file/);
  assert.doesNotMatch(JSON.stringify(await api(url, 'audit')), /"c0ffee|#private/, 'uploads stay out of the audit log');
}

export const run = () => withDev(node => withBrowser(async newTab => {
  const token = await createToken(node), page = await newTab();
  await findPayment(page, node, token);
  await reconcileWithRules(page, node, token);
  await searchBusyChain(page, node);
}));
