// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who may use osnadmin, and what a removal leaves.
import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { readFileSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { onlyFile, ordererPath, waitUntilReady } from './administration.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { issue } = await load('wire/certificates.mjs');
const { Identity } = await load('wire/identities.mjs');
const { kChannelsPath } = await load('wire/nodes.mjs');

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
  await undoRemoval(chain, network);
}));
