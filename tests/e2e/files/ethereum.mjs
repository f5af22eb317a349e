// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stage `ethereum` of files.mjs: a recorded chain moves to an encrypted node. steps.mjs has the notation.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { kLastValidators } from '../ethereum-migration/move.mjs';
import { validators } from '../ethereum-migration/old-network.mjs';
import { workshopAddress } from '../ethereum-migration/workload.mjs';
import { root } from '../harness/chain.mjs';
import { kMarkers, leasePorts, remember, write } from './steps.mjs';

function prepare(values) {
  values.recorded = join(root, 'tests/e2e/ethereum-migration/recorded');
  values.oldUrl = values.url.replace('127.0.0.1', 'localhost');
  const marker = workshopAddress.slice(2).toLowerCase();
  assert(readFileSync(join(values.recorded, 'blocks.rlp'), 'hex').includes(marker), 'the old chain lacks the marker');
  kMarkers.push(marker);
  for (const i of kLastValidators) write(`validator${i}.key`, validators[i].privateKey);
}

const kSignatures = kLastValidators.map(i => `{signature${i}}`).join(' ');
// The new node has the old chain's history, so it answers for an old node too.
const kOldNode = '--rpc {oldUrl} --rpc-token-file moved.key';

export const kEthereum = {
  'a move from Ethereum': [
    leasePorts(1), prepare, 'chain new encrypted/moved --nodes 1 --consensus raft {ports} {vault}',
    'client init encrypted/moved', 'client add encrypted/moved operator --role admin --key-file moved.key',
    'migrate ethereum init move --genesis {recorded}/genesis.json', 'migrate ethereum import move --file {recorded}/blocks.rlp',
    'migrate ethereum manifest move --chain encrypted/moved',
    ...kLastValidators.map(i => ({ line: `migrate ethereum sign move --key validator${i}.key -o json`, after: remember(`signature${i}`, 'file') })),
    `migrate ethereum switch move --chain encrypted/moved ${kSignatures}`, 'chain start encrypted/moved',
    `migrate ethereum check move ${kOldNode} --skip rpc_methods`, `migrate ethereum compare move ${kOldNode} --with {url} --with-token-file moved.key`,
    'proposal new encrypted/moved setting tx_count_limit 2000', `proof make moved.proof ${kOldNode}`,
    `migrate ethereum verify --genesis {recorded}/genesis.json --file {recorded}/blocks.rlp --manifest move/manifest.json --proof moved.proof --dir replay ${kSignatures}`,
    'proposal signers encrypted/moved {payee}', 'chain stop encrypted/moved',
  ],
};
