// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps that recovery tests share. An Operator remembers every receipt, and checks that none is lost.
import assert from 'node:assert/strict';
import { readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { get, rpc, until } from '../harness/chain.mjs';

export const kWithinMs = 60_000;

export class Operator {
  receipts = [];
  joinedBySnapshot = [];   // these nodes have no earlier receipts

  constructor(chain) {
    this.chain = chain;
    this.everyone = [...Array(chain.count).keys()];
    writeFileSync(this.path('empty.hex'), '60016000f3');
    writeFileSync(this.path('password'), 'a password of some length', { mode: 0o600 });
  }

  path(name) { return join(this.chain.dir, '..', name); }
  node(i) { return join(this.chain.dir, `node${i}`); }
  data(i, group = 'group0') { return join(this.node(i), 'groups', group, 'data'); }
  height(i, group = 'group0') { return rpc(this.chain.native(i), 'getBlockNumber', group, ''); }
  start(...nodes) { for (const i of nodes) this.chain.run('chain', 'start', this.node(i)); }
  backUp(i) { this.chain.run('backup', this.node(i), this.path(`backup${i}`)); }
  restore(i, ...options) { return this.chain.json('restore', this.path(`backup${i}`), this.node(i), ...options); }
  deleteData(i, group) { rmSync(this.data(i, group), { recursive: true, force: true }); }

  loseDisk(i, group) {
    this.deleteData(i, group);
    renameSync(`${this.data(i, group)}.initialised`, `${this.data(i, group)}.lost`);
  }

  damage(i) {
    for (const name of readdirSync(this.data(i)).filter(one => one.startsWith('MANIFEST'))) writeFileSync(join(this.data(i), name), 'x'.repeat(99));
  }

  async page(i, path) {
    const { status, text } = await get(`${this.chain.console(i)}/${path}`);
    return `${status} ${text}`;
  }

  shows(i, path, pattern) {
    return until(`node${i} shows ${pattern}`, kWithinMs, async () => {
      assert.match(await this.page(i, path), pattern);
      return true;
    });
  }

  async commit(i = 0, group = 'group0') {
    const result = await this.chain.jsonLater('contract', 'deploy', this.path('empty.hex'), '--from', 'test9', '--rpc', this.chain.native(i), '--group', group);
    this.receipts.push({ group, hash: JSON.stringify(result).match(/0x[0-9a-f]{64}/)[0] });
  }

  async hasReceipts(i, group = 'group0') {
    if (this.joinedBySnapshot.includes(i)) return;
    for (const { hash } of this.receipts.filter(one => one.group === group))
      await until(`node${i} has ${hash}`, kWithinMs, () => rpc(this.chain.native(i), 'getTransactionReceipt', group, '', hash, false));
  }

  async continues(nodes = this.everyone, group = 'group0') {
    this.chain.start();
    await this.shows(nodes[0], `readyz?group=${group}`, /^200/);
    await this.commit(nodes[0], group);
    for (const i of nodes) await this.hasReceipts(i, group);
  }

  // A node that has lost its votes needs further blocks.
  async allVote() {
    const votes = async i => !(await this.page(i, 'problems')).includes('votes_lost');
    await until('every node votes', kWithinMs, async () => {
      await this.commit();
      return (await this.chain.all(votes)).every(Boolean);
    });
    for (const i of this.everyone) await this.hasReceipts(i);
  }
}
