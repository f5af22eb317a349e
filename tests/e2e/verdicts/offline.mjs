// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands that read only files: those of a stopped, encrypted node with two groups, and proofs, signatures and keys.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Chain, root } from '../harness/chain.mjs';
import { must, write } from './commands.mjs';

const kDatabases = ['{node}/groups/trade/data', '{node}/groups/group0/data'];

/** @type {import('./commands.mjs').Row[]} */
export const kRows = [
  { line: 'backup {node} {output}', files: [...kDatabases, '{node}/config.ini', '{node}/groups/trade/genesis'] },
  { line: 'backup {node} series --keep 1', files: [kDatabases[0]] },
  { line: 'drill backup --recovery-key {chain}/recovery.key', files: ['{chain}/recovery.key', 'backup', 'backup/backup.ini', 'backup/groups/trade/data', 'backup/SHA256SUMS'] },
  { line: 'storage verify {node}', files: [...kDatabases, '{node}/groups/trade/genesis'] },
  { line: 'storage status {node}', files: [...kDatabases, '{node}/config.ini'] },
  { line: 'doctor {node} --skip health', files: [...kDatabases, '{node}/config.ini', '{node}/conf/ca.crt', '{node}/conf/access.ini', '{node}/audit'] },
  { line: 'encryption status {node}', files: ['{node}/encryption.ini', 'password'] },
  { line: 'audit verify {node}', files: ['{node}/audit', '{auditFile}'] },
  { line: 'certificate verify {chain}/clients/payments/sdk.crt --ca {chain}/ca/ca.crt', files: ['{chain}/clients/payments/sdk.crt', '{chain}/ca/ca.crt'] },
  { line: 'certificate verify {chain}/clients/payments/sdk.crt --ca copy/ca.crt', files: ['copy/crl.pem'] },
  { line: 'certificate list {chain}/clients --expires-within 1', files: ['{chain}/clients'], optionalFiles: ['{chain}/clients/payments/sdk.crt'] },
  { line: 'key check device.key --count 2', files: ['device.key', 'pin', 'tokens'] },
  { line: 'contract check counter.wasm', files: ['counter.wasm'] },
  { line: 'crypto group verify jury group.signature approved', files: ['jury', 'group.signature'] },
  { line: 'crypto ring verify ring.signature {ringMessage} --ring ring --parameters parameters', files: ['ring.signature', 'ring', 'parameters'] },
  { line: 'crypto zkp verify knowledge bid.proof', files: ['bid.proof'] },
  { line: 'crypto vrf verify round-7 {vrfKey} {vrfProof}' },
];

/** @param {Chain} chain */
async function prepareNode({ dir }) {
  const node = join(dir, 'node0');
  await must(`client new ${dir} payments`, `client new ${dir} former`, `chain start ${dir}`, `certificate revoke ${dir} former`,
    `chain stop ${dir}`, `backup ${node} backup`);
  mkdirSync('copy');
  for (const name of ['ca.crt', 'crl.pem']) write(`copy/${name}`, readFileSync(join(dir, 'ca', name)));
  return { chain: dir, node, auditFile: join(node, 'audit', readdirSync(join(node, 'audit')).find(name => name.endsWith('.jsonl'))) };
}

async function prepareDevice() {
  mkdirSync('tokens');
  write('pin', 'secret-pin');
  write(process.env.SOFTHSM2_CONF = resolve('softhsm2.conf'), `directories.tokendir = ${resolve('tokens')}\nlog.level = ERROR\n`);
  execFileSync('softhsm2-util', ['--init-token', '--free', '--label', 'bank', '--so-pin', '123456', '--pin', 'secret-pin']);
  await must(`key new pkcs11:token=bank;object=node?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=${resolve('pin')} device.key`);
}

// The ring signature is FISCO BCOS's, because Hanse creates none.
async function prepareSignatures() {
  const vector = readFileSync(join(root, 'tests/privacy/vectors/cases.txt'), 'utf8').split('\n').find(line => line.startsWith('ring yes'));
  const [, , signature, ringMessage, parameters] = vector.split(' ');
  const fields = JSON.parse(Buffer.from(signature, 'base64').toString());
  write('ring', Array.from({ length: Number(fields.num) }, (_, i) => Buffer.from(fields[`pk${i}`]).toString('base64')).join('\n'));
  write('ring.signature', signature);
  write('parameters', parameters);
  write('amount', '7\n');
  write('group.signature', await must('crypto group new jury --bits 520', 'crypto group join jury ann.key', 'crypto group sign jury approved --key ann.key'));
  write('bid.proof', await must('crypto zkp commit bid.opening amount', 'crypto zkp prove knowledge bid.opening'));
  const vrfKey = (await must('crypto vrf new draw.key')).trim();
  return { ringMessage, vrfKey, vrfProof: (await must('crypto vrf prove round-7 --key draw.key')).trim() };
}

/** @param {import('./commands.mjs').Crossing} cross */
export async function run(cross) {
  write('password', 'correct horse battery\n');
  execFileSync('wat2wasm', [join(root, 'tests/e2e/wasm/stylus-counter.wat'), '-o', 'counter.wasm']);
  await prepareDevice();
  const args = ['--group', 'group0', '--group', 'trade', '--encrypt-password-file', resolve('password')];
  const chain = await Chain.make({ nodes: 1, funded: false, hasPolicy: true, args });
  try {
    await cross.whole({ ...await prepareNode(chain), ...await prepareSignatures() });
  } finally {
    chain.end();
  }
}
