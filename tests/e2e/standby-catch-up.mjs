#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A returning standby is sent what it has missed, however large the ledger is, and has the files that a takeover needs.
// --ledger-mb 2000   --missed-mb 40   The sizes of the transactions that are sent before, and during, each absence.
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accept, accounts, assert, option, rpc, until } from './harness/chain.mjs';
import { attempt, expectOutput } from './harness/commands.mjs';
import { metric } from './harness/site/heavy.mjs';
import { Pair } from './harness/site/pair.mjs';
import { Process } from './operations/node.mjs';

const kDataBytes = 50_000, kSentTogether = 20;
const ledgerBytes = option('ledger-mb', 4) * 1e6, missedBytes = option('missed-mb', 0.1) * 1e6;
let nonce = 0;

// Commits transactions with this much incompressible data, and remembers the last one.
async function write(site, bytes) {
  const url = site.chain.web3(0);
  await until('the site serves', 60_000, () => rpc(url, 'eth_blockNumber'));
  for (let left = Math.ceil(bytes / kDataBytes); left > 0; left -= kSentTogether) {
    let hash;
    for (let count = Math.min(left, kSentTogether); count > 0; count--) {
      const data = `0x${randomBytes(kDataBytes).toString('hex')}`;
      const fields = { chainId: 20200, type: 0, gasPrice: 0, gasLimit: 2_500_000, to: accounts[9].address, data, nonce: nonce++ };
      hash = await rpc(url, 'eth_sendRawTransaction', await accounts[1].signTransaction(fields));
    }
    await until('a receipt', 60_000, () => rpc(url, 'eth_getTransactionReceipt', hash));
  }
}

async function checkNothingIsLost(site) {
  await site.commit();
  const count = Number(await rpc(site.chain.web3(0), 'eth_getTransactionCount', accounts[1].address, 'latest'));
  assert(count === nonce, `${nonce - count} acknowledged transactions are lost`);
}

function membersOf(site) {
  const both = site.processes().filter(one => 'primary' in one);
  return [both.find(one => one.primary), both.find(one => !one.primary)];
}

const sentBy = primary => metric(primary, 'hanse_standby_sent_bytes_total');
const copiesBy = primary => metric(primary, 'hanse_standby_full_copies_total');

async function standbyReturns(site, signal) {
  const [primary, standby] = membersOf(site), absent = new Process(standby.folder), { pid } = absent;
  const copies = await copiesBy(primary);
  if (signal === 'SIGSTOP') process.kill(pid, signal);
  else await absent.stop(signal);
  let before;
  try {
    await until('the standby is dropped', 60_000, async () => !await metric(primary, 'hanse_standby_in_step'));
    before = await sentBy(primary);
    await write(site, missedBytes);
  } finally {
    if (signal === 'SIGSTOP') process.kill(pid, 'SIGCONT');
  }
  site.chain.start();
  await site.ready();
  await until('the transfer is counted', 60_000, async () => await sentBy(primary) - before >= missedBytes);
  const sent = await sentBy(primary) - before;
  console.log(`${signal}: the standby missed ${missedBytes} bytes of a ledger of ${ledgerBytes}, and was sent ${sent}`);
  assert(sent < 4 * missedBytes && sent < ledgerBytes / 4, 'the standby was sent too much');
  assert(await copiesBy(primary) === copies, 'the standby was sent a full copy');
}

async function checkCaughtUp(site, what) {
  site.chain.start();
  await site.ready();
  assert(await copiesBy(membersOf(site)[0]) === 0, `${what} needed a full copy`);
  await checkNothingIsLost(site);
}

async function differentFileIsReported({ node, standby }) {
  const file = join(standby, 'groups/group0/genesis'), saved = readFileSync(file, 'utf8');
  writeFileSync(file, `${saved}\n# edited\n`);
  await until('the processes find the difference', 60_000, () => /cannot take over.*differ: group group0$/m.test(attempt('site', 'status', node).output));
  writeFileSync(file, saved);
  await until('the site is healthy', 60_000, () => attempt('site', 'status', node).status === 0);
}

await accept('standby catch-up', { nodes: 1, args: ['--console', 'admin'] }, async chain => {
  const site = await Pair.prepare(chain);
  chain.run(...site.split);
  chain.run(...site.addStandby);
  chain.start();
  await site.lead('node0');
  assert(/because the standby's database of group0 is new/.test(readFileSync(join(site.node, 'log/node.log'), 'utf8')), 'the log gives no reason');
  chain.run('console', site.node, 'save-user', 'name=alice', 'role=viewer', 'password=a long enough password');
  await write(site, ledgerBytes);
  for (const signal of ['SIGKILL', 'SIGSTOP']) await standbyReturns(site, signal);
  await differentFileIsReported(site);

  await site.lead('standby0');
  await checkCaughtUp(site, 'a switch');
  expectOutput(0, /alice/, 'console', site.node, 'users');

  await new Process(site.node).stop();
  await write(site, kDataBytes);
  await new Process(site.standby).stop();
  await checkCaughtUp(site, 'a restart of both processes');

  // The standby has only ever caught up since it was the primary.
  await new Process(site.standby).stop('SIGKILL');
  await checkNothingIsLost(site);
});
