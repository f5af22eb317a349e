// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Mnemonics and derivation, compared with ethers. SM2 is compared with BIP-32 on OpenSSL's curve.
import assert from 'node:assert/strict';
import { createECDH, createHmac } from 'node:crypto';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ethers, root } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { attempt, expectFailure, json, read, savedOnWindows, write } from './shell.mjs';

const { wordlists } = createRequire(join(root, 'demo/package.json'))('ethers/wordlists');
const kLanguages = {
  english: 'en', 'chinese-simplified': 'zh_cn', 'chinese-traditional': 'zh_tw', czech: 'cz', french: 'fr',
  italian: 'it', japanese: 'ja', korean: 'ko', portuguese: 'pt', spanish: 'es',
};
const kSm2Order = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
const kTestWords = `${'test '.repeat(11)}junk`;

const addressesOf = (...args) => json('account', 'derive', '--dry-run', ...args).accounts.map(one => one.address);

function deriveSm2(seed, indices) {
  const hmac = (key, data) => createHmac('sha512', key).update(data).digest();
  let node = hmac('Bitcoin seed', seed);
  for (const index of indices) {
    const secret = node.subarray(0, 32);
    const curve = createECDH('SM2');
    curve.setPrivateKey(secret);
    const parent = index >= 2 ** 31 ? ethers.concat(['0x00', secret]) : curve.getPublicKey(null, 'compressed');
    const next = hmac(node.subarray(32), ethers.getBytes(ethers.concat([parent, ethers.toBeHex(index, 4)])));
    const sum = (ethers.toBigInt(next.subarray(0, 32)) + ethers.toBigInt(secret)) % kSm2Order;
    node = Buffer.concat([ethers.getBytes(ethers.toBeHex(sum, 32)), next.subarray(32)]);
  }
  return ethers.hexlify(node.subarray(0, 32));
}

await scenario('ethers derives the same accounts in every language', () => {
  const passphrase = 'pässword 密码';
  write('passphrase', `${passphrase}\n`);
  for (const [i, [language, locale]] of Object.entries(kLanguages).entries()) {
    json('account', 'mnemonic', language, '--language', language, '--words', 12 + 3 * (i % 5));
    const words = read(language).trim();
    const wallet = ethers.HDNodeWallet.fromPhrase(words, passphrase, "m/44'/60'/0'/0", wordlists[locale]);
    const expected = [7, 8].map(index => wallet.deriveChild(index).address.toLowerCase());
    const composed = write('composed', words.normalize('NFC'));
    assert.deepEqual(addressesOf(composed, '--index', 7, '--count', 2, '--passphrase-file', 'passphrase'), expected, language);
  }
});

await scenario('an SM2 key follows BIP-32 on its own curve', () => {
  const [{ address }] = json('account', 'derive', write('words', kTestWords), '--sm', '--path', 'm/44h/3/1h/9').accounts;
  json('account', 'export', address, 'sm.hex');
  const seed = ethers.getBytes(ethers.Mnemonic.fromPhrase(kTestWords).computeSeed());
  assert.equal(read('sm.hex').trim(), deriveSm2(seed, [44 + 2 ** 31, 3, 1 + 2 ** 31, 9]));
});

await scenario('a mnemonic is read as people save it', () => {
  const expected = addressesOf(write('words', kTestWords));
  const numbered = kTestWords.toUpperCase().split(' ').map((word, i) => `${i + 1}. ${word}\n`).join('');
  for (const saved of savedOnWindows(numbered)) assert.deepEqual(addressesOf(write('saved', saved)), expected);
  assert.match(attempt(['account', 'derive', '-'], kTestWords).stdout, new RegExp(`^${expected[0]}`));
  assert.equal(json('account', 'derive', 'words', '--count', 2).accounts.length, 2, 'one of them is already stored');
});

await scenario('mistakes are named, and secrets are not echoed or overwritten', () => {
  expectFailure(/typo: word 12, "junc", is not in the BIP-39 word list/, 'account', 'derive', write('typo', kTestWords.replace('junk', 'junc')));
  assert.doesNotMatch(expectFailure(/do not pass a secret/, 'account', 'derive', kTestWords), /junk/);
  expectFailure(/already exists/, 'account', 'mnemonic', 'words');
  assert.equal(read('words'), kTestWords);
});
