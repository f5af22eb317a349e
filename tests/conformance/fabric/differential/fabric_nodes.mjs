// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs Hyperledger Fabric's own `peer` and `orderer` from a directory of binaries. They listen only on 127.0.0.1, and
// have no Docker endpoint.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../wire/network.mjs';

// An external builder for packages of the type ccaas. Its arguments are the source, metadata and output directories.
const kBuilder = {
  detect: 'grep -q ccaas "$2/metadata.json"',
  build: 'cp -r "$1/." "$3/"',
  release: 'mkdir -p "$2/chaincode/server" && cp "$1/connection.json" "$2/chaincode/server/" && { [ ! -d "$1/META-INF" ] || cp -r "$1/META-INF/." "$2/"; }',
};
const kSoftwareKeys = { Default: 'SW', SW: { Hash: 'SHA2', Security: 256 } };
const local = port => `127.0.0.1:${port}`;

// Writes a configuration file and returns its path. JSON is valid YAML.
function writeConfig(directory, name, config) {
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, name), JSON.stringify(config));
  return join(directory, name);
}

class FabricNode {
  constructor(command, directory) {
    this.logFile = join(directory, 'log');
    const log = openSync(this.logFile, 'w');
    this.process = spawn(command[0], command.slice(1), { env: { PATH: process.env.PATH, FABRIC_CFG_PATH: directory }, stdio: ['ignore', log, log] });
    closeSync(log);
    const kill = () => this.process.kill('SIGKILL');
    process.on('exit', kill);
    this.exited = once(this.process, 'exit').finally(() => process.off('exit', kill));
  }

  started() {
    return until('Fabric starts', 60_000, () => /Started peer|Beginning to serve/.test(readFileSync(this.logFile, 'utf8')))
      .catch(error => { throw new Error(`${error.message}\n${this.lastLines()}`); });
  }

  lastLines() { return readFileSync(this.logFile, 'utf8').split('\n').slice(-30).map(line => line.slice(0, 400)).join('\n'); }

  stop(signal = 'SIGKILL') {
    this.process.kill(signal);
    return this.exited;
  }
}

// Writes a peer's core.yaml and returns its path. `home` contains the node's msp and tls directories. The peer uses `port` and
// the next one. `bootstrap` lists addresses of peers of the same organisation. `reconcileInterval`, such as '1s', enables the
// reconciliation of private data. `gossip`, `privateData` and `gateway` override keys of peer.gossip, peer.gossip.pvtData and
// peer.gateway, and `state` those of ledger.state.
export function writePeerConfig({ directory, home, mspId, port, privateDataWait = '60s', bootstrap = [`localhost:${port}`], reconcileInterval, gossip, privateData, gateway, state }) {
  const builder = join(directory, 'builder'), file = name => ({ file: join(home, 'tls', name) });
  mkdirSync(join(builder, 'bin'), { recursive: true });
  for (const [name, script] of Object.entries(kBuilder)) writeFileSync(join(builder, 'bin', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return writeConfig(directory, 'core.yaml', {
    peer: {
      id: mspId, networkId: 'test', listenAddress: local(port), address: `localhost:${port}`, chaincodeListenAddress: local(port + 1), chaincodeAddress: local(port + 1),
      localMspId: mspId, localMspType: 'bccsp', mspConfigPath: join(home, 'msp'), fileSystemPath: join(directory, 'data'), BCCSP: kSoftwareKeys,
      tls: { enabled: true, cert: file('server.crt'), key: file('server.key'), rootcert: file('ca.crt') },
      gossip: {
        bootstrap: bootstrap.join(' '), externalEndpoint: `localhost:${port}`, orgLeader: true, useLeaderElection: false, state: { enabled: false },
        pvtData: {
          pullRetryThreshold: privateDataWait, pushAckTimeout: '3s', reconciliationEnabled: Boolean(reconcileInterval), reconcileSleepInterval: reconcileInterval,
          ...privateData,
        },
        ...gossip,
      },
      authentication: { timewindow: '15m' }, gateway: { enabled: true, ...gateway }, discovery: { enabled: true },
      handlers: {
        authFilters: ['DefaultAuth', 'ExpirationCheck'].map(name => ({ name })), decorators: [{ name: 'DefaultDecorator' }],
        endorsers: { escc: { name: 'DefaultEndorsement' } }, validators: { vscc: { name: 'DefaultValidation' } },
      },
    },
    chaincode: {
      externalBuilders: [{ name: 'ccaas', path: builder }], mode: 'net', installTimeout: '300s', startuptimeout: '300s', executetimeout: '30s',
      system: { _lifecycle: 'enable', cscc: 'enable', lscc: 'enable', qscc: 'enable' },
      runtimeParams: { useWriteBatch: true, maxSizeWriteBatch: 1000, useGetMultipleKeys: true, maxSizeGetMultipleKeys: 1000 },
    },
    ledger: { state: { stateDatabase: 'goleveldb', ...state }, history: { enableHistoryDatabase: true }, snapshots: { rootDir: join(directory, 'snapshots') } },
    operations: { listenAddress: local(0) },
    metrics: { provider: 'disabled' },
  });
}

// The options are `binaries` and those of writePeerConfig(). A peer that is started again in the same directory keeps its ledger.
export function startPeer(options) {
  writePeerConfig(options);
  return new FabricNode([join(options.binaries, 'peer'), 'node', 'start'], options.directory);
}

export function writeOrdererConfig({ directory, home, mspId, port, adminPort, ordererLimits }) {
  const ca = [join(home, 'tls/ca.crt')], tls = { Enabled: true, Certificate: join(home, 'tls/server.crt'), PrivateKey: join(home, 'tls/server.key') };
  writeConfig(directory, 'orderer.yaml', {
    General: {
      ListenAddress: '127.0.0.1', ListenPort: port, TLS: { ...tls, RootCAs: ca }, LocalMSPDir: join(home, 'msp'), LocalMSPID: mspId, BCCSP: kSoftwareKeys,
      BootstrapMethod: 'none', // Fabric 2.5 otherwise expects a system channel.
      Cluster: { ClientCertificate: tls.Certificate, ClientPrivateKey: tls.PrivateKey, RootCAs: ca },
      ...(ordererLimits && { Limits: ordererLimits }),
    },
    FileLedger: { Location: join(directory, 'data') },
    Operations: { ListenAddress: local(0) },
    Metrics: { Provider: 'disabled' },
    Admin: { ListenAddress: local(adminPort), TLS: { ...tls, ClientAuthRequired: true, ClientRootCAs: ca } },
    ChannelParticipation: { Enabled: true, MaxRequestBodySize: '1 MB' },
    Consensus: { WALDir: join(directory, 'wal'), SnapDir: join(directory, 'snapshots') },
  });
}

export function startOrderer(options) {
  writeOrdererConfig(options);
  return new FabricNode([join(options.binaries, 'orderer')], options.directory);
}
