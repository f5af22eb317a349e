#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node rejects a risky change from any client, and the command that its error names confirms the change. An older group
// gets every feature by one proposal, and a removed node's governor loses its vote.
import assert from 'node:assert/strict';
import { accept, accounts, ethers, kSinceExecutionV2, rpc, until } from './harness/chain.mjs';
import { expectOutput, expectRefusal } from './harness/commands.mjs';

const connected = (chain, count) => until(`node0 has ${count} peers`, 60_000, async () =>
  JSON.parse(await rpc(chain.native(0), 'getSyncStatus', 'group0', '')).peerFeatures.length === count);
const settingOf = async (chain, key) => (await rpc(chain.native(0), 'getSystemConfigByKey', 'group0', '', key)).value;

await accept('risks, without a committee', { nodes: 1 }, async chain => {
  chain.start();
  const change = ['feature_adjustable_limits', '1'], to = ethers.toBeHex(0x1000, 20);
  const data = new ethers.Interface(['function setValueByKey(string,string)']).encodeFunctionData('setValueByKey', change);
  const signed = await accounts[0].signTransaction({ type: 2, chainId: await rpc(chain.web3(0), 'eth_chainId'), to, data, gasLimit: 1_000_000 });
  const { message } = await rpc(chain.web3(0), 'eth_sendRawTransaction', signed).catch(error => error);
  const [, command] = /feature_adjustable_limits can never be disabled.*run: hanse (.* --accept irreversible)/.exec(message);

  for (const port of [['--rpc', chain.web3(0)], ['--rpc', chain.native(0), '--group', 'group0']]) {
    expectOutput(1, /was not sent.*\nTo accept this risk: hanse contract send .* --accept irreversible\n/,
      'contract', 'send', to, 'setValueByKey(string,string)', ...change, '--from', 'test0', ...port, '--accept', 'outage');
  }
  assert.equal(Number(await rpc(chain.web3(0), 'eth_blockNumber')), 0);
  chain.run(...command.replace('KEY_FILE', 'test0').split(' '), '--rpc', chain.native(0));
  assert.equal(await settingOf(chain, change[0]), '1');
});

await accept('risks, with a committee', { funded: false, withoutFeatures: ['privacy_contracts', ...kSinceExecutionV2] }, async chain => {
  const dir = i => `${chain.dir}/node${i}`, irreversible = ['--accept', 'irreversible'];
  const pass = (id, ...more) => assert.equal(chain.json('proposal', 'vote', chain.dir, String(id), ...more).status, 'passed');
  chain.start();
  await connected(chain, 3);

  expectRefusal('feature_payment_ids', 'proposal', 'protect', chain.dir);
  const protection = chain.json('proposal', 'protect', chain.dir, ...irreversible);
  expectRefusal('--accept irreversible', 'proposal', 'vote', chain.dir, String(protection.id));
  pass(protection.id, ...irreversible);
  for (const feature of ['privacy_contracts', ...kSinceExecutionV2.filter(name => name !== 'adjustable_limits')])
    assert.equal(await settingOf(chain, `feature_${feature}`), '1', feature);
  expectOutput(0, /has every feature/, 'proposal', 'protect', chain.dir);

  const abolition = ['proposal', 'new', chain.dir, 'account', accounts[1].address, 'abolished'];
  expectRefusal('abolished permanently', ...abolition);
  pass(chain.json(...abolition, ...irreversible).id, ...irreversible);
  expectRefusal('abolished', 'contract', 'send', accounts[2].address, '--data', '0x00', '--from', 'test1', '--rpc', chain.native(0), '--group', 'group0');

  // With node3 down, the three sealers that would remain are no quorum.
  const sealers = await rpc(chain.native(0), 'getSealerList', 'group0', '');
  chain.run('chain', 'stop', dir(3));
  await connected(chain, 2);
  const { id } = chain.json('proposal', 'new', dir(0), 'remove-node', sealers[2].nodeID);
  const voteBy = i => ['contract', 'send', ethers.toBeHex(0x10001, 20), 'voteProposal(uint256,bool)', String(id), 'true',
    '--from', `${dir(i)}/groups/group0/governor.pem`, '--rpc', chain.web3(0)];
  chain.run(...voteBy(1));
  expectRefusal('would lose its quorum', ...voteBy(2));
  chain.run('proposal', 'withdraw', dir(0), String(id));

  const governorCount = () => chain.json('proposal', 'governors', chain.dir).governors.length;
  assert(chain.json('node', 'remove', chain.dir, 'node3').groups[0].removed_governor);
  assert.equal(governorCount(), 3);
  await chain.agree(60_000, node => node.running);
  chain.run('node', 'remove', chain.dir, 'node2', '--keep-governor');
  assert.equal(governorCount(), 3);
});
