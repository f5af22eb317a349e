// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain of real processes for the acceptance runs and the demo: made and driven with the hanse command, talked to over JSON-RPC.
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { discardClosedConnections, send } from './http.mjs';
import { requirePackages } from './npm.mjs';
import { freePorts } from './ports.mjs';
import { scenario } from './runner.mjs';

export { freePorts };
export const root = fileURLToPath(new URL('../../..', import.meta.url));
export const hanse = process.env.HANSE ?? join(root, 'build/release/hanse');
const demo = join(root, 'demo');
requirePackages(demo);
export const { ethers } = createRequire(join(demo, 'package.json'))('ethers');

// ethers and fetch keep connections open too, and Chain restarts nodes synchronously.
const withoutStaleConnections = request => (...args) => discardClosedConnections().then(() => request(...args));
ethers.FetchRequest.registerGetUrl(withoutStaleConnections(ethers.FetchRequest.createGetUrlFunc()));
globalThis.fetch = withoutStaleConnections(fetch);

export const sleep = ms => new Promise(done => setTimeout(done, ms));
export const now = () => performance.now();

// CTest raises all shorter timeouts to this value, because on a busy machine they can only detect hangs.
const timeoutMinMs = Number(process.env.HANSE_TIMEOUT_MIN_MS ?? 0);
export const timeoutOf = ms => Math.max(ms, timeoutMinMs);

// Polls until `condition` is true, and throws after `ms`. An expensive check, such as a command, is repeated less often.
export async function within(what, ms, condition) {
  const end = now() + ms;
  for (;;) {
    const began = now();
    let last;
    try { if (await condition()) return; } catch (error) { last = error; }
    if (now() > end) throw new Error(`not within ${ms} ms: ${what}${last ? ` (${last.message})` : ''}`);
    await sleep(Math.min(Math.max(20, 2 * (now() - began)), 250));
  }
}

// As within(), for a timeout that is not part of what the test checks.
export const until = (what, ms, condition) => within(what, timeoutOf(ms), condition);

/** Sends SIGSTOP, and waits until it has taken effect: on a busy machine, threads keep running for a while. @param {number} pid */
export async function suspend(pid) {
  process.kill(pid, 'SIGSTOP');
  const isStopped = thread => /^State:\s+[TZ]/m.test(readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8'));
  await until(`process ${pid} is stopped`, 10_000, () => readdirSync(`/proc/${pid}/task`).every(isStopped));
}

// Both resolve to { status, text }.
export const post = (url, body, ms = timeoutOf(5000)) => send(url, body, ms);
export const get = url => send(url, undefined, timeoutOf(5000));

let id = 0;
export async function rpc(url, method, ...params) {
  const reply = JSON.parse((await post(url, JSON.stringify({ jsonrpc: '2.0', id: ++id, method, params }))).text);
  if (reply.error) throw Object.assign(new Error(`${method}: ${reply.error.message}`), reply.error);
  return reply.result;
}

// Started chains that nobody ended yet: a program that is interrupted ends them first.
const started = new Set(), signals = ['SIGINT', 'SIGTERM'];
function endAllAndLeave() {
  for (const chain of started) try { chain.end(); } catch (error) { console.error(error.message); }
  process.exit(130);
}
export function noteStarted(chain) {
  if (started.size === 0) signals.forEach(signal => process.on(signal, endAllAndLeave));
  started.add(chain);
}
function noteEnded(chain) {
  if (started.delete(chain) && started.size === 0) signals.forEach(signal => process.off(signal, endAllAndLeave));
}

// For Chain.make(): the features that a stored group lacks if it has execution rules v1, or no state tries either.
export const kSinceExecutionV2 = ['execution_v2', 'messages_v2', 'wasm', 'tx_identity_v2', 'confidential_payments', 'timed_governance',
  'payment_ids', 'explicit_grants', 'no_ring_signatures'];
export const kSinceStateTries = ['state_trie', 'ethereum_header', 'privacy_contracts', ...kSinceExecutionV2];

export class Chain {
  /** @type {string} */ form;
  /** @type {string} */ dir;
  /** @type {number} */ count;
  /** @type {Record<string, number>} */ ports;
  program = hanse; // The binary that creates and runs the chain.
  startedServers;

  // `room`: for so many nodes that join later, whose ports follow. Without `funded` nobody has coins, and a committee governs.
  // Its Ethereum chain ID is 20200, and its 2.x chain ID is 1, unless it `hasOwnIds`. Its clients need no credential unless it `hasPolicy`.
  // With `--form pro` every program that makes a chain gives each node two RPC services and two gateways, with `--form max`
  // also two executors, a standby and TiKV; `--consensus` is its kind. With `--tlcp` its nodes have SM2 certificates and dial with TLCP.
  static async make({ nodes = 4, room = 0, funded = true, args = [], program = hanse, form = option('form', 'air'), consensus = option('consensus', 'pbft'),
    withoutFeatures = [], hasOwnIds = false, hasPolicy = false } = {}) {
    const chain = new Chain();
    chain.program = program;
    chain.form = form;
    chain.dir = join(mkdtempSync(join(tmpdir(), 'hanse-')), 'chain');
    chain.count = nodes;
    const ports = from => freePorts(from, nodes + room);
    chain.ports = { p2p: await ports(25000), rpc: await ports(20500), web3: await ports(10100), console: await ports(15000) };
    if (process.argv.includes('--tlcp') && !args.includes('--sm')) {
      const keepSuite = (arg, i) => (args[i - 1] === '--group' && !arg.includes(':') ? `${arg}:standard` : arg);
      args = ['--sm', ...(args.includes('--group') ? args.map(keepSuite) : [...args, '--group', 'group0:standard'])];
    }
    if (!funded && !hasOwnIds) args = [...args, '--web3-chain-id', '20200', ...(args.includes('--fisco2') ? ['--chain', '1'] : [])];
    if (!funded && !hasPolicy) args = [...args, '--remote-clients', 'open'];
    if (consensus !== 'pbft') args = [...args, '--consensus', consensus];
    if (form !== 'air') args = [...args, '--form', form, '--site-port', String(await freePorts(28500, (form === 'max' ? 20 : 10) * (nodes + room)))];
    if (form === 'max') args = [...args, ...Object.entries(await chain.servers()).flatMap(([name, { address }]) => [`--${name}`, address])];
    chain.run('chain', 'new', chain.dir, '--nodes', String(nodes), ...(funded ? ['--fund-test-accounts'] : []),
      ...Object.entries(chain.ports).flatMap(([name, port]) => [`--${name}-port`, String(port)]), ...args);
    for (const name of readdirSync(chain.dir, { recursive: true, encoding: 'utf8' }).filter(path => withoutFeatures.length > 0 && path.endsWith('/genesis'))) {
      const file = join(chain.dir, name);
      writeFileSync(file, readFileSync(file, 'utf8').replace(new RegExp(`^(${withoutFeatures.join('|')}) = 1\n`, 'gm'), ''));
    }
    return chain;
  }
  async servers(tikvFlags) { return this.startedServers ??= await (await import('./site/servers.mjs')).startServers(join(this.dir, '..'), tikvFlags); }
  run(...args) { return execFileSync(this.program, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] }); }
  json(...args) { return JSON.parse(this.run(...args, '-o', 'json')); }
  // As json(), while this program goes on with the rest.
  async jsonLater(...args) { return JSON.parse((await promisify(execFile)(this.program, [...args, '-o', 'json'])).stdout); }
  start() {
    noteStarted(this);
    return this.run('chain', 'start', this.dir);
  }
  // As json(), for a command that reports on a chain which may be unwell: any verdict is accepted, but no error.
  report(...args) {
    const { stdout, stderr } = spawnSync(this.program, [...args, '-o', 'json'], { encoding: 'utf8' });
    assert(stdout.startsWith('{') && !stdout.startsWith('{"error":'), `hanse ${args.join(' ')}: ${stdout}${stderr}`);
    return JSON.parse(stdout);
  }
  status() { return this.report('chain', 'status', this.dir).nodes; }
  async chainId(group = 'group0') { return (await rpc(this.native(0), 'getGroupInfo', group)).chainID; }
  pids() { return this.status().map(node => node.pid); }
  // The nodes and services of the Pro sites in a folder.
  processes(folder = this.dir) { return this.report('site', 'status', folder).processes.sort((a, b) => a.folder.localeCompare(b.folder)); }
  services(i) { return this.form === 'air' ? [] : this.processes(i === undefined ? this.dir : join(this.dir, `node${i}`)).filter(one => one.role !== 'node'); }
  allPids() { return [...this.pids(), ...this.services().map(one => one.pid)]; }
  web3(i) { return `http://127.0.0.1:${this.ports.web3 + i}`; }
  native(i) { return `http://127.0.0.1:${this.ports.rpc + i}`; }
  console(i) { return `http://127.0.0.1:${this.ports.console + i}`; }
  all(call) { return Promise.all(Array.from({ length: this.count }, (_, i) => call(i))); }
  // One node as a child of this program, so that it can be started alone, or by another build.
  // What it writes past its log goes where `chain start` puts it.
  startNode(i, program = this.program) {
    noteStarted(this);
    mkdirSync(join(this.dir, `node${i}/log`), { recursive: true });
    const output = openSync(join(this.dir, `node${i}/log/node.out`), 'w');
    try {
      return spawn(program, ['node', 'run', '--dir', join(this.dir, `node${i}`)], { stdio: ['ignore', output, output], detached: true });
    } finally { closeSync(output); }
  }

  // Sets a key that config.ini of node i may lack; it counts from the next start.
  configure(i, section, key, value) {
    const file = join(this.dir, `node${i}/config.ini`), part = new RegExp(`^\\[${section}\\]\n(?:(?!\\[).*\n)*`, 'm');
    const set = text => text.replace(new RegExp(`^${key} = .*\n`, 'm'), '').replace('\n', `\n${key} = ${value}\n`);
    writeFileSync(file, readFileSync(file, 'utf8').replace(part, set));
  }

  lastLines(i, count = 12) {
    const tail = name => {
      try { return readFileSync(join(this.dir, `node${i}/log`, name), 'utf8').trimEnd().split('\n').slice(-count).join('\n'); } catch (error) { return error.message; }
    };
    return `${tail('node.log')}\n${tail('node.out')}`;
  }

  // The same block hash and state root on every node (of those that `which` lets through) at the highest number that all have.
  async agree(ms = 10_000, which = () => true) {
    let seen = [];
    await until('all nodes agree', ms, async () => {
      seen = this.status().filter(which);
      return new Set(seen.map(node => `${node.block_number} ${node.block_hash} ${node.state_root}`)).size === 1 && seen[0].block_hash;
    });
    return seen[0];
  }
  // The first of the nodes `allowed` that leads within two seconds.
  async leaderAmong(allowed) {
    let leader;
    await until(`one of the nodes ${allowed} leads`, 2000, async () => {
      leader = JSON.parse(await rpc(this.native(0), 'getConsensusStatus', 'group0', '')).leaderIndex;
      return allowed.includes(leader);
    });
    return leader;
  }
  stop() { this.run('chain', 'stop', this.dir); }
  remove() {
    for (const server of Object.values(this.startedServers ?? {})) server.kill?.();
    rmSync(join(this.dir, '..'), { recursive: true, force: true, maxRetries: 5 });
  }
  end() {
    noteEnded(this);
    try { this.stop(); } finally { this.remove(); }
  }
}

// A change of a configuration's text: the first line of that key.
export const setKey = (key, value) => text => text.replace(new RegExp(`^${key} = .*$`, 'm'), `${key} = ${value}`);

// Runs `body` as a scenario on the chain that `open` returns. Prints the nodes' logs if it fails, and always removes the chain.
export function chainScenario(name, open, body) {
  return scenario(name, async () => {
    const chain = await open();
    const endIfRunning = () => { if (started.has(chain)) chain.end(); };
    process.on('exit', endIfRunning);
    try {
      await body(chain);
    } catch (error) {
      console.log(name, error); // chain.end() may throw another error, which would hide this one
      for (let i = 0; i < chain.count; i++) console.log(`--- node${i}\n${chain.lastLines(i)}`);
      throw error;
    } finally {
      process.off('exit', endIfRunning);
      chain.end();
    }
  });
}

// Runs `body` as a scenario on a new chain. `options` are those of Chain.make().
export const accept = (name, options, body) => chainScenario(name, () => Chain.make(options), body);

export function assert(condition, text) { if (!condition) throw new Error(text); }
export const option = (name, fallback) => { const at = process.argv.indexOf(`--${name}`); return at < 0 ? fallback : typeof fallback === 'string' ? process.argv[at + 1] : Number(process.argv[at + 1]); };

// A pause between the transactions of a background client, for tests that share the machine.
export const clientPauseMs = option('client-pause-ms', 0);

// The funded accounts: the well-known test mnemonic.
const wallet = ethers.HDNodeWallet.fromPhrase('test test test test test test test test test test test junk', '', "m/44'/60'/0'/0");
export const accounts = Array.from({ length: 10 }, (_, i) => wallet.deriveChild(i));

export function transfer(account, nonce, to, value = 1n) {
  return account.signTransaction({ type: 2, chainId: 20200, nonce, to, value, gasLimit: 21000, maxFeePerGas: 0, maxPriorityFeePerGas: 0 });
}
