// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `check` names each fault that can be injected into a host, and finds nothing on healthy hosts. SELinux, other page
// sizes and network file systems cannot be injected here; findings_test.cpp covers them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { root, until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { withHosts } from '../hosts.mjs';
import { Operator, snapshotOf } from '../operator.mjs';

const kListener = `perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 9, ReuseAddr => 1); sleep'`;

// Runs `check` and returns a line for each finding. The test machine's disk may really be slow at times, so slow
// syncs are left out unless they are expected.
async function findingsOf(operator, expected) {
  const status = expected.some(pattern => pattern.source.startsWith('^error')) ? 1 : 0;
  const { findings } = await operator.json(status, 'check');
  for (const { fix } of findings) assert.notEqual(fix, '');
  const lines = findings.map(({ severity, host, subject, text }) => `${severity} ${host} ${subject}: ${text}`);
  return lines.filter(line => !line.includes('a synced write') || expected.some(pattern => pattern.test(line)));
}

async function assertFindings(operator, ...expected) {
  const lines = await findingsOf(operator, expected);
  assert.equal(lines.length, expected.length, `unexpected findings:\n${lines.join('\n')}`);
  expected.forEach((pattern, index) => assert.match(lines[index], pattern));
}

// Each of these injects a fault and returns a function that removes it.
async function onHost(host, inject, undo) {
  await host.run(inject);
  return () => host.run(undo);
}

function inFile(operator, section, keys) {
  const before = operator.sections[section];
  operator.set(section, keys);
  if (!before) return () => operator.remove(section);
  return () => operator.set(section, Object.fromEntries(Object.keys(keys).map(key => [key, before[key]])));
}

function preload(host, { clockShiftS = 0, syncDelayUs = 0 }) {
  execFileSync('gcc', ['-shared', '-fPIC', `-DCLOCK_SHIFT_S=${clockShiftS}`, `-DSYNC_DELAY_US=${syncDelayUs}`,
    join(root, 'tests/e2e/deploy/host-faults.c'), '-o', host.path('/opt/faults.so')]);
  return onHost(host, 'echo /opt/faults.so >/etc/ld.so.preload', 'rm /etc/ld.so.preload /opt/faults.so');
}

async function occupyPort(host, port) {
  await host.run(`systemd-run --quiet --unit=other-${port} ${kListener.replaceAll('$', () => '$$')} ${port}`);
  const hex = port.toString(16).toUpperCase().padStart(4, '0');
  await until('the other program listens', 30_000, () => host.run(`grep ':${hex} 0*:0000 0A' /proc/net/tcp`));
  return () => host.run(`systemctl stop other-${port}`);
}

// The host drops its replies from one port to one peer, as a firewall would.
function blockPort(host, peer, port = '30300') {
  const rule = action => execFileSync('ip', ['-n', host.name, 'rule', action, 'to', peer.address, 'ipproto', 'tcp', 'sport', port, 'blackhole']);
  rule('add');
  return () => rule('delete');
}

function foreignRelease(hosts) {
  const name = `hanse-0.1.0-linux-${process.arch === 'arm64' ? 'x86_64' : 'aarch64'}`;
  mkdirSync(join(hosts.directory, name));
  execFileSync('tar', ['-czf', 'foreign.tar.gz', name], { cwd: hosts.directory });
  return join(hosts.directory, 'foreign.tar.gz');
}

// Each case injects faults on several hosts, and lists all findings in the order of the report.
const casesFor = (operator, hosts, [host1, host2, host3, host4] = hosts.all) => ({
  'a cut link, a changed host key and no sudo': {
    inject: () => [
      inFile(operator, 'host host1', { ssh: `plain@${host1.address}` }),
      host2.changeHostKey(),
      Promise.resolve(host3.cutLink()).then(() => () => host3.restoreLink()),
    ],
    named: [/^error host1 privileges: plain cannot use sudo/, /^error host2 ssh: .*host key has changed/, /^error host3 ssh: cannot log in/],
  },
  'unsupported systems': {
    inject: () => [
      inFile(operator, 'host host1', { release: foreignRelease(hosts) }),
      onHost(host2, 'mv /usr/bin/gzip /root', 'mv /root/gzip /usr/bin'),
      onHost(host3, 'mv /run/systemd/system /run/away', 'mv /run/away /run/systemd/system'),
      onHost(host4, `printf '#!/bin/sh\\n[ "$1" = --version ] && echo systemd 219 || exec /usr/bin/systemctl "$@"' >/usr/local/bin/systemctl
        chmod +x /usr/local/bin/systemctl`, 'rm /usr/local/bin/systemctl'),
    ],
    named: [/^error host1 system: the host's architecture is \w+, but the release is for/, /^error host2 system: .*missing: gzip/,
      /^error host3 system: systemd is not running/, /^error host4 system: systemd 219 is too old/],
  },
  'wrong clocks and a slow disk': {
    inject: () => [preload(host1, { clockShiftS: -30 }), preload(host2, { clockShiftS: 3 }), preload(host3, { syncDelayUs: 50_000 })],
    named: [/^error host1 clock: the clock is (29|30)\.\d s behind that of host[34]/, /^warning host2 clock: .* s ahead of/,
      /^warning host3 disk: a synced write to \S+ takes \d+ ms/],
  },
  'ports that are taken, privileged or blocked': {
    inject: () => [
      occupyPort(host1, 8545),
      blockPort(host2, host3),
      inFile(operator, 'node node3', { 'rpc.web3_port': 443 }),
      inFile(operator, 'node node4', { 'p2p.listen_host': '10.77.0.99' }),
    ],
    named: [/^error host1 port: port 8545 \(rpc.web3_port of node1\) is in use by perl \(process \d+\)/,
      /^error host2 network: 10.77.0.2:30300 .* cannot be reached from host3: Connection timed out/,
      /^error host3 port: port 443 .* needs privileges/, /^error host4 port: cannot listen on 10.77.0.99/],
  },
  'a gateway that cannot reach its node': {
    inject: () => [inFile(operator, 'gateway gateway1', { node: 'node1', host: 'host2', port_offset: 1 }), blockPort(host1, host2, '30525')],
    named: [/^error host1 network: 10.77.0.1:30525 \(site.gateway_port of node1\) cannot be reached from host2/],
  },
  'wrong addresses': {
    inject: () => [
      inFile(operator, 'host host1', { address: host2.address }),
      inFile(operator, 'host host2', { address: host1.address }),
      inFile(operator, 'host host3', { address: 'nowhere.invalid' }),
      inFile(operator, 'node node4', { 'p2p.listen_host': '127.0.0.1' }),
    ],
    named: [/^error host1 network: .* from host2, host3, host4: Another machine/, /^error host2 network: .*Another machine/,
      /^error host3 network: .*does not resolve/, /^error host4 network: .* from host1, host2, host3: Connection refused/],
  },
  'small, volatile and read-only disks, and too little memory': {
    inject: () => [
      host1.fillDisk(200 * 2 ** 20).then(() => () => host1.freeDisk()),
      onHost(host2, 'mkdir /var/lib/hanse; mount -t tmpfs -o size=6g none /var/lib/hanse', 'umount /var/lib/hanse; rmdir /var/lib/hanse'),
      onHost(host3, 'mkdir /var/lib/hanse; mount --bind -o ro /var/lib/hanse /var/lib/hanse', 'umount /var/lib/hanse; rmdir /var/lib/hanse'),
      inFile(operator, 'node node4', { 'limits.memory_budget_mb': 2 ** 24 }),
    ],
    named: [/^error host1 disk: \S+ has \d{3} MiB/, /^warning host2 disk: .*tmpfs/, /^error host3 disk: cannot write to .*Read-only/,
      /^warning host4 memory: .*add up to 16777216 MiB/],
  },
  'no lingering and a low limit for a user': {
    inject: () => [
      inFile(operator, 'host host1', { ssh: `plain@${host1.address}`, sudo: 'no' }),
      onHost(host1, `systemctl stop user@1001; mkdir /etc/systemd/system/user@1001.service.d; cd /etc/systemd/system/user@1001.service.d
        printf '[Service]\\nLimitNOFILE=1024\\n' >low.conf; echo 'plain - nofile 1024' >/etc/security/limits.d/low.conf; systemctl daemon-reload`,
      'rm -r /etc/systemd/system/user@1001.service.d /etc/security/limits.d/low.conf; systemctl daemon-reload'),
    ],
    named: [/^error host1 privileges: lingering is off/, /^warning host1 limits: node1 is limited to 1024 open files/],
  },
  'two of four sealers in one zone, which is only a warning': {
    inject: () => [inFile(operator, 'host host1', { zone: 'east' }), inFile(operator, 'host host2', { zone: 'east' })],
    named: [/^warning {2}quorum: group0 stalls if zone east fails/],
  },
});

async function nameFaults(operator, { inject, named }) {
  const injected = await Promise.allSettled(inject());
  try {
    for (const result of injected) if (result.status === 'rejected') throw result.reason;
    await assertFindings(operator, ...named);
  } finally {
    for (const result of injected) if (result.status === 'fulfilled') await result.value();
  }
}

async function checkBareHosts(operator, hosts) {
  const before = await hosts.each(snapshotOf);
  await assertFindings(operator);
  const isRelease = line => /^\/opt\/hanse\/(releases\/|agent-\d+ )/.test(line);
  const after = await hosts.each(snapshotOf);
  assert.deepEqual(after.map(({ processes, files }) => ({ processes, files: files.filter(line => !isRelease(line)) })), before);
  await hosts.each(host => host.run('test ! -e /var/lib/hanse && ! id hanse && ! grep ":765C 0*:0000 0A" /proc/net/tcp'));
}

async function checkRunningChain(operator, hosts) {
  const [, host2, host3] = hosts.all;
  await operator.expect(0, 'apply');
  const before = await hosts.each(snapshotOf);
  await assertFindings(operator);
  await nameFaults(operator, {
    inject: () => [blockPort(host2, host3), inFile(operator, 'node node3', { 'rpc.web3_port': 22_222 }), occupyPort(host3, 22_222)],
    named: [/^error host2 network: .* cannot be reached from host3/, /^error host3 port: port 22222 .* in use by perl/],
  });
  assert.deepEqual(await hosts.each(snapshotOf), before);
}

// Two founders have one host each. A plain listener takes the place of the other founder's node.
async function checkOtherMembers(hosts) {
  const [host1, host2] = hosts.all;
  const [own, other] = await Promise.all([['bank-a', host1], ['bank-b', host2]].map(([name, host]) => Operator.create(hosts, { name, own: [host] })));
  own.set('chain', { founders: 'bank-b' });
  other.set('chain', { founders: 'bank-a' });
  await other.expect(3, 'apply');
  other.send('bank-b.request', own);
  const fragile = /^warning {2}quorum: group0 stalls if a single sealer fails/;
  await assertFindings(own, /^warning host1 network: cannot reach other members at 10.77.0.2:30300: Connection refused/, fragile);
  await occupyPort(host2, 30300);
  await assertFindings(own, fragile);
}

export default async function () {
  await withHosts({}, async hosts => {
    const operator = await Operator.create(hosts);
    await scenario('check: bare hosts pass, and get only the release', () => checkBareHosts(operator, hosts));
    for (const [name, faults] of Object.entries(casesFor(operator, hosts))) await scenario(`check: ${name}`, () => nameFaults(operator, faults));
    await scenario('check: a running chain passes and is not disturbed', () => checkRunningChain(operator, hosts));
  });
  await scenario('check: other members', () => withHosts({ count: 2 }, checkOtherMembers));
}
