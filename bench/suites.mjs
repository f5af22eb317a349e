#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A four-node chain with SM2 and SM3 beside one with secp256k1 and Keccak-256, in turn: transfers within a built-in contract, as
// FISCO BCOS clients send them. The SM chain runs over TLS, over TLCP, and over TLCP with encrypted disks.
//   --rounds 20 --txs 20000
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Chain, option } from '../tests/e2e/harness/chain.mjs';
import { summary, table, withInterval } from './figures.mjs';

const rounds = option('rounds', 20), txs = option('txs', 20_000);
const folder = mkdtempSync(join(tmpdir(), 'hanse-suites-')), password = join(folder, 'password');
writeFileSync(password, 'only for this benchmark');
process.on('exit', () => rmSync(folder, { recursive: true }));
const args = { standard: [], sm: ['--group', 'group0:sm'], 'sm, TLCP': ['--sm'],
  'sm, TLCP, SM4 disk': ['--sm', '--encrypt-password-file', password] };
const all = Object.fromEntries(Object.keys(args).map(name => [name, []]));
for (let round = 0; round < rounds; round++)
  for (const suite of round % 2 ? Object.keys(all).reverse() : Object.keys(all)) {
    const chain = await Chain.make({ args: args[suite] });
    try {
      chain.start();
      const pids = chain.pids(), urls = pids.map((_, i) => chain.native(i)).join(',');
      const report = chain.json('bench', 'native', '--rpc', urls, '--pids', pids.join(','), '--txs', String(txs));
      all[suite].push({ rate: report.tps, cpu: report.cpu_us_per_tx, p50: report.latency_ms.p50 });
      console.error(`${suite}: ${JSON.stringify(all[suite].at(-1))}`);
    } finally { chain.end(); }
  }
const row = (suite, list) => [suite, ...['rate', 'cpu', 'p50'].map(key => summary(list.map(one => one[key])))];
console.log(table(['suite', 'tx/s', 'CPU µs/tx', 'p50 ms'], Object.entries(all).map(([suite, list]) => row(suite, list))));
for (const name of Object.keys(all).slice(1))
  console.log(`tx/s, ${name} ÷ standard: ${withInterval(all[name].map((one, i) => one.rate / all.standard[i].rate))}`);
