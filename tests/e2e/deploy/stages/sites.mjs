// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Pro and Max nodes, a signer and exporters. node1 has its services on host5. node2 has local services, executors on two
// hosts and the mock TiKV (./dev build tikv-double). node3 and node4 start in Air mode.
import assert from 'node:assert/strict';
import { X509Certificate, createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { request } from 'node:https';
import { dirname, join } from 'node:path';
import { connect } from 'node:tls';
import { accounts, ethers, hanse, rpc, until } from '../../harness/chain.mjs';
import { scenario, skip } from '../../harness/runner.mjs';
import { withHosts } from '../hosts.mjs';
import { assertReceiptsAt, commitTransfer, underLoad } from '../load.mjs';
import { Operator, processesOf } from '../operator.mjs';
import { nextRelease, releaseId } from '../releases.mjs';

const kTikvDouble = join(dirname(hanse), 'tikv-double');
const kOperatorAddress = '10.77.0.254';
const kPolicy = `[access]
anonymous = app
[role admin]
classes = *
[role app]
methods = eth_*
[role reader]
classes = status, read
[client reports]
role = reader
certificates = bank-a-ca/bank-a-reports
`;

const page = async (host, port, path) => (await fetch(await host.url(port) + path, { signal: AbortSignal.timeout(10_000) })).text();
const pidOf = (host, name) => host.run(`systemctl show --value --property MainPID hanse@${name}`);
const allProcesses = async hosts => (await hosts.each(processesOf)).flat();
const changesIn = ({ steps }) => steps.filter(step => /^(start|restart|stop)/.test(step.summary)).map(step => `${step.summary.split(' ')[0]} ${step.process}`);

async function startTikv(host) {
  copyFileSync(kTikvDouble, host.path('/usr/local/bin/tikv-double'));
  await host.run(`mkdir /srv/tikv; systemd-run --unit tikv tikv-double -pd 127.0.0.1:2379 -kv 127.0.0.1:20160 -dir /srv/tikv`);
  await until('the mock TiKV listens', 30_000, () => host.run('echo >/dev/tcp/127.0.0.1/2379; echo yes'));
}

async function deploySites(operator, hosts) {
  const [, second, , , spare] = hosts.all;
  operator.hosts.push(spare);
  writeFileSync(join(operator.directory, 'policy.ini'), kPolicy);
  operator.set('deployment', { certificate_days: 50, renew_days: 5 });
  operator.set('host host5', { ssh: `admin@${spare.address}` });
  operator.set('node node1', { access_policy: 'policy.ini' });
  operator.set('rpc rpc1', { node: 'node1', host: 'host5', 'rpc.listen_host': '0.0.0.0', web3_hosts: spare.address });
  operator.set('gateway gateway1', { node: 'node1', host: 'host5' });
  operator.set('rpc rpc2', { node: 'node2', host: 'host2' });
  operator.set('gateway gateway2', { node: 'node2', host: 'host2' });
  operator.set('executor near', { node: 'node2', host: 'host2' });
  operator.set('executor far', { node: 'node2', host: 'host5' });
  operator.set('signer signer', { host: 'host4' });
  operator.set('exporter reports', { node: 'node1', host: 'host4' });
  if (existsSync(kTikvDouble)) {
    await startTikv(second);
    operator.set('node node2', { 'storage.engine': 'tikv', 'tikv.endpoints': '127.0.0.1:2379' });
  } else {
    skip('a Max node on TiKV', `${kTikvDouble} is not built`);
  }
  await operator.expect(0, 'apply');
}

async function postOverTls(operator, host, method) {
  const ca = readFileSync(join(operator.directory, 'ca/ca.crt'));
  const options = { host: host.address, port: 8545, method: 'POST', ca, signal: AbortSignal.timeout(10_000) };
  const [response] = await once(request(options).setHeader('Content-Type', 'application/json')
    .end(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [] })), 'response');
  return JSON.parse(Buffer.concat(await response.toArray()).toString());
}

async function serveClients(operator, hosts, urls) {
  const [first, second, , , spare] = hosts.all;
  const receipt = await commitTransfer(urls[0]);
  await assertReceiptsAt(urls, [receipt]);
  assert.equal((await postOverTls(operator, spare, 'eth_blockNumber')).result, receipt.blockNumber);
  assert.ok((await postOverTls(operator, spare, 'web3_clientVersion')).error, 'rpc1 ignores the policy of node1');
  await assert.rejects(rpc(await first.url(8545), 'eth_blockNumber'), 'node1 still serves clients itself');
  const metrics = await page(second, 8600, '/metrics');
  for (const name of ['executor-near', 'executor-far']) assert.match(metrics, new RegExp(`^hanse_link_up{to="${name}"} 1$`, 'm'));
  if (existsSync(kTikvDouble)) await second.run('test -d /var/lib/hanse/node2/groups/group0/journal');
  await operator.assertIdempotent();
}

async function assertExported(host, port, url) {
  const block = Number((await commitTransfer(url)).blockNumber);
  await until(`block ${block} is exported`, 60_000, async () => {
    const exported = (await page(host, port, '/metrics')).match(/^hanse_export_block_number\S* (\d+)/m);
    return Number(exported?.[1]) >= block;
  });
}

async function sendToWebhook(operator, host, url) {
  let requests = 0;
  const receiver = createServer((incoming, response) => incoming.resume().on('end', () => response.end(String(++requests))));
  await once(receiver.listen(9999, kOperatorAddress), 'listening');
  try {
    operator.set('exporter hook', {
      node: 'node4', host: 'host4', port_offset: 1, 'sink.type': 'webhook', 'sink.url': `http://${kOperatorAddress}:9999`, 'sink.secret_file': 'secret.txt',
    });
    assert.match(await operator.text(1, 'apply'), /\/var\/lib\/hanse\/hook\/secret\.txt/);
    await host.run('head -c 32 /dev/urandom | base64 | sed s/^/whsec_/ >/var/lib/hanse/hook/secret.txt', { user: 'hanse' });
    await operator.expect(0, 'apply');
    await assertExported(host, 8726, url);
    assert.ok(requests > 0);
  } finally {
    operator.remove('exporter hook');
    await operator.expect(0, 'apply').finally(() => {
      receiver.close();
      receiver.closeAllConnections();
    });
  }
}

// These are the steps in docs/reference/deployment-file.md.
async function signTransaction(operator, host, url) {
  const output = await host.run(`cd /var/lib/hanse/signer; umask 077; head -c 32 /dev/urandom | base64 >password.txt
    /opt/hanse/current/bin/hanse signer add-key . --password-file password.txt`, { user: 'hanse' });
  const [account] = output.match(/0x[0-9a-fA-F]{40}/);
  const token = randomBytes(32).toString('hex');
  operator.set('signer signer', { 'caller.pay.token_sha256': createHash('sha256').update(token).digest('hex'), 'caller.pay.accounts': account });
  assert.deepEqual(changesIn(await operator.json(0, 'apply')), ['restart signer']);
  const params = [{ from: account, to: accounts[9].address, nonce: '0x0', gas: '0x5208', chainId: await rpc(url, 'eth_chainId') }];
  const response = await fetch(await host.url(8700), {
    method: 'POST',
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'eth_signTransaction', params }),
    signal: AbortSignal.timeout(10_000),
  });
  const { result } = /** @type {{ result: string }} */ (await response.json());
  assert.equal(ethers.Transaction.from(result).from.toLowerCase(), account.toLowerCase());
}

// The certificate that a port presents, which is not necessarily the one on the disk.
async function daysLeftAt(host, port) {
  const socket = connect({ host: host.address, port, rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  const certificate = new X509Certificate(socket.getPeerCertificate().raw);
  socket.on('error', () => {}).destroy();
  return Math.round((Date.parse(certificate.validTo) - Date.now()) / 86_400_000);
}

async function renewCertificates(operator, hosts, urls) {
  const [first, , , , spare] = hosts.all;
  const siteExpiry = async port => Number((await page(spare, port, '/metrics')).match(/certificate="site"} (\S+)/)[1]);
  assert.equal(await daysLeftAt(spare, 30300), 50);
  operator.set('deployment', { certificate_days: undefined, renew_days: undefined });
  assert.deepEqual(changesIn(await underLoad(urls, () => operator.json(0, 'apply'))), ['restart reports']);
  for (const [host, port] of /** @type {const} */ ([[first, 30525], [spare, 30300], [spare, 20200], [spare, 8545]])) {
    await until(`${host.name}:${port} presents a new certificate`, 30_000, async () => await daysLeftAt(host, port) === 820);
  }
  for (const port of [8625, 8650, 8675]) {
    await until(`the service at ${port} uses its new certificate`, 30_000, async () => await siteExpiry(port) > Date.now() / 1000 + 800 * 86_400);
  }
}

async function applyUnderLoad(operator, urls, expected) {
  assert.deepEqual(changesIn(await underLoad(urls, () => operator.json(0, 'apply'))).sort(), expected.sort());
  await operator.assertIdempotent();
}

async function splitAndMerge(operator, urls) {
  operator.set('rpc rpc3', { node: 'node3', host: 'host3' });
  operator.set('gateway gateway3', { node: 'node3', host: 'host3' });
  await applyUnderLoad(operator, urls, ['restart node3']);
  operator.remove('rpc rpc3', 'gateway gateway3');
  const { steps } = await operator.json(0, 'plan');
  assert.equal(steps.at(-1).summary, 'revoke the access of gateway3, rpc3 to node3');
  await applyUnderLoad(operator, urls, ['restart node3', 'stop gateway3', 'stop rpc3']);
}

// A process fails to start if it is told to listen on the address of another host.
async function rollBackHandOver(operator, host, other, urls) {
  const assertRolledBack = async (section, key, count) => {
    operator.set(section, { [key]: other.address });
    assert.match(await underLoad(urls, () => operator.text(1, 'apply')), /rolled back, and the process is running again/);
    assert.equal((await processesOf(host)).length, count);
    operator.set(section, { [key]: undefined });
  };
  operator.set('rpc rpc3', { node: 'node3', host: 'host3' });
  operator.set('gateway gateway3', { node: 'node3', host: 'host3' });
  await assertRolledBack('gateway gateway3', 'p2p.listen_host', 1);
  await operator.expect(0, 'apply');
  operator.remove('rpc rpc3', 'gateway gateway3');
  await assertRolledBack('node node3', 'p2p.listen_host', 3);
  await applyUnderLoad(operator, urls, ['restart node3', 'stop gateway3', 'stop rpc3']);
}

async function addAndRemoveGateway(operator, hosts, urls) {
  const [first, , third] = hosts.all;
  const pid = await pidOf(first, 'node1');
  const keys = { node: 'node1', host: 'host3', port_offset: 1 };
  operator.set('gateway extra', keys);
  await applyUnderLoad(operator, urls, ['start extra']);
  await third.run('cp -a /var/lib/hanse/extra /var/tmp/kept');
  operator.remove('gateway extra');
  await applyUnderLoad(operator, urls, ['stop extra']);

  await third.run('systemd-run --unit kept /opt/hanse/current/bin/hanse gateway run --dir /var/tmp/kept');
  await until('node1 rejects the old certificate', 30_000, () => first.run('grep "gateway services.*revoked" /var/lib/hanse/node1/log/node.log'));
  await third.run('systemctl stop kept');
  operator.set('gateway extra', keys);
  await applyUnderLoad(operator, urls, ['start extra']);
  operator.remove('gateway extra');
  await operator.expect(0, 'apply');
  assert.equal(await pidOf(first, 'node1'), pid);
}

async function moveAllAddresses(operator, urls) {
  operator.remove('gateway gateway1', 'gateway gateway2');
  for (const number of [2, 3, 4]) operator.set(`gateway front${number}`, { node: `node${number}`, host: 'host5', port_offset: number });
  await applyUnderLoad(operator, urls, [...[1, 2, 3, 4].map(number => `restart node${number}`),
    'start front2', 'start front3', 'start front4', 'stop gateway1', 'stop gateway2']);
}

async function upgrade(operator, hosts, urls) {
  const count = (await allProcesses(hosts)).length;
  const changes = changesIn(await underLoad(urls, () => operator.json(0, 'upgrade', '--release', nextRelease())));
  assert.equal(changes.length, count, changes.join());
  assert.deepEqual((await allProcesses(hosts)).map(one => one.release), Array(count).fill(releaseId(nextRelease())));
  await assertExported(hosts.all[3], 8725, urls[0]);
  await operator.assertIdempotent('upgrade');
  await operator.assertIdempotent();
}

export default function () {
  return withHosts({ count: 5 }, async hosts => {
    const [, second, third, fourth, spare] = hosts.all;
    const operator = await Operator.create(hosts, { own: hosts.all.slice(0, 4) });
    await deploySites(operator, hosts);
    const urls = await operator.urls([spare, second, third, fourth]);
    await scenario('RPC services serve clients, and a second apply changes nothing', () => serveClients(operator, hosts, urls));
    await scenario('an exporter on another host reads with its certificate', () => assertExported(fourth, 8725, urls[0]));
    await scenario('an exporter starts once its secret is on the host', () => sendToWebhook(operator, fourth, urls[0]));
    await scenario('a signer signs with a key that was created on its host', () => signTransaction(operator, fourth, urls[0]));
    await scenario('renewal reloads the nodes and their services', () => renewCertificates(operator, hosts, urls));
    await scenario('a node hands its ports to services and takes them back', () => splitAndMerge(operator, urls));
    await scenario('a failed hand-over is rolled back', () => rollBackHandOver(operator, third, spare, urls));
    await scenario('a gateway is added, removed and revoked without a restart', () => addAndRemoveGateway(operator, hosts, urls));
    await scenario('all nodes change their P2P address in one apply', () => moveAllAddresses(operator, urls));
    await scenario('an upgrade restarts every process and loses no transaction', () => upgrade(operator, hosts, urls));
  }).catch(error => scenario('sites: setting up', () => Promise.reject(error)));
}
