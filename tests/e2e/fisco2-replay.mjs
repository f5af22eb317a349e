#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replays a real FISCO BCOS 2.x chain, and compares receipts and table rows. fisco2-replay/rules.mjs lists the accepted differences.
//   --store DIR      data/groupN/block/RocksDB of a stopped 2.x node; the test reads a copy
//   --pause-ms 100   the longest pause between blocks; raise it if a contract waits longer for a deadline
import { readHistory } from './fisco2-replay/history.mjs';
import { Replica } from './fisco2-replay/replica.mjs';
import { Report } from './fisco2-replay/report.mjs';
import { accept, assert, option, sleep } from './harness/chain.mjs';
import { skipScript } from './harness/runner.mjs';

const store = option('store', '');
if (!store) await skipScript('no store of a real FISCO BCOS 2.x chain: pass --store DIR, where DIR is a node\'s data/groupN/block/RocksDB');

const history = readHistory(store);
const { isSm, chainId, groupId, blocks, tables } = history;
console.log(`${isSm ? 'SM' : 'standard'} suite, chain ${chainId}, group ${groupId}; ` +
  `blocks: ${blocks.length}, transactions: ${blocks.flat().length}, user tables: ${tables.length}`);

// A replay at full speed could call a contract before a deadline that had passed on the original chain.
const pauseBefore = i => (i === 0 ? 0 : Math.min(Number(blocks[i][0].blockTimeMs - blocks[i - 1][0].blockTimeMs), option('pause-ms', 100)));

const args = ['--fisco2', '--open', '--chain', String(chainId), '--group', String(groupId), ...(isSm ? ['--sm'] : [])];
await accept('fisco2-replay', { nodes: 1, funded: false, hasOwnIds: true, args }, async chain => {
  chain.start();
  const replica = await Replica.connect(chain, history);
  const report = new Report(replica);
  for (const [i, transactions] of blocks.entries()) {
    await sleep(pauseBefore(i));
    const outcomes = await replica.replayBlock(transactions);
    for (const [index, outcome] of outcomes.entries()) await report.compareReceipt(transactions[index], outcome);
  }
  for (const table of tables) await report.compareTable(table);
  console.log(`the replay ended at block ${await replica.blockNumber()}`);
  report.print();
  assert(report.unexplainedCount === 0, `${report.unexplainedCount} differences match no rule`);
});
