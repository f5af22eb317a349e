// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Identities from the CAs of `hanse dev --fabric` on its channel: attributes in chaincode, pseudonyms, and revocation.
import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { fabricTests } from '../fabric/channel.mjs';
import { until } from '../harness/chain.mjs';
import { caTests, clientOf, createRequest, enroll, inWorkplace, openssl, read, require, userOf } from './clients.mjs';

const requireGateway = createRequire(join(fabricTests, 'package.json'));
const grpc = requireGateway('@grpc/grpc-js'), sdk = requireGateway('@hyperledger/fabric-gateway');
process.env.no_grpc_proxy = 'localhost';
const kWriter = { name: 'vault.writer', value: 'true', ecert: true };
const detailsOf = error => `${error.message} ${error.details?.[0]?.message}`;

// Reads an organisation's connection profile and wallet.
async function openOrganisation(place, name) {
  const stem = `dev/organizations/peerOrganizations/${name}.example.com/connection-${name}`, profile = JSON.parse(read(place.dir, `${stem}.json`));
  assert.deepEqual(require('yaml').parse(read(place.dir, `${stem}.yaml`)), profile);
  const { mspid, peers, certificateAuthorities } = profile.organizations[profile.client.organization];
  const wallet = await require('fabric-network').Wallets.newFileSystemWallet(place.path(`dev/wallet/${name}`));
  const client = clientOf(profile.certificateAuthorities[certificateAuthorities[0]]), admin = await userOf(await wallet.get('admin'));
  const peer = profile.peers[peers[0]];
  return {
    client, admin, wallet, profile,
    async add(id, attrs) { return enroll(client, id, await client.register({ enrollmentID: id, affiliation: `${name}.department1`, attrs }, admin)); },
    async submit({ certificate, privateKey }, chaincode, ...args) {
      const connection = new grpc.Client(new URL(peer.url).host, grpc.credentials.createSsl(Buffer.from(peer.tlsCACerts.pem)), { 'grpc.enable_http_proxy': 0 });
      const identity = { mspId: mspid, credentials: Buffer.from(certificate) }, signer = sdk.signers.newPrivateKeySigner(createPrivateKey(privateKey));
      const contract = sdk.connect({ client: connection, identity, signer, hash: sdk.hash.sha256 }).getNetwork('mychannel').getContract(chaincode);
      return Buffer.from(await contract.submitTransaction(...args).finally(() => connection.close())).toString();
    },
  };
}

async function submitFromWallet({ profile, wallet }) {
  const gateway = new (require('fabric-network').Gateway)();
  try {
    await gateway.connect(profile, { wallet, identity: 'User1@org1.example.com', discovery: { enabled: true, asLocalhost: true } });
    await (await gateway.getNetwork('mychannel')).getContract('basic').submitTransaction('InitLedger');
  } finally { gateway.disconnect(); }
}

async function requestPseudonyms(org, owner) {
  const requests = [createRequest('ann'), createRequest('ann')];
  const body = { certificate_requests: requests.map(one => one.csr), attr_reqs: [{ name: kWriter.name }] };
  const { result } = await org.client._fabricCAClient.post('pseudonyms', body, owner.user.getSigningIdentity());
  return result.Certs.map((encoded, i) => ({ certificate: Buffer.from(encoded, 'base64').toString(), privateKey: requests[i].privateKey }));
}

async function usePseudonyms(place, org, owner) {
  const pseudonyms = await requestPseudonyms(org, owner), writers = [];
  for (const [i, pseudonym] of pseudonyms.entries()) {
    await org.submit(pseudonym, 'vault', 'Put', `p${i}`);
    writers.push(await org.submit(pseudonym, 'vault', 'Writer', `p${i}`));
    assert.match(writers[i], /^x509::\/OU=client\/CN=[a-zA-Z]{24}::/);
  }
  assert.notEqual(writers[0], writers[1]);
  const trace = ['ca', 'trace', place.write('pseudonym.pem', pseudonyms[0].certificate)];
  assert.equal(place.run([...trace, '--dir', 'dev/organizations/fabric-ca/org1']), 'ann\n');
  assert.equal(place.run([...trace, '--auditor-key', 'auditor.key']), 'ann\n');
  openssl('genrsa', '-out', place.path('other.key'), '2048');
  place.fails(/another auditor's key/, [...trace, '--auditor-key', 'other.key']);
  return pseudonyms[0];
}

// Restarts after kill -9, with an auditor at org1's CA, while another program has the port of the orderers' CA.
async function restart(place, dev) {
  await dev.stop('SIGKILL');
  openssl('genrsa', '-out', place.path('auditor.key'), '2048');
  const auditor = place.write('auditor.pem', openssl('pkey', '-in', place.path('auditor.key'), '-pubout'));
  place.configure('dev/organizations/fabric-ca/org1', { auditor_key: auditor, attributes: kWriter.name });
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

  cpSync(join(caTests, 'chaincode'), place.path('vault'), { recursive: true });
  symlinkSync(join(fabricTests, 'node_modules'), place.path('vault/node_modules'));
  await place.start('vault is running', 'chaincode', 'run', 'vault', '--name', 'vault', '--dir', 'dev');
  await org1.submit(ann, 'vault', 'Put', 'a');
  await org2.submit(eve, 'vault', 'Put', 'e');
  await assert.rejects(org1.submit(bob, 'vault', 'Put', 'b'), error => /not a vault\.writer/.test(detailsOf(error)));
  assert.match(await org1.submit(bob, 'vault', 'Writer', 'a'), /^x509::\/OU=org1[/+]OU=client[/+]OU=department1\/CN=ann::/);
  const pseudonym = await usePseudonyms(place, org1, ann);

  await org1.client.revoke({ enrollmentID: 'ann', reason: 'keycompromise' }, org1.admin);
  await org1.submit(ann, 'vault', 'Put', 'until the channel has the list');
  place.write('crl.pem', Buffer.from(await org1.client.generateCRL({}, org1.admin), 'base64'));
  place.run(['channel', 'update', 'mychannel', '--dir', 'dev', '--revoke', 'Org1MSP=crl.pem']);
  const isRejected = identity => org1.submit(identity, 'vault', 'Put', 'late').then(() => false, error => /access denied|revoked/.test(detailsOf(error)));
  await until('the revoked identity is rejected', 10_000, () => isRejected(ann));
  assert(await isRejected(pseudonym));
  await org1.submit(bob, 'vault', 'Writer', 'a');
});
