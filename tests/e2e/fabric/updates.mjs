// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Configuration updates that would halt a channel, updates that are sent twice, and channels that not every node has joined.
import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { expectOutput } from '../harness/commands.mjs';
import { broadcastUpdate, kRsa, onlyFile, ordererPath, replaceOrdererTlsKey, waitUntilReady } from './administration.mjs';
import { acceptChannel, load } from './channel.mjs';

const { revocationList } = await load('wire/certificates.mjs');
const { setValue } = await load('wire/configuration.mjs');
const { common, decode, orderer } = await load('wire/messages.mjs');
const { Network, payloadOf } = await load('wire/network.mjs');

const kWithinMs = 60_000, kChannels = ['mychannel', 'raft'];
const node = (chain, i) => join(chain.dir, `node${i}`);
const update = (chain, channel, ...args) => chain.jsonLater('channel', 'update', channel, '--dir', chain.dir, ...args);
const hasMargin = (chain, channel, margin) => until(`${channel} has a quorum margin of ${margin}`, kWithinMs, async () =>
  (await (await fetch(`${chain.console(0)}/metrics`)).text()).includes(`hanse_channel_quorum_margin{channel="${channel}"} ${margin}\n`));

function editOrdererValue(group, name, Type, edit) {
  const value = decode(Type, group.groups.Orderer.values[name].value);
  edit(value);
  setValue(group.groups.Orderer, name, Type, value);
}

// src/fabric/config/update_admission_test.cpp has the cases of each rule.
async function checkAdmission(network) {
  const rejects = async (pattern, change) => assert.match((await broadcastUpdate(network, change)).info, pattern);
  const editConsenters = edit => group => editOrdererValue(group, 'Orderers', common.Orderers, value => edit(value.consenterMapping));
  await rejects(/BlockValidation must require/, editConsenters(all => all.pop()));
  await rejects(/reject its TLS client certificate/, editConsenters(all => { all[3].clientTlsCert = network.orgs[0].tls.cert; }));
  await rejects(/must change only ConsensusType.State/, group => {
    editOrdererValue(group, 'ConsensusType', orderer.ConsensusType, value => { value.state = 1; });
    editOrdererValue(group, 'BatchSize', orderer.BatchSize, value => { value.maxMessageCount = 3; });
  });
}

async function checkQuorum(chain, network) {
  const addressOf = i => network.orderers[i].address, list = join(chain.dir, 'crl.pem'), revoke = ['--revoke', `OrdererMSP=${list}`];
  writeFileSync(list, revocationList(network.ordererOrg.ca, [{ certificate: readFileSync(onlyFile(ordererPath(chain, 3, 'msp/signcerts'), '.pem')) }]));
  await hasMargin(chain, 'mychannel', 1);
  chain.run('chain', 'stop', node(chain, 3));
  await hasMargin(chain, 'mychannel', 0);
  await assert.rejects(update(chain, 'mychannel', '--remove-consenter', addressOf(2)), /would lose its quorum: it needs 3 of 3/);
  for (const channel of kChannels) {
    await assert.rejects(update(chain, channel, ...revoke), /has been revoked|revokes the identity/);
    const remove = () => update(chain, channel, '--remove-consenter', addressOf(3), ...channel === 'raft' ? [] : revoke);
    assert.deepEqual(await remove(), { sequence: 1 });
    assert.deepEqual(await remove(), { sequence: 1 }, 'the same command again');
    await assert.rejects(update(chain, channel, '--remove-consenter', 'localhost:1'), /no consenter has address/);
  }

  chain.run('chain', 'stop', node(chain, 2));
  await hasMargin(chain, 'raft', 0);
  await assert.rejects(update(chain, 'raft', '--add-consenter', node(chain, 3)), /would lose its quorum: it needs 3 of 4/);
  replaceOrdererTlsKey(chain, 2, kRsa);
  chain.start();
  await update(chain, 'raft', '--remove-consenter', addressOf(2), '--add-consenter', node(chain, 2));
  await hasMargin(chain, 'raft', 1);
}

async function checkWithoutFirstNode(chain, channel) {
  const command = (...args) => chain.jsonLater('chaincode', ...args, '--channel', channel, '--dir', chain.dir);
  await command('deploy', 'sample', '--name', 'basic');
  const { id } = await command('invoke', 'basic', 'InitLedger');
  await until('a proof', kWithinMs, () => chain.jsonLater('channel', 'prove', id, '--channel', channel, '--dir', chain.dir));
  await update(chain, channel, '--block-size', '9');
}

// An orderer restored from the time when it was the only consenter would order blocks alone.
async function checkBackupOfSoleConsenter(chain, descriptor) {
  const backup = join(chain.dir, '../backup'), configBlock = join(chain.dir, 'config.block');
  const network = new Network(descriptor, { deadlineMs: kWithinMs });
  try {
    await chain.all(i => waitUntilReady(chain, i));
    await update(chain, 'mychannel', '--remove-consenter', network.orderers[1].address);
    chain.run('backup', node(chain, 0), backup);
    await update(chain, 'mychannel', '--add-consenter', node(chain, 1));
    await chain.all(i => waitUntilReady(chain, i));
    const proposal = network.proposal({ chaincode: 'cscc', args: ['GetConfigBlock', 'mychannel'] });
    writeFileSync(configBlock, payloadOf(await network.peers[0].process(proposal)));
  } finally { network.close(); }
  await until('node0 has recorded the second update', kWithinMs, () =>
    readFileSync(join(node(chain, 0), 'fabric.joined/orderer/mychannel'), 'utf8').startsWith('2 '));
  chain.run('chain', 'stop', node(chain, 0));
  rmSync(join(node(chain, 0), 'fabric'), { recursive: true });
  expectOutput(0, /orderer\/mychannel was not restored/, 'restore', backup, node(chain, 0));
  chain.start();
  chain.run('channel', 'join', configBlock, '--dir', node(chain, 0));
  await chain.all(i => waitUntilReady(chain, i));
  assert.deepEqual(await update(chain, 'mychannel', '--block-size', '9'), { sequence: 3 });
}

async function checkUpdates(chain, descriptor) {
  chain.run('channel', 'new', 'raft', '--consensus', 'raft', '--dir', chain.dir);
  chain.run('channel', 'new', 'alone', '--dir', node(chain, 1));
  for (const channel of kChannels) await chain.all(i => waitUntilReady(chain, i, channel));
  const network = new Network(descriptor, { deadlineMs: kWithinMs });
  try {
    await checkAdmission(network);
    await checkQuorum(chain, network);
    await checkWithoutFirstNode(chain, 'alone');
    await update(chain, 'raft', '--remove-org', 'Org1MSP');
    await checkWithoutFirstNode(chain, 'raft');
    chain.run('chain', 'stop', node(chain, 2));
    await update(chain, 'raft', '--remove-consenter', network.orderers[0].address, '--accept=outage');
  } finally { network.close(); }
}

export async function run() {
  await acceptChannel('fabric, backup of a sole consenter', {}, checkBackupOfSoleConsenter);
  await acceptChannel('fabric, updates', { nodes: 4 }, checkUpdates);
}
