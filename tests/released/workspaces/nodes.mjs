// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Node directories in states that the recorded chains do not reach.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hanse, rpc } from '../../e2e/harness/chain.mjs';
import { initCode } from '../../e2e/history/counter.mjs';
import { json, kWeb3, portOptions, run, waitForSync, withServer, write } from './workspace.mjs';

// Deploys a contract through the node with this port offset.
function transact(offset) {
  write('counter.bin', initCode);
  run(`contract deploy counter.bin --from test0 --group group0 --rpc http://127.0.0.1:${20200 + offset}`);
}

// node1 joined by snapshot, so it has the state but not the first blocks.
const snapshotJoin = {
  async create() {
    run('chain new joined --nodes 1 --fund-test-accounts');
    run('chain start joined');
    for (let i = 0; i < 5; i++) run('transfer test1 1ether --from test0');
    run('node add joined --snapshot');
    await waitForSync('joined');
  },
  async open() {
    run('chain start joined');
    await waitForSync('joined');
  },
  async read() {
    const url = 'http://127.0.0.1:8546';
    await assert.rejects(rpc(url, 'eth_getBlockByNumber', '0x1', true), /not kept on this node/);
    return json(`balance test1 --rpc ${url}`);
  },
  close: () => run('chain stop joined'),
  async resume() {
    run('transfer test1 1ether --from test0 --rpc http://127.0.0.1:8546');
    assert.equal((await waitForSync('joined')).block_number, Number(await rpc(kWeb3, 'eth_blockNumber')));
    run('storage verify joined/node1 --skip history');
    run('chain stop joined');
  },
};

// An SM chain with TLCP certificates, two of whose four sealers have lost their disks. The others have written their statements.
const recoveryStatements = {
  async create() {
    run(`chain new lost --sm --fund-test-accounts ${portOptions(10)}`);
    run('chain start lost');
    transact(10);
    await waitForSync('lost');
    run('chain stop lost');
    for (const i of [2, 3]) rmSync(`lost/node${i}/groups/group0/data`, { recursive: true });
    const lost = [2, 3].map(i => `--lost ${json(`recover lost lost/node${i}`).lost}`).join(' ');
    for (const i of [0, 1]) run(`recover collect lost/node${i} ${lost} --out node${i}.statement`);
  },
  async resume() {
    for (const i of [2, 3]) run(`recover apply lost/node${i} node0.statement node1.statement`);
    run('chain start lost');
    assert.equal((await waitForSync('lost')).block_number, 1);
    transact(12);
    assert.equal((await waitForSync('lost')).block_number, 2);
    run('chain stop lost');
  },
};

const kTikvPort = 2379;
const kTikvMock = { program: join(dirname(hanse), 'tikv-double'), port: kTikvPort, command: `-pd 127.0.0.1:${kTikvPort} -kv 127.0.0.1:${kTikvPort + 1} -dir tikv` };

// Starts the chain, adds a block, stops the chain and returns the block's number.
async function addBlockOnTikv() {
  run('chain start moved');
  transact(20);
  const { block_number: number } = await waitForSync('moved');
  run('chain stop moved');
  return number;
}

// The ledger was moved to TiKV, and its journal was then lost and rebuilt, which gives the journal format 2.
const rebuiltJournal = {
  create: () => withServer(kTikvMock, async () => {
    run(`chain new moved --nodes 1 --fund-test-accounts ${portOptions(20)}`);
    await addBlockOnTikv();
    run(`storage move moved/node0 --to tikv --tikv 127.0.0.1:${kTikvPort}`);
    rmSync('moved/node0/groups/group0/journal', { recursive: true });
    run('storage rebuild-journal moved/node0 --accept rollback');
    assert.equal(await addBlockOnTikv(), 2);
  }),
  resume: () => withServer(kTikvMock, async () => {
    assert.equal(await addBlockOnTikv(), 3);
    run('storage verify moved/node0');
  }),
};

export const parts = { snapshotJoin, recoveryStatements, rebuiltJournal };
