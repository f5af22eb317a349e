// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One of four orderers gets a new TLS key, then a new signing key, as the manual says. Then its store does not open for a
// while, and at last it is lost.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { giveNewKey, onlyFile } from './administration.mjs';
import { acceptChannel, load } from './channel.mjs';

const { common, encode } = await load('wire/messages.mjs');
const { Network } = await load('wire/network.mjs');

const kWithinMs = 60_000;

export const run = () => acceptChannel('fabric, renewal', { nodes: 4 }, async (chain, descriptor) => {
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
    let first;
    await until('it answers', kWithinMs, async () => (first = await (await fetch(`${chain.console(2)}/problems`)).text()));
    assert.match(first, /"not_member".*--remove-consenter/);
    await assert.rejects(update('--add-consenter', node), /to replace its keys, add --remove-consenter/);
    await update('--remove-consenter', descriptor.orderers[2].address, '--add-consenter', node);
    await isReady();
  }

  const lock = join(node, 'fabric/orderer/mychannel/LOCK');
  restart(() => { rmSync(lock); mkdirSync(lock); });
  await page('/problems', /"disk_failing".*mychannel, orderer:/);
  rmSync(lock, { recursive: true });
  await isReady();

  let size = 3;
  const orders = () => until('a quorum orders', kWithinMs, () => update('--block-size', String(size++)));
  chain.run('chain', 'stop', join(chain.dir, 'node3'));
  await orders();

  restart(() => {
    rmSync(join(node, 'fabric'), { recursive: true });
    mkdirSync(join(node, 'fabric/join'), { recursive: true });
    writeFileSync(join(node, 'fabric/join/text.block'), 'no block');
  });
  await page('/problems', /cannot join a channel/);
  rmSync(join(node, 'fabric/join/text.refused'));
  const joins = file => chain.run('channel', 'join', file, '--dir', node), latest = join(chain.dir, 'latest.block');
  assert.match(joins(descriptor.block), /to join its orderer, use a config block that lists it as a consenter/);
  const network = new Network(descriptor);
  try {
    const { block } = await network.orderers[0].deliver(network.seek({ start: 'newest', stop: 'newest' })).first();
    writeFileSync(latest, encode(common.Block, block));
    joins(latest);
    await isReady();  // It votes again, although the channel is idle.
  } finally { network.close(); }
  chain.run('chain', 'stop', join(chain.dir, 'node3'));
  await orders();
});
