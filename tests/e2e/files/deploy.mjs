// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stage `deploy` of files.mjs: an encrypted node on a bare host, whose data directory is checked as encrypted/host.
// steps.mjs has the notation.
import { rmSync, symlinkSync } from 'node:fs';
import { Hosts } from '../deploy/hosts.mjs';
import { currentRelease, digestOf, nextRelease } from '../deploy/releases.mjs';
import { accounts } from '../harness/chain.mjs';
import { expectMarker, read, readOnly, remember, write } from './steps.mjs';

async function bootHost(values) {
  const hosts = await Hosts.boot({ count: 1 }), [host] = hosts.all;
  values.cleanUps.push(() => {
    rmSync('encrypted/host');
    return hosts.end();
  });
  symlinkSync(host.path('/var/lib/hanse'), 'encrypted/host');
  await host.run('useradd --system hanse; echo correct horse battery | install -m 400 -o hanse /dev/stdin /etc/hanse-password');
  Object.assign(values, {
    host, sshConfig: hosts.sshConfig, login: `admin@${host.address}`, release: currentRelease(), next: nextRelease(),
    digest: digestOf(currentRelease()), nextDigest: digestOf(nextRelease()),
    url: await host.url(8545), nativeUrl: await host.url(20200), test1: accounts[1].address,
  });
}

function editDeployment({ sshConfig }) {
  write('deployed/deploy.ini', read('deployed/deploy.ini')
    .replace(/^sudo = yes$/m, `$&\nssh_config = ${sshConfig}`)
    .replace(/^\[chain]$/m, '$&\nfund_test_accounts = yes')
    .replace(/^\[settings]$/m, '$&\nencrypt_password_file = /etc/hanse-password'));
}

async function hostRecordsMarker({ host, payee }) {
  expectMarker(await host.run(`runuser -u hanse -- $(ls /opt/hanse/releases/*/bin/hanse | head -1) audit search /var/lib/hanse/node0 --text ${payee}`));
}

const kKey = '--rpc-token-file deployed.key';

export const kDeploy = {
  'a deployment': [
    bootHost, 'deploy init deployed --release {release} --release-sha256 {digest} --host {login}', editDeployment, 'client add deployed operator --role admin --key-file deployed.key',
    { line: 'deploy check deployed', status: [0, 3] }, 'deploy plan deployed', 'deploy apply deployed',
    'deploy backup deployed', 'deploy rebuild deployed --host host0', 'deploy recover deployed',
    `contract send {payee} --data {input} --from test0 --rpc {url} ${kKey}`, hostRecordsMarker,
    `proposal new deployed governor {test1} 1 --rpc {nativeUrl} ${kKey}`,
    `proposal new deployed rates 100 100 --rpc {nativeUrl} ${kKey}`,
    { line: `proposal new deployed setting tx_count_limit 2000 --from test1 --rpc {nativeUrl} ${kKey} -o json`, after: remember('proposal', 'id') },
    'deploy vote {proposal} deployed', 'deploy upgrade deployed --release {next} --release-sha256 {nextDigest} --accept outage', 'deploy rollback deployed --accept outage',
    'deploy monitoring deployed --out monitoring', { line: 'deploy console deployed', prints: /http:/ },
    // Every command above has run the agent on the host.
    ...readOnly({ line: 'deploy status deployed', status: 3 }, 'deploy logs deployed', 'deploy agent --describe'),
  ],
};
