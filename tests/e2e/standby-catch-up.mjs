#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A returning standby is sent what it has missed, however large the ledger is, and has the files that a takeover needs.
// --ledger-mb 2000   --missed-mb 40   The sizes of the transactions that are sent before, and during, each absence.
// --upgrade                           Instead, upgrades a pair of the last release one process at a time, under load.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { kLastRelease, releasedProgram } from '../released/program.mjs';
import { accept, accounts, assert, ethers, hanse, now, option, rpc, until } from './harness/chain.mjs';
import { attempt, expectOutput } from './harness/commands.mjs';
import { metric } from './harness/site/heavy.mjs';
import { Pair } from './harness/site/pair.mjs';
import { Process } from './operations/node.mjs';

const kDataBytes = 100_000, kSentTogether = 20;
const ledgerBytes = option('ledger-mb', 4) * 1e6, missedBytes = option('missed-mb', 0.1) * 1e6;
let nonce = 0;

// Encodes a legacy transaction by hand, and has the node hash it, because ethers is too slow for gigabytes.
async function signLarge(url, txNonce) {
  const kChainId = 20200, toHex = value => Buffer.from(ethers.toBeArray(value)).toString('hex');
  const item = value => ethers.encodeRlp(`0x${toHex(value)}`).slice(2);
  const long = (tag, hex) => `${(tag + toHex(hex.length / 2).length / 2).toString(16)}${toHex(hex.length / 2)}${hex}`;
  const fields = [txNonce, 0, 5_000_000, accounts[9].address, 0].map(item).join('') + long(0xb7, randomBytes(kDataBytes).toString('hex'));
  const encode = (...last) => `0x${long(0xf7, fields + last.map(item).join(''))}`;
  const { yParity, r, s } = accounts[1].signingKey.sign(await rpc(url, 'web3_sha3', encode(kChainId, 0, 0)));
  return encode(2 * kChainId + 35 + yParity, r, s);
}

// Commits transactions with this much incompressible data, and remembers the last one.
async function write(site, bytes) {
  const url = site.chain.web3(0);
  await until('the site serves', 60_000, () => rpc(url, 'eth_blockNumber'));
  for (let left = Math.ceil(bytes / kDataBytes); left > 0; left -= kSentTogether) {
    let hash;
    for (let count = Math.min(left, kSentTogether); count > 0; count--) {
      hash = await rpc(url, 'eth_sendRawTransaction', await signLarge(url, nonce++));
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

const logOf = directory => readFileSync(join(directory, 'log/node.log'), 'utf8');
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
  const returnedAt = now();
  site.chain.start();
  await site.ready();
  const seconds = ((now() - returnedAt) / 1000).toFixed(1);
  await until('the transfer is counted', 60_000, async () => await sentBy(primary) - before >= missedBytes);
  const sent = await sentBy(primary) - before;
  console.log(`${signal}: the standby missed ${missedBytes} bytes of a ledger of ${ledgerBytes}, was sent ${sent}, and was in sync after ${seconds} s`);
  assert(sent < 4 * missedBytes && sent < ledgerBytes / 4, 'the standby was sent too much');
  assert(await copiesBy(primary) === copies, 'the standby was sent a full copy');
}

// Only the primary has the missed transactions, so the standby must wait for it unless it has caught up.
async function primaryDiesDuringCatchUp(site) {
  const [primary, standby] = membersOf(site);
  const catchUps = () => logOf(standby.folder).split('catching up with').length, before = catchUps();
  await new Process(standby.folder).stop('SIGKILL');
  await until('the standby is dropped', 60_000, async () => !await metric(primary, 'hanse_standby_in_step'));
  await write(site, missedBytes);
  const started = site.chain.jsonLater('chain', 'start', standby.folder).catch(() => {}); // It may wait for the primary.
  await until('the catch-up starts', 60_000, () => catchUps() > before);
  await new Process(primary.folder).stop('SIGKILL');
  console.log(`the primary was killed ${logOf(standby.folder).split('catching up with').at(-1).includes('caught up') ? 'after' : 'during'} the catch-up`);
  site.chain.run('chain', 'start', primary.folder);
  await started;
  site.chain.start();
  await site.ready();
  await checkNothingIsLost(site);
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
  await until('the processes find the difference', 60_000, () => /^error: .*cannot take over.*primary's: group group0$/m.test(attempt('site', 'status', node).output));
  writeFileSync(file, saved);
  await until('the site is healthy', 60_000, () => attempt('site', 'status', node).status === 0);
}

async function startPair(chain) {
  const site = await Pair.prepare(chain);
  chain.run(...site.split);
  chain.run(...site.addStandby);
  chain.start();
  await site.lead('node0');
  return site;
}

// Each release leads while the other stands by, and takes over after the other was killed.
async function upgradeInTurn(chain) {
  const older = chain.program, site = await startPair(chain);
  const startWith = async (program, directory) => {
    execFileSync(program, ['chain', 'start', directory], { stdio: 'pipe' });
    await site.ready();
    await write(site, missedBytes);
  };
  await write(site, ledgerBytes);
  chain.program = hanse;
  chain.run('site', 'upgrade', site.node, 'standby0');
  for (const [directory, program] of [[site.node, older], [site.standby, hanse]]) {
    await site.ready();
    await write(site, missedBytes);
    assert(membersOf(site)[0].folder === directory, `${directory} is not the primary`);
    await new Process(directory).stop('SIGKILL');
    await checkNothingIsLost(site);
    await startWith(program, directory);
  }
  chain.run('site', 'upgrade', site.node);
  await site.ready();
  await checkNothingIsLost(site);
  await standbyReturns(site, 'SIGKILL');
  await until('the site is healthy', 60_000, () => attempt('site', 'status', site.node).status === 0);
}

async function catchUp(chain) {
  const site = await startPair(chain);
  await until('the log gives the reason', 60_000, () => logOf(site.node).includes('because the standby\'s database of group0 is new'));
  await primaryDiesDuringCatchUp(site);
  await site.lead('node0');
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
}

const args = ['--console', 'admin'];
if (process.argv.includes('--upgrade')) {
  await accept(`a pair upgrades from ${kLastRelease}`, { nodes: 1, args, program: releasedProgram() }, upgradeInTurn);
} else {
  await accept('standby catch-up', { nodes: 1, args }, catchUp);
}
