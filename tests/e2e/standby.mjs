#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Commands work while a node's standby leads, has led last or is on another machine, and no edit gives the pair two leaders.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { callWith, kAdminRole, newKey, writeWeb3Certificate } from './harness/access.mjs';
import { accept, accounts, assert, freePorts, hanse, rpc, suspend, transfer, until } from './harness/chain.mjs';
import { attempt, expectOutput } from './harness/commands.mjs';
import { page, pidOf } from './harness/site/faults.mjs';
import { Pair } from './harness/site/pair.mjs';
import { selectStages } from './harness/stages.mjs';
import { Process } from './operations/node.mjs';

// Runs `body` while the member's config.ini has no [failover].
function withoutFailover(folder, body) {
  const file = join(folder, 'config.ini');
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace(/\[failover\][^[]*/, ''));
  try { body(); } finally { writeFileSync(file, text); }
}

async function onlyTheStandbyRuns(site) {
  const { chain, node } = site;
  await site.lead('standby0');
  process.kill(pidOf({ folder: node }), 'SIGKILL');
  await site.commit();
  expectOutput(0, /sealer/, 'chain', 'status', node);
  expectOutput(0, /--sealer/, 'group', 'key', node);
  expectOutput(0, /console of node0-standby/, 'console', node, 'alerts');
  chain.run('group', 'usage', node, 'group0');
  assert(chain.report('group', 'list', node).groups[0].note === '', 'group list takes the node for stopped');
  expectOutput(1, /must be running as the primary/, ...site.removeStandby);
  withoutFailover(node, () => {
    expectOutput(1, /both could act as primary/, 'node', 'run', '--dir', node);
    expectOutput(1, /may have newer blocks/, ...site.removeStandby);
  });
  expectOutput(0, /group group0 has no quorum/, 'chain', 'stop', node);
  withoutFailover(node, () => {
    expectOutput(1, /both processes could act as primary/, 'node', 'run', '--dir', site.standby);
    expectOutput(1, /may have newer blocks/, ...site.removeStandby);
    expectOutput(1, /was the primary more recently/, 'site', 'promote', node, '--accept=double-vote');
  });
}

// The standby led last, and the node's own process has a current copy of the lost database.
function standbyLosesOneGroup({ chain, node, standby }) {
  const backup = join(chain.dir, '../backup');
  chain.run('backup', node, backup);
  rmSync(join(standby, 'groups/trade/data'), { recursive: true });
  expectOutput(1, /standby0\/groups\/trade\/data is missing.*\n.*do not restore a backup/, 'doctor', node);
  expectOutput(1, /nothing was restored/, 'restore', backup, node);
  expectOutput(1, /neither can be promoted/, 'site', 'promote', node, '--accept=double-vote');
  for (const group of ['group0', 'trade'])
    for (const name of ['data', 'data.initialised', 'data.config']) rmSync(join(standby, 'groups', group, name), { recursive: true, force: true });
  chain.run('site', 'promote', node, '--accept=double-vote');
}

async function groups(site) {
  const { chain, node } = site;
  const genesis = join(chain.dir, 'trade.genesis');
  const whileStopped = async body => {
    chain.run('chain', 'stop', node);
    body();
    chain.start();
    await site.ready();
  };
  await site.lead('standby0');
  expectOutput(1, /hanse group join .* --no-proposal --node node0 --node node1`/, 'group', 'new', chain.dir, 'trade', '--open', '--node', 'node0,node1');
  await whileStopped(() => {
    chain.run('group', 'join', chain.dir, genesis, '--no-proposal', '--node', 'node0', '--node', 'node1');
    expectOutput(1, /INCOMPLETE: group trade has no database yet/, 'backup', node, join(chain.dir, '../early-backup'));
  });
  await whileStopped(() => chain.run('group', 'stop', node, 'trade'));

  await site.lead('node0');
  expectOutput(1, /latest data of stopped group trade/, ...site.removeStandby);
  await whileStopped(() => expectOutput(1, /standby0 has the latest data/, 'group', 'start', node, 'trade'));
  await site.lead('standby0');
  await whileStopped(() => chain.run('group', 'start', node, 'trade'));
  await whileStopped(() => standbyLosesOneGroup(site));

  expectOutput(0, /has left group trade/, 'group', 'leave', node, 'trade');
  await whileStopped(() => chain.run('group', 'remove', node, 'trade'));
  expectOutput(0, /sealer/, 'chain', 'status', join(chain.dir, 'node1'), '--group', 'trade');
}

async function remoteStandby(site) {
  const { chain, node } = site;
  const away = join(chain.dir, '../standby0');
  await site.lead('standby0');
  chain.run('chain', 'stop', node);
  renameSync(site.standby, away);
  try {
    chain.run('chain', 'start', away);
    for (const service of ['gateway0', 'rpc0']) chain.run('chain', 'start', join(node, service));
    await until('the remote standby serves', 60_000, () => attempt('chain', 'status', node).status === 0);
    expectOutput(1, /only be changed while both processes are stopped/, 'group', 'stop', node, 'group0');
    expectOutput(1, /must be running as the primary/, ...site.removeStandby);
    expectOutput(0, /STILL USES THE OLD FILES/, 'certificate', 'renew', chain.dir);
    expectOutput(0, /was not stopped/, 'chain', 'stop', node);
  } finally {
    chain.run('chain', 'stop', away);
    renameSync(away, site.standby);
  }
  chain.run('site', 'sync', node);
}

// The remote standby shares no settings, and each machine has the access policy outside the process's directory.
async function remoteFilesDiffer(site) {
  const { chain, node } = site;
  const away = join(chain.dir, '../standby0'), key = join(away, 'conf/tls.key');
  const policies = ['first.ini', 'second.ini'].map(name => join(chain.dir, '..', name));
  const oldKey = newKey(), revoked = kAdminRole.replace('\n', '\nanonymous = admin\n');
  const edit = (file, change) => writeFileSync(file, change(readFileSync(file, 'utf8')));
  const reported = pattern => until(`site status reports ${pattern}`, 60_000, () => {
    expectOutput(1, pattern, 'site', 'status', node);
    return true;
  });
  const healthy = () => until('the site is healthy', 60_000, () => attempt('site', 'status', node).status === 0);
  await site.lead('node0');
  chain.run('chain', 'stop', node);
  renameSync(site.standby, away);
  const configs = [node, away].map(directory => join(directory, 'config.ini')), saved = configs.map(file => readFileSync(file));
  try {
    for (const [index, file] of configs.entries()) {
      writeFileSync(policies[index], `${revoked}[client old]\nrole = admin\nkeys = ${oldKey.entry}\n`);
      edit(file, text => text.replace('[failover]\n', '$&sync_config = no\n').replace('[rpc]\n', `$&access_policy = ${policies[index]}\n`));
    }
    for (const directory of [node, away]) chain.run('chain', 'start', directory);
    await healthy();

    writeFileSync(policies[0], revoked);
    attempt('certificate', 'revoke', chain.dir, 'sdk');
    edit(configs[0], text => text.replace(/^deny =.*\n/m, '').replace('[p2p]\n', `$&deny = ${'a'.repeat(128)}\n`));
    renameSync(key, `${key}.lost`);
    await reported(/^error: .*cannot take over safely: these differ .*\[p2p\] deny, the access policy.*revocation lists.*\n {2}fix: .*copy/m);
    await reported(/^error: .*cannot take over: .*standby0\/conf\/tls\.key.*\n {2}fix: .*on the standby's machine/m);
    expectOutput(1, /nothing was changed because the standby cannot take over/, 'site', 'switch', node);

    renameSync(`${key}.lost`, key);
    writeFileSync(policies[1], revoked);
    cpSync(join(node, 'conf/crl.pem'), join(away, 'conf/crl.pem'));
    edit(configs[0], text => text.replace(/^deny =.*\n/m, ''));
    await healthy();
  } finally {
    for (const directory of [away, node]) chain.run('chain', 'stop', directory);
    for (const [index, file] of configs.entries()) writeFileSync(file, saved[index]);
    renameSync(away, site.standby);
  }
}

// Runs `body` while the standby is on another machine, both processes have a policy, and the node leads.
async function withRemoteStandby(site, syncConfig, body) {
  const { chain, node } = site, away = join(chain.dir, '../standby0'), client = newKey();
  await site.lead('node0');
  const standby = { ...site.processes().find(one => one.name === 'standby0'), folder: away };
  chain.run('chain', 'stop', node);
  renameSync(site.standby, away);
  const configs = [node, away].map(directory => join(directory, 'config.ini')), saved = configs.map(file => readFileSync(file, 'utf8'));
  const statusOf = async key => (await callWith(chain.web3(0), { headers: { authorization: `Bearer ${key}` } }, 'eth_blockNumber')).status;
  try {
    for (const [index, directory] of [node, away].entries()) {
      writeFileSync(join(directory, 'conf/access.ini'),
        `${kAdminRole.replace('\n', '\nanonymous = admin\n')}[client old]\nrole = admin\nkeys = ${client.entry}\n`, { mode: 0o600 });
      writeFileSync(configs[index], saved[index].replace('[failover]\n', `$&sync_config = ${syncConfig}\n`).replace('[rpc]\n', '$&access_policy = conf/access.ini\n'));
      rmSync(join(directory, 'revoked.clients'), { force: true });
    }
    for (const directory of [node, away]) chain.run('chain', 'start', directory);
    await until('the site is healthy', 60_000, () => attempt('site', 'status', node).status === 0);
    assert(await statusOf(client.key) === 200, 'the client is not accepted');
    await body(standby, () => statusOf(client.key));
  } finally {
    for (const directory of [away, node]) chain.run('chain', 'stop', directory);
    for (const [index, file] of configs.entries()) writeFileSync(file, saved[index]);
    renameSync(away, site.standby);
  }
}

const standbyReports = (standby, pattern) => until(`the standby reports ${pattern}`, 60_000, async () => {
  const { text } = await page(standby, 'problems');
  assert(pattern.test(text), text);
  return true;
});

// The primary dies after a revocation that its standby lacks. The chain has two sealers, so each block needs the standby.
const staleStandby = site => withRemoteStandby(site, 'no', async (standby, statusOfRevoked) => {
  const { chain, node } = site, away = standby.folder;
  const copyFromPrimary = name => cpSync(join(node, 'conf', name), join(away, 'conf', name));
  const revocations = [attempt('client', 'revoke', node, 'old')];
  chain.run('client', 'new', chain.dir, 'leaver');
  revocations.push(attempt('certificate', 'revoke', chain.dir, 'leaver'));
  await standbyReports(standby, /differ from the primary's: the access policy.*revocation lists/);
  await new Process(node).stop('SIGKILL');
  await until('the standby leads', 60_000, async () => /^hanse_failover_primary 1/m.test((await page(standby, 'metrics')).text));
  await until('the standby serves or refuses', 60_000, async () =>
    await statusOfRevoked() === 200 || /this process refuses/.test((await page(standby, 'problems')).text));
  assert(await statusOfRevoked() !== 200, 'the standby accepts the revoked client');
  for (const { output } of revocations) assert(/HAS NOT CONFIRMED/.test(output), output);
  assert(revocations[0].status === 1, 'the revocation reported success');

  await new Process(away).stop('SIGKILL');
  expectOutput(1, /will not serve.*access policy[^]*site accept-files/, 'doctor', away);
  attempt('chain', 'start', away);
  await standbyReports(standby, /"this process refuses all clients and peers/);
  assert(!/^hanse_block_number/m.test((await page(standby, 'metrics')).text), 'the standby runs its group');
  copyFromPrimary('crl.pem');
  await standbyReports(standby, /"this process refuses all clients, but still votes/);
  const raw = await transfer(accounts[2], 0, accounts[9].address);
  await until('the other node accepts a transfer', 60_000, () => rpc(chain.web3(1), 'eth_sendRawTransaction', raw));
  await until('the standby votes', 60_000, async () => Number(await rpc(chain.web3(1), 'eth_getTransactionCount', accounts[2].address, 'latest')) === 1);
  assert((await page(standby, 'readyz')).status === 503, 'the standby claims to be ready');
  for (const command of [['site', 'status'], ['doctor']]) expectOutput(1, /refuses all clients[^]*site accept-files/, ...command, away);
  assert(/refuses all clients.*site accept-files/.test(readFileSync(join(away, 'log/node.log'), 'utf8')), 'the log does not say what to do');
  assert(await statusOfRevoked() !== 200, 'the standby accepts the revoked client');

  expectOutput(0, /own version of the access policy/, 'site', 'accept-files', away);
  await until('the accepted policy applies', 60_000, async () => await statusOfRevoked() === 200);
  expectOutput(1, /has no stale access files/, 'site', 'accept-files', away);
  copyFromPrimary('access.ini');
});

// Once the command has succeeded, the primary may die at any time.
const confirmedRevocation = site => withRemoteStandby(site, 'yes', async (standby, statusOfRevoked) => {
  const { node } = site;
  // On a busy machine the command may give up waiting. A reload waits again.
  if (!attempt('client', 'revoke', node, 'old').output.includes('has the same access policy'))
    await until('the revocation is confirmed', 60_000, () => attempt('client', 'reload', node).output.includes('has the same access policy'));
  await new Process(node).stop('SIGKILL');
  await until('the standby serves', 60_000, async () => /^hanse_failover_primary 1/m.test((await page(standby, 'metrics')).text)
    && (await callWith(site.chain.web3(0), {}, 'eth_blockNumber')).json.result);
  assert(await statusOfRevoked() === 401, 'the standby accepts the revoked client');
});

// The files are as bad in the node's directory, so comparing the two directories shows nothing.
async function damagedCredentials(site) {
  const { node, standby } = site;
  await site.lead('node0');
  for (const name of ['conf/tls.key', 'groups/group0/node.key']) {
    const files = [node, standby].map(folder => join(folder, name)), saved = readFileSync(files[0]);
    for (const file of files) writeFileSync(file, 'damaged');
    await until(`${name} is reported`, 60_000, () => attempt('site', 'status', node).status === 1);
    expectOutput(1, new RegExp(`cannot take over: .*standby0/${name}`), 'site', 'switch', node);
    for (const file of files) writeFileSync(file, saved);
    await until(`${name} is accepted`, 60_000, () => attempt('site', 'status', node).status === 0);
  }
}

// The standby has a Web3 port of its own. Its Web3 and P2P certificates are damaged after it has read them.
async function damagedCertificate(site) {
  const { chain, node, standby } = site;
  const port = await freePorts(28500, 1), config = join(standby, 'config.ini'), file = join(standby, 'conf/web3.crt');
  await site.lead('node0');
  chain.run('chain', 'stop', node);
  const ca = readFileSync(writeWeb3Certificate(chain, 0));
  writeFileSync(config, readFileSync(config, 'utf8').replace('[rpc]\n', `$&web3_port = ${port}\n`));
  chain.start();
  await site.ready();
  for (const path of [file, join(standby, 'conf/tls.crt')]) writeFileSync(path, 'damaged');
  process.kill(pidOf({ folder: node }), 'SIGKILL');
  await until('the standby serves', 60_000, async () => (await callWith(`https://127.0.0.1:${port}`, { tls: { ca } }, 'eth_chainId')).json.result);
  assert(readFileSync(join(standby, 'conf/tls.crt.damaged'), 'utf8') === 'damaged', 'the damaged file was not set aside');
  writeFileSync(file, ca);
}

// Nothing says that a hung process is still the primary.
async function unresponsive(site) {
  await site.lead('node0');
  const pids = [site.node, site.standby].map(folder => pidOf({ folder }));
  for (const pid of pids) await suspend(pid);
  try {
    expectOutput(1, /does not report whether it is the primary/, 'backup', site.node, join(site.chain.dir, '../hung'));
  } finally { for (const pid of pids) process.kill(pid, 'SIGCONT'); }
}

// The primary's disk returns to an earlier state while its standby is down. The services keep running.
async function rolledBack(site) {
  const { chain, node, standby } = site;
  const groups = join(node, 'groups'), snapshot = join(chain.dir, '../snapshot');
  await site.lead('node0');
  chain.run('chain', 'stop', node);
  cpSync(groups, snapshot, { recursive: true });
  chain.start();
  await site.lead('node0');
  for (let count = 0; count < 3; count++) await site.commit();
  await site.lead('node0');
  const primary = site.processes().find(one => one.role === 'node');
  for (const folder of [node, standby]) await suspend(pidOf({ folder }));
  await Promise.all([node, standby].map(folder => new Process(folder).stop('SIGKILL')));
  rmSync(groups, { recursive: true });
  renameSync(snapshot, groups);
  expectOutput(1, /standby0 .* has newer data/, 'site', 'promote', node, '--accept=double-vote');

  spawn('setpriv', ['--pdeathsig', 'KILL', hanse, 'node', 'run', '--dir', node], { stdio: 'ignore' }).unref();
  await until('a service objects', 60_000, async () => /(rpc|gateway)0 has seen newer data/.test((await page(primary, 'problems')).text));
  await new Process(node).stop();
  chain.run('site', 'promote', node, '--accept=data-loss', '--accept=double-vote');
  chain.run('chain', 'start', node);
  await site.ready();
  await chain.agree(60_000); // The node fetches the discarded blocks from its peer, and may be ready shortly before that.
  assert(readdirSync(join(standby, 'groups/group0')).some(name => name.startsWith('data.replaced-')), 'the newer database is gone');
}

async function occupiedPort(site) {
  const { node, standby } = site;
  await site.lead('node0');
  const port = Number(/^rpc_port = (\d+)/m.exec(readFileSync(join(standby, 'config.ini'), 'utf8'))?.[1]);
  const other = createServer(socket => socket.destroy());
  await until('the port is taken', 60_000, () => once(other.listen(port, '127.0.0.1'), 'listening'));
  try {
    await until('both processes report it', 60_000, () => site.processes().filter(one => one.in_step === false).length === 2);
    const reason = new RegExp(`cannot take over: cannot listen on .*:${port}`);
    expectOutput(1, reason, 'site', 'status', node);
    expectOutput(1, reason, 'doctor', standby);
    expectOutput(1, reason, 'site', 'switch', node);
    assert((await page(site.processes().find(one => one.name === 'standby0'), 'readyz')).status === 503, 'the standby is ready');
  } finally {
    other.close();
  }
}

// The primary is killed as soon as it has confirmed the list that removes test2. There is no peer to resend the list.
async function privateTopic(site) {
  const url = ['--rpc', site.chain.native(0)];
  const allow = (...names) => site.chain.run('amop', 'publish', 'orders', 'text', '--all', '--from', 'test0', ...url, ...names.flatMap(name => ['--allow', name]));
  await site.lead('standby0');
  allow('test1', 'test2');
  await site.lead('node0');
  allow('test1');
  await new Process(site.node).stop('SIGKILL');
  await site.commit();
  expectOutput(1, /not on the access list/, 'amop', 'publish', 'orders', 'text', '--all', '--from', 'test2', '--owner', 'test0', ...url);
}

async function damagedStandby(site) {
  const { chain, node, standby } = site;
  await site.lead('node0');
  for (let nonce = 0; nonce < 8; nonce++) { // The largest table then has transactions, which a start does not read.
    const raw = await accounts[1].signTransaction({ type: 2, chainId: 20200, nonce, to: accounts[9].address, gasLimit: 3_000_000,
      maxFeePerGas: 0, maxPriorityFeePerGas: 0, data: `0x${randomBytes(30_000).toString('hex')}` });
    await rpc(chain.web3(0), 'eth_sendRawTransactionSync', raw);
  }
  expectOutput(0, /verifying the databases in \S*standby0/, 'storage', 'verify', standby);
  chain.run('chain', 'stop', standby);
  const data = join(standby, 'groups/group0/data');
  const tables = readdirSync(data).filter(name => name.includes('.sst')).map(name => join(data, name));
  const [largest] = tables.sort((one, other) => statSync(other).size - statSync(one).size), bytes = readFileSync(largest);
  bytes[Math.floor(bytes.length / 2)] ^= 0xff;
  writeFileSync(largest, bytes);
  expectOutput(1, /standby0\/groups\/group0\/data/, 'storage', 'verify', standby);
  expectOutput(1, /standby0\/groups\/group0\/data/, 'doctor', standby);
  chain.run('storage', 'verify', node);
}

// An older version deleted the record of the certificate first, and could be killed there.
async function halfRemoved(site) {
  await site.lead('node0');
  rmSync(join(site.node, 'site/issued/standby0.crt'));
  expectOutput(1, /only partly removed/, 'site', 'status', site.node);
  site.chain.run(...site.removeStandby);
}

// A service fails to restart after the node has joined the new pair. The node must be able to run alone again.
async function failedAddition(site) {
  const file = join(site.node, 'rpc0/site/tls.key');
  const key = readFileSync(file);
  writeFileSync(file, 'damaged');
  expectOutput(1, /rpc0/, ...site.addStandby);
  writeFileSync(file, key);
}

const stages = { onlyTheStandbyRuns, groups, remoteStandby, unresponsive, rolledBack, damagedCredentials, damagedCertificate,
  remoteFilesDiffer, staleStandby, confirmedRevocation, halfRemoved, failedAddition };
const chosen = selectStages(Object.keys(stages));
await accept('standby', { nodes: 2, args: ['--console', 'admin'] }, async chain => {
  const site = await Pair.prepare(chain);
  chain.run(...site.split);
  chain.run(...site.addStandby);
  chain.start();
  for (const name of chosen) {
    await stages[name](site);
    chain.start();
    await site.ready();
    await site.commit();
    console.log(`${name}: passed`);
  }
});

await accept('a standby is healthy only if it could take over', { nodes: 1 }, async chain => {
  const site = await Pair.prepare(chain);
  for (const command of [site.split, site.addStandby]) chain.run(...command);
  const password = join(chain.dir, 'password');
  writeFileSync(password, 'a long enough password', { mode: 0o600 });
  chain.run('encryption', 'on', site.node, '--password-file', password);
  for (const check of [occupiedPort, privateTopic, damagedStandby]) {
    chain.start();
    await site.commit();
    await check(site);
    console.log(`${check.name}: passed`);
  }
  chain.start();
  await site.lead('standby0');
  await site.commit();
  chain.run('storage', 'verify', site.standby);
  chain.run('encryption', 'status', site.node);
});

await accept('encryption reports the keys of a removed standby', { nodes: 1 }, async chain => {
  const site = await Pair.prepare(chain);
  for (const command of [site.split, site.addStandby, site.removeStandby]) chain.run(...command);
  const password = join(chain.dir, 'password');
  writeFileSync(password, 'a long enough password', { mode: 0o600 });
  expectOutput(1, /plain +removed\/standby0/, 'encryption', 'on', site.node, '--password-file', password);
  rmSync(join(site.node, 'removed'), { recursive: true });
  chain.run('encryption', 'status', site.node);
});
