// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The clients that offer only the curve secp256k1. Each takes its block limit from the block numbers that the node
// pushes, so a client that misreads them fails after 500 blocks.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildJava, nodejsCommand, pythonCommand } from '../../conformance/fisco2/clients.mjs';
import { accept, ethers, now, option, root } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';
import { counterContract, peerOf, sdkDirectory, startChain, withDriver } from './context.mjs';

// The Python and Node.js SDKs encode calls themselves.
const [kCount, kNumber] = ['count(string note) returns (uint256)', 'number() view returns (uint256)']
  .map(signature => JSON.parse(ethers.FunctionFragment.from(signature).format('json')));

// The chain is that of the manual, with a committee and an access policy. A single node responds fastest, which is
// the worst case for a client that registers a request after sending it.
const blocksStage = (name, build) => accept(name, { nodes: 1, funded: false, hasPolicy: true, args: ['--fisco2'] }, async chain => {
  const command = build();
  const counter = counterContract();
  const count = option('blocks', 1100);
  await startChain(chain);
  await withDriver(chain, command, async driver => {
    const connection = await driver.connect(peerOf(chain, 0), sdkDirectory(chain));
    const { contractAddress: to, blockNumber: first } = await connection('send', { data: counter.deployment(0) });
    const began = now();
    for (let i = 1; i <= count; i++) {
      const receipt = await connection('send', { to, data: counter.data('count', 'rye'), abi: kCount, args: ['rye'] });
      assert.deepEqual([receipt.status, receipt.output, receipt.blockNumber].map(Number), [0, i, Number(first) + i]);
    }
    console.log(`${name}: ${count} transactions in as many blocks, in ${Math.round(now() - began)} ms`);
    assert.equal(Number((await connection('call', { to, data: counter.data('number'), abi: kNumber, args: [] })).output), count);
  });
});

// Runs `stage` with a function that builds the program for web3sdk 2.4.0. That version uses the TLS of the JDK, and
// current JDKs disable or lack secp256k1.
export function withOldWeb3sdk(name, stage = blocksStage) {
  const java = join(root, 'build/tools/jdk8/bin/java');
  if (!existsSync(java)) return skip(name, 'JDK 8 is not installed. Run: ./dev setup accept fisco2');
  return stage(name, () => buildJava('web3sdk', { version: '2.4.0', java }));
}

function withCheckout(name, sdk, command) {
  const directory = option(sdk, '');
  return directory ? blocksStage(name, () => command(resolve(directory))) : skip(name, `pass --${sdk} DIR`);
}
export const pythonStage = name => withCheckout(name, 'python-sdk', sdk => pythonCommand(sdk, option('python', 'python3')));
export const nodejsStage = name => withCheckout(name, 'nodejs-sdk', sdk => nodejsCommand(sdk, option('node', process.execPath)));
