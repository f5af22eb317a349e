// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Pseudonyms on Fabric's own peer, which follows the orderers of `hanse dev --fabric` and runs `vault` as a service.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fabricTests, freeFabricPort, load } from '../fabric/channel.mjs';
import { option, until } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';
import { inWorkplace } from './clients.mjs';
import { copyVault, kWriter, openOrganisation } from './organisation.mjs';
import { appointAuditor, readWhenExpired, revokeAndReject, submitAndTrace } from './pseudonyms.mjs';

const { startPeer } = await load('differential/fabric_nodes.mjs');
const { ccaasPackage } = await load('wire/packages.mjs');
const { common, sha256 } = await load('wire/messages.mjs');
const kBinaries = option('fabric-bin', ''), kChannel = 'mixed';

// Creates a channel with the capability V2_0 in place of V3_0, so that Fabric 2.5 can also join. Returns its block's file.
function createChannel(place) {
  const { block: file } = JSON.parse(place.run(['channel', 'new', kChannel, '--dir', 'dev', '--no-join', '--fabric-peers', '-o', 'json']));
  const block = common.Block.deserializeBinary(readFileSync(resolve(place.dir, file))), envelope = Buffer.from(block.getData().getDataList_asU8()[0]);
  envelope.write('V2_0', envelope.indexOf('\x04V3_0') + 1);
  block.getData().setDataList([envelope]);
  block.getHeader().setDataHash(sha256(envelope));
  const changed = place.write('genesis.block', block.serializeBinary());
  place.run(['channel', 'join', changed, '--dir', 'dev']);
  return changed;
}

// Returns a function that runs Fabric's `peer` command as the identity in an MSP directory.
function peerCommand(place, address, tlsCa) {
  mkdirSync(place.path('client'));
  return (mspConfigPath, ...args) => {
    place.write('client/core.yaml', JSON.stringify({ peer: {
      address, localMspId: 'Org1MSP', localMspType: 'bccsp', mspConfigPath, tls: { enabled: true, rootcert: { file: tlsCa } },
      BCCSP: { Default: 'SW', SW: { Hash: 'SHA2', Security: 256 } }, client: { connTimeout: '30s' },
    } }));
    return execFileSync(join(kBinaries, 'peer'), args, { env: { FABRIC_CFG_PATH: place.path('client') }, encoding: 'utf8', stdio: 'pipe' });
  };
}

function serveVault(place, address, packageId) {
  copyVault(place);
  const args = [join(fabricTests, 'node_modules/fabric-shim/cli.js'), 'server', '--chaincode-address', address, '--chaincode-id', packageId];
  const child = spawn(process.execPath, args, { cwd: place.path('vault'), stdio: 'ignore' });
  process.on('exit', () => child.kill());
  place.programs.unshift({ said: '', stop: () => child.kill('SIGKILL') });
}

async function check(place) {
  await (await place.startDev()).stop();
  appointAuditor(place);
  await place.startDev();
  const port = await freeFabricPort(1), address = `localhost:${port}`, service = `127.0.0.1:${port + 2}`;
  const org = await openOrganisation(place, 'org1', { address, channel: kChannel }), home = join(org.home, 'peers/peer0.org1.example.com');
  const node = startPeer({ binaries: kBinaries, directory: place.path('peer'), home, mspId: 'Org1MSP', port, privateDataWait: '0s' });
  place.programs.unshift({ get said() { return node.lastLines(); }, stop: () => node.stop() });
  const vault = ccaasPackage('vault', service), file = place.write('vault.tar.gz', vault.bytes);
  serveVault(place, service, vault.id);
  const ann = await org.add('ann', [kWriter]), bob = await org.add('bob', []);
  await node.started();

  const peer = peerCommand(place, address, join(home, 'tls/ca.crt')), admin = join(org.home, 'users/Admin@org1.example.com/msp');
  peer(admin, 'lifecycle', 'chaincode', 'install', file);
  peer(admin, 'channel', 'join', '-b', createChannel(place));
  place.run(['chaincode', 'deploy', file, '--name', 'vault', '--policy', "OR('Org1MSP.peer')", '--dir', 'dev', '--channel', kChannel]);
  await until("Fabric's peer endorses", 60_000, () => org.submit(ann, 'vault', 'Put', 'a').then(() => true));

  await submitAndTrace(place, org, ann, bob);
  const unused = place.path('bob/pseudonyms/unused');
  assert.match(peer(join(unused, readdirSync(unused)[0]), 'chaincode', 'query', '-C', kChannel, '-n', 'vault', '-c', '{"Args":["Writer","p0"]}'), /^x509::/);
  await revokeAndReject(place, org, ann);
  assert.equal((await readWhenExpired(org)).event, 'put', "the manual warns that Fabric's Gateway serves expired certificates");
}

export const run = () => (kBinaries ? inWorkplace('real peer', check) : skip('fabric-ca, real peer', "pass --fabric-bin DIR, a directory with Fabric's `peer` binary"));
