// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Every verb of `hanse crypto` as a user types it. What they make comes back as cases, for the node and the oracles.
import { deepStrictEqual as same, match } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { createPrivateKey } from 'node:crypto';
import { mkdirSync, openSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ethers, hanse, root } from '../e2e/harness/chain.mjs';
import { ciphertextOf, paillierLibrary } from './oracles.mjs';

class Shell {
  constructor(folder) {
    this.folder = folder;
    mkdirSync(folder);
  }
  spawn(line, input = '') { return spawnSync(hanse, ['crypto', ...line.split(' ')], { cwd: this.folder, input, encoding: 'utf8' }); }
  run(line, input) {
    const { status, stdout, stderr } = this.spawn(line, input);
    same(status, 0, `${line}: ${stderr}`);
    return stdout.trim();
  }
  json(line, input) { return JSON.parse(this.run(`${line} -o json`, input)); }
  refuses(line, cause, input) {
    const { status, stderr } = this.spawn(line, input);
    same(status, 1, `${line}: ${stderr}`);
    match(stderr, cause);
  }
  read(name) { return readFileSync(join(this.folder, name), 'utf8').trim(); }
  // As PowerShell redirects.
  save(name, text) { writeFileSync(join(this.folder, name), Buffer.from(`\ufeff${text}\n`.replaceAll('\n', '\r\n'), 'utf16le')); }
  isSecret(name) { same(statSync(join(this.folder, name)).mode & 0o777, 0o600, name); }
}

function usePaillier(shell) {
  shell.run('paillier new chair');
  shell.run('paillier new other');
  shell.isSecret('chair/secret.pem');
  shell.save('score', ' -050 ');
  const first = shell.run('paillier encrypt score --key chair/public.pem'), { ciphertext: second } = shell.json('paillier encrypt --key chair/public.pem', '8\n');
  shell.save('first', first.toLowerCase().replace(/.{76}/g, '$&\n'));
  const sum = shell.run('paillier add first -', `0x${second}`);
  same(shell.json('paillier decrypt - --key chair/secret.pem', sum), { value: '-42' });
  shell.refuses('paillier decrypt first --key other/secret.pem', /a different key/);
  shell.refuses('paillier decrypt first --key chair/public.pem', /is a public key/);
  shell.refuses('paillier encrypt --key chair/public.pem', /a single decimal integer/, '1 000');
  shell.refuses('paillier encrypt --key chair/public.pem', /at most 1024 bits/, '9'.repeat(400));
  shell.refuses('paillier new chair', /chair/);
  shell.refuses('paillier encrypt 87 --key chair/public.pem', /standard input/);
  shell.save('short', '00');
  shell.refuses('paillier add short first', /short: malformed Paillier ciphertext \(1 bytes\)/);

  const jwk = createPrivateKey(shell.read('chair/secret.pem')).export({ format: 'jwk' });
  const [n, p, q] = [jwk.n, jwk.p, jwk.q].map(text => ethers.toBigInt(Buffer.from(text, 'base64url')));
  const { PublicKey, PrivateKey } = paillierLibrary(), key = new PublicKey(n, n + 1n), totient = (p - 1n) * (q - 1n);
  const scaled = new PrivateKey(totient, 1n, key).decrypt(BigInt(`0x${second.slice(-1024)}`));
  same(scaled, 8n * totient % n, 'another library decrypts it');
  same(shell.run('paillier decrypt - --key chair/secret.pem', ciphertextOf(key, key.encrypt(1234n))), '1234');
  return [`paillier ${sum} ${first} ${second}`];
}

function useGroup(shell, bits) {
  const message = ethers.id('approved').slice(2);
  shell.run(`group new jury --bits ${bits}`);
  const certificates = ['ann', 'bob'].map(name => shell.run(`group join jury ${name}.key`));
  ['jury/manager.key', 'bob.key'].forEach(name => shell.isSecret(name));
  shell.refuses('group join jury bob.key', /bob.key already exists/);
  const signature = shell.run(`group sign jury ${message} --key bob.key`);
  shell.save('signature', signature.replace(/.{76}/g, '$&\n'));
  same(shell.json(`group verify jury signature ${message}`), { holds: true, signed_bytes: 64, verdict: 'passed', unchecked: [] });
  same(shell.run(`group open jury signature ${message}`), certificates[1]);
  shell.refuses(`group verify jury signature ${message.repeat(5)}`, /cover only the first/);
  shell.refuses('group verify jury signature rejected', /invalid for this message and group/);
  shell.refuses(`group sign jury ${message.repeat(5)} --key bob.key`, /sign the message's hex-encoded hash/);
  shell.refuses('group sign jury approved --key jury/public.key', /jury\/public.key: the member's key: field A is missing/);
  const group = `${shell.read('jury/public.key')} ${shell.read('jury/parameters')}`;
  return [`group yes ${signature} ${message} ${group}`, `group no ${signature} rejected ${group}`];
}

// The signature is FISCO BCOS's, because Hanse creates none.
function useRing(shell) {
  const kept = readFileSync(join(root, 'tests/privacy/vectors/cases.txt'), 'utf8').split('\n').find(line => line.startsWith('ring yes'));
  const [, , signature, message, parameters] = kept.split(' ');
  const fields = JSON.parse(Buffer.from(signature, 'base64').toString());
  const keys = Array.from({ length: Number(fields.num) }, (_, i) => Buffer.from(fields[`pk${i}`]).toString('base64'));
  shell.save('ring', keys.join('\n\ufeff'));
  shell.save('stranger', shell.run('ring new stranger.key'));
  shell.save('parameters', parameters);
  const verify = (text, ring) => `ring verify - ${text} --ring ${ring} --parameters parameters`;
  same(shell.json(verify(message, 'ring'), signature).holds, true);
  shell.refuses(verify(message, 'stranger'), /ring does not match/, signature);
  shell.refuses(verify('rejected', 'ring'), /invalid for this message and ring/, signature);
  return [kept];
}

function useProofs(shell) {
  const commitments = Object.entries({ zero: 0, six: 6, seven: 7, again: 7, sum: 13, product: 42 }).map(([name, value]) => shell.run(`zkp commit ${name}`, String(value)));
  shell.isSecret('six');
  shell.save('seven', shell.read('seven'));
  shell.refuses('zkp commit minus', /must be a decimal integer/, '-1');
  shell.refuses('zkp prove sum six seven product', /not the sum/);
  shell.refuses('zkp prove either six seven zero', /must be zero or equal to the second/);
  shell.refuses('zkp prove sum six', /three openings/);
  same(shell.json('zkp prove Knowledge six').arguments[0], commitments[1]);
  const ownBases = `--base ${commitments[1]} --base ${commitments[2]}`;
  shell.run(`zkp commit own ${ownBases}`, '9');
  shell.refuses('zkp prove knowledge own', /committed with different bases/);
  shell.refuses('zkp commit -', /specify a file/, '9');
  match(shell.spawn('zkp prove equality six').stderr, /confirm a guess of its value/);
  same(shell.spawn(`zkp prove equality six ${ownBases}`).stderr, '');
  shell.save('bare', shell.read('six').split('\n').slice(0, 2).join('\n'));
  same(shell.json('zkp prove knowledge bare').arguments[0], commitments[1]);
  const withOwnBases = shell.run(`zkp prove knowledge own ${ownBases}`);
  shell.refuses('zkp verify knowledge -', /different bases/, withOwnBases);
  shell.run(`zkp verify knowledge - ${ownBases}`, withOwnBases);
  return ['either seven again zero', 'either zero six zero', 'knowledge six', 'format six', 'sum six seven sum', 'product six seven product', 'equality six'].map(line => {
    const [kind] = line.split(' '), proof = shell.run(`zkp prove ${line}`);
    same(shell.json(`zkp verify ${kind} -`, proof), { holds: true, verdict: 'passed', unchecked: [] });
    shell.refuses(`zkp verify ${kind} -`, /invalid for these points/, proof.replace(/^\w+/, commitments[4]));
    return `${kind} yes ${proof.replaceAll('\n', ' ')}`;
  });
}

function useVrf(shell) {
  const key = shell.run('vrf new draw.key'), proofs = [1, 2].map(() => shell.run('vrf prove round-7 --key draw.key'));
  const [value, again] = proofs.map(proof => shell.run(`vrf verify round-7 ${key} ${proof}`));
  same(value, again);
  shell.save('draw.public', key);
  shell.refuses('vrf prove round-7 --key draw.public', /looks like a public key/);
  same(spawnSync(hanse, ['crypto', 'ring', 'parameters'], { stdio: ['ignore', openSync('/dev/full', 'w'), 'ignore'] }).status, 1);
  shell.refuses(`vrf verify round-8 ${key} ${proofs[0]}`, /does not match this key/);
  return [`vrf ${value} ${ethers.hexlify(ethers.toUtf8Bytes('round-7'))} ${key} ${proofs[0]}`];
}

export function useCommands(folder, groupBits) {
  const shell = new Shell(folder);
  return [...usePaillier(shell), ...useGroup(shell, groupBits), ...useRing(shell), ...useProofs(shell), ...useVrf(shell)];
}
