#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain of four of each suite has its node keys, governors and a signer's key in devices, which vanish, block and answer wrongly.
// The devices are SoftHSM and the SDF library of tests/device.
//   --quick           fewer faults
//   --stages faults,raft,sites,organisation,rotation,speed
//   --rounds 3 --txs 20000    of the measurement: keys in files and in devices that take 5 ms, in turn
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { accept, assert, freePorts, hanse, option, rpc, until } from './harness/chain.mjs';
import { selectStages } from './harness/stages.mjs';

const PIN = 'pin-of-4711', WAIT_MS = 60_000, quick = process.argv.includes('--quick');
const IDENTITY = `0x${'4'.padStart(40, '0')}`;  // a built-in contract that takes any call
const library = option('device', join(dirname(hanse), 'test-device.so'));
const scratch = mkdtempSync(join(tmpdir(), 'hanse-devices-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

const run = (...args) => new Promise(done => execFile(hanse, args, (error, out, err) => done({ status: error?.signal ?? error?.code ?? 0, out, text: out + err })));
async function json(...args) {
  const { status, out, text } = await run(...args, '-o', 'json');
  assert(status === 0, `hanse ${args.join(' ')}: ${status} ${text}`);
  return JSON.parse(out);
}
async function refuses(cause, ...args) {
  const { status, text } = await run(...args);
  assert(status === 1 && cause.test(text) && !text.includes(PIN), `hanse ${args.join(' ')}: ${status} ${text}`);
}

// A copy of the library in a folder of its own, with a token of its own.
class Device {
  constructor(sm) {
    Object.assign(this, { sm, dir: mkdtempSync(join(scratch, 'device')), count: 0 });
    copyFileSync(library, join(this.dir, 'device.so'));
    writeFileSync(join(this.dir, 'pin'), `\ufeff${PIN}\r\n`);
    if (sm) return;
    copyFileSync('/usr/lib/softhsm/libsofthsm2.so', join(this.dir, 'softhsm.so'));
    mkdirSync(join(this.dir, 'tokens'));
    writeFileSync(process.env.SOFTHSM2_CONF = join(this.dir, 'softhsm2.conf'), `directories.tokendir = ${this.dir}/tokens\nlog.level = ERROR\n`);
    execFileSync('softhsm2-util', ['--init-token', '--free', '--label', 'bank', '--so-pin', '123456', '--pin', PIN]);
  }
  // Writes `file` for a new key of the device, or for the one in the file `from`. SDF leaves that to the vendor's tool.
  async key(file, from) {
    const index = ++this.count, query = `?module-path=${this.dir}/device.so&pin-source=${this.dir}/pin&x-timeout-ms=${quick ? 30_000 : 2000}`;
    if (!this.sm) return json('key', 'new', `pkcs11:token=bank;object=key${index}${query}`, file, ...(from ? ['--from', from] : []));
    writeFileSync(join(this.dir, `key${index}.pem`), from ? readFileSync(from) : execFileSync('openssl', ['genpkey', '-algorithm', 'SM2']));
    writeFileSync(join(this.dir, `password${index}`), PIN);
    return json('key', 'link', `sdf:index=${index}${query}`, file);
  }
  // The key of a file moves into the device. Returns a file outside the node's folder with the secret.
  async take(link) {
    const file = realpathSync(link), secret = join(this.dir, `secret${this.count}.pem`);
    copyFileSync(file, secret);
    rmSync(file);
    await this.key(file, secret);
    assert(!readFileSync(file, 'utf8').includes('PRIVATE'), `${file} holds a secret`);
    return secret;
  }
  set mode(mode) {
    writeFileSync(join(this.dir, 'next'), mode);
    renameSync(join(this.dir, 'next'), join(this.dir, 'mode'));
  }
}

const keyFile = (chain, i, name = 'node.key') => join(chain.dir, `node${i}/groups/group0`, name);
const page = async (chain, i, name) => (await fetch(`${chain.console(i)}/${name}`, { signal: AbortSignal.timeout(WAIT_MS) })).text();
const metric = async (chain, i, name) => Number((await page(chain, i, 'metrics')).match(new RegExp(`^hanse_${name}\\{.*\\} (.*)$`, 'm'))[1]);
const says = (chain, i, text) => until(`node${i} says ${text}`, WAIT_MS, async () => text.test(await page(chain, i, 'problems')));
const isUp = (chain, i) => until(`the device of node${i} is up`, WAIT_MS, async () => await metric(chain, i, 'key_device_up') === 1);
const head = (chain, i) => rpc(chain.native(i), 'getBlockNumber', 'group0', '');

async function startWithDevices(chain, sm, names = ['node.key']) {
  const devices = await chain.all(node => Object.assign(new Device(sm), { node }));
  await Promise.all(devices.map(async device => {
    for (const name of names) device[name] = await device.take(keyFile(chain, device.node, name));
  }));
  chain.start();
  await chain.all(i => until(`node${i} has three peers`, WAIT_MS, async () => await metric(chain, i, 'peers') === 3));
  return devices;
}

// A transaction of an account in a device, through node i, which shows its receipt only once it has the block.
async function makeClient(chain, sm) {
  const device = new Device(sm), file = join(device.dir, 'account.pem');
  const args = i => ['contract', 'send', IDENTITY, '--data', '0x00', '--from', file, '--rpc', ...(sm ? [chain.native(i), '--group', 'group0'] : [chain.web3(i)])];
  return { ...await device.key(file), device, file, args, send: i => json(...args(i)) };
}

const CAUSES = { gone: /found no token|CKR_DEVICE_REMOVED|SDR_OPEN/, wrong: /device is faulty/, block: /did not respond within/, hang: /did not respond within/ };

async function survives(chain, devices, client, i, mode) {
  devices[i].mode = mode;
  await client.send(i);
  await says(chain, i, CAUSES[mode]);
  await until('the metric says so', WAIT_MS, async () => await metric(chain, i, 'key_device_up') === 0);
  const votes = await metric(chain, i, 'votes_sent_total');
  await client.send(i);
  assert(await metric(chain, i, 'votes_sent_total') === votes, `node${i} votes while its device is ${mode}`);
  await refuses(CAUSES[mode], 'doctor', join(chain.dir, `node${i}`));
  await until('the log says so', WAIT_MS, () => /cannot vote or open peer connections/.test(chain.lastLines(i, 1000)));
  devices[i].mode = '';
  await isUp(chain, i);
  await until(`node${i} votes again`, WAIT_MS, async () => await client.send(i) && await metric(chain, i, 'votes_sent_total') > votes);
  console.log(`  node${i}, device ${mode}: it follows the chain, says why it does not vote, and votes again`);
}

// The one that comes back first is needed for the quorum.
async function standsStillWithout(chain, devices, client, away) {
  for (const i of away) devices[i].mode = 'gone';
  await says(chain, 0, /no quorum.*non-voting/);
  const before = await head(chain, 0), sent = client.send(0);
  await until('the transaction waits', WAIT_MS, async () => await metric(chain, 0, 'pending_transactions') > 0);
  assert(await head(chain, 0) === before, 'a block without a quorum of devices');
  devices[away[0]].mode = '';
  await sent;
  for (const i of away) devices[i].mode = '';
  await chain.all(i => isUp(chain, i));
  console.log(`  without the devices of nodes ${away} nothing is decided; it goes on once one is back`);
}

async function startsAndStopsWithout(chain, devices, client) {
  const folder = join(chain.dir, 'node3');
  devices[3].mode = 'hang';
  await says(chain, 3, CAUSES.hang);
  await json('chain', 'stop', folder);
  assert(/stopped/.test(chain.lastLines(3)), 'node3 did not stop by itself');
  devices[3].mode = 'gone';
  await refuses(CAUSES.gone, 'doctor', folder);
  chain.startNode(3).unref();
  await says(chain, 3, CAUSES.gone);
  assert(await head(chain, 3) > 0, 'node3 serves no reads');
  await client.send(0);
  devices[3].mode = '';
  await chain.agree(WAIT_MS);
  console.log('  a node stops while its device hangs, starts without it, and joins once it is back');
}

async function signerServes(chain, client) {
  client.device.mode = 'wrong';
  await refuses(CAUSES.wrong, ...client.args(0));
  client.device.mode = '';
  const folder = join(client.device.dir, 'signer'), port = await freePorts(28500, 1), url = `http://127.0.0.1:${port}`;
  await json('signer', 'add-key', folder, '--from', client.file);
  const { token } = await json('signer', 'allow', folder, 'payments', '--as', client.address, '--unlimited');
  writeFileSync(join(folder, 'signer.ini'), readFileSync(join(folder, 'signer.ini'), 'utf8').replace('8700', port));
  const signer = spawn(hanse, ['signer', 'run', folder], { stdio: 'ignore' }), ended = once(signer, 'exit');
  const health = status => until(`the signer's health is ${status}`, WAIT_MS, async () => (await fetch(`${url}/healthz`)).status === status);
  const limit = await head(chain, 0) + 500, chainId = await chain.chainId();
  const sign = async () => (await fetch(url, { method: 'POST', headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' }, body: JSON.stringify({
    jsonrpc: '2.0', id: 1, method: 'hanse_signTransaction', params: [{ from: client.address, to: IDENTITY }, chainId, 'group0', limit] }) })).json();
  try {
    await health(200);
    client.device.mode = 'wrong';
    assert(CAUSES.wrong.test((await sign()).error?.message), 'the signer hands out a wrong signature');
    await health(503);
    client.device.mode = 'slow 5';
    await health(200);
    for (const receipt of await Promise.all(Array.from({ length: 20 }, async () => rpc(chain.native(0), 'sendTransaction', 'group0', '', (await sign()).result, false))))
      assert(receipt.status === 0 && receipt.from.toLowerCase() === client.address, `a receipt: ${JSON.stringify(receipt)}`);
  } finally { signer.kill(); }
  assert((await ended)[0] === 0, 'the signer does not end well');
  const lines = readFileSync(join(folder, 'signed.log'), 'utf8').trim().split('\n').map(line => JSON.parse(line));
  assert(lines.filter(line => line.hash).length === 20 && lines.filter(line => line.refused).length === 1, `signed.log has ${lines.length} lines`);
  console.log('  the signer signs with a device, and refuses while that answers wrongly');
}

async function nothingWrongWasSent(chain) {
  await chain.agree(WAIT_MS);
  await chain.all(async i => {
    assert(await metric(chain, i, 'dropped_messages_total') === 0, `node${i} got a message without a good signature`);
    assert(!chain.lastLines(i, 10_000).includes(PIN), `the log of node${i} has the PIN`);
  });
}

async function faults(chain, sm) {
  const devices = await startWithDevices(chain, sm, ['node.key', 'governor.pem']), client = await makeClient(chain, sm);
  assert((await json('key', 'check', client.file, '--count', '8')).signatures === 8, 'key check');
  await refuses(/cannot export a key that is stored in a hardware device/, 'account', 'export', client.file, join(scratch, 'out.pem'));
  await refuses(/cannot import a device key file/, 'account', 'import', client.file, '--accounts', join(scratch, 'accounts'));
  const decided = await json('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '2000');
  assert(decided.status === 'passed' || (await json('proposal', 'vote', chain.dir, String(decided.id))).status === 'passed', 'the governors do not decide');
  await until('a block shows the signatures of its header', WAIT_MS, async () => (await rpc(chain.native(0), 'getBlockByNumber', 'group0', '', 1, true, true)).signatureList.length >= 3);
  for (const [i, mode] of (quick ? [sm ? 'wrong' : 'gone'] : Object.keys(CAUSES)).entries()) await survives(chain, devices, client, i, mode);
  if (!quick) await standsStillWithout(chain, devices, client, [1, 2]);
  await signerServes(chain, client);
  await nothingWrongWasSent(chain);
  if (!quick) await startsAndStopsWithout(chain, devices, client);
}

// Each node in turn, so that one of them is the leader.
async function everyNode(chain, sm) {
  const devices = await startWithDevices(chain, sm), client = await makeClient(chain, sm);
  for (const i of [0, 1, 2, 3]) await survives(chain, devices, client, i, i % 2 ? 'block' : 'gone');
  await nothingWrongWasSent(chain);
}

// Keys that never were in a file; a committee that rotates cannot have them.
async function organisation(chain, sm) {
  const device = new Device(sm), key = join(device.dir, 'node.key'), { node_id: id } = await device.key(key);
  const ports = Object.entries(chain.ports).flatMap(([name, port]) => [`--${name}-port`, String(port)]);
  for (const consensus of ['rpbft', 'pbft']) {
    const governor = join(chain.dir, sm ? 'governor-sm.pem' : 'governor.pem');
    rmSync(chain.dir, { recursive: true });
    mkdirSync(chain.dir);
    await json('org', 'new', chain.dir, '--name', 'bank');
    rmSync(governor, { force: true });
    const { address } = await device.key(governor);
    await refuses(/needs exactly one --key/, 'node', 'request', chain.dir, '--host', '127.0.0.1', '--key', key, ...(sm ? [] : ['--sm']));
    const { request, groups: [group] } = await json('node', 'request', chain.dir, '--host', '127.0.0.1', '--key', key, ...(sm ? ['--sm'] : []), ...ports);
    assert(group.node_id === id && group.governor === address && !readFileSync(request, 'utf8').includes(device.dir), 'the request has other keys, or names the device');
    await json('chain', 'assemble', chain.dir, request, '--consensus', consensus);
    if (consensus === 'rpbft') await refuses(/cannot compute the VRF/, 'node', 'run', '--dir', join(chain.dir, 'node0'));
  }
  chain.start();
  assert((await json('proposal', 'new', chain.dir, 'setting', 'tx_count_limit', '2000')).status === 'passed', 'the governor does not decide');
}

// A vote makes the committee rotate: who loses its seat cannot claim one, says so, and harms nobody.
async function rotation(chain, sm) {
  await startWithDevices(chain, sm);
  const client = await makeClient(chain, sm), settings = ['allow_rpbft 1', 'feature_rpbft_epoch_sealer_num 3 and setting feature_rpbft_epoch_block_num 2 and setting feature_rpbft 1'];
  for (const words of settings) {
    const { id, status } = await json('proposal', 'new', chain.dir, 'setting', ...words.split(' '), '--accept', 'irreversible');
    if (status !== 'passed') await json('proposal', 'vote', chain.dir, String(id), '--accept', 'irreversible');
  }
  for (let i = 0; i < 8; i++) await client.send(i % 4);
  await chain.agree(WAIT_MS);
  assert((await chain.all(i => page(chain, i, 'problems'))).filter(text => /cannot join the rotating committee/.test(text)).length === 1, 'no candidate says that it gets no seat');
}

const median = numbers => [...numbers].sort((a, b) => a - b)[numbers.length >> 1];

async function speed(chain, sm) {
  const devices = await startWithDevices(chain, sm), urls = [0, 1, 2, 3].map(i => chain.native(i)), rounds = [];
  const files = devices.map(device => ({ file: readFileSync(device['node.key']), device: readFileSync(keyFile(chain, device.node)) }));
  for (const device of devices) device.mode = 'slow 5';
  for (let round = 0; round < option('rounds', 3); round++) {
    rounds.push({});
    for (const kind of round % 2 ? ['device', 'file'] : ['file', 'device']) {
      chain.stop();
      for (const [i, texts] of files.entries()) writeFileSync(keyFile(chain, i), texts[kind]);
      chain.start();
      await chain.all(i => until(`node${i} has three peers`, WAIT_MS, async () => await metric(chain, i, 'peers') === 3));
      const bench = (...args) => json('bench', 'native', '--rpc', ...urls, ...args);
      const full = await bench('--txs', String(option('txs', 20_000))), light = await bench('--txs', '60', '--rate', '20');
      rounds[round][kind] = { rate: full.tps, ms: light.latency_ms.p50 };
    }
  }
  const of = pick => median(rounds.map(pick)), ratios = rounds.map(one => (one.device.rate / one.file.rate).toFixed(2));
  console.log(`  rate: ${of(one => one.file.rate).toFixed(0)} tx/s with files, ${of(one => one.device.rate).toFixed(0)} with devices of 5 ms; ratios ${ratios.join(' ')}`);
  console.log(`  median latency at 20 tx/s: ${of(one => one.file.ms).toFixed(1)} ms and ${of(one => one.device.ms).toFixed(1)} ms`);
}

const STAGES = {
  faults: [faults, { funded: false }], raft: [everyNode, { consensus: 'raft' }], sites: [everyNode, { form: 'pro' }],
  organisation: [organisation, { nodes: 1 }], rotation: [rotation, {}], speed: [speed, {}],
};
for (const stage of selectStages(Object.keys(STAGES)))
  for (const sm of [false, true]) {
    const [body, options] = STAGES[stage];
    await accept(`${stage}, ${sm ? 'SDF' : 'PKCS#11'}`, { funded: false, ...options, args: sm ? ['--sm'] : [] }, chain => body(chain, sm));
  }
