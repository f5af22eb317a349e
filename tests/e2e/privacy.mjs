#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The privacy contracts against independent implementations, on a chain that votes for them; and `hanse crypto`.
//   --count 10000          cases of each kind, half of them damaged
//   --sample               the kept cases alone
//   --signatures PROGRAM   the oracle for group and ring signatures (tests/privacy/README.md); without it, their kept cases
import { deepStrictEqual as same } from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { callOf, compare, kindNames } from '../privacy/cases.mjs';
import { useCommands } from '../privacy/commands.mjs';
import { paillierCases, programOracle, wedprOracle } from '../privacy/oracles.mjs';
import { accept, accounts, assert, option, root, rpc, until } from './harness/chain.mjs';

const isSample = process.argv.includes('--sample'), count = option('count', 10_000), signatures = option('signatures', '');
const kept = readFileSync(join(root, 'tests/privacy/vectors/cases.txt'), 'utf8').trim().split('\n');
const isSignature = line => /^(group|ring) /.test(line);

async function switchOn(chain) {
  for (let i = 0; i < chain.count; i++) {
    const file = join(chain.dir, `node${i}/groups/group0/genesis`), text = readFileSync(file, 'utf8');
    assert(text.includes('privacy_contracts = 1\n'), 'a new group has the contracts');
    writeFileSync(file, text.replace('privacy_contracts = 1\n', ''));
  }
  chain.start();
  const { call, expected } = callOf(kept.find(line => line.startsWith('ring yes')));
  const hasFlag = async () => (await rpc(chain.native(0), 'getGroupInfo', 'group0')).nodeList[0].featureKeys.includes('feature_paillier');
  same([await rpc(chain.web3(0), 'eth_call', call, 'latest'), await hasFlag()], ['0x', false]);
  chain.run('proposal', 'new', chain.dir, 'setting', 'feature_privacy_contracts', '1', '--accept', 'irreversible');
  chain.run('proposal', 'vote', chain.dir, '1', '--accept', 'irreversible');
  await chain.agree(60_000);
  await send(chain, [call], 0);
  same([await rpc(chain.web3(0), 'eth_call', call, 'latest'), await hasFlag()], [expected, true]);
}

// Every node executes them, and comes to the same block.
async function send(chain, calls, firstNonce) {
  const hashes = [];
  for (const [i, call] of calls.entries()) {
    const fields = { ...call, type: 2, chainId: 20200, nonce: firstNonce + i, gasLimit: 20_000_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 };
    hashes.push(await rpc(chain.web3(0), 'eth_sendRawTransaction', await accounts[0].signTransaction(fields)));
  }
  await until('the last receipt', 120_000, () => rpc(chain.web3(0), 'eth_getTransactionReceipt', hashes.at(-1)));
  for (const hash of hashes) same((await rpc(chain.web3(0), 'eth_getTransactionReceipt', hash)).status, '0x1');
  await chain.agree(60_000);
}

async function compareWithOracles(chain, own) {
  const scratch = join(chain.dir, '..'), wedpr = wedprOracle(scratch);
  const ownProofs = own.filter(line => !isSignature(line) && !line.startsWith('paillier'));
  same(wedpr.check(ownProofs), ownProofs);
  const counts = { ...await compare(chain.web3(0), wedpr.make(count)), ...await compare(chain.web3(0), paillierCases(count)) };
  if (signatures) {
    const library = programOracle(resolve(signatures), scratch);
    same(library.check(own.filter(isSignature)), own.filter(isSignature));
    Object.assign(counts, await compare(chain.web3(0), library.make(count)));
  }
  console.table(counts);
  for (const [kind, { right, wrong }] of Object.entries(counts)) assert(right >= count / 2 && wrong >= count / 10, `${kind}: ${right} right, ${wrong} wrong`);
  if (!signatures) console.log('group and ring signatures: only the kept cases ran, because --signatures names no oracle');
}

await accept('privacy', { funded: false, withoutFeatures: ['no_ring_signatures'] }, async chain => {
  await switchOn(chain);
  const counts = await compare(chain.web3(0), kept);
  for (const kind of kindNames) assert(counts[kind].right > 0 && counts[kind].wrong > 0, `the kept cases of ${kind} are right and wrong`);
  const own = useCommands(join(chain.dir, '../user'), isSample ? 520 : 1536);
  await compare(chain.web3(1), own);
  await send(chain, own.map(line => callOf(line).call), 1);
  if (!isSample) await compareWithOracles(chain, own);
});
