// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Key shares, exchanged with shamir-mnemonic, the reference implementation of SLIP-39.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ethers, hanse, root } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { expectFailure, json, options, read, savedOnWindows, write } from './shell.mjs';

const python = join(root, 'build/tools/slip39/bin/python');
assert(existsSync(python), 'shamir-mnemonic is not installed. Run: ./dev setup test --all');

// Answers each prompt of a command on a pseudo-terminal, and prints everything that the terminal shows.
const kTypist = `
import contextlib, os, pty, sys, termios, time
answers = sys.stdin.read().splitlines()
pid, terminal = pty.fork()
if pid == 0:
    os.execv(sys.argv[1], sys.argv[1:])
with contextlib.suppress(OSError):
    while shown := os.read(terminal, 4096):
        os.write(1, shown)
        if shown.endswith(b": ") and answers:
            while termios.tcgetattr(terminal)[3] & termios.ECHO:
                time.sleep(0.01)
            os.write(terminal, answers.pop(0).encode() + b"\\n")`;

function reference(expression) {
  const script = `import json; from shamir_mnemonic import *; print(json.dumps(${expression}))`;
  return JSON.parse(execFileSync(python, ['-c', script], options));
}

const wordsOf = file => read(file).trim().split('\n').at(-1);
write('share-passphrase', 'open sesame\n');

for (const suite of ['standard', 'sm']) {
  await scenario(`a key of the ${suite} suite is split and recovered`, () => {
    const { address } = json('account', 'new', ...(suite === 'sm' ? ['--sm'] : []));
    json('account', 'export', address, `${suite}-key.hex`);
    const { files } = json('account', 'split', address, suite, '--threshold', 3, '--shares', 5, '--passphrase-file', 'share-passphrase');
    const secret = reference(`combine_mnemonics(${JSON.stringify(files.slice(2).map(wordsOf))}, b"open sesame").hex()`);
    assert.equal(`0x${secret}\n`, read(`${suite}-key.hex`));

    const saved = savedOnWindows(read(files[4])).map((content, i) => write(`saved-share-${i}`, content));
    const recover = ['account', 'recover', '--accounts', 'recovered', files[0], files[2], ...saved];
    const account = json(...recover, '--passphrase-file', 'share-passphrase');
    assert.deepEqual([account.address, account.suite], [address, suite]);
    expectFailure(/passphrase is probably wrong or missing/, ...recover);
  });
}

await scenario("a wallet's shares in several groups give its accounts", () => {
  const seed = '000102030405060708090a0b0c0d0e0f';
  for (const extendable of ['True', 'False']) {
    const groups = reference(`generate_mnemonics(2, [(1, 1), (2, 3), (3, 5)], bytes.fromhex("${seed}"), extendable=${extendable})`);
    write('wallet', [groups[0][0], groups[2][1], ...groups[1].slice(1)].join('\n'));
    expectFailure(/16-byte wallet seed/, 'account', 'recover', 'wallet');
    json('account', 'recover', 'wallet', '--seed-out', `seed-${extendable}`);
    const expected = ethers.HDNodeWallet.fromSeed(`0x${seed}`).derivePath("m/44'/60'/0'/0/0").address.toLowerCase();
    assert.equal(json('account', 'derive', `seed-${extendable}`).accounts[0].address, expected);
  }
});

await scenario('a wrong word or share is named', () => {
  const [first, second] = json('account', 'split', 'test0', 'first').files;
  const [, other] = json('account', 'split', 'test0', 'second').files;
  const words = wordsOf(second).split(' ');
  const withWord = word => write('copied.txt', words.with(9, word).join(' '));
  expectFailure(/copied\.txt: word 10, "zerro", is not in .* did you mean "zero"/, 'account', 'recover', first, withWord('zerro'));
  expectFailure(/copied\.txt: the checksum is wrong; check word 10/, 'account', 'recover', first, withWord(words[9] === 'zero' ? 'acid' : 'zero'));
  expectFailure(/standard\/share-1\.txt is for account/, 'account', 'recover', first, 'standard/share-1.txt');
  expectFailure(/2 different shares are required, but only 1 was given/, 'account', 'recover', first, first);
  // Two random identifiers are equal once in 32,768 runs, and then the digest fails instead.
  expectFailure(/second\/share-2\.txt and first\/share-1\.txt are from different sets|one share is wrong/, 'account', 'recover', first, other);
  expectFailure(/threshold must be between/, 'account', 'split', 'test0', 'third', '--threshold', 4);
});

await scenario('shares typed at a prompt are not echoed', () => {
  const shares = ['first/share-3.txt', 'first/share-1.txt'].map(wordsOf);
  const shown = execFileSync(python, ['-c', kTypist, resolve(hanse), 'account', 'recover'], { ...options, input: shares.join('\n') });
  assert.match(shown, /Share 1: \s*Share 2: [^]*0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266/);
  assert(!shown.includes(shares[0]), shown);
});
