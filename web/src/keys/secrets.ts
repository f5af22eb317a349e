// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys from the files that people have, and keystores of Ethereum's wallets (Web3 Secret Storage, version 3).
import { N } from 'ethers/constants';
import { computeAddress } from 'ethers/transaction';
import { decodeBase64, hexlify } from 'ethers/utils';
import { decryptKeystoreJson, encryptKeystoreJson } from 'ethers/wallet';
import { t } from '../text/language';

export const addressOf = (secret: string): string => computeAddress(secret).toLowerCase();
export const newSecret = (): string => hexlify(crypto.getRandomValues(new Uint8Array(32)));
export const keystoreOf = (secret: string, password: string): Promise<string> =>
  encryptKeystoreJson({ address: addressOf(secret), privateKey: secret }, password);

// PKCS#8 and SEC 1 both hold an ECPrivateKey (RFC 5915): the version 1, then the secret as 32 octets.
function secretInPem(pem: string): string {
  if (pem.includes('ENCRYPTED'))
    throw new Error(
      t(
        'encrypted PEM files are not supported; convert it to a keystore with `hanse account import` and `hanse account export`',
        '该 PEM 已加密：请用 hanse account import 和 export 转为 keystore',
      ),
    );
  const der = hexlify(decodeBase64((/PRIVATE KEY-----([^-]*)-----END/.exec(pem)?.[1] ?? '').replace(/\s/g, '')));
  const secret = /0201010420([\da-f]{64})/.exec(der)?.[1];
  if (secret && der.includes('06052b8104000a')) return `0x${secret}`;
  throw new Error(
    t(
      'not a secp256k1 private key; use the signing service for SM2 keys',
      '不是 secp256k1 私钥；SM2 密钥请通过签名服务使用',
    ),
  );
}

/** From PEM, a keystore, or 64 hex digits. */
export async function secretIn(text: string, password: string): Promise<string> {
  const given = text.trim();
  if (/^(0x)?[\da-f]{64}$/i.test(given)) {
    const secret = `0x${given.slice(-64).toLowerCase()}`;
    if (BigInt(secret) > 0n && BigInt(secret) < N) return secret;
    throw new Error(t('this number is not a valid secp256k1 private key', '该数值不是有效的 secp256k1 私钥'));
  }
  if (given.includes('-----BEGIN')) return secretInPem(given);
  if (given.startsWith('{')) return (await decryptKeystoreJson(given, password)).privateKey;
  throw new Error(t('expected a PEM file, a keystore or 64 hex digits', '请提供 PEM、keystore 或 64 位十六进制私钥'));
}
