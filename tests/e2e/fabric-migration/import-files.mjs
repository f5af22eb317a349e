// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse migrate import --files`, with intact, incomplete and forged files. No Fabric node needs to run.
import assert from 'node:assert/strict';
import { statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { now, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { load } from '../fabric/channel.mjs';
import { blockFile, writeBlocks } from './block-files.mjs';
import { readTree } from './directories.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { changeCode, changeCommitHash, changeEnvelope, changeEnvelopeAndDataHash, signAs } from './forgery.mjs';
import { expectStatus } from './hanse-peer.mjs';
import { expectView } from './ledger-view.mjs';

const { genesisLike } = await load('facts/genesis.mjs');
const { setValue } = await load('wire/configuration.mjs');
const { lifecycleProposal, lifecycleResult } = await load('wire/lifecycle.mjs');
const { common, decode, orderer } = await load('wire/messages.mjs');

const addPeer = ({ network }) => network.addHansePeer(network.orgs[0]);
const importFiles = async (node, files) => expectStatus(0, await node.migrate('import', ['--files', files]));

// Asserts that a command reported an error that matches the pattern. A crash does not count.
export function expectRejection(result, pattern) {
  assert(result.status > 0, `the command did not report an error: ${result.text}`);
  assert.match(result.json?.error?.text ?? '', pattern, `the error does not match ${pattern}: ${result.text}`);
}

// A peer installs the imported packages in the background, after it has started to listen.
async function startWithPackages({ network, packages }, node) {
  const kQuery = 'QueryInstalledChaincodes';
  await node.start();
  await until(`${node.name} has installed the imported packages`, kWithinMs, async () => {
    const response = await node.client.process(lifecycleProposal(network, kQuery, {}, { signer: node.org.admin, channel: '' }));
    assert.deepEqual(lifecycleResult(kQuery, response).installedChaincodes.map(one => one.packageId).sort(), packages.map(one => one.id).sort());
    return true;
  });
}

// Starts a peer, asserts that it serves the same as the Fabric peer, and stops it.
export async function expectServes(source, node) {
  await startWithPackages(source, node);
  await expectView(node, source.view).finally(() => node.stop());
}

async function importWhole(source) {
  const before = readTree(source.files);
  for (const extension of ['ldb', 'log']) {
    const isFilled = ([path, bytes]) => path.includes('pvtdataStore') && path.endsWith(`.${extension}`) && bytes.length > 0;
    assert(Object.entries(before).some(isFilled), `the private data store has no .${extension} file`);
  }
  const node = await addPeer(source);
  const report = await importFiles(node, source.files);
  source.expectImported(report);
  source.expectReplayedAll(report);
  assert.equal(report.packages, source.packages.length);
  assert(report.private_values > 0, 'no private value was imported');

  const again = await importFiles(node, source.files);
  source.expectImported(again);
  assert.deepEqual([again.blocks, again.transactions, again.private_values], [0, 0, 0]);
  assert.deepEqual(readTree(source.files), before, 'the import changed the source directory');

  await startWithPackages(source, node);
  await expectView(node, source.view);
  expectRejection(await node.migrate('import', ['--files', source.files]), /running|stop/);
  await node.stop();
}

async function resumeAfterIncompleteCopies(source) {
  const { channel } = source.network;
  const node = await addPeer(source);
  const blocks = source.blocks();
  const half = blocks.length >> 1;
  const shorter = await importFiles(node, source.copyWith(blocks.slice(0, half)));
  assert.deepEqual([shorter.height, shorter.commit_hash], [half, source.view.results[half - 1].commitHash]);

  // Fabric starts a new block file at 64 MB. Here the second file starts early, and its last record is torn.
  const torn = source.copyWith(blocks.slice(0, half + 2));
  writeBlocks(torn, channel, blocks.slice(half + 2), 1);
  truncateSync(blockFile(torn, channel, 1), statSync(blockFile(torn, channel, 1)).size - 10);
  const tornTree = readTree(torn);
  const second = await importFiles(node, torn);
  assert.deepEqual([second.height, second.blocks], [source.height - 1, source.height - 1 - half]);
  assert.deepEqual(readTree(torn), tornTree, 'the import changed the torn file');

  const last = await importFiles(node, source.files);
  source.expectImported(last);
  assert.equal(last.blocks, 1);
  await expectServes(source, node);
}

// Each attempt runs a little longer than the one before, until one completes.
async function resumeAfterKills(source) {
  const [timed, node] = [await addPeer(source), await addPeer(source)];
  const start = now();
  await importFiles(timed, source.files);
  const stepMs = Math.ceil((now() - start) / 12);
  let kills = 0;
  for (;;) {
    const result = await node.migrate('import', ['--files', source.files], { killAfterMs: stepMs * (kills + 1) });
    if (result.signal !== 'SIGKILL') {
      source.expectImported(expectStatus(0, result));
      console.log(`after ${kills} kills, the last attempt imported ${result.json.blocks} of ${source.height} blocks`);
      break;
    }
    kills++;
  }
  assert(kills > 0, 'no attempt was killed');
  await expectServes(source, node);
}

// One peer is offered each forgery, at a later block each time. It must keep none of them.
async function rejectForgedBlocks(source) {
  const { network } = source;
  const forgeries = [changeEnvelope, changeEnvelopeAndDataHash, blocks => signAs(network.orgs[0].node, blocks), changeCode, changeCommitHash];
  const node = await addPeer(source);
  for (const [i, forge] of forgeries.entries()) {
    const number = 3 + 2 * i;
    const blocks = source.blocks().slice(0, number + 1);
    forge(blocks);
    expectRejection(await node.migrate('import', ['--files', source.copyWith(blocks)]), new RegExp(`block ${number}\\b`, 'i'));
  }
  source.expectImported(await importFiles(node, source.files));
  await expectServes(source, node);
}

async function rejectOtherChannels(source) {
  const { genesis } = source.network;
  const node = await addPeer(source);
  const copyWithGenesis = options => source.copyWith([decode(common.Block, genesisLike(genesis, options))]);
  expectRejection(await node.migrate('import', ['--files', copyWithGenesis({ channel: 'other' })]), /\bother\b/);
  expectRejection(await node.migrate('import', ['--files', source.copyWith(source.blocks(), 'other')], { channel: 'other' }), /mychannel/);
  expectRejection(await node.migrate('import', ['--files', source.files], { channel: 'absent' }), /absent/);
  expectRejection(await node.migrate('import', ['--files', join(source.files, 'absent')]), /absent/);
  const report = await importFiles(node, source.files);
  source.expectImported(report);
  source.expectReplayedAll(report);

  // This channel has the same name, but another genesis block.
  const namesake = copyWithGenesis({ change: root => setValue(root.groups.Orderer, 'BatchTimeout', orderer.BatchTimeout, { timeout: '7s' }) });
  expectRejection(await node.migrate('import', ['--files', namesake]), /block|ledger/);
}

export async function testFileImport(name, source) {
  await scenario(`${name}: imports a stopped peer's files and does not change them`, () => importWhole(source));
  await scenario(`${name}: resumes after a shorter copy and a torn record`, () => resumeAfterIncompleteCopies(source));
  await scenario(`${name}: resumes after SIGKILL`, () => resumeAfterKills(source));
  await scenario(`${name}: rejects forged blocks, codes and commit hashes`, () => rejectForgedBlocks(source));
  await scenario(`${name}: rejects the blocks of another channel`, () => rejectOtherChannels(source));
}
