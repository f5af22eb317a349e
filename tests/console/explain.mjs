// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The transaction page explains proxies, inner calls, delegations and fees.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, root, rpc } from '../e2e/harness/chain.mjs';
import { runSolc } from '../e2e/harness/solc.mjs';
import { go, look, see, type, withBrowser } from './browser.mjs';
import { api, deploy, walletAt, withDev } from './nodes.mjs';

const kMulticall = '0xcA11bde05977b3631167028862bE2a173976CA11', kGas = { gasLimit: 1_000_000 };
const kSystemConfig = ethers.toBeHex(0x1000, 20), payee = accounts[1].address;

function compileMocks() {
  const read = path => ({ contents: readFileSync(join(root, path.startsWith('@') ? 'web/node_modules' : '', path), 'utf8') });
  const { errors = [], contracts } = runSolc({
    language: 'Solidity', sources: { mocks: { content: read('tests/console/explain.sol').contents } },
    settings: { evmVersion: 'cancun', optimizer: { enabled: true }, outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } },
  }, read);
  assert.deepEqual(errors.filter(one => one.severity === 'error').map(one => one.formattedMessage), []);
  return Object.assign({}, ...Object.values(contracts));
}

async function open(page, sending) {
  const { hash } = await sending;
  await go(page, `group0/transaction/${hash}`);
  await see(page.locator('h2'), hash);
  await page.getByText('Checking inner calls').waitFor({ state: 'detached' });
  return { hash };
}

const outcomesOn = page => page.locator('[data-outcome]').evaluateAll(steps => steps.map(step => step.dataset.outcome).join(' '));

async function expectResult(page, sending, status, outcomes) {
  const sent = await open(page, sending);
  assert.equal(await page.locator('.facts .tag').first().innerText(), status);
  assert.equal(await outcomesOn(page), outcomes);
  return sent;
}

async function followUpgrades(page, { dev, make, wallet, vault }) {
  const second = await make('VaultV2'), beacon = await make('UpgradeableBeacon', vault.at, wallet.address);
  const proxy = vault.attach((await make('BeaconProxy', beacon.at, '0x')).at);
  await api(dev.url, 'save-contract', { address: second.at, abi: second.interface.format() });
  const old = await proxy.take(1), nonce = await wallet.getNonce();
  await rpc(dev.web3, 'evm_setAutomine', false);
  const before = await proxy.take(2, { nonce, ...kGas });
  await beacon.upgradeTo(second.at, { nonce: nonce + 1, ...kGas });
  const after = await proxy.take(3, { nonce: nonce + 2, ...kGas });
  await rpc(dev.web3, 'evm_mine');
  await rpc(dev.web3, 'evm_setAutomine', true);
  for (const [sent, name] of [[old, 'amount'], [before, 'amount'], [after, 'grams']]) {
    await open(page, sent);
    for (const part of ['[data-input]', '[data-event]']) assert.equal(await page.locator(`${part} dt`).innerText(), `${name} uint256`);
    assert.equal(await page.locator('[data-guess]').count(), 0);
  }
  return old;
}

async function lookInsideWallet(page, { dev, make, wallet, take }) {
  // Like a Safe's proxy, this code has the selector of masterCopy() and delegates to the address in slot 0.
  const code = await make('Wallet'), runtime = '63a619486e50365f5f375f5f365f5f545af43d5f5f3e3d5ff3';
  const creation = await wallet.sendTransaction({ data: `0x73${code.at.slice(2)}5f5578${runtime}5f5260196007f3`, value: 10n ** 19n });
  const safe = code.attach((await creation.wait()).contractAddress);
  assert.equal((await api(dev.url, 'contract', { address: safe.target })).implementation, code.at);
  const pack = ([to, value, data]) => ethers.solidityPacked(['uint8', 'address', 'uint256', 'uint256', 'bytes'], [0, to, value, ethers.dataLength(data), data]);
  const batch = (...calls) => [code.at, 0, code.interface.encodeFunctionData('multiSend', [ethers.concat(calls.map(pack))]), 1];
  const payment = [payee, 25n * 10n ** 17n, '0x'];
  const paid = await expectResult(page, safe.execTransactionFromModule(...batch(payment, take(1)), kGas), 'success', 'succeeded succeeded succeeded');
  assert((await page.locator('[data-step]').nth(1).innerText()).includes(`sends 2.5 coins to ${payee}`));
  const failed = await expectResult(page, safe.execTransactionFromModule(...batch(payment, take(11), payment), kGas), 'inner call failed', 'failed undone failed skipped');
  await see(page.locator('[data-inner-calls]'), 'OverLimit(asked: 11)');
  await look(page, 'inner-calls');
  await go(page, `group0/address/${safe.target}`);
  await see(page.getByRole('table'), 'inner call failed');
  const listed = async direction => (await api(dev.url, 'transactions', { address: safe.target, direction })).items.map(one => one.hash);
  assert.deepEqual([await listed('out'), await listed('in')], [[paid.hash], [failed.hash, creation.hash]]);
  await expectResult(page, safe.execTransactionFromModule(...batch(payment, [payee, 1, take(1)[2]]), kGas), 'no contract called', 'succeeded succeeded no-code');

  const operation = (nonce, amount) => [safe.target, nonce, '0x', code.interface.encodeFunctionData('execTransactionFromModule', [...take(amount), 0]), ethers.ZeroHash, 0, ethers.ZeroHash, '0x', '0x'];
  const operations = [operation(0, 1), operation(1, 11), [take(11)[0], 0, '0x', take(11)[2], ...operation(0, 0).slice(4)]];
  const bundle = await expectResult(page, (await make('EntryPoint')).handleOps(operations, payee, kGas), 'inner call failed', 'succeeded succeeded succeeded failed failed');
  return { failed, bundle };
}

async function nameInnerErrors(page, { make, wallet, vault, take }) {
  const desk = await make('Desk');
  await expectResult(page, desk.order(vault.at, 12, kGas), 'failed', '');
  await see(page.locator('[data-reason]'), 'OverLimit(asked: 12)');
  await expectResult(page, desk.attempt(vault.at, 12, kGas), 'inner call failed', 'failed');
  await expectResult(page, desk.pay(payee, { value: 1 }), 'no contract called', 'no-code');
  await expectResult(page, vault.attach(payee).take(1), 'no contract called', '');
  await expectResult(page, wallet.sendTransaction({ to: payee, value: 1, data: ethers.hexlify(Buffer.from('invoice 7')) }), 'success', '');
  const multicall = new ethers.Contract(kMulticall, ['function aggregate3((address,bool,bytes)[])'], wallet);
  return expectResult(page, multicall.aggregate3([1, 11].map(amount => [vault.at, true, take(amount)[2]]), kGas), 'inner call failed', 'succeeded failed');
}

async function readProposal(page, { dev, make, wallet, vault, take }) {
  const committee = await make('Committee', [[wallet.address, 1], [payee, 1]], 2, 3_600), seeCall = within => see(within.locator('[data-step]'), 'take');
  await expectResult(page, committee.propose(vault.at, take(7)[2]), 'success', 'proposed');
  await expectResult(page, committee.connect(walletAt(dev.web3, 1)).approve(1), 'success', 'proposed');
  await expectResult(page, committee.execute(1), 'success', 'succeeded');
  await seeCall(page);
  await api(dev.url, 'save-contract', { address: committee.at, abi: committee.interface.format() });
  await go(page, `group0/address/${committee.at}?tab=events`);
  await seeCall(page.locator('[data-event]'));
  await go(page, `group0/address/${committee.at}?tab=methods`);
  const form = page.locator('[data-method=approve]');
  await form.locator('summary').first().click();
  await type(form, 'id (uint256)', '1');
  await seeCall(form);
}

async function showDelegations(page, { dev, wallet, vault }) {
  const owner = accounts[8], sign = (signer, nonce, chainId = 20200) => signer.authorize({ address: vault.at, nonce, chainId });
  await new ethers.Contract(kSystemConfig, ['function setValueByKey(string,string)'], wallet).setValueByKey('tx_gas_price', '0x3b9aca00');
  const nonce = await wallet.getNonce();
  const authorizationList = await Promise.all([sign(owner, 5), sign(owner, 0, 1), sign(owner, 0), sign(owner, 0), sign(wallet, nonce + 1)]);
  const sent = await open(page, wallet.sendTransaction({ type: 4, to: payee, authorizationList, maxFeePerGas: 10 ** 9, maxPriorityFeePerGas: 10 ** 9 }));
  const results = page.locator('[data-authorizations] td:last-child .tag');
  await results.first().waitFor();
  assert.deepEqual(await results.allInnerTexts(), ['ignored', 'ignored', 'applied', 'ignored', 'applied']);
  const { gasUsed, effectiveGasPrice } = await rpc(dev.web3, 'eth_getTransactionReceipt', sent.hash);
  assert.notEqual(BigInt(effectiveGasPrice), 0n);
  assert.equal(await page.locator('[data-fee]').innerText(), ethers.formatEther(BigInt(gasUsed) * BigInt(effectiveGasPrice)));
  await go(page, `group0/address/${owner.address.toLowerCase()}`);
  await see(page.getByRole('table'), 'delegation');
  assert.equal(await page.locator('h2 .mono').innerText(), owner.address);
  assert.equal(await page.locator('[data-implementation] .mono').innerText(), vault.target);
}

// Answers as a node that no longer has the state of earlier blocks.
async function explainWithoutHistory(page, { old, failed, bundle, aggregate }) {
  const refuse = route => route.fulfill({ status: 501, json: { error: { code: 1, text: 'the state is not kept' } } });
  await page.route('**/api/v1/trace', refuse);
  await page.route('**/api/v1/contract', route => (route.request().postDataJSON().block === undefined ? route.continue() : refuse(route)));
  await page.reload();
  await page.locator('h2').first().waitFor(); // The router ignores a new address until it has loaded its first page.
  await expectResult(page, failed, 'inner call failed', 'failed undone undone undone');
  await expectResult(page, bundle, 'inner call failed', 'succeeded unknown succeeded unknown failed');
  await expectResult(page, aggregate, 'inner call failed', 'succeeded failed');
  await open(page, old);
  await see(page.locator('[data-event]'), 'Matched by signature only');
}

async function showOnlyMeasuredRate(page, { dev }) {
  const rate = page.locator('.figures .panel', { hasText: 'TPS' }).locator('dd');
  await page.goto(`${dev.url}/#/group0`);
  await rate.filter({ hasText: /\d/ }).waitFor();
  const status = { ...await api(dev.url, 'status'), rate: 0, is_rate_measured: false };
  await page.route('**/api/v1/status', route => route.fulfill({ json: status }));
  await page.reload();
  await see(rate, '–');
}

export const run = () => withDev(dev => withBrowser(async newTab => {
  const page = await newTab(), wallet = walletAt(dev.web3), mocks = compileMocks();
  const make = (name, ...values) => deploy(wallet, mocks[name], ...values), vault = await make('Vault');
  const context = { dev, wallet, make, vault, take: amount => [vault.at, 0, vault.interface.encodeFunctionData('take', [amount])] };
  await api(dev.url, 'save-contract', { address: vault.at, abi: mocks.Vault.abi });
  await page.goto(`${dev.url}/#/group0/blocks`);
  await page.getByRole('table').waitFor();
  const old = await followUpgrades(page, context), wrapped = await lookInsideWallet(page, context), aggregate = await nameInnerErrors(page, context);
  await readProposal(page, context);
  await showDelegations(page, context);
  await explainWithoutHistory(page, { old, ...wrapped, aggregate });
  await showOnlyMeasuredRate(page, context);
}));
