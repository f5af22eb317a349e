#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TLCP between nodes and to clients: every suite, ports that refuse a downgrade, the life of SM2 certificates, a chain that gets them
// while it runs, sites, and organisations. FISCO BCOS's own clients: `./dev accept fisco --tlcp`.
//   --stages suites,downgrade,lifetime,upgrade,sites,organisations
import { spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectTls, served } from './harness/tls-client.mjs';
import { selectStages } from './harness/stages.mjs';

const { accept, accounts, assert, freePorts, hanse, rpc, transfer, until } = await import('./harness/chain.mjs');

const SM = ['--sm', '--group', 'group0:standard', '--group', 'group1'];
const logOf = folder => readFileSync(join(folder, 'log/node.log'), 'utf8');
const nodeLog = (chain, i) => logOf(join(chain.dir, `node${i}`));
const suitesIn = log => [...new Set([...log.matchAll(/connected to .* with (\w+)/g)].map(match => match[1]))].join();
const peers = (chain, ...counts) => until(`the nodes have ${counts} peers`, 30_000, () =>
  chain.status().every((node, i) => node.peers === counts[i]));

async function pays(chain) {
  await until('node0 answers', 60_000, () => rpc(chain.web3(0), 'eth_blockNumber'));   // a connection may be from before a restart
  const nonce = Number(await rpc(chain.web3(0), 'eth_getTransactionCount', accounts[0].address, 'latest'));
  const hash = await rpc(chain.web3(0), 'eth_sendRawTransaction', await transfer(accounts[0], nonce, accounts[1].address));
  await until('a transfer is decided', 30_000, () => rpc(chain.web3(1), 'eth_getTransactionReceipt', hash));
}

function restart(chain, protocols) {
  chain.stop();
  for (const [i, list] of protocols.entries()) {
    chain.configure(i, 'p2p', 'protocols', list);
    rmSync(join(chain.dir, `node${i}/log/node.log`), { force: true });
  }
  chain.start();
}

async function suites(chain) {
  chain.start();
  for (const suite of ['ECDHE_SM4_GCM_SM3', 'ECDHE_SM4_CBC_SM3', 'ECC_SM4_GCM_SM3', 'ECC_SM4_CBC_SM3', 'TLS_SM4_GCM_SM3']) {
    if (suite !== 'ECDHE_SM4_GCM_SM3') restart(chain, Array(4).fill(suite.startsWith('TLS') ? 'tls-sm' : suite));
    await peers(chain, 3, 3, 3, 3);
    await pays(chain);
    await until(`node0 names ${suite}`, 10_000, () => suitesIn(nodeLog(chain, 0)) === suite);
  }
  restart(chain, ['tls, tlcp, tls-sm', 'tlcp, tls, tls-sm', 'tls-sm, tls, tlcp', 'tlcp, tls-sm, tls']);
  await peers(chain, 3, 3, 3, 3);
  await pays(chain);
  assert(![0, 1, 2, 3].some(i => /two places|is taking over/.test(nodeLog(chain, i))), 'a node is taken for two');
}

async function downgrade(chain) {
  chain.configure(1, 'rpc', 'protocols', 'tlcp');
  restart(chain, ['tlcp', 'tlcp', 'tlcp', 'tls']);
  await peers(chain, 2, 2, 2, 0);
  await pays(chain);
  await until('both sides say why', 20_000, () => /the peer uses tls, which is not listed in `protocols`/.test(nodeLog(chain, 0)) &&
    /the peer rejected the TLS protocol/.test(nodeLog(chain, 3)));
  const [welcome, refused] = [0, 1].map(i => connectTls('127.0.0.1', chain.ports.rpc + i, join(chain.dir, 'sdk')));
  await served(welcome);
  welcome.close();
  await until('a TLS client is refused', 10_000, () => /protocol version/.test(refused.ended ?? ''));
}

async function lifetime(chain) {
  restart(chain, Array(4).fill('tlcp'));
  await peers(chain, 3, 3, 3, 3);
  const [node2, request, answer] = ['node2', 'node2.csr', 'node2.crt'].map(name => join(chain.dir, name));
  chain.run('certificate', 'revoke', chain.dir, 'node2');
  await peers(chain, 2, 2, 0, 2);
  const own = chain.json('certificate', 'show', node2).certificates.filter(one => one.kind === 'node');
  assert(own.map(one => `${one.sm2} ${one.revoked}`).join() === 'false true,true true,true true', JSON.stringify(own));
  chain.run('certificate', 'request', node2, request);
  chain.run('certificate', 'issue', chain.dir, request, answer);
  chain.run('certificate', 'install', node2, answer);
  await peers(chain, 3, 3, 3, 3);
  chain.run('certificate', 'new-authority', chain.dir);
  chain.run('certificate', 'renew', chain.dir, '--new-key');
  chain.run('client', 'renew', chain.dir, 'sdk');
  const digits = new X509Certificate(readFileSync(join(chain.dir, 'ca/chain0-ca.crt'))).fingerprint256.replaceAll(':', '').toLowerCase();
  chain.run('certificate', 'distrust', chain.dir, digits.slice(0, 16));
  assert(!chain.json('certificate', 'show', node2).certificates.some(one => one.name === 'chain0-ca'), 'the twin of an authority stays');
  await peers(chain, 3, 3, 3, 3);
  await pays(chain);
  chain.run('certificate', 'revoke', chain.dir, join(chain.dir, 'sdk/sm_sdk.crt'));
  const lists = chain.json('certificate', 'show', node2).certificates.filter(one => one.kind === 'revoked').map(one => one.name);
  assert(lists.sort().join() === '1 certificates,2 certificates', `one file of a client revokes ${lists}`);
  chain.run('client', 'request', join(chain.dir, 'away'), 'away', '--sm');
  chain.run('client', 'issue', chain.dir, join(chain.dir, 'away/sdk.csr'), join(chain.dir, 'away'));
  for (const folder of ['sdk', 'away']) checkClient(join(chain.dir, folder));
}

// By OpenSSL's command.
function checkClient(folder) {
  const openssl = (...args) => spawnSync('openssl', args, { cwd: folder, encoding: 'utf8' }).stdout;
  for (const [name, usage] of [['sm_sdk', 'Digital Signature'], ['sm_ensdk', 'Key Agreement']]) {
    assert(/: OK/.test(openssl('verify', '-vfyopt', 'distid:1234567812345678', '-CAfile', 'sm_ca.crt', `${name}.crt`)), `${name}.crt in ${folder}`);
    assert(openssl('x509', '-in', `${name}.crt`, '-noout', '-ext', 'keyUsage').includes(usage), `the usage of ${name}.crt`);
    const key = openssl('pkey', '-in', `${name}.key`, '-pubout');
    assert(key && key === openssl('x509', '-in', `${name}.crt`, '-noout', '-pubkey'), `the key of ${name}.crt`);
  }
  assert(readFileSync(join(folder, 'ca.crt'), 'utf8').split('BEGIN').length === 2, `${folder}/ca.crt holds more than the authority for TLS`);
}

async function upgrade(chain) {
  chain.start();
  chain.run('org', 'new', join(chain.dir, 'other'), '--name', 'other', '--sm');
  chain.run('certificate', 'trust', chain.dir, join(chain.dir, 'other/ca/ca.crt'));
  chain.run('client', 'renew', chain.dir, 'sdk');
  assert(!existsSync(join(chain.dir, 'sdk/sm_ca.crt')), 'a client without SM2 keys has a bundle for them');
  chain.run('certificate', 'distrust', chain.dir, 'other-ca');
  chain.run('certificate', 'new-authority', chain.dir, '--sm');
  chain.run('certificate', 'renew', chain.dir);
  chain.run('client', 'renew', chain.dir, 'sdk');
  chain.run('certificate', 'distrust', chain.dir, 'chain0-ca');
  checkClient(join(chain.dir, 'sdk'));
  await peers(chain, 3, 3, 3, 3);
  restart(chain, Array(4).fill('tlcp'));
  await pays(chain);
}

async function sites(chain) {
  for (const i of [0, 1]) chain.configure(i, 'p2p', 'protocols', 'tlcp');
  chain.start();
  await pays(chain);
  const gateways = () => chain.services(0).filter(one => one.role === 'gateway').map(one => logOf(one.folder));
  await until('a gateway names its suite', 10_000, () => suitesIn(gateways().join()) === 'ECDHE_SM4_GCM_SM3');
  assert(readFileSync(join(chain.dir, 'node0/rpc0/site/tls.crt'), 'utf8').split('BEGIN').length === 4, 'a service has no SM2 certificates');
}

// `chain` only lends its folder.
async function organisations(chain) {
  const folders = ['bank-a', 'bank-b'].map(name => join(chain.dir, name));
  const requests = [];
  for (const folder of folders) {
    const base = await freePorts(26_000, 4), ports = ['p2p', 'rpc', 'web3', 'console'].flatMap((name, i) => [`--${name}-port`, String(base + i)]);
    chain.run('org', 'new', folder, '--name', folder.slice(-6), '--sm');
    requests.push(chain.json('node', 'request', folder, '--host', '127.0.0.1', '--sm', ...ports).request);
  }
  const [own, others] = requests.map(file => readFileSync(file, 'utf8')), last = text => text.slice(text.lastIndexOf('-----BEGIN'));
  const changed = join(chain.dir, 'changed.request');
  writeFileSync(changed, own.replace(last(own), last(others)));
  const refusal = spawnSync(hanse, ['chain', 'assemble', folders[1], changed, requests[1]], { encoding: 'utf8' }).stderr;
  assert(/the request was modified/.test(refusal), `another SM2 authority in a request: ${refusal}`);
  try {
    for (const folder of folders) {
      chain.run('chain', 'assemble', folder, ...requests);
      chain.run('chain', 'start', folder);
    }
    await until('they speak TLCP', 30_000, () => suitesIn(logOf(join(folders[0], 'node0'))) === 'ECDHE_SM4_GCM_SM3');
  } finally {
    for (const folder of folders) chain.run('chain', 'stop', folder);
  }
}

const stages = [[suites, { args: SM }], [downgrade, { args: SM }], [lifetime, { args: SM }], [upgrade, {}],
  [sites, { args: SM, nodes: 2, form: 'pro' }], [organisations, { nodes: 1 }]];
const wanted = selectStages(stages.map(([stage]) => stage.name));
for (const [stage, options] of stages) if (wanted.includes(stage.name)) await accept(`sm, ${stage.name}`, options, stage);
