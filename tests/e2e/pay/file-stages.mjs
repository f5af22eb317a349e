// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { accounts, ethers, now, option, rpc, until } from '../harness/chain.mjs';
import { runSolc } from '../harness/solc.mjs';
import { Signer } from '../payments/fixture.mjs';
import { csvOf, kPayees, openDesk } from './desk.mjs';

async function expectExit(status, pattern, command) {
  const result = await command;
  assert.equal(result.status, status, result.output);
  assert.match(result.output, pattern);
}

async function checkTable(chain, { token, path, run, save, pay, balances }) {
  const [ann, bob, eve] = kPayees, paid = () => balances([ann, bob, eve]);
  const rows = [[ann, '12.50', '=A&B'], [bob, '2000', '工资'], [eve, '1', 'C'], [ann, '12.50', 'D']];
  const file = save('jan.csv', csvOf(rows)), result = path('jan.result.csv');
  const reconcile = (...args) => run('reconcile', result, '--rpc', chain.web3(0), ...args);
  await expectExit(1, /line 6: .*not an address/, pay(save('bad.csv', csvOf([...rows, ['Ann', '1', 'E']])), '--batch', 'jan'));
  await expectExit(1, /but the balance is/, pay(save('large.csv', csvOf([...rows, [ann, '1000000', 'E']])), '--batch', 'jan'));
  await expectExit(1, /adds up to 2026.00 EUR/, pay(file, '--batch', 'jan', '--total', '2026.01'));
  await expectExit(0, /4 payments, 2026.00 EUR\nrepeated .* line 5/, pay(file, '--batch', 'jan', '--dry-run'));
  assert.deepEqual(await paid(), [0, 0, 0]);

  await (await token.setFrozen(eve, true, '')).wait();
  await expectExit(3, /line 4: .*AccountFrozen/, pay(file, '--batch', 'jan', '--total', '2026 EUR'));
  assert.match(readFileSync(result, 'utf8'), /^2,.?'=A&B.*,12.50,EUR,paid,/m);
  await expectExit(3, /differences?/i, reconcile());
  await (await token.setFrozen(eve, false, '')).wait();
  await expectExit(3, /failed +1 payment/, pay(save('sorted.csv', csvOf(rows.toReversed())), '--batch', 'JAN'));
  assert.deepEqual(await paid(), [2500, 200_000, 0]);
  await expectExit(0, /0.01 EUR/, run('transfer', ann, '0.01 EUR', '--token', token.target, '--reference', 'by hand', '--from', 'test0', '--rpc', chain.web3(0)));
  for (const extra of [['--retry-failed'], ['--retry-failed'], []]) await expectExit(0, /paid +4 payments/, pay(file, '--batch', 'jan', ...extra));
  assert.deepEqual(await paid(), [2501, 200_000, 100]);
  await expectExit(0, /No differences/, reconcile());
  await expectExit(3, /differences?/i, reconcile('--from-block', '0'));
  const text = readFileSync(result, 'utf8');
  for (const [from, to] of [['2000.00', '2000.01'], [',C,', ',X,'], [',paid,', ',failed,']]) {
    save('jan.result.csv', text.replace(from, to));
    assert.equal((await reconcile()).status, 3, to);
  }
  await expectExit(1, /not a result of this account/, run('pay', file, '--batch', 'jan', '--token', token.target, '--from', 'test1', '--rpc', chain.web3(0)));

  await expectExit(1, /line 3: .*already paid/, pay(save('edited.csv', csvOf([[eve, '1', 'new'], [bob, '3000', '工资']])), '--batch', 'jan'));
  await expectExit(0, /paid +4 payments/, pay(file, '--batch', 'feb', '--rpc', chain.native(0), '--group', 'group0'));
  assert.deepEqual(await paid(), [5001, 400_000, 200]);
}

async function checkMessage(chain, { path, run, save, pay, balances }) {
  const transfer = (id, amount) => `<CdtTrfTxInf><PmtId><EndToEndId>${id}</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">${amount}</InstdAmt></Amt>
    <CdtrAcct><Id><IBAN>DE02120300000000202051</IBAN></Id></CdtrAcct></CdtTrfTxInf>`;
  const group = (id, body) => `<PmtInf><PmtInfId>${id}</PmtInfId><PmtMtd>TRF</PmtMtd><ReqdExctnDt>2026-01-01</ReqdExctnDt>
    <DbtrAcct><Id><IBAN>OURS</IBAN></Id></DbtrAcct>${body}</PmtInf>`;
  const file = save('order.xml', `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.03"><CstmrCdtTrfInitn>
    <GrpHdr><MsgId>M&amp;1</MsgId><NbOfTxs>2</NbOfTxs></GrpHdr>${group('G1', transfer('a&lt;b', '1.5'))}${group('G2', transfer('c', '2'))}
    </CstmrCdtTrfInitn></Document>`);
  await expectExit(1, /--payees/, pay(file));
  const accountsFile = save('accounts.csv', `IBAN,Address\nde02 1203 0000 0000 2020 51,${kPayees[9]}\nOURS,${accounts[0].address}\n`);
  for (let i = 0; i < 2; i++) await expectExit(0, /paid +2 payments, 3.50 EUR/, pay(file, '--payees', accountsFile));
  assert.deepEqual(await balances([kPayees[9]]), [350]);
  assert.match(readFileSync(path('m-1.result.xml'), 'utf8'), /a&#60;b<\/OrgnlEndToEndId><TxSts>ACSC/);
  await expectExit(0, /No differences/, run('reconcile', path('m-1.result.xml'), '--rpc', chain.web3(0)));
}

// This token has no references, and returns false for an odd amount.
async function checkPlainToken(chain, { provider, run, save }) {
  const content = `contract T { event Transfer(address indexed, address indexed, uint); uint8 public decimals; string public symbol = "PTS";
    function balanceOf(address) external pure returns (uint) { return 100; }
    function transfer(address to, uint n) external returns (bool ok) { if (ok = n % 2 == 0) emit Transfer(msg.sender, to, n); } }`;
  const { evm } = runSolc({ language: 'Solidity', sources: { t: { content } }, settings: { outputSelection: { '*': { T: ['evm.bytecode'] } } } }).contracts.t.T;
  const { contractAddress } = await (await accounts[0].connect(provider).sendTransaction({ data: `0x${evm.bytecode.object}` })).wait();
  const file = save('points.csv', csvOf([[kPayees[0], '2 PTS', 'even'], [kPayees[0], '3', 'odd']]));
  await expectExit(3, /paid +1 payment, 2 PTS[^]*line 3: .*logged no transfer/,
    run('pay', file, '--batch', 'points', '--token', contractAddress, '--from', 'test0', '--rpc', chain.web3(0)));
}

async function checkCommands(chain, { token, run, balances }) {
  const node = ['--from', 'test0', '--rpc', chain.web3(0)];
  const mint = amount => run('contract', 'send', token.target, 'mint(address,uint256,string)', kPayees[8], amount, '1 EUR', ...node);
  await expectExit(1, /2 or 2000/, run('transfer', kPayees[8], '2.000', '--token', token.target, ...node));
  await expectExit(1, /symbol "EUR"/, mint('1.5 ether'));
  await expectExit(0, /12.50 EUR is sent as 1250/, mint('12.5 eur'));
  assert.deepEqual(await balances([kPayees[8]]), [1250]);
}

export async function files(chain) {
  const desk = await openDesk(chain);
  for (const check of [checkTable, checkMessage, checkPlainToken, checkCommands]) await check(chain, desk);
}

const payroll = count => Array.from({ length: count }, (_, i) => [kPayees[i % kPayees.length], `1.${String(i % 100).padStart(2, '0')}`, `S-${i}`]);

// The signer, its node and the command are killed in turn. The last run has another node, and the key instead of the signer.
export async function faults(chain) {
  const desk = await openDesk(chain), rows = payroll(option('rows', 10_000)), file = desk.save('payroll.csv', csvOf(rows));
  const signer = await (await Signer.make(chain, [chain.web3(1), chain.web3(2)])).start();
  const nonce = async () => Number(await rpc(chain.web3(0), 'eth_getTransactionCount', signer.account, 'latest'));
  const first = await nonce(), reach = share => until(`${share} of the rows are paid`, 120_000, async () => await nonce() - first >= share * rows.length);
  const start = () => desk.pay(file, '--batch', 'payroll', '--signer-url', signer.url);
  const kill = async command => { command.child.kill('SIGKILL'); assert.equal((await command).status, 'SIGKILL', 'it had finished'); };
  try {
    const nodePid = chain.pids()[1], command = start();
    await reach(0.05);
    await signer.kill();
    await signer.start();
    await reach(0.2);
    process.kill(nodePid, 'SIGKILL');
    await reach(0.35);
    await kill(command);
    const again = start();
    await reach(0.55);
    await kill(again);
    desk.save('payroll.csv', csvOf(rows.toReversed()));
    await expectExit(0, new RegExp(`paid +${rows.length} payments`), desk.pay(file, '--batch', 'payroll', '--rpc', chain.web3(3)));
  } finally { await signer.kill(); }
  await expectExit(0, /No differences/, desk.run('reconcile', desk.path('payroll.result.csv'), '--rpc', chain.web3(0), '--from-block', '0'));
  const owed = kPayees.map(payee => rows.filter(row => row[0] === payee).reduce((sum, row) => sum + Math.round(100 * Number(row[1])), 0));
  assert.deepEqual(await desk.balances(), owed);
}

export async function rate(chain) {
  const desk = await openDesk(chain), rows = payroll(option('rows', 50_000)), file = desk.save('payroll.csv', csvOf(rows));
  const signer = await (await Signer.make(chain, [chain.web3(0)])).start();
  const time = async (name, body) => {
    const began = now();
    await body();
    console.log(`${name}: ${Math.round(1000 * rows.length / (now() - began))} payments/s`);
  };
  const requests = rows.map(([to, amount, reference]) => ['eth_sendTransaction', { from: signer.account, to: desk.token.target, gas: '0xf4240',
    idempotencyKey: reference, data: desk.token.interface.encodeFunctionData('transferWithReference', [to, ethers.parseUnits(amount, 2), reference]) }]);
  try {
    await time('the signer, with eight clients', () => Promise.all(Array.from({ length: 8 }, async () => {
      while (requests.length > 0) assert((await signer.batch(requests.splice(0, 500))).every(response => response.result));
    })));
    await time('a file through the signer', () => expectExit(0, /paid/, desk.pay(file, '--batch', 'a', '--signer-url', signer.url)));
    await time('a file with a key', () => expectExit(0, /paid/, desk.pay(file, '--batch', 'b')));
  } finally { await signer.kill(); }
}
