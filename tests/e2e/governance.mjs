#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain as `hanse chain new` makes it, which its committee governs: a stranger changes nothing, three of four owners
// decide, also on several changes at once and through people who sign for them, and members come and go by the usual commands
// where the governance keys are at hand. FISCO BCOS's SDK, where there is Java, governs it as well.
import { build, runJava } from '../conformance/fisco/sdk.mjs';
const { ethers, accept, assert, rpc, until } = await import('./harness/chain.mjs');
const { expectOutput } = await import('./harness/commands.mjs');

const consensus = '0x0000000000000000000000000000000000001003';

await accept('governance', { funded: false, room: 1, args: ['--group', 'group0', '--group', 'group1:sm', '--fisco-permissions'] }, async chain => {
  const groups = ['group0', 'group1'], folder = i => `${chain.dir}/node${i}`;
  chain.start();
  for (const group of groups) {
    const info = await rpc(chain.native(0), 'getGroupInfo', group);
    assert(JSON.parse(info.nodeList[0].iniConfig).isAuthCheck === true, 'clients are told that the group is governed');
    const sealers = await rpc(chain.native(0), 'getSealerList', group, '');

    const newAccount = folder => chain.json('account', 'new', '--accounts', folder, ...(group === 'group1' ? ['--sm'] : []));
    const account = newAccount(`${chain.dir}/strangers`);
    const stranger = ['--from', account.address, '--accounts', `${chain.dir}/strangers`, '--rpc', chain.native(0), '--group', group];
    expectOutput(1, /permission denied \(-50000\)/, 'contract', 'send', consensus, 'remove(string)', sealers[3].nodeID, ...stranger);
    assert((await rpc(chain.native(0), 'getSealerList', group, '')).length === 4, 'nobody was removed');

    // Each owner has only his own node's folder.
    const own = (verb, i, ...args) => chain.json('proposal', verb, folder(i), ...args, '--group', group);
    const propose = async (i, ...change) => {
      const proposal = own('new', i, ...change);
      for (const other of [0, 1, 2, 3]) await until(`node${other} has the proposal`, 10_000, () => own('show', other, String(proposal.id)));
      return proposal;
    };
    const { id } = await propose(0, 'remove-node', sealers[3].nodeID);
    const shown = chain.run('proposal', 'show', folder(1), String(id), '--group', group);
    assert(shown.includes('4 sealers, 1 may fail → 3 sealers, none may fail'), shown);
    assert(own('vote', 1, String(id)).status === 'open', 'two of four are not two thirds');
    assert(own('vote', 2, String(id), '--against').status === 'open', 'one no can still be outvoted');
    assert(own('withdraw', 0, String(id)).status === 'withdrawn', 'who proposed it takes it back');

    const { id: setting } = await propose(3, 'setting', 'tx_count_limit', '2000');
    own('vote', 0, String(setting));
    assert(own('vote', 1, String(setting)).status === 'passed', 'three of four are more than half');
    await until('node0 has the setting', 10_000, async () =>
      (await rpc(chain.native(0), 'getSystemConfigByKey', group, '', 'tx_count_limit')).value === '2000');
    await until('node2 lists both proposals', 10_000, () =>
      own('list', 2).proposals.map(one => one.status).join() === 'passed,withdrawn');

    // The second owner lets two of three people sign for him.
    const folderOfPeople = `${chain.dir}/people`, people = [0, 1, 2].map(() => newAccount(folderOfPeople).address);
    const as = i => ['--from', people[i], '--accounts', folderOfPeople];
    const owner = own('governors', 1).governors[1].account;
    assert(own('signers', 1, ...people, '--needed', '2').changed, 'nobody else has to agree to that');
    const several = await propose(0, 'setting', 'tx_gas_limit', '200000000', 'and', 'threshold', 'deployment', '70');
    assert(several.changes.length === 2, 'one proposal makes both');
    const both = String(several.id);
    own('vote', 2, both);
    assert(own('vote', 1, both, ...as(0)).agree === 2, 'one of two people is not yet a vote');
    assert(own('vote', 1, both, ...as(1)).status === 'passed', 'both are');
    const told = chain.run('proposal', 'show', folder(1), both, '--group', group);
    for (const part of ['tx_gas_limit = 200000000 (before: 300000000)', 'set the threshold for deployment to 70 %', '3 of 4 agreed',
      `${ethers.getAddress(people[1].toLowerCase())} agrees for ${ethers.getAddress(owner)}`]) assert(told.includes(part), `"${part}" is missing in ${told}`);
    assert(!own('signers', 1, owner, ...as(0)).changed, 'one of them alone changes nothing');
    assert(own('signers', 1, owner, ...as(1)).changed, 'both give the vote back');
  }

  const became = (...args) => chain.json('node', ...args).groups.map(group => `${group.sealers_before}→${group.sealers}`).join();
  const missing = build();
  if (missing) console.log(`without the SDK: ${missing}`);
  else {
    assert(await runJava(chain, 'Governance', [chain.dir]), 'the SDK governs it');
    assert(became('promote', chain.dir, 'node3') === '3→4,3→4', 'the SDK let node3 observe');
  }
  assert(became('add', chain.dir, '--seal') === '4→5,4→5', 'node4 seals in both groups');
  chain.count = 5;
  assert(became('demote', chain.dir, 'node4') === '5→4,5→4', 'node4 observes');
  assert(became('remove', chain.dir, 'node4') === '4→4,4→4', 'node4 leaves');
  assert(became('remove', chain.dir, 'node3') === '4→3,4→3', 'so does a founder');
  await chain.agree(60_000, node => node.running);
});
