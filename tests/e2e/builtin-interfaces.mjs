#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Solidity interfaces and mocks in contracts/src/builtin match the node's built-in contracts.
import assert from 'node:assert/strict';
import { Client, sender } from './builtin/client.mjs';
import { compareWithMocks } from './builtin/comparison.mjs';
import { abiOf, addresses, hre, installBuiltInMocks } from './builtin/project.mjs';
import { checkResults } from './builtin/results.mjs';
import { checkSignatures } from './builtin/signatures.mjs';
import { accept, rpc } from './harness/chain.mjs';
import { scenario } from './harness/runner.mjs';

function start(chain) {
  chain.start();
  return new Client((...request) => rpc(chain.web3(0), ...request));
}

await scenario('the Hardhat installer names the import that compiles the mocks', async () => {
  await assert.rejects(installBuiltInMocks(hre), /import "@hanse\/contracts\/builtin\/mocks\/BuiltInMocks.sol"/);
  await hre.run('compile', { quiet: true });
  await installBuiltInMocks(hre);
});

await scenario('the interfaces have exactly the functions and events of the node', checkSignatures);

await accept('the mocks behave like the node', { nodes: 1 }, async chain => {
  const node = start(chain);
  const mocks = new Client((method, ...params) => hre.network.provider.send(method, params));
  const probe = await node.deployProbe();
  assert.equal(await mocks.deployProbe(), probe);
  await compareWithMocks(node, mocks, probe);
});

await scenario('a Hardhat test programs a result', async () => {
  const committee = await hre.ethers.getContractAt('ICommittee', addresses.COMMITTEE);
  await assert.rejects(committee.isGovernor(sender), /NotProgrammed/);
  const mock = await hre.ethers.getContractAt('ProgrammableMock', addresses.COMMITTEE);
  const abi = abiOf('ICommittee');
  await mock.mockReturn(abi.getFunction('isGovernor').selector, abi.encodeFunctionResult('isGovernor', [true]));
  assert.equal(await committee.isGovernor(sender), true);
});

// Only such a group has all the built-in contracts.
const kComplete = { nodes: 1, consensus: 'rpbft', args: ['--native', '--fisco-permissions', '--epoch-sealers', '1'], withoutFeatures: ['no_ring_signatures'] };
await accept('the results of the other contracts decode', kComplete, chain => checkResults(chain, start(chain)));
