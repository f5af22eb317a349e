// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Mistakes in the file, unreachable hosts, changed host keys and concurrent commands.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { withHosts } from '../hosts.mjs';
import { assertReceiptsAt, commitTransfer } from '../load.mjs';
import { Operator, nodesOf, processesOf, scenariosOnChain, snapshotOf } from '../operator.mjs';

// The first line that matches `find` becomes `line`. The error must name that line's number and match `fix`.
const kMistakes = [
  { find: /^sudo = /, line: 'sudo = maybe', fix: /yes, no/ },
  { find: /^sudo = /, line: 'suod = yes', fix: /suod.*(unknown|did you mean)|unknown.*suod/i },
  { find: /^sudo = /, line: 'ready_seconds = soon', fix: /number from 1/ },
  { find: /^sudo = /, line: 'data_directory = /srv/my data', fix: /absolute path/ },
  { find: /^sudo = /, line: 'upgrade_window = at night', fix: /02:00-04:00/ },
  { find: /^ssh = /, line: 'ssh = -p 2222 host1', fix: /USER@HOST/ },
  { find: /^host = /, line: 'host = host9', fix: /\[host / },
  { find: /^log\.level = /, line: '[chain]', fix: /already appears on line/ },
  { find: /^\[node node2\]/, line: '[nodes node2]', fix: /unknown section/ },
  { find: /^log\.level = /, line: 'log.level = loud', fix: /info/ },
  { find: /^log\.level = /, line: 'rpc.listen_host = 0.0.0.0', fix: /access_policy|access policy/ },
  { find: /^log\.level = /, line: 'p2p.key = other.key', fix: /remove this line/ },
];

async function rejectBeforeConnecting(hosts) {
  const operator = await Operator.create(hosts);
  operator.env = hosts.recordSsh();
  operator.set('settings', { 'log.level': 'info' });
  const lines = readFileSync(operator.file, 'utf8').split('\n');
  for (const { find, line, fix } of kMistakes) {
    const index = lines.findIndex(text => find.test(text));
    writeFileSync(operator.file, lines.with(index, line).join('\n'));
    const text = await operator.text(1, 'apply');
    assert.match(text, new RegExp(`deploy\\.ini:${index + 1}:`));
    assert.match(text, fix);
  }
  const { release } = operator.sections.deployment;
  operator.set('deployment', { release_sha256: '0'.repeat(64) });
  assert.match(await operator.text(1, 'apply'), /SHA-256|sha256/);
  operator.set('deployment', { release_sha256: undefined, release: 'absent.tar.gz' });
  assert.match(await operator.text(1, 'apply'), /absent\.tar\.gz/);
  assert.deepEqual(hosts.recordings(), []);

  // The same file, as Windows editors save it, gives the same plan. These runs also prove that ssh is being recorded.
  operator.set('deployment', { release });
  const { digest } = await operator.json(0, 'plan');
  const saved = `\ufeff${lines.join('\r\n')}`;
  for (const encoding of /** @type {const} */ (['utf8', 'utf16le'])) {
    writeFileSync(operator.file, saved, encoding);
    assert.equal((await operator.json(0, 'plan')).digest, digest);
  }
  assert.notDeepEqual(hosts.recordings(), []);
}

// A chain without the unreachable founder would have another genesis.
async function foundOnlyWithAllHosts(hosts) {
  const operator = await Operator.create(hosts);
  hosts.all[3].cutLink();
  assert.match(await operator.text(1, 'apply'), /host4 is unknown/);
  assert.deepEqual((await hosts.each(processesOf)).flat(), []);
  hosts.all[3].restoreLink();
  // Login scripts that print must not disturb the protocol.
  await hosts.all[0].run('sed -i "1i echo Welcome; printf no-newline; echo warning >&2" /etc/bash.bashrc');
  const results = await Promise.all([operator.expect([0, 1], 'apply'), operator.expect([0, 1], 'apply')]);
  assert.ok(results.some(result => result.status === 0), results.map(result => result.text).join('\n'));
  assert.equal((await operator.waitUntilClean()).groups[0].sealers, 4);
  const urls = await operator.urls();
  await assertReceiptsAt(urls, [await commitTransfer(urls[0])]);
}

async function reportUnreachableAsUnknown(operator) {
  const host = operator.hosts[3];
  const before = await snapshotOf(host);
  host.cutLink();
  try {
    const status = await operator.json(3, 'status');
    assert.deepEqual(status.processes.map(process => process.state), ['ready', 'ready', 'ready', 'unknown']);
    assert.deepEqual(status.plan.steps, []);
    // A reload goes ahead on the other hosts, but a restart would cost the quorum.
    operator.set('settings', { 'p2p.deny': 'a'.repeat(128) });
    const { steps } = await operator.json(1, 'apply');
    assert.deepEqual(steps.map(step => `${step.host} ${step.state}`).sort(), ['host1 done', 'host2 done', 'host3 done']);
    const running = await nodesOf(operator.hosts);
    operator.set('node node1', { 'log.level': 'warn' });
    assert.match(await operator.text(1, 'apply'), /would lose its quorum/);
    assert.deepEqual(await nodesOf(operator.hosts), running);
    assert.deepEqual(await snapshotOf(host), before);
  } finally {
    host.restoreLink();
  }
  await operator.expect(0, 'apply');
  await operator.assertIdempotent();
}

async function stopAtHostKey(operator, hosts) {
  const host = hosts.all[2];
  const before = await snapshotOf(host);
  const fingerprint = async () => (await host.run('ssh-keygen -lf /etc/ssh/host_key.pub')).split(' ')[1];
  const assertStops = async problem => {
    const text = await operator.text(1, 'apply');
    assert.match(text, problem);
    assert.ok(text.includes(await fingerprint()), text);
    assert.deepEqual(await snapshotOf(host), before);
    await hosts.all[0].run('grep -q "^deny = .*bbbb" /var/lib/hanse/node1/config.ini');
  };
  operator.set('settings', { 'p2p.deny': `${'a'.repeat(128)}, ${'b'.repeat(128)}` });
  const restoreKey = await host.changeHostKey();
  await assertStops(/host3: the host key has changed/).finally(restoreKey);

  // The user's own configuration must not relax the check.
  const knownHosts = join(hosts.directory, 'known_hosts');
  const [known, config] = [knownHosts, hosts.sshConfig].map(file => readFileSync(file, 'utf8'));
  writeFileSync(knownHosts, known.split('\n').filter(line => !line.startsWith(`${host.address} `)).join('\n'));
  writeFileSync(hosts.sshConfig, `${config}  StrictHostKeyChecking no\n`);
  await assertStops(/host3: the host key is unknown/).finally(() => writeFileSync(knownHosts, known));
  await operator.expect(0, 'apply');
}

// The second command either waits for the first or gives up. It must never restart a second node meanwhile.
async function serialiseCommands(operator) {
  operator.set('settings', { 'limits.pool_count_max': 9000 });
  const first = operator.start('apply');
  await until('the first command restarts a node', 60_000, () => first.output.stdout.includes('restart the node'));
  const second = await operator.expect([0, 1], 'apply');
  assert.match(second.text, second.status === 0 ? /nothing to do/ : /locked by/);
  const { status, stdout } = await first.done;
  assert.equal(status, 0, stdout);
  assert.equal(stdout.match(/restart the node: done/g).length, 4);
  await operator.assertIdempotent();
}

export default async function () {
  await scenario('an error in the file names its line before any host is contacted', () => withHosts({ count: 2 }, rejectBeforeConnecting));
  await scenario('a chain is founded once, and only with all its hosts', () => withHosts({}, foundOnlyWithAllHosts));
  await scenariosOnChain('bad-input', {}, async (operator, hosts) => {
    await scenario('an unreachable host is unknown', () => reportUnreachableAsUnknown(operator));
    await scenario('a changed or unknown host key stops the run', () => stopAtHostKey(operator, hosts));
    await scenario('two commands at once do not both act', () => serialiseCommands(operator));
  });
}
