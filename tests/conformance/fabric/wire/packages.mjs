// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chaincode packages of the type ccaas: they hold no code, only where its service listens.
import { gzipSync } from 'node:zlib';
import { sha256 } from './messages.mjs';

function tarEntry(name, content) {
  const body = Buffer.from(content), head = Buffer.alloc(512);
  const octal = (at, digits, value) => head.write(value.toString(8).padStart(digits, '0'), at);
  head.write(name);
  octal(100, 7, 0o644);
  octal(124, 11, body.length);
  head.write('        0', 148);
  head.write('ustar\x0000', 257);
  octal(148, 7, head.reduce((sum, byte) => sum + byte));
  return Buffer.concat([head, body, Buffer.alloc(-body.length & 511)]);
}

// A .tar.gz of {name: content}.
export const archive = files => gzipSync(Buffer.concat([...Object.entries(files).map(([name, content]) => tarEntry(name, content)), Buffer.alloc(1024)]));

export function chaincodePackage(label, files, type = 'ccaas') {
  const bytes = archive({ 'metadata.json': JSON.stringify({ type, label }), 'code.tar.gz': archive(files) });
  return { label, bytes, id: `${label}:${sha256(bytes).toString('hex')}` };
}

// `connection` holds further fields of connection.json.
export const ccaasPackage = (label, address, connection) =>
  chaincodePackage(label, { 'connection.json': JSON.stringify({ address, dial_timeout: '3s', tls_required: false, ...connection }) });
