// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares a statement's closing balance with a token, on a node that no longer has the state of the period.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, ethers, hanse, rpc } from '../harness/chain.mjs';
import { runSolc } from '../harness/solc.mjs';

const kSource = `contract Token {
  uint8 public constant decimals = 2;
  uint256 public totalSupply;
  mapping(address => uint256) public balanceOf;
  mapping(address => mapping(address => uint256)) public allowance;
  event Transfer(address indexed from, address indexed to, uint256 value);
  function mint(address to, uint256 value) external {
    totalSupply += value;
    balanceOf[to] += value;
    emit Transfer(address(0), to, value);
  }
}`;
const kCalls = new ethers.Interface(['function mint(address, uint256)', 'function totalSupply()']);
const kRules = '[file.only]\namount >= 0\n[amount]\nchain = amount\ndecimals = 2\ncurrency = EUR\n[match.any]\nkeys = amount\n';
const [issuer, alice, bob] = accounts;

// Mints 100.00 for Alice in block 2 and 50.00 for Bob in block 3. Blocks 4 to 7 push that state out of the history.
async function deployAndMint(url) {
  const settings = { outputSelection: { '*': { '*': ['evm.bytecode.object'] } } };
  const { contracts } = runSolc({ language: 'Solidity', sources: { source: { content: kSource } }, settings });
  let nonce = 0;
  const send = async fields => rpc(url, 'eth_sendRawTransactionSync',
    await issuer.signTransaction({ type: 0, chainId: 20200, nonce: nonce++, gasLimit: 3_000_000, gasPrice: 0, ...fields }));
  const token = (await send({ data: `0x${contracts.source.Token.evm.bytecode.object}` })).contractAddress;
  for (const [i, cents] of [10000, 5000, 1, 2, 3, 4].entries())
    await send({ to: token, data: kCalls.encodeFunctionData('mint', [[alice, bob][i % 2].address, cents]) });
  await assert.rejects(rpc(url, 'eth_call', { to: token, data: kCalls.encodeFunctionData('totalSupply') }, '0x3'), /no longer kept/);
  return token;
}

export async function checkBalance(chain) {
  chain.configure(0, 'storage', 'history_blocks', 2);
  chain.start();
  const token = await deployAndMint(chain.web3(0));
  const web3 = `url = ${chain.web3(0)}`, native = `url = ${chain.native(0)}\ngroup = group0`;

  // The account opens with 10.00 of the bank's own funds, and the customers pay in 150.00.
  const run = (source, balance, { debit = 0, lastBlock = 3 } = {}) => {
    const entries = [['C', 100], ['C', 50], ['D', debit]].filter(([, euros]) => euros).map(([mark, euros]) => `:61:260105${mark}${euros},NTRFNONREF\n`);
    writeFileSync(join(chain.dir, 'bank.sta'), `:20:1\n:25:DE02\n:28C:1\n:60F:C260105EUR10,\n${entries.join('')}:62F:C260105EUR${160 - debit},\n`);
    writeFileSync(join(chain.dir, 'rules.ini'), `${kRules}[source]\n${source}\n${balance && `[balance]\n${balance}`}\n`);
    const args = ['reconcile', 'rules.ini', 'bank.sta', '--to-block', String(lastBlock), '-o', 'json'];
    const { status, stdout } = spawnSync(hanse, args, { cwd: chain.dir, encoding: 'utf8' });
    return { status, stdout, ...JSON.parse(stdout) };
  };
  const expectBalance = (result, status, expected) => {
    assert.equal(result.status, status, result.stdout);
    for (const [name, value] of Object.entries(expected)) assert.equal(Number(result.balance[name]), value, result.stdout);
  };

  const supply = `token = ${token}\noffset = 10`;
  for (const source of [web3, native]) {
    expectBalance(run(source, supply), 0, { file: 160, chain: 150, offset: 10, unexplained: 0 });
    expectBalance(run(source, `token = ${token}\naccount = ${alice.address}\noffset = 60`), 0, { chain: 100 });
    expectBalance(run(source, `account = ${bob.address}`, { lastBlock: 7 }), 3, { chain: 1e20 });
  }

  // The node has this state, and the later mints are open items that explain the difference.
  const later = run(web3, supply, { lastBlock: 7 });
  expectBalance(later, 3, { chain: 150.1, open_items: -0.1, unexplained: 0 });
  assert.deepEqual([later.differences, later.doubts], [4, 0]);

  // The filter hides a withdrawal from the matching, but not from the balance.
  assert.equal(run(web3, '', { debit: 30 }).status, 0);
  const hidden = run(web3, supply, { debit: 30 });
  expectBalance(hidden, 3, { file: 130, unexplained: -30 });
  assert.deepEqual([hidden.differences, hidden.doubts], [0, 1]);
  assert.deepEqual([hidden.bridge[0].line, hidden.bridge.at(-1).line], ['Opening balance', 'Closing balance']);

  assert.match(run(web3, `token = ${bob.address}`).error.text, /not an ERC-20 token/);
  assert.match(run(web3, `account = ${bob.address}`).error.text, /coin transfers of block \d are unknown/);
}
