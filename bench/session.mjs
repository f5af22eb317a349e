// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A session is a chain with the default configuration and a prepared state, on which `hanse bench run` runs several
// times. The chain stays up between rounds, so that its caches and compactions behave as they do under lasting load.
import { Chain, assert, get, hanse, option, rpc, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { total } from './figures.mjs';
import { NodeProcesses, settle } from './node-processes.mjs';
import { generate, restoreState } from './state-cache.mjs';

const accountsOption = option('accounts', 1_000_000);
export const batch = option('batch', 10);

export const conditions = `Unless marked as best case, Hanse has ${accountsOption.toLocaleString('en')} accounts, each with a coin balance and a token balance,
and every transaction has a sender that has not signed before. At full speed, a request carries ${batch} transactions.`;

export class Session {
  credentials = {}; // Environment variables for the generator.
  committed = 0;
  batch = batch; // Transactions per request.

  // `preparer` is the binary that prepares the state. `cores` restricts the nodes to that many CPUs, and `budgetMb` sets
  // their memory budget.
  constructor({ program = hanse, preparer = program, nodes = 4, cores = 0, accounts = accountsOption, budgetMb = 0 }) {
    Object.assign(this, { program, preparer, nodeCount: nodes, cores, accounts, budgetMb });
  }

  get urls() { return this.nodes.urls; }
  get processes() { return Object.fromEntries(this.nodes.pids.map((pid, i) => [`node${i}`, pid])); }

  async start(senders) {
    const chain = this.chain = await Chain.make({ program: this.program, form: 'air' });
    this.nodes = new NodeProcesses(chain, this.nodeCount, this.cores);
    await restoreState(this, this.nodeCount);
    for (let i = 0; i < this.nodeCount && this.budgetMb; ++i) chain.configure(i, 'limits', 'memory_budget_mb', this.budgetMb);
    await this.nodes.start();
    for (let i = 1; i < this.nodeCount; ++i) {
      await this.waitForVoters();
      chain.run('node', 'promote', chain.dir, `node${i}`);
    }
    await this.waitForVoters();
    if (await this.addSenders(senders)) {
      if (this.nodeCount === chain.count) await chain.agree(60_000);
      await this.nodes.flush();
    }
    this.writtenAtStart = await this.drain();
    this.sentAtStart = await this.peerBytes();
  }

  // Waits until the nodes are connected to each other, have the same sealers, and all of those can vote. Until then,
  // `node promote` refuses because the group would lose its quorum.
  waitForVoters() {
    return until('all nodes are connected and can vote', 120_000, async () => {
      const sealerCounts = new Set();
      for (let i = 0; i < this.nodeCount; ++i) {
        const status = JSON.parse(await rpc(this.chain.native(i), 'getConsensusStatus', 'group0', ''));
        const peers = await rpc(this.chain.native(i), 'getGroupPeers', 'group0');
        assert(peers.length === this.nodeCount, `node ${i} is connected to ${peers.length - 1} peers`);
        assert(!status.consensusNodeList.some(({ nodeID }) => status.nonVotingNodeList.includes(nodeID)), `node ${i} reports a non-voting sealer`);
        sealerCounts.add(status.consensusNodeList.length);
      }
      return sealerCounts.size === 1;
    });
  }

  // Makes sure that there are `count` unused senders. Returns true if it had to add some.
  async addSenders(count) {
    const prepare = async senders => {
      const status = await generate(['prepare', '--rpc', this.urls[0], '--accounts', this.accounts, '--senders', senders], this.credentials);
      this.unusedSenders = status.unused_senders;
    };
    await prepare(0);
    if (this.unusedSenders >= count) return false;
    await prepare(count);
    return true;
  }

  // Waits until the processes have finished the work that a run has caused.
  drain() { return settle(this.nodes.pids); }

  // Returns the sum of the series of node i that start with `name`, or undefined if there are none.
  async metric(i, name) {
    const lines = (await get(`${this.chain.console(i)}/metrics`)).text.split('\n').filter(line => line.startsWith(`${name} `) || line.startsWith(`${name}{`));
    return lines.length > 0 ? total(lines, line => Number(line.split(' ').at(-1))) : undefined;
  }

  async peerBytes() {
    await sleep(600); // A gateway updates its metrics every 500 ms.
    let bytes = 0;
    for (let i = 0; i < this.nodeCount; ++i) {
      const sent = await this.metric(i, 'hanse_gateway_bytes_total{direction="out"}');
      assert(sent !== undefined, `node ${i} does not report the bytes sent to its peers`);
      bytes += sent;
    }
    return bytes;
  }

  // Runs `hanse bench run` with further arguments, and returns its report.
  async send(...args) {
    const report = await generate(['run', '--accounts', this.accounts, '--rpc', this.urls.join(','), ...args], this.credentials);
    this.committed += report.committed;
    this.unusedSenders = report.population.unused_senders;
    return report;
  }

  // Sends `txs` transactions at `rate` tx/s, or at full speed. Returns the figures of this run. `serial` is the execution
  // thread's CPU time outside its parallel sections, or NaN if the node does not report it.
  async run(workload, txs, rate = 0, ...args) {
    const readSerialUs = () => this.metric(0, 'hanse_execution_serial_microseconds_total');
    const serialBefore = await readSerialUs();
    const report = await this.send('--workload', workload, '--txs', txs, '--pids', this.nodes.pids.join(','), ...(rate ? ['--rate', rate] : ['--batch', batch]), ...args);
    return {
      cpu: report.cpu_us_per_tx,
      rate: report.tps,
      p50: report.latency_ms.p50,
      p99: report.latency_ms.p99,
      network: report.network_bytes_per_tx,
      rss: report.peak_rss_mib,
      generator: report.generator_cpu_us_per_tx,
      threads: report.thread_cpu_us_per_tx,
      serial: (await readSerialUs() - serialBefore) / report.committed,
    };
  }

  // Returns the bytes per transaction and node over all runs: sent to `peers`, and `written` with all flushes and
  // compactions. Call it last.
  async finish() {
    if (this.nodeCount === this.chain.count) await this.chain.agree();
    const count = this.committed * this.nodeCount;
    const peers = (await this.peerBytes() - this.sentAtStart) / count;
    return { peers, written: (await this.nodes.flush() - this.writtenAtStart) / count };
  }

  discard() { return this.nodes?.discard(); }
}

// Calls `body` with a session that has at least `senders` unused senders, and removes the chain. The other options are
// those of the session's constructor.
export async function withSession({ Kind = Session, senders, ...options }, body) {
  const session = new Kind(options);
  try {
    await session.start(senders);
    return await body(session);
  } finally {
    await session.discard();
  }
}

// Calls `body` with one session for each program.
function withSessions([program, ...others], options, body) {
  if (!program) return body([]);
  return withSession({ ...options, program }, first => withSessions(others, options, rest => body([first, ...rest])));
}

// Returns the indexes of `items`, reversed in every second round.
export const alternatingOrder = (items, round) => round % 2 ? [...items.keys()].reverse() : [...items.keys()];

// Runs a workload on the binaries in alternating order, after one warm-up run each. Returns, for each binary, the
// figures of all rounds. The last round also has the figures of Session.finish(). The first binary prepares the state.
export function compareBuilds(programs, { nodes = 4, cores = 0, workload, txs, rate = 0, rounds }) {
  return withSessions(programs, { nodes, cores, preparer: programs[0], senders: (rounds + 1) * txs }, async sessions => {
    const results = sessions.map(() => []);
    for (const session of sessions) await session.run(workload, txs, rate);
    for (let round = 0; round < rounds; ++round)
      for (const i of alternatingOrder(sessions, round)) results[i].push(await sessions[i].run(workload, txs, rate));
    for (const [i, session] of sessions.entries()) Object.assign(results[i].at(-1), await session.finish());
    return results;
  });
}
