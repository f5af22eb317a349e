// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse migrate import` from a running Fabric peer, and then from its files.
import assert from 'node:assert/strict';
import { scenario } from '../harness/runner.mjs';
import { load } from '../fabric/channel.mjs';
import { expectStatus } from './hanse-peer.mjs';
import { expectRejection, testFileImport } from './import-files.mjs';
import { expectView } from './ledger-view.mjs';
import { withLiveSource } from './live-source.mjs';
import { selectNetworks } from './versions.mjs';

const { install } = await load('wire/lifecycle.mjs');

async function importFromPeer(source) {
  const { network } = source;
  const [org] = network.orgs;
  const node = await network.addHansePeer(org);
  const report = expectStatus(0, await node.migrate('import', ['--peer', org.fabric.address]));
  source.expectImported(report);
  source.expectReplayedAll(report);
  assert.equal(report.packages, 0);
  assert.equal(expectStatus(0, await node.migrate('import', ['--peer', org.fabric.address])).blocks, 0);
  await node.start();
  await install(network, source.packages.at(-1), [{ ...org, peer: node.client }]);
  await expectView(node, source.view);
  await node.stop();
}

async function rejectRunningPeersFiles({ network, files }) {
  const node = await network.addHansePeer(network.orgs[0]);
  expectRejection(await node.migrate('import', ['--files', files]), /running/);
}

export async function run() {
  for (const { name, ...options } of selectNetworks('import', ['raft', 'bft'])) {
    await withLiveSource(options, async source => {
      await scenario(`${name}: imports from a running peer`, () => importFromPeer(source));
      await scenario(`${name}: rejects a running peer's files`, () => rejectRunningPeersFiles(source));
      await source.network.orgs[0].fabric.stop();
      await testFileImport(name, source);
    });
  }
}
