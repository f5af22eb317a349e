// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A mock kubelet for all machines of a cluster. It runs the pods that the scheduler assigns, reports their status and
// serves `kubectl logs`. It also replaces the cluster's DNS with a hosts file that follows the endpoint slices.
import { once } from 'node:events';
import { chmodSync, chownSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { sleep } from '../harness/chain.mjs';
import { Machine } from '../harness/machines.mjs';
import { kBridgeAddress } from './cluster.mjs';
import { Pod } from './pod.mjs';

const kPort = 10250;
const kSyncPeriodMs = 300;
const kHostsFileSize = 16_384;

export class Kubelet {
  /** @type {Map<string, Pod>} The running pods, by UID. */
  pods = new Map();
  /** @type {Map<string, string>} The binary in each image. */
  images = new Map();
  /** @type {string[]} Each pod that has stopped, and the exit code of its node. */
  stopped = [];
  /** The fewest ready pods since a test last set this field. */
  readyCountMin = 0;
  /** @type {Map<string, string>} */ #reported = new Map();
  #addressCount = 1;
  #volumeCount = 0;

  /**
   * @param {import('./cluster.mjs').Cluster} cluster
   * @param {string} directory
   */
  constructor(cluster, directory) {
    mkdirSync(directory);
    this.cluster = cluster;
    this.directory = directory;
  }

  /** @param {number} machineCount */
  async start(machineCount) {
    const tls = { cert: readFileSync(this.cluster.certificateFile), key: readFileSync(this.cluster.keyFile) };
    const server = createServer(tls, (request, response) => {
      const [, , namespace, name, container] = new URL(request.url ?? '', 'https://kubelet').pathname.split('/');
      const log = this.find(namespace, name)?.containers.get(container)?.log;
      response.writeHead(log === undefined ? 404 : 200).end(log);
    });
    await once(server.listen(kPort, kBridgeAddress).unref(), 'listening');
    for (let i = 0; i < machineCount; i++) await this.addMachine(i);
    this.#syncForever();
  }

  /** @param {number} index */
  addMachine(index) {
    const name = `machine${index}`;
    const labels = { 'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': `zone${index % 2}` };
    const status = {
      capacity: { cpu: '8', memory: '32Gi', pods: '20' },
      conditions: [{ type: 'Ready', status: 'True' }],
      addresses: [{ type: 'InternalIP', address: kBridgeAddress }],
      daemonEndpoints: { kubeletEndpoint: { Port: kPort } },
    };
    return this.cluster.api('POST', '/api/v1/nodes', { metadata: { name, labels }, status });
  }

  /**
   * Adds a data volume and a backup volume for each of `count` nodes.
   * @param {number} count
   */
  async addVolumes(count) {
    for (let i = 0; i < 2 * count; i++) {
      const name = `volume${this.#volumeCount++}`;
      const path = join(this.directory, name);
      mkdirSync(path);
      const spec = { capacity: { storage: i < count ? '50Gi' : '200Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path } };
      await this.cluster.api('POST', '/api/v1/persistentvolumes', { metadata: { name }, spec });
    }
  }

  /**
   * @param {string} namespace
   * @param {string} name
   */
  find(namespace, name) {
    return [...this.pods.values()].find(({ metadata }) => metadata.namespace === namespace && metadata.name === name);
  }

  /** @param {string} name */
  binaryOf(name) {
    const binary = this.images.get(name);
    if (!binary) throw new Error(`no such image: ${name}`);
    return binary;
  }

  /**
   * Applies a pod's fsGroup to a volume.
   * @param {string} directory
   * @param {number} group
   */
  giveToGroup(directory, group) {
    chownSync(directory, 0, group);
    chmodSync(directory, 0o2775);
  }

  /** @param {string} namespace */
  hostsFile(namespace) {
    const file = join(this.directory, `${namespace}.hosts`);
    if (!existsSync(file)) writeFileSync(file, '');
    return file;
  }

  /** Returns the end of each container's log, to explain a failure. */
  describe() {
    return [...this.pods.values()].flatMap(pod => [...pod.containers].map(([name, { log, exitCode }]) =>
      `--- ${pod.metadata.namespace}/${pod.metadata.name} ${name} (${exitCode ?? 'running'})\n${log.slice(-800)}`,
    )).join('\n');
  }

  async #syncForever() {
    for (;;) {
      const { items } = await this.cluster.api('GET', '/api/v1/pods');
      for (const object of items.filter(one => one.spec.nodeName))
        await this.#syncPod(object).catch(error => {
          if (error.status !== 404 && error.status !== 409) throw error; // The object has changed since the list.
        });
      const ready = [...this.pods.values()].filter(pod => pod.isReady && !pod.isStopping);
      this.readyCountMin = Math.min(this.readyCountMin, ready.length);
      await this.#writeHosts(new Set(items.map(object => object.metadata.namespace)));
      await sleep(kSyncPeriodMs);
    }
  }

  async #syncPod(object) {
    const { uid, name, namespace, deletionTimestamp } = object.metadata;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    let pod = this.pods.get(uid);
    if (deletionTimestamp) {
      if (pod) {
        await pod.stop();
        this.stopped.push(`${name}: ${pod.containers.get('node')?.exitCode}`);
      }
      this.pods.delete(uid);
      await this.cluster.api('DELETE', path, { gracePeriodSeconds: 0, preconditions: { uid } });
      return;
    }
    if (pod) {
      await pod.syncVolumes();
    } else {
      pod = new Pod(this, object, await Machine.make(this.#addressCount++)); // As in a cluster, the address is new.
      await pod.syncVolumes();
      this.pods.set(uid, pod);
      pod.run();
    }
    const status = await pod.probe();
    if (this.#reported.get(uid) === JSON.stringify(status)) return;
    await this.cluster.api('PATCH', `${path}/status`, { metadata: { uid }, status });
    this.#reported.set(uid, JSON.stringify(status));
  }

  /** A service's name resolves to its ready endpoints, instead of to a virtual address. */
  async #writeHosts(namespaces) {
    const { items } = await this.cluster.api('GET', '/apis/discovery.k8s.io/v1/endpointslices');
    for (const namespace of namespaces) {
      const lines = ['127.0.0.1 localhost'];
      for (const { metadata, endpoints } of items)
        for (const { addresses, hostname, conditions } of endpoints ?? []) {
          const service = metadata.labels['kubernetes.io/service-name'];
          for (const name of hostname ? [service, `${hostname}.${service}`] : [service]) {
            const names = ['', '.svc', '.svc.cluster.local'].map(suffix => `${name}.${metadata.namespace}${suffix}`);
            if (metadata.namespace === namespace) names.push(name);
            if (conditions.ready) lines.push(`${addresses[0]} ${names.join(' ')}`);
          }
        }
      // Containers have this file mounted, so it is overwritten in place and never shrinks.
      writeFileSync(this.hostsFile(namespace), lines.join('\n').padEnd(kHostsFileSize, '\n'), { flag: 'r+' });
    }
  }
}
