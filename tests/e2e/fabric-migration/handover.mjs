// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A network of two organisations moves completely to Hanse and back, while a client keeps submitting transactions.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { scenario } from '../harness/runner.mjs';
import { load } from '../fabric/channel.mjs';
import { kWithinMs } from './fabric-nodes.mjs';
import { HanseOrderer } from './hanse-orderer.mjs';
import { expectStatus } from './hanse-peer.mjs';
import { History } from './history.mjs';
import { expectResults, readResults } from './ledger-view.mjs';
import { FabricNetwork, fabricVersion, networkScenario, withNetwork } from './network.mjs';
import { all, expectReady, expectRejections, fetchConfigBlock, handBack, handOver, obstaclesIn, provokeFiller, rejoin, setMaintenance } from './orderer-steps.mjs';
import { selectNetworks } from './versions.mjs';

const { install } = await load('wire/lifecycle.mjs');
const { common, encode, peer } = await load('wire/messages.mjs');
const { until } = await load('wire/network.mjs');
const { signPayload } = await load('wire/transactions.mjs');

// Writes one new key after another through a gateway, with a private value. It retries a failed transaction as a new one.
class Client {
  acknowledged = [];
  #isRunning = true;
  #lastMs = Date.now();
  #longestWaitMs = 0;

  constructor(network, gateway) {
    Object.assign(this, { network, gateway });
    this.done = this.#run();
  }

  async #run() {
    for (let i = 0; this.#isRunning; i++) {
      await this.#write(`client${i}`).catch(error => { this.lastError = error; });
      await sleep(100);
    }
  }

  async #write(key) {
    const { client } = this.gateway;
    const proposed = this.network.propose([['put', key, 'value'], ['put', key, 'private value', 'shared']]);
    await client.submit(proposed, signPayload(proposed.signer, (await client.endorse(proposed)).payload));
    if ((await client.commitStatus(proposed, 2000)).result !== peer.TxValidationCode.VALID) return;
    this.acknowledged.push(key);
    this.#longestWaitMs = Math.max(this.#longestWaitMs, Date.now() - this.#lastMs);
    this.#lastMs = Date.now();
  }

  // Waits for more commits, and prints the longest wait for one since the last call.
  async expectProgress(step, commitCount = 3) {
    const count = this.acknowledged.length + commitCount;
    await until(`the client commits after: ${step}`, 2 * kWithinMs, () => this.acknowledged.length >= count)
      .catch(error => { throw new Error(`${error.message}; the client's last error: ${this.lastError?.message}`); });
    console.log(`${step}: the client waited at most ${this.#longestWaitMs} ms`);
    this.#longestWaitMs = 0;
  }

  stop() {
    this.#isRunning = false;
    return this.done;
  }

  expectWritesAt(node) {
    const reads = this.acknowledged.flatMap(key => [['get', key], ['get', key, 'shared']]);
    const expected = this.acknowledged.flatMap(() => ['value', 'private value']);
    return until(`${node.name} has all acknowledged writes`, 2 * kWithinMs, async () => {
      assert.deepEqual(await this.network.read(node, reads), expected);
      return true;
    });
  }
}

async function copyAndHandOver(network) {
  for (const result of await all(network.hanseOrderers, node => node.import()))
    assert.deepEqual(obstaclesIn(result), ['the channel is not in maintenance mode', 'the Fabric orderer is running']);
  await handOver(network);
}

function checkAndHandBack(network) {
  const [first] = network.hanseOrderers;
  return handBack(network, async () => {
    assert.match((await first.export({ wal: first.files })).text, /pass the orderer's Consensus.WALDir/);
    if (network.consensus === 'raft') assert.match((await first.export({ snap: first.files })).text, /pass the orderer's Consensus.SnapDir/);
    const empty = mkdtempSync(join(network.directory, 'empty-'));
    assert.match((await first.export({ files: empty })).text, /has no blocks for it; check --files/);
    await all(network.fabricOrderers, node => node.start());
    assert.match((await first.maintenance('off')).text, /resuming would fork the channel/);
    await all(network.fabricOrderers, node => node.stop());
    expectStatus(0, await first.export());
  });
}

// Until Hanse has ordered a block, Fabric's orderers can simply start again.
async function abandonHandOver({ fabricOrderers, hanseOrderers }) {
  await all(hanseOrderers, node => node.import());
  await setMaintenance(hanseOrderers[0], fabricOrderers, 'on');
  await all(fabricOrderers, node => node.stop());
  expectReady(await all(hanseOrderers, node => node.import()));
  await all(hanseOrderers, node => node.start());
  await all(hanseOrderers, node => node.stop());
  await all(fabricOrderers, node => node.start());
  await setMaintenance(hanseOrderers[0], fabricOrderers, 'off');
}

async function serveFabricPeers(network, history, client) {
  const { hanseOrderers } = network;
  await expectRejections(hanseOrderers[0]);
  const filler = await provokeFiller(hanseOrderers[0]);
  for (const node of network.fabricPeers) await network.waitForHeight(node, filler + 1);
  await history.writeSecondPart();
  await client.expectProgress("Fabric's peers followed Hanse's orderers");
  await rejoin(hanseOrderers[1], hanseOrderers[0], encode(common.Block, await fetchConfigBlock(hanseOrderers[0])));
  await client.expectProgress('an orderer lost its disk', 40); // It votes again after about 16 blocks.
  await hanseOrderers[0].kill();
  await client.expectProgress('another orderer was killed');
  await hanseOrderers[0].start();
}

async function replacePeers(network, history, client) {
  for (const org of network.orgs) {
    const node = await network.addHansePeer(org);
    expectStatus(0, await node.migrate('import', ['--peer', org.fabric.address]));
    await node.start();
    await install(network, history.packages.at(-1), [{ ...org, peer: node.client }]);
  }
  [client.gateway] = network.hansePeers;
  await client.expectProgress('Hanse peers were added');
  for (const node of network.hansePeers) await client.expectWritesAt(node);
  await all(network.fabricPeers, node => node.stop());
  await client.expectProgress('only Hanse nodes run');
  for (const node of network.hansePeers) await client.expectWritesAt(node);
}

async function restorePeers(network, client) {
  await all(network.fabricPeers, node => node.start());
  [client.gateway] = network.fabricPeers;
  await client.expectProgress("Fabric's peers run again");
  for (const node of network.fabricPeers) await client.expectWritesAt(node);
  const results = await readResults(network.fabricPeers[0], await network.height(network.fabricPeers[0]));
  for (const node of network.hansePeers) await expectResults(node, results);
  await all(network.hansePeers, node => node.stop());
  await client.expectProgress('only Fabric nodes run');
}

async function moveAndReturn(network) {
  const history = new History(network);
  await history.writeFirstPart();
  await expectRejections(network.fabricOrderers[0]);
  for (const node of network.fabricOrderers) await HanseOrderer.create(node);
  const client = new Client(network, network.orgs[0].fabric);
  try {
    await client.expectProgress('start');
    await abandonHandOver(network);
    await client.expectProgress('an abandoned hand-over');
    await copyAndHandOver(network);
    await client.expectProgress('the hand-over');
    await serveFabricPeers(network, history, client);
    await replacePeers(network, history, client);
    await checkAndHandBack(network);
    await client.expectProgress('the way back');
    await restorePeers(network, client);
    await network.fabricOrderers[0].kill();
    await client.expectProgress('a Fabric orderer was killed');
    await network.fabricOrderers[0].start();
    await copyAndHandOver(network);
    await client.expectProgress('a second hand-over');
  } finally {
    await client.stop();
  }
  for (const node of network.fabricPeers) await client.expectWritesAt(node);
  console.log(`all ${client.acknowledged.length} acknowledged transactions are in the ledger`);
}

// Fabric's peers join a channel that Hanse created and orders, and Fabric's orderers then take it over.
async function leaveHanse(network) {
  for (const node of network.fabricOrderers) await HanseOrderer.create(node);
  await all([...network.hanseOrderers, ...network.fabricPeers], node => node.start());
  await network.join();
  const history = new History(network);
  await history.writeFirstPart();
  await provokeFiller(network.hanseOrderers[0]);
  for (const node of network.hanseOrderers) mkdirSync(node.files);
  await handBack(network);
  await history.writeSecondPart();
  await setMaintenance(network.hanseOrderers[0], network.fabricOrderers, 'on'); // All orderers must reach that block.
}

export async function run() {
  for (const { name, ...options } of selectNetworks('handover', ['raft', 'bft'])) {
    const orderers = options.consensus === 'bft' ? 4 : 3;
    const smartBft = { requestComplainTimeout: '8s', leaderHeartbeatTimeout: '10s' };
    await networkScenario(name, { ...options, orderers, smartBft, peerOptions: { reconcileInterval: '2s' } }, moveAndReturn);
    if (fabricVersion(options.binaries).startsWith('2.')) continue; // Hanse's own channels have the capability V3_0.
    await scenario(`${name}, a channel that began under Hanse`, async () =>
      withNetwork(await FabricNetwork.create({ ...options, orderers, isNative: true }), leaveHanse));
  }
}
