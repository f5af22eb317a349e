// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ways to make a transaction malformed or unusual. Each is given the options of encodeTransaction() and the generator.
//
// Inputs on which Fabric crashes, hangs or chooses a code at random are left out, because they have no result to compare.
// README.md lists them.
import { X509Certificate } from 'node:crypto';
import { issue } from '../wire/certificates.mjs';
import { children, element, read, sequence } from '../wire/der.mjs';
import { Identity, mirrored } from '../wire/identities.mjs';
import { sha256 } from '../wire/messages.mjs';
import { bytes, concat, kLayers, number } from './raw_transaction.mjs';

const hex = text => Buffer.from(text, 'hex');
const kSuffixes = {
  'an empty group': '7b7c', 'a group with a known number': '0b0c', 'nested groups': '7b08011201ff73747c', 'an open group': '7b', 'a stray group end': '7c',
  'a mismatched group end': '7b74', 'an unknown field': '7801', 'wire type 6': '7e', 'a truncated field': '7a05', 'field number 0': '0001',
  'a field number that is too high': '808080801001', 'a high field number in a group': '7b8080808010017c', 'a fixed32 with a known number': '0d01020304',
  'an overlong varint': '78ffffffffffffffffff02', 'a padded tag': 'f8800001',
};

const pem = (der, label = 'CERTIFICATE') => `-----BEGIN ${label}-----\n${der.toString('base64')}\n-----END ${label}-----\n`;
const derOf = identity => new X509Certificate(identity.certificate).raw;
const withText = (identity, text) => new Identity(identity.mspId, Buffer.from(text), identity.key);
const withSignature = (identity, change) => ({ creator: identity.creator, sign: message => change(identity.sign(message)) });
const kBrokenPem = '-----BEGIN CERTIFICATE-----\n!\n-----END CERTIFICATE-----\n';

// The DER of the same certificate with the other value of s.
export function mirroredCertificate(identity) {
  const [body, algorithm, signature] = children(read(derOf(identity)));
  return sequence(body.whole, algorithm.whole, element(0x03, Buffer.of(0), mirrored(signature.body.subarray(1))));
}

// Each turns an identity of the organisation into another signer.
const kSigners = {
  'a byte after the signature': one => withSignature(one, der => concat(der, hex('00'))),
  'bytes inside the signature': one => withSignature(one, der => sequence(read(der).body, Buffer.alloc(100, 0xff))),
  'a signature length that is not minimal': one => withSignature(one, der => concat(hex('3081'), der.subarray(1))),
  'a padded r': one => withSignature(one, der => sequence(...children(read(der)).map(({ body }, i) => element(2, Buffer.alloc(1 - i), body)))),
  'a high s': one => withSignature(one, mirrored),
  'a truncated signature': one => withSignature(one, der => der.subarray(0, -1)),
  'text around the certificate': one => withText(one, `comment\n${one.certificate}${'x'.repeat(20_000)}`),
  'text before the first line': one => withText(one, `comment${one.certificate}`),
  'text after the last line': one => withText(one, `${pem(derOf(one)).trimEnd()}x\n`),
  'a broken second block': one => withText(one, one.certificate + kBrokenPem),
  'a broken first block': one => withText(one, kBrokenPem + one.certificate),
  'another block first': one => withText(one, pem(hex('00'), 'X') + one.certificate),
  'another label': one => withText(one, pem(derOf(one), 'X')),
  'a PEM header, spaces and CRLF': one => withText(one, String(one.certificate).replace('\n', '\nName: value\n\n \t').replaceAll('\n', '\r\n')),
  'a byte after the certificate': one => withText(one, pem(concat(derOf(one), hex('00')))),
  'a certificate length that is not minimal': one => withText(one, pem(concat(hex('308300'), derOf(one).subarray(2)))),
  'a mirrored certificate': one => withText(one, pem(mirroredCertificate(one))),
  'only clientAuth': (_, org) => issue(org.ca, { units: ['peer'], isForTlsClients: true }),
  'no role': (_, org) => issue(org.ca, { units: ['sales'] }),
  'two roles': (_, org) => issue(org.ca, { units: ['peer', 'client'] }),
  'an expired certificate': (_, org) => issue(org.ca, { units: ['peer'], lifeMs: 2000 }),
  'no validity period': (_, org) => issue(org.ca, { units: ['peer'], lifeMs: 0 }),
  'a CA certificate': (_, org) => issue(org.ca, { units: ['peer'], isCa: true }),
  'an unknown CA': (_, org) => issue(issue(undefined, { mspId: org.mspId }), { units: ['peer'] }),
  'an unknown MSP': one => new Identity('Nobody', one.certificate, one.key),
};

// Fabric gives no result for transactions that follow one in which it cannot decode these layers.
const kOuterLayers = ['payload', 'header', 'transaction', 'action', 'action payload', 'endorsed action', 'endorsement', 'response payload', 'chaincode action', 'response'];
function damageOnce(tx, layer, change) {
  tx.damage = (name, part) => (name === layer ? change(part) : part);
  tx.endsBlock = kOuterLayers.includes(layer);
}

const hashedWrite = key => ({ key: sha256(key), value: sha256('value') });

const kParts = {
  'no id': tx => { tx.txId = ''; },
  'a wrong id': tx => { tx.txId = 'x'.repeat(300); },
  'an epoch': tx => { tx.epoch = 1; },
  'an empty nonce': tx => { tx.nonce = Buffer.alloc(0); },
  'the type MESSAGE': tx => { tx.type = 0; },
  'the type CONFIG_UPDATE': tx => { tx.type = 2; },
  'another channel': tx => { tx.channel = 'other'; },
  'two actions': tx => { tx.actionCount = 2; },
  'no proposal payload': tx => { tx.input = Buffer.alloc(0); },
  'a wrong proposal hash': tx => damageOnce(tx, 'proposal hash', sha256),
  'no chaincode action': tx => damageOnce(tx, 'chaincode action', () => Buffer.alloc(0)),
  'no header extension': tx => damageOnce(tx, 'header extension', () => Buffer.alloc(0)),
  'an unknown field in the envelope': tx => damageOnce(tx, 'envelope', part => concat(part, number(3, 1))),
  'many empty ranges': tx => damageOnce(tx, 'key set', part => concat(part, Array(1000).fill(hex('1200')))),
  'no version': tx => { tx.version = ''; },
  'no version and a malformed set': tx => damageOnce(Object.assign(tx, { version: '' }), 'key set', () => hex('ff')),
  'an answer of another chaincode': tx => { tx.answeringChaincode = 'other'; },
  'an event of another chaincode': tx => { tx.eventChaincode = 'other'; },
  'an undefined chaincode': tx => Object.assign(tx, { chaincode: 'undefined', namespaces: [] }),
  'a namespace twice': tx => tx.namespaces.push({ name: tx.chaincode }),
  'a collection twice': tx => tx.namespaces[0].collections.push(...['x', 'y'].map(key => ({ name: 'pair', writes: [hashedWrite(key)] }))),
  'an unnamed collection': (tx, { pick }) => tx.namespaces[0].collections.push({
    name: '', reads: [{ key: 'k1', version: pick([undefined, { block: 1, tx: 0 }]) }] }),
  'an undefined collection': tx => tx.namespaces[0].collections.push({ name: 'undefined', reads: [{ key: sha256('x') }] }),
  'a purge with a value': tx => tx.namespaces[0].collections.push({ name: 'own', writes: [{ ...hashedWrite('purged'), isPurge: true }] }),
  'both forms of range results': tx => tx.namespaces[0].ranges.push({ start: 'y', end: 'z', isExhausted: true, reads: [], before: bytes(5, number(1, 2)) }),
  'an inclusive end before the start': tx => tx.namespaces[0].ranges.push({ start: 'z', end: 'k1', reads: [] }),
  'a key that starts with an underscore': tx => tx.namespaces[0].writes.push({ key: '_key', value: '{"_id":1}' }),
  'an empty key': tx => tx.namespaces[0].writes.push({ key: '', value: 'value' }),
  '300 useless endorsements first': tx => tx.endorsers.unshift(...Array(300).fill({ creator: hex('00'), sign: () => hex('00') })),
  'an endorser twice': (tx, { orgs }) => { tx.endorsers = [orgs[0].node, kSigners['a mirrored certificate'](orgs[0].node)]; },
};

const entries = (table, entry) => Object.entries(table).map(([name, value]) => entry(name, value));

// Three families of [name, mutate(tx, generator)]. The generator chooses each family equally often.
export const kMutations = [
  Object.entries(kParts),
  [
    ...entries(kSigners, (name, change) => [`creator: ${name}`, (tx, { orgs }) => { tx.signer = change(orgs[0].user, orgs[0]); }]),
    ...entries(kSigners, (name, change) => [`endorser: ${name}`, (tx, { orgs }) => { tx.endorsers = [change(orgs[0].node, orgs[0]), orgs[1].node]; }]),
  ],
  kLayers.flatMap(layer => [
    ...entries(kSuffixes, (name, suffix) => [`${layer}: ${name}`, tx => damageOnce(tx, layer, part => concat(part, hex(suffix)))]),
    ...[1, 2, 3, 4, 5].map(field => [`${layer}: 0xff in field ${field}`, tx => damageOnce(tx, layer, part => concat(bytes(field, hex('ff')), part))]),
  ]),
];
