#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What sealers send to observers for each transaction, first to a few and then to many; all of these keep up.
//   --few 4 --many 40 --txs 4000 --rate 400
import { execFileSync } from 'node:child_process';
const { accept, assert, option, rpc, sleep, until } = await import('./harness/chain.mjs');

const few = option('few', 4), many = option('many', 40), txs = option('txs', 4000), rate = option('rate', 400);
const kSealers = 4;

// From sealers to observers, whichever of the two made the connection.
function bytesSent(chain) {
  const pids = chain.pids(), ends = new Map();   // "port of this end>port of the other" → whose, and how much it sent
  for (const line of execFileSync('ss', ['-tinpHO'], { encoding: 'utf8', maxBuffer: 1 << 26 }).split('\n')) {
    const [, , , here, there] = line.split(/\s+/).map(word => word.split(':').at(-1));
    const node = pids.indexOf(Number(line.match(/pid=(\d+)/)?.[1]));
    if (node >= 0) ends.set(`${here}>${there}`, { node, bytes: Number(line.match(/bytes_sent:(\d+)/)?.[1] ?? 0) });
  }
  let sum = 0;
  for (const [ports, { node, bytes }] of ends) {
    const other = ends.get(ports.split('>').reverse().join('>'));
    if (node < kSealers && other?.node >= kSealers) sum += bytes;
  }
  return sum;
}

await accept('observers', { room: many }, async chain => {
  chain.start();
  const measure = async observers => {
    while (chain.count < kSealers + observers) {
      await chain.jsonLater('node', 'add', chain.dir);
      ++chain.count;
    }
    const urls = Array.from({ length: kSealers }, (_, i) => chain.web3(i)).join(',');
    const load = count => chain.jsonLater('bench', 'transfer', '--rpc', urls, '--txs', String(count), '--rate', String(rate));
    await load(txs / 4);
    await sleep(3000);
    const before = bytesSent(chain), report = await load(txs);
    await until('every observer has all blocks', 10_000, () => new Set(chain.status().map(node => node.block_number)).size === 1);
    const bytes = (bytesSent(chain) - before) / kSealers / report.committed;
    console.log(`${observers} observers: a sealer sends them ${bytes.toFixed(0)} bytes for each transaction, p99 ${report.latency_ms.p99.toFixed(0)} ms`);
    assert(bytes > 0, 'the output of ss shows no bytes from sealers to observers');
    return bytes;
  };
  const ofFew = await measure(few), ofMany = await measure(many);
  const last = kSealers + many - 1, number = await rpc(chain.native(last), 'getBlockNumber', 'group0', '') - 50;
  const { signatureList } = await rpc(chain.native(last), 'getBlockByNumber', 'group0', '', number, true, true);
  assert(signatureList.length >= 3, `the last observer has ${signatureList.length} signatures of block ${number}`);
  assert(ofMany <= 1.05 * ofFew, `${ofMany.toFixed(0)} bytes instead of ${ofFew.toFixed(0)}`);
});
