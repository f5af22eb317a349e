// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sessions on one Pro site with one RPC service and one gateway, in the default or the production configuration.
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { clientMetric, kAdminRole, newKey, writePolicy, writeWeb3Certificate } from '../tests/e2e/harness/access.mjs';
import { Chain, assert, freePorts, now, sleep, until } from '../tests/e2e/harness/chain.mjs';
import { Pair } from '../tests/e2e/harness/site/pair.mjs';
import { settle, waitForIndex } from './node-processes.mjs';
import { Session, batch } from './session.mjs';
import { restoreIndex, restoreState } from './state-cache.mjs';

const kTimeoutMs = 1_800_000;
const kSampleEveryMs = 500;
const kEtcdDefaults = ['--heartbeat-interval', '100', '--election-timeout', '1000'];
const kCopyLine = /started replicating to the standby|copying all databases to the standby/g;
const kLossLine = /(?:lost the standby|stepping down as primary).*/g;

export class DefaultSite extends Session {
  chainArgs = [];
  others = {};

  get processes() { return { ...this.running, ...this.others }; }
  get urls() { return [this.chain.web3(0)]; }
  get directory() { return join(this.chain.dir, 'node0'); }

  async start(senders) {
    this.chain = await Chain.make({ program: this.program, nodes: 1, form: 'air', args: this.chainArgs });
    await this.configure(await restoreState(this, 1));
    this.chain.start();
    this.running = Object.fromEntries(this.chain.processes().map(one => [one.name, one.pid]));
    await this.addSenders(senders);
    await this.drain();
  }

  async configure() {
    this.chain.run('site', 'split', this.directory, '--rpcs', '1', '--gateways', '1', '--site-port', String(await freePorts(28500, 16)));
  }

  drain() { return settle(Object.values(this.running)); }
  finish() { return {}; }
  discard() { this.chain?.end(); }
}

// Adds TLS on the Web3 port, an API key, the audit log, encryption at rest, the console's index and a standby.
export class ProductionSite extends DefaultSite {
  chainArgs = ['--console', 'viewer'];
  isWatching = false;

  get urls() { return [this.chain.web3(0).replace('http:', 'https:')]; }

  async configure(state) {
    const { chain, directory } = this;
    await restoreIndex(chain, state);
    const { key, entry } = newKey();
    writePolicy(chain, 0, `${kAdminRole}\n[role app]\nclasses = *\n\n[client bench]\nrole = app\nkeys = ${entry}\n`);
    this.credentials = { HANSE_RPC_TOKEN: key, HANSE_RPC_CA: writeWeb3Certificate(chain, 0) };
    const password = join(chain.dir, '../password');
    writeFileSync(password, randomBytes(32).toString('hex'), { mode: 0o600 });
    chain.run('encryption', 'on', directory, '--encrypt-password-file', password);
    const pair = await Pair.prepare(chain, kEtcdDefaults);
    chain.run(...pair.split);
    chain.run(...pair.addStandby);
    this.others = { etcd: chain.startedServers.etcd.child.pid };
  }

  async start(senders) {
    await super.start(senders);
    this.logAtStart = this.readLog();
    assert(this.logAtStart.match(kCopyLine), `the node's log lacks the first copy, so later ones cannot be counted: ${kCopyLine}`);
    this.isWatching = true;
    this.watching = this.watchStandby();
  }

  readLog() { return readFileSync(join(this.directory, 'log/node.log'), 'utf8'); }
  async isInSync() { return await this.metric(0, 'hanse_standby_in_step') === 1; }

  // Returns the seconds during which the node did not report its standby as in sync.
  async watchStandby() {
    let ms = 0;
    while (this.isWatching) {
      const start = now();
      await sleep(kSampleEveryMs);
      if (!await this.isInSync().catch(() => false)) ms += now() - start;
    }
    return ms / 1000;
  }

  async drain() {
    await until('the standby is in sync', kTimeoutMs, () => this.isInSync());
    await waitForIndex(this.chain);
    await super.drain();
  }

  // Checks that the features were in force, and returns what happened to the standby since start().
  async finish() {
    this.isWatching = false;
    const outOfSyncSeconds = await this.watching;
    const log = this.readLog();
    assert(log.startsWith(this.logAtStart), "the node's log was rotated, so the standby's losses cannot be counted");
    const lines = pattern => log.slice(this.logAtStart.length).match(pattern) ?? [];
    const records = await clientMetric(this.chain, 0, 'hanse_audit_records_total');
    assert(records >= this.committed / batch, `the audit log has ${records} records for ${this.committed} transactions`);
    return { standby: { losses: lines(kLossLine), copies: lines(kCopyLine).length, outOfSyncSeconds } };
  }

  discard() {
    this.isWatching = false;
    super.discard();
  }
}
