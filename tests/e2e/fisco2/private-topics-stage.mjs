// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Private AMOP topics with the Java SDK. The publisher lists a public key, and a subscriber proves that it has the private key.
import assert from 'node:assert/strict';
import { buildJava } from '../../conformance/fisco2/clients.mjs';
import { accept, ethers, sleep, until } from '../harness/chain.mjs';
import { peerOf, sdkDirectory, startChain, withDriver } from './context.mjs';

const newKey = () => ethers.Wallet.createRandom().signingKey;

// The publisher is on node 0, and both subscribers are on `node`. The stranger has its own process, so that its messages are separate.
async function checkTopic(chain, members, strangers, node) {
  const connect = (driver, i) => driver.connect(peerOf(chain, i), sdkDirectory(chain));
  const [publisher, member, stranger] = [await connect(members, 0), await connect(members, node), await connect(strangers, node)];
  const topic = `secret-${node}`;
  const key = newKey();
  const request = data => publisher('request', { topic, data, isPrivate: true });
  await publisher('publish', { topic, publicKey: key.publicKey.slice(4) });

  await stranger('listen', { topic, privateKey: newKey().privateKey.slice(2) });
  await until('the publisher rejects the wrong key', 30_000, () => members.log().includes(`${topic} failed, randomValue`));
  await assert.rejects(request('to nobody'), /error code (100|99)/);

  await member('listen', { topic, privateKey: key.privateKey.slice(2) });
  await until('a request reaches the subscriber', 30_000, async () => await request('ping') === 're: ping');
  members.messages.length = 0;
  const texts = Array.from({ length: 20 }, (_, i) => `order ${i}`);
  for (const text of texts) assert.equal(await request(text), `re: ${text}`);
  await publisher('broadcast', { topic, data: 'to all', isPrivate: true });
  await until('the broadcast arrives', 10_000, () => members.messages.length > texts.length);
  await sleep(500); // The stranger's copy could arrive later.
  assert.deepEqual(members.messages, [...texts, 'to all']);
  assert.deepEqual(strangers.messages, []);
  assert.doesNotMatch(strangers.log(), /receive an amop msg which is not subscribed/);
}

export const privateTopicsStage = name => accept(name, { nodes: 2, funded: false, hasPolicy: true, args: ['--fisco2'] }, async chain => {
  const command = buildJava('java-sdk');
  await startChain(chain);
  await withDriver(chain, command, members => withDriver(chain, command, async strangers => {
    for (const node of [0, 1]) await checkTopic(chain, members, strangers, node);
  }));
});
