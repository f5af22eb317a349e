// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The forms that send transactions, on a governed chain with a gas price, permissions and a frozen account; mistyped addresses
// in forms, links and commands; and the links of wallets. Nobody has coins at first, and the two governors never get any.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { accounts, ethers, rpc } from '../e2e/harness/chain.mjs';
import { choose, go, look, press, search, see, type, withBrowser } from './browser.mjs';
import { ask, shell, withChain } from './nodes.mjs';

const [rich, poor] = accounts, MISTYPED = `${poor.address.slice(0, -1)}9`, WRONG_CHECKSUM = /EIP-55/;
const SIGNERS = ['governor0', 'governor1', 'rich', 'poor'];
const signAs = (page, name) => page.getByLabel('Signing account').selectOption({ index: SIGNERS.indexOf(name) });
const proposal = (page, id) => page.locator(`[data-proposal="${id}"]`);

// Presses a button that sends, and waits for the outcome under it.
async function send(page, name, outcome = 'Confirmed:') {
  await press(page, name);
  await see(page.getByRole('button', { name, exact: true }).locator('../..'), outcome);
}

async function addKeys(page, chain) {
  await page.goto(`${chain.console(0)}/#/group0/keys`);
  for (const i of [0, 1]) {
    await page.getByLabel('Key file (PEM or keystore)').setInputFiles(join(chain.node(i), 'groups/group0/governor.pem'));
    await page.locator('tbody tr').nth(i).waitFor();
  }
  for (const { privateKey, address } of [rich, poor]) {
    await type(page, 'Private key (64 hex digits)', privateKey);
    await press(page, 'Import key');
    await see(page.getByRole('table'), address.toLowerCase());
  }
}

async function propose(page, kind, fields, outcome) {
  await signAs(page, 'governor0');
  await choose(page, 'Proposal type', kind);
  for (const [label, value] of Object.entries(fields)) await (['Key', 'Policy'].includes(label) ? choose : type)(page, label, value);
  await send(page, 'Propose and approve', outcome);
}

async function vote(page, id, description, button = 'Approve') {
  await see(proposal(page, id), description);
  await signAs(page, 'governor1');
  await press(proposal(page, id), button);
  await see(proposal(page, id), button === 'Approve' ? 'passed' : 'rejected');
}

async function govern(page) {
  await go(page, 'group0/governance');
  await propose(page, 'setting', { Key: 'tx_gas_price', Value: '1 gwei' });
  await vote(page, 1, 'Governors still vote for free');
  await propose(page, 'mint', { Account: MISTYPED, 'Amount (wei)': '1' }, WRONG_CHECKSUM);
  await propose(page, 'mint', { Account: rich.address, 'Amount (wei)': '0.1 ether' });
  await look(page, 'mint');
  await vote(page, 2, '0.1 (100000000000000000 wei)');
  await propose(page, 'deployers', { Policy: '1' });
  await vote(page, 3, 'Allowlisted accounts only');
  await propose(page, 'deployer', { Account: rich.address });
  await vote(page, 4, 'granted');
  await propose(page, 'deployer', { Account: poor.address });
  await vote(page, 5, 'granted', 'Reject');
  await go(page, 'group0/settings');
  await see(page.locator('[data-setting=tx_gas_price]'), '0x3b9aca00');
  await type(page, 'Value', '900');
  await send(page, 'Propose and approve');
  await go(page, 'group0/governance');
  await press(proposal(page, 6), 'Withdraw');
  await see(proposal(page, 6), 'withdrawn');
}

async function pay(page, from, to, amount, outcome) {
  await go(page, `group0/address/${to.address}?tab=pay`);
  await see(page.locator('h2'), to.address.toLowerCase());
  await signAs(page, from);
  await type(page, 'Value (wei)', amount);
  await send(page, 'Send', outcome);
}

async function spendEverything(page, chain) {
  await pay(page, 'poor', rich, '0', 'Insufficient funds: this costs 0.0000253 coins');
  await pay(page, 'rich', poor, '1 ether', /insufficient funds/i);
  await pay(page, 'rich', poor, '25301 gwei');
  await pay(page, 'poor', rich, '1 gwei');
  assert.equal(await rpc(chain.web3(0), 'eth_getBalance', poor.address, 'latest'), '0x0');
}

async function freeze(page) {
  for (const [button, state, outcome] of [['Freeze', 'open', /frozen/], ['Unfreeze', 'withdrawn', 'Confirmed:']]) {
    await go(page, 'group0/governance');
    await signAs(page, 'governor0');
    await type(page, 'Address', MISTYPED);
    await send(page, button, WRONG_CHECKSUM);
    await type(page, 'Address', rich.address);
    await send(page, button);
    await page.locator(`[data-proposal="7"][data-state=${state}]`).waitFor();
    await pay(page, 'rich', poor, '0.01 ether', outcome);
  }
}

async function useContract(page) {
  await go(page, 'group0/workbench');
  await press(page, 'Compile');
  await signAs(page, 'poor');
  await send(page, 'Deploy', /permission denied/i);
  await signAs(page, 'rich');
  await press(page, 'Deploy');
  const address = await page.locator('[data-deployed]').getAttribute('data-deployed');
  const greet = async outcome => {
    await press(page, 'Methods');
    await page.locator('[data-method=setGreeting] summary').first().click();
    await type(page, 'text (string)', 'hello');
    await send(page, 'Send', outcome);
    await press(page, 'Permissions');
  };
  await go(page, `group0/address/${address}?tab=rules`);
  await send(page, 'Set policy');
  await greet(/permission denied/i);
  await type(page, 'Account', MISTYPED);
  for (const button of ['Deny', 'Allow']) await send(page, button, WRONG_CHECKSUM);
  await type(page, 'Account', rich.address);
  for (const button of ['Deny', 'Allow']) await send(page, button);
  await greet();
  await signAs(page, 'poor');
  await send(page, 'Freeze', 'Permission denied');
  await signAs(page, 'rich');
  await press(page, 'Freeze');
  await see(page.locator('[data-state]'), 'frozen');
  await greet(/frozen/);
  return address;
}

async function useFiles(page, contract) {
  await go(page, 'group0/files');
  for (const [label, text] of [['Name', 'orders'], ['Primary key', 'id'], ['Other columns', 'buyer']]) await type(page, label, text);
  await send(page, 'Create');
  await choose(page, 'Type', 'folder');
  await send(page, 'Create');
  await choose(page, 'Type', 'link');
  await type(page, 'Name', 'greeter');
  for (const [address, outcome] of [[MISTYPED, WRONG_CHECKSUM], [ethers.getAddress(contract)]]) {
    await type(page, 'Contract', address);
    await send(page, 'Create', outcome);
  }
  await search(page, '/tables/orders');
  await type(page, 'id', 'a1');
  for (const button of ['Insert', 'Overwrite', 'Remove']) await send(page, button);
}

async function bid(page) {
  await go(page, 'group0/privacy');
  await press(page, 'Start an auction');
  await type(page, 'Amount', '5');
  await press(page, 'Place sealed bid');
  await see(page.locator('tbody tr'), 'sealed');
}

async function unfreezeByVote(page) {
  await go(page, 'group0/governance');
  await signAs(page, 'governor0');
  await type(page, 'Address', poor.address);
  await send(page, 'Freeze');
  await vote(page, 8, 'frozen');
  await send(page, 'Unfreeze');
  await see(page, 'Your vote is recorded');
}

async function showRejectedCall(page, chain) {
  const sender = rich.connect(new ethers.JsonRpcProvider(chain.web3(0)));
  const config = new ethers.Contract(ethers.toBeHex(0x1000, 20), ['function setValueByKey(string, string)'], sender);
  const { hash } = await config.setValueByKey('tx_count_limit', '5');
  sender.provider.destroy();
  await go(page, `group0/transaction/${hash}`);
  await see(page.locator('[data-reason]'), 'Permission denied (-50000)');
  await see(page.locator('[data-summary]'), 'failed to call');
}

async function followLinks(page, chain, contract) {
  const { hash, transactions: [transaction] } = await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x1', false);
  const links = { [`tx/${transaction}`]: 'createTimedProposal', 'block/1': /^#1$/, [`address/${rich.address}`]: 'Nonce', [`block/${hash}`]: /^#1$/,
    [`groups/group0/token/${contract}`]: 'Greeter', [`address/${MISTYPED}`]: WRONG_CHECKSUM };
  for (const [path, text] of Object.entries(links)) {
    await page.goto(`${chain.console(0)}/${path}`);
    await see(page.locator('main'), text);
  }
  assert.equal(await page.getByRole('button', { name: 'Send coins here' }).count(), 0);
}

async function rejectTypingErrors(chain) {
  for (const [method, given] of [['search', { text: MISTYPED }], ['set-label', { address: MISTYPED, label: 'a' }]])
    assert.match((await ask(chain.console(0), method, given)).answer.error.text, WRONG_CHECKSUM);
  for (const line of [`committee new ${chain.dir} --governor ${MISTYPED}:2`, `proposal new ${chain.dir} mint ${MISTYPED} 1`, `console ${chain.node(0)} account address=${MISTYPED}`])
    await assert.rejects(shell(`hanse ${line}`), WRONG_CHECKSUM);
}

export const run = () => withChain({ nodes: 2, funded: false, args: ['--fisco-permissions', '--console', 'developer'] }, chain => withBrowser(async newTab => {
  chain.start();
  const page = await newTab();
  await addKeys(page, chain);
  await govern(page);
  await spendEverything(page, chain);
  await freeze(page);
  const contract = await useContract(page);
  await useFiles(page, contract);
  await bid(page);
  await unfreezeByVote(page);
  await showRejectedCall(page, chain);
  await followLinks(page, chain, contract);
  await rejectTypingErrors(chain);
}));
