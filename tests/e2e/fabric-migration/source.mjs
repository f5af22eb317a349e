// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The source of a migration: the files of Org1's Fabric peer, and what that peer served. It comes from a running network or
// from the recording.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { readBlocks, writeBlocks } from './block-files.mjs';
import { History } from './history.mjs';
import { readView } from './ledger-view.mjs';

export class Source {
  // `files` is the peer's fileSystemPath, `view` is the result of readView(), and `packages` are those of the History.
  constructor(network, { files, view, packages }) {
    Object.assign(this, { network, files, view, packages });
    this.height = view.height;
    this.commitHash = view.results.at(-1).commitHash;
  }

  // Writes the history on a started network, and leaves all nodes running. The peer restarts halfway, which makes LevelDB move
  // its journal into a table file.
  static async generate(network) {
    const history = new History(network);
    const { fabric } = network.orgs[0];
    await history.writeFirstPart();
    await fabric.restart();
    await history.writeSecondPart();
    return new Source(network, { files: fabric.files, view: await readView(fabric), packages: history.packages });
  }

  blocks() { return readBlocks(this.files, this.network.channel); }

  // Returns a copy of the peer's files, in which the channel has these blocks.
  copyWith(blocks, channel = this.network.channel) {
    const copy = mkdtempSync(join(this.network.directory, 'copy-'));
    cpSync(this.files, copy, { recursive: true });
    writeBlocks(copy, channel, blocks);
    return copy;
  }

  // Returns the number of transactions in the blocks from `first` on.
  transactionCount(first = 0) { return this.view.results.slice(first).reduce((sum, { codes }) => sum + codes.length, 0); }

  // Asserts that the JSON of `migrate import` reports the whole ledger.
  expectImported(report) {
    assert.equal(report.height, this.height);
    assert.equal(report.commit_hash, this.commitHash);
    assert.equal(report.missing_private_values, 0);
  }

  // Asserts that an import replayed every block. The genesis block creates the ledger, and is not counted.
  expectReplayedAll(report) { assert.deepEqual([report.blocks, report.transactions], [this.height - 1, this.transactionCount(1)]); }
}
