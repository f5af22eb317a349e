// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chaincodes, policies and clients that go too far. After each, the peers commit as before.
import { readFileSync } from 'node:fs';
import { assert, sleep, until } from '../harness/chain.mjs';
import { acceptChannel, editSettings, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { define } = await load('wire/lifecycle.mjs');
const { chaincodePolicy, or } = await load('wire/policies.mjs');

const kChaincodeMs = 8000;
const failure = promise => promise.then(() => 'it succeeded', error => `${error.message} ${JSON.stringify(error.details)}`);
const expect = (text, pattern) => assert(pattern.test(text), `${pattern} is not in: ${text.slice(0, 500)}`);

const kCases = {
  async 'a chaincode that never answers'(network, chain) {
    expect(await failure(network.read(0, [['sleep', kChaincodeMs + 2000]])), /timeout expired/);
    await until('the peer logs the timeout', 30_000, () => chain.lastLines(0).includes('exceeded [chaincode] timeout_ms'));
  },
  async 'a chaincode that answers twice'(network) {
    const proposed = network.propose([['put', 'once', '1']]), prepared = await network.prepare(0, proposed);
    for (const session of network.probe.sessions) session.send({ type: 6, txid: proposed.txId, channelId: network.channel, payload: Buffer.alloc(0) });
    assert((await network.send(0, proposed, prepared)).code === 'VALID', 'the first answer does not count');
  },
  async 'a chaincode that sends 100 MB'(network, chain) {
    expect(await failure(network.read(0, [['fill', 'huge', 101 << 20]])), /chaincode stream terminated/);
    expect(chain.lastLines(0), /message larger than max/);
  },
  async 'a transaction above what orderers take'(network) {
    expect(await failure(network.send(0, network.propose([['fill', 'large', 17 << 20]]))), /exceeds maximum/);
  },
  async 'policies 30 and 100 deep'(network) {
    const nested = depth => (depth === 0 ? 'Org2MSP.peer' : or(nested(depth - 1)));
    for (const depth of [30, 100]) {
      await define(network, { name: `deep${depth}`, validationParameter: chaincodePolicy(nested(depth)) }, network.probe.package.id);
      for (const [org, code] of [[0, 'ENDORSEMENT_POLICY_FAILURE'], [1, 'VALID']]) {
        const proposed = network.propose([['put', 'k', '1']], { chaincode: `deep${depth}` });
        assert((await network.send(0, proposed, await network.endorse(proposed, [network.orgs[org]]))).code === code, `it is not ${code}`);
      }
    }
  },
  async 'a phantom among 10,000 keys'(network) {
    const records = from => Array.from({ length: 1000 }, (_, i) => ({ type: 'PUT_STATE', key: `r${10_000 + from + i}`, value: 'v' }));
    await network.send(0, network.propose(Array.from({ length: 10 }, (_, i) => ['batch', ...records(i * 1000)])));
    const readers = [0, 1].map(i => network.propose([['range', 'r', 's'], ['drain'], ['put', `count${i}`, '1']]));
    const prepared = await Promise.all(readers.map(one => network.prepare(0, one)));
    assert((await network.send(0, readers[0], prepared[0])).code === 'VALID', 'a range that holds is not valid');
    await network.send(0, network.propose([['put', 'r15000x', 'v']]));
    assert((await network.send(0, readers[1], prepared[1])).code === 'PHANTOM_READ_CONFLICT', 'the phantom is not seen');
  },
  async 'clients that read no blocks'(network, chain) {
    const kReaders = 40, kBlocks = 20, residentMiB = () => Number(/RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${chain.pids()[0]}/status`, 'utf8'))[1]) / 1024;
    let last;
    for (let i = 0; i < kBlocks; i++) last = (await network.send(0, network.propose([['fill', `wide${i}`, 1 << 20]]))).blockNumber;
    const before = residentMiB(), first = last - kBlocks + 1;
    const readers = Array.from({ length: kReaders }, () => network.peers[0].deliver(network.seek({ start: first, stop: last })));
    for (const reader of readers) reader.call.pause();
    await sleep(2000);
    assert(residentMiB() - before < kReaders * kBlocks / 3, `${kReaders} readers cost ${residentMiB() - before} MiB`);
    assert((await network.send(1, network.propose([]))).code === 'VALID', 'they hold others up');
    for (const reader of readers.splice(1)) reader.close();
    readers[0].call.resume();
    for (let number = first; number <= last; number++) assert((await readers[0].next()).block.header.number === number, `block ${number} is left out`);
  },
};

function shortenPatience(chain) {
  for (const i of [0, 1]) editSettings(chain, i, text => text.replace(/^timeout_ms.*\n/m, '').replace('[chaincode]\n', `$&timeout_ms = ${kChaincodeMs}\n`));
}

export const run = () => acceptChannel('fabric, abuse', { prepare: shortenPatience }, (chain, descriptor) => withProbe(descriptor, {}, async network => {
  for (const [name, check] of Object.entries(kCases)) {
    await check(network, chain);
    assert((await network.send(0, network.propose([['put', 'after', name]]))).code === 'VALID', `nothing commits after ${name}`);
    console.log(`${name}: holds`);
  }
}));
