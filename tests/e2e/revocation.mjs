#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Crosses every kind of credential with every entry point (revocation/table.mjs) and with every event below. Each
// credential gets in before it is revoked, and never afterwards, while a valid one keeps getting in.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, sleep, until } from './harness/chain.mjs';
import { attempt, expectOutput } from './harness/commands.mjs';
import { selectStages } from './harness/stages.mjs';
import { checkTable, credentials, entryPoints } from './revocation/table.mjs';
import { World, edit } from './revocation/world.mjs';

// Returns the cells of the table, each with whether its credential gets in now.
async function probe(world, secrets) {
  const cells = [];
  for (const entry of entryPoints)
    for (const port of await world.ports(entry.key)) {
      const control = world.control[entry.takes];
      if (control) await until(`a valid credential gets in at ${entry.name}`, 60_000, () => entry.admits(world, port, control));
      for (const [credential, secret] of secrets)
        if (credential.form === entry.takes && (secret.tls || !entry.needsCertificate))
          cells.push({ entry, name: `${credential.name} at ${entry.name}`, isIn: await entry.admits(world, port, secret) });
    }
  return cells;
}

function saveFiles(world, name) {
  for (const part of ['conf', 'config.ini']) cpSync(join(world.node.dir, part), world.path(`../${name}/${part}`), { recursive: true });
}
// It leaves the directory's record, as a configuration tool does. The lists did not exist before the revocations.
function putBack(world, name, dir = world.node.dir, parts = ['conf', 'config.ini']) {
  for (const part of parts) cpSync(world.path(`../${name}/${part}`), join(dir, part), { recursive: true });
  if (name === 'old') for (const part of ['conf', 'site']) rmSync(join(dir, part, 'crl.pem'), { force: true });
}
async function reload(member) {
  const published = () => readFileSync(join(member.dir, 'node.running')), before = published();
  process.kill(member.pid, 'SIGHUP');
  await until('the process has reloaded', 60_000, () => !published().equals(before));
}
async function start(world) {
  world.run('chain', 'start', world.node.dir);
  await world.pair?.ready();
}
const stop = world => world.run('chain', 'stop', world.node.dir);

// Each event calls `check` wherever a revoked party might get in, and leaves a site that runs with its current files.
const events = {
  async 'an old file put back'(world, check) {
    putBack(world, 'old');
    await reload(world.node);
    await check();
    expectOutput(1, /may be an old copy/, 'client', 'reload', world.node.dir);
    putBack(world, 'current');
    await reload(world.node);
  },
  async 'a failed reload'(world, check) {
    putBack(world, 'old');
    for (const name of ['config.ini', 'conf/access.ini', 'conf/web3.key', 'conf/tls.key']) writeFileSync(join(world.node.dir, name), 'damaged');
    await reload(world.node);
    await check();
    putBack(world, 'current');
    await reload(world.node);
  },
  async 'a restart'(world, check) {
    stop(world);
    putBack(world, 'old');
    expectOutput(1, /may be an old copy/, 'node', 'run', '--dir', world.node.dir);
    putBack(world, 'current', world.node.dir, ['conf/access.ini']);
    await start(world);
    await check();
    putBack(world, 'current');
    await reload(world.node);
  },
  async 'a takeover'(world, check) {
    const [node, standby] = world.members();
    await world.pair.lead('node0');
    putBack(world, 'old');
    await reload(node);
    attempt('site', 'sync', node.dir);
    putBack(world, 'old', standby.dir, ['conf/access.ini', 'conf/ca.crt']);
    await node.stop('SIGKILL');
    await until('the standby leads', 60_000, () => standby.leads());
    await check();
    putBack(world, 'current');
    world.run('site', 'sync', node.dir);
    await start(world);
  },
  // The backup is older than the revocations.
  async 'a restore'(world, check) {
    stop(world);
    rmSync(join(world.node.dir, 'groups/1/data'), { recursive: true });
    if (world.pair)
      for (const name of ['data', 'data.initialised', 'data.config']) rmSync(join(world.pair.standby, 'groups/1', name), { recursive: true, force: true });
    for (const name of ['config.ini', 'conf/access.ini', 'conf/ca.crt', 'conf/crl.pem']) rmSync(join(world.node.dir, name));
    world.run('restore', world.path('../backup'), world.node.dir, '--accept=old-credentials');
    rmSync(join(world.node.dir, 'rpc1'), { recursive: true, force: true }); // The backup has brought the removed service back.
    if (world.pair) world.run('site', 'promote', world.node.dir, '--accept=data-loss', '--accept=double-vote');
    else expectOutput(1, /may be an old copy/, 'node', 'run', '--dir', world.node.dir);
    putBack(world, 'current', world.node.dir, ['conf/access.ini']);
    await start(world);
    await check();
  },
};

// The files of a running node are damaged first, so no port can reload in full.
async function revokeDuringFailedReload(world) {
  const secret = world.addCertificate('late'), secrets = [[{ name: 'a late certificate', form: 'client' }, secret]];
  saveFiles(world, 'intact');
  for (const name of ['conf/web3.key', 'conf/tls.key']) writeFileSync(join(world.node.dir, name), 'damaged');
  edit(world.node.configFile, text => `${text}\ntypo\n`);
  expectOutput(0, /node0 takes this change from its record/, 'certificate', 'revoke', world.chain.dir, 'late');
  assert.deepEqual((await probe(world, secrets)).filter(cell => cell.isIn), []);
  putBack(world, 'intact');
  await reload(world.node);
  assert.match(world.command('client', 'list'), /^late +app +revoked/m);
}

async function nameAProcessThatDoesNotConfirm(world) {
  world.command('client', 'new', 'unconfirmed');
  const hung = world.gateway();
  process.kill(hung.pid, 'SIGSTOP');
  try {
    expectOutput(1, /NOT IN FORCE on node0\/gateway0/, 'certificate', 'revoke', world.chain.dir, 'unconfirmed', '--accept=outage');
  } finally { process.kill(hung.pid, 'SIGCONT'); }
}

// A saved deny list does nothing until a reload, whichever process leads, and a takeover does not apply it either.
async function editWaitsForReload(world) {
  const [node, standby] = world.members(), id = 'ab'.repeat(64), saved = readFileSync(node.configFile);
  const hasArrived = () => readFileSync(standby.configFile, 'utf8').includes(id);
  await world.pair.lead('node0');
  world.chain.configure(0, 'p2p', 'deny', id);
  await sleep(2000);
  await node.stop('SIGKILL');
  await until('the standby leads and serves', 60_000, async () => await standby.leads() && (await standby.page('readyz')).ok);
  assert(!hasArrived(), 'the standby has taken a list that was only saved');
  writeFileSync(node.configFile, saved);
  await start(world);
  world.chain.configure(0, 'p2p', 'deny', id);
  await reload(node);
  await until('the reloaded list arrives', 60_000, hasArrived);
}

async function liftByName(world, secrets) {
  const lifted = secrets.filter(([{ name }]) => ['a node key', 'the key of a revoked client'].includes(name));
  const names = ['client:leaver', `node:${lifted[1][1].id}`];
  putBack(world, 'current');
  expectOutput(1, /still revokes client:leaver/, 'revocation', 'lift', world.node.dir, ...names);
  edit(world.policy, text => text.replace(/(\[client leaver]\n[^[]*?)revoked = yes\n/, '$1'));
  world.chain.configure(0, 'p2p', 'deny', '');
  world.run('revocation', 'lift', world.node.dir, ...names);
  assert.deepEqual((await probe(world, lifted)).filter(cell => !cell.isIn).map(cell => cell.name), []);
  assert.doesNotMatch(world.run('revocation', 'list', world.node.dir), new RegExp(names.join('|')));
}

async function cross(chain, hasPair) {
  const world = new World(chain), secrets = [];
  await world.create(hasPair);
  await start(world);
  for (const credential of credentials) if (hasPair || !credential.needsSite) secrets.push([credential, await credential.issue(world)]);
  const before = await probe(world, secrets);
  assert.deepEqual(before.filter(cell => !cell.isIn).map(cell => cell.name), [], 'these do not get in before their revocation');
  const expected = entryPoints.filter(entry => hasPair || entry.takes !== 'service');
  assert.deepEqual(expected.filter(entry => !before.some(cell => cell.entry === entry)).map(entry => entry.name), [], 'these ports are closed');
  saveFiles(world, 'old');
  world.run('backup', world.node.dir, world.path('../backup'), '--with-keys');

  const check = async event => assert.deepEqual((await probe(world, secrets)).filter(cell => cell.isIn).map(cell => cell.name), [], `these get in after ${event}`);
  for (const [credential, secret] of secrets) credential.revoke(world, secret);
  await sleep(2000); // The overlap of the rotated key.
  await check('their revocation');
  await revokeDuringFailedReload(world);
  saveFiles(world, 'current');
  for (const [event, run] of Object.entries(events)) {
    if (event === 'a takeover' && !hasPair) continue;
    await run(world, () => check(event));
    console.log(`${before.length} cells stay closed after ${event}`);
  }
  await liftByName(world, secrets);
  if (!hasPair) return;
  await editWaitsForReload(world);
  await nameAProcessThatDoesNotConfirm(world);
}

const chosen = selectStages(['single', 'pair']);
checkTable();
for (const stage of chosen) await accept(`revocations: ${stage}`, { nodes: 1, room: 2, args: ['--group', '1'] }, chain => cross(chain, stage === 'pair'));
