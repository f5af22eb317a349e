#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A device sees a wrong PIN once, however many processes start and restart with it (docs/operate/hardware-keys.md).
//   --device LIBRARY    the mock device of tests/device
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, mkdtempSync, openSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { accept, freePorts, hanse, option, root, until } from './harness/chain.mjs';

const PIN = '654321', scratch = mkdtempSync(join(tmpdir(), 'hanse-pin-')), at = name => join(scratch, name);
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));
Object.assign(process.env, { HOME: at('no-home'), SOFTHSM2_CONF: at('softhsm2.conf') });
copyFileSync(option('device', join(dirname(hanse), 'test-device.so')), at('device.so'));
writeFileSync(at('pin'), PIN);
// Not even root can write a file next to this name of the PIN file.
const readOnlyPin = `/proc/${process.pid}/fd/${openSync(at('pin'), 'r')}`;
const query = pin => `?module-path=${at('device.so')}&pin-source=${pin}&x-timeout-ms=30000`;

const run = (args, env = {}) => new Promise(done => {
  execFile(hanse, args, { env: { ...process.env, ...env }, timeout: 60_000 }, (error, out, err) => done({ status: error?.code ?? 0, text: out + err }));
});

async function expectOneAttempt(body) {
  writeFileSync(at('refused'), '');
  writeFileSync(at('pin'), '111111');
  await body();
  assert.equal(readFileSync(at('refused'), 'utf8'), '1\n', 'the device must see the wrong PIN exactly once');
  writeFileSync(at('pin'), PIN);
}

async function runUntil(args, url, pattern) {
  const child = spawn(hanse, args, { stdio: 'ignore' }), ended = once(child, 'exit');
  try {
    await until(`${url} matches ${pattern}`, 60_000, async () => {
      const response = await fetch(url);
      return pattern.test(`${response.status} ${await response.text()}`);
    });
  } finally {
    child.kill('SIGKILL');
    await ended;
  }
}

async function encryptedNode(chain) {
  const node = join(chain.dir, 'node0'), start = ['node', 'run', '--dir', node], exitCodes = new Set();
  mkdirSync(at('tokens'));
  writeFileSync(at('softhsm2.conf'), `directories.tokendir = ${at('tokens')}\nlog.level = ERROR\n`);
  writeFileSync(at('aes'), randomBytes(16).toString('hex'));
  for (const args of [['--init-token', '--free', '--label', 'bank', '--so-pin', '123456'], ['--import', at('aes'), '--aes', '--token', 'bank', '--label', 'disk', '--id', '01']])
    execFileSync('softhsm2-util', [...args, '--pin', PIN]);
  for (const [verb, pin] of [['on', at('pin')], ['rotate', readOnlyPin]]) {
    chain.run('encryption', verb, node, '--pkcs11', `pkcs11:object=disk${query(pin)}`);
    await expectOneAttempt(async () => {
      for (let i = 0; i < 3; i++) exitCodes.add((await run(start)).status);
      for (const command of [['doctor'], ['encryption', 'status'], ['chain', 'start']]) assert.match((await run([...command, node])).text, /PIN/);
    });
    await runUntil(start, `${chain.console(0)}/readyz`, /^200/);
  }
  assert.equal([...exitCodes].join(), readFileSync(join(root, 'packaging/hanse@.service'), 'utf8').match(/RestartPreventExitStatus=(\d+)/)[1]);
}

async function encryptedPair() {
  const node = at('max/node0'), etcd = createServer(socket => socket.destroy()).unref();
  await once(etcd.listen(0, '127.0.0.1'), 'listening');
  const ports = [];
  for (const name of ['p2p', 'rpc', 'web3', 'console', 'site']) ports.push(`--${name}-port`, String(await freePorts(28500, 32)));
  execFileSync(hanse, ['chain', 'new', at('max'), ...ports, '--nodes', '1', '--form', 'max', '--etcd', `127.0.0.1:${etcd.address().port}`,
    '--encrypt-pkcs11', `pkcs11:object=disk${query(at('pin'))}`]);
  await expectOneAttempt(async () => {
    for (const member of [join(node, 'standby0'), node]) assert.equal((await run(['node', 'run', '--dir', member])).status, 78);
  });
}

async function signingKeys(chain) {
  const node = join(chain.dir, 'node0'), key = join(node, 'groups/group0/node.key'), port = await freePorts(20500, 1);
  renameSync(key, at('key1.pem'));
  writeFileSync(at('password1'), PIN);
  chain.run('key', 'link', `sdf:index=1${query(readOnlyPin)}`, key);
  chain.run('signer', 'add-key', at('signer'), '--from', key, '--sm');
  writeFileSync(at('signer/signer.ini'), `[signer]\nport = ${port}\n`);
  await expectOneAttempt(async () => {
    for (const { status } of await Promise.all([1, 2, 3, 4].map(() => run(['key', 'check', key])))) assert.equal(status, 1);
    await runUntil(['node', 'run', '--dir', node], `${chain.console(0)}/problems`, /PIN/);
    assert.match((await run(['doctor', node])).text, /PIN/);
  });
  await expectOneAttempt(async () => {
    for (let i = 0; i < 2; i++) await runUntil(['signer', 'run', at('signer')], `http://127.0.0.1:${port}/healthz`, /^503/);
  });
  chain.run('key', 'check', key);
}

async function libraryThatDoesNotLoad() {
  const [, name, file] = execFileSync('ldd', [hanse], { encoding: 'utf8' }).match(/(libcrypto\S+) => (\S+)/);
  mkdirSync(at('lib/hanse'), { recursive: true });
  symlinkSync(file, at(`lib/hanse/${name}`));
  const link = ['key', 'link', `sdf:index=1?module-path=${at('aes')}`, at('unused.key')];
  assert.match((await run(link, { LD_LIBRARY_PATH: at('lib/hanse') })).text, /cannot load the device library.*lib\/hanse, delete that copy/);
  assert.doesNotMatch((await run(link)).text, /delete that copy/);
}

await accept('a wrong PIN of a key service', { nodes: 1, form: 'air' }, encryptedNode);
await accept('a wrong password of a signing key', { nodes: 1, form: 'air', args: ['--sm'] }, signingKeys);
await encryptedPair();
await libraryThatDoesNotLoad();
