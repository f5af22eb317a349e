// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a certificate authority issues: identities, roots and revocation lists. An authority is an Identity.
import { X509Certificate, generateKeyPairSync, randomBytes } from 'node:crypto';
import { children, element, integer, octets, read, sequence, toBigInt } from './der.mjs';
import { Identity } from './identities.mjs';
import { sha256 } from './messages.mjs';

const oid = hex => element(0x06, Buffer.from(hex, 'hex'));
const kEcdsaWithSha256 = sequence(oid('2a8648ce3d040302')), kTrue = element(0x01, Buffer.of(0xff));
const kCommonName = oid('550403'), kUnit = oid('55040b');
const kSubjectKey = oid('551d0e'), kKeyUsage = oid('551d0f'), kConstraints = oid('551d13'), kAuthorityKey = oid('551d23');
const kDayMs = 86_400_000;

const time = ms => element(0x17, Buffer.from(`${new Date(ms).toISOString().replace(/\D/g, '').slice(2, 14)}Z`));
const attribute = (type, text) => element(0x31, sequence(type, element(0x0c, Buffer.from(text))));
const authorityKey = keyId => sequence(kAuthorityKey, octets(sequence(element(0x80, keyId))));

function signedPem(label, authority, body) {
  const text = sequence(body, kEcdsaWithSha256, element(0x03, Buffer.of(0), authority.sign(body))).toString('base64');
  return Buffer.from(`-----BEGIN ${label}-----\n${text.match(/.{1,64}/g).join('\n')}\n-----END ${label}-----\n`);
}

function partsOf({ certificate }) {
  const parsed = new X509Certificate(certificate), fields = children(children(read(parsed.raw))[0]);
  const keyId = children(read(fields.at(-1).body)).map(children).find(([type]) => type.whole.equals(kSubjectKey))?.at(-1);
  return { serial: fields[1].whole, subject: fields[5].whole, keyId: keyId && read(keyId.body).body, from: Date.parse(parsed.validFrom) };
}

// An identity that is valid for `lifeMs` from the moment at which `authority` is. Without an authority it is a root.
// A TLS server needs a `hostName`.
export function issue(authority, { name = 'issued', units = ['client'], mspId = authority.mspId, isCa = !authority, isForTlsClients = false, hostName,
  lifeMs = 3650 * kDayMs } = {}) {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' }), keyInfo = publicKey.export({ type: 'spki', format: 'der' });
  const subject = sequence(...units.map(unit => attribute(kUnit, unit)), attribute(kCommonName, name)), keyId = sha256(keyInfo);
  const issuer = authority ? partsOf(authority) : { subject, keyId, from: Date.now() - kDayMs };
  const extensions = sequence(
    sequence(kKeyUsage, kTrue, octets(element(0x03, isCa ? Buffer.of(1, 0x86) : Buffer.of(7, 0x80)))),
    sequence(kConstraints, kTrue, octets(isCa ? sequence(kTrue) : sequence())),
    sequence(kSubjectKey, octets(octets(keyId))), authorityKey(issuer.keyId),
    ...hostName ? [sequence(oid('551d11'), octets(sequence(element(0x82, Buffer.from(hostName)))))] : [],
    ...isForTlsClients ? [sequence(oid('551d25'), octets(sequence(oid('2b06010505070302'))))] : []);
  const body = sequence(element(0xa0, integer(2)), integer(toBigInt(randomBytes(15))), kEcdsaWithSha256, issuer.subject,
    sequence(time(issuer.from), time(issuer.from + lifeMs)), subject, keyInfo, element(0xa3, extensions));
  return new Identity(mspId, signedPem('CERTIFICATE', authority ?? new Identity(mspId, '', privateKey), body), privateKey);
}

// The PEM of a second certificate for a root's name and key.
export function renewRoot(authority) {
  const [version, , ...rest] = children(children(read(new X509Certificate(authority.certificate).raw))[0]).map(field => field.whole);
  return signedPem('CERTIFICATE', authority, sequence(version, integer(toBigInt(randomBytes(15))), ...rest));
}

// PEM. `signer` is there for lists that only claim to be the authority's.
export function revocationList(authority, identities, signer = authority) {
  const { subject, keyId, from } = partsOf(authority), revoked = identities.map(identity => sequence(partsOf(identity).serial, time(from)));
  return signedPem('X509 CRL', signer, sequence(integer(1), kEcdsaWithSha256, subject, time(from), time(Date.now() + kDayMs), sequence(...revoked),
    element(0xa0, sequence(authorityKey(keyId)))));
}
