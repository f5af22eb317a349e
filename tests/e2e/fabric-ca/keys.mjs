// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A root CA whose key is in SoftHSM, an intermediate CA below it, and the import of that CA from Fabric CA's layout.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdirSync } from 'node:fs';
import { enroll, inWorkplace, openssl, read, rejectsWith } from './clients.mjs';

function createToken(place) {
  mkdirSync(place.path('tokens'));
  process.env.SOFTHSM2_CONF = place.write('softhsm2.conf', `directories.tokendir = ${place.path('tokens')}\nlog.level = ERROR\n`);
  execFileSync('softhsm2-util', ['--init-token', '--free', '--label', 'bank', '--so-pin', '123456', '--pin', 'secret-pin']);
  const pin = place.write('pin', 'secret-pin');
  return object => `pkcs11:token=bank;object=${object}?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=${pin}`;
}

function checkChain(place, enrolled, ...more) {
  const files = ['-untrusted', place.write('chain.pem', enrolled.chain), place.write('leaf.pem', enrolled.certificate)];
  assert.match(openssl('verify', '-x509_strict', '-CAfile', place.path('root/ca-cert.pem'), ...more, ...files), /OK/);
}

async function createIntermediate(place, root) {
  const { user: admin } = await enroll(root.client, 'admin', 'adminpw');
  const register = (enrollmentID, attrs) => root.client.register({ enrollmentID, enrollmentSecret: 'pw', affiliation: '', attrs }, admin);
  await register('plain', []);
  await register('branch', [{ name: 'hf.IntermediateCA', value: 'true' }]);
  const parent = ['--parent', root.url, '--parent-password-file', place.write('pw', 'pw')], trust = ['--parent-cert', 'root/ca-cert.pem'];
  const create = ['ca', 'new', 'branch', '--password-file', '-', ...parent];
  place.fails(/status 403: Authorization failure/, [...create, '--parent-id', 'plain', ...trust], 'adminpw');
  place.fails(/certificate/, [...create, '--parent-id', 'branch'], 'adminpw');
  assert(!existsSync(place.path('branch')));
  place.createCa('branch', ...parent, '--parent-id', 'branch', ...trust);
  const crl = place.write('crl.pem', Buffer.from(await root.client.generateCRL({}, admin), 'base64'));
  openssl('crl', '-in', crl, '-noout', '-verify', '-CAfile', place.path('root/ca-cert.pem'));
}

function writeFabricHome(place) {
  for (const [from, to] of [['ca-cert.pem'], ['ca-chain.pem'], ['ca-key.pem', 'msp/keystore/1_sk']]) cpSync(place.path(`branch/${from}`), place.path(`old/${to ?? from}`));
  place.write('old/msp/keystore/0_sk', openssl('genpkey', '-algorithm', 'EC', '-pkeyopt', 'ec_paramgen_curve:P-256'));
  place.write('old/fabric-ca-server-config.yaml', 'port: 0\nca:\n  name: old\ndb:\n  datasource: own.db\ntls:\n  certfile: absent.pem\n');
  execFileSync('sqlite3', [place.path('old/own.db'), `ATTACH '${place.path('branch/ca.db')}' AS hanse;
    CREATE TABLE users AS SELECT id, password_hash AS token, type, affiliation, attributes, enrollments AS state, max_enrollments,
      wrong_passwords AS incorrect_password_attempts FROM hanse.identities;
    CREATE TABLE affiliations (name);
    CREATE TABLE certificates AS SELECT owner AS id, 'good' AS status, reason, NULL AS revoked_at, pem FROM hanse.certificates`]);
}

export const run = () => inWorkplace('keys', async place => {
  const uriOf = createToken(place);
  place.createCa('root', '--key', uriOf('root'));
  assert(!existsSync(place.path('root/ca-key.pem')));
  const root = await place.startCa('root');
  await createIntermediate(place, root);

  const branch = await place.startCa('branch', 'root'), enrolled = await enroll(branch.client, 'admin', 'adminpw');
  checkChain(place, enrolled);
  await rejectsWith(root.client.newIdentityService().getAll(enrolled.user), 20);
  await assert.rejects(enroll(branch.client, 'admin', 'adminpw', { profile: 'ca' }), /path length/);
  await branch.stop();

  writeFabricHome(place);
  place.fails(/does not match the CA certificate/, ['ca', 'import', 'old', 'imported', '--key', 'old/msp/keystore/0_sk']);
  const imported = place.attempt(['ca', 'import', 'old', 'imported']);
  assert.equal(imported.status, 0, imported.stderr);
  assert.match(imported.stdout, /"old": 1 identities, 0 affiliations, 1 certificates/);
  assert.match(imported.stderr, /old TLS certificate is not kept: .*absent\.pem/);
  const { client } = await place.startCa('imported', 'root');
  await client.newIdentityService().getOne('admin', enrolled.user);
  checkChain(place, await enroll(client, 'admin', 'adminpw'));

  place.createCa('other', '--key', uriOf('other'));
  place.write('other/ca.ini', read(place.dir, 'root/ca.ini'));
  place.fails(/device's key does not match/, ['ca', 'run', 'other']);
  chmodSync(place.path('root/ca.ini'), 0o666);
  place.fails(/writable by other users/, ['ca', 'run', 'root']);
});
