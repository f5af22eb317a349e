#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Groups that began without a committee, one made by `hanse chain new --open` and those that a release stored. Strangers
// and single operators found none; a quorum of them does, each with the folder of his own node. The same way takes a sealer's
// vote for a time, and replaces a committee whose keys are lost.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { openStored, startInStep } from '../released/stored_chain.mjs';
import { accept, assert, chainScenario, root, rpc, until } from './harness/chain.mjs';

const auth = '0x0000000000000000000000000000000000001005', config = '0x0000000000000000000000000000000000001000';

function refused(run, words) {
  try { run(); } catch (error) { return assert(error.stderr.includes(words), error.stderr); }
  throw new Error(`it was not refused: ${words}`);
}

// Each operator has only his own node's folder.
function found(chain, group, replayError) {
  const folder = i => `${chain.dir}/node${i}`, act = join(chain.dir, `${group}.txt`);
  const own = (verb, i, ...args) => chain.json('committee', verb, folder(i), ...args);
  const governors = [0, 1, 2, 3].flatMap(i => ['--governor', own('account', i, '--group', group).accounts[0].address]);
  refused(() => chain.run('committee', 'new', folder(0), '--group', group), 'of 4 sealers are in this directory');
  refused(() => chain.run('committee', 'new', folder(0), '--group', group, ...governors), 'signature weight is 1, 3 required');
  own('new', 0, '--group', group, ...governors, '--file', act);
  own('sign', 1, act);
  refused(() => chain.run('committee', 'send', folder(3), act), 'signature weight is 2, 3 required');
  assert(own('sign', 2, act).weight === 3, 'three have signed');
  assert(own('send', 3, act).block > 0, 'anybody carries it out');
  refused(() => chain.run('committee', 'send', folder(3), act), replayError);
  assert(chain.json('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '950', '--group', group).status === 'open', 'the committee votes');
  assert(chain.json('proposal', 'vote', chain.dir, '1', '--group', group).status === 'passed', 'with the keys of the owners');
}

await accept('committee', { funded: false, args: ['--open'] }, async chain => {
  chain.start();
  const { address } = chain.json('account', 'new', '--accounts', `${chain.dir}/strangers`);
  const send = (...call) => chain.json('contract', 'send', ...call, '--from', address, '--accounts', `${chain.dir}/strangers`, '--rpc', chain.native(0), '--group', 'group0');
  refused(() => send(auth, 'initAuth(string)', address), 'permissions require a committee, and this group has none');
  refused(() => chain.run('contract', 'call', auth, 'initAuth(string)', address, '--rpc', chain.native(0), '--group', 'group0'), 'hanse committee new');
  found(chain, 'group0', 'the group expects number 2');
  assert(JSON.parse((await rpc(chain.native(1), 'getGroupInfo', 'group0')).nodeList[0].iniConfig).isAuthCheck === true, 'clients are told');

  const roles = () => chain.status().map(node => node.role).join();
  refused(() => chain.run('node', 'suspend', chain.dir, 'node9'), 'unknown node "node9"');
  const { block } = chain.json('node', 'suspend', chain.dir, 'node3', '--blocks', '3');
  await until('node3 is suspended', 10_000, () => roles() === 'sealer,sealer,sealer,suspended');
  assert(chain.json('committee', 'show', chain.dir).suspended[0].last_block === block + 3, 'everybody sees until when');
  refused(() => chain.run('node', 'suspend', chain.dir, 'node2'), 'signature weight is 2, 3 required');
  for (let i = 0; i < 3; i++) refused(() => send(config, 'setValueByKey(string,string)', 'tx_count_limit', '7'), 'permission denied');
  await until('node3 seals again', 10_000, () => roles() === 'sealer,sealer,sealer,sealer');

  // Periods in time end on an idle chain too.
  const timed = chain.json('node', 'suspend', chain.dir, 'node3', '--for', '3s', '--expiry', '1h');
  assert(/expires = .*Z\n[^]*seconds = 3\n/.test(timed.text), timed.text);
  await until('node3 is suspended for a time', 10_000, () => roles() === 'sealer,sealer,sealer,suspended');
  const endMs = Date.parse(chain.json('committee', 'show', chain.dir).suspended[0].until);
  const brief = chain.json('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '801', '--expiry', '3s');
  await until('both periods are over', 10_000, () => Date.now() > endMs && chain.json('proposal', 'show', chain.dir, String(brief.id)).status === 'expired');
  const usual = chain.json('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '801');
  assert(usual.id === brief.id + 1 && Math.abs(Date.parse(usual.expires) - Date.now() - 7 * 86_400_000) < 60_000, JSON.stringify(usual));
  await until('node3 seals after its time', 10_000, () => roles() === 'sealer,sealer,sealer,sealer');

  for (const i of [0, 1, 2, 3]) rmSync(`${chain.dir}/node${i}/groups/group0/governor.pem`);
  refused(() => chain.run('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '800'), 'none of their keys');
  chain.run('committee', 'new', chain.dir);
  const { id } = chain.json('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '800');
  assert(chain.json('proposal', 'vote', chain.dir, String(id)).status === 'passed', 'the new committee decides');
  await chain.agree();
});

await chainScenario('committee of a stored chain', () => openStored(join(root, 'tests/released/0.1.0/chain.tar.xz')), async stored => {
  await startInStep(stored);
  const releasedWording = 'the next one of this group is 2'; // These groups lack feature_messages_v2.
  for (const group of (await rpc(stored.native(0), 'getGroupList')).groupList) found(stored, group, releasedWording);
  const [group] = (await rpc(stored.native(0), 'getGroupList')).groupList;
  refused(() => stored.run('proposal', 'new', stored.dir, 'setting', 'tx_count_limit', '9', '--expiry', '2h', '--group', group), 'counts periods in blocks');
  await stored.agree();
});
