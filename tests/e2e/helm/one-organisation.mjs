// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The life of a release with four nodes. Each step continues from the one before it.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../harness/chain.mjs';
import { command, kWaitMs } from './release.mjs';
import { transact } from './web3.mjs';

const kKeyFiles = ['groups/group0/node.key', 'conf/tls.key', 'conf/web3.key'];

export class OneOrganisation {
  key = '';
  firstTransaction = '';

  /** @param {import('./release.mjs').Release} release */
  constructor(release) {
    this.release = release;
    this.kubelet = release.kubelet;
  }

  async install() {
    const { release } = this;
    await release.install({});
    const enrolments = await release.collectEnrolments();
    await until('the pods wait for approval', kWaitMs, () =>
      release.pods.every(pod => pod.containers.get('configure')?.log.includes('waiting for approval')));
    await release.approve(enrolments, '--create');
    this.key = await release.addClient('billing');
    await release.publish();
    await release.waitForRollout();
    this.firstTransaction = (await transact(release.web3(0, this.key))).transactionHash;
    await assert.rejects(release.web3(1)('eth_blockNumber'), { status: 401 });
    assert.equal(new Set(release.pods.map(pod => pod.spec.nodeName)).size, 4);
    assert.match(await release.kubectl(['logs', 'hanse-0']), /group0/);
  }

  async keepKeysOnVolumes() {
    const { release } = this;
    const keys = release.pods.flatMap((_, index) => kKeyFiles.map(file => release.read(index, file)));
    assert.equal(new Set(keys).size, 12);
    const operatorFiles = readdirSync(release.directory, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile()).map(entry => readFileSync(join(entry.parentPath, entry.name), 'utf8'));
    const published = [
      await release.kubectl(['get', 'configmaps,statefulsets,pods', '-o', 'yaml']),
      await release.helm(['get', 'all', 'hanse']),
      ...release.pods.flatMap(pod => [...pod.containers.values()].map(container => container.log)),
    ].join('\n');
    assert.doesNotMatch(published, /PRIVATE KEY/);
    assert.ok(!published.includes(this.key));
    for (const key of keys) assert.ok(!operatorFiles.some(text => text.includes(key.split('\n')[2])));
    const onVolume = readdirSync(release.pod(0).volume('data'), { recursive: true }).map(String);
    const keyFiles = onVolume.filter(path => /\.key$|governor/.test(path));
    assert.deepEqual(keyFiles.sort(), kKeyFiles.map(file => `node/${file}`).sort());
  }

  async checkProtection() {
    const { release } = this;
    for (const [index, pod] of release.pods.entries()) {
      for (const file of kKeyFiles) assert.doesNotMatch(release.read(index, file), /BEGIN (EC )?PRIVATE KEY/);
      const newest = () => readdirSync(pod.volume('backups')).find(name => /^hanse-[^.]*$/.test(name));
      await until('the node has a verified backup', kWaitMs, newest);
      const files = readdirSync(join(pod.volume('backups'), newest() ?? ''), { recursive: true }).map(String);
      assert.ok(files.some(file => file.includes('node.key')), files.join('\n'));
    }
    assert.deepEqual(await release.proposal('protect'), {}, 'the group has every feature, such as payment IDs');
  }

  async limitEvictions() {
    const { release } = this;
    const evict = name => release.cluster.api('POST', `/api/v1/namespaces/${release.name}/pods/${name}/eviction`,
      { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } });
    const { uid } = release.pod(0).metadata;
    await release.kubectl(['cordon', ...release.pods.map(pod => pod.spec.nodeName)]); // The evicted pod stays down.
    await until('the budget allows an eviction', kWaitMs, () => evict('hanse-0'));
    await until('the pod has stopped', kWaitMs, () => !this.kubelet.pods.has(uid));
    await assert.rejects(evict('hanse-1'), { status: 429 });
    await transact(release.web3(1, this.key));
    await release.kubectl(['uncordon', '-l', 'kubernetes.io/hostname']);
    await release.waitForRollout();
  }

  /**
   * Runs a change that restarts nodes, and checks that they stopped cleanly and one at a time.
   * @param {() => Promise<unknown>} change
   * @param {number[]} restarted
   */
  async roll(change, restarted = [3, 2, 1, 0]) {
    this.kubelet.readyCountMin = 4;
    this.kubelet.stopped = [];
    await change();
    await this.release.waitForRollout();
    assert.deepEqual(this.kubelet.stopped, restarted.map(index => `hanse-${index}: 0`));
    assert.equal(this.kubelet.readyCountMin, 3);
    await this.checkLedger();
  }

  async checkLedger() {
    for (const index of this.release.pods.keys())
      assert.ok(await this.release.web3(index, this.key)('eth_getTransactionReceipt', this.firstTransaction));
    await transact(this.release.web3(0, this.key));
  }

  async upgradeAndRollBack() {
    const { release } = this;
    const before = release.values;
    const key = release.read(0, kKeyFiles[0]);
    await this.roll(() => release.upgrade({ image: { tag: 'next' }, config: { limits: { pool_count_max: 1234 } } }));
    assert.equal(release.pod(0).spec.containers[0].image, 'localhost/hanse:next');
    assert.match(release.read(0, 'config.ini'), /pool_count_max = 1234/);
    await this.roll(() => release.helm(['rollback', 'hanse']));
    release.values = before;
    assert.doesNotMatch(release.read(0, 'config.ini'), /pool_count_max/);
    assert.equal(release.read(0, kKeyFiles[0]), key);
  }

  async rollBackBadSetting() {
    const { release } = this;
    const before = release.values;
    const others = () => [0, 1, 2].map(index => release.pod(index).metadata.uid);
    const untouched = others();
    await release.upgrade({ config: { limits: { pool_cuont_max: 1 } } });
    await until('the last pod keeps failing', kWaitMs, () => (release.pod(3).restarts.get('configure') ?? 0) > 1 &&
      /pool_cuont_max/.test(release.pod(3).containers.get('configure')?.log ?? ''));
    await transact(release.web3(0, this.key));
    const broken = release.pod(3).metadata.uid;
    await release.helm(['rollback', 'hanse']);
    release.values = before;
    const get = async name => JSON.parse(await release.kubectl(['get', name, '-o', 'json']));
    await until('the controller has seen the rollback', kWaitMs, async () => {
      const { metadata, status } = await get('statefulset/hanse');
      return status.observedGeneration === metadata.generation;
    });
    const { uid, deletionTimestamp } = (await get('pod/hanse-3')).metadata;
    assert.deepEqual([uid, deletionTimestamp], [broken, undefined], 'the rollback alone has replaced the pod');
    await release.kubectl(['delete', 'pod', 'hanse-3']);
    await release.waitForRollout();
    assert.deepEqual(others(), untouched);
    await this.checkLedger();
  }

  async renewAndRevoke() {
    const { release } = this;
    const certificates = () => ['conf/tls.crt', 'conf/web3.crt'].map(file => release.read(2, file));
    const old = { certificates: certificates(), key: this.key };
    await release.approve('--renew');
    this.key = await release.addClient('payments');
    await command('client', 'revoke', release.directory, 'billing');
    await this.roll(() => release.publishAndRestart());
    for (const certificate of certificates()) assert.ok(!old.certificates.includes(certificate));
    await assert.rejects(release.web3(2, old.key)('eth_blockNumber'), { status: 401 });
  }

  async addNode() {
    const { release } = this;
    this.kubelet.stopped = [];
    await this.kubelet.addVolumes(1);
    await release.upgrade({ nodes: 5 });
    await until('the fifth pod waits for a machine of its own', kWaitMs, async () =>
      /anti-affinity/.test(await release.kubectl(['get', 'pod/hanse-4', '-o', 'jsonpath={.status.conditions}'])));
    await this.kubelet.addMachine(4);
    await release.approve(await release.collectEnrolments());
    await release.publish();
    assert.equal((await release.proposal('new', 'node', release.nodeId('hanse-4'), '0')).status, 'passed');
    await release.waitForRollout();
    assert.equal((await release.proposal('new', 'node', release.nodeId('hanse-4'), '1')).status, 'passed');
    await transact(release.web3(4, this.key));
    assert.deepEqual(this.kubelet.stopped, []);
  }

  // Follows docs/operate/kubernetes.md.
  async restoreLostVolume() {
    const { release } = this;
    const old = release.pod(2);
    const backup = readdirSync(old.volume('backups')).find(name => /^hanse-[^.]*$/.test(name));
    await release.kubectl(['cordon', '-l', 'kubernetes.io/hostname']);
    await release.kubectl(['delete', 'pod', 'hanse-2']);
    await until('the pod has stopped', kWaitMs, () => !this.kubelet.pods.has(old.metadata.uid));
    rmSync(join(old.volume('data'), 'node'), { recursive: true });
    await release.kubectl(['uncordon', '-l', 'kubernetes.io/hostname']);
    await until('the pod waits', kWaitMs, () => release.pod(2).containers.get('configure')?.log.includes('waiting for approval'));
    await release.pod(2).exec(`cd /var/lib/hanse && hanse restore /var/backups/hanse/${backup} restored && mv node unused && mv restored node`);
    await until('the pod is ready', kWaitMs, async () => {
      await transact(release.web3(0, this.key));
      return release.pod(2).isReady;
    });
    await this.checkLedger();
  }

  async reinstall() {
    await this.release.uninstall();
    await this.release.upgrade({});
    await this.release.waitForRollout();
    await this.checkLedger();
    await this.release.uninstall();
  }
}
