// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation of `hanse dev --fabric`: its CA, its wallet, and calls to its peer with the Gateway SDK.
import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { cpSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fabricTests } from '../fabric/channel.mjs';
import { caTests, clientOf, enroll, read, require, userOf } from './clients.mjs';

const requireGateway = createRequire(join(fabricTests, 'package.json'));
const grpc = requireGateway('@grpc/grpc-js'), sdk = requireGateway('@hyperledger/fabric-gateway');
process.env.no_grpc_proxy = 'localhost';
export const kWriter = { name: 'vault.writer', value: 'true', ecert: true };
export const detailsOf = error => `${error.message} ${error.details?.[0]?.message}`;

export function copyVault(place) {
  cpSync(join(caTests, 'chaincode'), place.path('vault'), { recursive: true });
  symlinkSync(join(fabricTests, 'node_modules'), place.path('vault/node_modules'));
}

// Reads an organisation's connection profile and wallet. `address` replaces that of the profile's peer.
export async function openOrganisation(place, name, { address, channel = 'mychannel' } = {}) {
  const home = place.path(`dev/organizations/peerOrganizations/${name}.example.com`), profile = JSON.parse(read(home, `connection-${name}.json`));
  assert.deepEqual(require('yaml').parse(read(home, `connection-${name}.yaml`)), profile);
  const { mspid, peers, certificateAuthorities } = profile.organizations[profile.client.organization];
  const wallet = await require('fabric-network').Wallets.newFileSystemWallet(place.path(`dev/wallet/${name}`));
  const authority = profile.certificateAuthorities[certificateAuthorities[0]], peer = profile.peers[peers[0]];
  const client = clientOf(authority), admin = await userOf(await wallet.get('admin'));

  async function withNetwork({ certificate, privateKey }, body) {
    const connection = new grpc.Client(address ?? new URL(peer.url).host, grpc.credentials.createSsl(Buffer.from(peer.tlsCACerts.pem)), { 'grpc.enable_http_proxy': 0 });
    const identity = { mspId: mspid, credentials: Buffer.from(certificate) }, signer = sdk.signers.newPrivateKeySigner(createPrivateKey(privateKey));
    return body(sdk.connect({ client: connection, identity, signer, hash: sdk.hash.sha256 }).getNetwork(channel)).finally(() => connection.close());
  }

  return {
    client, admin, wallet, profile, home, channel, withNetwork, caUrl: authority.url,
    async add(id, attrs) { return enroll(client, id, await client.register({ enrollmentID: id, affiliation: `${name}.department1`, attrs }, admin)); },
    submit: (identity, chaincode, ...args) => withNetwork(identity, async network => Buffer.from(await network.getContract(chaincode).submitTransaction(...args)).toString()),
  };
}
