// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse dev --fabric`, Fabric's gateway SDK for Node, and a chaincode in JavaScript under `hanse chaincode run`.
//   --ready-ms 3000
import { spawn, spawnSync } from 'node:child_process';
import { createPrivateKey } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert, freePorts, hanse, now, option, until } from '../harness/chain.mjs';
import { said } from '../harness/commands.mjs';
import { fabricTests, freeFabricPort, kCaPortOffsets } from './channel.mjs';
import { scenario } from '../harness/runner.mjs';

const require = createRequire(join(fabricTests, 'package.json')), grpc = require('@grpc/grpc-js'), sdk = require('@hyperledger/fabric-gateway');
const text = bytes => Buffer.from(bytes).toString();
const same = (got, wanted) => assert(JSON.stringify(got) === JSON.stringify(wanted), `${JSON.stringify(got)} is not ${JSON.stringify(wanted)}`);

class Program {
  said = '';
  constructor(...args) {
    this.child = spawn(hanse, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    this.ended = once(this.child, 'exit');
    for (const output of [this.child.stdout, this.child.stderr]) output.on('data', bytes => { this.said += bytes; });
  }
  says(words) { return until(words, 60_000, () => { assert(this.said.includes(words), this.said); return true; }); }
  stop(signal = 'SIGINT') { this.child.kill(signal); return this.ended; }
}

function connect(folder, port) {
  const domain = 'org1.example.com', read = path => readFileSync(join(folder, 'organizations/peerOrganizations', domain, path));
  const client = new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createSsl(read(`peers/peer0.${domain}/tls/ca.crt`)),
    { 'grpc.ssl_target_name_override': `peer0.${domain}`, 'grpc.enable_http_proxy': 0 });
  const identity = { mspId: 'Org1MSP', credentials: read(`users/User1@${domain}/msp/signcerts/User1@${domain}-cert.pem`) };
  const signer = sdk.signers.newPrivateKeySigner(createPrivateKey(read(`users/User1@${domain}/msp/keystore/priv_sk`)));
  return { client, network: sdk.connect({ client, identity, signer, hash: sdk.hash.sha256 }).getNetwork('mychannel') };
}

async function useSample(network) {
  const basic = network.getContract('basic');
  await basic.submitTransaction('InitLedger');
  same(text(await basic.submitTransaction('TransferAsset', 'asset1', 'Tallinn')), 'Bergen');
  same(JSON.parse(text(await basic.evaluateTransaction('ReadAsset', 'asset1'))).Owner, 'Tallinn');
  const refusal = await basic.submitTransaction('DeleteAsset', 'asset70').catch(error => error);
  assert(refusal instanceof sdk.EndorseError && refusal.details[0].message.includes('asset70 does not exist'), String(refusal));
}

function deployVersions(folder) {
  const run = (...args) => said('chaincode', ...args, '--dir', folder);
  const answers = (words, ...args) => { const said = run(...args); assert(said.includes(words), `${args.join(' ')}: ${said}`); };
  const deploy = ['deploy', 'sample', '--name', 'guarded', '--init-required'];
  for (let again = 0; again < 2; again++) answers('at sequence 1', ...deploy, '--version', '1.0');
  answers('must call as init first', 'invoke', 'guarded', 'InitLedger');
  answers('is valid', 'invoke', '--init', 'guarded', 'InitLedger');
  answers('at sequence 1, version 1.0', ...deploy);
  for (const version of ['', '--init-required']) answers('1 to 256 characters', ...deploy, '--version', version);
  answers('asset1', 'query', 'guarded', 'ReadAsset', 'asset1');
  answers('at sequence 2', ...deploy, '--version', '1.1');
  answers('initialise it with `hanse chaincode invoke --init`', 'query', 'guarded', 'ReadAsset', 'asset1');
  answers('is valid', 'invoke', '--init', 'guarded');
  answers('asset1', 'query', 'guarded', 'ReadAsset', 'asset1');
  answers('ARGUMENTS is required', 'invoke', 'guarded');
  for (const [i, owner] of ['["Ann"]', '[1,2]', '[]'].entries()) {
    answers('is valid', 'invoke', 'guarded', 'CreateAsset', `listed${i}`, 'blue', '5', owner, '10');
    answers(`"Owner":${JSON.stringify(owner)}`, 'query', 'guarded', 'ReadAsset', `listed${i}`);
  }
  answers('++ as an argument, put it after --', 'query', 'guarded', 'AssetExists', 'asset1', '++');
  const collections = join(folder, 'collections.json');
  writeFileSync(collections, JSON.stringify([{ name: 'own', policy: "OR('Org1MSP.member')", requiredPeerCount: 0, maxPeerCount: 1 }]));
  answers('at sequence 3', ...deploy, '--collections', collections);
  const upgrade = deploy.slice(0, -1);
  answers('at sequence 3', ...upgrade);
  answers('at sequence 4, version 2.0; initialise', ...upgrade, '--version', '2.0');
  answers('at sequence 5', ...upgrade, '--no-init-required');
  answers('asset1', 'query', 'guarded', 'ReadAsset', 'asset1');
  answers('peer lifecycle chaincode package', 'deploy', folder, '--name', 'guarded');
}

async function useShelf(network) {
  const shelf = network.getContract('shelf'), ask = async (...args) => JSON.parse(text(await shelf.evaluateTransaction(...args)));
  const events = await network.getChaincodeEvents('shelf', { startBlock: 0n }), puts = [['a', 5], ['b', 1], ['c', 9], ['d', 7], ['a', 6]];
  for (const [id, size] of puts) await shelf.submitTransaction('Put', id, JSON.stringify({ size, tags: [id] }));
  const seen = [];
  for await (const event of events) if (seen.push(text(event.payload)) === puts.length) break;
  events.close();
  same(seen, puts.map(([id]) => id));
  same(await ask('History', 'a'), [6, 5]);
  same(await ask('Find', JSON.stringify({ selector: { tags: { $elemMatch: { $in: ['b', 'd'] } } } })), ['b', 'd']);
  const query = JSON.stringify({ selector: { size: { $gt: 1 } }, sort: [{ size: 'desc' }] }), [first, bookmark] = await ask('Page', query, '');
  same([first, (await ask('Page', query, bookmark))[0]], [['c', 'd'], ['a']]);
}

async function develop() {
  const home = mkdtempSync(join(tmpdir(), 'hanse-')), data = join(home, 'dev'), source = join(home, 'shelf'), port = await freeFabricPort(2, kCaPortOffsets), ports = [];
  for (const [name, from] of Object.entries({ p2p: 25000, rpc: 20500, web3: 10100, console: 15000 })) ports.push(`--${name}-port`, String(await freePorts(from, 2)));
  const began = now(), dev = new Program('dev', '--fabric', '--no-open', '--data', data, '--fabric-port', String(port), ...ports);
  let chaincode, client, network;
  const runShelf = () => (chaincode = new Program('chaincode', 'run', source, '--name', 'shelf', '--dir', data)).says('shelf is running');
  try {
    await dev.says('Fabric channel mychannel');
    console.log(`ready in ${Math.round(now() - began)} ms`);
    assert(now() - began <= option('ready-ms', 3000), 'that is too long');
    ({ client, network } = connect(data, port + 1));
    await useSample(network);
    deployVersions(data);
    const backup = spawnSync(hanse, ['backup', join(data, 'node0'), join(home, 'backup')], { encoding: 'utf8' });
    assert(backup.stdout.includes('channel mychannel (peer)'), backup.stderr);
    const { nodes } = JSON.parse(spawnSync(hanse, ['doctor', data, '-o', 'json'], { encoding: 'utf8' }).stdout);
    same(nodes.map(node => [node.runs, node.findings.filter(one => one.severity === 'error')]), [[true, []], [true, []]]);
    const second = spawnSync(hanse, ['channel', 'new', 'second', '--dir', data], { encoding: 'utf8' });
    assert(second.status === 0 && !/next start|chain start/.test(second.stdout), second.stdout + second.stderr);

    cpSync(join(fabricTests, 'chaincode/shelf'), source, { recursive: true });
    symlinkSync(join(fabricTests, 'node_modules'), join(source, 'node_modules'));
    await runShelf();
    await useShelf(network);
    same(await chaincode.stop('SIGHUP'), [0, null]); // a closed terminal ends the chaincode too
    writeFileSync(join(source, 'index.cjs'), readFileSync(join(source, 'index.cjs'), 'utf8').replace('History(', 'Versions('));
    await runShelf();
    await until('the edit counts', 60_000, async () => text(await network.getContract('shelf').submitTransaction('Versions', 'a')) === '[6,5]');
  } catch (error) {
    console.log(`${JSON.stringify(error.details)}\n${dev.said}\n${chaincode?.said}`);
    throw error;
  } finally {
    client?.close();
    await chaincode?.stop();
    await dev.stop();
    rmSync(home, { recursive: true, force: true });
  }
}

export const run = () => scenario('fabric, developer', develop);
