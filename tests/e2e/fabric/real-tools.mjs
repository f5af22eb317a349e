// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's own `peer` and `discover` against Hanse, and snapshots exchanged with Fabric peers that follow Hanse's orderer.
//   --fabric-bin DIR   a directory with those binaries; without it, the stage is skipped
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { option, until } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';
import { acceptChannel, freeFabricPort, load } from './channel.mjs';
import { withProbe } from './probed.mjs';

const { startPeer } = await load('differential/fabric_nodes.mjs');
const { define } = await load('wire/lifecycle.mjs');
const { chaincodePolicy, collections, keyPolicy, or } = await load('wire/policies.mjs');

const kBinaries = option('fabric-bin', '');
const kWithinMs = 120_000;
const kEither = or('Org1MSP.member', 'Org2MSP.member');
const definitionWith = (...more) => ({
  validationParameter: chaincodePolicy(kEither),
  collections: collections({ name: 'kept', members: kEither }, { name: 'brief', members: kEither, blockToLive: 12 }, ...more),
});

const filesIn = directory => Object.fromEntries(readdirSync(directory).map(name => [name, readFileSync(join(directory, name), 'latin1')]));

// A peer of either kind, as its organisation's administrator sees it through Fabric's tools.
class AdministeredPeer {
  constructor(chain, orgNumber, address, snapshots) {
    const domain = `org${orgNumber}.example.com`;
    const organisation = join(chain.dir, 'organizations/peerOrganizations', domain);
    Object.assign(this, { address, snapshots, mspId: `Org${orgNumber}MSP`, home: join(organisation, `peers/peer0.${domain}`) });
    this.admin = join(organisation, `users/Admin@${domain}/msp`);
    this.tlsCa = join(this.home, 'tls/ca.crt');
    this.settings = join(chain.dir, `client-${address.split(':')[1]}`);
    mkdirSync(this.settings);
    writeFileSync(join(this.settings, 'core.yaml'), JSON.stringify({ peer: {
      address, localMspId: this.mspId, localMspType: 'bccsp', mspConfigPath: this.admin, tls: { enabled: true, rootcert: { file: this.tlsCa } },
      BCCSP: { Default: 'SW', SW: { Hash: 'SHA2', Security: 256 } }, client: { connTimeout: '30s' },
    } }));
  }

  async run(tool, ...args) { return (await promisify(execFile)(join(kBinaries, tool), args, { env: { FABRIC_CFG_PATH: this.settings } })).stdout; }
  snapshotCommand(...args) { return this.run('peer', 'snapshot', ...args, '-c', 'mychannel', '--peerAddress', this.address, '--tlsRootCertFile', this.tlsCa); }
  async info() { return JSON.parse((await this.run('peer', 'channel', 'getinfo', '-c', 'mychannel')).replace(/^[^{]*/, '')); }

  async discover(...args) {
    const certificate = join(this.admin, 'signcerts', readdirSync(join(this.admin, 'signcerts'))[0]);
    return JSON.parse(await this.run('discover', '--peerTLSCA', this.tlsCa, '--userKey', join(this.admin, 'keystore/priv_sk'),
      '--userCert', certificate, '--MSP', this.mspId, ...args, '--server', this.address));
  }

  // Returns the directory of the snapshot of `block`, which must be the channel's last.
  async takeSnapshot(block) {
    await until(`${this.address} has block ${block}`, kWithinMs, async () => (await this.info()).height === block + 1);
    await this.snapshotCommand('submitrequest', '-b', '0');
    const directory = join(this.snapshots, 'completed/mychannel', String(block));
    await until(`${this.address} has written its snapshot`, kWithinMs, () => existsSync(directory));
    return directory;
  }

  async joinBySnapshot(directory) {
    await this.run('peer', 'channel', 'joinbysnapshot', '--snapshotpath', directory);
    await until(`${this.address} has joined`, kWithinMs, async () => /No joinbysnapshot operation/.test(await this.run('peer', 'channel', 'joinbysnapshotstatus')));
  }
}

// Public and private data with key policies, a conflict, a purge, two upgrades and a configuration update.
async function writeHistory(chain, network, round) {
  const policy = { hex: keyPolicy(kEither).toString('hex') };
  const send = async (...operations) => (await network.send(0, network.propose(operations))).code;
  const puts = ['a', 'b', `c${round}`].flatMap(key => [undefined, 'kept', 'brief'].map(collection => ['put', key, `${round}`, collection]));
  assert.equal(await send(...puts, ['put', 'own', '1', '_implicit_org_Org1MSP']), 'VALID');
  const stale = network.propose([['get', 'a'], ['put', 'lost', '1']]);
  const prepared = await network.prepare(0, stale);
  assert.equal(await send(...[undefined, 'kept', 'brief'].map(collection => ['setMetadata', 'a', 'VALIDATION_PARAMETER', policy, collection])), 'VALID');
  assert.equal((await network.send(0, stale, prepared)).code, 'MVCC_READ_CONFLICT');
  assert.equal(await send(['delete', 'b'], ['purge', 'b', 'kept']), 'VALID');
  for (const sequence of [2 * round, 2 * round + 1])
    await define(network, { name: 'probe', sequence, ...definitionWith({ name: 'later', members: kEither }) }, network.probe.package.id);
  await chain.jsonLater('channel', 'update', 'mychannel', '--dir', chain.dir, '--block-size', String(100 + round));
  return network.transact(network.propose([['put', 'last', `${round}`]]));
}

async function assertEqualSnapshots(peers, block) {
  const directories = await Promise.all(peers.map(peer => peer.takeSnapshot(block)));
  assert.equal(Object.keys(filesIn(directories[0])).length, 10);
  for (const directory of directories) assert.deepEqual(filesIn(directory), filesIn(directories[0]));
  return directories;
}

async function checkCommands(hanse, fabric) {
  for (const peer of [hanse, fabric]) for (const block of ['1000', '300']) await peer.snapshotCommand('submitrequest', '-b', block);
  assert.equal(await hanse.snapshotCommand('listpending'), await fabric.snapshotCommand('listpending'));
  await hanse.snapshotCommand('cancelrequest', '-b', '300');
  assert.match(await hanse.snapshotCommand('listpending'), /\[1000]/);

  assert.deepEqual(await hanse.discover('config', '--channel', 'mychannel'), await fabric.discover('config', '--channel', 'mychannel'));
  const peers = await hanse.discover('peers', '--channel', 'mychannel');
  assert.deepEqual(peers.map(peer => `${peer.MSPID} ${peer.Chaincodes}`).sort(), ['Org1MSP probe,_lifecycle', 'Org2MSP probe,_lifecycle']);
  assert.equal((await hanse.discover('peers')).length, 2);
  const [plan] = await hanse.discover('endorsers', '--channel', 'mychannel', '--chaincode', 'probe', '--collection', 'probe:kept');
  assert.deepEqual(plan.Layouts.map(layout => Object.values(layout.quantities_by_group)), [[1], [1]]);
}

async function exchangeSnapshots(chain, network, descriptor, running) {
  const hanse = descriptor.peers.map(({ address }, i) => new AdministeredPeer(chain, i + 1, address, join(chain.dir, `node${i}/fabric/snapshots`)));
  const firstPort = await freeFabricPort(2);
  const fabric = [0, 1].map(i => {
    const [port, directory] = [firstPort + 2000 * i, join(chain.dir, `../fabric${i}`)];
    const peer = new AdministeredPeer(chain, i + 1, `localhost:${port}`, join(directory, 'snapshots'));
    running.push(startPeer({ binaries: kBinaries, directory, home: peer.home, mspId: peer.mspId, port, privateDataWait: '0s' }));
    return peer;
  });
  await Promise.all(running.map(node => node.started()));
  await fabric[0].run('peer', 'channel', 'join', '-b', descriptor.block);
  const block = await writeHistory(chain, network, 1);
  const [byHanse, byFabric] = await assertEqualSnapshots([hanse[0], fabric[0]], block);
  await checkCommands(hanse[0], fabric[0]);

  await chain.jsonLater('chain', 'stop', join(chain.dir, 'node1'));
  await chain.jsonLater('channel', 'leave', 'mychannel', '--dir', join(chain.dir, 'node1'));
  chain.start();
  await Promise.all([hanse[1].joinBySnapshot(byFabric), fabric[1].joinBySnapshot(byHanse)]);
  assert.deepEqual(await hanse[1].info(), await fabric[1].info());
  await until('the test has reconnected', kWithinMs, () => network.peers[1].process(network.proposal({ chaincode: 'qscc', args: ['GetChainInfo', 'mychannel'] })));
  await assertEqualSnapshots([...hanse, ...fabric], await writeHistory(chain, network, 2));
}

export function run() {
  if (!kBinaries) return skip('fabric, real tools', "pass --fabric-bin DIR, a directory with Fabric's `peer` and `discover`");
  return acceptChannel('fabric, real tools', { orderers: 1, args: ['--batch-timeout', '1ms'] }, (chain, descriptor) => withProbe(descriptor, { definition: definitionWith() }, async network => {
    const running = [];
    try {
      await exchangeSnapshots(chain, network, descriptor, running);
    } catch (error) {
      for (const node of running) console.log(`--- a Fabric peer\n${node.lastLines()}`);
      throw error;
    } finally { await Promise.all(running.map(node => node.stop())); }
  }));
}
