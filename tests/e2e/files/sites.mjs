// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The stage `sites` of files.mjs: standbys, executors, TiKV and key devices. steps.mjs has the notation.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { startServers } from '../harness/site/servers.mjs';
import { expectMarker, leasePorts, readOnly, write } from './steps.mjs';

async function startClusters(values) {
  const { etcd, tikv } = await startServers(values.outside);
  values.cleanUps.push(() => etcd.kill(), () => tikv.kill());
  Object.assign(values, { etcd: etcd.address, tikv: tikv.address, site: 'encrypted/max/node0' });
}

const loseJournal = ({ site }) => rmSync(join(site, 'groups/group0/journal'), { recursive: true });
const recordStalePolicy = ({ site }) => write(join(site, 'standby0/stale-access'), 'digest the access policy\n');

function createToken(values) {
  const tokens = join(values.outside, 'tokens');
  mkdirSync(tokens);
  process.env.SOFTHSM2_CONF = join(values.outside, 'softhsm2.conf');
  write(process.env.SOFTHSM2_CONF, `directories.tokendir = ${tokens}\nlog.level = ERROR\n`);
  execFileSync('softhsm2-util', ['--init-token', '--free', '--label', 'bank', '--so-pin', '123456', '--pin', '4711']);
  write('pin', '4711\n');
  values.device = `pkcs11:token=bank;object=node0?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=${resolve('pin')}`;
}

const kPay = 'contract send {payee} --data {input} --from test0 --rpc {url} --rpc-token-file site.key';

export const kSites = {
  'a ledger in TiKV': [
    leasePorts(1), startClusters, 'chain new encrypted/max --nodes 1 --consensus raft --fund-test-accounts {ports} {vault}', 'client init encrypted/max',
    'client add encrypted/max operator --role admin --key-file site.key', 'chain start {site}', kPay,
    'bench native --txs 2 --rpc {nativeUrl} --rpc-token-file site.key', 'chain stop {site}',
    'storage move {site} --to tikv --tikv {tikv}', loseJournal, 'storage rebuild-journal {site}', 'storage move {site} --to rocksdb',
    'storage prune {site} --tikv {tikv} --accept unseen-copy',
  ],
  'a standby and an executor': [
    'site split {site} --rpcs 1 --gateways 1 --site-port {sitePort}', 'site add executor {site}', 'site add standby {site} --etcd {etcd}',
    'site sync {site}', { line: 'chain start {site}', starts: ['executor run'] }, kPay, 'site switch {site}', kPay,
    ...readOnly({ line: 'site status {site}', status: [0, 1] }, 'site log {site}'), 'chain stop {site}',
    { line: 'audit search {site}/rpc0 --text {payee}', after: expectMarker },
    'site promote {site}/standby0 --accept double-vote,data-loss', recordStalePolicy, 'site accept-files {site}/standby0',
  ],
  'a key device': [
    createToken, 'key new {device} {site}/conf/device.key --from {site}/groups/group0/node.key', 'key link {device} linked.key',
    ...readOnly('key check linked.key --count 1', 'bench crypto --seconds 0.01'),
  ],
};
