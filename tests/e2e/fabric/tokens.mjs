// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A peer and an orderer whose keys are in SoftHSM, on a PBFT channel and a Raft channel, while the token fails in several ways.
//   --device build/release/test-device.so
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash, createPublicKey } from 'node:crypto';
import { chmodSync, copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hanse, option, until } from '../harness/chain.mjs';
import { expectOutput } from '../harness/commands.mjs';
import { ordererPath, waitUntilReady } from './administration.mjs';
import { acceptChannel } from './channel.mjs';

const kChannels = ['mychannel', 'raft'];
const kWithinMs = 60_000;
const organisationPath = (chain, path) => join(chain.dir, 'organizations/peerOrganizations/org1.example.com', path);
const peerKeystore = chain => organisationPath(chain, 'peers/peer0.org1.example.com/msp/keystore');

// Creates a token in `directory` and moves the keys into it, with the IDs that Fabric's PKCS#11 provider would give them.
function moveKeysToToken(directory, keystores) {
  const at = name => join(directory, name);
  mkdirSync(at('tokens'), { recursive: true });
  copyFileSync(option('device', join(dirname(hanse), 'test-device.so')), at('device.so'));
  writeFileSync(at('softhsm2.conf'), `directories.tokendir = ${at('tokens')}\nlog.level = ERROR\n`);
  writeFileSync(at('pin'), 'secret-pin');
  const softhsm = (...args) => execFileSync('softhsm2-util', [...args, '--pin', 'secret-pin'], { env: { ...process.env, SOFTHSM2_CONF: at('softhsm2.conf') } });
  softhsm('--init-token', '--free', '--label', 'bank', '--so-pin', '123456');
  for (const keystore of keystores) {
    const key = join(keystore, 'priv_sk');
    const point = createPublicKey(readFileSync(key)).export({ type: 'spki', format: 'der' }).subarray(-65);
    const id = createHash('sha256').update(point).digest('hex');
    softhsm('--import', key, '--token', 'bank', '--label', id, '--id', id);
    rmSync(key);
    const uri = `pkcs11:token=bank?module-path=${at('device.so')}&pin-source=${at('pin')}&x-timeout-ms=2000&x-probe-ms=500`;
    writeFileSync(join(keystore, 'pkcs11.uri'), `\ufeff${uri}\r\n`, { encoding: 'utf16le', mode: 0o600 });
  }
}

function prepare(chain) {
  moveKeysToToken(join(chain.dir, '../node-token'), [peerKeystore(chain), ordererPath(chain, 0, 'msp/keystore')]);
  moveKeysToToken(join(chain.dir, '../admin-token'), [organisationPath(chain, 'users/Admin@org1.example.com/msp/keystore')]);
  chain.run('channel', 'new', 'raft', '--dir', chain.dir, '--consensus', 'raft');
}

// Both organisations must endorse, and both orderers must vote.
const invoke = (chain, channel) => chain.jsonLater('chaincode', 'invoke', 'basic', 'InitLedger', '--channel', channel, '--dir', join(chain.dir, 'node0'));

async function surviveOutage(chain, mode, cause) {
  const modeFile = join(chain.dir, '../node-token/mode');
  writeFileSync(modeFile, mode);
  await assert.rejects(invoke(chain, 'mychannel'));
  await until('the node names the cause', kWithinMs, async () => {
    const text = await (await fetch(`${chain.console(0)}/readyz?channel=mychannel`)).text();
    for (const role of ['peer', 'orderer']) assert.match(text, new RegExp(`${role}: cannot sign.*${cause}`));
    return true;
  });
  assert.match(await (await fetch(`${chain.console(0)}/metrics`)).text(), /hanse_channel_problem\S*key_service\S* 1/);
  rmSync(modeFile);
  for (const channel of kChannels) {
    await chain.all(i => waitUntilReady(chain, i, channel));
    await until(`${channel} commits again`, kWithinMs, () => invoke(chain, channel));
  }
}

function checkMistakes(chain) {
  const node = join(chain.dir, 'node0'), file = join(peerKeystore(chain), 'pkcs11.uri');
  writeFileSync(join(chain.dir, '../admin-token/mode'), 'gone');
  expectOutput(1, /cannot sign with key pkcs11:/, 'chaincode', 'query', 'basic', 'GetAllAssets', '--dir', node);
  chain.run('chain', 'stop', chain.dir);
  writeFileSync(file, readFileSync(file, 'utf16le').replace('token=bank', 'token=bank;object=typo'));
  expectOutput(1, /cannot sign with key pkcs11:object=typo/, 'doctor', node);
  chmodSync(file, 0o666);
  expectOutput(1, /writable by other users/, 'node', 'run', '--dir', node);
}

export const run = () => acceptChannel('fabric, tokens', { prepare, args: ['--consensus', 'pbft'] }, async chain => {
  for (const channel of kChannels) {
    await chain.all(i => waitUntilReady(chain, i, channel));
    await chain.jsonLater('chaincode', 'deploy', 'sample', '--name', 'basic', '--channel', channel, '--dir', chain.dir);
    await chain.jsonLater('channel', 'update', channel, '--dir', chain.dir, '--block-size', '7');
    await invoke(chain, channel);
  }
  await surviveOutage(chain, 'gone', 'token');
  await surviveOutage(chain, 'wrong', 'does not match the certificate');
  await surviveOutage(chain, 'block', 'did not respond');
  checkMistakes(chain);
});
