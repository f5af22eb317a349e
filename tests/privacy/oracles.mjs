// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The independent implementations (README.md). `make` answers so many cases of each of an oracle's kinds, and `check`
// answers given cases again with the oracle's own answers.
import { execFileSync } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { root } from '../e2e/harness/chain.mjs';
import { requirePackages } from '../e2e/harness/npm.mjs';

const folder = join(root, 'tests/privacy');

// `scratch`: group-signature-lib leaves files where it runs.
export function programOracle(program, scratch) {
  const run = (args, input) => execFileSync(program, args, { cwd: scratch, input, encoding: 'utf8', maxBuffer: 1 << 29 }).split('\n')
    .filter(line => /^[a-z]+ /.test(line));  // WeDPR prints its complaints between them
  return { make: count => run(['make', String(count)]), check: lines => run(['check'], `${lines.join('\n')}\n`) };
}

export function wedprOracle(scratch) {
  const target = join(root, 'build/wedpr');
  execFileSync('cargo', ['build', '--quiet', '--locked', '--target-dir', target], { cwd: join(folder, 'wedpr'), stdio: 'inherit' });
  return programOracle(join(target, 'debug/wedpr-oracle'), scratch);
}

export function paillierLibrary() {
  requirePackages(folder);
  return createRequire(join(folder, 'package.json'))('paillier-bigint');
}

export function ciphertextOf({ n }, value) {
  const size = Math.ceil(n.toString(16).length / 2), digits = (number, bytes) => number.toString(16).padStart(2 * bytes, '0');
  return (digits(size, 2) + digits(n, size) + digits(value, 2 * size)).toUpperCase();
}

// A sum has no verifier, so these are wrong by construction. Sums become later terms: encrypting each would take minutes.
export function paillierCases(count) {
  const library = paillierLibrary(), lines = [];
  const keys = [2048, 2048, 4096].map(bits => library.generateRandomKeysSync(bits, true).publicKey);
  const terms = keys.map(key => [1, 2, 3].map(() => key.encrypt(BigInt(`0x${randomBytes(16).toString('hex')}`))));
  for (let i = 0; i < count; i++) {
    const which = i % 3, key = keys[which], other = (which + 1) % 3, [a, b] = terms[which].slice(-2);
    const pair = [ciphertextOf(key, a), ciphertextOf(key, b)], side = randomInt(2);
    let answer = 'no';
    if (i % 2 === 0) {
      terms[which].push(key.addition(a, b));
      answer = ciphertextOf(key, terms[which].at(-1));
    } else {
      const wrong = [ciphertextOf(keys[other], terms[other].at(-1)), ciphertextOf(key, 0n), ciphertextOf(key, key.n * (a % key.n)),
        ciphertextOf(key, key.n * key.n + 1n), pair[side].slice(0, -2 * randomInt(1, 700)), `${pair[side]}00`, `03${pair[side].slice(2)}`];
      pair[side] = wrong[randomInt(wrong.length)];
    }
    lines.push(`paillier ${answer} ${pair[0]} ${pair[1].toLowerCase()}`, `paillier_raw ${answer === 'no' ? answer : `0x${answer}`} 0x${pair[0]} 0x${pair[1]}`);
  }
  return lines;
}
