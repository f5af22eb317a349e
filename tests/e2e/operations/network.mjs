// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The network under test, and the operator's shell. The test keeps its own record of the members of each group.
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { assert, freePorts, hanse } from '../harness/chain.mjs';
import { runInterrupted } from '../harness/interrupt.mjs';
import { startServers } from '../harness/site/servers.mjs';
import { Process } from './node.mjs';

const kSitePorts = 32;

export class Group {
  // `nodes` are the members; all of them are sealers between two procedures. `governors` are owners.
  constructor(id, consensus, nodes) {
    Object.assign(this, { id, consensus, nodes, governors: [...new Set(nodes.map(node => node.owner))] });
  }
  // How many sealers may fail. A rotating committee has four seats.
  get tolerance() {
    const voters = this.consensus === 'rpbft' ? Math.min(4, this.nodes.length) : this.nodes.length;
    return Math.floor((voters - 1) / (this.consensus === 'raft' ? 2 : 3));
  }
}

export class Network {
  dir = mkdtempSync(join(tmpdir(), 'hanse-operations-'));
  nodes = [];
  groups = [];
  revokedClients = [];
  expelledNodes = [];
  exporter;
  transcript = [];
  killedCommands = 0;
  #names = 0;

  constructor(random) { this.random = random; }
  get owners() { return [...new Set(this.nodes.map(node => node.owner))]; }
  get loads() { return [...this.groups.map(group => group.load), this.channelLoad].filter(Boolean); }
  groupsOf(node) { return this.groups.filter(group => group.nodes.includes(node)); }
  newName(prefix) { return `${prefix}${++this.#names}`; }
  newPath(prefix) { return join(this.dir, this.newName(prefix)); }
  log(text) { this.transcript.push(text.replaceAll(`${this.dir}/`, '').replace(/\b([0-9a-f]{8})[0-9a-f]{120}\b/g, '$1…')); }

  async server(name) {
    this.servers ??= await startServers(this.dir);
    return this.servers[name].address;
  }
  async etcdOptions() { return ['--etcd', await this.server('etcd')]; }
  sitePort() { return freePorts(28_500, kSitePorts); }

  commandLine(args) { return [hanse, ...args.map(String)]; }
  // Runs a command that may fail. Returns { ok, output }.
  async attempt(...args) {
    const [program, ...argv] = this.commandLine(args);
    const result = await new Promise(done => {
      const child = execFile(program, argv, { timeout: 180_000 }, (error, out, err) => done({ ok: !error, output: (out + err).trim() }));
      child.stdin.end();
    });
    this.log(`$ hanse ${args.join(' ')}${result.ok ? '' : '    # failed'}\n${result.output.replace(/^/gm, '    ')}`);
    return result;
  }
  async run(...args) {
    const { ok, output } = await this.attempt(...args);
    assert(ok, `a documented step failed: hanse ${args.slice(0, 2).join(' ')}: ${output}`);
    return output;
  }
  async json(...args) { return JSON.parse(await this.run(...args, '-o', 'json')); }
  // Like run(), but in half of the calls the command is first killed at a random system call. It must then succeed when repeated.
  async runWithKill(...args) {
    const kills = this.random.percent(50), syscall = this.random.pick(['rename', 'rename', 'unlink', 'kill']);
    const count = 1 + this.random.below(this.random.pick([2, 6, 20]));
    if (kills) {
      const [program, ...argv] = this.commandLine(args);
      const { killed, status, output } = await runInterrupted(argv, syscall, count, { program });
      this.log(`$ hanse ${args.join(' ')}${killed ? `    # killed before ${syscall} number ${count}` : ''}\n${output.trim().replace(/^/gm, '    ')}`);
      assert(killed || status === 0, `a documented step failed: hanse ${args.slice(0, 2).join(' ')}: ${output}`);
      if (!killed) return output;
      this.killedCommands++;
    }
    return this.run(...args);
  }
  // Runs a command that may be rejected to protect a quorum. Returns its output, or undefined if it was rejected.
  async runUnlessUnsafe(...args) {
    const { ok, output } = await this.attempt(...args);
    assert(ok || /quorum/.test(output), `a documented step failed: hanse ${args.slice(0, 2).join(' ')}: ${output}`);
    return ok ? output : undefined;
  }

  async start(...nodes) { for (const node of nodes) await this.run('chain', 'start', node.dir, '--wait', 120); }
  async stop(...nodes) { await Promise.all(nodes.map(node => this.run('chain', 'stop', node.dir))); }
  async crash(...processes) {
    this.log(`kill -9 ${processes.map(one => one.dir).join(' ')}`);
    await Promise.all(processes.map(one => one.stop('SIGKILL')));
  }

  // Runs `body`, and returns whether it succeeded. After a failure, it prints the last commands, and --keep keeps the files.
  async runAndDestroy(body) {
    const cleanUp = () => this.destroy(false);
    process.on('exit', cleanUp);
    const error = await body().then(() => undefined, reason => reason);
    const keep = error && process.argv.includes('--keep');
    if (error) console.log(`${this.transcript.slice(-6).join('\n')}\nseed ${this.random.seed}: FAILED: ${error.message}`);
    if (keep) {
      writeFileSync(join(this.dir, 'transcript'), `${this.transcript.join('\n')}\n${error.stack}\n`);
      console.log(`its files are in ${this.dir}`);
    }
    await Promise.all(this.loads.map(load => load.stop()));
    await this.exporter?.stop();
    process.off('exit', cleanUp);
    this.destroy(keep);
    return !error;
  }

  // Kills every process that runs in the network's directory, including those that a failed command left behind.
  destroy(keepFiles) {
    for (const file of readdirSync(this.dir, { recursive: true }).filter(name => name.endsWith('/node.pid'))) {
      const { pid } = new Process(dirname(join(this.dir, file)));
      if (pid) process.kill(pid, 'SIGKILL');
    }
    for (const server of Object.values(this.servers ?? {})) server.kill?.();
    if (!keepFiles) rmSync(this.dir, { recursive: true, force: true, maxRetries: 10 });
  }
}
