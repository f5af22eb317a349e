// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Concurrent transactions of the unmodified Gateway SDK touch the same keys, and all of them commit.
//   --contenders 200   the number of increments and of transfers
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { now, option, root, until } from '../harness/chain.mjs';
import { acceptChannel, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const require = createRequire(join(root, 'tests/conformance/fabric/package.json'));
const grpc = require('@grpc/grpc-js');
const { connect, signers } = require('@hyperledger/fabric-gateway');
const { chaincodePolicy, and, collections, or } = await load('wire/policies.mjs');

const kMembers = ['Org1MSP.member', 'Org2MSP.member'];
const kDefinition = { validationParameter: chaincodePolicy(and(...kMembers)), collections: collections({ name: 'deals', members: or(...kMembers) }) };
const kCount = option('contenders', 200), kAccountCount = 20;

// The deadlines are those of Fabric's samples.
function connectGateway({ mspId, peer, tls, user }) {
  const client = new grpc.Client(peer.address, grpc.credentials.createSsl(Buffer.from(tls.ca.toString())));
  const within = ms => () => ({ deadline: Date.now() + ms });
  const gateway = connect({
    client,
    identity: { mspId, credentials: Buffer.from(user.certificate.toString()) },
    signer: signers.newPrivateKeySigner(user.key),
    endorseOptions: within(15_000),
    submitOptions: within(5_000),
    commitStatusOptions: within(60_000),
  });
  return { client, contract: gateway.getNetwork('mychannel').getContract('probe') };
}

async function submitAll(name, contracts, operationsOf, { count = kCount, ...options } = {}) {
  const began = now();
  await Promise.all(Array.from({ length: count }, (_, i) =>
    contracts[i % contracts.length].submit(JSON.stringify(operationsOf(i)), options)));
  console.log(`${name}: ${count} valid in ${Math.round(now() - began)} ms`);
}

async function checkTransfers(name, contracts, network) {
  const balances = Array(kAccountCount).fill(0);
  await submitAll(name, contracts, i => {
    const from = i % kAccountCount, to = (from + 1 + i % 7) % kAccountCount;
    balances[from] -= i;
    balances[to] += i;
    return [['add', `${name}${from}`, -i], ['add', `${name}${to}`, i]];
  });
  await expectValues(network, balances.map((_, i) => ['get', `${name}${i}`]), balances);
}

// The other gateway's peer may commit a moment later.
const expectValues = (network, reads, values) => until('the totals are right', 10_000, async () => {
  assert.deepEqual((await network.read(0, reads)).map(Number), values);
  return true;
});

async function check(chain, network, contracts) {
  const one = contracts.slice(0, 1);
  await submitAll('increments', one, () => [['add', 'counter', 1]]);
  await checkTransfers('transfers', one, network);
  await submitAll('private increments', one, () => [['add', 'counter', 1, 'deals']], { count: 20 });
  await submitAll('named endorsers', one, () => [['add', 'named', 1]], { count: 20, endorsingOrganizations: ['Org1MSP', 'Org2MSP'] });
  await submitAll('ranges and inserts', one, i => (i % 2 ? [['range', 'row', 'rox'], ['put', `seen${i}`, '1']] : [['put', `row${i}`, '1']]), { count: 20 });
  await submitAll('increments through two gateways', contracts, () => [['add', 'shared', 1]], { count: 20 });

  const increment = JSON.stringify([['add', 'counter', 1]]);
  await Promise.all(Array.from({ length: 20 }, () => one[0].newProposal(increment).endorse()));
  await contracts[1].submit(increment);
  await expectValues(network, [['get', 'counter'], ['get', 'counter', 'deals'], ['get', 'named'], ['get', 'shared']], [kCount + 1, 20, 20, 20]);

  const [{ peer }] = await chain.jsonLater('console', join(chain.dir, 'node0'), 'channels');
  assert.ok(peer.contended_keys.some(({ key, waited }) => key === 'key "counter" of probe' && waited > 0));
}

export const run = () => acceptChannel('fabric, contention', {}, (chain, descriptor) =>
  withProbe(descriptor, { definition: kDefinition }, async network => {
    const gateways = network.orgs.map(connectGateway);
    try {
      await check(chain, network, gateways.map(gateway => gateway.contract));
    } finally {
      for (const { client } of gateways) client.close();
    }
  }));
