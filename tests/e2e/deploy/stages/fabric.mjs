// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric peers and orderers: a BFT channel on four hosts and a Raft channel on three. The group uses Raft and node4 is
// only an observer, so whatever is refused while node4 is down is refused for the sake of a channel.
//   --from VERSION   the release to upgrade from (default: the last one); "current" uses the binary under test
import assert from 'node:assert/strict';
import { X509Certificate, createPrivateKey } from 'node:crypto';
import { copyFileSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { kLastRelease } from '../../../released/program.mjs';
import { hanse, option, root, until } from '../../harness/chain.mjs';
import { requirePackages } from '../../harness/npm.mjs';
import { scenario } from '../../harness/runner.mjs';
import { start } from '../hosts.mjs';
import { findKeys, keysBelow } from '../key-search.mjs';
import { Operator, nodeOf, nodesOf, scenariosOnChain } from '../operator.mjs';
import { currentRelease, nextRelease, oldRelease, releaseId } from '../releases.mjs';

const kChannels = ['trade', 'audit'];
const kAdministrator = 'fabric/peer/users/Admin@bank-a';

// Runs a channel or chaincode command in the organisation's directory, and returns its output.
async function run(operator, ...args) {
  const { status, stdout, stderr } = await start([hanse, ...args, '--dir', operator.directory]).done;
  if (status !== 0) throw new Error(`hanse ${args.join(' ')} exited with ${status}:\n${stderr}${stdout}`);
  return stdout;
}

const createAsset = (operator, channel, id) =>
  run(operator, 'chaincode', 'invoke', 'basic', 'CreateAsset', id, 'blue', '1', 'Riga', '5', '--channel', channel);

// Calls `body` with the sample contract of channel trade at each host's peer, through Fabric's own SDK.
async function withContracts(operator, body) {
  const packages = join(root, 'tests/conformance/fabric');
  requirePackages(packages);
  const require = createRequire(join(packages, 'package.json'));
  const grpc = require('@grpc/grpc-js');
  const { connect, hash, signers } = require('@hyperledger/fabric-gateway');
  const read = name => readFileSync(join(operator.directory, kAdministrator, 'msp', name));
  const deadline = () => ({ deadline: Date.now() + 30_000 });
  const credentials = grpc.credentials.createSsl(read('tlscacerts/ca.crt'));
  // Node.js does not send an IP address as the server name, so the certificate's other name is used.
  const clients = operator.hosts.map(host =>
    new grpc.Client(`${host.address}:7051`, credentials, { 'grpc.ssl_target_name_override': 'localhost' }));
  const contracts = clients.map(client => connect({
    client,
    identity: { mspId: 'BankAMSP', credentials: read('signcerts/cert.pem') },
    signer: signers.newPrivateKeySigner(createPrivateKey(read('keystore/priv_sk'))),
    hash: hash.sha256,
    evaluateOptions: deadline, endorseOptions: deadline, submitOptions: deadline, commitStatusOptions: deadline,
  }).getNetwork('trade').getContract('basic'));
  try {
    return await body(contracts);
  } finally {
    for (const client of clients) client.close();
  }
}

async function assertAssetsAtEveryPeer(contracts, ids) {
  for (const contract of contracts)
    await until('a peer has every asset', 30_000, async () => {
      const assets = JSON.parse(Buffer.from(await contract.evaluateTransaction('GetAllAssets')).toString());
      return ids.every(id => assets.some(asset => asset.ID === id));
    });
}

async function commitTransactions(operator) {
  for (const channel of kChannels) {
    await run(operator, 'chaincode', 'deploy', 'sample', '--name', 'basic', '--channel', channel);
    assert.match(await createAsset(operator, channel, 'first'), /is valid, in block/);
    assert.match(await run(operator, 'chaincode', 'query', 'basic', 'ReadAsset', 'first', '--channel', channel), /Riga/);
  }
  const listed = JSON.parse(await run(operator, 'channel', 'list', '-o', 'json')).channels.map(row => `${row.node} ${row.channel}`);
  assert.deepEqual(listed.filter(row => row.endsWith('audit')), ['node1 audit', 'node2 audit', 'node3 audit']);
  await withContracts(operator, async contracts => {
    await contracts[3].submitTransaction('CreateAsset', 'second', 'red', '1', 'Visby', '5');
    await assertAssetsAtEveryPeer(contracts, ['first', 'second']);
  });
}

function assertKeysStayPut(operator, hosts) {
  const own = keysBelow('operator', join(operator.directory, 'fabric'));
  const onHosts = hosts.all.flatMap(host => keysBelow(host.name, host.path(`/var/lib/hanse/${nodeOf(host)}/fabric-keys`)));
  assert.equal(own.length, 8, 'expected four CA keys, and two keys for each administrator');
  assert.equal(onHosts.length, 16, 'expected a signing key and a TLS key for each peer and orderer');
  const keys = [...own, ...onHosts];
  assert.equal(new Set(keys.map(key => key.pem)).size, keys.length, 'a key exists in two places');
  // The large recordings are uploads of releases, which were packed before any key existed.
  const stream = Buffer.concat(hosts.recordings().map(file => readFileSync(file)).filter(bytes => bytes.length < 20 << 20));
  assert.ok(stream.includes('fabric-keys/orderer/tls/server.key') && stream.includes('join {'), 'the recording is incomplete');
  assert.deepEqual(findKeys(keys, stream), []);
}

async function restoreGenesis(operator) {
  const file = join(operator.directory, 'fabric/trade.block');
  const block = readFileSync(file);
  rmSync(file);
  assert.match(await operator.text(0, 'apply'), /restore fabric\/trade.block/);
  assert.deepEqual(readFileSync(file), block);
}

// Checks that the command restarts no node while node4's host is off.
async function refuseWhileConsenterIsDown(operator, args) {
  const [down, others] = [operator.hosts[3], operator.hosts.slice(0, 3)];
  const before = await nodesOf(others);
  await down.powerOff();
  try {
    assert.match(await operator.text(1, ...args), /refused.*channel trade (would|may) lose its quorum/);
    assert.deepEqual(await nodesOf(others), before);
  } finally {
    await down.powerOn();
  }
}

// Submits to every peer while `body` runs. A call to a node that is restarting may fail, but an acknowledged
// transaction must reach every peer.
function underLoad(operator, label, body) {
  return withContracts(operator, async contracts => {
    const committed = [];
    let isDone = false;
    const submit = async (contract, index) => {
      for (let count = 0; !isDone; count++) {
        const id = `${label}-${index}-${count}`;
        await contract.submitTransaction('CreateAsset', id, 'red', '1', 'Visby', '5').then(() => committed.push({ id, at: Date.now() }), () => {});
        await new Promise(resolve => setTimeout(resolve, 200));
      }
    };
    const clients = Promise.all(contracts.map(submit));
    await body().finally(() => { isDone = true; return clients; });
    assert.ok(committed.length >= 10, `only ${committed.length} transactions were committed`);
    await assertAssetsAtEveryPeer(contracts, committed.map(({ id }) => id));
    const pauseMs = Math.max(...committed.slice(1).map(({ at }, index) => at - committed[index].at));
    console.log(`${label}: ${committed.length} transactions, longest pause ${pauseMs} ms`);
  });
}

async function upgrade(operator, to) {
  await underLoad(operator, 'upgrade', async () => {
    const { steps } = await operator.json(0, 'upgrade', '--release', to);
    assert.equal(steps.filter(step => step.summary.startsWith('restart')).length, 4);
  });
  assert.deepEqual((await nodesOf(operator.hosts)).map(node => node.release), operator.hosts.map(() => releaseId(to)));
  await operator.assertIdempotent('upgrade');
}

async function renew(operator) {
  const files = [join(operator.directory, kAdministrator, 'msp/signcerts/cert.pem')];
  for (const host of operator.hosts)
    for (const role of ['peer', 'orderer'])
      for (const name of ['msp/signcerts/cert.pem', 'tls/server.crt'])
        files.push(host.path(`/var/lib/hanse/${nodeOf(host)}/fabric-keys/${role}/${name}`));
  const read = () => files.map(file => new X509Certificate(readFileSync(file)));
  const before = read();
  operator.set('deployment', { certificate_days: 2000, renew_days: 500 });
  await operator.expect(0, 'apply');
  for (const [index, certificate] of read().entries()) {
    assert.ok(Date.parse(certificate.validTo) > Date.parse(before[index].validTo) + 86_400_000, `${files[index]} was not renewed`);
    assert.ok(certificate.publicKey.equals(before[index].publicKey), `${files[index]} has a new key`);
  }
  for (const channel of kChannels) assert.match(await createAsset(operator, channel, 'renewed'), /is valid/);
  await run(operator, 'channel', 'update', 'audit', '--block-size', '100');
  await operator.assertIdempotent();
}

// Bank B has a chain of its own, and its only peer shares host4.
async function admitPeerOfAnotherOrganisation(operator, hosts) {
  const other = await Operator.create(hosts, { name: 'bank-b', own: [] });
  other.set('host host4', { ssh: `admin@${hosts.all[3].address}` });
  other.set('node peer0', { host: 'host4', port_offset: 10, fabric: 'peer' });
  other.set('channel audit', { block: 'audit.block' });
  assert.match(await other.text(3, 'apply'), /save its genesis block as/);
  await run(operator, 'channel', 'update', 'audit', '--add-org', `BankBMSP=${other.directory}/fabric/peer/msp`);
  copyFileSync(join(operator.directory, 'fabric/audit.block'), join(other.directory, 'audit.block'));
  await other.expect([0, 3], 'apply');
  await other.waitUntilClean();
  const heights = async one => JSON.parse(await run(one, 'channel', 'list', '-o', 'json')).channels.find(row => row.channel === 'audit').blocks;
  await until('bank B has all blocks', 30_000, async () => await heights(other) === await heights(operator));
}

async function retireConsenter(operator) {
  operator.set('node node4', { role: 'removed' });
  assert.match(await operator.text(1, 'apply'), /refused.*node4 is still a consenter of channel trade/);
  await run(operator, 'channel', 'update', 'trade', '--remove-consenter', `${operator.hosts[3].address}:7050`);
  assert.match(await operator.text(0, 'apply'), /node4: stop the node.*done/);
  assert.match(await createAsset(operator, 'trade', 'last'), /is valid/);
}

export default function () {
  const commit = option('from', kLastRelease);
  const from = commit === 'current' ? nextRelease() : oldRelease(commit);
  const to = currentRelease();
  const prepare = (operator, hosts) => {
    operator.env = hosts.recordSsh();
    operator.set('deployment', { release: from, certificate_days: 400, ready_seconds: 40 });
    operator.set('chain', { consensus: 'raft' });
    for (const host of operator.hosts) operator.set(`node ${nodeOf(host)}`, { fabric: 'peer, orderer' });
    operator.set('node node4', { role: 'observer' });
    operator.set('channel trade', {});
    operator.set('channel audit', { nodes: 'node1, node2, node3' });
  };
  return scenariosOnChain('fabric', { prepare }, async (operator, hosts) => {
    await scenario('chaincode commits on both channels', () => commitTransactions(operator));
    await scenario('no Fabric key leaves its machine', () => assertKeysStayPut(operator, hosts));
    operator.env = process.env;
    await scenario('a second apply changes nothing', () => operator.assertIdempotent());
    await scenario('a lost genesis block is restored, not created again', () => restoreGenesis(operator));
    await scenario('an upgrade is refused while a consenter is down', async () => {
      await refuseWhileConsenterIsDown(operator, ['upgrade', '--release', to]).finally(() => operator.save());
      await operator.waitUntilClean();
    });
    await scenario(`an upgrade from ${commit} loses no committed transaction`, () => upgrade(operator, to));
    operator.set('deployment', { release: to });
    await scenario('a restart is refused if it would cost a channel its quorum', async () => {
      operator.set('settings', { 'fabric.time_window_s': 600 });
      await refuseWhileConsenterIsDown(operator, ['apply']).finally(() => operator.remove('settings'));
      await operator.waitUntilClean();
    });
    await scenario('renewed certificates keep their keys and keep working', () => renew(operator));
    await scenario("another organisation's peer joins with the genesis block", () => admitPeerOfAnotherOrganisation(operator, hosts));
    await scenario('a node is stopped only after it has left the consenters', () => retireConsenter(operator));
  });
}
