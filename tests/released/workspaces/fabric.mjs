// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Fabric CA, and what a channel stores outside its databases. tests/conformance/fabric/stored has the databases.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { X509Certificate, generateKeyPairSync } from 'node:crypto';
import { clientOf, createRequest, enroll, userOf } from '../../e2e/fabric-ca/clients.mjs';
import { load } from '../../e2e/fabric/channel.mjs';
import { withProbe } from '../../e2e/fabric/probed.mjs';
import { until } from '../../e2e/harness/chain.mjs';
import { json, kTimeoutMs, kWorkspace, read, run, setKeys, verifyExport, withServer, write } from './workspace.mjs';

const { blockHash } = await load('wire/blocks.mjs');
const { collections, or } = await load('wire/policies.mjs');

const kTenYearsHours = 87_600;

function withCa(body) {
  const client = clientOf({ url: 'https://127.0.0.1:7054', caName: 'ca-org1', tlsCACerts: { pem: [read('ca/ca-cert.pem')] } });
  return withServer({ command: 'ca run ca', port: 7054 }, () => body(client));
}

const storedUser = name => userOf({ type: 'X.509', mspId: 'Org1MSP', credentials: { certificate: read(`${name}.crt`), privateKey: read(`${name}.key`) } });

async function enrollAndStore(client, name, secret) {
  const { certificate, privateKey, user } = await enroll(client, name, secret);
  write(`${name}.crt`, certificate);
  write(`${name}.key`, privateKey);
  return user;
}

async function createIdentities(client) {
  const admin = await enrollAndStore(client, 'admin', 'adminpw');
  const users = {};
  for (const [name, maxEnrollments] of [['ann', 2], ['bob', 1], ['eve', 5]]) {
    const attrs = [{ name: 'desk', value: 'fx', ecert: true }];
    await client.register({ enrollmentID: name, enrollmentSecret: `${name}pw`, affiliation: 'bank.fx', role: 'client', maxEnrollments, attrs }, admin);
    users[name] = await enrollAndStore(client, name, `${name}pw`);
  }
  await client.revoke({ enrollmentID: 'eve' }, admin);
  const { result } = await client._fabricCAClient.post('pseudonyms', { certificate_requests: [createRequest('ann').csr] }, users.ann.getSigningIdentity());
  write('pseudonym.crt', Buffer.from(result.Certs[0], 'base64'));
}

// ann has one enrolment left and owns a pseudonym, bob has no enrolment left, and eve is revoked.
const certificateAuthority = {
  async create() {
    run('ca new ca --name ca-org1 --org org1.example.com --affiliation bank.fx --password-file -', { input: 'adminpw' });
    const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 3072 });
    write('ca/auditor.pem', publicKey.export({ type: 'spki', format: 'pem' }));
    write('auditor.key', privateKey.export({ type: 'pkcs8', format: 'pem' }));
    setKeys('ca/ca.ini', { password_cost: 4, enrollment_hours: kTenYearsHours, count_max: 5, auditor_key: 'auditor.pem' });
    await withCa(createIdentities);
  },
  read: () => withCa(async client => {
    const admin = await storedUser('admin');
    return {
      identities: (await client.newIdentityService().getAll(admin)).result,
      affiliations: (await client.newAffiliationService().getAll(admin)).result,
      certificates: (await client.newCertificateService().getCertificates({}, admin)).result,
      pseudonymOwner: ['--dir ca', '--auditor-key auditor.key --ca-cert ca/ca-cert.pem'].map(option => json(`ca trace pseudonym.crt ${option}`)),
    };
  }),
  resume: () => withCa(async client => {
    const renewed = new X509Certificate((await enroll(client, 'ann', 'annpw')).certificate);
    assert(renewed.verify(new X509Certificate(read('ca/ca-cert.pem')).publicKey));
    assert(renewed.raw.includes('"desk":"fx"'));
    for (const name of ['ann', 'bob', 'eve']) await assert.rejects(enroll(client, name, `${name}pw`), /Authentication failure/);
    const crl = Buffer.from(await client.generateCRL({}, await storedUser('admin')), 'base64');
    const serials = execFileSync('openssl', ['crl', '-noout', '-text'], { input: crl, encoding: 'utf8' }).match(/(?<=Serial Number: )\w+/g);
    assert.deepEqual(serials.map(serial => BigInt(`0x${serial}`)), [BigInt(`0x${new X509Certificate(read('eve.crt')).serialNumber}`)]);
  }),
};

const kCollections = collections({ name: 'pair', members: or('Org1MSP.member', 'Org2MSP.member'), maximumPeerCount: 1 });
const kUser = 'chain/organizations/peerOrganizations/org1.example.com/users/User1@org1.example.com';
const onNode = (i, command) => json(`channel ${command} --dir chain/node${i}`);
const withChaincode = (sequence, body) => withProbe(JSON.parse(read('channel.json')), { definition: { collections: kCollections, sequence } }, body);

async function blockHashesOf(network, node, last) {
  const hashes = [];
  for (let number = 0; number <= last; number++)
    hashes.push(blockHash((await node.deliver(network.seek({ start: number, stop: number })).first()).block).toString('hex'));
  return hashes;
}

// Both peers have taken a snapshot, node1 has archived the blocks before it, and node0 has a request for another one.
const channel = {
  async create() {
    run('chain new chain --nodes 2');
    write('channel.json', JSON.stringify(json(`channel new mychannel --dir ${kWorkspace}/chain`)));
    run('chain start chain');
    await withChaincode(1, network => network.transact(network.propose([['put', 'kept', '{"size":1}'], ['put', 'price', '17', 'pair']])));
    write('channel.ini', `[source]\nchannel = mychannel\npeer = localhost:7051\nmsp_id = Org1MSP\nmsp_directory = ${kUser}/msp\ntls_ca = ${kUser}/tls/ca.crt\n`
      + '[tables]\nprivate_state = true\n');
    run('export run channel.ini --to-block latest');
    for (const i of [0, 1]) onNode(i, 'snapshot mychannel');
    onNode(0, 'snapshot mychannel --block 1000');
    run('chain stop chain/node1');
    assert(onNode(1, 'archive mychannel archive').blocks > 0);
    run('chain start chain');
  },
  open: () => run('chain start chain'),
  read: () => ({ snapshots: [0, 1].map(i => onNode(i, 'snapshot mychannel --list')), exportedRows: verifyExport('channel.ini').rows }),
  close: () => run('chain stop chain'),
  async resume({ snapshots: [{ completed: [snapshot] }], exportedRows }) {
    run('chain stop chain/node1');
    assert.equal(onNode(1, 'unarchive mychannel archive').blocks, snapshot.block);
    run('chain start chain');
    await withChaincode(2, async network => {
      const [first, second] = await Promise.all(network.peers.map(node => blockHashesOf(network, node, snapshot.block)));
      assert.deepEqual(second, first);
    });

    run('chain stop chain/node1');
    onNode(1, 'leave mychannel');
    run('chain start chain');
    onNode(1, `join-snapshot ${snapshot.directory} --snapshot-hash ${snapshot.snapshot_hash} --commit-hash ${snapshot.commit_hash}`);
    await withChaincode(3, async network => {
      await until('the peer has the state of the snapshot', kTimeoutMs, async () =>
        (await network.read(1, [['get', 'kept'], ['get', 'price', 'pair']])).join() === '{"size":1},17');
    });
    run('export run channel.ini --to-block latest');
    assert(verifyExport('channel.ini').rows > exportedRows, 'the export did not resume');
  },
};

export const parts = { certificateAuthority, channel };
