// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Organisations with SM2 identities, under PBFT and Raft. The client signs and verifies with the openssl command.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept } from '../harness/chain.mjs';
import { expectOutput } from '../harness/commands.mjs';
import { waitUntilReady } from './administration.mjs';
import { editSettings, freeFabricPort, load, without } from './channel.mjs';

const { Network } = await load('wire/network.mjs');

const sm2 = (message, signerId, ...args) =>
  execFileSync('openssl', ['pkeyutl', '-rawin', '-digest', 'sm3', '-pkeyopt', `distid:${signerId}`, ...args], { input: message });
const kDefaultId = '1234567812345678';

async function checkClient(chain, network) {
  const [org] = network.orgs;
  const path = name => join(chain.dir, 'organizations/peerOrganizations/org1.example.com', name);
  const signAs = id => { org.user.sign = bytes => sm2(bytes, id, '-sign', '-inkey', path('users/User1@org1.example.com/msp/keystore/priv_sk')); };
  const propose = () => network.proposal({ chaincode: 'basic', args: ['CreateAsset', 'jade', 'green', '1', 'Lin', '5'] });
  signAs('another signer ID');
  await assert.rejects(org.peer.process(propose()), /access denied/);

  signAs(kDefaultId);
  const { payload, endorsement } = await org.peer.process(propose());
  writeFileSync(path('signature'), endorsement.signature);
  const certificate = path('peers/peer0.org1.example.com/msp/signcerts/peer0.org1.example.com-cert.pem');
  sm2(Buffer.concat([payload, endorsement.endorser]), kDefaultId, '-verify', '-certin', '-inkey', certificate, '-sigfile', path('signature'));
  await network.transact(propose());
}

export const run = () => accept('fabric, sm', { nodes: 3 }, async chain => {
  const create = (name, ...args) => chain.json('channel', 'new', name, '--sm', '--dir', chain.dir, ...args);
  create('unused', '--no-join', '--fabric-port', String(await freeFabricPort(3)));
  editSettings(chain, 2, without('orderer')); // This peer has to verify the orderers' signatures.
  const descriptors = ['pbft', 'raft'].map(consensus => create(consensus, '--consensus', consensus));
  chain.start();
  for (const descriptor of descriptors) {
    const { channel } = descriptor;
    await chain.all(i => waitUntilReady(chain, i, channel));
    await chain.jsonLater('chaincode', 'deploy', 'sample', '--name', 'basic', '--channel', channel, '--dir', chain.dir);
    await chain.jsonLater('channel', 'update', channel, '--dir', chain.dir, '--block-size', '7');
    const network = new Network(descriptor, { deadlineMs: 30_000 });
    await checkClient(chain, network).finally(() => network.close());
    assert.match(chain.run('chaincode', 'query', 'basic', 'ReadAsset', 'jade', '--channel', channel, '--dir', join(chain.dir, 'node2')), /Lin/);
  }
  const other = join(chain.dir, '../p256');
  chain.run('channel', 'new', 'first', '--dir', other, '--nodes', '1');
  expectOutput(1, /--sm applies only to new organisations/, 'channel', 'new', 'second', '--sm', '--dir', other);
});
