// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The recording of a Source: throwaway keys, the files of the stopped Fabric peer that an import reads, and what that peer served.
// Its certificates expire ten years after it is made.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load } from '../fabric/channel.mjs';
import { portOf } from '../fabric/following.mjs';
import { reservePort } from '../harness/ports.mjs';
import { filterTree, readTree, writeTree } from './directories.mjs';
import { FabricNetwork, fabricVersion, withNetwork } from './network.mjs';
import { reservePorts } from './ports.mjs';
import { Source } from './source.mjs';

const { readSession, writeSession } = await load('replay/session.mjs');

const kRecording = new URL('recorded.br', import.meta.url);
// LevelDB's file LOG is a text log, with nothing that an import needs.
const kRecordedFiles = /^(ledgersData\/chains\/chains|ledgersData\/pvtdataStore|lifecycle\/chaincodes)\/(?!LOG)/;

// The Fabric peer must be stopped. `gossip` is the result of recordGossip().
export function writeRecording({ network, files, view, packages }, gossip) {
  writeSession(kRecording, {
    version: fabricVersion(network.binaries),
    channel: network.channel,
    genesis: network.genesis,
    organizations: readTree(network.organizations),
    peers: network.orgs.map(org => ({ mspId: org.mspId, address: org.fabric.address })),
    ordererAddress: network.orderers[0].address,
    files: filterTree(readTree(files), kRecordedFiles),
    view,
    packages,
    gossip,
  });
}

// Calls body(source, gossip) with the probes running. Hanse peers dial newly reserved ports instead of the recorded nodes'
// addresses: those of `network.orderers` and `network.peers`, where a test may start mocks. Call it outside a scenario.
export async function withRecordedSource(body) {
  const recorded = readSession(kRecording);
  for (const { address } of recorded.packages) await reservePort(portOf(address));
  const dir = join(mkdtempSync(join(tmpdir(), 'hanse-')), 'chain');
  const port = await reservePorts();
  const descriptor = {
    dir, channel: recorded.channel, block: join(dir, 'genesis.block'),
    orderers: [{ address: `localhost:${port}`, admin: `localhost:${port + 1}` }],
    peers: recorded.peers.map(({ mspId }, i) => ({ mspId, address: `localhost:${port + 2 + 2 * i}` })),
  };
  writeTree(join(dir, 'organizations'), recorded.organizations);
  writeFileSync(descriptor.block, recorded.genesis);
  await withNetwork(new FabricNetwork(descriptor), async network => {
    const { files } = network.orgs[0].fabric;
    writeTree(files, recorded.files);
    network.redirects[recorded.ordererAddress] = descriptor.orderers[0].address;
    for (const [i, { address }] of recorded.peers.entries()) network.redirects[address] = descriptor.peers[i].address;
    for (const installed of recorded.packages) {
      const probe = await network.startProbe(installed.label, portOf(installed.address));
      probe.package = installed;
    }
    await body(new Source(network, { ...recorded, files }), recorded.gossip);
  });
}
