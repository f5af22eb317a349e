#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What an operator is told when something breaks. One thing after the other breaks in a chain of four, and each time the pages of
// the metrics port, the metrics, `hanse doctor`, `hanse chain status` and the log say the same, and what the commands do mends it.
//   --kills 8     how often all nodes are killed and started again
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import { join } from 'node:path';
import { allLogs, callWith, kAccessDenied, writePolicy } from './harness/access.mjs';
import { finishConfidentialPayments, startConfidentialPayments } from './operations/confidential-payments.mjs';
import { deployLibraryContract, useLibraryContract } from './operations/library-contract.mjs';
import { reconcilePayments } from './operations/reconciliation.mjs';
import { calldata, counters } from './wasm/counters.mjs';
const { accept, accounts, assert, ethers, freePorts, get, hanse, option, rpc, transfer, until } = await import('./harness/chain.mjs');

const folder = (chain, i) => join(chain.dir, `node${i}`), group = (chain, i) => join(folder(chain, i), 'groups/group0');
const log = (chain, i) => readFileSync(join(folder(chain, i), 'log/node.log'), 'utf8');
const page = (chain, i, name) => get(`${chain.console(i)}/${name}`);

// A command that may fail: its exit code, and all that it says.
const run = (...args) => {
  const { status, stdout, stderr } = spawnSync(hanse, args, { encoding: 'utf8', timeout: 120_000 });
  return { status, text: stdout + stderr };
};
const ready = (chain, ...nodes) => until(`nodes ${nodes} are ready`, 30_000, async () =>
  (await Promise.all(nodes.map(i => page(chain, i, 'readyz')))).every(({ status }) => status === 200));

let nonce = 0;
const wasmCounters = [], acceptedByNode0 = [];
const payee = { address: ethers.getAddress(`0x${'7a'.repeat(20)}`), hashes: [] };

// The first two transactions deploy a Stylus and a Liquid counter. After that, calls to them alternate with transfers.
async function nextTransaction() {
  const sign = fields => accounts[0].signTransaction({ type: 2, chainId: 20200, nonce, gasLimit: 1_000_000, ...fields });
  if (nonce < counters.length) {
    wasmCounters.push({ to: ethers.getCreateAddress({ from: accounts[0].address, nonce }), total: 0 });
    return sign({ data: counters[nonce].deployment(0) });
  }
  const counter = wasmCounters[nonce % 3];
  if (!counter) {
    const raw = await transfer(accounts[0], nonce, payee.address);
    payee.hashes.push(ethers.keccak256(raw));
    return raw;
  }
  counter.total++;
  return sign({ to: counter.to, data: calldata('add', 1) });
}
async function checkWasmCounters(chain) {
  await chain.agree(60_000);
  for (const { to, total } of wasmCounters) {
    const totals = await chain.all(async i => Number(await rpc(chain.web3(i), 'eth_call', { to, data: calldata('get') }, 'latest')));
    assert(total > 0 && totals.every(one => one === total), `${to} was called ${total} times, but the nodes count ${totals}`);
  }
}
async function decide(chain, node, count = 1) {
  for (const last = nonce + count; nonce < last; nonce++) {
    const hash = await rpc(chain.web3(node), 'eth_sendRawTransaction', await nextTransaction());
    if (node === 0) acceptedByNode0.push(hash);
    await until(`transaction ${nonce} is decided`, 30_000, () => rpc(chain.web3(node), 'eth_getTransactionReceipt', hash));
  }
}
async function stop(chain, ...nodes) {
  for (const i of nodes) process.kill(chain.status()[i].pid);
  await until(`nodes ${nodes} stop`, 20_000, () => nodes.every(i => !chain.status()[i].running));
}

// Everything that speaks of node i says it.
async function allSay(chain, i, problem, text) {
  await until(`node ${i} finds ${problem}`, 20_000, async () => (await page(chain, i, 'problems')).text.includes(`"${problem}"`));
  await until(`a metric says ${problem}`, 20_000, async () =>
    (await page(chain, i, 'metrics')).text.includes(`hanse_problem{group="group0",problem="${problem}"} 1`));
  const doctor = run('doctor', folder(chain, i));
  assert(doctor.status === 1 && text.test(doctor.text), `hanse doctor: ${doctor.text}`);
  const status = run('chain', 'status', chain.dir);
  assert(text.test(status.text), `hanse chain status: ${status.text}`);
  assert(text.test((await page(chain, i, 'healthz')).text), '/healthz does not say it');
  await until(`the log says ${problem}`, 20_000, () => text.test(log(chain, i)));
  console.log(`${problem}: ${doctor.text.match(new RegExp(`[^\n]*${text.source}[^\n]*`))[0].trim()}`);
}

// Another chain is given the same ports, all or one: what answers there is none of its nodes.
function portsAreTaken(chain) {
  const other = join(chain.dir, '../other');
  for (const shared of [Object.keys(chain.ports), ['web3']]) {
    const port = name => String(chain.ports[name] + (shared.includes(name) ? 0 : 4));
    run('chain', 'new', other, ...Object.keys(chain.ports).flatMap(name => [`--${name}-port`, port(name)]));
    const started = run('chain', 'start', other);
    run('chain', 'stop', other);
    const refused = started.text.match(/^node\d +exited during startup/gm)?.length;
    assert(started.status === 1 && refused === 4, `nodes whose ports are taken: ${started.text}`);
    rmSync(other, { recursive: true });
  }
  console.log('chain start: nodes whose ports are taken are named');
}

async function noQuorum(chain) {
  await stop(chain, 2, 3);
  await allSay(chain, 0, 'no_quorum', /2 of 4 sealers are voting; not connected: node2 .*node3 |2 of 4 sealers are voting; not connected: node3 .*node2 /);
  const { status } = await page(chain, 0, 'readyz');
  assert(status === 503, `/readyz: ${status} without a quorum`);
  assert((await page(chain, 0, 'healthz')).status === 200, '/healthz asks for a restart that mends nothing');
}

// Nodes 2 and 3 do not run, and a file of node 3 is gone.
async function startsWhatCanStart(chain) {
  const key = join(group(chain, 3), 'node.key');
  renameSync(key, `${key}.away`);
  const started = run('chain', 'start', chain.dir);
  assert(started.status === 1 && /node3 +exited during startup[^]*node\.key/.test(started.text), `chain start: ${started.text}`);
  await ready(chain, 0, 1, 2);
  await decide(chain, 2);
  renameSync(`${key}.away`, key);
  const config = join(folder(chain, 1), 'config.ini'), text = readFileSync(config, 'utf8');
  writeFileSync(config, `${text}\n[rpc]\nwebb3_port = 1\n`);
  assert(run('chain', 'start', chain.dir).status === 1 && chain.status()[3].running, 'a bad file of node1 keeps node3 from starting');
  writeFileSync(config, text);
  await ready(chain, 0, 1, 2, 3);
  console.log('chain start: starts what can start, and names the rest');
}

// The folder of node 1 is moved, as to another machine, and works there by itself; the commands see the others as before.
async function moved(chain) {
  await stop(chain, 1);
  const elsewhere = join(chain.dir, '../moved'), names = text => text.match(/^\S+(?= +\d+ +sealer)/gm)?.join(' ');
  renameSync(folder(chain, 1), elsewhere);
  assert(names(run('chain', 'status', chain.dir).text) === 'node0 node2 node3', 'a node that was moved hides others');
  chain.run('chain', 'start', elsewhere);
  await ready(chain, 0, 1, 2, 3);
  assert(names(run('chain', 'status', elsewhere).text) === 'moved', 'a node has no status by itself');
  chain.run('chain', 'stop', elsewhere);
  const doctor = run('doctor', elsewhere);
  assert(/moved +not running/.test(doctor.text), `hanse doctor does not say that it stands still: ${doctor.text}`);
  renameSync(elsewhere, folder(chain, 1));
  chain.run('chain', 'start', chain.dir);
  await ready(chain, 0, 1, 2, 3);
  console.log('a node that was moved: it and the others are found');
}

// Sends token transfers from distinct senders. The benchmark checks their receipts, and balances on every node.
async function distinctSenders(chain) {
  await chain.agree(60_000);
  const urls = (await chain.all(i => chain.web3(i))).join(',');
  const { committed } = await chain.jsonLater('bench', 'run', '--rpc', urls, '--accounts', '1000', '--txs', '300');
  assert(committed === 300, `hanse bench run committed ${committed} of 300 transactions`);
  await resumeNonce(chain);
}

// Commands have also sent from the first account.
async function resumeNonce(chain) {
  await chain.agree();
  nonce = Number(await rpc(chain.web3(0), 'eth_getTransactionCount', accounts[0].address, 'latest'));
}

async function checkMemoryBudgets(chain) {
  await until('node 1 logs its budget', 20_000, () => log(chain, 1).includes('memory budget: 171 MiB'));
  await until('node 2 warns about its budget', 20_000, () => log(chain, 2).includes('the memory budget exceeds'));
  assert(!log(chain, 1).includes('the memory budget exceeds'), 'node 1 warns about the minimum budget');
}

async function killed(chain) {
  for (let round = 0; round < option('kills', 8); round++) {
    for (const pid of chain.pids()) process.kill(pid, 'SIGKILL');
    const started = run('chain', 'start', chain.dir);                 // while they are still dying
    assert(started.status === 0 && !started.text.includes('already running'), `after kill -9: ${started.text}`);
    assert(chain.status().every(node => node.block_hash), 'a node is down');
  }
  await ready(chain, 0, 1, 2, 3);
  console.log(`kill -9 of all nodes: ${option('kills', 8)} times up again at once`);
}

// Only what a vault keeps is left: keys, genesis, configuration.
async function everythingLost(chain) {
  await decide(chain, 0, 3);
  await stop(chain, 2, 3);   // Without node 2, the group cannot make the blocks that node 3 waits for.
  for (const name of readdirSync(group(chain, 3))) if (name.startsWith('data')) rmSync(join(group(chain, 3), name), { recursive: true });
  chain.run('chain', 'start', folder(chain, 3));
  await allSay(chain, 3, 'votes_lost', /this node is non-voting/);
  chain.run('chain', 'start', chain.dir);
  await until('node 3 votes again, without any transaction', 30_000, async () => !(await page(chain, 3, 'problems')).text.includes('votes_lost'));
  await ready(chain, 3);
}

async function backup(chain) {
  const to = join(chain.dir, 'backup');
  await Promise.all([decide(chain, 1, 10), chain.jsonLater('backup', folder(chain, 0), to)]);
  const other = run('restore', to, folder(chain, 1));
  assert(other.status === 1 && /process \d+ is already running/.test(other.text), `restored under a running node: ${other.text}`);
  await stop(chain, 0, 1);
  const wrong = run('restore', to, folder(chain, 1));
  assert(wrong.status === 1 && /a backup of another node/.test(wrong.text), `restored to another node: ${wrong.text}`);
  const data = join(group(chain, 0), 'data'), before = readdirSync(data).length;
  assert(before > 0 && run('restore', to, folder(chain, 0)).status === 1, 'restored over a store');
  rmSync(data, { recursive: true });
  const [{ block_number: number, silent }] = chain.json('restore', to, folder(chain, 0)).groups;
  assert(number > 0 && silent, `restored up to block ${number}, silent: ${silent}`);
  chain.run('chain', 'start', chain.dir);
  await ready(chain, 0, 1, 2, 3);
  await decide(chain, 0, 24);
  await until('node 0 votes again', 30_000, async () => !(await page(chain, 0, 'problems')).text.includes('votes_lost'));
  console.log(`backup of a running node, restored up to block ${number}: it has the rest from the others, and votes`);
}

// Half of the sealers lose their disks, twice. Once everybody does his part with files that are passed on, once one command does all.
async function twoDisksLost(chain) {
  const lose = (...nodes) => {
    chain.stop();
    for (const i of nodes) {
      rmSync(join(group(chain, i), 'data'), { recursive: true });
      renameSync(join(group(chain, i), 'data.initialised'), join(group(chain, i), 'data.lost'));
    }
  };
  await decide(chain, 0, 3);
  const [{ block_number: last, block_hash: hash }] = chain.status();
  lose(2, 3);
  chain.run('chain', 'start', chain.dir);
  await allSay(chain, 0, 'no_quorum', /2 of 4 sealers are voting; non-voting: node2 .*node3 |2 of 4 sealers are voting; non-voting: node3 .*node2 /);
  chain.stop();

  const one = join(chain.dir, '../one');                // as an organisation has it
  mkdirSync(one);
  symlinkSync(folder(chain, 2), join(one, 'node0'));
  const alone = run('recover', 'chain', one);
  assert(alone.status === 1 && /hanse recover lost/.test(alone.text), `one organisation's part of the chain: ${alone.text}`);
  const names = [2, 3].map(i => chain.json('recover', 'lost', folder(chain, i)).lost).flatMap(name => ['--lost', name]);
  const files = [0, 1].map(i => {
    const to = join(chain.dir, `node${i}.statement`);
    chain.run('recover', 'collect', folder(chain, i), ...names, '--to', to);
    return to;
  });
  const refused = run('recover', 'apply', folder(chain, 2), files[0]);
  assert(refused.status === 1 && /the statement from \w+ is missing/.test(refused.text), `one statement of two: ${refused.text}`);
  const digests = [2, 3].map(i => chain.json('recover', 'apply', folder(chain, i), ...files).digest);
  assert(digests[0] === digests[1], `they took different statements: ${digests}`);
  chain.run('chain', 'start', chain.dir);
  await ready(chain, 0, 1, 2, 3);
  await decide(chain, 2, 3);
  const before = await rpc(chain.native(3), 'getBlockByNumber', 'group0', '', last, true, true);
  assert(before.hash === hash, `block ${last} was ${hash}, and is ${before.hash}`);
  console.log(`two of four disks lost at block ${last}: the group goes on by what the others know`);

  lose(0, 2);
  run('recover', 'lost', folder(chain, 2));
  const old = run('recover', 'apply', folder(chain, 2), ...files);
  assert(old.status === 1 && /a different recovery/.test(old.text), `statements of the last time: ${old.text}`);
  chain.run('recover', 'chain', chain.dir);
  chain.run('chain', 'start', chain.dir);
  await ready(chain, 0, 1, 2, 3);
  await decide(chain, 0, 3);
  await chain.agree();
  console.log('two others lost theirs: one command for all nodes of a folder');
}

// A copy of node 3's whole folder runs on other ports.
async function twoProcesses(chain) {
  await stop(chain, 3);
  const copy = join(chain.dir, '../copy'), own = await freePorts(29000, 4);
  cpSync(folder(chain, 3), copy, { recursive: true });
  for (const name of readdirSync(join(copy, 'log'))) rmSync(join(copy, 'log', name));
  chain.run('chain', 'start', chain.dir);
  await ready(chain, 3);
  const config = join(copy, 'config.ini');
  let port = own;
  writeFileSync(config, readFileSync(config, 'utf8').replace(/^(\w+_port) = \d+$/gm, (_, key) => `${key} = ${port++}`));
  const { spawn } = await import('node:child_process');
  const twin = spawn(hanse, ['node', 'run', '--dir', copy], { stdio: 'ignore' });
  try {
    await allSay(chain, 3, 'duplicate_key', /another process is using this node's key/);
    await allSay(chain, 0, 'duplicate_key', /two processes are using the key of node3/);
    await decide(chain, 0, 3);
  } finally { twin.kill('SIGKILL'); }
  await until('nobody speaks of it any more', 60_000, async () => !(await page(chain, 0, 'problems')).text.includes('duplicate_key'));
}

// Node 0 enforces a policy through all the faults below. Its audit log must survive them with every transaction.
function checkAuditLog(chain) {
  chain.run('audit', 'verify', folder(chain, 0));
  assert(acceptedByNode0.length > 0, 'no transaction was sent to node 0');
  const logs = allLogs(folder(chain, 0)), missing = acceptedByNode0.filter(hash => !logs.includes(`"transaction":"${hash}"`));
  assert(missing.length === 0, `the audit log lacks ${missing}`);
}

await accept('operations', { room: 4 }, async chain => {
  writePolicy(chain, 0, '[access]\nanonymous = admin\n[role admin]\nclasses = *\ndenied_methods = txpool_inspect\n');
  chain.configure(1, 'limits', 'memory_budget_mb', 171);
  chain.configure(2, 'limits', 'memory_budget_mb', Math.ceil(totalmem() / 2 ** 20) + 1);
  chain.start();
  await ready(chain, 0, 1, 2, 3);
  await checkMemoryBudgets(chain);
  assert((await page(chain, 0, 'healthz')).text === 'ok\n' && (await page(chain, 0, 'readyz')).text === 'ready\n', 'a new chain is not well');
  await decide(chain, 0, 2);
  deployLibraryContract(chain);
  const payments = startConfidentialPayments(chain);
  await resumeNonce(chain);
  portsAreTaken(chain);
  await noQuorum(chain);
  await startsWhatCanStart(chain);
  await moved(chain);
  await distinctSenders(chain);
  await killed(chain);
  await everythingLost(chain);
  await backup(chain);
  await twoDisksLost(chain);
  await distinctSenders(chain);
  await checkWasmCounters(chain);
  await finishConfidentialPayments(chain, payments);
  useLibraryContract(chain);
  reconcilePayments(chain, payee);
  await twoProcesses(chain);
  assert((await callWith(chain.web3(0), {}, 'txpool_inspect')).json.error?.code === kAccessDenied, 'node 0 has lost its policy');
  checkAuditLog(chain);
});
