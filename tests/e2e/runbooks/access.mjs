// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the runbooks for access control, in this order on one node.
import assert from 'node:assert/strict';
import { appendFileSync, writeFileSync } from 'node:fs';
import { until } from '../harness/chain.mjs';

const apiKeyIn = output => output.match(/\bhk_\S+/)[0];

async function request(node, key, method = 'eth_blockNumber') {
  const headers = { 'content-type': 'application/json', 'authorization': `Bearer ${key}` };
  const response = await fetch(node.web3, { method: 'POST', headers, body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [] }) });
  return response.ok && 'result' in await response.json();
}

const addClient = async (net, name, role) => apiKeyIn(await net.run(`hanse client add ${net.victim.dir} ${name} --role ${role}`));

const leakedCredential = {
  section: 'runbooks/access.md#leaked-credential',
  async run(book, net) {
    const { dir, owner } = net.victim;
    await net.run(`hanse client init ${dir}; hanse client new ${owner} payments`);
    net.victim.tokenFile = net.path(dir, 'rpc.token');
    const leaked = await addClient(net, 'billing', 'app');
    assert(await request(net.victim, leaked));
    const fresh = apiKeyIn((await book.step(1, { DIR: dir, NAME: 'billing' }, { only: 'rotate' })).stdout);
    assert(!await request(net.victim, leaked), 'the leaked key still works');
    assert(await request(net.victim, fresh));
    await book.step(1, { DIR: owner, NAME: 'payments' }, { only: 'revoke' });
    assert.match((await book.step(2, { DIR: dir, NAME: 'billing' })).stdout, /billing/);
  },
};

const rejectedClient = {
  section: 'runbooks/access.md#rejected-client',
  async run(book, net) {
    const names = { ...net.victim.names, NAME: 'auditor', METHOD: 'eth_sendRawTransaction' };
    assert(!await request(net.victim, await addClient(net, 'auditor', 'reader'), names.METHOD));
    await until('the denial is in the audit log', 30_000, async () => (await book.step(1, names)).stdout.includes(names.METHOD));
    assert.match((await book.step(2, names)).stdout, /auditor/);
    assert.match((await book.step(4, names, { statuses: [0, 1] })).stdout, /reader/);
  },
};

const accessControlProblem = {
  section: 'runbooks/access.md#access-control-problem',
  async run(book, net) {
    const { names, dir } = net.victim;
    const policy = net.read(dir, 'conf/access.ini');
    appendFileSync(net.path(dir, 'conf/access.ini'), '\n[mistake\n');
    assert.match((await book.step(1, names, { only: 'doctor', statuses: [1] })).stdout, /access\.ini/);
    writeFileSync(net.path(dir, 'conf/access.ini'), policy);
    await book.step(1, names, { only: 'reload' });
    await book.check(names);
  },
};

const restoreThePolicy = {
  section: 'backup-and-archive.md#restore-the-policy-and-the-audit-log',
  async run(book, net) {
    const { dir, backup } = net.victim;
    const names = { ...net.victim.names, BACKUP: backup, COPY: 'copy' };
    const [kept, revoked] = [await addClient(net, 'kept', 'app'), await addClient(net, 'revoked', 'app')];
    await net.run(`rm -rf ${backup}; hanse backup ${dir} ${backup}; hanse client revoke ${dir} revoked; hanse chain stop ${dir}
      mv ${dir}/conf/access.ini current.ini; hanse restore ${backup} ${dir}; hanse chain start ${dir}`);
    assert(!await request(net.victim, revoked), 'the restore has brought back a revoked key');
    await net.run(`cp current.ini ${dir}/conf/access.ini`);
    for (const step of [2, 3, 'text']) await book.step(step, names);
    assert(await request(net.victim, kept));
    assert(!await request(net.victim, revoked));
  },
};

export const kOfAccessControl = [leakedCredential, rejectedClient, accessControlProblem, restoreThePolicy];
