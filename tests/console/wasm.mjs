// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys, calls and decodes a Liquid contract and a Stylus contract that calls it.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { accounts, ethers } from '../e2e/harness/chain.mjs';
import { skip } from '../e2e/harness/runner.mjs';
import { go, look, press, see, shownFor, type, withBrowser } from './browser.mjs';
import { codecs } from './codecs.mjs';
import { api, saved, shell, withDev } from './nodes.mjs';

const SWAP = 'function swap(string text) returns (string previous)';

// Stores a string. Any call replaces it, logs the new string and returns the previous one.
const NOTE = `(module
  (import "bcos" "getCallDataSize" (func $size (result i32)))
  (import "bcos" "getCallData" (func $input (param i32)))
  (import "bcos" "getStorage" (func $get (param i32 i32 i32) (result i32)))
  (import "bcos" "setStorage" (func $set (param i32 i32 i32 i32)))
  (import "bcos" "log" (func $log (param i32 i32 i32 i32 i32 i32 i32)))
  (import "bcos" "finish" (func $finish (param i32 i32)))
  (memory (export "memory") 1)
  (data (i32.const 0) "${ethers.id('Noted').slice(2).replace(/../g, '\\$&')}")
  (func $store (param $text i32) (param $length i32)
    (call $input (i32.const 32))
    (call $set (i32.const 0) (i32.const 1) (local.get $text) (local.get $length))
    (call $log (local.get $text) (local.get $length) (i32.const 1) (i32.const 0) (i32.const 0) (i32.const 0) (i32.const 0)))
  (func (export "hash_type") (result i32) (i32.const 0))
  (func (export "deploy") (call $store (i32.const 32) (call $size)))
  (func (export "main")
    (call $finish (i32.const 1024) (call $get (i32.const 0) (i32.const 1) (i32.const 1024)))
    (call $store (i32.const 36) (i32.sub (call $size) (i32.const 4)))))`;

// Forwards every call to the address that its constructor receives.
const RELAY = `(module
  (import "vm_hooks" "read_args" (func $input (param i32)))
  (import "vm_hooks" "storage_load_bytes32" (func $get (param i32 i32)))
  (import "vm_hooks" "storage_cache_bytes32" (func $set (param i32 i32)))
  (import "vm_hooks" "call_contract" (func $call (param i32 i32 i32 i32 i64 i32) (result i32)))
  (import "vm_hooks" "read_return_data" (func $output (param i32 i32 i32) (result i32)))
  (import "vm_hooks" "write_result" (func $finish (param i32 i32)))
  (memory (export "memory") 1)
  (func (export "user_entrypoint") (param $size i32) (result i32)
    (call $input (i32.const 128))
    (if (i32.eq (i32.load (i32.const 128)) (i32.const 0x8d258555))
      (then (call $set (i32.const 0) (i32.const 132)) (return (i32.const 0))))
    (call $get (i32.const 0) (i32.const 32))
    (call $call (i32.const 44) (i32.const 128) (local.get $size) (i32.const 0) (i64.const -1) (i32.const 64))
    (call $finish (i32.const 128) (call $output (i32.const 128) (i32.const 0) (i32.const 1024)))))`;

async function upload(page, name, wat, abi) {
  const module = execFileSync('wat2wasm', [saved(`${name}.wat`, wat), '--output=-']);
  await page.getByLabel('Import ABI').setInputFiles(saved(`${name}.abi`, new ethers.Interface(abi).formatJson()));
  await page.getByLabel('Stylus or Liquid contract').setInputFiles(saved(`${name}.wasm`, module));
}

async function deploy(page, label) {
  await press(page, 'Deploy');
  return page.locator('[data-deployed]', { hasText: label }).getAttribute('data-deployed');
}

async function swap(page, text, previous) {
  const form = page.locator('[data-method=swap]');
  await form.locator('summary').first().click();
  await type(form, 'text (string)', text);
  await press(form, 'Send');
  await see(form.locator('[data-answer]'), previous);
  await see(form.locator('[data-event]'), text);
  return form.getByRole('status').getByRole('link').getAttribute('title');
}

async function rejectFloats(page) {
  await upload(page, 'floats', RELAY.replace('(call $input', '(drop (f32.const 1)) $&'), []);
  await see(page.getByRole('alert'), /float|f32/);
  assert.equal(await page.getByRole('button', { name: 'Deploy' }).count(), 0);
}

async function deployLiquid(page) {
  await upload(page, 'note', NOTE, ['constructor(string first)', SWAP, 'event Noted(string text)']);
  await see(page.locator('[data-module]'), 'WASM · Liquid');
  await type(page, 'first (string)', 'rye');
  await type(page, 'Path (optional)', 'twin');
  await shell(await shownFor(page.locator('[data-deploy]')));
  for (const [path, error] of [['/twin', '/apps/twin already exists'], ['a b', 'Invalid path']]) {
    await type(page, 'Path (optional)', path);
    await press(page, 'Deploy');
    await see(page.getByRole('alert'), error);
  }
  await type(page, 'Path (optional)', 'trade/note');
  const address = await deploy(page, 'note');
  await swap(page, '汉萨', 'rye');
  await look(page, 'wasm');
  return address;
}

async function traceStylus(page, note) {
  await upload(page, 'relay', RELAY, ['constructor(address target)', SWAP]);
  await see(page.locator('[data-module]'), 'WASM · Stylus');
  await type(page, 'target (address)', note);
  await deploy(page, 'relay');
  await go(page, `group0/transaction/${await swap(page, 'salt', '汉萨')}`);
  await press(page, 'Trace transaction');
  for (const kind of ['stylus', 'liquid']) await see(page.locator(`tr:has([data-kind=${kind}])`), 'swap(salt) → 汉萨');
}

async function decodePathTransaction(page, dev, note) {
  const { chain, group } = await api(dev.url, 'status');
  const input = `${ethers.id('swap(string)').slice(0, 10)}14${Buffer.from('amber').toString('hex')}`;
  const transaction = codecs.signNative(accounts[0].privateKey, { chain, group, blockLimit: 100, gas: 1_000_000n, nonce: 'ab'.repeat(16), to: '/trade/note', input, abi: '' });
  const { hash } = await api(dev.url, 'send', { transaction, native: true });
  await go(page, `group0/transaction/${hash}`);
  await see(page.locator('[data-input]'), 'SCALE');
  await see(page.locator('[data-input]'), 'amber');
  await see(page.locator('[data-output]'), 'salt');
  await press(page, 'Trace transaction');
  await see(page, 'swap(amber) → salt');
  await page.locator('.facts [data-path]').click();
  await page.locator('h2').getByRole('link', { name: 'trade', exact: true }).click();
  await page.locator('td').getByRole('link', { name: 'note', exact: true }).click();
  await page.locator('p', { hasText: 'Contract address' }).getByTitle(note).click();
  await see(page.locator('.facts'), 'WASM · Liquid');
  await see(page.locator('.facts'), '/apps/trade/note');
}

export async function run() {
  if (spawnSync('wat2wasm', ['--version']).error) {
    skip('console, wasm', 'wat2wasm is not installed');
    return;
  }
  await withBrowser(newTab => withDev(async dev => {
    const page = await newTab();
    await page.goto(`${dev.url}/#/group0/wasm`);
    await rejectFloats(page);
    const note = await deployLiquid(page);
    await traceStylus(page, note);
    await decodePathTransaction(page, dev, note);
  }));
}
