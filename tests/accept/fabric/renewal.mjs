// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One of four orderers gets a new TLS key, then a new signing key, as the manual says; and its disk refuses the store for a while.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../chain.mjs';
import { acceptChannel } from './channel.mjs';

const kWithinMs = 60_000;
const onlyFile = (folder, ending) => join(folder, readdirSync(folder).find(name => name.endsWith(ending)));

function giveNewKey(certificate, key, authority) {
  const subject = `/${new X509Certificate(readFileSync(certificate)).subject.replaceAll('\n', '/')}`;
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-noenc', '-keyout', key, '-out', certificate,
    '-subj', subject, '-addext', 'basicConstraints=critical,CA:FALSE', '-addext', 'subjectAltName=DNS:localhost',
    '-CA', onlyFile(authority, '.pem'), '-CAkey', onlyFile(authority, '_sk')], { stdio: 'pipe' });
}

export const run = () => acceptChannel('fabric, renewal', { nodes: 4 }, async (chain, { orderers }) => {
  const node = join(chain.dir, 'node2'), authorities = join(chain.dir, 'organizations/ordererOrganizations/example.com');
  const path = key => join(node, new RegExp(`^\\[orderer\\]\\n(?:.*\\n)*?${key} = (.*)`, 'm').exec(readFileSync(join(node, 'fabric.ini'), 'utf8'))[1]);
  const page = (name, pattern) => until(`${name} has ${pattern}`, kWithinMs, async () => assert.match(await (await fetch(chain.console(2) + name)).text(), pattern) ?? true);
  const update = (...args) => chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, ...args);
  const restart = change => { chain.run('chain', 'stop', node); change(); chain.start(); };
  const isReady = () => page('/readyz?channel=mychannel', /^ready/);
  await isReady();

  for (const [certificate, key, authority] of [[path('tls_cert'), path('tls_key'), 'tlsca'],
    [onlyFile(join(path('msp'), 'signcerts'), '.pem'), onlyFile(join(path('msp'), 'keystore'), '_sk'), 'ca']]) {
    restart(() => giveNewKey(certificate, key, join(authorities, authority)));
    await page('/problems', /"not_member".*--remove-consenter/);
    await assert.rejects(update('--add-consenter', node), /to give it new keys, add --remove-consenter/);
    await update('--remove-consenter', orderers[2].address, '--add-consenter', node);
    await isReady();
  }

  const lock = join(node, 'fabric/orderer/mychannel/LOCK');
  restart(() => { rmSync(lock); mkdirSync(lock); });
  await page('/problems', /"disk_failing".*at its orderer/);
  rmSync(lock, { recursive: true });
  await isReady();

  chain.run('chain', 'stop', join(chain.dir, 'node3'));
  await until('a quorum with the new keys orders', kWithinMs, () => update('--block-size', '3'));
});
