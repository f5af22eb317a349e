// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One organisation's operator, with the commands of docs/operate/kubernetes.md. The release is called `hanse`, and its
// namespace is named after the organisation.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { hanse, root, until } from '../harness/chain.mjs';
import { secureClient } from './web3.mjs';

export const kChart = join(root, 'packaging/helm/hanse');
export const kWaitMs = 240_000;

/**
 * Runs the binary under test on the operator's machine, and resolves to its JSON output.
 * @param {string[]} args
 * @returns {Promise<any>}
 */
export async function command(...args) {
  return JSON.parse((await promisify(execFile)(hanse, [...args, '-o', 'json'], { timeout: kWaitMs })).stdout);
}

export class Release {
  /** @type {Record<string, any>} */ values = {};

  /**
   * @param {import('./kubelet.mjs').Kubelet} kubelet
   * @param {string} parent The directory in which the organisation's directory is created.
   * @param {string} name
   */
  constructor(kubelet, parent, name) {
    this.kubelet = kubelet;
    this.cluster = kubelet.cluster;
    this.name = name;
    this.directory = join(parent, name);
  }

  async createNamespace() {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    await this.cluster.api('POST', '/api/v1/namespaces', { metadata: { name: this.name, labels } });
    await this.kubectl(['create', 'secret', 'generic', 'hanse-encryption', `--from-literal=password=mock password of ${this.name}`]);
  }

  /**
   * Creates the organisation and installs the chart.
   * @param {Record<string, any>} values
   */
  async install(values) {
    await this.createNamespace();
    const { governors: [governor, smGovernor] } = await command('org', 'new', this.directory, '--name', this.name,
      ...values.groups?.some(group => group.endsWith(':sm')) ? ['--sm'] : []);
    const ca = readFileSync(join(this.directory, 'ca/ca.crt'), 'utf8');
    await this.kubelet.addVolumes(values.nodes ?? 4);
    await this.upgrade({ organisation: { ca, governor, smGovernor }, ...values });
  }

  /** @param {Record<string, any>} changes */
  async upgrade(changes) {
    this.values = { ...this.values, ...changes };
    await this.helm(['upgrade', '--install', 'hanse', kChart, '-f', '-'], JSON.stringify(this.values));
  }

  /**
   * @param {string[]} args
   * @param {string} [input]
   */
  helm(args, input) {
    return this.cluster.run('helm', ['-n', this.name, ...args], input);
  }

  /**
   * @param {string[]} args
   * @param {string} [input]
   */
  kubectl(args, input) {
    return this.cluster.run('kubectl', ['-n', this.name, ...args], input);
  }

  /** @param {number} index */
  pod(index) {
    const pod = this.kubelet.find(this.name, `hanse-${index}`);
    assert.ok(pod, `${this.name} has no pod hanse-${index}`);
    return pod;
  }

  get pods() {
    return Array.from({ length: this.values.nodes ?? 4 }, (_, index) => this.pod(index));
  }

  /** Resolves to the file with the pods' enrolments. */
  async collectEnrolments() {
    await until(`the pods of ${this.name} have enrolled`, kWaitMs, async () => {
      const { items } = await this.cluster.api('GET', `/api/v1/namespaces/${this.name}/pods`);
      const hasEnrolled = pod => pod.status.initContainerStatuses?.[0].state.terminated?.exitCode === 0;
      return items.filter(hasEnrolled).length === this.pods.length;
    });
    const file = `${this.directory}-enrolments.txt`;
    writeFileSync(file, await this.kubectl(['logs', '-l', 'app=hanse', '-c', 'enrol', '--tail=-1']));
    return file;
  }

  /** @param {string[]} args */
  approve(...args) {
    return command('node', 'approve', this.directory, ...args);
  }

  async publish() {
    const manifest = await this.kubectl(['create', 'configmap', 'hanse-approval',
      `--from-file=${this.directory}/approval`, '--dry-run=client', '-o', 'yaml']);
    await this.kubectl(['apply', '--server-side', '-f', '-'], manifest);
  }

  async waitForRollout() {
    await this.kubectl(['rollout', 'status', 'statefulset/hanse', `--timeout=${kWaitMs}ms`]);
  }

  async publishAndRestart() {
    await this.publish();
    await this.kubectl(['rollout', 'restart', 'statefulset/hanse']);
    await this.waitForRollout();
  }

  /**
   * Resolves to the API key of a new client.
   * @param {string} name
   */
  async addClient(name) {
    const file = `${this.directory}-${name}.key`;
    await command('client', 'add', this.directory, name, '--role', 'app', '--key-file', file);
    return readFileSync(file, 'utf8').trim();
  }

  /**
   * @param {number} index
   * @param {string} [key]
   */
  web3(index, key) {
    const ca = readFileSync(join(this.directory, 'ca/ca.crt'));
    return secureClient({ host: this.pod(index).network.host, servername: `hanse-rpc.${this.name}.svc`, ca, key });
  }

  /**
   * Runs `hanse proposal VERB` in the network of the first pod, which is where `kubectl port-forward` would connect.
   * @param {string} verb
   * @param {string[]} args
   */
  async proposal(verb, ...args) {
    const words = ['proposal', verb, this.directory, ...args, '--rpc', 'http://127.0.0.1:20200', '-o', 'json',
      '--rpc-token-file', join(this.pod(0).volume('data'), 'node/rpc.token')];
    return JSON.parse(await this.pod(0).network.run(hanse, ...words));
  }

  /**
   * Reads a file in a node's directory.
   * @param {number} index
   * @param {string} path
   */
  read(index, path) {
    return readFileSync(join(this.pod(index).volume('data'), 'node', path), 'utf8');
  }

  /** @param {string} node */
  requestFile(node) {
    return join(this.directory, `${this.name}-${node}.request`);
  }

  /**
   * Returns the ID of an approved node in group0.
   * @param {string} node
   */
  nodeId(node) {
    return readFileSync(this.requestFile(node), 'utf8').match(/\[nodes\]\ngroup0 = (\w+)/)?.[1] ?? '';
  }

  async uninstall() {
    await this.helm(['uninstall', 'hanse']);
    await until(`the pods of ${this.name} have stopped`, kWaitMs, () =>
      ![...this.kubelet.pods.values()].some(pod => pod.metadata.namespace === this.name));
  }
}
