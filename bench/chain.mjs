#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hanse with distinct senders and a million accounts. The steady-state runs come first (sustained.mjs, which lists further
// options). Short rounds with the default configuration follow, alternating with CometBFT (four validators, unsigned
// key-value pairs) and anvil, and then the best case, with 16 senders and a small state.
// Prints medians with the range of the rounds. Everything listens on loopback only.
//   --rounds 5 --txs 20000 --seconds 8      a comparison is skipped without its tools (go, ../shared/yardsticks)
//   --accounts 1000000 --batch 10           the state is prepared once and cached (state-cache.mjs)
//   --only 'TEXT|TEXT'                      only the workloads whose names contain one of these
//   --form pro                              instead: that form beside Air (forms.mjs)
import { execFileSync } from 'node:child_process';
import { cpus, loadavg } from 'node:os';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse as program, option, root } from '../tests/e2e/harness/chain.mjs';
import { kCometBftSkipped, measureCometBft, yardsticks } from './cometbft.mjs';
import { columns, isSelected, measureChain, networkBytes, outputDirectory, summary, table } from './figures.mjs';
import { conditions, withSession } from './session.mjs';
import { runSustained } from './sustained.mjs';

if (option('form', 'air') !== 'air') {
  await import('./forms.mjs');
  process.exit();
}

const rounds = option('rounds', 5), txs = option('txs', 20_000), seconds = option('seconds', 8);

const results = new Map();   // what → figures of each round
function note(what, figures) {
  if (!results.has(what)) results.set(what, []);
  results.get(what).push(figures);
  console.error(`${what}: ${JSON.stringify(figures, Object.keys(columns))}`);
}

// Measures a workload after one warm-up run. `compare` runs after each round.
async function realistic(what, { nodes = 4, workload, count = txs, rate = 0, args = [] }, compare = () => {}) {
  if (!isSelected(what)) return;
  await withSession({ nodes, senders: (rounds + 1) * count }, async session => {
    await session.run(workload, count, rate, ...args);
    for (let round = 0; round < rounds; ++round) {
      note(what, await session.run(workload, count, rate, ...args));
      compare();
    }
    Object.assign(results.get(what).at(-1), await session.finish());
  });
}

async function bestCase(what, workload) {
  for (let round = 0; round < rounds && isSelected(what); ++round) note(what, await measureChain(4, workload, '--txs', String(txs)));
}

const skipped = new Set();

function signatures() {
  const { operations } = JSON.parse(execFileSync(program, ['bench', 'crypto', '--seconds', '0.1', '-o', 'json'], { encoding: 'utf8' }));
  const us = operations.find(one => one.operation === 'secp256k1 recover').one_by_one_ns / 1000;
  note('signature recovery only, four nodes', { cpu: 4 * us, rate: cpus().length * 1e6 / (4 * us) });
}

function cometbft(what, rate, connections, batch) {
  const figures = measureCometBft({ seconds, rate, connections, batch });
  if (figures) note(what, figures);
  else skipped.add(kCometBftSkipped);
}

function anvil() {
  // The program itself, not npm's script that starts it: its CPU time is what is measured.
  const bin = ['amd64', 'arm64'].map(cpu => join(root, `bench/node_modules/@foundry-rs/anvil-linux-${cpu}/bin/anvil`)).find(existsSync);
  if (!existsSync(yardsticks) || !bin) {
    skipped.add('anvil skipped: requires ../shared/yardsticks and ./dev setup bench chain');
    return;
  }
  const before = networkBytes();
  const report = JSON.parse(execFileSync('node', [join(yardsticks, 'anvil/anvil.mjs'), bin, '8000'], { cwd: join(root, 'bench'), encoding: 'utf8' }));
  note('anvil, one node, in memory', { cpu: report.cpu_us_per_tx, rate: report.tx_per_s, network: (networkBytes() - before) / report.mined });
}

await runSustained();
await realistic('Hanse ×4, ERC-20', { workload: 'erc20' }, () => {
  cometbft('CometBFT ×4, unsigned', 0, 2, 10);
  signatures();
});
await realistic('Hanse ×4, transfers', { workload: 'transfer' });
await realistic('Hanse ×4, ERC-20, 8 busy senders', { workload: 'erc20', args: ['--senders', 8] });
await realistic('Hanse ×4, Zipf token', { workload: 'zipf' });
await realistic('Hanse ×4, swaps', { workload: 'swap' });
await realistic('Hanse ×4, 100 tx/s', { workload: 'transfer', count: 100 * seconds, rate: 100 }, () => cometbft('CometBFT ×4, 100 tx/s', 100, 1, 1));
await realistic('Hanse ×1, transfers', { nodes: 1, workload: 'transfer' }, anvil);
await bestCase('Hanse ×4, best case, transfers', 'transfer');
await bestCase('Hanse ×4, best case, ERC-20', 'erc20');
await bestCase('Hanse ×4, best case, built-in contract', 'precompiled');
if (results.size === 0) process.exit();

const ratio = (a, b, key) => results.has(a) && results.has(b)
  ? summary(results.get(a).map((figures, i) => figures[key] / results.get(b)[i]?.[key]), 2) : '';
const rows = [...results].map(([what, all]) => [what, ...Object.entries(columns).map(([key, [, digits]]) => summary(all.map(one => one[key]), digits))]);
const ratios = [
  ['tx/s of ERC-20 ÷ signature recovery only', 'Hanse ×4, ERC-20', 'signature recovery only, four nodes', 'rate'],
  ['CPU of ERC-20 ÷ signature recovery only', 'Hanse ×4, ERC-20', 'signature recovery only, four nodes', 'cpu'],
  ['tx/s of ERC-20 ÷ CometBFT', 'Hanse ×4, ERC-20', 'CometBFT ×4, unsigned', 'rate'],
  ['tx/s of transfers ÷ CometBFT', 'Hanse ×4, transfers', 'CometBFT ×4, unsigned', 'rate'],
  ['p50 at 100 tx/s ÷ CometBFT', 'Hanse ×4, 100 tx/s', 'CometBFT ×4, 100 tx/s', 'p50'],
  ['tx/s of one node ÷ anvil', 'Hanse ×1, transfers', 'anvil, one node, in memory', 'rate'],
  ['CPU of anvil ÷ one node', 'anvil, one node, in memory', 'Hanse ×1, transfers', 'cpu'],
].map(([title, a, b, key]) => [title, ratio(a, b, key)]).filter(([, text]) => text !== '');
const report = `${table(['', ...Object.values(columns).map(([title]) => title)], rows)}\n\n${table(['per-round ratio', 'median (min–max)'], ratios)}`;
writeFileSync(join(outputDirectory(), 'chain.json'), JSON.stringify({ at: new Date().toISOString(), load: loadavg(), conditions, results: Object.fromEntries(results) }, null, 1));
console.log(`${report}

${conditions}
Its bytes written cover all runs, a final flush and the compactions. The best case (16 senders, 1,000 recipients, single
requests), CometBFT and anvil (10 senders) start empty, and their bytes written lack the final flush.
Network bytes are all traffic on this machine, including clients and TCP headers.`);
for (const line of skipped) console.error(line);
