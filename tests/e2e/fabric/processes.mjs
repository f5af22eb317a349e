// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chaincode that the peer starts itself: its errors, its log after a crash, and its process after an upgrade.
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setKey, sleep, until } from '../harness/chain.mjs';
import { acceptChannel, editSettings, fabricTests, load, sandboxChoice } from './channel.mjs';

const { define, install } = await load('wire/lifecycle.mjs');
const { Network, payloadOf } = await load('wire/network.mjs');
const { chaincodePackage } = await load('wire/packages.mjs');

function prepare(chain) {
  editSettings(chain, 0, setKey('build', `true\nsandbox_read = ${join(fabricTests, 'node_modules')}\n${sandboxChoice()}`));
  symlinkSync(join(fabricTests, 'node_modules'), join(chain.dir, '../node_modules'));
}

// With a node_modules directory in the package, the peer installs nothing, and Node finds the modules above the chain.
function shelfPackage(label) {
  const read = name => readFileSync(join(fabricTests, 'chaincode/shelf', name));
  return chaincodePackage(label, { 'src/index.cjs': read('index.cjs'), 'src/package.json': read('package.json'), 'src/node_modules/empty': '' }, 'node');
}

function isRunning(pid) {
  try { return readFileSync(`/proc/${pid}/cmdline`).length > 0; } catch { return false; }
}

const shelfCall = (network, args, channel = network.channel) => network.proposal({ chaincode: 'shelf', args, channel });
const pidOn = async (network, channel, delayMs = 0) => Number(payloadOf(await network.peers[0].process(shelfCall(network, ['Pid', String(delayMs)], channel))));

async function checkErrors(network) {
  const [peer] = network.peers, message = '€'.repeat(3000);
  const errorOf = (method, text) => peer[method](shelfCall(network, ['Fail', text])).catch(error => error);
  assert((await errorOf('endorse', message)).details[0].message.endsWith(message), 'the detail is truncated');
  assert((await errorOf('evaluate', message)).message.endsWith(message), 'the message is truncated');
  for (const method of ['endorse', 'evaluate']) assert.match((await errorOf(method, message.repeat(20))).details[0].message, /€\.{3} \[truncated from \d+ bytes]$/);
}

// npm runs the script in the sandbox, where it fails and so shows its output.
async function checkSandboxedBuild(chain, network) {
  const scripts = { install: `cat ${chain.dir}/node0/groups/group0/node.key` };
  const files = { 'src/package.json': JSON.stringify({ scripts }), 'src/.npmrc': 'offline=true\nupdate-notifier=false\n' };
  await assert.rejects(install(network, chaincodePackage('curious', files, 'node')), /node\.key: Permission denied/);
}

async function checkCrashLog(network, log) {
  const crashAndRestart = async message => {
    assert.equal((await network.peers[0].process(shelfCall(network, ['Crash', message]))).response.status, 500);
    await pidOn(network);
  };
  await crashAndRestart('first cause');
  assert(readFileSync(log, 'utf8').includes('first cause'), 'the restart erased the log');
  appendFileSync(log, Buffer.alloc(10 << 20));
  await crashAndRestart('second cause');
  assert(readFileSync(`${log}.1`, 'utf8').includes('second cause'), 'the rotation lost the last lines');
}

async function checkUpgrade(network, first, second) {
  const pid = await pidOn(network);
  await define(network, { name: 'shelf' }, first.id, { channel: 'other' });
  await define(network, { name: 'shelf', sequence: 2 }, second.id);
  await sleep(600); // the peer looks for unused packages every 250 ms
  assert.equal(await pidOn(network, 'other'), pid, 'another channel still uses the package');
  const inProgress = pidOn(network, 'other', 1500);
  await define(network, { name: 'shelf', sequence: 2 }, second.id, { channel: 'other' });
  assert.equal(await inProgress, pid);
  await until('the superseded process ends', 30_000, () => !isRunning(pid));
  await define(network, { name: 'shelf', sequence: 3 }, first.id);
  assert(isRunning(await pidOn(network)), 'a rollback starts the package again');
}

export const run = () => acceptChannel('fabric, processes', { nodes: 1, prepare }, async (chain, descriptor) => {
  const network = new Network(descriptor, { deadlineMs: 60_000 }), [first, second] = ['first', 'second'].map(shelfPackage);
  try {
    chain.run('channel', 'new', 'other', '--dir', chain.dir);
    for (const one of [first, second]) await install(network, one);
    await define(network, { name: 'shelf' }, first.id);
    await checkErrors(network);
    if (!sandboxChoice()) await checkSandboxedBuild(chain, network);
    await checkCrashLog(network, join(chain.dir, `node0/fabric/packages/${first.id.replace(':', '.')}.log`));
    await checkUpgrade(network, first, second);
  } finally { network.close(); }
});
