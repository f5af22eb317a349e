// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls each function that comparison.mjs does not cover in a group with a committee, and decodes the results.
import assert from 'node:assert/strict';
import { accounts, ethers } from '../harness/chain.mjs';
import { sender } from './client.mjs';
import { kComparedTypes } from './comparison.mjs';
import { abiOf, addresses, builtIns } from './project.mjs';

const kSelector = '0x12345678';
const kOpenProposal = 2;
const [, otherGovernor, user, caller] = accounts.map(account => account.address);
const observer = accounts[4].signingKey.publicKey.slice(4);
const governorChange = (account, weight) => [11, account, ethers.ZeroAddress, '', '', weight, 0, false];

// Functions that cannot succeed here. The message shows that the node recognised the selector.
const kRejections = [
  [/^ICommittee\.set|^IProposalManager\.(create|vote|revoke|set)/, /requires a committee proposal/],
  [/\.initAuth$/, /already exist/],
  [/\.carryOutAct$/, /not enough signatures/],
  [/\.rotateWorkingSealer$/, /only the first candidate/],
  [/\.voteProposal$/, /already voted/],
  [/^IConfidential\.verify/, /must have \d+ bytes/], // confidential-model.mjs sends valid proofs.
];

// Fills the lists that the functions return, so that their element types are checked too.
async function prepare(chain, node) {
  const execute = async (type, name, ...args) => {
    const { reverted } = await node.execute(type, builtIns.find(builtIn => builtIn.type === type).address, name, args);
    assert.equal(reverted, undefined);
  };
  for (const feature of ['balance', 'balance_precompiled', 'sharding']) await execute('ISystemConfig', 'setValueByKey', `feature_${feature}`, '1');
  await execute('IConsensus', 'addObserver', observer);
  chain.run('committee', 'new', chain.dir, '--governor', sender);
  const probe = await node.deployProbe();
  const threshold = [101, ethers.ZeroAddress, ethers.ZeroAddress, 'settings', '', 0, 100, false];
  await execute('ICommitteeManager', 'createProposal', [threshold, governorChange(otherGovernor, 1)], 1000);
  await execute('ICommitteeManager', 'createUpdateGovernorProposal', caller, 1, 1000);
  await execute('ICommitteeManager', 'setSigners', [sender], 1);
  await execute('IBalance', 'registerCaller', caller);
  await execute('IContractAuth', 'setMethodAuthType', probe, kSelector, 1);
  await execute('IContractAuth', 'openMethodAuth', probe, kSelector, user);
  await execute('IContractAuth', 'closeMethodAuth', probe, kSelector, caller);
  return probe;
}

// Returns arguments by "FUNCTION.PARAMETER", parameter name or type. All other parameters are 1.
async function createSamples(node, probe) {
  const { values: [act] } = await node.call('IContractAuth', addresses.CONTRACT_AUTH, 'getAct', [1]);
  const ciphertext = `0080${'ff'.repeat(128)}${'00'.repeat(255)}01`; // The modulus's length, the modulus and the value.
  return {
    'unregisterCaller.account': caller,
    'revokeProposal.id': kOpenProposal,
    'voteProposal.id': kOpenProposal,
    'createSetConsensusWeightProposal.weight': 0,
    'createRmNodeProposal.nodeId': observer,
    'verifyKey.key': ethers.ZeroHash,
    'verifyDisclosure.key': ethers.ZeroHash,
    bucket: '0x',
    'add.other': '0x',
    buckets: new Uint8Array(384),
    act: act.replace('number = 1', 'number = 2'),
    changes: [governorChange(user, 1)],
    computer: probe,
    key: 'tx_count_limit',
    nodeId: accounts[5].signingKey.publicKey.slice(4),
    participationRate: 70,
    shard: 'north',
    target: probe,
    value: '500',
    votingBlocks: 1000,
    winRate: 70,
    address: user,
    'address[]': [sender],
    bytes: `0x${ciphertext}`,
    'bytes[]': [],
    bytes4: kSelector,
    bytes32: ethers.ZeroHash,
    string: ciphertext,
  };
}

export async function checkResults(chain, node) {
  const probe = await prepare(chain, node);
  const samples = await createSamples(node, probe);
  const failures = [];
  for (const { type, address } of builtIns.filter(builtIn => !kComparedTypes.includes(builtIn.type))) {
    const abi = abiOf(type);
    for (const fragment of abi.fragments.filter(ethers.Fragment.isFunction)) {
      const name = `${type}.${fragment.name}`;
      const args = fragment.inputs.map(input => samples[`${fragment.name}.${input.name}`] ?? samples[input.name] ?? samples[input.type] ?? 1);
      const { values, reverted = 'success' } = await node.call(type, address, fragment.format(), args);
      const expected = kRejections.find(([names]) => names.test(name))?.[1] ?? /^success$/;
      if (!expected.test(reverted)) failures.push(`${name}: ${reverted}`);
      if (!values || !fragment.constant) continue;
      const fromContract = await node.call('Probe', probe, 'read', [address, abi.encodeFunctionData(fragment, args)]);
      if (name === 'IConfidential.domain') assert.notEqual(fromContract.values[0], values[0], 'each caller has its own domain');
      else assert.deepEqual(fromContract, { values: [abi.encodeFunctionResult(fragment, values)] }, `${name} in a static call`);
    }
  }
  assert.deepEqual(failures, []);
  assert.deepEqual(await node.call('Probe', probe, 'totalWeight', [kOpenProposal]), { values: [2n] });
}
