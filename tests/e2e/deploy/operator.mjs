// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One organisation's operator, who has a directory with a deploy.ini and runs `hanse deploy` in it. In the files that
// the tests write, hostN is the harness's hostN and runs nodeN. With --verbose, all output of the commands is printed.
import assert from 'node:assert/strict';
import { copyFileSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hanse, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { start, withHosts } from './hosts.mjs';
import { currentRelease, digestOf } from './releases.mjs';

/** @typedef {import('./hosts.mjs').Host} Host */
/** @typedef {import('./hosts.mjs').Hosts} Hosts */

const kCommandMs = 600_000;

/** @param {Host} host */
export const nodeOf = host => host.name.replace('host', 'node');

export class Operator {
  /** @type {Record<string, Record<string, string | number>>} */ sections = {};
  /** @type {Host[]} */ hosts = [];
  env = process.env;
  program = hanse;
  // Everything that the commands have printed.
  transcript = '';

  /**
   * Runs `hanse deploy init`, and writes a file with one node on each of `own`.
   * @param {Hosts} hosts
   * @param {{ name?: string, own?: Host[], sudo?: boolean }} options
   */
  static async create(hosts, { name = 'bank-a', own = hosts.all, sudo = true } = {}) {
    const operator = new Operator(join(hosts.directory, name), name, sudo);
    const { status, stderr } = await start([hanse, 'deploy', 'init', operator.directory]).done;
    assert.equal(status, 0, stderr);
    rmSync(join(operator.directory, 'access.ini')); // Most stages call the nodes without a credential.
    operator.set('deployment', { release: currentRelease(), ssh_config: hosts.sshConfig, sudo: sudo ? 'yes' : 'no' });
    operator.set('chain', { fund_test_accounts: 'yes' });
    for (const host of own) operator.addNode(host);
    return operator;
  }

  constructor(directory, name, usesSudo = true) {
    this.directory = directory;
    this.name = name;
    this.usesSudo = usesSudo;
    this.file = join(directory, 'deploy.ini');
  }

  // Sets keys of a section and saves the file. The value undefined deletes a key. A release gets its digest.
  set(section, keys) {
    const pinned = 'release' in keys && { release_sha256: existsSync(keys.release ?? '') ? digestOf(keys.release) : undefined };
    this.sections[section] = { ...this.sections[section], ...pinned, ...keys };
    this.save();
  }

  remove(...sections) {
    for (const section of sections) delete this.sections[section];
    this.save();
  }

  save() {
    const linesOf = keys => Object.entries(keys).filter(([, value]) => value !== undefined).map(([key, value]) => `${key} = ${value}\n`);
    writeFileSync(this.file, Object.entries(this.sections).map(([name, keys]) => `[${name}]\n${linesOf(keys).join('')}`).join('\n'));
  }

  addNode(host, keys = {}) {
    if (!this.hosts.includes(host)) this.hosts.push(host);
    this.set(`host ${host.name}`, { ssh: `${this.usesSudo ? 'admin' : 'plain'}@${host.address}` });
    this.set(`node ${nodeOf(host)}`, { host: host.name, ...keys });
  }

  // Gives another operator a file from this directory.
  send(name, receiver) { copyFileSync(join(this.directory, name), join(receiver.directory, name)); }

  // Starts `hanse deploy ARGS`; see start() in hosts.mjs.
  start(...args) {
    if (args.includes('--release')) args.push('--release-sha256', digestOf(args[args.indexOf('--release') + 1]));
    const command = start([this.program, 'deploy', ...args], { cwd: this.directory, env: this.env, timeoutMs: kCommandMs });
    command.done.then(({ status, stdout, stderr }) => {
      const text = `${this.name}$ hanse deploy ${args.join(' ')}\n${stderr}${stdout}(exit status ${status})\n`;
      this.transcript += text;
      if (process.argv.includes('--verbose')) console.log(text);
    });
    return command;
  }

  // Runs `hanse deploy ARGS`, checks that its exit status is `expected` (or one of them), and returns its result.
  async expect(expected, ...args) {
    const { status, stdout, stderr } = await this.start(...args).done;
    const text = stderr + stdout;
    assert.ok([expected].flat().includes(status), `${this.name}: hanse deploy ${args.join(' ')} exited with ${status}, not ${expected}:\n${text}`);
    return { status, stdout, text };
  }

  async text(expected, ...args) { return (await this.expect(expected, ...args)).text; }
  async json(expected, ...args) { return JSON.parse((await this.expect(expected, ...args, '-o', 'json')).stdout); }

  // The Web3 URLs of the nodes.
  urls(hosts = this.hosts) { return Promise.all(hosts.map(host => host.url(8545))); }

  // Resolves when `status` finds nothing amiss, and returns its report.
  async waitUntilClean() {
    let report;
    await until(`the status of ${this.name} is clean`, 60_000, async () => {
      report = await this.json(0, 'status');
      return true;
    });
    return report;
  }

  // Checks that the command changes nothing, both by its own report and by looking at the hosts.
  async assertIdempotent(verb = 'apply') {
    const snapshots = () => Promise.all(this.hosts.map(snapshotOf));
    const before = await snapshots();
    assert.deepEqual((await this.json(0, verb)).steps, []);
    assert.deepEqual(await snapshots(), before);
    await this.waitUntilClean();
  }
}

/**
 * Runs another command than `deploy` in the organisation's directory, and returns its output.
 * @param {Operator} operator
 * @param {string[]} args
 */
export async function runLocally(operator, ...args) {
  const { status, stdout, stderr } = await start([hanse, ...args], { cwd: operator.directory }).done;
  assert.equal(status, 0, `hanse ${args.join(' ')}:\n${stdout}${stderr}`);
  return stdout;
}

/**
 * Lists a host's running nodes, and the inode and change time of each file that `hanse deploy` manages. The lock, and
 * what a node writes by itself, are left out.
 * @param {Host} host
 */
export async function snapshotOf(host) {
  const files = await host.run(`find /opt /var/lib/hanse /etc/systemd/system /home/plain/.local /home/plain/.config \\
    \\( -path '*/groups/*/data*' -o -name 'audit-*.jsonl' -o -name checkpoint.audit -o -name journal -o -name groups.report -o -name fabric -o -name fabric.joined -o -name log -o -name lock \\) -prune -o ! -type d -printf '%p %i %C@\\n' 2>/dev/null | sort`);
  return { processes: await processesOf(host), files: files.split('\n').filter(line => line !== '') };
}

/**
 * Returns the processes that run in units named hanse@NAME, as /proc shows them.
 * @param {Host} host
 */
export async function processesOf(host) {
  const lines = await host.run(`for cgroup in $(grep -l 'hanse@.*[.]service' /proc/[0-9]*/cgroup 2>/dev/null); do
      cd "\${cgroup%/*}" && echo "\${PWD##*/} $(stat -c %U .) $(grep -o -m1 '/releases/[^/]*' maps)"
    done 2>/dev/null || true`);
  return lines.split('\n').filter(line => line !== '').map(line => {
    const [pid, user, path = ''] = line.split(' ');
    return { pid, user, release: path.split('/').at(-1) };
  });
}

/**
 * Returns the only process of each host.
 * @param {Host[]} hosts
 */
export function nodesOf(hosts) {
  return Promise.all(hosts.map(async host => {
    const processes = await processesOf(host);
    assert.equal(processes.length, 1, `${host.name} runs ${JSON.stringify(processes)}`);
    return processes[0];
  }));
}

/**
 * Runs `body` on new hosts. The first four already run a chain of bank-a, which `prepare` may configure.
 * @template T
 * @param {Parameters<typeof withHosts>[0] & { sudo?: boolean, prepare?: (operator: Operator, hosts: Hosts) => void }} options
 * @param {(operator: Operator, hosts: Hosts) => Promise<T>} body
 */
export function withChain({ sudo = true, prepare = () => {}, ...options }, body) {
  return withHosts({ linger: !sudo, ...options }, async hosts => {
    const operator = await Operator.create(hosts, { own: hosts.all.slice(0, 4), sudo });
    prepare(operator, hosts);
    await operator.expect(0, 'apply');
    return body(operator, hosts);
  });
}

/**
 * Like withChain(), for a `body` that runs several scenarios on one chain. Reports a failure to set the chain up as a
 * failed scenario.
 * @param {string} name
 * @param {Parameters<typeof withChain>[0]} options
 * @param {Parameters<typeof withChain>[1]} body
 */
export async function scenariosOnChain(name, options, body) {
  await withChain(options, body).catch(error => scenario(`${name}: setting up`, () => Promise.reject(error)));
}
