// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Key files, exchanged with OpenSSL and ethers. tests/conformance/fisco exchanges them with FISCO BCOS's SDK.
import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { ethers } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { directory, expectFailure, json, openssl, read, write } from './shell.mjs';

write('old', 'old password\n');
write('new', 'new password\n');

for (const curve of ['secp256k1', 'SM2']) {
  await scenario(`a key on ${curve} passes from OpenSSL through every format and back`, () => {
    const suite = curve === 'SM2' ? ['--sm'] : [];
    openssl(`genpkey -algorithm EC -pkeyopt ec_paramgen_curve:${curve} -out ${curve}.pem`);
    openssl(`pkcs12 -export -nocerts -inkey ${curve}.pem -passout file:old -out ${curve}.pfx`);
    json('account', 'convert', `${curve}.pfx`, `${curve}.JSON`, '--password-file', 'old', '--new-password-file', 'new');
    json('account', 'convert', `${curve}.JSON`, `${curve}.hex`, '--password-file', 'new', '--unencrypted', ...suite);
    json('account', 'convert', `${curve}.hex`, `${curve}.p12`, '--new-password-file', 'new', ...suite);
    json('account', 'convert', `${curve}.hex`, `${curve}-encrypted.pem`, '--new-password-file', 'new', ...suite);
    openssl(`pkcs12 -in ${curve}.p12 -passin file:new -nodes -out ${curve}-back.pem`);
    const expected = openssl(`pkey -in ${curve}.pem -pubout`);
    assert.equal(openssl(`pkey -in ${curve}-back.pem -pubout`), expected);
    assert.equal(openssl(`pkey -in ${curve}-encrypted.pem -passin file:new -pubout`), expected);
    assert.equal(statSync(join(directory, `${curve}.hex`)).mode & 0o777, 0o600);
  });
}

await scenario('keystores pass between Hanse and ethers', () => {
  const wallet = ethers.Wallet.fromEncryptedJsonSync(read('secp256k1.JSON'), 'new password');
  assert.equal(wallet.privateKey, read('secp256k1.hex').trim());
  write('ethers.json', ethers.encryptKeystoreJsonSync(wallet, 'old password', { scrypt: { N: 1024 } }));
  assert.equal(json('account', 'import', 'ethers.json', '--password-file', 'old').address, wallet.address.toLowerCase());
});

await scenario('a converted key keeps its password unless it is decrypted on request', () => {
  json('account', 'convert', 'ethers.json', 'kept.pem', '--password-file', 'old');
  assert.match(read('kept.pem'), /ENCRYPTED PRIVATE KEY/);
  assert.equal(openssl('pkey -in kept.pem -passin file:old -pubout'), openssl('pkey -in secp256k1.pem -pubout'));
  expectFailure(/add --unencrypted/, 'account', 'convert', 'kept.pem', 'out.hex', '--password-file', 'old');
  write('empty', '\n');
  expectFailure(/add --unencrypted/, 'account', 'convert', 'kept.pem', 'out.pem', '--password-file', 'old', '--new-password-file', 'empty');
  json('account', 'convert', 'kept.pem', 'plain.pem', '--password-file', 'old', '--unencrypted');
  assert.match(read('plain.pem'), /BEGIN PRIVATE KEY/);
});

await scenario('a conversion that cannot work writes nothing', () => {
  expectFailure(/password/, 'account', 'convert', 'ethers.json', 'out.pem', '--password-file', 'new');
  expectFailure(/cannot be protected by a password/, 'account', 'convert', 'SM2.pem', 'out.hex', '--new-password-file', 'new');
  expectFailure(/extension must be/, 'account', 'convert', 'SM2.pem', 'out.txt');
  expectFailure(/already exists/, 'account', 'convert', 'SM2.pem', 'secp256k1.pem');
  for (const name of ['out.pem', 'out.hex', 'out.txt']) assert.throws(() => read(name), { code: 'ENOENT' });
});
