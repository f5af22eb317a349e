// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Procedures of docs/operate/certificates.md.
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../harness/chain.mjs';
import { eventually, servesClient } from './invariants.mjs';

const nodesOf = (network, owner) => network.nodes.filter(node => node.owner === owner);
const isOffline = owner => owner.caDir !== owner.dir;

// The operator synchronises standbys only if a command says so.
export async function followAdvice(network, owner, output) {
  if (!output.includes('site sync')) return;
  for (const node of nodesOf(network, owner).filter(one => one.standby)) await network.run('site', 'sync', node.dir);
}

async function certificateCommand(network, owner, ...args) {
  await followAdvice(network, owner, await network.runWithKill('certificate', ...args));
}

async function issueClient(network, owner) {
  const name = network.newName('client'), dir = join(network.dir, name);
  await network.run('client', 'request', dir, name);
  await network.run('client', 'issue', owner.caDir, join(dir, 'sdk.csr'), dir);
  for (const port of nodesOf(network, owner).flatMap(node => node.nativePorts))
    await eventually('a valid client is rejected', async () => assert(await servesClient(port, dir, owner.host), `port ${port}`));
  return { name, dir, owner };
}

export const certificateProcedures = {
  renewCertificate: {
    targets: network => network.nodes,
    async run(network, { owner, dir }) {
      if (!isOffline(owner)) return certificateCommand(network, owner, 'renew', dir, ...network.random.percent(50) ? ['--new-key'] : []);
      const request = network.newPath('request'), certificate = network.newPath('certificate');
      await network.run('certificate', 'request', dir, request);
      await network.run('certificate', 'issue', owner.caDir, request, certificate);
      return certificateCommand(network, owner, 'install', dir, certificate);
    },
  },
  revokeClient: {
    targets: network => network.owners,
    async run(network, owner) {
      const client = await issueClient(network, owner);
      await certificateCommand(network, owner, 'revoke', owner.caDir, client.name);
      if (isOffline(owner)) await certificateCommand(network, owner, 'install', owner.dir, join(owner.caDir, 'ca/crl.pem'));
      network.revokedClients.push(client);
    },
  },
  replaceCa: {
    targets: network => network.owners.filter(owner => !isOffline(owner)),
    async run(network, owner) {
      const file = join(owner.dir, 'ca/ca.crt'), oldName = new X509Certificate(readFileSync(file)).subject.match(/CN=(.*)/)[1];
      const revoked = await issueClient(network, owner), neverRenewed = await issueClient(network, owner);
      await certificateCommand(network, owner, 'new-authority', owner.dir);
      await certificateCommand(network, owner, 'revoke', owner.dir, revoked.name);
      for (const other of network.owners.filter(one => one !== owner)) await certificateCommand(network, other, 'trust', other.dir, file);
      await certificateCommand(network, owner, 'renew', owner.dir);
      for (const each of network.owners) await certificateCommand(network, each, 'distrust', each.dir, oldName);
      network.revokedClients.push(revoked, neverRenewed);
    },
  },
};
