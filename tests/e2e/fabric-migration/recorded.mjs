// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Imports, checks and follows a recorded history, without Fabric's binaries. With `--record`, it first records the history again.
import assert from 'node:assert/strict';
import { testFileCheck } from './check-files.mjs';
import { testFollowingMocks } from './follow-mocks.mjs';
import { testFileImport } from './import-files.mjs';
import { withLiveSource } from './live-source.mjs';
import { withRecordedSource, writeRecording } from './recording.mjs';
import { selectNetworks } from './versions.mjs';

const kName = 'fabric migration, recorded';

function record() {
  const [options] = selectNetworks('recording', ['raft']);
  assert(options, '--record needs --fabric-bin DIR');
  return withLiveSource(options, async source => {
    await source.network.orgs[0].fabric.stop();
    writeRecording(source);
  });
}

export async function run() {
  if (process.argv.includes('--record')) await record();
  await withRecordedSource(async source => {
    await testFileImport(kName, source);
    await testFileCheck(kName, source);
    await testFollowingMocks(kName, source);
  });
}
