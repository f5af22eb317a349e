// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Four bare hosts reach their first receipt with `init`, one edit and `apply`, and the chain survives a power cut.
// An old copy of the directory, and a reload that a node rejects, fail the command. The running chain gets a group and
// a new CA.
//   --short   only the first scenario, on two hosts
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { callWith } from '../../harness/access.mjs';
import { rpc, until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { reachFirstReceipt } from '../first-receipt.mjs';
import { withHosts } from '../hosts.mjs';
import { assertReceiptsAt, commitTransfer } from '../load.mjs';
import { Operator, nodesOf } from '../operator.mjs';
import { currentRelease } from '../releases.mjs';

// The last node has a file that it cannot load, which must fail the run without holding up the other hosts.
async function revokeDespiteRejectionAndOldCopy(operator) {
  const backup = new Operator(`${operator.directory}.backup`, operator.name);
  cpSync(operator.directory, backup.directory, { recursive: true });
  const [first, last] = [operator.hosts[0], operator.hosts.at(-1)];
  const list = `/var/lib/hanse/node${operator.hosts.length - 1}/conf/crl.pem`;
  await last.run(`echo damaged >${list}`);
  writeFileSync(operator.file, readFileSync(operator.file, 'utf8').replace(/^\[settings]$/m, `$&\np2p.deny = ${'a'.repeat(128)}`));
  assert.match(await operator.text(1, 'apply'), /has not loaded its files.*crl\.pem/);
  await first.run('grep -q "^deny = aaaa" /var/lib/hanse/*/config.ini');
  await last.run(`rm ${list}`);
  await operator.expect(0, 'apply');
  assert.match(await backup.text(1, 'apply', '--accept=outage'), /directory is out of date[^]*--accept 'lift:node:aaaa/);
}

// The checks that are left out need a decision, or more hosts and no test accounts.
async function checkProduction(hosts) {
  const report = await hosts.all[0].run('runuser -u hanse -- $(ls /opt/hanse/releases/*/bin/hanse) doctor --production /var/lib/hanse/node0 || true');
  assert.match(report, /passed: .*keys, certificates, access, tls, console, audit, monitoring, features$/m);
}

async function deployAndCutPower(hosts, sudo) {
  assert.equal(await hosts.all[0].run('command -v python3 hanse || true'), '');
  const { operator, keyPath, receipt } = await reachFirstReceipt(hosts, currentRelease(), sudo);
  const ports = await operator.urls(), urls = ports.map(url => url + keyPath);
  assert.equal((await callWith(ports[0], {}, 'eth_blockNumber')).status, 401);
  if (sudo) await checkProduction(hosts);
  await assertReceiptsAt(urls, [receipt]);
  for (const node of await nodesOf(hosts.all)) assert.equal(node.user, sudo ? 'hanse' : 'plain');
  if (sudo) await revokeDespiteRejectionAndOldCopy(operator);
  appendFileSync(operator.file, `\n[group audit]\n\n[ca ${operator.name}-ca]\nstage = retire\n`);
  await operator.expect(0, 'apply');
  await commitTransfer(`${ports[0]}/groups/audit${keyPath}`);
  await operator.assertIdempotent();

  // Nobody logs in before the receipts are checked, so the units must start by themselves.
  await hosts.each(host => host.reboot({ hard: true }));
  for (const url of urls) await until('the node restarts', 60_000, () => rpc(url, 'eth_blockNumber'));
  await assertReceiptsAt(urls, [receipt, await commitTransfer(urls.at(-1))]);
  await operator.assertIdempotent();
}

async function explainMissingPrivileges(hosts) {
  const operator = await Operator.create(hosts, { sudo: false });
  operator.set('deployment', { sudo: 'yes' });
  assert.match(await operator.text(1, 'apply'), /sudo/);
  operator.set('deployment', { sudo: 'no' });
  assert.match(await operator.text(1, 'apply'), /loginctl enable-linger plain/);
  await hosts.all[0].run('loginctl enable-linger plain');
  await operator.expect(0, 'apply');
  await commitTransfer(await hosts.all[0].url(8545));
}

export default async function () {
  const isShort = process.argv.includes('--short');
  await scenario('first receipt with sudo', () => withHosts({ count: isShort ? 2 : 4 }, hosts => deployAndCutPower(hosts, true)));
  if (isShort) return;
  await scenario('first receipt without sudo', () => withHosts({ linger: true }, hosts => deployAndCutPower(hosts, false)));
  await scenario('missing sudo and lingering are explained', () => withHosts({ count: 1 }, explainMissingPrivileges));
}
