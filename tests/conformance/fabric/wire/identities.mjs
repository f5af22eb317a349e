// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Those who sign: X.509 identities with P-256 keys, and the organisations in whose folders they lie.
import { X509Certificate, createPrivateKey, sign, verify } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { children, integer, read, sequence, toBigInt } from './der.mjs';
import { decode, encode, msp } from './messages.mjs';

const kCurveOrder = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;

export class Identity {
  // `certificate` is PEM, `key` a KeyObject.
  constructor(mspId, certificate, key) {
    Object.assign(this, { mspId, certificate, key, creator: encode(msp.SerializedIdentity, { mspid: mspId, idBytes: certificate }) });
  }

  // Fabric takes only the lower of the two values of s.
  sign(bytes) {
    const pair = sign('sha256', bytes, { key: this.key, dsaEncoding: 'ieee-p1363' }), s = toBigInt(pair.subarray(32));
    return sequence(integer(toBigInt(pair.subarray(0, 32))), integer(s > kCurveOrder / 2n ? kCurveOrder - s : s));
  }
}

const numbersOf = signature => children(read(signature)).map(({ body }) => toBigInt(body));

// The other signature that ECDSA takes for the same message.
export function mirrored(signature) {
  const [r, s] = numbersOf(signature);
  return sequence(integer(r), integer(kCurveOrder - s));
}

// Whether Fabric takes `signature` as that of the serialized identity `creator`.
export function isSignedBy(creator, bytes, signature) {
  const { publicKey } = new X509Certificate(decode(msp.SerializedIdentity, creator).idBytes);
  return verify('sha256', bytes, publicKey, signature) && numbersOf(signature)[1] <= kCurveOrder / 2n;
}

const pemIn = folder => readFileSync(join(folder, readdirSync(folder).find(name => name.endsWith('.pem'))));

// A folder as cryptogen makes it. `node` is the first peer or orderer, `ca` the authority that issued them all.
export function readOrganisation(mspId, folder, domain, nodePath) {
  const identity = (certificates, keys) => new Identity(mspId, pemIn(join(folder, certificates)), createPrivateKey(readFileSync(join(folder, keys, 'priv_sk'))));
  const member = path => identity(join(path, 'msp/signcerts'), join(path, 'msp/keystore'));
  const tls = name => readFileSync(join(folder, nodePath, 'tls', name));
  const adminTls = name => readFileSync(join(folder, `users/Admin@${domain}/tls`, name));
  return {
    mspId,
    admin: member(`users/Admin@${domain}`),
    user: nodePath.startsWith('peers') ? member(`users/User1@${domain}`) : undefined,
    node: member(nodePath),
    ca: identity('ca', 'ca'),
    tls: { ca: tls('ca.crt'), cert: tls('server.crt'), key: tls('server.key') },
    adminTls: { ca: tls('ca.crt'), cert: adminTls('client.crt'), key: adminTls('client.key') },
  };
}
