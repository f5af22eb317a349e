// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gives the same generated blocks to a Fabric peer and a Hanse peer, and requires equal validation codes and commit hashes
// at every block. Without Fabric's binaries it only replays a recorded run. See tests/conformance/fabric/differential/README.md.
//   --fabric-bin DIR  --seed 1  --seeds 2  --blocks 300  --record
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { accept, option } from '../harness/chain.mjs';
import { fabricTests, freeFabricPort, load } from './channel.mjs';
import { createFollowedChannel, editGenesis, follow, homeOf, joinPeer, resultAt } from './following.mjs';

const { startPeer } = await load('differential/fabric_nodes.mjs');
const { Generator } = await load('differential/generator.mjs');
const { genesisLike } = await load('facts/genesis.mjs');
const { readSession, writeSession } = await load('replay/session.mjs');
const { envelopesOf } = await load('wire/blocks.mjs');
const { common, decode, nameOf, peer, sha256 } = await load('wire/messages.mjs');
const { payloadOf } = await load('wire/network.mjs');
const { Peer } = await load('wire/nodes.mjs');
const { openEnvelope } = await load('wire/transactions.mjs');

const kRecording = join(fabricTests, 'differential/recorded.br');
const codeName = code => nameOf(peer.TxValidationCode, code);

function compare(number, names, expected, got) {
  const wrong = names.map((name, i) => `${name}: Fabric ${codeName(expected.codes[i])}, Hanse ${codeName(got.codes[i])}`).filter((_, i) => expected.codes[i] !== got.codes[i]);
  assert(wrong.length === 0, `block ${number}: ${wrong.join('; ')}`);
  assert.equal(got.commitHash, expected.commitHash, `the commit hashes differ at block ${number}: ${names.join('; ')}`);
}

function printTally(name, results) {
  const codes = results.flatMap(result => result.codes), counts = {};
  for (const code of codes) counts[codeName(code)] = (counts[codeName(code)] ?? 0) + 1;
  console.log(`${name}: ${results.length} blocks and ${codes.length} transactions agree: ${JSON.stringify(counts)}`);
}

// A configuration transaction has no id in its header, and is indexed under the computed one.
async function checkConfigLookup(network, org, block) {
  const { nonce, creator } = openEnvelope(envelopesOf(decode(common.Block, block))[0]);
  const args = ['GetTransactionByID', network.channel, sha256(nonce, creator).toString('hex')];
  const found = decode(peer.ProcessedTransaction, payloadOf(await org.peer.process(network.proposal({ chaincode: 'qscc', args }))));
  assert.equal(openEnvelope(found.transactionenvelope).type, common.HeaderType.CONFIG);
}

async function generateAndCompare(network, orderer, reference, seed) {
  const generator = new Generator(network, seed), blockCount = option('blocks', 300), results = [];
  const updates = new Map(generator.configUpdates().map((update, i) => [Math.round(blockCount * [0.3, 0.6, 0.95][i]), update]));
  for (let number = 1; number <= blockCount; number++) {
    const transactions = number === 1 ? generator.definitions() : updates.get(number)?.() ?? generator.transactions();
    const names = transactions.map(one => one.name), { isConfig } = transactions[0];
    orderer.order(transactions.map(one => one.envelope), { isConfig });
    const [expected, got] = await Promise.all([reference, network.orgs[0]].map(org => resultAt(network, org, number)
      .catch(error => assert.fail(`${org === reference ? 'Fabric' : 'Hanse'} did not commit block ${number} (${names.join('; ')}): ${error.message}`))));
    compare(number, names, expected, got);
    if (isConfig) await Promise.all([reference, network.orgs[0]].map(org => checkConfigLookup(network, org, orderer.blocks[number])));
    generator.recordBlock(number, transactions, expected.codes);
    results.push({ names, isConfig, ...expected });
  }
  return results;
}

function filesIn(directory) {
  const paths = readdirSync(directory, { recursive: true }).filter(path => statSync(join(directory, path)).isFile());
  return Object.fromEntries(paths.map(path => [path, readFileSync(join(directory, path))]));
}

// Odd seeds test a channel that began under Fabric, and even seeds one that has Hanse's orderers and the capability.
const runBesideFabric = (binaries, seed) => accept(`fabric, differential, seed ${seed}`, { nodes: 2 }, async chain => {
  const posesAsFabric = seed % 2 === 1, port = await freeFabricPort(3);
  const descriptor = createFollowedChannel(chain, port, posesAsFabric ? 'legacy' : 'fabric');
  const removeAnchors = root => Object.values(root.groups.Application.groups).forEach(group => delete group.values.AnchorPeers);
  editGenesis(descriptor, genesis => genesisLike(genesis, { change: removeAnchors }));
  await follow(chain, descriptor, { posesAsFabric, peerCount: 1 }, async (network, orderer) => {
    const fabric = startPeer({ binaries, directory: join(chain.dir, '../fabric'), home: homeOf(chain, 0), mspId: 'Org1MSP', port: port + 4000, privateDataWait: '0s' });
    const reference = { ...network.orgs[0], peer: new Peer(`localhost:${port + 4000}`, network.orgs[0].tls.ca, 60_000) };
    try {
      await fabric.started();
      await joinPeer(network, reference);
      const results = await generateAndCompare(network, orderer, reference, seed);
      printTally(`seed ${seed}`, results);
      const files = filesIn(join(chain.dir, 'organizations'));
      if (process.argv.includes('--record')) writeSession(kRecording, { files, ordererAddress: descriptor.orderers[0].address, blocks: orderer.blocks, results });
    } catch (error) {
      console.log(`--- Fabric's peer\n${fabric.lastLines()}`);
      throw error;
    } finally {
      reference.peer.close();
      await fabric.stop();
    }
  });
});

const replay = () => accept('fabric, differential, recorded', { nodes: 1 }, async chain => {
  const { files, ordererAddress, blocks, results } = readSession(kRecording), port = await freeFabricPort(1), home = homeOf(chain, 0);
  assert(results.length > 0, 'the recording has no blocks');
  for (const [path, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(chain.dir, 'organizations', path)), { recursive: true });
    writeFileSync(join(chain.dir, 'organizations', path), bytes, { mode: 0o600 });
  }
  writeFileSync(join(chain.dir, 'node0/fabric.ini'), `[peer]\nport = ${port + 1}\nmsp_id = Org1MSP\nmsp = ${home}/msp\ntls_cert = ${home}/tls/server.crt\n`
    + `tls_key = ${home}/tls/server.key\n[addresses]\n${ordererAddress} = 127.0.0.1:${port}\n`);
  const descriptor = { dir: chain.dir, channel: 'mychannel', block: join(chain.dir, 'mychannel.block'),
    peers: [{ mspId: 'Org1MSP', address: `localhost:${port + 1}` }], orderers: [{ address: `localhost:${port}` }] };
  writeFileSync(descriptor.block, blocks[0]);
  await follow(chain, descriptor, {}, async (network, orderer) => {
    const [org] = network.orgs;
    for (const [i, expected] of results.entries()) {
      // The peer must remember across a restart that the channel began under Fabric.
      if (i === 2) {
        await chain.jsonLater('chain', 'stop', chain.dir);
        chain.start();
        org.peer.close();
        network.peers[0] = org.peer = new Peer(org.peer.address, org.tls.ca, 60_000);
      }
      orderer.append(blocks[i + 1]);
      compare(i + 1, expected.names, expected, await resultAt(network, org, i + 1));
      if (expected.isConfig) await checkConfigLookup(network, org, blocks[i + 1]);
    }
    printTally('recorded', results);
  });
});

export async function run() {
  const binaries = option('fabric-bin', ''), first = option('seed', 1);
  // Without Fabric's binaries, only the recorded blocks are compared.
  if (binaries) for (let seed = first; seed < first + option('seeds', 2); seed++) await runBesideFabric(binaries, seed);
  await replay();
}
