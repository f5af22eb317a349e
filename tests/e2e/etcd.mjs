#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A pair uses an etcd with TLS and a login, survives its faults, and passes revocations to a standby on another machine.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, assert, option, setKey, until } from './harness/chain.mjs';
import { expectOutput } from './harness/commands.mjs';
import { page, pidOf } from './harness/site/faults.mjs';
import { editFile, metric } from './harness/site/heavy.mjs';
import { Pair } from './harness/site/pair.mjs';
import { SecureEtcd } from './harness/site/secure_etcd.mjs';
import { selectStages } from './harness/stages.mjs';
import { servesClient } from './operations/invariants.mjs';

const read = (folder, name) => readFileSync(join(folder, name), 'utf8');
const reports = (one, pattern) => until(`${one.name} reports ${pattern}`, 60_000, async () => pattern.test((await page(one, 'problems')).text));

// Returns the primary and the standby.
async function members(site) {
  await site.ready();
  const pair = site.processes().filter(one => ['node', 'standby'].includes(one.role));
  return pair[0].primary ? pair : [...pair].reverse();
}

// Returns the arguments of `site add standby`. An option whose value is null is left out.
function addStandby(site, etcd, changes = {}) {
  const options = {
    etcd: etcd.members.map(one => one.address).join(','), 'etcd-ca': etcd.file('ca.crt'),
    'etcd-certificate': etcd.file('client.crt'), 'etcd-key': etcd.file('client.key'),
    'etcd-user': 'hanse', 'etcd-password-file': etcd.file('password'), ...changes,
  };
  return ['site', 'add', 'standby', site.node, ...site.ports, ...Object.entries(options).flatMap(([name, value]) => value ? [`--${name}`, value] : [])];
}

function checkMistakes(site, etcd) {
  const plain = site.chain.startedServers.etcd.address;
  const certificate = name => ({ 'etcd-certificate': name && etcd.file(`${name}.crt`), 'etcd-key': name && etcd.file(`${name}.key`) });
  const noTls = { 'etcd-ca': null, ...certificate(null) };
  const fails = (pattern, changes) => expectOutput(1, pattern, ...addStandby(site, etcd, changes));
  writeFileSync(etcd.file('wrong-password'), 'wrong');
  fails(/if etcd uses TLS on this port/, noTls);
  fails(/does not use TLS|check that this port uses TLS/, { etcd: plain });
  fails(/enable-grpc-gateway/, { etcd: plain, ...noTls });
  fails(/untrusted CA; set \[failover\] etcd_ca/, { 'etcd-ca': etcd.file('other-ca.crt') });
  fails(/is for 127.0.0.1, not for localhost/, { etcd: etcd.members[0].address.replace('127.0.0.1', 'localhost') });
  fails(/requires a client certificate/, certificate(null));
  fails(/expired/, certificate('expired'));
  fails(/has a common name/, certificate('named'));
  fails(/requires a login/, { 'etcd-user': null, 'etcd-password-file': null });
  fails(/wrong user name or password/, { 'etcd-password-file': etcd.file('wrong-password') });
  fails(/readwrite permission/, { 'etcd-user': 'reader' });
  fails(/must be given together/, { 'etcd-key': null });
}

// etcd forgets its tokens when it restarts, so the takeover needs a new login.
async function takeover(site, etcd) {
  const [primary, standby] = await members(site);
  await etcd.kill();
  await reports(primary, /etcd is unavailable/);
  await etcd.startMembers();
  process.kill(pidOf(primary), 'SIGKILL');
  await until('the standby takes over', 60_000, () => metric(standby, 'hanse_failover_primary'));
}

// The standby's machine also runs etcd's leader, and both hang. The primary must not step down.
async function pausedMember(site, etcd) {
  const [primary, standby] = await members(site);
  const term = await metric(primary, 'hanse_failover_term');
  const { member } = await etcd.leader();
  member.child.kill('SIGSTOP');
  try {
    process.kill(pidOf(standby), 'SIGKILL');
    await site.commit();
    assert(await metric(primary, 'hanse_failover_term') === term, 'the primary stepped down');
    site.chain.start();
    await site.lead(standby.name);
  } finally {
    member.child.kill('SIGCONT');
  }
}

async function noSpace(site, etcd) {
  const pair = await members(site);
  const alarm = { memberID: (await etcd.leader()).id, alarm: 'NOSPACE' };
  await etcd.call('maintenance/alarm', { action: 'ACTIVATE', ...alarm });
  for (const command of ['switch', 'upgrade']) expectOutput(1, /nothing was changed: etcd is out of space/, 'site', command, site.node);
  for (const one of pair) await reports(one, /etcd rejects writes.*alarm disarm/);
  await site.commit();
  await etcd.call('maintenance/alarm', { action: 'DEACTIVATE', ...alarm });
  for (const one of pair) await until('the problem clears', 60_000, async () => !/etcd/.test((await page(one, 'problems')).text));
}

async function revocation(site) {
  const { chain, node } = site;
  const away = join(chain.dir, '../standby0');
  const [first, second] = ['first', 'second'].map(name => {
    const dir = join(chain.dir, '..', name);
    chain.run('client', 'request', dir, name);
    chain.run('client', 'issue', chain.dir, join(dir, 'sdk.csr'), dir);
    return dir;
  });
  await site.lead('node0');
  const [primary, standby] = await members(site);
  const inSync = one => until('the standby is in sync', 60_000, () => metric(one, 'hanse_standby_in_step'));
  chain.run('chain', 'stop', site.standby);
  renameSync(site.standby, away);
  try {
    expectOutput(1, /HAS NOT CONFIRMED/, 'certificate', 'revoke', chain.dir, 'first');
    chain.run('chain', 'start', away);
    await inSync(standby);
    process.kill(pidOf(primary), 'SIGKILL');
    await until('the standby takes over', 60_000, () => metric(standby, 'hanse_failover_primary'));
    await site.commit();
    await until('a valid client is served', 60_000, () => servesClient(chain.ports.rpc, second));
    assert(!await servesClient(chain.ports.rpc, first), 'the new primary serves a client that was revoked while it was down');

    const denied = 'ab'.repeat(64);
    editFile(join(away, 'config.ini'), setKey('deny', denied));
    process.kill(pidOf({ folder: away }), 'SIGHUP');
    chain.start();
    await until('the old primary gets the edit that it missed', 60_000, () => read(node, 'config.ini').includes(denied));
    chain.run('certificate', 'revoke', chain.dir, 'second');
    await until('a revocation on the standby reaches the primary', 60_000, async () => !await servesClient(chain.ports.rpc, second));
    assert(read(away, 'conf/crl.pem') === read(node, 'conf/crl.pem'), 'the revocation lists differ');
  } finally {
    chain.run('chain', 'stop', away);
    renameSync(away, site.standby);
  }
}

function checkSecrets(site, etcd) {
  for (const folder of [site.node, site.standby]) {
    for (const name of ['conf/etcd.key', 'conf/etcd.password'])
      assert(read(folder, name).includes('HANSE ENCRYPTED'), `${folder}/${name} is not encrypted`);
    for (const name of ['config.ini', 'log/node.log'])
      assert(!read(folder, name).includes(etcd.password), `${folder}/${name} contains the password`);
  }
}

const stages = { takeover, pausedMember, noSpace, revocation };
const chosen = selectStages(Object.keys(stages));
await accept('etcd', { nodes: 1 }, async chain => {
  const site = await Pair.prepare(chain, ['--enable-grpc-gateway=false']);
  const etcd = await SecureEtcd.start(join(chain.dir, '../secure-etcd'));
  chain.startedServers.secure = etcd;
  const diskPassword = join(chain.dir, '../disk-password');
  writeFileSync(diskPassword, 'password of the disk key');
  chain.run('encryption', 'on', site.node, '--password-file', diskPassword);
  chain.run(...site.split);
  chain.configure(0, 'site', 'silence_ms', option('silence-ms', 1200));
  chain.start();
  checkMistakes(site, etcd);
  chain.run(...addStandby(site, etcd));
  for (const name of chosen) {
    await stages[name](site, etcd);
    chain.start();
    await site.ready();
    await site.commit();
    console.log(`${name}: passed`);
  }
  checkSecrets(site, etcd);
  chain.run('site', 'status', site.node);
});
