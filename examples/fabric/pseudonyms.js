// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Takes identities from a directory that `hanse ca pseudonyms` fills, each only once, even across processes.
import { X509Certificate } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';

const kExpiryMarginMs = 60_000;

/**
 * Moves a pseudonym from unused/ to used/, and returns its PEM certificate and key.
 * @param {string} directory
 * @returns {{certificate: Buffer, privateKey: Buffer}}
 */
export function takePseudonym(directory) {
  mkdirSync(join(directory, 'used'), { recursive: true, mode: 0o700 });
  for (const name of readdirSync(join(directory, 'unused'))) {
    const msp = join(directory, 'used', name);
    try {
      renameSync(join(directory, 'unused', name), msp);
    } catch (error) {
      if (error.code === 'ENOENT') continue; // Another process was faster.
      throw error;
    }
    const certificate = readFileSync(join(msp, 'signcerts/cert.pem'));
    if (Date.parse(new X509Certificate(certificate).validTo) > Date.now() + kExpiryMarginMs)
      return { certificate, privateKey: readFileSync(join(msp, 'keystore/priv_sk')) };
  }
  throw new Error(`${directory} has no unexpired pseudonym left; get more with \`hanse ca pseudonyms\``);
}
