// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures the restart of one node after SIGKILL, with a release and with this build. Each round starts the node cleanly,
// sends ERC-20 transfers, kills the node and starts it again. The times run from the start of the process to the first
// response to eth_blockNumber, and to the receipt of a new transfer. The database stays in the page cache.
//   --txs 150000   --rounds 3   --accounts 1000000   --release 0.4.0 (or none)
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { accounts, assert, get, hanse, now, option, rpc, sleep, transfer, until } from '../tests/e2e/harness/chain.mjs';
import { kLastRelease, releasedProgram } from '../tests/released/program.mjs';
import { cpuUs, median, outputDirectory, summary, table } from './figures.mjs';
import { batch, conditions, withSession } from './session.mjs';

const [release, rounds, txs] = [option('release', kLastRelease), option('rounds', 3), option('txs', 150_000)];
const kTimeoutMs = 600_000;
const kPollMs = 10;
const kColumns = { responds: 'first eth_blockNumber, s', receipt: 'first receipt, s', cpu: 'CPU until then, s' };

// A sole sealer that starts waits for its observers, and those of a prepared state do not run.
async function removeObservers({ chain }) {
  const list = () => rpc(chain.native(0), 'getObserverList', 'group0', '');
  await until('the node is ready', kTimeoutMs, async () => (await get(`${chain.console(0)}/readyz`)).status === 200);
  for (const id of await list()) chain.run('node', 'remove', chain.dir, id);
  assert((await list()).length === 0, 'the group still has observers');
}

async function measureRestart(session) {
  const { nodes, urls: [url] } = session;
  await session.send('--txs', txs, '--batch', batch, '--skip-receipts');
  const height = Number(await rpc(url, 'eth_blockNumber'));
  const raw = await transfer(accounts[1], Number(await rpc(url, 'eth_getTransactionCount', accounts[1].address, 'latest')), accounts[9].address);
  await nodes.kill();
  const start = now();
  await nodes.start();
  const responds = (now() - start) / 1000;
  const hash = await rpc(url, 'eth_sendRawTransaction', raw);
  let result;
  while (!(result = await rpc(url, 'eth_getTransactionReceipt', hash)) && now() - start < kTimeoutMs) await sleep(kPollMs);
  const receipt = (now() - start) / 1000;
  assert(result?.status === '0x1' && Number(result.blockNumber) > height, `expected a receipt after block ${height}: ${JSON.stringify(result)}`);
  return { responds, receipt, cpu: cpuUs(nodes.pids[0]) / 1e6 };
}

const preparer = release === 'none' ? hanse : releasedProgram(release);
const results = {};
for (const [name, program] of [[release, preparer], ['this build', hanse]].filter(([name]) => name !== 'none')) {
  results[name] = [];
  await withSession({ program, preparer, nodes: 1, senders: rounds * txs }, async session => {
    await removeObservers(session);
    for (let round = 0; round < rounds; ++round) {
      if (round > 0) await session.nodes.flush();
      results[name].push(await measureRestart(session));
      writeFileSync(join(outputDirectory(), 'kill.json'), JSON.stringify({ at: new Date().toISOString(), txs, results }, null, 1));
    }
  });
}

const valuesOf = (name, key) => results[name].map(one => one[key]);
const rows = Object.keys(results).map(name => [name, ...Object.keys(kColumns).map(key => summary(valuesOf(name, key), 2))]);
if (release !== 'none')
  rows.push([`this build ÷ ${release}`, ...Object.keys(kColumns).map(key => (median(valuesOf('this build', key)) / median(valuesOf(release, key))).toFixed(2))]);
console.log(`${table([`kill -9 after ${txs} transfers`, ...Object.values(kColumns)], rows)}\n\n${conditions}`);
