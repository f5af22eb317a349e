// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests the compiled token on a running `hanse dev`. Build the module and token.abi first, then run `node test.mjs`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const kModule = 'target/wasm32-unknown-unknown/release/token.wasm';
const alice = { account: 'test2', address: '0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc' };
const bob = { account: 'test3', address: '0x90f79bf6eb2c4f870365e785982e1f101e93b906' };

function contract(...args) {
  const options = { cwd: new URL('.', import.meta.url), encoding: 'utf8', stdio: 'pipe' };
  return JSON.parse(execFileSync('hanse', ['contract', ...args, '-o', 'json'], options));
}

/** Deploys a token whose 100 units belong to Alice. */
function deploy() {
  const token = contract('deploy', kModule, 'Coin', 'COIN', '100', '--abi', 'token.abi', '--from', alice.account).contract;
  return {
    send: (sender, ...args) => contract('send', token, ...args, '--from', sender.account).receipt,
    balanceOf: owner => Number(contract('call', token, 'balanceOf(address)', owner.address).output),
  };
}

test('a transfer moves tokens and emits an event', () => {
  const { send, balanceOf } = deploy();
  const [{ topics, data }] = send(alice, 'transfer(address,uint256)', bob.address, '30').logs;
  assert.deepEqual([alice, bob].map(balanceOf), [70, 30]);
  assert.deepEqual([topics[1], topics[2], data].map(BigInt), [alice.address, bob.address, 30].map(BigInt));
});

test('a transfer to oneself keeps the balance', () => {
  const { send, balanceOf } = deploy();
  send(alice, 'transfer(address,uint256)', alice.address, '100');
  assert.equal(balanceOf(alice), 100);
});

test('a transfer above the balance or to the zero address reverts', () => {
  const { send } = deploy();
  assert.throws(() => send(alice, 'transfer(address,uint256)', bob.address, '101'), /revert/);
  assert.throws(() => send(alice, 'transfer(address,uint256)', `0x${'00'.repeat(20)}`, '1'), /revert/);
});

test('a spender cannot exceed the allowance', () => {
  const { send, balanceOf } = deploy();
  const spend = amount => send(bob, 'transferFrom(address,address,uint256)', alice.address, bob.address, amount);
  send(alice, 'approve(address,uint256)', bob.address, '10');
  spend('7');
  assert.throws(() => spend('4'), /revert/);
  spend('3');
  assert.equal(balanceOf(bob), 10);
});

test('the constructor cannot run again', () => {
  const { send } = deploy();
  // The selector of stylus_constructor(), then the ABI encoding of ("", "", 1).
  const words = [96, 128, 1, 0, 0].map(value => value.toString(16).padStart(64, '0'));
  assert.throws(() => send(bob, '--data', `0x5585258d${words.join('')}`), /revert/);
});
