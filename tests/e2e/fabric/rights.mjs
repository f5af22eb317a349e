// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who may use osnadmin, what a removal leaves, and revocations that no channel lists yet.
import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { onlyFile, ordererPath, waitUntilReady } from './administration.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { issue, revocationList } = await load('wire/certificates.mjs');
const { Identity } = await load('wire/identities.mjs');
const { common } = await load('wire/messages.mjs');
const { kChannelsPath } = await load('wire/nodes.mjs');

const kWithinMs = 60_000;
const node = (chain, i, ...rest) => join(chain.dir, `node${i}`, ...rest);

function tlsAuthority(chain) {
  const folder = ordererPath(chain, 0, '../../tlsca');
  return new Identity('OrdererMSP', readFileSync(onlyFile(folder, '.pem')), createPrivateKey(readFileSync(onlyFile(folder, '_sk'))));
}

const tlsOf = (network, { certificate, key }) => ({ ca: network.ordererOrg.tls.ca, cert: certificate, key: key.export({ type: 'pkcs8', format: 'pem' }) });
const listWith = async (network, tls) => (await network.orderers[0].admin('GET', kChannelsPath, { tls })).status;

async function checkAdministrators(chain, network) {
  const issued = (name, ...units) => tlsOf(network, issue(tlsAuthority(chain), { name, units }));
  for (const tls of [network.ordererOrg.tls, network.ordererOrg.adminTls, issued('ann', 'admin', 'org1')]) assert.equal(await listWith(network, tls), 200);
  for (const tls of [issued('Admin@example.com', 'client'), issued('a,OU=admin', 'user'), issued('orderer2', 'orderer'), issued('User1@example.com')]) {
    assert.equal(await listWith(network, tls), 403);
    assert.equal((await network.orderers[0].admin('DELETE', `${kChannelsPath}/${network.channel}`, { tls })).status, 403);
  }
}

function addList(msp, list) {
  mkdirSync(join(msp, 'crls'));
  writeFileSync(join(msp, 'crls/crl.pem'), list);
  return () => rmSync(join(msp, 'crls'), { recursive: true });
}

async function revokeAdministrator(chain, network) {
  const admin = issue(tlsAuthority(chain), { units: ['admin'] });
  assert.equal(await listWith(network, tlsOf(network, admin)), 200);
  addList(ordererPath(chain, 0, 'msp'), revocationList(tlsAuthority(chain), [admin]));
  await until('osnadmin rejects the administrator', kWithinMs, async () => await listWith(network, tlsOf(network, admin)) === 403);
}

async function revokeClient(chain, network) {
  const [org] = network.orgs, signer = issue(org.ca);
  const serves = i => network.peers[i].process(network.propose([], { signer })).then(() => true, error => assert.match(error.message, /access denied/) ?? false);
  const problems = async () => (await fetch(`${chain.console(0)}/problems`)).text();
  const stream = org.peer.deliver(network.seek({ signer, start: 'newest', stop: 1000 }));
  assert((await stream.next()).block);
  assert(await serves(0));

  const msp = join(chain.dir, 'organizations/peerOrganizations/org1.example.com/peers/peer0.org1.example.com/msp');
  const removeList = addList(msp, revocationList(org.ca, [signer]));
  await until('its own peer rejects the client', kWithinMs, async () => !await serves(0));
  await network.transact(network.propose([['put', 'a', '1']]));
  assert.equal((await stream.next()).status, common.Status.FORBIDDEN);
  assert(await serves(1), "another organisation's peer does not know the list");

  removeList();
  chain.run('chain', 'stop', node(chain, 0));
  chain.start();
  await waitUntilReady(chain, 0);
  await until('its own peer still rejects the client', kWithinMs, async () => !await serves(0));
  const [, advice] = (await problems()).match(/does not list 1 revoked certificate\(s\) of Org1MSP.*?`hanse (.*?)`/s);
  await chain.jsonLater(...advice.split(' '));
  await until('the other peer rejects the client', kWithinMs, async () => !await serves(1));
  await until('the report ends', kWithinMs, async () => !(await problems()).includes('revoked'));
}

async function undoRemoval(chain, network) {
  const path = `${kChannelsPath}/${network.channel}`;
  assert.equal((await network.orderers[0].admin('DELETE', path)).status, 204);
  assert.equal((await network.orderers[0].admin('GET', path)).status, 404);
  chain.run('chain', 'stop', node(chain, 0));
  const [kept] = readdirSync(node(chain, 0, 'fabric.left'));
  renameSync(node(chain, 0, 'fabric.left', kept), node(chain, 0, 'fabric/orderer', network.channel));
  chain.start();
  await waitUntilReady(chain, 0);
  await chain.jsonLater('channel', 'update', network.channel, '--dir', chain.dir, '--block-size', '7');
}

export const run = () => acceptChannel('fabric, rights', { orderers: 1 }, (chain, descriptor) => withProbe(descriptor, {}, async network => {
  await checkAdministrators(chain, network);
  await revokeAdministrator(chain, network);
  await revokeClient(chain, network);
  await undoRemoval(chain, network);
}));
