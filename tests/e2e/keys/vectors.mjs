// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The published vectors. The directory contains:
//   bip39.json           vectors.json of github.com/trezor/python-mnemonic
//   slip39.json          vectors.json of github.com/trezor/python-shamir-mnemonic
//   bip-0032.mediawiki   from github.com/bitcoin/bips
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ethers } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { expectFailure, json, read, write } from './shell.mjs';

const addressOf = xprv => ethers.HDNodeWallet.fromExtendedKey(xprv).address.toLowerCase();
const derive = (content, ...args) => json('account', 'derive', write('vector', content), '--dry-run', ...args).accounts[0].address;

function checkAll(name, vectors, check) {
  return scenario(`${vectors.length} ${name} vectors`, () => {
    assert(vectors.length > 0);
    vectors.forEach(check);
  });
}

export async function checkPublishedVectors(directory) {
  const load = name => readFileSync(join(directory, name), 'utf8');
  const passphrase = ['--passphrase-file', write('vector-passphrase', 'TREZOR')];

  // The crate behind our word lists has the ten languages of the standard. The vectors also cover other lists.
  const languages = Object.entries(JSON.parse(load('bip39.json'))).filter(([name]) => !['russian', 'turkish'].includes(name));
  await checkAll('BIP-39', languages.flatMap(([, vectors]) => vectors), ([, words, , xprv]) => {
    assert.equal(derive(words, '--path', 'm', ...passphrase), addressOf(xprv), words);
  });

  const chains = load('bip-0032.mediawiki').split('Seed (hex): ').slice(1).flatMap(text =>
    [...text.matchAll(/Chain (m\S*)\s[^]*?ext prv: (\w+)/g)].map(([, path, xprv]) => [text.match(/\w+/)[0], path, xprv]));
  await checkAll('BIP-32', chains, ([seed, path, xprv]) => {
    assert.equal(derive(seed, '--path', path.replaceAll('<sub>H</sub>', 'h')), addressOf(xprv), path);
  });

  await checkAll('SLIP-39', JSON.parse(load('slip39.json')), ([description, shares, secret], i) => {
    const files = shares.map((words, n) => write(`vector-share-${n}`, words));
    const recover = ['account', 'recover', ...files, '--seed-out', `vector-seed-${i}`, ...passphrase];
    if (!secret) return expectFailure(/share|checksum/, ...recover);
    json(...recover);
    assert.equal(read(`vector-seed-${i}`).trim(), secret, description);
  });
}
