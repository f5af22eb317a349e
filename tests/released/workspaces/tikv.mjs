// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse storage prune` and `rebuild-journal` read in TiKV: a node's list of ledgers, their blocks and heartbeats.
import assert from 'node:assert/strict';
import { cpSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hanse, until } from '../../e2e/harness/chain.mjs';
import { runInterrupted } from '../../e2e/harness/interrupt.mjs';
import { json, kTimeoutMs, kWorkspace, report, run, start, waitForSync, withServer } from './workspace.mjs';

const kPort = 2379, kSecondPort = 2389, kOriginal = `${kWorkspace}/original/node0`, kCopy = 'copy/node0';

const withMock = (directory, port, body) =>
  withServer({ program: join(dirname(hanse), 'tikv-double'), port, command: `-pd 127.0.0.1:${port} -kv 127.0.0.1:${port + 1} -dir ${directory}` }, body);
const listLedgers = node => report(`storage status ${node}`).groups[0].databases;

// No command shows raw entries, but the mock's write-ahead log has all that were written since the mock started.
const readMockLog = () => readdirSync('tikv/rows').filter(name => name.endsWith('.log')).map(name => readFileSync(`tikv/rows/${name}`, 'latin1')).join('');

const waitForHeartbeat = prefix => until(`a heartbeat under ${prefix}`, kTimeoutMs, () => readMockLog().includes(`${prefix}y`));

// Adds a block, and returns its number. With `prefix`, the node then stays idle until it has written that ledger's heartbeat.
async function addBlock(chain, prefix) {
  run(`chain start ${chain}`);
  run('transfer test1 1 --from test0');
  const { block_number: number } = await waitForSync(chain);
  if (prefix) await waitForHeartbeat(prefix);
  run(`chain stop ${chain}`);
  return number;
}

// Kills the command as soon as it has listed a new ledger, which therefore stays unfinished.
async function interrupt(command) {
  const before = listLedgers(kOriginal).length;
  for (let count = 1; listLedgers(kOriginal).length === before; count++) {
    const { killed, output } = await runInterrupted(command, 'rename', count);
    assert(killed, `the command was not interrupted: ${output}`);
  }
}

// The replaced ledger has a block that the current one lacks. The released option accepts both risks.
async function checkPruning(ledgers) {
  const prune = ['storage', 'prune', kOriginal, '--tikv', `127.0.0.1:${kSecondPort}`, '-o', 'json'];
  assert.match(run(prune, { status: 1 }), /through block 2\), which has blocks/);
  const pruning = start([...prune, '--accept=unseen-copy', '--accept=data-loss']);
  assert.equal(await pruning.ended, 0, pruning.output);
  assert.deepEqual(JSON.parse(pruning.output.match(/^\{[^]*\}/m)[0]).deleted, ledgers.map(({ prefix }) => prefix));
}

// The copy continues the current ledger, and then returns to the replaced one.
async function checkLedgersContinue([, replaced, current]) {
  assert.equal(await addBlock('copy', current.prefix), 3);
  run(`storage verify ${kCopy}`);
  rmSync(`${kCopy}/groups/group0/journal`, { recursive: true });
  run(`storage rebuild-journal ${kCopy} --accept rollback`, { status: 1 });
  assert.equal(json(`storage rebuild-journal ${kCopy} --accept rollback --prefix ${replaced.prefix}`).groups[0].block_number, 2);
  assert.equal(await addBlock('copy'), 3);
}

// A node has three ledgers in TiKV: an unfinished one, one that a restore has replaced, and the current one.
// `original` wrote all three, and has since moved to RocksDB. `copy` is a copy from just before that move.
const severalLedgers = {
  create: () => withMock('tikv', kPort, async () => {
    run('chain new original --nodes 1 --fund-test-accounts');
    await addBlock('original');
    run(`storage move ${kOriginal} --to tikv --tikv 127.0.0.1:${kPort}`);
    run(`backup ${kOriginal} backup`);
    await addBlock('original', listLedgers(kOriginal)[0].prefix);
    rmSync(`${kOriginal}/groups/group0/journal`, { recursive: true });
    const restore = ['restore', 'backup', kOriginal, '--accept=data-loss'];
    await interrupt(restore);
    run(restore);
    await addBlock('original', listLedgers(kOriginal)[2].prefix);
    rmSync(`${kOriginal}/groups/group0/data.moved`, { recursive: true });
    cpSync('original', 'copy', { recursive: true });
    run(`storage move ${kOriginal} --to rocksdb`);
    for (const unused of ['backup', `${kOriginal}/groups/group0/journal.moved`]) rmSync(unused, { recursive: true });
  }),
  read: () => withMock('tikv', kPort, () => listLedgers(kCopy)),
  // Both checks mostly wait, so they run concurrently, each on its own copy of the cluster.
  async resume(ledgers) {
    cpSync('tikv', 'tikv-to-prune', { recursive: true });
    await Promise.all([withMock('tikv-to-prune', kSecondPort, () => checkPruning(ledgers)), withMock('tikv', kPort, () => checkLedgersContinue(ledgers))]);
  },
};

export const parts = { severalLedgers };
