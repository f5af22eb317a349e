// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node that is only a peer, beside two that only order: what is listed, and when each is ready.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sleep, until } from '../harness/chain.mjs';
import { acceptChannel, editSettings, load, without } from './channel.mjs';

const { issue } = await load('wire/certificates.mjs');

const kWithinMs = 60_000, kPeer = 2;

function prepare(chain) {
  for (const i of [0, 1]) for (const section of ['peer', 'chaincode']) editSettings(chain, i, without(section));
}

export const run = () => acceptChannel('fabric, roles', { nodes: 3, orderers: 2, prepare }, async chain => {
  const node = i => join(chain.dir, `node${i}`);
  const answers = (i, pattern) => until(`node${i} answers ${pattern}`, kWithinMs, async () => {
    const answer = await fetch(`${chain.console(i)}/readyz?channel=mychannel`);
    return assert.match(`${answer.status} ${await answer.text()}`, pattern) ?? true;
  });
  for (const i of [0, 1, kPeer]) await answers(i, /^200/);
  const listed = () => chain.report('channel', 'list', '--dir', chain.dir).channels.map(one => `${one.node} ${one.role} ${one.blocks}`);
  assert.deepEqual(listed(), ['node0 orderer 1', 'node1 orderer 1', 'node2 peer 1']);

  for (const i of [0, 1]) chain.run('chain', 'stop', node(i));
  await answers(kPeer, /^503 .*no orderer is delivering blocks/);
  assert.throws(() => chain.run('channel', 'list', '--dir', chain.dir), ({ stdout }) => stdout.includes('node0 is not running'));
  chain.run('chain', 'start', node(1));
  await answers(kPeer, /^503 channel mychannel, peer: the orderers have no quorum\n$/);
  await until('the problem is gone', kWithinMs, async () => !(await (await fetch(`${chain.console(kPeer)}/problems`)).text()).includes('cannot fetch blocks'));
  const early = join(chain.dir, '../early');
  cpSync(join(node(0), 'fabric'), early, { recursive: true });
  chain.start();
  await answers(kPeer, /^200/);
  await until('blocks come again', kWithinMs, () => chain.jsonLater('chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', chain.dir));
  await until('all list the new blocks', kWithinMs, () => {
    const counts = new Set(listed().map(line => Number(line.split(' ')[2])));
    return counts.size === 1 && Math.min(...counts) >= 3;
  });

  chain.stop();
  const expired = issue(null, { mspId: 'Org3MSP', lifeMs: 1000 }), msp = /^msp = (.*)/m.exec(readFileSync(join(node(kPeer), 'fabric.ini'), 'utf8'))[1];
  writeFileSync(join(node(kPeer), msp, 'signcerts/unused.pem'), expired.certificate);
  rmSync(join(node(0), 'fabric'), { recursive: true });
  renameSync(early, join(node(0), 'fabric'));
  for (const i of [0, kPeer]) chain.run('chain', 'start', node(i));
  await sleep(4000);  // twice what a node takes to become ready
  await answers(kPeer, /^503 .*no orderer is delivering blocks/);
  chain.start();
  await answers(kPeer, /^200/);

  chain.run('chain', 'stop', node(kPeer));
  writeFileSync(join(node(kPeer), 'old.crt'), expired.certificate);
  writeFileSync(join(node(kPeer), 'old.key'), expired.key.export({ type: 'pkcs8', format: 'pem' }));
  editSettings(chain, kPeer, text => text.replace(/^tls_cert = .*/m, 'tls_cert = old.crt').replace(/^tls_key = .*/m, 'tls_key = old.key'));
  chain.start();
  await answers(kPeer, /^503 .*old\.crt expired/);
});
