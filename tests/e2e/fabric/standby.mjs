// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An encrypted peer and orderer with a standby. The channel has two orderers, so it runs only while the pair votes.
//   --rounds 2  --consensus pbft
import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { option, suspend, until } from '../harness/chain.mjs';
import { attempt, expectOutput } from '../harness/commands.mjs';
import { Pair } from '../harness/site/pair.mjs';
import { Process } from '../operations/node.mjs';
import { acceptChannel, editSettings, load } from './channel.mjs';
import { withProbe } from './probed.mjs';
import { Writer, checkAgreement, checkNothingLost } from './writers.mjs';

const { collections, or } = await load('wire/policies.mjs');

const kWithinMs = 60_000;
const kOrdererKey = 'fabric-keys/orderer/msp/keystore/priv_sk';
const kDefinition = {
  collections: collections({ name: 'pair', members: or('Org1MSP.member', 'Org2MSP.member') }, { name: 'own', members: or('Org1MSP.member') }),
};

// The orderer's keys move into the node's directory, and the peer's stay outside it.
async function createPair(chain) {
  const site = await Pair.prepare(chain);
  const keys = 'organizations/ordererOrganizations/example.com/orderers/orderer.example.com';
  cpSync(join(chain.dir, keys), join(site.node, 'fabric-keys/orderer'), { recursive: true });
  editSettings(chain, 0, text => text.replaceAll(`../${keys}`, 'fabric-keys/orderer'));
  chain.run(...site.split);
  chain.run(...site.addStandby);
  const password = join(chain.dir, 'password');
  writeFileSync(password, 'a long enough password', { mode: 0o600 });
  chain.run('encryption', 'on', site.node, '--password-file', password);
  for (const member of [site.node, site.standby]) assert.match(readFileSync(join(member, kOrdererKey), 'utf8'), /HANSE ENCRYPTED KEY/);
  return site;
}

// Returns the primary and the standby, once the standby can take over.
async function membersOf(site) {
  await site.ready();
  return (site.primary() === 'standby0' ? [site.standby, site.node] : [site.node, site.standby]).map(dir => new Process(dir));
}

const expectReady = async (member, channel) => assert.equal((await member.page(`readyz?channel=${channel}`)).text.trim(), `ready: ${channel}`) ?? true;
const serves = (member, channel) => until(`${member.dir} serves ${channel}`, kWithinMs, () => expectReady(member, channel));

async function failOverUnderLoad(site, network) {
  const writers = [0, 1].map(i => new Writer(network, i));
  const commit = () => Promise.all(writers.map(writer => writer.commits(10)));
  try {
    for (let round = 0; round < option('rounds', 2); round++) {
      const [primary] = await membersOf(site);
      await commit();
      await network.transact(network.propose([['put', 'secret', `round ${round}`, 'own']]));
      await primary.stop('SIGKILL');
      rmSync(join(primary.dir, 'fabric'), { recursive: true });
      await commit();
      assert.doesNotMatch(attempt('doctor', site.node).output, /cannot listen/);
      assert.deepEqual(await network.read(0, [['get', 'secret', 'own']]), [`round ${round}`], 'no other peer has this value');
      await site.chain.jsonLater('chain', 'start', site.node);
    }
    await freezePrimary(site);
    await commit();
  } finally { await Promise.all(writers.map(writer => writer.stop())); }
  for (const writer of writers) await checkNothingLost(writer);
  await checkAgreement(network);
}

// The frozen process keeps the Fabric ports. The group must not wait for them.
async function freezePrimary(site) {
  const [{ pid }, standby] = await membersOf(site);
  await suspend(pid);
  try {
    await until('the new primary reports the busy ports', kWithinMs, async () => (await standby.page('problems')).text.includes('listener: '));
    await site.commit();
  } finally { process.kill(pid, 'SIGCONT'); }
}

async function joinAndLeave(site) {
  const { chain, node } = site;
  await site.lead('standby0');
  await chain.jsonLater('channel', 'new', 'second', '--dir', chain.dir);
  await serves(new Process(site.standby), 'second');
  await chain.jsonLater('chaincode', 'deploy', 'sample', '--name', 'basic', '--channel', 'second', '--dir', chain.dir);
  await chain.jsonLater('encryption', 'rotate', node);
  await chain.jsonLater('backup', node, join(chain.dir, '../backup'));
  await site.lead('node0');
  await serves(new Process(node), 'second');
  await chain.jsonLater('chaincode', 'invoke', 'basic', 'InitLedger', '--channel', 'second', '--dir', node);

  chain.run('chain', 'stop', node);
  chain.run('channel', 'leave', 'second', '--dir', node);
  chain.start();
  const [, standby] = await membersOf(site);
  assert(!existsSync(join(standby.dir, 'fabric/peer/second')), 'the standby would rejoin the channel');
  assert(readdirSync(join(standby.dir, 'fabric.replaced'), { recursive: true }).some(path => path.endsWith('peer/second/CURRENT')));
  const status = chain.run('encryption', 'status', node).split('\n');
  for (const path of ['fabric.left/', 'fabric.replaced/']) assert.match(status.find(line => line.includes(path)) ?? `${path} is not listed`, /\bencrypted\b/);
  await site.lead('node0');
  expectOutput(0, /has the only copy of/, ...site.removeStandby);
}

function checkRestoreDistrustsChannels(standby, backup) {
  const database = join(standby.dir, 'groups/group0/data'), aside = `${backup}.aside`;
  renameSync(database, aside);
  expectOutput(1, /may be outdated or partly copied/, 'restore', backup, standby.dir);
  renameSync(aside, database);
}

// The standby misses votes, and then the primary's disk is lost. With four nodes, the others can do without the pair.
async function promoteOutdatedStandby(site) {
  const { chain, node } = site;
  const invoke = () => chain.jsonLater('chaincode', 'invoke', 'basic', 'InitLedger', '--dir', join(chain.dir, 'node1'));
  const [primary, standby] = await membersOf(site);
  await serves(primary, 'mychannel');
  await chain.jsonLater('chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', chain.dir);
  await chain.jsonLater('channel', 'new', 'alone', '--dir', node);
  await serves(primary, 'alone');
  await site.ready();
  const backup = join(chain.dir, '../backup');
  await chain.jsonLater('backup', node, backup);
  await standby.stop();
  await invoke();
  chain.run('chain', 'stop', node);
  for (const path of ['fabric', 'groups/group0/data', 'groups/group0/data.initialised']) rmSync(join(primary.dir, path), { recursive: true });

  checkRestoreDistrustsChannels(standby, backup);
  expectOutput(1, /channel alone has no other consenter/, 'site', 'promote', standby.dir);
  renameSync(join(standby.dir, 'fabric/orderer/alone'), join(chain.dir, '../alone'));
  chain.run('site', 'promote', standby.dir);
  chain.start();
  await until('the orderer has recovered from its lost votes', kWithinMs, () =>
    readFileSync(join(standby.dir, 'log/node.log'), 'utf8').split('\n').some(line => line.includes('mychannel') && line.includes('voting resumes')));
  await until('the orderer is ready while transactions continue', kWithinMs, async () => await invoke() && expectReady(standby, 'mychannel'));
}

// Follows docs/operate/runbooks/fabric.md#restore-a-channel.
async function loseOnlyTheChannel(site) {
  const { chain, node } = site;
  const chaincode = (...args) => chain.jsonLater('chaincode', ...args, '--dir', chain.dir);
  const [primary, standby] = await membersOf(site);
  await serves(primary, 'mychannel');
  await chaincode('deploy', 'sample', '--name', 'basic');
  const backup = join(chain.dir, '../backup');
  await chain.jsonLater('backup', node, backup);
  await chaincode('invoke', 'basic', 'CreateAsset', 'late', 'red', '1', 'me', '1');
  await site.ready();
  chain.run('chain', 'stop', node);
  rmSync(join(primary.dir, 'fabric'), { recursive: true });
  expectOutput(1, /may be newer than the backup/, 'restore', backup, node);

  for (const path of ['data', 'data.initialised']) rmSync(join(primary.dir, 'groups/group0', path), { recursive: true });
  chain.run('site', 'promote', standby.dir, '--accept=double-vote');
  chain.start();
  await serves(standby, 'mychannel');
  assert.match(JSON.stringify(await chaincode('query', 'basic', 'ReadAsset', 'late')), /red/);
}

export async function run() {
  let site;
  const prepare = async chain => { site = await createPair(chain); };
  await acceptChannel('fabric, standby', { prepare, args: ['--consensus', option('consensus', 'pbft')] }, async (_, descriptor) => {
    await withProbe(descriptor, { definition: kDefinition, deadlineMs: 10_000 }, network => failOverUnderLoad(site, network));
    await joinAndLeave(site);
  });
  await acceptChannel('fabric, restore with a standby', { nodes: 1, prepare }, () => loseOnlyTheChannel(site));
  await acceptChannel('fabric, promotion', { nodes: 4, prepare }, () => promoteOutdatedStandby(site));
}
