// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Certificates for the etcd and TiKV servers of the tests, and a client for their HTTP APIs.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { join } from 'node:path';
import { assert } from '../chain.mjs';

// Writes NAME.crt and NAME.key for two CAs, a server and three clients. Returns the CA, certificate and key of `client`.
export function writeCertificates(dir) {
  const openssl = (...args) => execFileSync('openssl', args, { cwd: dir, stdio: 'pipe' });
  const newKey = name => ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', `${name}.key`];
  for (const name of ['ca', 'other-ca']) openssl('req', '-x509', ...newKey(name), '-subj', `/CN=${name}`, '-days', '2', '-out', `${name}.crt`);
  // Servers connect to themselves and to each other with their own certificate, which therefore needs clientAuth too.
  writeFileSync(join(dir, 'extensions'), 'subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n');
  for (const [name, subject, days] of [['server', '/CN=server', '1'], ['client', '/O=hanse', '1'], ['named', '/CN=hanse', '1'], ['expired', '/O=hanse', '-1']]) {
    openssl('req', '-new', ...newKey(name), '-subj', subject, '-out', `${name}.csr`);
    openssl('x509', '-req', '-in', `${name}.csr`, '-CA', 'ca.crt', '-CAkey', 'ca.key', '-CAcreateserial', '-days', days, '-extfile', 'extensions', '-out', `${name}.crt`);
  }
  return ['ca.crt', 'client.crt', 'client.key'].map(name => join(dir, name));
}

// Returns the text of the response, and throws unless its status is 200. A body makes the request a POST.
export async function callServer(url, tlsFiles, body, headers = {}) {
  const [ca, cert, key] = tlsFiles.map(file => readFileSync(file)), request = url.startsWith('https:') ? httpsRequest : httpRequest;
  const options = { method: body ? 'POST' : 'GET', headers, ca, cert, key, agent: false, signal: AbortSignal.timeout(10_000) };
  const reply = await new Promise((done, fail) => request(url, options, done).on('error', fail).end(body && JSON.stringify(body)));
  const text = Buffer.concat(await reply.toArray()).toString();
  assert(reply.statusCode === 200, `${url}: ${text}`);
  return text;
}
