// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SM3 and SM2 (GB/T 32918.2 §6) for signNative. A key is a bigint. For tests only: nothing runs in constant time.
import { createECDH, createHash } from 'node:crypto';

const order = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
const a = 0xfffffffeffffffffffffffffffffffffffffffff00000000fffffffffffffffcn;
const b = 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93n;

const bytesOf = number => Buffer.from(number.toString(16).padStart(64, '0'), 'hex');
const numberOf = bytes => BigInt(`0x${bytes.toString('hex')}`);
const sm3 = (...parts) => createHash('sm3').update(Buffer.concat(parts)).digest();
const inverse = (number, modulus) => (number === 1n ? 1n : modulus - (modulus * inverse(modulus % number, number) - 1n) / number);

function timesGenerator(factor) {
  const pair = createECDH('SM2');
  pair.setPrivateKey(bytesOf(factor));
  return pair.getPublicKey().subarray(1);
}
const identityPrefix = Buffer.concat([Buffer.from([0, 128]), Buffer.from('1234567812345678'), bytesOf(a), bytesOf(b), timesGenerator(1n)]);

export const smSuite = {
  hash: bytes => `0x${sm3(bytes).toString('hex')}`,
  sign(key, hash) {
    const publicKey = timesGenerator(key);
    const e = sm3(sm3(identityPrefix, publicKey), bytesOf(BigInt(hash)));
    const nonce = numberOf(sm3(bytesOf(key), e)) % order;
    const r = (numberOf(e) + numberOf(timesGenerator(nonce).subarray(0, 32))) % order;
    const s = (nonce + (order - r) * key) * inverse(key + 1n, order) % order;
    return Buffer.concat([bytesOf(r), bytesOf(s), publicKey]);
  },
};
