// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks of pseudonyms that run on both kinds of peer. They need the chaincode `vault`, and an auditor at org1's CA.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { takePseudonym } from '../../../examples/fabric/pseudonyms.js';
import { load } from '../fabric/channel.mjs';
import { until } from '../harness/chain.mjs';
import { openssl } from './clients.mjs';
import { detailsOf, kWriter } from './organisation.mjs';

const { issue } = await load('wire/certificates.mjs');
const { readOrganisation } = await load('wire/identities.mjs');
const { common } = await load('wire/messages.mjs');

const kCa = 'dev/organizations/fabric-ca/org1';
export const kAsAuditor = ['--auditor-key', 'auditor.key', '--ca-cert', `${kCa}/ca-cert.pem`];

// The CA must be restarted afterwards.
export function appointAuditor(place) {
  openssl('genrsa', '-out', place.path('auditor.key'), '2048');
  const auditor = place.write('auditor.pem', openssl('pkey', '-in', place.path('auditor.key'), '-pubout'));
  place.configure(kCa, { auditor_key: auditor, attributes: kWriter.name });
}

// Writes an MSP directory as fabric-ca-client does, and returns the command that gets pseudonyms for it.
export function orderOf(place, org, name, { certificate, privateKey }) {
  for (const directory of ['signcerts', 'keystore']) mkdirSync(place.path(`${name}/msp/${directory}`), { recursive: true });
  for (const entry of ['cacerts', 'config.yaml']) cpSync(join(org.home, 'msp', entry), place.path(`${name}/msp/${entry}`), { recursive: true });
  place.write(`${name}/msp/signcerts/cert.pem`, certificate);
  place.write(`${name}/msp/keystore/1234_sk`, privateKey);
  return ['ca', 'pseudonyms', org.caUrl, '--msp', `${name}/msp`, '--out', `${name}/pseudonyms`];
}

// Commits a transaction, and saves its block as block.pb. Returns the transaction's ID and the block.
const putAndSaveBlock = (place, org, identity, key) => org.withNetwork(identity, async network => {
  const submitted = await network.getContract('vault').submitAsync('Put', { arguments: [key] }), id = submitted.getTransactionId();
  assert((await submitted.getStatus()).successful);
  const block = Buffer.from(await network.getContract('qscc').evaluateTransaction('GetBlockByTxID', org.channel, id));
  place.write('block.pb', block);
  return { id, block };
});

// Replaces the last transaction's signature with another transaction's.
function withSignatureOf(block, other) {
  const envelopeIn = bytes => common.Envelope.deserializeBinary(common.Block.deserializeBinary(bytes).getData().getDataList_asU8().at(-1));
  const changed = common.Block.deserializeBinary(block), envelope = envelopeIn(block);
  envelope.setSignature(envelopeIn(other).getSignature_asU8());
  changed.getData().setDataList([envelope.serializeBinary()]);
  return changed.serializeBinary();
}

// `ann` is a vault.writer, and `bob` is not. Leaves four unused pseudonyms in ann/pseudonyms, and one in bob/pseudonyms.
export async function submitAndTrace(place, org, ann, bob) {
  const orders = { ann: orderOf(place, org, 'ann', ann), bob: orderOf(place, org, 'bob', bob) };
  assert.match(place.run([...orders.ann, '--count', '2', '--attribute', kWriter.name]), /^added 2 pseudonyms to ann\/pseudonyms\/unused, valid until 20/);
  place.run([...orders.ann, '--count', '4', '--attribute', kWriter.name, '--name', 'ca-org1']);
  place.fails(/required attributes are missing: \[vault.writer]/, [...orders.bob, '--attribute', kWriter.name]);
  place.run([...orders.bob, '--count', '2']);
  assert.equal(statSync(place.path('ann/pseudonyms/unused')).mode & 0o777, 0o700);

  const anonymous = takePseudonym(place.path('bob/pseudonyms')), writers = new Set(), sent = [];
  await assert.rejects(org.submit(anonymous, 'vault', 'Put', 'b'), error => /not a vault\.writer/.test(detailsOf(error)));
  for (const key of ['p0', 'p1']) {
    const { id, block } = await putAndSaveBlock(place, org, takePseudonym(place.path('ann/pseudonyms')), key);
    sent.push({ id, block });
    writers.add(await org.submit(anonymous, 'vault', 'Writer', key));
    for (const source of [kAsAuditor, ['--dir', kCa]]) assert.equal(place.run(['ca', 'trace', 'block.pb', '--tx', id, ...source]), 'ann\n');
  }
  assert.equal(writers.size, 2);
  for (const writer of writers) assert.match(writer, /^x509::\/OU=client\/CN=[a-zA-Z]{24}::/);
  assert.equal(readdirSync(place.path('ann/pseudonyms/unused')).length, 4);
  assert.equal(place.run(['ca', 'trace', place.write('bob.pem', anonymous.certificate), ...kAsAuditor]), 'bob\n');

  place.fails(/has no transaction/, ['ca', 'trace', 'block.pb', '--tx', sent[0].id, ...kAsAuditor]);
  place.fails(/with --ca-cert/, ['ca', 'trace', 'block.pb', '--tx', sent[1].id, '--auditor-key', 'auditor.key']);
  place.write('forged.pb', withSignatureOf(sent[1].block, sent[0].block));
  place.fails(/did not sign it/, ['ca', 'trace', 'forged.pb', '--tx', sent[1].id, ...kAsAuditor]);
}

// Revokes ann, and checks that the channel then rejects her certificate and her pseudonyms, but not bob's pseudonym.
export async function revokeAndReject(place, org, ann, { isLinked = false } = {}) {
  await org.client.revoke({ enrollmentID: 'ann', reason: 'keycompromise' }, org.admin);
  place.fails(/status 401/, orderOf(place, org, 'ann', ann));
  const used = takePseudonym(place.path('ann/pseudonyms'));
  const isRejected = identity => org.submit(identity, 'vault', 'Put', 'late').then(() => false, error => /access denied|revoked/.test(detailsOf(error)));
  if (isLinked) await until('the peer rejects the identity before the channel does', 30_000, () => isRejected(ann));
  place.run(['channel', 'update', org.channel, '--dir', 'dev', '--revoke', `Org1MSP=${kCa}/crl.pem`]);
  await until('the revoked identity is rejected', 30_000, () => isRejected(ann));
  for (const pseudonym of [used, takePseudonym(place.path('ann/pseudonyms'))]) assert(await isRejected(pseudonym));
  await org.submit(takePseudonym(place.path('bob/pseudonyms')), 'vault', 'Writer', 'p0');
}

// Returns what a client with an expired certificate gets from a query and from the chaincode's events: a result or an error.
export function readWhenExpired(org) {
  const { certificate, key } = issue(readOrganisation('Org1MSP', org.home, 'org1.example.com', 'peers/peer0.org1.example.com').ca, { lifeMs: 1000 });
  assert(Date.parse(new X509Certificate(certificate).validTo) < Date.now());
  const firstEvent = async network => {
    const events = await network.getChaincodeEvents('vault', { startBlock: 0n });
    return (await events[Symbol.asyncIterator]().next().finally(() => events.close())).value.eventName;
  };
  return org.withNetwork({ certificate, privateKey: key.export({ type: 'pkcs8', format: 'pem' }) }, async network => ({
    query: await network.getContract('vault').evaluateTransaction('Writer', 'p0').then(bytes => Buffer.from(bytes).toString(), detailsOf),
    event: await firstEvent(network).catch(detailsOf),
  }));
}
