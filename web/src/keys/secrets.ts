// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys from the files that people have, and keystores of Ethereum's wallets (Web3 Secret Storage, version 3).
import { computeAddress } from 'ethers/transaction';
import { decodeBase64, hexlify } from 'ethers/utils';
import { decryptKeystoreJson, encryptKeystoreJson } from 'ethers/wallet';
import { t } from '../text/language';

export const addressOf = (secret: string): string => computeAddress(secret).toLowerCase();
export const newSecret = (): string => hexlify(crypto.getRandomValues(new Uint8Array(32)));
export const keystoreOf = (secret: string, password: string): Promise<string> => encryptKeystoreJson({ address: addressOf(secret), privateKey: secret }, password);

// PKCS#8 and SEC 1 both hold an ECPrivateKey (RFC 5915): the version 1, then the secret as 32 octets.
function secretInPem(pem: string): string {
  if (pem.includes('ENCRYPTED')) throw new Error(t('this PEM is under a password: `hanse account import` and `export` make a keystore of it', '该 PEM 已加密：请用 hanse account import 和 export 转为 keystore'));
  const der = hexlify(decodeBase64((/PRIVATE KEY-----([^-]*)-----END/.exec(pem)?.[1] ?? '').replace(/\s/g, '')));
  const secret = /0201010420([\da-f]{64})/.exec(der)?.[1];
  if (secret && der.includes('06052b8104000a')) return `0x${secret}`;
  throw new Error(t('no private key of secp256k1; a key of SM2 signs through the signing service', '不是 secp256k1 私钥；SM2 密钥请通过签名服务使用'));
}

/** From PEM, a keystore, or 64 hex digits. */
export async function secretIn(text: string, password: string): Promise<string> {
  const given = text.trim();
  if (/^(0x)?[\da-f]{64}$/i.test(given)) return `0x${given.slice(-64).toLowerCase()}`;
  if (given.includes('-----BEGIN')) return secretInPem(given);
  if (given.startsWith('{')) return (await decryptKeystoreJson(given, password)).privateKey;
  throw new Error(t('PEM, a keystore or 64 hex digits expected', '应为 PEM、keystore 或 64 位十六进制数字'));
}
