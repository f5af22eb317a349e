// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One pod of the mock kubelet. It runs the init containers in order and then the main container, restarts a container
// that fails, and evaluates its readiness probe. Unlike a kubelet, it ignores probe periods and back-off times.
import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sleep } from '../harness/chain.mjs';
import { Container, image } from './sandbox.mjs';

const kRestartDelayMs = 1000;

/**
 * Replaces `$(NAME)` as Kubernetes does in commands and arguments.
 * @param {string} text
 * @param {Record<string, string>} env
 */
const expand = (text, env) => text.replace(/\$\$|\$\((\w+)\)/g, (all, name) => (name ? env[name] ?? all : '$'));

export class Pod {
  /** @type {Map<string, Container>} */ containers = new Map();
  /** @type {Map<string, number>} */ restarts = new Map();
  /** @type {Map<string, string>} */ #volumes = new Map();
  isReady = false;
  isStopping = false;

  /**
   * @param {import('./kubelet.mjs').Kubelet} kubelet
   * @param {any} object The pod as the API server has it.
   * @param {import('../harness/machines.mjs').Machine} network
   */
  constructor(kubelet, object, network) {
    this.kubelet = kubelet;
    this.spec = object.spec;
    this.metadata = object.metadata;
    this.network = network;
    this.directory = join(kubelet.directory, object.metadata.uid);
    this.api = `/api/v1/namespaces/${object.metadata.namespace}`;
    mkdirSync(this.directory);
  }

  /** Creates the volumes, or updates those that show a ConfigMap or a Secret. */
  async syncVolumes() {
    for (const volume of this.spec.volumes) {
      const directory = join(this.directory, volume.name);
      const claim = volume.persistentVolumeClaim;
      if (claim) {
        if (!this.#volumes.has(volume.name)) this.#volumes.set(volume.name, await this.#claim(claim));
        continue;
      }
      mkdirSync(directory, { recursive: true });
      this.#volumes.set(volume.name, directory);
      this.#project(directory, await this.#files(volume));
    }
  }

  /**
   * Returns a volume's directory on this machine.
   * @param {string} name
   */
  volume(name) {
    return this.#volumes.get(name) ?? '';
  }

  /** Resolves when the pod has been stopped. */
  async run() {
    for (const spec of this.spec.initContainers)
      while (!this.isStopping && await this.#start(spec).exited !== 0) await sleep(kRestartDelayMs);
    while (!this.isStopping) {
      await this.#start(this.spec.containers[0]).exited;
      if (!this.isStopping) await sleep(kRestartDelayMs);
    }
  }

  /**
   * Runs a shell script with the mounts of the main container, as `kubectl exec` does.
   * @param {string} script
   */
  async exec(script) {
    const container = this.#start({ ...this.spec.containers[0], name: 'exec', command: ['sh', '-ec', script], args: [] });
    if (await container.exited !== 0) throw new Error(container.log);
  }

  async stop() {
    this.isStopping = true;
    const graceMs = this.spec.terminationGracePeriodSeconds * 1000;
    await Promise.all([...this.containers.values()].map(container => container.stop(graceMs)));
    this.network.end();
  }

  /** Runs the probe and returns the pod's status. */
  async probe() {
    const [main] = this.spec.containers;
    const container = this.containers.get(main.name);
    const isRunning = container !== undefined && container.exitCode === undefined;
    this.isReady = isRunning && await this.#passes(main, main.readinessProbe);
    const condition = (type, isTrue) => ({ type, status: isTrue ? 'True' : 'False' });
    return {
      phase: container ? 'Running' : 'Pending',
      podIP: this.network.host,
      podIPs: [{ ip: this.network.host }],
      conditions: [condition('Initialized', container), condition('Ready', this.isReady)],
      initContainerStatuses: this.spec.initContainers.map(spec => this.#statusOf(spec, false)),
      containerStatuses: [this.#statusOf(main, this.isReady)],
    };
  }

  #statusOf(spec, ready) {
    const container = this.containers.get(spec.name);
    let state = /** @type {object} */ ({ waiting: { reason: 'PodInitializing' } });
    if (container?.exitCode !== undefined) state = { terminated: { exitCode: container.exitCode } };
    else if (container) state = { running: { startedAt: container.startedAt } };
    const restartCount = this.restarts.get(spec.name) ?? 0;
    return { name: spec.name, image: spec.image, imageID: '', ready, restartCount, state };
  }

  async #passes(spec, { httpGet, timeoutSeconds }) {
    const { containerPort } = spec.ports.find(port => port.name === httpGet.port);
    const signal = AbortSignal.timeout(timeoutSeconds * 1000);
    try {
      const response = await fetch(`http://${this.network.host}:${containerPort}${httpGet.path}`, { signal });
      await response.text();
      return response.ok;
    } catch {
      return false;
    }
  }

  #start(spec) {
    const env = /** @type {Record<string, string>} */ ({});
    for (const { name, value, valueFrom } of spec.env ?? [])
      env[name] = valueFrom ? this.metadata[valueFrom.fieldRef.fieldPath.replace('metadata.', '')] : expand(value, env);
    const mounts = spec.volumeMounts.map(mount => ({
      source: join(this.volume(mount.name), expand(mount.subPathExpr ?? '', env)),
      target: mount.mountPath,
      readOnly: mount.readOnly,
    }));
    if (this.containers.has(spec.name)) this.restarts.set(spec.name, (this.restarts.get(spec.name) ?? 0) + 1);
    const container = new Container({
      network: this.network,
      directory: this.directory,
      argv: [...spec.command ?? image.entrypoint, ...spec.args ?? []].map(word => expand(word, env)),
      mounts: [...mounts, { source: this.kubelet.hostsFile(this.metadata.namespace), target: '/etc/hosts' }],
      env,
      user: this.spec.securityContext.runAsUser,
      binary: this.kubelet.binaryOf(spec.image),
    });
    this.containers.set(spec.name, container);
    return container;
  }

  async #claim({ claimName }) {
    const { cluster } = this.kubelet;
    const claim = await cluster.api('GET', `${this.api}/persistentvolumeclaims/${claimName}`);
    const volume = await cluster.api('GET', `/api/v1/persistentvolumes/${claim.spec.volumeName}`);
    const directory = volume.spec.hostPath.path;
    this.kubelet.giveToGroup(directory, this.spec.securityContext.fsGroup);
    return directory;
  }

  /** @returns {Promise<[string, Buffer][]>} */
  async #files({ configMap, secret, projected }) {
    if (projected) return []; // The service account's token, which no container reads.
    const path = configMap ? `configmaps/${configMap.name}` : `secrets/${secret.secretName}`;
    try {
      const { data = {} } = await this.kubelet.cluster.api('GET', `${this.api}/${path}`);
      return Object.entries(data).map(([name, value]) => [name, Buffer.from(value, configMap ? 'utf8' : 'base64')]);
    } catch (error) {
      if (error.status === 404 && (configMap ?? secret).optional) return [];
      throw error;
    }
  }

  #project(directory, files) {
    for (const name of readdirSync(directory))
      if (!files.some(([kept]) => kept === name)) rmSync(join(directory, name));
    for (const [name, content] of files) {
      writeFileSync(`${directory}.new`, content);
      renameSync(`${directory}.new`, join(directory, name));
    }
  }
}
