#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a disk can do to a node of a real chain of four: it gets full and is freed, a write fails in the middle, files of a
// stopped node change, a table changes while it is read; and, without a chain, the power fails at every operation of five
// long workloads. The full disk is a small one in memory and needs root.   --boundaries 0: without the workloads
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, readdirSync, readSync, rmSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { skip } from './harness/runner.mjs';
const { accept, accounts, assert, hanse, now, option, rpc, transfer, until } = await import('./harness/chain.mjs');

const every = Array.from({ length: 4 }, (_, i) => i);
const data = (chain, i) => join(chain.dir, `node${i}/groups/group0/data`);
const log = (chain, i) => readFileSync(join(chain.dir, `node${i}/log/node.log`), 'utf8');
const number = async (chain, i) => Number(await rpc(chain.web3(i), 'eth_blockNumber'));
const health = async (chain, i) => {
  const reply = await fetch(`${chain.console(i)}/healthz`, { signal: AbortSignal.timeout(5000) });
  return { status: reply.status, text: (await reply.text()).trim() };
};

let nonce = 0;
async function decide(chain, node, count, load = '0x') {
  for (let i = 0; i < count; i++) {
    const signed = load === '0x' ? await transfer(accounts[0], nonce, accounts[9].address)
      : await accounts[0].signTransaction({ type: 2, chainId: 20200, nonce, to: accounts[9].address, data: load, gasLimit: 6_000_000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 });
    const hash = await rpc(chain.web3(node), 'eth_sendRawTransaction', signed);
    await until(`transaction ${nonce} is decided`, 30_000, () => rpc(chain.web3(node), 'eth_getTransactionReceipt', hash));
    nonce++;
  }
}

async function level(chain, nodes, ms = 30_000) {
  await until(`nodes ${nodes} are level`, ms, async () => {
    const heads = await Promise.all(nodes.map(i => rpc(chain.web3(i), 'eth_getBlockByNumber', 'latest', false)));
    return new Set(heads.map(head => `${head.hash} ${head.stateRoot}`)).size === 1;
  });
}

async function stop(chain, i, signal = 'SIGTERM') {
  const { pid } = chain.status()[i];
  process.kill(pid, signal);
  await until(`node ${i} stops`, 15_000, () => !chain.status()[i].running);
}

async function start(chain, i) {
  chain.startNode(i).unref();
  await until(`node ${i} answers`, 30_000, () => number(chain, i));
}

// The node's own disk gets full while blocks with 100 KB of input are decided; then there is room again.
async function fullDisk(chain) {
  const ballast = join(data(chain, 3), '../ballast'), pid = chain.status()[3].pid;
  const file = openSync(ballast, 'w'), piece = Buffer.alloc(64 << 10, 7);
  try { for (;;) writeSync(file, piece); } catch (error) { assert(error.code === 'ENOSPC', error.message); }
  closeSync(file);
  const load = '0x' + '11'.repeat(100_000);
  let sick;
  for (let i = 0; i < 400 && !sick; i++) {
    await decide(chain, 0, 1, load);
    const { status, text } = await health(chain, 3);
    if (status === 503) sick = text;
  }
  assert(sick && /disk space/.test(sick) && !sick.includes('\n'), `the full disk is not named in /healthz: ${sick}`);
  assert(/disk write failed.*disk space/.test(log(chain, 3)), 'the full disk is not named in the log');
  const before = await number(chain, 1);
  await decide(chain, 1, 10);
  assert(await number(chain, 1) >= before + 10, 'the others do not go on');
  assert(await number(chain, 3) <= before, 'the full node went on without a disk');
  rmSync(ballast);
  const freed = now();
  await level(chain, every);
  await until('/healthz, which is updated twice a second, succeeds', 5_000, async () => (await health(chain, 3)).status === 200);
  assert(chain.status()[3].pid === pid, 'it was restarted');
  console.log(`full disk: the others went on; level again ${(now() - freed).toFixed(0)} ms after there was room, same process`);
}

// There is room, but RocksDB cannot make its next file: a write fails in the middle, and the node begins again by itself.
async function failedWrite(chain) {
  const folder = join(data(chain, 3), '..'), pid = chain.status()[3].pid, names = [];
  try { for (;;) writeFileSync(names[names.push(join(folder, `name${names.length}`)) - 1], ''); } catch (error) { assert(error.code === 'ENOSPC', error.message); }
  const load = '0x' + '33'.repeat(100_000);
  let sick;
  for (let i = 0; i < 600 && !sick; i++) {
    await decide(chain, 0, 1, load);
    const { status, text } = await health(chain, 3);
    if (status === 503) sick = text;
  }
  assert(sick && /disk space/.test(sick) && !sick.includes('\n'), `the failed write is not named in /healthz: ${sick}`);
  await decide(chain, 1, 5);
  for (const name of names) rmSync(name, { force: true });
  const freed = now();
  await until('it answers again', 30_000, () => number(chain, 3));
  await level(chain, every);
  await until('it is well again', 20_000, async () => (await health(chain, 3)).status === 200);
  assert(chain.status()[3].pid === pid, 'another process');
  console.log(`failed write: the others went on; level again ${(now() - freed).toFixed(0)} ms after there was room, same process`);
}

function flip(path, at) {
  const file = openSync(path, 'r+'), byte = Buffer.alloc(1);
  readSync(file, byte, 0, 1, at);
  byte[0] ^= 4;
  writeSync(file, byte, 0, 1, at);
  closeSync(file);
}
const largest = (folder, ending) => readdirSync(folder).filter(name => name.endsWith(ending) || name.startsWith(ending))
  .map(name => join(folder, name)).sort((a, b) => statSync(b).size - statSync(a).size)[0];
const aside = (chain, i) => readdirSync(join(data(chain, i), '..')).filter(name => name.startsWith('data.damaged-')).length;

// A file of a stopped node changes: at its start it names it, sets the store aside and fetches everything from the others.
async function changedFile(chain, i, ending, where) {
  await decide(chain, 0, 3);
  await stop(chain, i, ending === '.log' ? 'SIGKILL' : 'SIGTERM');   // an orderly stop leaves nothing in the log
  const file = largest(data(chain, i), ending), before = aside(chain, i);
  flip(file, where(statSync(file).size));
  await start(chain, i);
  await level(chain, every);
  assert(log(chain, i).includes(`${file.split('/').pop()} is damaged`), `${file} is not named in the log`);
  assert(aside(chain, i) === before + 1, 'the damaged store was not set aside');
  console.log(`${ending}: named, set aside, fetched again`);
}

// It opens, and a block in the middle of a table cannot be read: the node repairs the file by itself.
async function changedWhileRunning(chain, i) {
  await decide(chain, 0, 20, '0x' + '22'.repeat(20_000));
  await stop(chain, i);
  const file = largest(data(chain, i), '.sst'), before = aside(chain, i);
  flip(file, Math.floor(statSync(file).size / 2));
  await start(chain, i);
  const { pid } = chain.status()[i], highest = await number(chain, 0);
  for (let block = 1; block <= highest; block++) {
    const right = await rpc(chain.web3(0), 'eth_getBlockByNumber', '0x' + block.toString(16), true);
    const read = await rpc(chain.web3(i), 'eth_getBlockByNumber', '0x' + block.toString(16), true).catch(() => null);
    assert(!read || JSON.stringify(read) === JSON.stringify(right), `block ${block} was answered wrongly`);
  }
  await until('the file is repaired', 20_000, () => log(chain, i).includes(`repaired ${data(chain, i)}`));
  await until('it answers again', 20_000, () => number(chain, i));
  assert(aside(chain, i) === before, 'the database was set aside');
  await level(chain, every);
  assert(log(chain, i).includes(file.split('/').pop()), `${file} is not named in the log`);
  assert(chain.status()[i].pid === pid, 'another process');
  await until('it is well again', 20_000, async () => (await health(chain, i)).status === 200);
  console.log('a table, while it was read: nothing wrong was answered; repaired by the same process');
}

// Who lost its votes is silent, and votes again once nothing that it may have voted for is undecided.
async function votesAgain(chain, i) {
  await decide(chain, 0, 40);
  await level(chain, every);
  assert(log(chain, i).includes('voting resumes from view'), `node ${i} does not vote again`);
  await stop(chain, (i + 1) % 4 || 1);
  const began = now();
  await decide(chain, i, 6);
  console.log(`a node that had lost its votes makes the quorum again: 6 blocks in ${(now() - began).toFixed(0)} ms`);
}

function refusedSecondProcess(chain) {
  const second = spawnSync(hanse, ['node', 'run', '--dir', join(chain.dir, 'node0')], { encoding: 'utf8', timeout: 20_000 });
  assert(second.status === 1 && /process \d+ is already running in .*node0;/.test(second.stderr), `second process: ${second.stderr}`);
  console.log('a second process on the folder is refused by name');
}

// All cores share the tests of one program.
async function everyBoundary(test, filter) {
  const shards = availableParallelism(), env = { ...process.env, HANSE_EVERY_CRASH: '1', GTEST_TOTAL_SHARDS: String(shards) };
  const outputs = await Promise.all(Array.from({ length: shards }, async (_, shard) => {
    const run = await promisify(execFile)(join(dirname(hanse), test), [`--gtest_filter=${filter}`],
      { env: { ...env, GTEST_SHARD_INDEX: String(shard) }, maxBuffer: 1 << 26 }).catch(error => { throw new Error(error.stdout || error.message); });
    for (const line of run.stdout.split('\n')) if (/boundaries/.test(line)) console.log(line);
    return run.stdout;
  }));
  for (const pattern of filter.split(':'))
    assert(outputs.join('').match(` OK \\] ${pattern.replaceAll('*', '\\S*')} `), `${test} ran no test that matches ${pattern}`);
}

if (option('boundaries', 1)) {
  // One workload for each cipher; `encryption.mjs --losses all` runs the others.
  await everyBoundary('storage_ledger_test', 'TrieCheckpoint.*Crash*:*Crash.Loses*:*NorWithAes/LogsThat*:*NorWithSm4/ConsensusLogOnly');
  await everyBoundary('storage_kv_test', '*ARefusedOperation.EndsNoProcess*');
}

await accept('disk', {}, async chain => {
  const folder = join(data(chain, 3), '..'), root = process.getuid() === 0;
  const kept = readdirSync(folder).map(name => [name, readFileSync(join(folder, name))]);
  if (root) {
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=600m,nr_inodes=200', 'tmpfs', folder]);
    for (const [name, text] of kept) writeFileSync(join(folder, name), text, { mode: name.endsWith('.key') ? 0o600 : 0o644 });
  } else skip('a full disk', 'mounting a small disk needs root');
  // The stages write just enough to fill the write buffers of this budget.
  for (let i = 0; i < chain.count; i++) chain.configure(i, 'limits', 'memory_budget_mb', 384);
  try {
    chain.start();
    await decide(chain, 0, 3);
    refusedSecondProcess(chain);
    if (root) await fullDisk(chain);
    if (root) await failedWrite(chain);
    await changedFile(chain, 2, '.log', size => Math.floor(size / 3));
    await changedFile(chain, 2, 'MANIFEST', size => Math.floor(size / 2));
    await changedFile(chain, 2, 'CURRENT', () => 3);
    await changedWhileRunning(chain, 2);
    await votesAgain(chain, 2);
  } finally {
    if (root) {
      try { chain.run('chain', 'stop', chain.dir); } finally { execFileSync('umount', ['-l', folder]); }
    }
  }
});
