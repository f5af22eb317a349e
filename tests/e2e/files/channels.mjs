// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stage `channels` of files.mjs: Fabric's channels, chaincode and CA, and the migration of a peer and an orderer.
// Hanse's own nodes serve as the Fabric network to migrate from. steps.mjs has the notation.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, renameSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { writeOrdererConfig, writePeerConfig } from '../../conformance/fabric/differential/fabric_nodes.mjs';
import { freeFabricPort, kCaPortOffsets } from '../fabric/channel.mjs';
import { freePorts, root } from '../harness/chain.mjs';
import { expectMarker, leasePorts, read, readOnly, remember, write } from './steps.mjs';

const leaseFabricPorts = async values => { values.fabricPort = await freeFabricPort(2, kCaPortOffsets); };

function rememberSnapshot(stdout, values) {
  const { directory, snapshot_hash: hash, commit_hash: commitHash } = JSON.parse(stdout).completed.at(-1);
  Object.assign(values, { snapshot: directory, hashes: `--snapshot-hash ${hash} --commit-hash ${commitHash}` });
}

const expectPlainSnapshot = () => expectMarker(read('exported/public_state.data'));
// Earlier releases wrote plain snapshots. The next step must encrypt it.
function restorePlainSnapshot({ snapshot }) { cpSync('exported', snapshot, { recursive: true }); }

async function writeFabricSettings(values) {
  const port = await freePorts(7050, 4), home = path => resolve('encrypted/fabric/organizations', path);
  writePeerConfig({ directory: join(values.outside, 'peer'), home: home('peerOrganizations/org1.example.com/peers/peer0.org1.example.com'), mspId: 'Org1MSP', port });
  const orderer = { directory: join(values.outside, 'orderer'), home: home('ordererOrganizations/example.com/orderers/orderer.example.com') };
  writeOrdererConfig({ ...orderer, mspId: 'OrdererMSP', port: values.fabricPort, adminPort: port + 2 });
  values.source = `--peer localhost:${values.fabricPort + 1}`;
  mkdirSync('fabric-orderer', { mode: 0o700 });
}

const markEncrypted = name => () => renameSync(name, join('encrypted', name));

function copyChaincode({ outside }) {
  cpSync(join(root, 'tests/conformance/fabric-ca/chaincode'), join(outside, 'chaincode'), { recursive: true });
  symlinkSync(join(root, 'tests/conformance/fabric/node_modules'), join(outside, 'chaincode/node_modules'));
}

function rememberCa(stdout, values) {
  values.caUrl = JSON.parse(stdout).fabric.cas[0].url;
}

const findPseudonym = values => { [values.pseudonym] = globSync('pseudonyms/used/*/signcerts/cert.pem'); };

// Gives the development CA's key and registry the layout of a Fabric CA server.
function writeFabricCa({ outside }) {
  const home = join(outside, 'fabric-ca'), source = 'dev/organizations/fabric-ca/org1';
  cpSync(join(source, 'ca-cert.pem'), join(home, 'ca-cert.pem'));
  cpSync(join(source, 'ca-key.pem'), join(home, 'msp/keystore/1_sk'));
  write(join(home, 'fabric-ca-server-config.yaml'), 'port: 0\nca:\n  name: old\ndb:\n  datasource: own.db\n');
  execFileSync('sqlite3', [join(home, 'own.db'), `ATTACH '${source}/ca.db' AS hanse;
    CREATE TABLE users AS SELECT id, password_hash AS token, type, affiliation, attributes, enrollments AS state, max_enrollments,
      wrong_passwords AS incorrect_password_attempts FROM hanse.identities;
    CREATE TABLE affiliations (name);
    CREATE TABLE certificates AS SELECT owner AS id, 'good' AS status, reason, NULL AS revoked_at, pem FROM hanse.certificates`]);
}

const kAll = '--dir encrypted/fabric', kFirst = `${kAll}/node0`, kSecond = `${kAll}/node1`;

export const kChannels = {
  'a channel': [
    leasePorts(2), leaseFabricPorts, 'chain new encrypted/fabric --nodes 2 {ports} {vault}',
    `channel new mychannel ${kAll} --fabric-port {fabricPort} --fabric-peers --no-join`, 'chain start encrypted/fabric',
    `channel join encrypted/fabric/mychannel.block ${kAll}`, `chaincode deploy sample --name basic ${kAll}`,
    { line: `chaincode invoke basic CreateAsset {input} blue 1 {payee} 1 ${kAll} -o json`, after: remember('created', 'id') },
    ...readOnly({ line: `chaincode query basic ReadAsset {input} ${kAll}`, after: expectMarker }, `channel list ${kAll}`, `channel prove {created} ${kAll}`),
    `channel update mychannel ${kAll} --block-size 100 --out update.pb`, 'backup encrypted/fabric/node0 encrypted/with-channel',
  ],
  'a snapshot for another organisation': [
    { line: `channel snapshot mychannel ${kFirst} -o json`, after: rememberSnapshot }, 'encryption decrypt {snapshot} exported', expectPlainSnapshot,
    'chain stop encrypted/fabric', `channel archive mychannel encrypted/blocks ${kFirst}`, `channel unarchive mychannel encrypted/blocks ${kFirst}`,
    { line: 'encryption rotate encrypted/fabric/node0', before: restorePlainSnapshot }, 'encryption decrypt {snapshot} exported-again',
    `channel leave mychannel ${kSecond}`, 'chain start encrypted/fabric',
    { line: `channel join-snapshot {snapshot} {hashes} ${kSecond} -o json`, status: 1, after: stdout => assert.match(stdout, /is encrypted.*hanse encryption decrypt/) },
    `channel join-snapshot exported-again {hashes} ${kSecond}`,
  ],
  'a migrated peer and orderer': [
    writeFabricSettings, leasePorts(1), 'migrate init peer --core {outside}/peer/core.yaml {ports}', 'encryption on peer {vault}', markEncrypted('peer'),
    'migrate check mychannel --dir encrypted/peer {source}', 'migrate import mychannel --dir encrypted/peer {source}', 'chain start encrypted/peer',
    'migrate compare mychannel --dir encrypted/peer {source}', 'chain stop encrypted/peer',
    `migrate maintenance on ${kAll} --node node0`, 'chain stop encrypted/fabric',
    `migrate export-orderer ${kFirst} --files fabric-orderer --wal fabric-orderer/wal --snap fabric-orderer/snap`,
    () => expectMarker(read('fabric-orderer/chains/mychannel/blockfile_000000')),
    'migrate init orderer --orderer-yaml {outside}/orderer/orderer.yaml {ports}', 'encryption on orderer {vault}', markEncrypted('orderer'),
    'migrate import-orderer --dir encrypted/orderer --files fabric-orderer',
  ],
  'a development network and its CA': [
    leasePorts(2), leaseFabricPorts,
    { line: 'dev --fabric --no-open --data dev --fabric-port {fabricPort} {ports} -o json', prints: /"chain_id".*\n/, stays: true, after: rememberCa },
    copyChaincode, { line: 'chaincode run {outside}/chaincode --name vault --dir dev', prints: /vault is running/ },
    'ca pseudonyms {caUrl} --msp dev/organizations/peerOrganizations/org1.example.com/msp --out pseudonyms --count 1',
    'chaincode invoke basic InitLedger --dir dev --pseudonyms pseudonyms', findPseudonym,
    'ca trace {pseudonym} --dir dev/organizations/fabric-ca/org1', writeFabricCa, 'ca import {outside}/fabric-ca imported-ca',
  ],
};
