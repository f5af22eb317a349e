// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Inspection, verification and expiry reports, on certificates from OpenSSL and from a chain.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { scenario } from '../harness/runner.mjs';
import { attempt, directory, expectFailure, json, openssl, read, savedOnWindows, write } from './shell.mjs';

function issue(name, { issuer, days = 365, isCa = false }) {
  const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout pki/${name}-key.pem`;
  const extensions = `-addext basicConstraints=CA:${isCa} -addext subjectAltName=DNS:${name}.example,IP:127.0.0.1`;
  const signer = issuer ? ` -CA pki/${issuer}.crt -CAkey pki/${issuer}-key.pem` : '';
  openssl(`req -x509 -utf8 -subj /O=银行/CN=${name} -days ${days} ${key} ${extensions} -out pki/${name}.crt${signer}`);
}

const subjectsOf = certificates => certificates.map(one => one.subject.split(',')[0]);
mkdirSync(join(directory, 'pki'));
issue('root', { isCa: true, days: 900 });
issue('branch', { issuer: 'root', isCa: true, days: 500 });
issue('server', { issuer: 'branch', days: 10 });
issue('forged', { issuer: 'server' });

await scenario('inspect reads a certificate in every encoding', () => {
  const pem = read('pki/server.crt');
  const expected = new X509Certificate(pem);
  for (const content of [pem, expected.raw, ...savedOnWindows(pem)]) {
    const [found] = json('certificate', 'inspect', write('copy.cer', content)).certificates;
    assert.equal(found.subject, 'CN=server,O=银行');
    assert.equal(found.sha256, expected.fingerprint256.replaceAll(':', '').toLowerCase());
    assert.equal(found.valid_until * 1000, Date.parse(expected.validTo));
  }
  expectFailure(/server-key\.pem: expected a certificate/, 'certificate', 'inspect', 'pki/server-key.pem');
});

await scenario('verify follows a chain, and names the certificate at fault', () => {
  const verify = ['certificate', 'verify', '--ca', 'pki/root.crt', '--skip', 'revocation'];
  const bundle = write('bundle.pem', read('pki/server.crt') + read('pki/branch.crt'));
  for (const host of ['server.example', '127.0.0.1']) {
    assert.deepEqual(subjectsOf(json(...verify, bundle, '--host', host).chains[0].certificates), ['CN=server', 'CN=branch', 'CN=root']);
  }
  expectFailure(/CN=server.*hostname mismatch/, ...verify, bundle, '--host', 'other.example');
  expectFailure(/issued by CN=branch.*not among the given CAs/, ...verify, 'pki/server.crt');
  expectFailure(/CN=server.*invalid CA certificate/, ...verify, 'pki/forged.crt', '--intermediate', bundle);
  openssl('req -new -key pki/server-key.pem -subj /CN=server -out server.csr');
  openssl('x509 -req -in server.csr -days -1 -CA pki/branch.crt -CAkey pki/branch-key.pem -out expired.crt');
  expectFailure(/CN=server.*has expired/, ...verify, 'expired.crt', '--intermediate', 'pki/branch.crt');
});

await scenario('verify notices a revoked intermediate CA, and says what it could not check', () => {
  const settings = write('ca.cnf', `[ca]\ndefault_ca = own\n[own]\ndatabase = ${write('index.txt', '')}\ndefault_md = sha256\n`);
  const asRoot = `ca -config ${settings} -cert pki/root.crt -keyfile pki/root-key.pem`;
  const verify = ['certificate', 'verify', 'pki/server.crt', '--ca', write('cas.pem', read('pki/branch.crt') + read('pki/root.crt'))];
  openssl(`${asRoot} -gencrl -crldays 1 -out empty.crl`);
  assert.deepEqual(json(...verify, '--crl', 'empty.crl', '--skip', 'revocation').chains[0].revocation_unchecked, ['CN=server,O=银行']);
  openssl(`${asRoot} -revoke pki/branch.crt`);
  openssl(`${asRoot} -gencrl -crldays 1 -out revoked.crl`);
  expectFailure(/CN=branch.* has been revoked/, ...verify, '--crl', 'revoked.crl');
  assert.equal(json(...verify.with(4, 'pki/branch.crt'), '--skip', 'revocation').chains[0].certificates.length, 2, 'an intermediate CA can be trusted alone');
});

await scenario("verify checks a chain's P-256 and SM2 certificates and their revocation", () => {
  json('chain', 'new', 'chain', '--sm', '--nodes', 1);
  json('client', 'new', 'chain', 'payments');
  const verify = name => ['certificate', 'verify', `chain/clients/payments/${name}.crt`, '--ca', 'chain/ca/ca.crt'];
  const names = ['sdk', 'sm_sdk', 'sm_ensdk'];
  assert.deepEqual(names.map(name => json(...verify(name)).chains[0].certificates[0].key), ['EC prime256v1', 'EC SM2', 'EC SM2']);
  json('certificate', 'revoke', 'chain', 'payments');
  for (const name of names) expectFailure(/CN=payments has been revoked/, ...verify(name));
  expectFailure(/not signed by any of the given CAs/, 'certificate', 'verify', 'pki/branch.crt', '--ca', 'pki/root.crt', '--crl', 'chain/ca/crl.pem');
});

await scenario('list reports expiry, and fails on a damaged file', () => {
  assert.deepEqual(subjectsOf(json('certificate', 'list', 'pki').certificates), ['CN=server', 'CN=forged', 'CN=branch', 'CN=root']);
  assert.equal(attempt(['certificate', 'list', 'pki', '--expires-within', 5]).status, 0);
  assert.doesNotMatch(expectFailure(/days left +pki\/server\.crt/, 'certificate', 'list', 'pki', '--expires-within', 30), /root/);
  write('pki/cut.crt', read('pki/root.crt').slice(0, 300));
  expectFailure(/INCOMPLETE: pki\/cut\.crt/, 'certificate', 'list', 'pki', '--expires-within', 5);
});
