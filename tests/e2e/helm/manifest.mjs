// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves a chain from the manifest of an earlier release to the chart, with the steps of docs/operate/kubernetes.md.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, rpc, until } from '../harness/chain.mjs';
import { command, kWaitMs } from './release.mjs';
import { transact } from './web3.mjs';

const kManifest = join(root, 'tests/e2e/helm/released-manifest.yaml');

/**
 * @param {import('./release.mjs').Release} release
 * @param {string} binary
 */
async function applyManifest(release, binary) {
  const { directory } = release;
  execFileSync(binary, ['chain', 'new', directory, '--nodes', '4', '--chain', 'old', '--group', 'first', '--remote-clients', 'open']);
  const archives = [0, 1, 2, 3].map(index => {
    const file = join(directory, `hanse-${index}.tar.gz`);
    execFileSync('tar', ['-czf', file, '-C', join(directory, `node${index}`), '.']);
    return `--from-file=${file}`;
  });
  await release.createNamespace();
  await release.kubelet.addVolumes(4);
  await release.kubectl(['create', 'secret', 'generic', 'hanse-nodes', ...archives]);
  await release.kubectl(['apply', '-f', kManifest]);
  await release.waitForRollout();
}

/**
 * @param {import('./release.mjs').Release} release
 * @param {string} binary The release that creates the chain and runs in the manifest's pods.
 */
export async function replaceManifest(release, binary) {
  const { directory, kubelet } = release;
  kubelet.images.set('hanse', binary);
  await applyManifest(release, binary);
  const web3 = index => (method, ...params) => rpc(`http://${release.pod(index).network.host}:8545`, method, ...params);
  const { transactionHash } = await transact(web3(0));

  kubelet.readyCountMin = 4;
  await release.kubectl(['delete', '--cascade=orphan', 'statefulset/hanse']);
  await release.kubectl(['delete', 'service/hanse', 'service/hanse-rpc', 'poddisruptionbudget/hanse']);
  await assert.rejects(release.upgrade({ existingVolumes: true }), /add-the-backup-volumes/);
  await release.upgrade({ backups: { enabled: false } });
  await release.waitForRollout();
  await release.kubectl(['delete', 'secret/hanse-nodes']);
  assert.equal(kubelet.readyCountMin, 3);
  assert.ok(release.pods.every(pod => pod.containers.has('configure')));
  assert.ok(await web3(3)('eth_getTransactionReceipt', transactionHash));
  await transact(web3(1));

  assert.doesNotMatch(release.read(0, 'conf/tls.key'), /BEGIN (EC )?PRIVATE KEY/);

  // The operator adds the backup volumes.
  await assert.rejects(release.upgrade({ backups: { enabled: true } }), /add-the-backup-volumes/);
  await release.kubectl(['delete', '--cascade=orphan', 'statefulset/hanse']);
  await release.upgrade({});
  for (const index of [0, 1, 2, 3]) {
    await release.kubectl(['delete', 'pod', `hanse-${index}`]);
    await until('the pod is ready with its backup volume', kWaitMs, () => release.pod(index).isReady && release.pod(index).volume('backups'));
  }
  await release.waitForRollout();

  // The operator then switches to approvals.
  await command('chain', 'invite', directory, `${directory}.invitation`);
  copyFileSync(join(directory, 'node0/groups/first/governor.pem'), join(directory, 'governor.pem'));
  const accounts = `${directory}-accounts`;
  const { address } = await command('account', 'import', join(directory, 'governor.pem'), '--accounts', accounts);
  const organisation = { ca: readFileSync(join(directory, 'ca/ca.crt'), 'utf8'), governor: address };
  const clients = { access: 'open' };
  await release.upgrade({ existingVolumes: false, organisation, chain: 'old', groups: ['first'], clients });
  await release.waitForRollout();
  await release.approve(await release.collectEnrolments(), '--join', `${directory}.invitation`);
  const key = await release.addClient('billing');
  await release.publish();
  await release.upgrade({ clients: { access: 'secured' } });
  await release.waitForRollout();
  assert.equal(kubelet.readyCountMin, 3);
  assert.ok(await release.web3(2, key)('eth_getTransactionReceipt', transactionHash));
  await transact(release.web3(0, key));
  await release.uninstall();
}
