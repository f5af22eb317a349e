// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys are temporary unless KEY_PASSWORD is set. Then they are encrypted files, which `hanse` and its console also read.
import { scryptSync } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { decryptKeystoreJson, encryptKeystoreJson, getBytes, scrypt, Wallet } from 'ethers';
import { SecretKey } from '../lib/confidential/index.ts';

// Node's scrypt is several times faster than the one in ethers.
scrypt.register(async (password, salt, N, r, p, size) => scryptSync(password, salt, size, { N, r, p, maxmem: 2 ** 29 }));

/** Reads a text file in UTF-8, or in UTF-16 as Windows PowerShell writes it. */
export function readText(path: string): string {
  const bytes = readFileSync(path);
  return new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-8').decode(bytes);
}

/** Returns the private key in data/keys/NAME.json, and creates the file if it does not exist. */
export async function loadPrivateKey(name: string): Promise<string> {
  const password = process.env.KEY_PASSWORD;
  const path = `data/keys/${name}.json`;
  if (password && existsSync(path)) {
    const account = await decryptKeystoreJson(readText(path), password).catch(error => {
      throw new Error(`Cannot open ${path} with KEY_PASSWORD: ${error.shortMessage ?? error.message}`);
    });
    return account.privateKey;
  }
  const { address, privateKey } = Wallet.createRandom();
  if (password) {
    mkdirSync('data/keys', { recursive: true, mode: 0o700 });
    writeFileSync(path, await encryptKeystoreJson({ address, privateKey }, password), { flag: 'wx', mode: 0o600 });
  }
  return privateKey;
}

/** `signingKey` is the key of the account that will use the encryption key. */
export async function loadEncryptionKey(name: string, signingKey?: string): Promise<SecretKey> {
  const seed = await loadPrivateKey(name);
  if (seed === signingKey) throw new Error(`data/keys/${name}.json contains the signing key. Use a separate key for encryption.`);
  return new SecretKey(getBytes(seed));
}
