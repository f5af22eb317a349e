// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One orderer and several peers of one organisation. Only an elected peer gets its blocks from the orderer.
// As behind NAT, only the first peer can be reached at its external address. The administrator's MSP is stored elsewhere.
//   --peers 3
import assert from 'node:assert/strict';
import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { option, suspend, until } from '../harness/chain.mjs';
import { onlyFile, waitUntilReady } from './administration.mjs';
import { acceptChannel, editSettings, load, without } from './channel.mjs';

const { issue } = await load('wire/certificates.mjs');
const { readOrganisation } = await load('wire/identities.mjs');

const kWithinMs = 60_000;
const kDomain = 'org2.example.com';
const kPeers = Array.from({ length: option('peers', 3) }, (_, index) => index + 1);

// Node 0 only orders. The others become peers of the second organisation.
function prepare(chain) {
  const organisation = join(chain.dir, 'organizations/peerOrganizations', kDomain);
  const { ca } = readOrganisation('Org2MSP', organisation, kDomain, `peers/peer0.${kDomain}`);
  const identityLines = readFileSync(join(chain.dir, 'node1/fabric.ini'), 'utf8').match(/^(msp_id|msp|tls_cert|tls_key) = .*\n/gm).join('');
  for (const section of ['peer', 'chaincode']) editSettings(chain, 0, without(section));
  for (const i of kPeers.slice(1)) {
    const directory = join(organisation, `peers/peer${i}.${kDomain}`);
    cpSync(join(organisation, `peers/peer0.${kDomain}`), directory, { recursive: true });
    const { certificate, key } = issue(ca, { name: `peer${i}`, units: ['peer'] });
    writeFileSync(onlyFile(join(directory, 'msp/signcerts'), '.pem'), certificate);
    writeFileSync(join(directory, 'msp/keystore/priv_sk'), key.export({ type: 'pkcs8', format: 'pem' }));
    editSettings(chain, i, text => text.replace(/^(msp_id|msp|tls_cert|tls_key) = .*\n/gm, '')
      .replace('[peer]\n', `[peer]\n${identityLines.replaceAll('peer0', `peer${i}`)}`));
    editSettings(chain, i, hideExternalAddress);
  }
  renameSync(join(organisation, `users/Admin@${kDomain}/msp`), join(chain.dir, 'admin'));
}

// The external address gets the peer's own chaincode port, where no TLS handshake succeeds.
function hideExternalAddress(text) {
  const port = Number(/^\[peer]\n(?:.*\n)*?port = (\d+)/m.exec(text)[1]);
  return text.replace('[peer]\n', `[peer]\naddress = localhost:${port + 1}\ninternal_address = localhost:${port}\n`);
}

const sign = chain => ['--sign', `Org2MSP=${join(chain.dir, 'admin')}`];

async function metricsOf(chain, i) {
  const text = await (await fetch(`${chain.console(i)}/metrics`)).text();
  const value = pattern => Number(new RegExp(`^${pattern} (\\d+)`, 'm').exec(text)?.[1] ?? 0);
  return { height: value('ledger_blockchain_height\\S*'), fromOrderer: value('hanse_channel_received_blocks_total\\S*source="orderer"\\S*') };
}

// Commits some blocks, waits until `peers` have them, and returns the peers that got any from the orderer.
async function servedByOrderer(chain, peers) {
  const measure = () => Promise.all(peers.map(i => metricsOf(chain, i)));
  const before = await measure();
  for (let count = 0; count < 3; count++) await chain.jsonLater('chaincode', 'invoke', 'basic', 'InitLedger', '--dir', join(chain.dir, `node${peers[0]}`), ...sign(chain));
  await until('all peers have the blocks', kWithinMs, async () => new Set((await measure()).map(one => one.height)).size === 1);
  const after = await measure();
  return peers.filter((_, index) => after[index].fromOrderer > before[index].fromOrderer);
}

async function waitForLeader(chain, peers) {
  await until('the orderer serves one peer', kWithinMs, async () => (await servedByOrderer(chain, peers)).length === 1);
  const served = await servedByOrderer(chain, peers);
  assert.equal(served.length, 1, 'the election does not last');
  return served[0];
}

export const run = () => acceptChannel('fabric, leaders', { nodes: kPeers.length + 1, orderers: 1, prepare }, async chain => {
  await Promise.all(kPeers.map(i => waitUntilReady(chain, i)));
  await chain.jsonLater('chaincode', 'deploy', 'sample', '--name', 'basic', '--dir', chain.dir, ...sign(chain));
  await chain.jsonLater('channel', 'list', '--dir', join(chain.dir, 'node1'), ...sign(chain));
  await chain.jsonLater('channel', 'update', 'mychannel', '--dir', join(chain.dir, 'node1'), '--block-size', '9', '--out', join(chain.dir, 'update'), ...sign(chain));
  const first = await waitForLeader(chain, kPeers);

  // A frozen leader keeps its connections open, so its followers have to notice by themselves.
  const pid = chain.pids()[first];
  await suspend(pid);
  let second;
  try {
    second = await waitForLeader(chain, kPeers.filter(i => i !== first));
  } finally { process.kill(pid, 'SIGCONT'); }
  await waitForLeader(chain, kPeers);

  chain.run('chain', 'stop', join(chain.dir, `node${second}`));
  const leader = await waitForLeader(chain, kPeers.filter(i => i !== second));
  editSettings(chain, second, text => text.replace('[peer]\n', '[peer]\nleader_election = false\n'));
  chain.start();
  await waitUntilReady(chain, second);
  await until('the peer that opted out has the orderer', kWithinMs, async () => (await servedByOrderer(chain, [leader, second])).includes(second));
});
