// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The chain on which runbooks are executed, and what must hold after each of them.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { get, rpc, until } from '../harness/chain.mjs';
import { Shell } from '../harness/shell.mjs';
import { startServers } from '../harness/site/servers.mjs';

const kPorts = { p2p: 30300, rpc: 20200, web3: 8545, console: 8600 };

export class Node {
  /** `owner` is the directory of its organisation or chain, and `offset` is added to the default ports. */
  constructor(owner, name, offset) {
    Object.assign(this, { owner, name, offset, dir: `${owner}/${name}`, backup: `backups/${owner}-${name}` });
    this.nativePort = kPorts.rpc + offset;
    this.consolePort = kPorts.console + offset;
    this.gatewayConsolePort = this.consolePort;
  }
  /** Once the node has an access policy, `tokenFile` names its rpc.token. */
  get native() { return `http://127.0.0.1:${this.nativePort}${this.tokenFile ? `/key/${readFileSync(this.tokenFile, 'utf8').trim()}` : ''}`; }
  get web3() { return `http://127.0.0.1:${kPorts.web3 + this.offset}`; }
  get p2pPort() { return kPorts.p2p + this.offset; }
  /** What the manual's examples stand for when this node's operator reads them. */
  get names() {
    return {
      './node0': `./${this.dir}`, 'node0/groups': `${this.dir}/groups`, './mychain/node0': `./${this.dir}`,
      './mychain': `./${this.owner}`, '/mnt/backups/node0-monday': this.backup, './recovery.key': `./${this.owner}/recovery.key`,
    };
  }
  page(path, port = this.consolePort) { return get(`http://127.0.0.1:${port}${path}`); }
  async metric(series, port) {
    const line = (await this.page('/metrics', port)).text.split('\n').find(one => one.startsWith(`${series} `));
    return line === undefined ? undefined : Number(line.split(' ').at(-1));
  }
}

const portOptions = offset => Object.entries(kPorts).map(([name, port]) => `--${name}-port ${port + offset}`).join(' ');

export class Network {
  shell = new Shell();
  nodes = [];
  receipts = [];
  senders = {};

  /** `banks` lists the number of nodes of each organisation. Without it, `hanse chain new` creates four nodes. */
  async create({ banks, groups = ['group0', 'group1'], options = '' }) {
    this.groups = groups.map(group => group.split(':')[0]);
    this.groupOptions = groups.map(group => `--group ${group}`).join(' ');
    mkdirSync(this.path('backups'));
    writeFileSync(this.path('empty.hex'), '60016000f3');
    writeFileSync(this.path('password'), 'a password for the test\n', { mode: 0o600 });
    for (const [i, group] of groups.entries())
      this.senders[this.groups[i]] = (await this.run(`hanse account new ${group.endsWith(':sm') ? '--sm' : ''}`)).match(/0x\w{40}/)[0];
    if (banks) await this.assemble(banks, options);
    else await this.run(`hanse chain new mychain --remote-clients open ${this.groupOptions} ${options}`);
    if (!banks) this.nodes = [0, 1, 2, 3].map(i => new Node('mychain', `node${i}`, i));
    await Promise.all(this.owners.map(owner => this.run(`hanse chain start ${owner}`)));
    this.margin = Math.floor((this.nodes.length - 1) / (options.includes('raft') ? 2 : 3));
    await this.assertRecovered();
  }

  async assemble(banks, options) {
    for (const [i, count] of banks.entries()) {
      const owner = `bank-${'abcd'[i]}`;
      await this.run(`hanse org new ${owner} --name ${owner}`);
      for (let k = 0; k < count; k++) {
        await this.run(`hanse node request ${owner} --host 127.0.0.1 --remote-clients open ${portOptions(10 * i)} ${this.groupOptions}`);
        this.nodes.push(new Node(owner, `node${k}`, 10 * i + k));
      }
    }
    for (const owner of this.owners) await this.run(`hanse chain assemble ${owner} */*.request ${options}`);
  }

  get owners() { return [...new Set(this.nodes.map(node => node.owner))]; }
  /** The node that meets with the disaster: the last node of the first organisation. */
  get victim() { return this.nodes.filter(node => node.owner === this.owners[0]).at(-1); }
  path(...parts) { return join(this.shell.directory, ...parts); }
  read(...parts) { return readFileSync(this.path(...parts), 'utf8'); }
  delete(...parts) { rmSync(this.path(...parts), { recursive: true, force: true }); }
  async run(script, statuses) { return (await this.shell.finish(this.shell.start(script), '…', statuses)).stdout; }
  setting(dir, key) { return this.read(dir, 'config.ini').match(new RegExp(`^${key} = (.*)`, 'm'))[1]; }
  async servers() { return this.startedServers ??= await startServers(this.shell.directory); }

  async everyNode(condition) {
    const results = await Promise.all(this.nodes.flatMap(node => this.groups.map(group => condition(node, group))));
    return results.every(Boolean);
  }

  async crash(node) {
    const pid = Number(this.read(node.dir, 'node.pid'));
    process.kill(pid, 'SIGKILL');
    await until(`${node.dir} has exited`, 10_000, () => !existsSync(`/proc/${pid}`));
  }

  /** Commits a transaction in every group through `node`. */
  async commit(node = this.nodes[0]) {
    await Promise.all(this.groups.map(async group => {
      const output = await this.run(`hanse contract deploy empty.hex --from ${this.senders[group]} --rpc ${node.native} --group ${group} -o json`);
      this.receipts.push({ group, hash: output.match(/0x[0-9a-f]{64}/)[0] });
    }));
  }

  async assertFaultTolerance(node, group) {
    const view = {
      weights: (await rpc(node.native, 'getSealerList', group, '')).map(sealer => sealer.weight),
      observers: await rpc(node.native, 'getObserverList', group, ''),
      margin: await node.metric(`hanse_quorum_margin{group="${group}"}`),
      votesLost: await node.metric(`hanse_votes_lost{group="${group}"}`),
      readiness: (await node.page('/readyz')).status,
    };
    const expected = { weights: this.nodes.map(() => 1), observers: [], margin: this.margin, votesLost: 0, readiness: 200 };
    assert.deepEqual(view, expected, `${group} at ${node.dir}: ${JSON.stringify(view)}`);
    return true;
  }

  /** Every group commits, every node has every receipt, and as many sealers may fail as at the start. */
  async assertRecovered() {
    await until('the fault tolerance is back', 60_000, () => this.everyNode((node, group) => this.assertFaultTolerance(node, group)));
    await this.commit(this.victim);
    for (const { group, hash } of this.receipts) {
      const hasReceipt = (node, id) => id !== group || rpc(node.native, 'getTransactionReceipt', group, '', hash, false);
      await until(`every node has the receipt of ${hash}`, 30_000, () => this.everyNode(hasReceipt));
    }
  }

  /** Shows that the victim really votes: the groups commit while another sealer is down. */
  async assertToleratesFailure() {
    const other = this.nodes.find(node => node !== this.victim);
    assert(other, 'there is no other sealer');
    await this.run(`hanse chain stop ${other.dir}`);
    await this.commit(this.victim);
    await this.run(`hanse chain start ${other.dir}`);
    await this.assertRecovered();
  }

  async close() {
    for (const node of this.nodes) await this.run(`hanse chain stop ${node.dir}`, [0, 1]);
    for (const server of Object.values(this.startedServers ?? {})) await server.kill();
    this.shell.remove();
  }
}
