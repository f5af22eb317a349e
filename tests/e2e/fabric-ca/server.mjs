// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse ca run`: the client's services, crashes, a burst of enrolments, and bad requests.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { request } from 'node:https';
import { enroll, inWorkplace, openssl, read, rejectsWith } from './clients.mjs';

async function useServices(place, client, admin) {
  const affiliations = client.newAffiliationService(), identities = client.newIdentityService();
  await affiliations.create({ name: 'bank.fx.london', force: true }, admin);
  const secret = await client.register({ enrollmentID: 'ann', affiliation: 'bank.fx', role: 'peer', maxEnrollments: 1 }, admin);
  await rejectsWith(client.register({ enrollmentID: 'ann', affiliation: '' }, admin), 74);
  const ann = await enroll(client, 'ann', secret, { profile: 'tls' });
  await assert.rejects(enroll(client, 'ann', secret), /Authentication failure/);
  await rejectsWith(identities.getAll(ann.user), 71);
  assert.match(openssl('verify', '-purpose', 'sslserver', '-CAfile', place.path('ca/ca-cert.pem'), place.write('ann.pem', ann.certificate)), /OK/);

  await identities.update('ann', { attrs: [{ name: 'desk', value: 'fx' }] }, admin);
  await affiliations.update('bank.fx', { name: 'bank.rates', force: true }, admin);
  const renewed = new X509Certificate((await client.reenroll(ann.user, [{ name: 'desk', optional: false }])).certificate);
  assert.equal(renewed.subject, 'OU=bank + OU=peer + OU=rates\nCN=ann');
  assert(renewed.raw.includes('{"attrs":{"desk":"fx"}}'));
  assert.deepEqual((await identities.getAll(admin)).result.identities.map(one => one.id), ['admin', 'ann']);
  assert.equal((await client.newCertificateService().getCertificates({ id: 'ann', notrevoked: true }, admin)).result.certs.length, 2);
  await rejectsWith(identities.delete('ann', admin), 56);
}

function send(url, ca, method, path, body = '') {
  return new Promise((done, fail) => {
    request(`${url}${path}`, { method, ca, agent: false }, response => done(response.resume().statusCode)).on('error', fail).end(body);
  });
}

async function sendBadRequests(url, ca) {
  assert.equal(await send(url, ca, 'GET', '/enroll'), 405);
  assert.equal(await send(url, ca, 'POST', '/register', '{}'), 401);
  assert.equal(await send(url, ca, 'POST', '/cainfo', '['.repeat(100_000)), 400);
  assert.equal(await send(url, ca, 'POST', '/cainfo', ' '.repeat(140_000)), 413);
  assert.equal(await send(url, ca, 'HEAD', '/api/v1/cainfo'), 200);
}

// Whatever the CA confirmed before it was killed must exist afterwards.
async function crashWhileRegistering(place, server, admin) {
  const confirmed = [];
  async function registerUntilKilled(prefix) {
    for (let i = 0; ; i++) {
      if (!await server.client.register({ enrollmentID: prefix + i, affiliation: '' }, admin).catch(() => '')) return;
      if (confirmed.push(prefix + i) === 6) await server.stop('SIGKILL');
    }
  }
  await server.client.revoke({ enrollmentID: 'ann' }, admin);
  await Promise.all(['a', 'b', 'c'].map(registerUntilKilled));
  assert(confirmed.length >= 6);
  const restarted = await place.startCa('ca');
  const stored = (await restarted.client.newIdentityService().getAll(admin)).result.identities.map(one => one.id);
  assert.deepEqual(confirmed.filter(id => !stored.includes(id)), []);
  const crl = place.write('crl.pem', Buffer.from(await restarted.client.generateCRL({}, admin), 'base64'));
  assert.throws(() => openssl('verify', '-crl_check', '-CRLfile', crl, '-CAfile', place.path('ca/ca-cert.pem'), place.path('ann.pem')), /certificate revoked/);
  return restarted;
}

async function lockAndUnlock(place, client) {
  for (let i = 0; i < 2; i++) await assert.rejects(enroll(client, 'admin', 'guess'), /Authentication failure/);
  await assert.rejects(enroll(client, 'admin', 'adminpw'), /max incorrect password limit of 2/);
  place.fails(/not registered/, ['ca', 'password', 'ca', 'nobody', '--password-file', '-'], 'x');
  place.run(['ca', 'password', 'ca', 'admin', '--password-file', place.write('new.txt', Buffer.from('\ufeffnëw\r\n', 'utf16le'))]);
  await enroll(client, 'admin', 'nëw');
}

// A hash takes about half a second at this cost. If it blocked the CA, only one or two lists would finish meanwhile.
async function listWhileHashing(place, admin) {
  place.configure('ca', { password_cost: 13 });
  const { client } = await place.startCa('ca');
  let isHashing = true, listCount = 0;
  const registered = client.register({ enrollmentID: 'slow', affiliation: '' }, admin).finally(() => { isHashing = false; });
  for (; isHashing; listCount++) await client.newAffiliationService().getAll(admin);
  await registered;
  assert(listCount >= 4, `only ${listCount} requests finished during a hash`);
}

export const run = () => inWorkplace('server', async place => {
  place.createCa('ca', '--org', 'Bank');
  place.fails(/not empty/, ['ca', 'new', 'ca', '--password-file', '-'], 'other');
  place.configure('ca', { password_cost: 4, password_attempts: 2 });
  const server = await place.startCa('ca'), { user: admin } = await enroll(server.client, 'admin', 'adminpw');
  await useServices(place, server.client, admin);
  await sendBadRequests(server.url, read(place.dir, 'ca/ca-cert.pem'));
  const restarted = await crashWhileRegistering(place, server, admin);
  await lockAndUnlock(place, restarted.client);
  assert.deepEqual(await restarted.stop('SIGTERM'), [0, null]);
  assert.doesNotMatch(server.said + restarted.said, /adminpw|guess/);
  await listWhileHashing(place, admin);
});
