// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The access policy, audit log and SQLite export of a running chain. A release runs the record functions, and later builds run
// the check functions on a copy. Keys, audit records and the export are stored next to the chain's directory.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { callWith, kAccessDenied } from '../e2e/harness/access.mjs';
import { until } from '../e2e/harness/chain.mjs';
import { differences } from './answers.mjs';
import { sibling } from './stored_chain.mjs';

const keyFile = (chain, name) => sibling(chain, `${name}.key`);
const callAs = (chain, name, ...request) => callWith(chain.web3(0), { token: readFileSync(keyFile(chain, name), 'utf8').trim() }, ...request);
const audit = (chain, command, ...args) => chain.json('audit', command, join(chain.dir, 'node0'), ...args);
const auditRecords = chain => audit(chain, 'search', '--limit', '1000').matches.map(({ record }) => record).reverse();
const exportCommand = (chain, command, ...args) => chain.json('export', command, sibling(chain, 'export.ini'),
  '--rpc', `http://127.0.0.1:${chain.ports.rpc}`, '--group', 'group0', '--rpc-token-file', join(chain.dir, 'node0/rpc.token'), ...args);

// Checks what each key may do, and waits until the audit log has a new record of the reader's denial.
async function checkKeys(chain) {
  const recordCount = auditRecords(chain).length;
  for (const name of ['billing', 'auditor']) assert((await callAs(chain, name, 'eth_blockNumber')).json?.result, `the ${name} key is rejected`);
  for (const name of ['rotated', 'revoked']) assert.equal((await callAs(chain, name, 'eth_blockNumber')).status, 401, `the ${name} key is not rejected`);
  assert.equal((await callWith(chain.web3(0), {}, 'eth_blockNumber')).status, 401, 'a request without a key is not rejected');
  assert.equal((await callAs(chain, 'auditor', 'trace_block', '0x1')).json?.error?.code, kAccessDenied, 'a reader is allowed to trace');
  await until('the audit log records the denial', 60_000, () =>
    auditRecords(chain).slice(recordCount).some(({ kind, action }) => kind === 'denial' && action === 'trace_block'));
}

// Makes the chain's native URLs carry the token that each node writes when it starts.
export function useOwnerTokens(chain) {
  const native = chain.native.bind(chain);
  chain.native = i => `${native(i)}/key/${readFileSync(join(chain.dir, `node${i}/rpc.token`), 'utf8').trim()}`;
}

// Call this before the chain starts. The active keys outlast the chain's certificates.
export function createPolicy(chain) {
  const client = (command, ...args) => chain.run('client', command, chain.dir, ...args);
  client('init');
  client('add', 'auditor', '--role', 'reader', '--no-expiry', '--key-file', keyFile(chain, 'auditor'));
  client('add', 'billing', '--role', 'app', '--no-expiry', '--key-file', keyFile(chain, 'rotated'));
  client('rotate', 'billing', '--overlap', '0', '--days', '36500', '--key-file', keyFile(chain, 'billing'));
  client('add', 'supplier', '--role', 'app', '--no-expiry', '--key-file', keyFile(chain, 'revoked'));
  client('revoke', 'supplier');
  client('add', 'sdk', '--role', 'app', '--certificate', join(chain.dir, 'sdk/sdk.crt'));
}

export async function recordAccess(chain) {
  await checkKeys(chain);
  writeFileSync(sibling(chain, 'audit.json'), JSON.stringify(auditRecords(chain)));
}

// Checks that the stored keys keep their rights, and that new audit records extend the stored hash chain.
export async function checkAccess(chain) {
  await checkKeys(chain);
  const stored = JSON.parse(readFileSync(sibling(chain, 'audit.json')));
  assert.deepEqual([...differences(stored, auditRecords(chain).slice(0, stored.length))], []);
  const { seq, hash } = stored.at(-1);
  assert.equal(audit(chain, 'verify', '--head', `${seq}:${hash}`).logs[0].heads_matched, 1);
}

export function recordExport(chain) {
  exportCommand(chain, 'init');
  exportCommand(chain, 'run', '--to-block', 'latest');
}

// Verifies the stored rows, resumes the export and verifies it again. `verify` fails if a row differs from the chain.
export function checkExport(chain) {
  const stored = exportCommand(chain, 'verify', '--all');
  assert(stored.rows > 0, 'the stored export is empty');
  exportCommand(chain, 'run', '--to-block', 'latest');
  assert(exportCommand(chain, 'verify', '--all').rows > stored.rows, 'the export did not resume');
}
