// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The directories of several organisations, and the files that they exchange. Banks A and B run a chain.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { request } from 'node:https';
import { rpc, until } from '../../e2e/harness/chain.mjs';
import { runInterrupted } from '../../e2e/harness/interrupt.mjs';
import { json, kNative, portOptions, read, report, run, waitForSync, write } from './workspace.mjs';

const kFounders = ['bank-a', 'bank-b'];

function createOrganisation(name, portOffset) {
  run(`org new ${name} --name ${name}`);
  run(`node request ${name} --host 127.0.0.1 ${portOptions(portOffset)}`);
}

async function startFounders() {
  for (const name of kFounders) run(`chain start ${name}`);
  await waitForSync(...kFounders);
}

// The proposal needs the stored voting keys of both founders.
const founders = {
  async create() {
    kFounders.forEach((name, i) => createOrganisation(name, 10 * i));
    for (const name of kFounders) run(`chain assemble ${name} bank-a/bank-a-node0.request bank-b/bank-b-node0.request`);
    await startFounders();
    run('proposal new bank-a setting tx_count_limit 900');
  },
  open: startFounders,
  read: () => ({ committee: json('committee show bank-b'), proposals: json('proposal list bank-b') }),
  close() {
    for (const name of kFounders) run(`chain stop ${name}`);
  },
  resume() {
    assert.equal(json('proposal vote bank-b 1').status, 'passed');
  },
};

const groupStatus = {
  create() {
    for (const [group, verb] of [['paused', 'stop'], ['retired', 'remove']]) {
      run(`group new bank-a ${group} --no-proposal`);
      run(`group ${verb} bank-a ${group} --accept outage`);
    }
  },
  read: async () => ({
    running: (await rpc(kNative, 'getGroupList')).groupList,
    listed: report('group list bank-a').groups.map(({ group, status, digest }) => ({ group, status, digest })),
  }),
  async resume() {
    run('group start bank-a paused');
    assert.deepEqual((await rpc(kNative, 'getGroupList')).groupList, ['group0', 'paused']);
  },
};

// Resolves to whether bank A's node serves a client with this certificate.
function isServed(client) {
  const [ca, cert, key] = ['ca.crt', 'sdk.crt', 'sdk.key'].map(name => read(`bank-a/clients/${client}/${name}`));
  const options = { host: '127.0.0.1', port: 20200, method: 'POST', ca, cert, key, agent: false, checkServerIdentity: () => undefined };
  return new Promise(done => {
    request(options, response => done(response.resume().statusCode === 200)).on('error', () => done(false))
      .end(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'getGroupList', params: [] }));
  });
}

// Bank A is replacing its CA. The old CA has revoked one client, and another client has prepared a signing request.
const certificates = {
  create() {
    for (const client of ['payments', 'supplier', 'auditor']) run(`client new bank-a ${client}`);
    run('certificate revoke bank-a supplier');
    run('client request pending-client billing');
    run('certificate new-authority bank-a');
    run('certificate trust bank-b bank-a/ca/ca.crt');
  },
  async resume() {
    assert.deepEqual([await isServed('payments'), await isServed('supplier'), await isServed('auditor')], [true, false, true]);
    run('certificate revoke bank-a auditor');
    await until('the node reloads its revocation list', 10_000, async () => !await isServed('auditor'));
    assert.deepEqual([await isServed('payments'), await isServed('supplier'), await isServed('auditor')], [true, false, false]);
    run('client issue bank-a pending-client/sdk.csr issued');
    run('certificate renew bank-a');
    const authority = new X509Certificate(read('bank-a/ca/ca.crt'));
    for (const file of ['issued/sdk.crt', 'bank-a/node0/conf/tls.crt']) assert(new X509Certificate(read(file)).verify(authority.publicKey), `the new CA did not issue ${file}`);
  },
};

// Bank C has sent its request and has received an invitation.
const invitation = {
  create() {
    createOrganisation('bank-c', 20);
    run('chain invite bank-a chain0.invitation');
  },
  async resume() {
    run('chain join bank-c chain0.invitation');
    for (const name of kFounders) run(`org trust ${name} bank-c/bank-c-node0.request`);
    const nodeId = json('key show bank-c/node0/groups/group0/node.key').node_id;
    const { id } = json(`proposal new bank-a node ${nodeId} 0`);
    run(`proposal vote bank-b ${id}`);
    run('chain start bank-c');
    assert((await waitForSync(...kFounders, 'bank-c')).block_number > 0);
  },
};

// Bank A has signed a decision to replace the committee, which still needs the signature of bank B.
const kNewGovernor = `0x${'ab'.repeat(20)}`;
const sealerDecision = {
  create() {
    run(`committee new bank-a --governor ${kNewGovernor} --out decision.txt`);
  },
  resume() {
    run('committee sign bank-b decision.txt --yes');
    run('committee send bank-b decision.txt');
    assert.match(run('committee show bank-b -o json'), new RegExp(kNewGovernor));
  },
};

// Bank D has approved a node that enrolled on its own machine, as under Kubernetes.
const kConfigure = 'node configure enrolled --name node0 --settings settings.ini --approval bank-d/approval';
const enrolment = {
  create() {
    const [governor] = json('org new bank-d --name bank-d').governors;
    write('enrolment.txt', run(`node enrol enrolled --name node0 --address 127.0.0.1:30330 --ca bank-d/ca/ca.crt --governor ${governor.account ?? governor}`));
    run('node approve bank-d enrolment.txt --create');
    write('settings.ini', '[p2p]\nlisten_host = 127.0.0.1\nlisten_port = 30330\n[rpc]\nnative_port = 20230\nweb3_port = 8575\nconsole_port = 8630\n');
    run(kConfigure);
  },
  async resume() {
    const [genesis, certificate] = ['groups/group0/genesis', 'conf/tls.crt'].map(name => read(`enrolled/${name}`));
    run('node approve bank-d --renew');
    run(kConfigure);
    assert.notEqual(read('enrolled/conf/tls.crt'), certificate);
    assert.equal(read('enrolled/groups/group0/genesis'), genesis);
    run('chain start enrolled');
    assert.equal((await waitForSync('enrolled')).role, 'sealer');
  },
};

const unfinishedFiles = () => readdirSync('interrupted', { recursive: true }).filter(name => /\.(staged|journal)$/.test(name));

// A renewal was killed after it had committed its journal, and before it had installed its files.
const interruptedCommand = {
  async create() {
    run(`chain new interrupted --nodes 1 ${portOptions(40)}`);
    run('certificate web3 interrupted --host rpc.example.com');
    assert((await runInterrupted(['certificate', 'renew', 'interrupted', '--new-key'], 'rename', 1)).killed);
  },
  resume() {
    const staged = unfinishedFiles().filter(name => name.endsWith('.staged')).map(name => [name.replace(/\.([^/]*)\.staged$/, '$1'), read(`interrupted/${name}`)]);
    assert(staged.some(([name]) => name === 'node0/conf/tls.key'), 'no key is staged');
    assert.match(run('doctor interrupted', { status: 1 }), /certificate renew interrupted --new-key/);
    run('chain start interrupted');
    for (const [name, content] of staged) assert.equal(read(`interrupted/${name}`), content, `${name} was not installed`);
    run('certificate renew interrupted --new-key');
    assert.deepEqual(unfinishedFiles(), []);
    assert.match(new X509Certificate(read('interrupted/node0/conf/web3.crt')).subjectAltName, /rpc\.example\.com/);
  },
};

export const parts = { founders, groupStatus, invitation, certificates, sealerDecision, enrolment, interruptedCommand };
