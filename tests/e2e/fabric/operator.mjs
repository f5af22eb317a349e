// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the operator of a peer and an orderer does and is told: backups, lost folders, a wrong fabric.ini, a channel that stands still.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { suspend, until } from '../harness/chain.mjs';
import { said } from '../harness/commands.mjs';
import { acceptChannel, editSettings, load, without } from './channel.mjs';
import { skip } from '../harness/runner.mjs';

const { issue } = await load('wire/certificates.mjs');

const kWithinMs = 60_000;

const withOldAuthority = text => text.replace(/^\[orderer\]$/m, '[orderer]\nadmin_ca = ../old.crt');

// Node 1 has an expired certificate from its start.
function prepare(chain) {
  writeFileSync(join(chain.dir, 'old.crt'), issue(null, { mspId: 'OrdererMSP', lifeMs: 1000 }).certificate);
  editSettings(chain, 1, withOldAuthority);
}

class Operator {
  #serial = 0;
  constructor(chain) { this.chain = chain; }

  node(i, ...rest) { return join(this.chain.dir, `node${i}`, ...rest); }
  start(i) { this.chain.run('chain', 'start', this.node(i)); }
  stop(i) { this.chain.run('chain', 'stop', this.node(i)); }
  remove(i, ...names) { for (const name of names) rmSync(this.node(i, name), { recursive: true }); }
  doctor(i) { return said('doctor', this.node(i)); }
  async page(i, path) { return (await fetch(this.chain.console(i) + path)).text(); }
  async problems(i) { return (JSON.parse(await this.page(i, '/problems')).problems ?? []).map(one => `${one.problem}: ${one.text}`).join('\n'); }
  async readiness(i, channel = 'mychannel') {
    const answer = await fetch(`${this.chain.console(i)}/readyz?channel=${channel}`);
    return `${answer.status} ${await answer.text()}`;
  }
  isReady(i) { return until(`node${i} is ready`, kWithinMs, async () => (assert.equal(await this.readiness(i), '200 ready: mychannel\n'), true)); }
  reports(i, pattern) { return until(`node${i} reports ${pattern}`, kWithinMs, async () => (assert.match(await this.problems(i), pattern), true)); }
  isWell(i) { return until(`node${i} reports nothing`, kWithinMs, async () => (assert.equal(await this.problems(i), ''), true)); }
  create() { return this.chain.jsonLater('chaincode', 'invoke', 'basic', 'CreateAsset', `made${this.#serial++}`, 'blue', '1', 'Riga', '1', '--dir', this.chain.dir); }
  has(i) {
    return until(`node${i} has the last asset`, kWithinMs, () => this.chain.jsonLater('chaincode', 'query', 'basic', 'ReadAsset', `made${this.#serial - 1}`, '--dir', this.node(i)));
  }
}

async function aDiskDies(operator, { orderers }) {
  const { chain } = operator, backup = join(chain.dir, '../backup');
  const stores = answer => (answer.channels ?? []).map(one => `${one.role}/${one.channel}${one.silent ? ' silent' : ''}`);
  assert.deepEqual(stores(await chain.jsonLater('backup', operator.node(3), backup)), ['peer/mychannel', 'orderer/mychannel']);
  await until('a block after the backup', kWithinMs, () => operator.create());
  operator.stop(3);
  const wipe = () => operator.remove(3, 'groups/group0/data', 'fabric', 'fabric.ini');
  wipe();
  assert.deepEqual(stores(chain.json('restore', backup, operator.node(3), '--accept=rollback')), ['peer/mychannel', 'orderer/mychannel']);
  assert.match(said('restore', backup, operator.node(3)), /exists; move it away/);
  operator.remove(3, 'groups/group0/data');
  assert.deepEqual(stores(chain.json('restore', backup, operator.node(3), '--accept=rollback')), [], 'stores that are there stay');
  wipe();
  assert.deepEqual(stores(chain.json('restore', backup, operator.node(3))), ['peer/mychannel', 'orderer/mychannel silent']);
  operator.stop(0);  // Without it, the others cannot order the blocks that the restored orderer waits for.
  operator.start(3);
  await operator.reports(3, /^votes_lost: channel mychannel/m);
  assert.match(await operator.readiness(3), /^503 .*non-voting/s);
  await operator.has(3);
  await until('its package is installed', kWithinMs, () => existsSync(operator.node(3, 'fabric/packages')));

  await operator.reports(1, /^no_quorum: channel mychannel.* 1 .*not voting/m);
  await operator.reports(2, /^no_quorum: channel mychannel.* 1 .*not voting/m);
  assert.match(said('channel', 'update', 'mychannel', '--dir', chain.dir, '--remove-consenter', orderers[0].address, '--accept=outage'), /quorum loss.* is non-voting/);
  assert.match(said('channel', 'list', '--dir', chain.dir), /node0 is not running/);
  await until('a command turns to a peer that runs', kWithinMs, () => chain.jsonLater('chaincode', 'query', 'basic', 'ReadAsset', 'asset1', '--dir', chain.dir));
  operator.start(0);
  await operator.isReady(3);  // The channel is idle.
  await until('a transaction after the recovery', kWithinMs, () => operator.create());
  await operator.has(3);
  console.log('a disk dies: the backup of a running node brings its channels back, and its orderer is silent at first');
}

// The node takes some seconds to call that a problem, which are used for `meanwhile`.
async function halfStop(operator, meanwhile) {
  for (const i of [2, 3]) operator.stop(i);
  await meanwhile(operator);
  await operator.reports(0, /^no_quorum: channel mychannel/m);
  await operator.reports(0, /cannot fetch blocks/);
  assert.doesNotMatch(JSON.stringify(JSON.parse(await operator.page(0, '/problems')).groups), /mychannel/);
  assert.match(await operator.page(0, '/healthz'), /^channel mychannel, orderer/m);
  assert.match(await operator.page(0, '/metrics'), /^hanse_channel_problem{channel="mychannel",problem="no_quorum"} 1$/m);
  assert.match(operator.doctor(0), /no_quorum: channel mychannel/);
  assert.match(await operator.readiness(0), /^503 channel mychannel, orderer: no quorum: only 2 of 4/);
  assert.match(await operator.readiness(0, 'other'), /^503 .*has not joined that channel/);
  operator.stop(1);
  operator.start(1);
  assert.match(await operator.readiness(1), /^503 /, 'a node that has just started has met no quorum');
  operator.start(2);
  await operator.isWell(0);
  for (const i of [0, 1, 2]) await operator.isReady(i);
  assert.equal(await operator.readiness(0, 'mychannel&t=1'), '200 ready: mychannel\n');
  assert.match(await operator.page(0, '/readyz?t=1&channel=other'), /has not joined that channel/);
  console.log('half of the nodes stop: the channel is named, and nothing is left of it afterwards');
}

async function halfHang(operator) {
  const pids = [2, 3].map(i => Number(readFileSync(operator.node(i, 'node.pid'), 'utf8')));
  await operator.isReady(0);
  try {
    for (const pid of pids) await suspend(pid);
    await operator.reports(0, /^no_quorum: channel mychannel/m);
    assert.match(await operator.readiness(0), /^503 /);
  } finally {
    for (const pid of pids) process.kill(pid, 'SIGCONT');
  }
  await operator.isReady(0);
  console.log('half of the nodes hang: an idle channel is not ready');
}

// Node 3 is stopped.
async function wrongSettings(operator) {
  const file = operator.node(3, 'fabric.ini'), good = readFileSync(file, 'utf8');
  const finds = (change, pattern) => {
    editSettings(operator.chain, 3, change);
    assert.match(operator.doctor(3), pattern);
    writeFileSync(file, good);
  };
  assert.doesNotMatch(operator.doctor(3), /fabric|organizations/);
  finds(text => text.replace('tls_cert', 'tls_crt'), /error +config: .*fabric\.ini:\d+: .*tls_crt/);
  finds(text => text.replace('server.key', 'gone.key'), /error +certificate: .*gone\.key/);
  finds(text => text.replace(/peer0\.org4\.example\.com\/tls\/server\.key/, '../tlsca/priv_sk'), /does not match the certificate/);
  finds(text => text.replace(/^port = \d+/m, `port = ${operator.chain.ports.web3 + 3}`), /port: .*\[orderer\] port.* conflicts with \[rpc\] web3_port/);
  finds(without('orderer'), /channels in .*fabric\/orderer are not served.*\[orderer\].* is missing/);

  finds(withOldAuthority, /error +certificate: .*old\.crt expired on/);

  const taken = createServer();
  await new Promise(done => taken.listen(0, '127.0.0.1', done));
  try { finds(text => `${text}port = ${taken.address().port}\n`, /cannot listen on .*\[chaincode\] port/); } finally { taken.close(); }

  renameSync(file, `${file}.away`);
  assert.match(operator.doctor(3), /channels in .* are not served because .*fabric\.ini is missing/);
  renameSync(`${file}.away`, file);

  if (process.getuid() !== 0) skip('files of another user', 'changing their owner needs root');
  else {  // root has restored, and the node is nobody's
    const chown = (...args) => spawnSync('chown', ['-R', ...args]);
    chmodSync(join(operator.chain.dir, '..'), 0o755);
    chown('65534', operator.node(3));
    chown('0', operator.node(3, 'fabric/peer/mychannel'));
    assert.match(operator.doctor(3), /access: .*fabric\/peer\/mychannel belongs to root/);
    chown('0', operator.node(3));
  }
  console.log('fabric.ini: the doctor finds keys, files, dates, ports and owners that are wrong');
}

async function aFolderIsLost(operator) {
  const { chain } = operator, backup = join(chain.dir, '../of-stopped'), lost = /fabric\/orderer\/mychannel is missing/;
  chain.run('backup', operator.node(3), backup);
  operator.remove(3, 'fabric');
  assert.match(operator.doctor(3), lost);
  operator.start(3);
  await operator.reports(3, lost);
  assert.equal(operator.doctor(3).split(lost).length, 2, 'the doctor says it once');
  operator.stop(3);
  const restored = chain.json('restore', backup, operator.node(3));
  assert.deepEqual([restored.groups.length, restored.channels.length], [0, 2]);
  assert.doesNotMatch(operator.doctor(3), lost);
  console.log('fabric/ is lost: node and doctor say so, and a backup brings it back beside the groups');
}

async function mistakes(operator) {
  const { chain } = operator, block = join(chain.dir, 'mychannel.block');
  for (const role of ['peer', 'orderer']) cpSync(operator.node(3, 'fabric', role, 'mychannel'), operator.node(3, 'fabric', role, 'mychannel.bak'), { recursive: true });
  editSettings(chain, 3, text => text.replace('Org4MSP', 'org4msp'));
  operator.start(3);
  for (const role of ['peer', 'orderer']) await operator.reports(3, new RegExp(`mychannel.bak, ${role}: .*contains channel mychannel`));
  assert(!existsSync(operator.node(3, 'fabric.joined/orderer/mychannel.bak')), 'the copy would be missed');
  await operator.reports(3, /^not_member: channel mychannel, peer: .*org4msp/m);

  rmSync(block);
  assert.match(said('channel', 'new', 'mychannel', '--dir', chain.dir), /has already joined channel mychannel/);
  chain.run('channel', 'new', 'mychannel', '--dir', chain.dir, '--no-join');
  assert.match(said('channel', 'join', block, '--dir', operator.node(0)), /a different channel with this name/);
  console.log('mistakes: a copy beside a store, a misspelt organisation, and a second channel of one name are told');
}

export const run = () => acceptChannel('fabric, operator', { nodes: 4, prepare }, async (chain, descriptor) => {
  const operator = new Operator(chain);
  await until('the sample is deployed', kWithinMs, () => chain.jsonLater('chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', chain.dir));
  await until('a first asset', kWithinMs, async () => said('chaincode', 'invoke', 'basic', 'InitLedger', '--dir', chain.dir).includes('is valid'));
  await aDiskDies(operator, descriptor);
  await halfHang(operator);
  await halfStop(operator, wrongSettings);
  await aFolderIsLost(operator);
  await mistakes(operator);
  await operator.reports(1, /^certificate: .*old\.crt expired/m);
  await until('the console raises an alert', kWithinMs, () => said('console', operator.node(1), 'alerts').includes('old.crt'));
});
