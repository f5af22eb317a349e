// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// fabric-gateway-java 2.2 with discovery on, against three organisations. Its connection profile names a single peer.
// This stage runs only with `--stages java-sdk`.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root, until } from '../harness/chain.mjs';
import { skip } from '../harness/runner.mjs';
import { acceptChannel } from './channel.mjs';
import { withProbe } from './probed.mjs';

const kName = 'fabric, Java SDK';
const kLibraries = join(root, 'build/tools/fabric-java');
const kWithinMs = 180_000;
// By default, the SDK sends OpenTelemetry data to localhost:4317.
const kNoTelemetry = { OTEL_TRACES_EXPORTER: 'none', OTEL_METRICS_EXPORTER: 'none', OTEL_LOGS_EXPORTER: 'none' };

function writeClientFiles(directory, { mspId, peer, tls, user }) {
  const credentials = { certificate: user.certificate.toString(), privateKey: user.key.export({ type: 'pkcs8', format: 'pem' }) };
  mkdirSync(directory);
  writeFileSync(join(directory, 'user.id'), JSON.stringify({ version: 1, type: 'X.509', mspId, credentials }));
  writeFileSync(join(directory, 'profile.json'), JSON.stringify({
    name: 'test',
    version: '1.0.0',
    client: { organization: 'Org1' },
    organizations: { Org1: { mspid: mspId, peers: ['first'] } },
    peers: { first: { url: `grpcs://${peer.address}`, tlsCACerts: { pem: tls.ca.toString() } } },
  }));
}

// Returns the client's results without the SDK's log.
async function runClient(directory) {
  const args = ['-cp', join(kLibraries, '*'), join(root, 'tests/e2e/fabric/java-sdk/LegacyClient.java'), directory];
  const { stdout } = await promisify(execFile)('java', args, { cwd: directory, env: { ...process.env, ...kNoTelemetry }, timeout: kWithinMs });
  return stdout.match(/(?<=^> ).*/gm);
}

export function run() {
  if (!existsSync(join(kLibraries, 'installed.xml')))
    return skip(kName, 'the SDK is not installed; `./dev setup accept fabric --stages java-sdk` installs it with Maven');
  return acceptChannel(kName, { nodes: 3 }, (chain, descriptor) => withProbe(descriptor, {}, async network => {
    await until('the peers have met', kWithinMs, () => network.peers[0].endorse(network.propose([]), network.orgs.map(org => org.mspId)));
    const directory = join(chain.dir, 'java-client');
    writeClientFiles(directory, network.orgs[0]);
    assert.deepEqual(await runClient(directory), [
      'organisations: [Org1MSP, Org2MSP, Org3MSP]',
      'orderers: 3',
      'event: hello',
      'endorsements: 2',
      'transactions in the next block: 1',
      'value: ["1"]',
      'error: no such asset',
      'replayed event: hello',
    ]);
  }));
}
