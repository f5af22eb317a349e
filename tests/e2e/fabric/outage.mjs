// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What peers answer while their orderers fail. Nodes 0 to 3 order with PBFT, and node 4 is only a peer.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { get, sleep, until } from '../harness/chain.mjs';
import { scenario } from '../harness/runner.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { common, decode, orderer } = await load('wire/messages.mjs');
const { payloadOf } = await load('wire/network.mjs');

const kBoundMs = 10_000, kWithinMs = 60_000, kWatched = [0, 4];
const kNotCurrent = { code: 'UNAVAILABLE', message: /not current on channel mychannel/ };

const setRunning = (chain, verb, ...nodes) => Promise.all(nodes.map(i => chain.jsonLater('chain', verb, join(chain.dir, `node${i}`))));
const qscc = (network, i, name, ...args) => network.peers[i].process(network.proposal({ chaincode: 'qscc', args: [name, 'mychannel', ...args] }));
const isCurrent = async (chain, i) => /^hanse_channel_is_current\S* 1$/m.test((await get(`${chain.console(i)}/metrics`)).text);

async function statusOfMissingBlock(network, i, number) {
  const seek = network.seek({ start: number, stop: number, behavior: orderer.SeekInfo.SeekBehavior.FAIL_IF_NOT_READY });
  return (await network.peers[i].deliver(seek).first()).status;
}

function exportLatest(chain, { peers }) {
  const user = join(chain.dir, 'organizations/peerOrganizations/org1.example.com/users/User1@org1.example.com'), config = join(chain.dir, 'export.ini');
  writeFileSync(config, `[source]\nchannel = mychannel\npeer = ${peers[0].address}\nmsp_id = Org1MSP\nmsp_directory = ${user}/msp\ntls_ca = ${user}/tls/ca.crt\n`);
  return chain.jsonLater('export', 'run', config, '--to-block', 'latest', '--retry-seconds', '0').catch(({ stdout }) => JSON.parse(stdout));
}

async function checkStalePeer(chain, network, i, written, height) {
  const node = network.peers[i];
  await assert.rejects(network.read(i, [['get', 'key']]), kNotCurrent);
  for (const query of [['GetTransactionByID', '0'.repeat(64)], ['GetBlockByNumber', String(height)], ['GetBlockByHash', 'none']])
    await assert.rejects(qscc(network, i, ...query), kNotCurrent, query[0]);
  assert.equal(await statusOfMissingBlock(network, i, height), common.Status.SERVICE_UNAVAILABLE);
  const write = network.propose([['put', 'key', 'later']]);
  for (const proposed of [network.propose([['get', 'key']]), write]) await assert.rejects(node.evaluate(proposed), { code: 'UNAVAILABLE' });

  for (const query of [['GetChainInfo'], ['GetBlockByNumber', String(height - 1)], ['GetTransactionByID', written.txId]])
    assert.equal((await qscc(network, i, ...query)).response.status, 200, query[0]);
  assert((await node.deliver(network.seek({ start: 'newest', stop: 'newest' })).first()).block);
  assert.equal((await network.status(i, written)).code, 'VALID');
  assert((await node.process(write)).endorsement, 'a write is not endorsed');
  await until('the problem is reported', kWithinMs, async () => (await get(`${chain.console(i)}/problems`)).text.includes('peer: not current'));
}

export const run = () => acceptChannel('fabric, outage', { nodes: 5, orderers: 4, args: ['--consensus', 'pbft'] }, (chain, descriptor) =>
  withProbe(descriptor, {}, async network => {
    const written = network.propose([['put', 'key', 'value']]);
    await network.transact(written);
    const { height } = decode(common.BlockchainInfo, payloadOf(await qscc(network, 0, 'GetChainInfo')));

    await scenario('two of four orderers keep the peers current', async () => {
      await setRunning(chain, 'stop', 2, 3);
      for (const end = Date.now() + 1.5 * kBoundMs; Date.now() < end; await sleep(250))
        for (const i of kWatched) assert.deepEqual(await network.read(i, [['get', 'key']]), ['value']);
      assert.equal(await statusOfMissingBlock(network, 4, height), common.Status.NOT_FOUND);
      assert.equal((await exportLatest(chain, descriptor)).verdict, 'passed');
    });

    await scenario('with one of four orderers, peers reject queries and serve their blocks', async () => {
      await setRunning(chain, 'stop', 1);
      await sleep(kBoundMs + 500);
      for (const i of kWatched) {
        await checkStalePeer(chain, network, i, written, height);
        assert(!await isCurrent(chain, i), `the metric of peer ${i} says that it is current`);
      }
      const { details } = await network.peers[0].evaluate(network.propose([['get', 'key']])).catch(error => error);
      assert.equal(details.filter(({ message }) => message.includes('not current')).length, 2, 'the gateway did not try the other peer');
      assert.equal((await exportLatest(chain, descriptor)).verdict, 'incomplete');
    });

    await scenario('a peer that has just started holds a query until it is current', async () => {
      await setRunning(chain, 'stop', 4);
      await setRunning(chain, 'start', 4);
      await until('the peer listens', kWithinMs, () => qscc(network, 4, 'GetChainInfo'));
      const [values] = await Promise.all([network.read(4, [['get', 'key']]), setRunning(chain, 'start', 1)]);
      assert.deepEqual(values, ['value']);
      await until('peer 0 is current again', kWithinMs, () => isCurrent(chain, 0));
    });
  }));
