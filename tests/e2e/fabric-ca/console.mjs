// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's page of Fabric identities in Chromium: register, issue, revoke, and download the revocation list.
//   --shots FOLDER   pictures of it, in both languages
import assert from 'node:assert/strict';
import { choose, look, press, see, type, withBrowser } from '../../console/browser.mjs';
import { clientOf, createRequest, enroll, inWorkplace, openssl, read } from './clients.mjs';

async function downloaded(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return download.path();
}

async function usePage(place, page, dev) {
  const [{ url, name }] = dev.fabric.cas, root = place.path('dev/organizations/fabric-ca/org1/ca-cert.pem');
  const client = clientOf({ url, caName: name, tlsCACerts: { pem: [read(root)] } }), row = page.locator('[data-identity=ann]');
  await page.goto(dev.nodes[0].console);
  await page.getByRole('link', { name: 'Fabric identities' }).click();
  await type(page, 'New ID', 'ann');
  await choose(page, 'Type', 'admin');
  await type(page, 'Attributes', 'desk = fx');
  await type(page, 'Affiliation', 'org9');
  await press(page, 'Register');
  await see(page, "'org9' does not exist");
  await type(page, 'Affiliation', 'org1.department1');
  await press(page, 'Register');
  const secret = await page.locator('[data-secret]').textContent();
  await see(row, 'desk=fx');
  await enroll(client, 'ann', secret);

  await type(page, 'Registered ID', 'ann');
  await type(page, 'Certificate request (PEM)', createRequest('ann').csr);
  await press(page, 'Issue');
  const certificate = await downloaded(page, 'Download the certificate');
  assert.match(openssl('verify', '-CAfile', root, certificate), /OK/);
  await look(page, 'identities');
  await type(page, 'New ID', 'bob');
  await type(page, 'Registered ID', 'bob');
  assert.doesNotMatch(await page.locator('main').innerText(), /Enrolment secret|Download the certificate/);

  await type(page, 'Find an ID', 'AN');
  await press(row, 'Revoke: ann');
  await press(page.getByRole('dialog'), 'Revoke');
  await see(row, 'revoked');
  await assert.rejects(enroll(client, 'ann', secret), /Authentication failure/);
  const crl = await downloaded(page, 'Download the CRL');
  assert.throws(() => openssl('verify', '-crl_check', '-CRLfile', crl, '-CAfile', root, certificate), /certificate revoked/);
  const trail = place.run(['console', 'dev/node0', 'audit']);
  assert.match(trail, /ca-revoke/);
  assert(!trail.includes(secret));
}

export const run = () => inWorkplace('console', async place => {
  const dev = await place.startDev();
  await withBrowser(async newTab => usePage(place, await newTab(), dev));
});
