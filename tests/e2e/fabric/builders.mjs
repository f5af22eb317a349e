// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// External builders, and chaincode as a service with mutual TLS. Both run Fabric's Node.js shim.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, until } from '../harness/chain.mjs';
import { attempt } from '../harness/commands.mjs';
import { acceptChannel, editSettings, fabricTests, load, sandboxChoice } from './channel.mjs';

const { issue } = await load('wire/certificates.mjs');
const { Connection } = await load('wire/connection.mjs');
const { define, install } = await load('wire/lifecycle.mjs');
const { encode, peer } = await load('wire/messages.mjs');
const { Network, payloadOf } = await load('wire/network.mjs');
const { ccaasPackage, chaincodePackage } = await load('wire/packages.mjs');

const kWithinMs = 60_000, kShelf = join(fabricTests, 'chaincode/shelf'), kShim = join(fabricTests, 'node_modules/.bin/fabric-chaincode-node');
const kClientCa = issue(null, { mspId: 'clients', name: 'client CA' }), kOtherCa = issue(null, { mspId: 'other', name: 'other CA' });

function clientOf(ca) {
  const { certificate, key } = issue(ca);
  return { client_cert: String(certificate), client_key: key.export({ type: 'pkcs8', format: 'pem' }) };
}

// The scripts and the test exchange files in this directory.
const shared = (chain, name = '') => join(chain.dir, 'shared', name);
const scriptsIn = dir => ({
  detect: 'grep -q scripted "$2/metadata.json"',
  build: `if [ -e "$1/broken" ]; then echo 'syntax error' >&2; exit 2; fi
    echo built >> "${dir}/builds"
    while [ -e "${dir}/hold" ]; do sleep 0.05; done
    cp -R "$1/." "$3"`,
  release: 'cp -R "$1/release/." "$2"',
  run: String.raw`cp "$2/chaincode.json" "${dir}"
    cd "$2"
    echo started >> "${dir}/starts"
    while [ -e "${dir}/hold" ]; do sleep 0.05; done
    member() { printf %b "$(sed "s/.*\"$1\":\"\([^\"]*\).*/\1/" chaincode.json)"; }
    member root_cert > root
    member client_cert | base64 > cert
    member client_key | base64 > key
    CORE_PEER_TLS_ENABLED=true CORE_PEER_TLS_ROOTCERT_FILE=root CORE_TLS_CLIENT_CERT_PATH=cert CORE_TLS_CLIENT_KEY_PATH=key \
      "${kShim}" start --module-path "$1" --peer.address "$(member peer_address)" --chaincode-id-name "$(member chaincode_id)" &
    trap 'touch "${dir}/terminated"' TERM
    wait`,
});

function prepare(chain) {
  const bin = join(chain.dir, 'builder/bin');
  for (const directory of [bin, shared(chain)]) mkdirSync(directory, { recursive: true });
  for (const [name, text] of Object.entries(scriptsIn(shared(chain)))) writeFileSync(join(bin, name), `#!/bin/sh -e\n${text}\n`, { mode: 0o755 });
  symlinkSync(join(fabricTests, 'node_modules'), join(chain.dir, '../node_modules'));
  const variables = Object.entries(clientOf(kClientCa)).map(([name, pem]) => `${name} = ${pem.replaceAll('\n', '\\n')}\n`).join('');
  const sandbox = `[chaincode]\nsandbox_read = ${join(fabricTests, 'node_modules')}\nsandbox_write = ../shared\n${sandboxChoice()}`;
  editSettings(chain, 0, text => `${text}\n${sandbox}\n[builder.shell]\npath = ../builder\n[variables]\n${variables}`);
}

const query = async (network, chaincode, ...args) => String(payloadOf(await network.peers[0].process(network.proposal({ chaincode, args }))));

async function withNetwork(descriptor, body) {
  const network = new Network(descriptor, { deadlineMs: kWithinMs });
  try {
    await network.ordering();
    await body(network);
  } finally { network.close(); }
}

const kScripted = chaincodePackage('shelf', {
  ...Object.fromEntries(['index.cjs', 'package.json'].map(name => [name, readFileSync(join(kShelf, name))])),
  'release/statedb/couchdb/indexes/size.json': JSON.stringify({ index: { fields: ['size'] } }),
}, 'scripted');

// The peer keeps serving during a build, and is killed before the build ends.
async function interruptBuild(chain, network) {
  await assert.rejects(install(network, chaincodePackage('broken', { broken: '' }, 'scripted')), /bin\/build .* exit status 2\nsyntax error/);
  await assert.rejects(install(network, chaincodePackage('odd', {}, 'odd')), /unknown package type.*\nbin\/detect of external builder 'shell'/);
  writeFileSync(shared(chain, 'hold'), '');
  const interrupted = assert.rejects(install(network, kScripted));
  await until('the build starts', kWithinMs, () => existsSync(shared(chain, 'builds')));
  await define(network, { name: 'shelf' }, kScripted.id);
  process.kill(chain.pids()[0], 'SIGKILL');
  await interrupted;
}

async function checkRun(chain, network) {
  await install(network, kScripted);
  for (const [key, size] of [['a', 2], ['b', 1]]) await network.transact(network.proposal({ chaincode: 'shelf', args: ['Put', key, JSON.stringify({ size })] }));
  const given = JSON.parse(readFileSync(shared(chain, 'chaincode.json')));
  assert.deepEqual([given.chaincode_id, given.mspid], [kScripted.id, 'Org1MSP']);
  async function register(name, { client_cert: cert, client_key: key }) {
    const connection = new Connection(given.peer_address, Buffer.from(given.root_cert), kWithinMs, cert && { cert: Buffer.from(cert), key: Buffer.from(key) });
    const message = encode(peer.ChaincodeMessage, { type: peer.ChaincodeMessage.Type.REGISTER, payload: encode(peer.ChaincodeID, { name }) });
    try { await connection.duplex('/protos.ChaincodeSupport/Register', peer.ChaincodeMessage).write(message).first(); } finally { connection.close(); }
  }
  await assert.rejects(register('another:00', given), { code: 'PERMISSION_DENIED' });
  for (const client of [{}, clientOf(kOtherCa)]) await assert.rejects(register(kScripted.id, client), { code: /UNAVAILABLE|INTERNAL/ });
}

async function startService(chain, { cert, key }) {
  const address = `127.0.0.1:${await freePorts(24_000, 1)}`, args = ['server', '--chaincode-address', address, '--chaincode-id', 'shelf'];
  for (const [name, pem] of Object.entries({ cert, key, 'client-cacert': kClientCa.certificate })) {
    writeFileSync(join(chain.dir, name), pem);
    args.push(`--chaincode-tls-${name}-file`, join(chain.dir, name));
  }
  return { address, child: spawn(kShim, args, { cwd: kShelf, stdio: 'ignore' }) };
}

async function checkService(network, { address, child }) {
  const valid = { address, dial_timeout: '25s', tls_required: true, client_auth_required: true, root_cert: String(network.orgs[0].tls.ca), ...clientOf(kClientCa) };
  const packageWith = (label, members) => ccaasPackage(label, address, { ...valid, ...members });
  async function deployAndCall(made) {
    await install(network, made);
    await define(network, { name: made.label }, made.id);
    assert.equal(await query(network, made.label, 'Pid', '0'), String(child.pid));
  }
  await deployAndCall(packageWith('mutual', { domain: 'localhost' }));
  await deployAndCall(packageWith('variables', { client_cert: '{{.client_cert}}', client_key: '{{.client_key}}' }));
  await deployAndCall(chaincodePackage('released', { 'release/chaincode/server/connection.json': JSON.stringify(valid) }, 'scripted'));
  const rejected = /cannot reach the chaincode service/;
  const cases = [
    [{ root_cert: String(kOtherCa.certificate) }, /cannot reach.*certificate/],
    [{ domain: 'wrong.invalid' }, /cannot reach.*certificate/],
    [clientOf(kOtherCa), rejected],
    [{ client_auth_required: false, client_cert: 'placeholder', client_key: 'placeholder' }, rejected],
    [{ tls_required: false }, rejected],
    [{ client_key: undefined }, /could not build.*chaincode tls key not provided/],
    [{ client_key: clientOf(kClientCa).client_key }, /could not build.*client_key/],
    [{ root_cert: 'not PEM' }, /could not build.*root_cert/],
  ];
  await Promise.all(cases.map(([members, error], i) => assert.rejects(deployAndCall(packageWith(`bad${i}`, { dial_timeout: '1ms', ...members })), error)));
}

// Calls time out while the process starts, but the peer does not start it again.
async function checkSlowStart(chain, network) {
  for (const name of ['hold', 'starts']) writeFileSync(shared(chain, name), '');
  for (let call = 0; call < 2; call++) await assert.rejects(query(network, 'shelf', 'Pid', '0'), /could not launch/);
  rmSync(shared(chain, 'hold'));
  await until('the chaincode responds', kWithinMs, () => query(network, 'shelf', 'Pid', '0'));
  assert.equal(readFileSync(shared(chain, 'starts'), 'utf8'), 'started\n');
}

function checkDoctor(chain) {
  editSettings(chain, 0, text => text.replace('[builder.shell]', '[builder.renamed]'));
  rmSync(join(chain.dir, 'builder/bin/build'));
  const { output } = attempt('doctor', join(chain.dir, 'node0'));
  assert.match(output, /bin\/build is missing or not executable/);
  assert.match(output, /chaincode shelf\S+ cannot start without \[builder\.shell]/);
  assert.doesNotMatch(output, /chaincode released/, 'a service does not need its builder');
}

export const run = () => acceptChannel('fabric, builders', { nodes: 1, prepare }, async (chain, descriptor) => {
  await withNetwork(descriptor, network => interruptBuild(chain, network));
  chain.stop();
  chain.start();
  assert(!existsSync(join(chain.dir, 'node0/fabric/packages/scratch')), 'the interrupted build was not removed');
  rmSync(shared(chain, 'hold'));
  await withNetwork(descriptor, network => checkRun(chain, network));
  chain.stop();
  assert(existsSync(shared(chain, 'terminated')), 'bin/run got no SIGTERM');
  assert.deepEqual(readdirSync(join(chain.dir, 'node0/fabric/packages/scratch')), []);
  chain.start();
  await withNetwork(descriptor, async network => {
    const service = await startService(chain, network.orgs[0].tls);
    try {
      assert.equal(await query(network, 'shelf', 'Find', '{"selector":{"size":{"$gt":0}}}'), '["b","a"]', 'the released index determines the order');
      assert.equal(readFileSync(shared(chain, 'builds'), 'utf8'), 'built\n'.repeat(2), 'the restart repeated the build');
      await checkService(network, service);
    } finally { service.child.kill('SIGKILL'); }
  });
  chain.stop();
  editSettings(chain, 0, text => text.replace(/^timeout_ms.*\n/m, '').replace('[chaincode]', '[chaincode]\ntimeout_ms = 500'));
  chain.start();
  await withNetwork(descriptor, network => checkSlowStart(chain, network));
  chain.stop();
  checkDoctor(chain);
});
