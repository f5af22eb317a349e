// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An exporter that follows a group into CSV files while the operator works on the network.
import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Export } from '../export/context.mjs';
import { assert } from '../harness/chain.mjs';
import { eventually } from './invariants.mjs';

export class GroupExporter {
  #source;
  #process;

  constructor(directory, group) {
    mkdirSync(directory);
    this.target = new Export(directory);
    this.group = group;
  }

  // Checks that the exporter still runs and catches up. It is restarted only if its source has changed.
  async checkProgress() {
    assert(this.#process?.status === undefined, `the exporter stopped: ${this.#process?.stderr}`);
    const sources = this.group.nodes.flatMap(node => node.exportSources);
    if (!sources.includes(this.#source)) {
      await this.stop();
      [this.#source] = sources;
      const source = [this.#source, `group = ${this.group.id}`];
      this.target.configure({ source, sink: ['type = csv', 'path = csv'], options: 'commit_interval_ms = 500' });
      this.#process = this.target.start();
    }
    const { blockNumber } = this.group.load.acknowledged.at(-1);
    await eventually(`the export does not reach block ${blockNumber}`, async () =>
      assert((await this.target.report('status')).exported_block >= blockNumber, this.#process.stderr));
  }

  // Checks that each acknowledged transaction is exported once. The load must be paused.
  async checkRows() {
    await this.checkProgress();
    await this.#process.stop();
    await this.target.json('verify', '--all');
    const directory = join(this.target.directory, 'csv/transactions');
    const files = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter(name => name.endsWith('.csv'));
    const text = files.map(name => readFileSync(join(directory, name), 'utf8')).join('');
    for (const { hash } of this.group.load.acknowledged) assert(text.split(hash).length === 2, `${hash} is not exported exactly once`);
  }

  stop() { return this.#process?.stop('SIGKILL'); }
}
