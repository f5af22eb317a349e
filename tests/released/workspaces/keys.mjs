// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Key material that is not part of a chain: mnemonics, shares, references to keys in a device, and privacy keys.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json, kWorkspace, read, run, write } from './workspace.mjs';

const kLanguages = ['english', 'japanese'];
const kSuites = { standard: '', sm: ' --sm' };
const emptyStore = () => `--accounts ${mkdtempSync(join(tmpdir(), 'accounts-'))}`;

export const mnemonics = {
  create() {
    write('passphrase', 'herring and salt\n');
    for (const language of kLanguages) run(`account mnemonic ${language}.txt --language ${language}`);
  },
  read: () => kLanguages.flatMap(language => Object.values(kSuites).map(flag =>
    json(`account derive ${language}.txt --count 2 --passphrase-file passphrase --dry-run${flag}`))),
};

// Each key is stored as shares with a passphrase, and as a hex file.
export const shares = {
  create() {
    for (const [suite, flag] of Object.entries(kSuites)) {
      const { address } = json(`account new${flag}`);
      run(`account split ${address} ${suite}-shares --threshold 2 --shares 3 --passphrase-file passphrase`);
      run(`account export ${address} ${suite}.hex`);
    }
  },
  read: () => Object.entries(kSuites).map(([suite, flag]) => {
    const { address } = json(`account recover ${suite}-shares/share-1.txt ${suite}-shares/share-3.txt --passphrase-file passphrase ${emptyStore()}`);
    assert.equal(json(`account import ${suite}.hex ${emptyStore()}${flag}`).address, address);
    return address;
  }),
};

function selectToken() {
  process.env.SOFTHSM2_CONF = join(kWorkspace, 'softhsm2.conf');
}

export const deviceKey = {
  create() {
    selectToken();
    mkdirSync('tokens');
    write('softhsm2.conf', `directories.tokendir = ${kWorkspace}/tokens\nlog.level = ERROR\n`);
    write('pin', 'secret-pin');
    execFileSync('softhsm2-util', ['--init-token', '--free', '--label', 'bank', '--so-pin', '123456', '--pin', read('pin')]);
    run(`key new pkcs11:token=bank;object=payments?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=${kWorkspace}/pin device.key`);
  },
  open: selectToken,
  read: () => json('key show device.key'),
  resume() {
    run('key check device.key --count 1');
  },
};

export const privacyKeys = {
  create() {
    run('crypto paillier new chair');
    write('87.hex', run('crypto paillier encrypt --key chair/public.pem', { input: '87' }));
    run('crypto group new jury --bits 520');
    run('crypto group join jury ann.key');
    write('group.signature', run('crypto group sign jury approved --key ann.key'));
    for (const value of ['6', '7', '13']) run(`crypto zkp commit ${value}.opening`, { input: value });
    write('sum.proof', run('crypto zkp prove sum 6.opening 7.opening 13.opening'));
    write('draw.public', run('crypto vrf new draw.key').trim());
  },
  read: () => ({
    groupSigner: json('crypto group open jury group.signature approved'),
    ...(existsSync('ring.signature') && { ringSigner: json('crypto ring verify ring.signature approved --ring ring') }),
    sum: json('crypto zkp verify sum sum.proof'),
    draw: json(`crypto vrf verify round-7 ${read('draw.public')} ${run('crypto vrf prove round-7 --key draw.key').trim()}`),
  }),
  resume({ groupSigner }) {
    write('5.hex', run('crypto paillier encrypt --key chair/public.pem', { input: '5' }));
    assert.equal(run('crypto paillier decrypt - --key chair/secret.pem', { input: run('crypto paillier add 87.hex 5.hex') }).trim(), '92');
    assert.deepEqual(json('crypto group open jury - rejected', { input: run('crypto group sign jury rejected --key ann.key') }), groupSigner);
    const proof = run('crypto zkp prove sum 6.opening 7.opening 13.opening');
    run('crypto zkp verify sum -', { input: proof });
    const commitmentsOf = lines => lines.split('\n').slice(0, 3);
    assert.deepEqual(commitmentsOf(proof), commitmentsOf(read('sum.proof')));
  },
};
