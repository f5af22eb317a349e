// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The export, reconciliation and the console agree with the node about every account's coins, and about a wrapped coin.
import assert from 'node:assert/strict';
import { accept, accounts, ethers, rpc, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { runSolc } from '../harness/solc.mjs';
import { HanseProcess } from './context.mjs';

const kSource = `
contract Wrapped {
  event Deposit(address indexed to, uint256 amount);
  event Withdrawal(address indexed from, uint256 amount);
  string public name = "Wrapped coin";
  bytes32 public symbol = "WCOIN";
  uint8 public decimals;
  function initialise() external { decimals = 18; }
  function deposit() external payable { emit Deposit(msg.sender, msg.value); }
  function withdraw(uint256 amount) external { payable(msg.sender).transfer(amount); emit Withdrawal(msg.sender, amount); }
}
contract Payroll {
  event Deposit(address indexed from, uint256 amount);
  function split(address payable to) external payable { to.transfer(msg.value / 2); emit Deposit(msg.sender, msg.value); }
}`;
const kPayee = `0x${'5a'.repeat(20)}`;
const kMatch = '[amount]\nfile = Amount\nchain = amount\ncurrency = none\n[match.any]\nkeys = amount\n';
const kRules = `table = coin_transfers\n[chain.only]\nto_address = ${kPayee}\n${kMatch}`;
const kCalls = new ethers.Interface(['function deposit()', 'function initialise()', 'function withdraw(uint256)', 'function split(address)', 'function setValueByKey(string, string)']);
const sender = accounts[0].address.toLowerCase();
const total = amounts => amounts.reduce((sum, amount) => sum + BigInt(amount), 0n);

async function send(url, fields) {
  const nonce = Number(await rpc(url, 'eth_getTransactionCount', sender, 'latest'));
  const signed = await accounts[0].signTransaction({ type: 0, chainId: 20200, nonce, gasLimit: 3_000_000, gasPrice: 7, ...fields });
  const receipt = await rpc(url, 'eth_sendRawTransactionSync', signed);
  assert.equal(receipt.status, '0x1');
  return receipt;
}
const call = (url, to, value, method, ...args) => send(url, { to, value, data: kCalls.encodeFunctionData(method, args) });

async function consoleApi(url, method, args) {
  const response = await fetch(`${url}/api/v1/${method}`, { method: 'POST', body: JSON.stringify({ group: 'group0', ...args }) });
  assert.equal(response.status, 200, await response.clone().text());
  return /** @type {any} */ (await response.json());
}

// Reconciles one payment of 2,500 wei, from the export and directly from the node.
async function reconcileBoth(target, source, rules = kRules, ...args) {
  target.write('bank.csv', 'Amount,Text\n2500,salary\n');
  const results = [];
  for (const head of ['[chain]\nexport = export.ini\n', `[source]\n${source}\n[chain]\n`]) {
    target.write('rules.ini', head + rules);
    results.push(await new HanseProcess(['reconcile', 'rules.ini', 'bank.csv', ...args], target.directory).exited);
  }
  return results;
}

async function assertRowsAddUp(url, rows) {
  const parties = new Set(rows.flatMap(row => [row.from_address, row.to_address]).filter(Boolean));
  for (let block = Number(await rpc(url, 'eth_blockNumber')); block >= 0; --block) {
    for (const account of parties) {
      const sum = side => total(rows.filter(row => row[side] === account && Number(row.block_number) <= block).map(row => row.amount));
      assert.equal(sum('to_address') - sum('from_address'), BigInt(await rpc(url, 'eth_getBalance', account, ethers.toQuantity(block))));
    }
  }
}

async function checkAgreement(context, code) {
  const { url, source, console: consoleUrl } = await context.startDevChain('--accounts', '2');
  const wrapped = (await send(url, { data: code('Wrapped') })).contractAddress;
  const payroll = (await send(url, { data: code('Payroll') })).contractAddress;
  await call(url, ethers.toBeHex(0x1000, 20), 0, 'setValueByKey', 'tx_gas_price', '0x7');
  await call(url, wrapped, 900, 'deposit');
  await call(url, wrapped, 0, 'withdraw', 200);
  await call(url, wrapped, 0, 'initialise');
  const { transactionHash: hash } = await call(url, payroll, 5000, 'split', kPayee);

  const target = await context.newExport('sqlite', { source });
  const { rows } = await target.catchUp();
  await assertRowsAddUp(url, await target.rows('coin_transfers'));
  assert.deepEqual((await target.rows('token_transfers')).map(row => [row.to_address, row.amount]), [[sender, '900'], [ethers.ZeroAddress, '200']]);
  assert.deepEqual((await target.rows('tokens')).map(row => [row.token_address, row.name, row.symbol, row.decimals]), ['0', '18'].map(decimals => [wrapped, 'Wrapped coin', 'WCOIN', decimals]));
  const verified = await target.json('verify', '--all');
  assert.deepEqual([verified.rows, verified.unchecked_tables], [rows, []]);
  for (const { status, stdout, stderr } of await reconcileBoth(target, source)) assert.equal(status, 0, stdout + stderr);
  for (const { stdout } of await reconcileBoth(target, source, kMatch)) assert.match(stdout, /INCOMPLETE: the token .* has 18 decimals/);

  for (const address of [sender, wrapped, payroll, kPayee]) {
    /** @type {any} */ let page;
    await until('the index has the coins', 30_000, async () => (page = await consoleApi(consoleUrl, 'transactions', { address })).coin_gaps.length === 0);
    const changes = page.items.map(({ coins }) => BigInt(coins.received) - BigInt(coins.paid) - BigInt(coins.fee));
    assert.equal(total([page.genesis_balance, ...changes]), BigInt(await rpc(url, 'eth_getBalance', address, 'latest')));
  }
  const { coin_movements: movements } = await consoleApi(consoleUrl, 'transaction', { hash });
  assert.deepEqual(movements.items.map(one => one.kind), ['transaction', 'contract', 'fee']);
  assert.deepEqual((await consoleApi(consoleUrl, 'holdings', { address: sender })).items.map(one => [one.token, one.amount]), [[wrapped, '700']]);
  await checkEventVersions(context, source, payroll);
}

// Payroll's Deposit has an indexed sender, so its one log belongs to the second version of the event.
async function checkEventVersions(context, source, payroll) {
  const versions = ['event Deposit(address from, uint256 amount)', 'event Deposit(address indexed from, uint256 amount)'];
  const section = count => `[contract.c]\naddress = ${payroll}\nsignatures = ${versions.slice(0, count).join('; ')}`;
  const grown = await context.newExport('sqlite', { source, mapping: section(1) });
  await grown.catchUp();
  grown.configure({ mapping: section(2) });
  const fresh = await context.newExport('sqlite', { source, mapping: section(2) });
  for (const { target, table, undecoded } of [
    { target: grown, table: 'c_evt_deposit', undecoded: 1 }, { target: fresh, table: 'c_evt_deposit_e1fffcc4', undecoded: 0 }]) {
    await target.catchUp();
    assert.equal((await target.rows('undecoded_logs')).length, undecoded);
    await target.json('verify', '--all');
    target.write('bank.csv', 'Amount,Text\n0,none\n');
    target.write('rules.ini', `[chain]\nexport = export.ini\ntable = ${table}\n${kMatch}`);
    const { stdout } = await new HanseProcess(['reconcile', 'rules.ini', 'bank.csv', '-o', 'json'], target.directory).exited;
    assert.equal(JSON.parse(stdout).classes.find(one => one.class === 'unreadable').chain.rows, 1);
  }
}

async function checkPrunedState(context, chain, code) {
  chain.configure(0, 'storage', 'history_blocks', 3);
  chain.configure(0, 'console', 'index', 'off');
  chain.start();
  const url = chain.web3(0), source = `url = ${url}`;
  const payroll = (await send(url, { data: code('Payroll') })).contractAddress;
  await call(url, payroll, 5000, 'split', kPayee);
  const follower = await context.newExport('sqlite', { source });
  await follower.catchUp();
  for (let i = 0; i < 3; ++i) await send(url, { to: accounts[1].address, value: 1 });
  const late = await context.newExport('sqlite', { source });
  await Promise.all([late.catchUp(), follower.catchUp()]);

  assert.deepEqual((await late.rows('coin_gaps')).map(row => [row.block_number, row.reason]), [['1', 'state_pruned'], ['2', 'state_pruned']]);
  assert.deepEqual(await follower.rows('coin_gaps'), []);
  for (const target of [late, follower]) {
    const { verdict, unchecked } = await target.report('verify');
    assert.equal(verdict, 'incomplete');
    assert.match(unchecked[0], /: 2 block\(s\) between 1 and 2/);
  }
  const [complete, direct] = await reconcileBoth(follower, source);
  assert.equal(complete.status, 0, complete.stdout + complete.stderr);
  for (const { stdout } of [direct, ...await reconcileBoth(late, source)]) assert.match(stdout, /2 block\(s\) between 1 and 2 are unknown/);
  for (const { stdout } of await reconcileBoth(late, source, kRules, '--from-block', '3')) {
    assert.match(stdout, /1 difference/);
    assert.doesNotMatch(stdout, /INCOMPLETE/);
  };

  chain.stop();
  chain.configure(0, 'console', 'index', 'transactions');
  chain.start();
  /** @type {any} */ let page;
  await until('the index has the coins', 30_000, async () => (page = await consoleApi(chain.console(0), 'transactions', { address: sender })).items[0].coins);
  assert.deepEqual([page.coin_gaps, page.items.map(one => one.coins?.paid)], [[[1, 2]], ['1', '1', '1', undefined, undefined]]);
}

export default async function (context) {
  const { contracts } = runSolc({
    language: 'Solidity',
    sources: { 'Coins.sol': { content: kSource } },
    settings: { outputSelection: { '*': { '*': ['evm.bytecode.object'] } } },
  });
  const code = name => `0x${contracts['Coins.sol'][name].evm.bytecode.object}`;
  await scenario('rows add up to balances in the export and the console', () => checkAgreement(context, code));
  await accept('blocks whose state is pruned are named, and put a reconciliation in doubt',
    { nodes: 1, form: 'air', consensus: 'raft', args: ['--console', 'admin'] }, chain => checkPrunedState(context, chain, code));
}
