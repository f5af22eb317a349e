// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The procedures of docs/operate/runbooks/deployment.md and docs/operate/deploy-production.md, on a chain with two
// groups, a Fabric channel, an exporter and an access policy. No acknowledged transaction may be lost, and after each
// procedure `apply` has nothing left to do. See production-steps.mjs for the option --kills.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { postJson, requestFor } from '../../harness/access.mjs';
import { until } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { withChainInstalledByHand } from '../hand-installation.mjs';
import { assertReceiptsAt, commitTransfer, underLoad } from '../load.mjs';
import { nodeOf, runLocally } from '../operator.mjs';
import { addGroup, addNodeWithHardwareKey, encryptNode, failOver, kInstalled, replaceAuthority, scheduleBackups, takeOver } from '../production-steps.mjs';

const kWithinMs = 120_000;

const callChaincode = (operator, verb, ...args) => runLocally(operator, 'chaincode', verb, 'basic', ...args, '--channel', 'trade', '--dir', '.');

// Commits to the first group and to the channel, once it exists, and checks everything that has been acknowledged so far.
async function assertWorking(operator, history) {
  const urls = await operator.urls();
  history.receipts.push(await commitTransfer(urls[0]));
  await assertReceiptsAt(urls, history.receipts);
  if (!operator.sections['channel trade']) return;
  const asset = `asset-${history.assets.length}`;
  await until('the channel commits', kWithinMs, async () => await callChaincode(operator, 'query', 'AssetExists', asset).then(text => text.includes('true'))
    || callChaincode(operator, 'invoke', 'CreateAsset', asset, 'blue', '1', 'Riga', '1'));
  history.assets.push(asset);
  const stored = await callChaincode(operator, 'query', 'GetAllAssets');
  for (const name of history.assets) assert.ok(stored.includes(`"${name}"`), `${name} was lost`);
}

async function revokeKey(operator) {
  await runLocally(operator, 'client', 'init', '.');
  // The test's other clients have no credential.
  const policy = join(operator.directory, 'access.ini');
  writeFileSync(policy, readFileSync(policy, 'utf8').replace('# anonymous = reader', 'anonymous = app'));
  await runLocally(operator, 'client', 'add', '.', 'payments', '--role', 'app', '--key-file', 'payments.key');
  await operator.expect(0, 'apply');
  const headers = { authorization: `Bearer ${readFileSync(join(operator.directory, 'payments.key'), 'utf8').trim()}` };
  const statuses = async () => Promise.all((await operator.urls()).map(async url => (await postJson(url, requestFor('eth_blockNumber'), { headers })).status));
  assert.deepEqual(await statuses(), [200, 200, 200, 200]);
  await runLocally(operator, 'client', 'revoke', '.', 'payments');
  await operator.expect(0, 'apply');
  assert.deepEqual(await statuses(), [401, 401, 401, 401]);
}

async function loseQuorum(operator) {
  const [first, , ...lost] = operator.hosts;
  await Promise.all(lost.map(host => host.powerOff({ hard: true })));
  await until('status reports the lost quorum', kWithinMs, async () => /quorum/.test(await operator.text(3, 'status')));
  assert.match(await operator.text(3, 'status'), /host3.*unknown[^]*host4.*unknown/);
  assert.match((await first.tryRun(`${kInstalled} doctor /var/lib/hanse/node1`)).stdout, /quorum/);
  await Promise.all(lost.map(host => host.powerOn()));
  await operator.waitUntilClean();
}

async function cutAllPower(operator) {
  await underLoad(await operator.urls(), () => Promise.all(operator.hosts.map(host => host.reboot({ hard: true }))));
  await operator.waitUntilClean();
}

// A restored member votes again after some blocks, so this keeps committing until the deployment is healthy.
async function restoreBackup(operator, history) {
  const host = operator.hosts[1];
  const directory = `/var/lib/hanse/${nodeOf(host)}`;
  await host.run(`${kInstalled} backup ${directory} /var/backups/monday`);
  await assertWorking(operator, history);
  await host.run(`systemctl stop hanse@${nodeOf(host)}
    mv ${directory}/groups/group0/data /var/backups/damaged
    ${kInstalled} restore /var/backups/monday ${directory} --group group0`);
  await underLoad(await operator.urls(operator.hosts.filter(other => other !== host)), async () => {
    await operator.expect(0, 'apply');
    await operator.waitUntilClean();
  });
}

async function assertExported(operator) {
  const { blockNumber } = await commitTransfer((await operator.urls())[0]);
  await until('the exporter catches up', kWithinMs, async () => {
    const metrics = await (await fetch(`${await operator.hosts[3].url(8725)}/metrics`)).text();
    return Number(metrics.match(/^hanse_export_block_number\S* (\d+)/m)?.[1]) >= Number(blockNumber);
  });
}

async function addChannelAndExporter(operator) {
  for (const host of operator.hosts) operator.set(`node ${nodeOf(host)}`, { fabric: 'peer, orderer' });
  operator.set('channel trade', {});
  operator.set('exporter reports', { node: 'node4', host: 'host4' });
  await operator.expect(0, 'apply');
  await runLocally(operator, 'chaincode', 'deploy', 'sample', '--name', 'basic', '--channel', 'trade', '--dir', '.');
}

export default function () {
  const procedures = {
    'nodes that were installed by hand are taken over': takeOver,
    'they get a channel and an exporter': addChannelAndExporter,
    'a revoked API key stops working on every host': revokeKey,
    'two hosts fail and return': loseQuorum,
    'all hosts lose power under load': cutAllPower,
    'a damaged database is restored from a backup': restoreBackup,
    'a group is added': addGroup,
    'the CA is replaced': replaceAuthority,
    'a node is encrypted': encryptNode,
    'backups are scheduled': scheduleBackups,
    'a node with a hardware key is added': addNodeWithHardwareKey,
    'its standby is added, takes over and is removed': failOver, // The other nodes have Fabric roles, which rule one out.
    'the exporter has followed all of this': assertExported,
  };
  return withChainInstalledByHand(['group0', 'group1:sm'], async (operator, context) => {
    const history = { ...context, assets: [] };
    for (const [name, procedure] of Object.entries(procedures)) {
      let hasPassed = false;
      await scenario(name, async () => {
        await procedure(operator, history);
        await assertWorking(operator, history);
        await operator.assertIdempotent();
        hasPassed = true;
      });
      if (!hasPassed) return; // Each procedure builds on the earlier ones.
    }
  });
}
