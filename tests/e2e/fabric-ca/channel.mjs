// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Identities from the CAs of `hanse dev --fabric` on its channel: attributes in chaincode, pseudonyms, and revocation.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer } from 'node:net';
import { takePseudonym } from '../../../examples/fabric/pseudonyms.js';
import { enroll, inWorkplace, openssl, read, require } from './clients.mjs';
import { copyVault, detailsOf, kWriter, openOrganisation } from './organisation.mjs';
import { appointAuditor, kAsAuditor, orderOf, readWhenExpired, revokeAndReject, submitAndTrace } from './pseudonyms.mjs';

async function submitFromWallet({ profile, wallet }) {
  const gateway = new (require('fabric-network').Gateway)();
  try {
    await gateway.connect(profile, { wallet, identity: 'User1@org1.example.com', discovery: { enabled: true, asLocalhost: true } });
    await (await gateway.getNetwork('mychannel')).getContract('basic').submitTransaction('InitLedger');
  } finally { gateway.disconnect(); }
}

// `hanse chaincode` uses each pseudonym once, and never falls back to the administrator's certificate.
function invokeWithPseudonyms(place, org2, eve) {
  const invoke = ['chaincode', 'invoke', 'vault', 'Put', 'c', '--dir', 'dev', '--pseudonyms', 'ann/pseudonyms', '-o', 'json'];
  const { id } = JSON.parse(place.run(invoke));
  const query = ['chaincode', 'query', 'qscc', 'GetBlockByTxID', 'mychannel', id, '--dir', 'dev'];
  place.write('block.pb', place.attempt(query, Buffer.alloc(0), 'buffer').stdout);
  assert.equal(place.run(['ca', 'trace', 'block.pb', '--tx', id, ...kAsAuditor]), 'ann\n');

  const order = orderOf(place, org2, 'eve', eve), writer = ['chaincode', 'query', 'vault', 'Writer', 'p0', '--dir', 'dev', '--pseudonyms'];
  place.fails(/cannot reach .*certificate/, [...order, '--tls-ca', 'dev/organizations/fabric-ca/org1/ca-cert.pem']);
  place.run([...order, '--count', '1']);
  place.run([...writer, 'eve/pseudonyms', '--org', 'Org2MSP']);
  place.fails(/no unexpired pseudonym left/, [...writer, 'eve/pseudonyms', '--org', 'Org2MSP']);
  place.fails(/must name a directory/, [...writer, '']);
  const [used] = readdirSync(place.path('eve/pseudonyms/used'));
  place.fails(/status 401/, ['ca', 'pseudonyms', org2.caUrl, '--msp', `eve/pseudonyms/used/${used}`, '--out', 'more']);
}

function traceFiles(place) {
  const { certificate } = takePseudonym(place.path('ann/pseudonyms')), trace = ['ca', 'trace', place.write('ann.pem', certificate)];
  place.fails(/with --ca-cert/, [...trace, '--auditor-key', 'auditor.key']);
  place.fails(/did not issue/, [...trace, '--auditor-key', 'auditor.key', '--ca-cert', 'dev/organizations/fabric-ca/org2/ca-cert.pem']);
  openssl('genrsa', '-out', place.path('other.key'), '2048');
  place.fails(/another auditor's key/, [...trace, '--auditor-key', 'other.key', '--ca-cert', 'dev/organizations/fabric-ca/org1/ca-cert.pem']);
  // A peer takes the first PEM block, whatever its label, and OpenSSL takes the first that is labelled CERTIFICATE.
  place.write('both.pem', read(place.dir, 'bob.pem').replaceAll('CERTIFICATE', 'NOTE') + certificate);
  place.fails(/more than one certificate/, ['ca', 'trace', 'both.pem', ...kAsAuditor]);
}

// Restarts after kill -9, with an auditor at org1's CA, while another program has the port of the orderers' CA.
async function restart(place, dev) {
  await dev.stop('SIGKILL');
  appointAuditor(place);
  const occupant = createServer().listen(Number(new URL(dev.fabric.cas[2].url).port), '127.0.0.1');
  await once(occupant, 'listening');
  const restarted = await place.startDev().finally(() => occupant.close());
  assert.match(restarted.said, /warning: cannot start the CA of OrdererMSP/);
}

export const run = () => inWorkplace('channel', async place => {
  const dev = await place.startDev(), first = Number(place.ports.at(-1));
  assert.deepEqual(dev.fabric.cas.map(({ name, url }) => [name, Number(new URL(url).port) - first + 7050]), [['ca-org1', 7054], ['ca-org2', 8054], ['ca-orderer', 9054]]);
  const org1 = await openOrganisation(place, 'org1'), org2 = await openOrganisation(place, 'org2');
  await enroll(org2.client, 'admin', 'adminpw');
  const ann = await org1.add('ann', [kWriter]), bob = await org1.add('bob', []), eve = await org2.add('eve', [kWriter]);
  await submitFromWallet(org1);
  await restart(place, dev);

  copyVault(place);
  await place.start('vault is running', 'chaincode', 'run', 'vault', '--name', 'vault', '--dir', 'dev');
  await org1.submit(ann, 'vault', 'Put', 'a');
  await org2.submit(eve, 'vault', 'Put', 'e');
  await assert.rejects(org1.submit(bob, 'vault', 'Put', 'b'), error => /not a vault\.writer/.test(detailsOf(error)));
  assert.match(await org1.submit(bob, 'vault', 'Writer', 'a'), /^x509::\/OU=org1[/+]OU=client[/+]OU=department1\/CN=ann::/);
  await submitAndTrace(place, org1, ann, bob);
  invokeWithPseudonyms(place, org2, eve);
  traceFiles(place);
  await revokeAndReject(place, org1, ann, { isLinked: true });
  await org1.submit(bob, 'vault', 'Writer', 'a');
  const { query, event } = await readWhenExpired(org1);
  assert.match(query, /identity expired/);
  assert.match(event, /identity expired/);
});
