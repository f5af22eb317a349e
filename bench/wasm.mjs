#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the node CPU time of Rust and Solidity contracts on one chain: token transfers, and the algorithms in
// bench/wasm. Each round measures both languages, in alternating order, and gives one ratio.
//   --rounds 7   --txs 10000   --nodes 4   --only TEXT
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Chain, accounts, ethers, option, root, rpc } from '../tests/e2e/harness/chain.mjs';
import { buildContract, requireRustForWasm } from '../tests/e2e/harness/rust.mjs';
import { isSelected, median, summary, table, total } from './figures.mjs';

const kSupply = String(10n ** 18n);
const kCallsPerRound = 5;
// In the order of the contracts' `algorithm` parameter.
const kAlgorithms = [
  { title: 'Hashing: MurmurHash3 of 200 KB', count: 50_000 },
  { title: 'Big numbers: factorial of 1,000', count: 1000 },
  { title: 'Big numbers: 50,000 256-bit multiplications', count: 50_000 },
  { title: 'Sorting: quicksort of 3,000 numbers', count: 3000 },
];
const solc = createRequire(join(root, 'demo/package.json'))('solc');

/** Returns the path of a file with the compiler's output. */
function compileSolidity(chain, source) {
  const sources = { [source]: { content: readFileSync(join(root, source), 'utf8') } };
  const outputSelection = { '*': { '*': ['abi', 'evm.bytecode.object'] } };
  const settings = { viaIR: true, optimizer: { enabled: true, runs: 1_000_000 }, outputSelection };
  const file = join(chain.dir, 'compiled.json');
  writeFileSync(file, solc.compile(JSON.stringify({ language: 'Solidity', sources, settings })));
  return file;
}

const transact = (chain, ...args) => chain.json('contract', ...args, '--from', 'test0', '--rpc', chain.web3(0));
const deploy = (chain, ...args) => transact(chain, 'deploy', ...args).contract;
const gasOf = (chain, ...args) => Number(transact(chain, 'send', ...args).receipt.gasUsed);

function cpuMicroseconds(pid) {
  const nanosecondsOf = thread => parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'));
  return total(readdirSync(`/proc/${pid}/task`), nanosecondsOf) / 1000;
}

/** Measures the Solidity and the Rust contract after a warm-up round. Returns both medians and the ratio. */
async function compare(contracts, measure) {
  const pairs = [];
  for (let round = 0; round <= option('rounds', 7); round++) {
    const pair = [];
    for (const i of round % 2 ? [1, 0] : [0, 1]) pair[i] = await measure(contracts[i]);
    if (round > 0) pairs.push(pair);
  }
  const medians = [0, 1].map(i => Math.round(median(pairs.map(pair => pair[i]))));
  return [...medians, summary(pairs.map(([solidity, rust]) => rust / solidity), 2)];
}

async function compareTransfers(chain, module) {
  const tokens = [
    deploy(chain, compileSolidity(chain, 'examples/contracts/BenchToken.sol'), `[${accounts[0].address}]`, kSupply),
    deploy(chain, module, kSupply, '--constructor', '(uint256)'),
  ];
  const urls = await chain.all(i => chain.web3(i));
  const load = ['--rpc', urls.join(), '--pids', chain.allPids().join(), '--txs', option('txs', '10000'), '--batch', '10'];
  const cpu = await compare(tokens, token => chain.json('bench', 'erc20', '--token', token, ...load).cpu_us_per_tx);
  return [...cpu, ...tokens.map(token => gasOf(chain, token, 'transfer(address,uint256)', accounts[1].address, '1'))];
}

async function compareAlgorithm(chain, contracts, args) {
  const signature = 'run(uint8,uint32)';
  const data = new ethers.Interface([`function ${signature}`]).encodeFunctionData('run', args);
  const [pid] = chain.pids();
  const results = new Set();
  const cpu = await compare(contracts, async to => {
    const before = cpuMicroseconds(pid);
    for (let i = 0; i < kCallsPerRound; i++) results.add(await rpc(chain.web3(0), 'eth_call', { to, data }, 'latest'));
    return (cpuMicroseconds(pid) - before) / kCallsPerRound;
  });
  assert.equal(results.size, 1, `Rust and Solidity disagree: ${[...results]}`);
  return [...cpu, ...contracts.map(to => gasOf(chain, to, signature, ...args.map(String)))];
}

await requireRustForWasm('bench wasm');
const tokenModules = {
  'Token transfer, with stylus-sdk': buildContract(join(root, 'examples/rust-token'), 'token'),
  'Token transfer, without the SDK': buildContract(join(root, 'examples/rust-token/lean'), 'lean_token'),
};
const compute = buildContract(join(root, 'bench/wasm'), 'compute');
const chain = await Chain.make({ nodes: option('nodes', 4) });
try {
  chain.start();
  const rows = [];
  const contracts = [deploy(chain, compileSolidity(chain, 'bench/wasm/Compute.sol')), deploy(chain, compute)];
  for (const [index, { title, count }] of kAlgorithms.entries())
    if (isSelected(title)) rows.push([title, ...await compareAlgorithm(chain, contracts, [index, count])]);
  for (const [title, module] of Object.entries(tokenModules))
    if (isSelected(title)) rows.push([title, ...await compareTransfers(chain, module)]);
  const titles = ['Workload', 'Solidity CPU (µs)', 'Rust CPU (µs)', 'Rust / Solidity', 'Solidity gas', 'Rust gas'];
  console.log(table(titles, rows.map(row => row.map(cell => cell.toLocaleString('en')))));
} finally {
  chain.end();
}
