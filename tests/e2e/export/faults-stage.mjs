// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Under load, kills exporters and servers at random times and runs two exporters at once. Every table must then equal
// that of a clean run, and the counts must equal the chain's.
//   --kills 4   faults per sink; one in four kills the server, and one in four starts a second exporter
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { ethers, freePorts, option, rpc, sleep, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { deployEmitter } from './emitter.mjs';

const kTimeoutMs = 180_000;
const kServers = ['postgres', 'mariadb', 'kafka'];

// Returns a function that stops the load.
function startLoad(token) {
  const stop = new AbortController();
  const sending = (async () => {
    for (let amount = ethers.MaxUint256; !stop.signal.aborted; amount--) {
      await token.emit(amount, randomInt(1, 8));
      await sleep(option('pause-ms', 20));
    }
  })();
  return () => {
    stop.abort();
    return sending;
  };
}

// Each exporter gets its own configuration file and monitoring port.
async function startExporter(target) {
  const port = await freePorts(15000, 1);
  const { source, sink, mapping } = target.sections;
  const lines = ['[export]', `monitoring = 127.0.0.1:${port}`, 'commit_interval_ms = 0', '[source]', source, '[sink]', sink, mapping];
  target.write(`${port}.ini`, lines.flat().join('\n'));
  return Object.assign(target.start(`${port}.ini`), { url: `http://127.0.0.1:${port}/status` });
}

async function awaitNewBlock(chain, exporter) {
  const head = Number(await rpc(chain.url, 'eth_blockNumber'));
  await until(`the exporter passes block ${head}`, kTimeoutMs, async () => {
    if (exporter.status !== undefined) return true;
    assert.ok((await (await fetch(exporter.url)).json()).exported_block > head, exporter.stderr);
    return true;
  });
  assert.equal(exporter.status, undefined, exporter.stderr);
}

// Each fault resolves to the exporter that must continue.
const faults = {
  async killExporter(target, exporter) {
    await exporter.stop('SIGKILL');
    return startExporter(target);
  },
  async killDuringStart(target, exporter) {
    const starting = await faults.killExporter(target, exporter);
    await sleep(randomInt(150));
    return faults.killExporter(target, starting);
  },
  async killServer(target, exporter) {
    await target.server.kill();
    await target.server.restart();
    return exporter;
  },
  async startSecond(target, exporter) {
    const both = [exporter, await startExporter(target)];
    await until('one exporter is fenced', kTimeoutMs, () => both.some(one => one.status !== undefined));
    const fenced = both.find(one => one.status !== undefined);
    assert.match(fenced.stderr, /another exporter is writing/);
    assert.equal(fenced.status, 1);
    return both.find(one => one !== fenced);
  },
};

async function injectFaults(chain, target, hasServer) {
  const cycle = [faults.killExporter, faults.startSecond, hasServer ? faults.killServer : faults.killExporter, faults.killDuringStart];
  let exporter = await startExporter(target);
  for (let round = 0; round < option('kills', 4); round++) {
    await awaitNewBlock(chain, exporter);
    await sleep(randomInt(100));
    exporter = await cycle[round % cycle.length](target, exporter);
  }
  await awaitNewBlock(chain, exporter);
  await exporter.stop('SIGKILL');
}

async function countsOnChain(chain) {
  const { blockNumber, transactionCount } = await rpc(chain.native, 'getTotalTransactionCount', 'group0', '');
  let logs = 0;
  for (let first = 0; first <= blockNumber; first += 500) {
    const [fromBlock, toBlock] = [first, Math.min(first + 499, blockNumber)].map(ethers.toQuantity);
    logs += (await rpc(chain.url, 'eth_getLogs', { fromBlock, toBlock })).length;
  }
  const transactions = transactionCount;
  return { blocks: blockNumber + 1, transactions, receipts: transactions, logs, token_transfers: logs, token_evt_transfer: logs, token_call_emit: transactions - 1 };
}

const sortedRows = async (target, table) => (await target.rows(table)).map(row => JSON.stringify(row)).sort();

async function testSink(context, sink) {
  const chain = await context.startDevChain();
  const token = await deployEmitter(chain.url);
  const sections = { source: chain.source, mapping: token.mapping };
  const target = await context.newExport(sink, sections);
  await injectFaults(chain, target, kServers.includes(sink)).finally(startLoad(token));

  const clean = await context.newExport(sink, sections);
  const [, { rows }] = await Promise.all([target.catchUp(), clean.catchUp()]);
  for (const [table, count] of Object.entries(await countsOnChain(chain))) {
    const [actual, expected] = await Promise.all([sortedRows(target, table), sortedRows(clean, table)]);
    assert.equal(actual.length, count, `${table} has ${actual.length} rows instead of ${count}`);
    actual.forEach((row, i) => assert.equal(row, expected[i]));
  }
  assert.equal((await target.json('verify', '--all')).rows, rows);
  console.log(`${sink}: ${rows} rows after ${option('kills', 4)} faults`);
}

export default async function (context) {
  for (const sink of context.sinks.filter(name => name !== 'webhook')) {
    await scenario(`${sink} gets each row exactly once despite faults`, () => testSink(context, sink));
    await context.endStage();
  }
}
