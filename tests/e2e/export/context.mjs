// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the stages of export.mjs share: sink servers, development chains and exports.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert, freePorts, hanse, rpc, until } from '../harness/chain.mjs';

export const kSinkNames = ['sqlite', 'postgres', 'mariadb', 'kafka', 'parquet', 'csv', 'webhook'];
const kFileDrivers = { parquet: 'startParquet', csv: 'startCsv' };

/** @type {Set<HanseProcess>} */
const running = new Set();
process.on('exit', () => running.forEach(({ child }) => child.kill('SIGKILL')));

// A hanse command in the background. `exited` resolves to this object, with `status` set to the exit code or signal.
export class HanseProcess {
  stdout = '';
  stderr = '';
  /** @type {number | string | undefined} */ status;

  constructor(args, cwd, env = {}) {
    this.child = spawn(hanse, args, { cwd, env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] });
    this.child.stdout.setEncoding('utf8').on('data', text => { this.stdout += text; });
    this.child.stderr.setEncoding('utf8').on('data', text => { this.stderr += text; });
    running.add(this);
    this.exited = once(this.child, 'close').then(([code, signal]) => {
      running.delete(this);
      this.status = code ?? signal;
      return this;
    });
  }

  /** @param {NodeJS.Signals} signal */
  stop(signal = 'SIGTERM') {
    this.child.kill(signal);
    return this.exited;
  }
}

// A directory with an export.ini, and the destination that it names.
export class Export {
  constructor(directory, server, id) {
    this.directory = directory;
    this.server = server;
    this.id = id;
    this.config = join(directory, 'export.ini');
    this.sections = { options: '', source: '', sink: '', mapping: '' };
  }

  // Rewrites export.ini. `options`, `source` and `sink` are the lines of [export], [source] and [sink]. `mapping` has
  // whole sections. Each is a string or an array of lines, and keeps its value if it is omitted.
  configure(changes) {
    Object.assign(this.sections, changes);
    const { options, source, sink, mapping } = this.sections;
    writeFileSync(this.config, ['[export]', options, '[source]', source, '[sink]', sink, mapping, ''].flat().join('\n'));
  }

  write(name, text) { writeFileSync(join(this.directory, name), text); }
  rows(table) { return this.server.rows(this.id, table); }
  start(...args) { return new HanseProcess(['export', 'run', ...args], this.directory, this.server?.env); }

  // Runs `hanse export ARGS` and resolves to { status, stdout, stderr }. Kills the command after ten minutes.
  command(...args) {
    const command = new HanseProcess(['export', ...args], this.directory, this.server?.env);
    const timer = setTimeout(() => command.stop('SIGKILL'), 600_000);
    return command.exited.finally(() => clearTimeout(timer));
  }

  // Returns the JSON output of a command that must succeed.
  async json(...args) {
    const { status, stdout, stderr } = await this.command(...args, '-o', 'json');
    assert(status === 0, `hanse export ${args.join(' ')} exited with ${status}: ${stdout}${stderr}`);
    return JSON.parse(stdout);
  }

  // Returns the JSON output of a command whose verdict may be any.
  async report(...args) {
    const { status, stdout, stderr } = await this.command(...args, '-o', 'json');
    const report = JSON.parse(stdout || '{}');
    assert(report.verdict && status === (report.verdict === 'passed' ? 0 : 1), `hanse export ${args.join(' ')} exited with ${status}: ${stdout}${stderr}`);
    return report;
  }

  catchUp() { return this.json('run', '--to-block', 'latest'); }
}

export class Context {
  directory = mkdtempSync(join(tmpdir(), 'hanse-export-'));
  #servers = new Map();
  #exportCount = 0;

  /** @param {string[]} sinks The names that --sinks selects. */
  constructor(sinks) {
    this.sinks = sinks;
    chmodSync(this.directory, 0o755); // Under root, the database servers run as another user.
  }

  makeDirectory(name) {
    const directory = join(this.directory, name);
    mkdirSync(directory);
    return directory;
  }

  // Resolves to the driver of a sink. Its server starts on first use, and all stages share it.
  server(name) {
    if (!this.#servers.has(name)) {
      const module = import(name in kFileDrivers ? './files.mjs' : `./${name}.mjs`);
      this.#servers.set(name, module.then(driver => driver[kFileDrivers[name] ?? 'start'](this.makeDirectory(name))));
    }
    return this.#servers.get(name);
  }

  // Configures an export to a fresh destination. See Export.configure() for `sections`.
  async newExport(sinkName, sections) {
    const id = `export${this.#exportCount++}`;
    const server = await this.server(sinkName);
    const created = new Export(this.makeDirectory(id), server, id);
    created.configure({ sink: await server.sink(id), ...sections });
    return created;
  }

  // Starts `hanse dev`, which runs until the stage ends. `source` is its [source] section.
  async startDevChain(...args) {
    const port = await freePorts(10100, 4);
    const ports = ['web3', 'rpc', 'console', 'p2p'].flatMap((name, i) => [`--${name}-port`, String(port + i)]);
    const [url, native, console] = [0, 1, 2].map(i => `http://127.0.0.1:${port + i}`);
    const start = async () => {
      const node = new HanseProcess(['dev', '--no-open', '--quiet', ...ports, ...args], this.directory);
      await until('the development chain starts', 60_000, () => node.status !== undefined || rpc(url, 'eth_chainId'));
      assert(node.status === undefined, node.stderr);
      return node;
    };
    let node = await start();
    const restart = async () => { node = await start(); };
    return { url, native, console, source: `url = ${url}`, stop: () => node.stop(), restart };
  }

  async endStage() { await Promise.all([...running].map(command => command.stop())); }

  async close() {
    await this.endStage();
    await Promise.allSettled([...this.#servers.values()].map(async server => (await server).stop()));
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
