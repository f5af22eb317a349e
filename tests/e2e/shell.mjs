#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse shell` on a terminal and from a script, with profiles, contract names, transfers and SQL, in a standard and an SM group.
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, hanse, root, rpc, until } from './harness/chain.mjs';
import { runSolc } from './harness/solc.mjs';
import { expectOutput } from './harness/commands.mjs';

const kSource = `
struct Entry { string key; string[] fields; }
interface Table { function insert(Entry memory) external returns (int32); }
contract Points {
  uint8 public decimals = 2;
  string public symbol = "PTS";
  mapping(address => uint) public balanceOf;
  constructor(uint supply) payable { balanceOf[msg.sender] = supply; }
  function transfer(address to, uint amount) external returns (bool) {
    if (balanceOf[msg.sender] < amount) return false;
    balanceOf[msg.sender] -= amount;
    balanceOf[to] += amount;
    return true;
  }
  function rename(string calldata text) external { symbol = text; }
  function fill(Table table, string[] calldata keys) external {
    for (uint i = 0; i < keys.length; i++) table.insert(Entry(keys[i], new string[](1)));
  }
}
contract Vintage {
  uint8 public decimals = 0;
  bytes32 public symbol = "OLD";
  mapping(address => uint) public balanceOf;
}
contract Vault {
  error OverLimit(uint limit);
  event Taken(address indexed to, uint amount, string memo);
  function take(address to, uint amount, string calldata memo) external {
    if (amount > 1 ether) revert OverLimit(1 ether);
    emit Taken(to, amount, memo);
  }
}
contract Desk {
  struct Order { address to; uint amount; }
  Order public first;
  constructor(Order memory order) { first = order; }
  function place(Vault vault, Order calldata order, string calldata memo) external returns (uint id) {
    vault.take(order.to, order.amount, memo);
    return 77;
  }
  function time() external view returns (uint) { return block.timestamp; }
}`;

function compileContracts() {
  const settings = { outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } };
  const { contracts } = runSolc({ language: 'Solidity', sources: { source: { content: kSource } }, settings });
  for (const name of ['Points', 'Vintage', 'Vault', 'Desk']) writeFileSync(`${name}.json`, JSON.stringify(contracts.source[name]));
}

function runScript(input, ...args) {
  const { status, stdout, stderr } = spawnSync(hanse, ['shell', '-o', 'json', ...args], { input, encoding: 'utf8' });
  return { status, stderr, results: stdout.trim().split('\n').map(line => JSON.parse(line)) };
}

// Returns the result of the last line.
function lastResult(script, ...args) {
  const { status, stderr, results } = runScript(script, ...args);
  assert.equal(status, 0, stderr);
  return results.at(-1);
}

function checkProfiles(chain) {
  chain.run('profile', 'add', 'web3', '--rpc', chain.web3(0), '--from', 'test0');
  chain.run('profile', 'add', 'sm', '--rpc', chain.native(0), '--group', 'sm', '--from', 'test0');
  process.env.HANSE_PROFILE = 'web3';
  assert.deepEqual(chain.json('profile', 'list').profiles.map(one => one.name), ['sm', 'web3']);
  assert.equal(chain.json('block', '0').number, '0x0');
  assert.equal(chain.json('block', '0', '--profile=sm').number, 0);
  expectOutput(2, /no profile named typo/, 'block', '--profile', 'typo');
  expectOutput(2, /either --profile or --rpc/, 'block', '--profile', 'sm', '--rpc', chain.web3(0));
  expectOutput(2, /--from/, 'transfer', 'test1', '1', '--rpc', chain.web3(0));
  expectOutput(1, /invalid profile name/, 'profile', 'add', '../outside');
  expectOutput(1, /contains a secret/, 'profile', 'add', 'bad', '--rpc', `${chain.web3(0)}/key/secret`);
  expectOutput(1, /do not pass a private key/, 'profile', 'add', 'bad', '--from', accounts[0].privateKey);
}

async function checkPayments(chain) {
  const recipient = `0x${'7'.repeat(40)}`;
  assert.equal(lastResult(`transfer ${recipient} 1.5ether\nbalance ${recipient}`).amount, '1.5');
  assert.equal(BigInt(await rpc(chain.web3(0), 'eth_getBalance', recipient, 'latest')), 15n * 10n ** 17n);
  expectOutput(2, /invalid checksum/, 'transfer', accounts[1].address.replace('7', '8'), '1');

  assert.equal(lastResult('deploy Points.json 10000 --value 2gwei\nbalance Points').base_units, '2000000000');
  assert.deepEqual(lastResult(`transfer test1 12.5 --token Points\ncall Points balanceOf ${accounts[1].address}`).values, ['1250']);
  assert.equal(chain.run('balance', '--token', 'Points'), '87.50 PTS\n');
  lastResult('deploy Vintage.json');
  assert.equal(chain.run('balance', '--token', 'Vintage'), '0 OLD\n');
  chain.run('contract', 'remove', 'Vintage');
  expectOutput(1, /returned false/, 'transfer', 'test1', '100', '--token', 'Points');
  expectOutput(1, /only 2 decimal places/, 'transfer', 'test1', '0.001', '--token', 'Points');
  expectOutput(1, /not an ERC-20 token/, 'transfer', 'test1', '1', '--token', recipient);
  expectOutput(2, /must not be empty/, 'transfer', 'test1', '1', '--token', '');
  expectOutput(2, /--rpc: the value is empty/, 'transfer', 'test1', '1', '--from', 'test0', '--rpc', '');
  chain.run('contract', 'send', 'Points', 'rename', '\x1b[2J');
  assert.equal(chain.run('balance', 'test1', '--token', 'Points'), '12.50 \\x1b[2J\n');
  expectOutput(0, /only simulates/, 'contract', 'call', 'Points', 'rename', 'X');
  expectOutput(0, /no contract at 0x7777/, 'contract', 'send', recipient, 'deposit()');
  const simulateTransfer = (...options) => lastResult(`call Points transfer ${recipient} 2000`, ...options).values;
  assert.deepEqual([simulateTransfer(), simulateTransfer('--from', 'test1')], [['true'], ['false']]);
  const onTerminal = execFileSync('script', ['-qec', '"$HANSE" contract call Points symbol', '/dev/null'], { encoding: 'utf8', env: { ...process.env, HANSE: hanse } });
  assert.equal(onTerminal.trim(), '\\x1b[2J');
  expectOutput(1, /feature_balance_precompiled/, 'balance', '--profile', 'sm');
}

function checkNames(chain) {
  const [{ address }] = chain.json('contract', 'list').contracts;
  expectOutput(1, /no contract named Points/, 'contract', 'call', 'Points', 'symbol', '--profile', 'sm');
  expectOutput(1, /no contract at/, 'contract', 'add', 'Nothing', accounts[1].address);
  const native = ['--rpc', chain.native(0), '--group', 'group0'];
  assert.deepEqual(lastResult(`contract add Old ${address} --abi Points.json\ncall Old decimals`, ...native).values, ['2']);
  const file = readdirSync('.hanse', { recursive: true, encoding: 'utf8' }).map(name => join('.hanse', name)).find(name => name.endsWith('Old.json'));
  writeFileSync(file, readFileSync(file, 'utf8').replace(address, accounts[1].address));
  expectOutput(1, /if the chain was reset/, 'contract', 'send', 'Old', 'rename', 'X', '--from', 'test0', ...native);
}

async function checkArgumentsAndEffects(chain) {
  const payee = accounts[1].address, native = ['--rpc', chain.native(0), '--group', 'group0', '--from', 'test0'];
  const order = amount => `{"amount": ${amount}, "to": "test1"}`;
  for (const options of [[], native]) {
    const script = `deploy Vault.json\ndeploy Desk.json ${order(1)}\nsend Desk place Vault ${order('2 gwei')} "-high priority"`;
    const { values, events } = lastResult(script, ...options);
    assert.deepEqual(values, ['77']);
    assert.deepEqual(events.map(one => [one.name, ...one.arguments.map(({ value }) => value)]), [['Taken', payee.toLowerCase(), '2000000000', '-high priority']]);
    for (const verb of ['call', 'send'])
      expectOutput(1, /OverLimit\(1000000000000000000\)/, 'contract', verb, 'Desk', 'place', 'Vault', order('2ether'), '', ...options.slice(0, verb === 'call' ? 4 : 6));
  }
  const [{ address: desk }] = chain.json('contract', 'list', 'Desk').contracts;
  assert.equal(chain.run('contract', 'send', desk, 'place', 'Vault', '(test1,1)', 'a\nb').split('\n').slice(2).join('\n'),
    `result       id: 77\nevent        Vault: Taken(to: ${payee}, amount: 1, memo: "a\\nb")\n`);
  assert.match(chain.run('transfer', 'test1', '1'), new RegExp(payee));
  expectOutput(0, /no contract at/, 'contract', 'send', 'test1', '--data', '0x12345678');
  expectOutput(0, /no contract at/, 'contract', 'call', 'test1', 'deposit()');

  assert.equal(chain.json('group', 'usage', chain.dir, '--account', 'test0').accounts[0].account, accounts[0].address.toLowerCase());
  const usageOfDesk = ['group', 'usage', chain.dir, '--account', 'Desk'];
  expectOutput(1, /Desk is ambiguous/, ...usageOfDesk);  // Each port has its own Desk.
  chain.run('contract', 'remove', 'Desk', ...native.slice(0, 4));
  expectOutput(0, new RegExp(`note: Desk is ${desk}`, 'i'), ...usageOfDesk);
  expectOutput(1, /^note: test1 is 0x\w+\nerror: invalid account status "test3"/, 'proposal', 'new', chain.dir, 'account', 'test1', 'test3');
  chain.run('contract', 'add', 'test2', 'Vault');
  for (const args of [['balance', 'test2'], ['contract', 'call', 'Points', 'balanceOf', 'test2'], ['proof', 'make', 'proof.json', '--account', 'test2']])
    expectOutput(1, /test2 is ambiguous/, ...args);
  chain.run('contract', 'remove', 'test2');

  const lastTime = Number(chain.json('block', 'latest').timestamp);
  await until('a call sees a later time than the last block', 30_000, () => Number(chain.run('contract', 'call', 'Desk', 'time')) > lastTime);
}

function checkSql(profile) {
  const script = `-- Saved by a Windows editor.
create table stock(name varchar, id int, primary key(id))
insert into stock (id, name) values (10, apple)
alter table stock add price varchar
INSERT INTO stock VALUES (9, '苹果, "it''s"', 3);
insert into stock values (-1, pear, 4)
update stock set price = 5 where name like 'app%'
delete from stock where id < 0
select price, name from stock where id >= -5
insert into stock values (10, again, 1)
delete from stock where id = 9`;
  const { status, stderr, results } = runScript(Buffer.from(`\ufeff${script.replaceAll('\n', '\r\n')}`, 'utf16le'), '--profile', profile);
  assert.match(stderr, /key already exists[^]*stopped at line 10/);
  assert.equal(status, 1);
  assert.deepEqual(results.slice(4, 7).map(one => one.rows_changed), [1, 1, 1]);
  assert.deepEqual(results[7].rows, [['3', '苹果, "it\'s"'], ['5', 'apple']]);
  const expectSql = (code, pattern, statement) => expectOutput(code, pattern, 'sql', statement, '--profile', profile);
  expectSql(0, /^name {9}\| id\n苹果, "it's" \| 9\napple {8}\| 10\n\(2 rows\)\n$/, 'select name, id from stock');
  expectSql(0, /stock/, 'show tables');
  expectSql(0, /id +\| integer \| primary/, 'desc stock');
  expectSql(1, /compared as text/, 'delete from stock where price < 10');
  expectSql(1, /cannot refer to a column/, 'update stock set price = price-1 where id = 9');
  expectSql(1, /no column cost/, 'select cost from stock');
  expectSql(1, /does not exist/, 'select * from missing');
}

function checkManyRows(chain) {
  const sql = statement => chain.json('sql', statement), keys = Array.from({ length: 620 }, (_, i) => String(i));
  sql('create table many(id int primary key, note)');
  const [table] = chain.json('contract', 'call', `0x${'1002'.padStart(40, '0')}`, 'openTable(string)(address)', 'many').values;
  chain.run('contract', 'send', `0x${'100e'.padStart(40, '0')}`, 'setWriter(string,address,bool)', '/tables/many', 'Points', 'true');
  for (let i = 0; i < keys.length; i += 155) chain.run('contract', 'send', 'Points', 'fill', table, `[${keys.slice(i, i + 155)}]`);
  assert.deepEqual(sql('select id from many').rows.flat(), keys);
  assert.deepEqual(sql('select id from many where id != 600 limit 510 offset 100').rows.flat(), keys.filter(key => key !== '600').slice(100, 610));
  expectOutput(1, /at most 500 rows, but this one would change 620/, 'sql', 'delete from many where id >= 0');
  assert.equal(sql('delete from many where id >= 0 limit 500').rows_changed, 500);
  assert.deepEqual(sql('select count(*) from many').rows, [['120']]);
}

function checkSuggestions(chain) {
  for (const [status, meant, ...args] of [
    [2, 'web3', 'balance', '--profile', 'wbe3'],
    [1, 'Points', 'contract', 'call', 'Ponts', 'symbol'],
    [1, 'symbol', 'contract', 'call', 'Points', 'symbl'],
    [2, 'run', 'light', 'rnu'],
    [2, '--limit', 'audit', 'search', chain.dir, '--top', '5'],
    [1, 'frozen', 'proposal', 'new', chain.dir, 'account', accounts[1].address, 'frozn'],
  ]) expectOutput(status, new RegExp(`did you mean "${meant}"`), ...args);
  for (const [input, meant] of [['selct * from many', 'select'], ['sned', 'send'], ['use acount test1', 'account'], ['select idd from many', 'id']])
    assert.match(spawnSync(hanse, ['shell'], { input, encoding: 'utf8' }).stderr, new RegExp(`did you mean "${meant}"`));
}

// Types each text on a pseudo-terminal, and waits for the output that belongs to it.
async function onTerminal(steps) {
  const child = spawn('python3', ['-c', 'import pty, sys; pty.spawn(sys.argv[1:])', hanse, 'shell'], { env: { ...process.env, TERM: 'xterm' } });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', text => { output += text; });
  try {
    for (const [keys, pattern] of [['', /test0@127.0.0.1:\d+> $/], ...steps]) {
      child.stdin.write(keys);
      await until(`the output for ${JSON.stringify(keys)}`, 30_000, () => assert.match(output, pattern) ?? true);
      output = '';
    }
    child.stdin.write('\x04');
    await until('the shell exits', 30_000, () => child.exitCode !== null);
  } finally { child.kill(); }
}

async function checkTerminal(chain) {
  await onTerminal([
    ['sen\tPo\t\t', /fill {2}rename {2}transfer/],
    ['ren\t积分\n', /transaction[^]*> $/],
    ['half a line', /half a line$/],
    ['\x03', /> $/],
    [`amop subscribe news --rpc ${chain.native(0)}\n`, /\n[^\n]*news/],
    ['\x03', /> $/],
    ['balanse\n', /did you mean.*balance[^]*> $/i],
    ['use acc\ttest1\n', /test1@[^]*> $/],
    ['bal\t--tok\t\t\n', /12.50 积分[^]*> $/],
    [' block 0\n', /parentHash[^]*> $/],
    ['confidential transfer test1 12.34\n', /--token[^]*> $/],
  ]);
  await onTerminal([['\x1b[A\n', /87.50 积分[^]*> $/]]);
  assert.doesNotMatch(readFileSync('.hanse/history', 'utf8'), /12\.34/);
  assert.equal(statSync('.hanse/history').mode & 0o777, 0o600);
}

await accept('shell', { nodes: 1, args: ['--group', 'group0:standard', '--group', 'sm:sm'] }, async chain => {
  process.env.HOME = join(chain.dir, '..');
  process.chdir(process.env.HOME);
  compileContracts();
  chain.start();
  checkProfiles(chain);
  await checkPayments(chain);
  checkNames(chain);
  for (const profile of ['web3', 'sm']) checkSql(profile);
  checkManyRows(chain);
  checkSuggestions(chain);
  await checkTerminal(chain);
  await checkArgumentsAndEffects(chain);
  process.chdir(root);
});
