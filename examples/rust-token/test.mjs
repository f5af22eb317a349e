// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests both tokens on a running `hanse dev`. Build the modules and token.abi first, then run `node test.mjs`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const kOutput = 'target/wasm32-unknown-unknown/release';
const kModules = [`${kOutput}/token.wasm`, `lean/${kOutput}/lean_token.wasm`];
const kUnlimited = 2n ** 256n - 1n;
// The selectors of the custom errors.
const [kInsufficientBalance, kInsufficientAllowance, kInvalidReceiver] = [/0xdb42144d/, /0x192b9e4e/, /0x9cfea583/];
const alice = { account: 'test2', address: '0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc' };
const bob = { account: 'test3', address: '0x90f79bf6eb2c4f870365e785982e1f101e93b906' };

function contract(...args) {
  const options = { cwd: new URL('.', import.meta.url), encoding: 'utf8', stdio: 'pipe' };
  return JSON.parse(execFileSync('hanse', ['contract', ...args, '-o', 'json'], options));
}

const word = value => BigInt(value).toString(16).padStart(64, '0');

/** Deploys a token whose supply belongs to Alice. */
function deploy(module, supply) {
  const token = contract('deploy', module, String(supply), '--abi', 'token.abi', '--from', alice.account).contract;
  const call = (...args) => contract('call', token, ...args).output;
  return {
    call,
    send: (sender, ...args) => contract('send', token, ...args, '--from', sender.account).receipt,
    balanceOf: owner => BigInt(call('balanceOf(address)', owner.address)),
  };
}

/** Runs `body` on a new instance of each token. */
function testTokens(title, body, supply = 100n) {
  for (const module of kModules) test(`${module}: ${title}`, () => body(deploy(module, supply)));
}

testTokens('the token describes itself', ({ call }) => {
  const encode = text => `0x${word(32)}${word(text.length)}${Buffer.from(text).toString('hex').padEnd(64, '0')}`;
  assert.deepEqual([call('name()'), call('symbol()')], ['Coin', 'COIN'].map(encode));
  assert.deepEqual([call('decimals()'), call('totalSupply()')].map(BigInt), [18n, 100n]);
});

testTokens('a transfer moves tokens and emits an event', ({ send, balanceOf }) => {
  const [{ topics, data }] = send(alice, 'transfer(address,uint256)', bob.address, '30').logs;
  assert.deepEqual([alice, bob].map(balanceOf), [70n, 30n]);
  assert.equal(topics[0], '0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef');
  assert.deepEqual([topics[1], topics[2], data].map(BigInt), [alice.address, bob.address, 30].map(BigInt));
});

testTokens('a transfer to oneself keeps the balance', ({ send, balanceOf }) => {
  send(alice, 'transfer(address,uint256)', alice.address, '100');
  assert.equal(balanceOf(alice), 100n);
});

testTokens('amounts may exceed 128 bits', ({ send, balanceOf }) => {
  send(alice, 'transfer(address,uint256)', bob.address, '1');
  send(alice, 'transfer(address,uint256)', bob.address, String(2n ** 128n - 1n));
  assert.deepEqual([alice, bob].map(balanceOf), [2n ** 128n, 2n ** 128n]);
  assert.throws(() => send(alice, 'transfer(address,uint256)', bob.address, String(2n ** 129n)), kInsufficientBalance);
}, 2n ** 129n);

testTokens('a transfer above the balance or to the zero address reverts', ({ send }) => {
  assert.throws(() => send(alice, 'transfer(address,uint256)', bob.address, '101'), kInsufficientBalance);
  assert.throws(() => send(alice, 'transfer(address,uint256)', `0x${'00'.repeat(20)}`, '1'), kInvalidReceiver);
});

testTokens('a malformed call reverts', ({ send }) => {
  const transfer = (...words) => `0xa9059cbb${words.map(word).join('')}`;
  for (const data of ['0xa9', '0x12345678', transfer(bob.address), transfer(2n ** 160n + 1n, 1)])
    assert.throws(() => send(alice, '--data', data), /revert/);
  assert.throws(() => send(alice, '--data', transfer(bob.address, 1), '--value', '1'), /revert/);
});

testTokens('a spender cannot exceed the allowance', ({ send, call, balanceOf }) => {
  const spend = amount => send(bob, 'transferFrom(address,address,uint256)', alice.address, bob.address, amount);
  send(alice, 'approve(address,uint256)', bob.address, '10');
  spend('7');
  assert.throws(() => spend('4'), kInsufficientAllowance);
  spend('3');
  assert.equal(balanceOf(bob), 10n);
  send(alice, 'approve(address,uint256)', bob.address, String(kUnlimited));
  spend('1');
  assert.equal(BigInt(call('allowance(address,address)', alice.address, bob.address)), kUnlimited);
});

testTokens('the constructor cannot run again', ({ send }) => {
  // The selector of stylus_constructor(), then the supply.
  assert.throws(() => send(bob, '--data', `0x5585258d${word(1)}`), /revert/);
});
