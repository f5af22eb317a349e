// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An operator's directory and a host, as `hanse deploy` left them. The scripts in host/ are mocks of ssh and systemd, and
// a release is a script that runs the binary under test.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { until } from '../../e2e/harness/chain.mjs';
import { json, kTimeoutMs, kWorkspace, read, run, setKeys, verifyExport, write } from './workspace.mjs';

process.env.PATH = `${fileURLToPath(new URL('host', import.meta.url))}:${process.env.PATH}`;

const kUnits = 'host/.config/systemd/user', kState = 'host/.local/share/hanse/state';
const fileWith = release => `[deployment]\nrelease = ../${release}\nrelease_sha256 = ${createHash('sha256').update(readFileSync(release)).digest('hex')}\nsudo = no\ncertificate_days = 3650
[chain]\nfund_test_accounts = yes
[host host0]\nssh = 127.0.0.1
[node node0]\nhost = host0\nfabric = peer, orderer
[rpc rpc0]\nnode = node0\nhost = host0
[exporter reports]\nhost = host0\nnode = node0
[signer signer0]\nhost = host0\nport_offset = 0
[channel trade]\nblock_size = 10\n`;

function packRelease(name) {
  write(`${name}/bin/hanse`, `#!/bin/sh\n# ${name}\nexec "$HANSE" "$@"\n`);
  chmodSync(`${name}/bin/hanse`, 0o755);
  execFileSync('tar', ['czf', `${name}.tar.gz`, '--remove-files', name]);
}

function controlUnits(verb) {
  for (const unit of readdirSync(kUnits).filter(name => name.endsWith('.service')))
    execFileSync('systemctl', ['--user', verb, unit], { env: { ...process.env, HOME: `${kWorkspace}/host` } });
}

// The host was upgraded once. A later change of the signer was interrupted, so its pending.json remains.
const deployment = {
  create() {
    ['first', 'second'].forEach(packRelease);
    write('host/.local/share/hanse/data/signer0/password.txt', 'herring and salt\n');
    run('deploy init bank-a');
    rmSync('bank-a/access.ini', { force: true });
    write('bank-a/deploy.ini', fileWith('first.tar.gz'));
    run('deploy apply bank-a --accept outage');
    run('transfer test1 5ether --from test0');
    write('bank-a/deploy.ini', fileWith('second.tar.gz'));
    run('deploy upgrade bank-a --accept outage');
    setKeys('bank-a/deploy.ini', { port_offset: 1 });
    write('host/interrupt', '');
    run('deploy apply bank-a', { status: 1 });
    assert(existsSync(`${kState}/signer0/pending.json`), 'the change was not interrupted');
    controlUnits('stop');
    controlUnits('start');
  },
  open: () => controlUnits('start'),
  async read() {
    let status;
    await until('the processes are ready', kTimeoutMs, () => {
      status = json('deploy status bank-a', { status: 3 });
      return status.plan.unhealthy.length === 0;
    });
    assert.match(status.plan.drift.join('\n'), /^signer0: .*interrupted$/);
    return {
      processes: status.processes.map(({ name, kind, host, node, state, version, p2p_addresses }) => ({ name, kind, host, node, state, version, p2p_addresses })),
      nodeNames: status.node_names,
      steps: status.plan.steps.map(step => `${step.action} ${step.process}`),
      balance: json('balance test1'),
    };
  },
  close: () => controlUnits('stop'),
  resume({ processes }) {
    run('deploy apply bank-a');
    assert.deepEqual(json('deploy status bank-a').plan.steps, []);
    run('deploy rollback bank-a --accept outage');
    for (const { name } of processes) {
      const [, program] = read(`${kUnits}/hanse@${name}.service`).match(/^ExecStart=(\S+)/m);
      assert.match(read(program), /# first/, `${name} was not rolled back`);
    }
    run('transfer test1 1 --from test0');
    verifyExport('host/.local/share/hanse/data/reports/export.ini');
  },
};

// A changed copy of the directory may replace the host's revision only if its history lists that revision.
const history = {
  read() {
    cpSync('bank-a', 'copy', { recursive: true });
    setKeys('copy/deploy.ini', { port_offset: 2 });
    run('deploy plan copy');
    rmSync('copy/history');
    assert.match(run('deploy plan copy', { status: 1 }), /supersede/);
    rmSync('copy', { recursive: true });
  },
};

export const parts = { deployment, history };
