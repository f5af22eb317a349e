// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steady-state part of chain.mjs. Each configuration runs ERC-20 transfers with a release and then with this build:
// a warm-up, a short run, a long run, and a run at half of the long run's rate.
//   --sustained-txs 600000     the long run; --sustained-seconds S sets its duration instead
//   --txs 20000                the warm-up and the short run
//   --seconds 30               the run at half load
//   --release 0.4.0            or none
//   --quorum FILE              GoQuorum's geth, which then runs --quorum-txs 30000 transfers among 10,000 accounts
// The parts are named "sustained, CONFIGURATION, BINARY". Each one is saved in build/bench/sustained.json when it ends.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, now, option } from '../tests/e2e/harness/chain.mjs';
import { kCometBftSkipped, measureCometBft } from './cometbft.mjs';
import { kLastRelease, releasedProgram } from '../tests/released/program.mjs';
import { bytesWritten, cpuUs, isSelected, outputDirectory, peakRssMiB, threadCpuUs, total } from './figures.mjs';
import { GoQuorumSession } from './goquorum.mjs';
import { withSession } from './session.mjs';
import { DefaultSite, ProductionSite } from './site.mjs';
import { partName, renderSustained } from './sustained-report.mjs';

const kConfigurations = {
  'four nodes': {},
  'beyond memory': { accounts: 10_000_000, budgetMb: 384 }, // The database is ten times the size of the budget.
  'default site': { Kind: DefaultSite },
  'production site': { Kind: ProductionSite },
};
// A timed run signs this many times the transactions that the short run's rate predicts.
const kSigningMargin = 1.4;

const mapValues = (object, change) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value, key)]));
const readUsage = session => mapValues(session.processes, pid => ({ cpu: cpuUs(pid), written: bytesWritten(pid), threads: threadCpuUs(pid) }));

// Measures one run, including the work that follows it until the processes are idle. Receipts are not read, because
// that would count as the processes' work.
async function measure(session, txs, ...args) {
  const before = readUsage(session);
  const report = await session.send('--txs', txs, '--batch', session.batch, '--skip-receipts', ...args);
  const sentAt = now();
  await session.drain();
  const perTx = (after, earlier = 0) => Math.max(0, after - earlier) / report.committed;
  const processes = mapValues(readUsage(session), (after, name) => ({
    cpu: perTx(after.cpu, before[name].cpu),
    written: perTx(after.written, before[name].written),
    threads: mapValues(after.threads, (us, thread) => perTx(us, before[name].threads[thread])),
    rss: peakRssMiB(session.processes[name]),
  }));
  const all = Object.values(processes);
  return {
    txs: report.committed, senders: report.distinct_senders, seconds: report.seconds, drainSeconds: (now() - sentAt) / 1000,
    rate: report.tps, p50: report.latency_ms.p50, p99: report.latency_ms.p99, max: report.latency_ms.max, pause: report.longest_pause_ms,
    cpu: total(all, one => one.cpu), written: total(all, one => one.written) / session.urls.length, rss: Math.max(...all.map(one => one.rss)),
    generator: report.generator_cpu_us_per_tx, processes,
  };
}

// Runs one configuration with one binary. `options` are those of withSession().
function measureSustained(options, { shortTxs, longTxs, longSeconds = 0, halfLoadSeconds }) {
  const spareSenders = 2 * shortTxs; // for the run at half load
  return withSession({ ...options, senders: 2 * shortTxs + longTxs + spareSenders }, async session => {
    await session.send('--txs', shortTxs, '--batch', session.batch);
    await session.drain();
    const short = await measure(session, shortTxs);
    const long = longSeconds
      ? await measure(session, Math.ceil(kSigningMargin * short.rate * longSeconds), '--seconds', longSeconds, '--senders', session.unusedSenders - spareSenders)
      : await measure(session, longTxs);
    const rate = long.rate / 2;
    const half = await measure(session, Math.ceil(rate * halfLoadSeconds), '--rate', rate, '--senders', session.unusedSenders);
    return { accounts: session.accounts, longSeconds, short, long, half, ...await session.finish() };
  });
}

// Runs the selected parts, and prints their report. A part that fails does not stop the others.
export async function runSustained() {
  const release = option('release', kLastRelease);
  const sizes = {
    shortTxs: option('txs', 20_000), longTxs: option('sustained-txs', 600_000),
    longSeconds: option('sustained-seconds', 0), halfLoadSeconds: option('seconds', 30),
  };
  const file = join(outputDirectory(), 'sustained.json');
  const saved = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  const parts = {};
  function save(name, part) {
    parts[name] = { at: new Date().toISOString(), ...part };
    writeFileSync(file, JSON.stringify(Object.assign(saved, parts), null, 1));
    console.error(`${name}: ${part.long.rate.toFixed(0)} tx/s, ${part.long.cpu.toFixed(0)} µs/tx`);
  }
  function runCometBft() {
    const own = saved[partName('four nodes', 'this build')];
    const long = own && measureCometBft({ seconds: own.long.seconds });
    if (long) save(partName('four nodes', 'CometBFT'), { long });
    else console.error(own ? kCometBftSkipped : 'CometBFT skipped: it runs for as long as this build, which has not run yet');
  }
  async function runGoQuorum() {
    const program = option('quorum', ''), txs = option('quorum-txs', 30_000), warmUpTxs = 3000;
    if (!program) return console.error('GoQuorum skipped: requires --quorum FILE');
    await withSession({ Kind: GoQuorumSession, program, accounts: 10_000, senders: warmUpTxs + txs }, async session => {
      await measure(session, warmUpTxs);
      save(partName('four nodes', 'GoQuorum'), { long: await measure(session, txs) });
    });
  }

  for (const [configuration, options] of Object.entries(kConfigurations)) {
    for (const binary of release === 'none' ? ['this build'] : [release, 'this build']) {
      if (!isSelected(partName(configuration, binary))) continue;
      const preparer = release === 'none' ? hanse : releasedProgram(release);
      try {
        save(partName(configuration, binary), await measureSustained({ ...options, preparer, program: binary === release ? preparer : hanse }, sizes));
      } catch (error) {
        console.error(error);
        console.log(`FAILED: ${partName(configuration, binary)}\n`);
        process.exitCode = 1;
      }
    }
    if (configuration !== 'four nodes') continue;
    if (isSelected(partName(configuration, 'CometBFT'))) runCometBft();
    if (isSelected(partName(configuration, 'GoQuorum'))) await runGoQuorum();
  }
  if (Object.keys(parts).length > 0) console.log(`${renderSustained(parts, Object.keys(kConfigurations), release)}\n`);
}
