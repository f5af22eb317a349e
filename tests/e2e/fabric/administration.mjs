// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the stages do as a channel's administrators: replace an orderer's keys, and send updates without the hanse command.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { load } from './channel.mjs';

const { configEnvelopeOf, configUpdate, updateEnvelope } = await load('wire/configuration.mjs');
const { common, decode } = await load('wire/messages.mjs');
const { payloadOf } = await load('wire/network.mjs');

export const kRsa = ['rsa:2048'];
export const ecKey = curve => ['ec', '-pkeyopt', `ec_paramgen_curve:${curve}`];
export const onlyFile = (folder, ending) => join(folder, readdirSync(folder).find(name => name.endsWith(ending)));
const ordererOrganisation = chain => join(chain.dir, 'organizations/ordererOrganizations/example.com');
export const ordererPath = (chain, i, path) => join(ordererOrganisation(chain), `orderers/orderer${i === 0 ? '' : i + 1}.example.com`, path);

export function giveNewKey(certificate, key, authority, keyType = ecKey('P-256')) {
  const subject = `/${new X509Certificate(readFileSync(certificate)).subject.replaceAll('\n', '/')}`;
  execFileSync('openssl', ['req', '-x509', '-newkey', ...keyType, '-noenc', '-keyout', key, '-out', certificate,
    '-subj', subject, '-addext', 'basicConstraints=critical,CA:FALSE', '-addext', 'subjectAltName=DNS:localhost',
    '-CA', onlyFile(authority, '.pem'), '-CAkey', onlyFile(authority, '_sk')], { stdio: 'pipe' });
}

export function replaceOrdererTlsKey(chain, i, keyType) {
  giveNewKey(ordererPath(chain, i, 'tls/server.crt'), ordererPath(chain, i, 'tls/server.key'), join(ordererOrganisation(chain), 'tlsca'), keyType);
}

export const waitUntilReady = (chain, i, channel = 'mychannel') => until(`node${i} is ready on ${channel}`, 60_000, async () => {
  const response = await fetch(`${chain.console(i)}/readyz?channel=${channel}`);
  assert(response.ok, await response.text());
  return true;
});

// Sends the update that `change` makes to the channel group, signed by all administrators. Returns the orderer's {status, info}.
export async function broadcastUpdate(network, change) {
  const response = await network.peers[0].process(network.proposal({ chaincode: 'cscc', args: ['GetConfigBlock', network.channel] }));
  const { config } = configEnvelopeOf(decode(common.Block, payloadOf(response)));
  const admins = [network.ordererOrg, ...network.orgs].map(org => org.admin);
  return network.orderers[0].broadcast(updateEnvelope(configUpdate(network.channel, config, change), admins, { signer: admins[0] }));
}
