// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A real Kubernetes control plane on loopback: etcd, the API server, the controller manager and the scheduler. It must
// run inside enterNamespaces(), which makes the fixed ports safe and ends the servers with the script.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { root, until } from '../harness/chain.mjs';

export const kBridgeAddress = '10.77.0.254';
const kServer = 'https://127.0.0.1:6443';
const kTools = [
  'etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubectl', 'helm', 'docker-compose',
];
// The mock kubelet sends no heartbeats, so the controllers that evict pods from silent machines stay off.
const kControllers = [
  'statefulset', 'disruption', 'endpointslice', 'garbagecollector', 'serviceaccount', 'persistentvolume-binder',
  'pvc-protection',
];
// Kubernetes 1.35.0 to 1.35.3 enable this by default. It keeps a StatefulSet from replacing a pod that is not ready.
const kFeatureGates = { 'feature-gates': 'MaxUnavailableStatefulSet=true' };

export const tool = (/** @type {string} */ name) => join(root, 'build/tools/kubernetes/bin', name);
export const missingTools = () => kTools.filter(name => !existsSync(tool(name)));

export class Cluster {
  #token = randomUUID();

  /** @param {string} directory */
  constructor(directory) {
    mkdirSync(directory);
    this.directory = directory;
    this.keyFile = join(directory, 'server.key');
    this.certificateFile = join(directory, 'server.crt');
    this.kubeconfig = join(directory, 'kubeconfig');
    this.env = { PATH: process.env.PATH, HOME: directory, KUBECONFIG: this.kubeconfig };
  }

  async start() {
    this.#writeCredentials();
    this.#serve('etcd', { 'data-dir': join(this.directory, 'etcd'), 'listen-client-urls': 'http://127.0.0.1:2379',
      'advertise-client-urls': 'http://127.0.0.1:2379', 'listen-peer-urls': 'http://127.0.0.1:2380' });
    this.#serve('kube-apiserver', {
      'etcd-servers': 'http://127.0.0.1:2379',
      'bind-address': '127.0.0.1',
      'advertise-address': kBridgeAddress,
      'tls-cert-file': this.certificateFile,
      'tls-private-key-file': this.keyFile,
      'token-auth-file': join(this.directory, 'tokens'),
      'authorization-mode': 'RBAC',
      'service-account-issuer': kServer,
      'service-account-key-file': this.keyFile,
      'service-account-signing-key-file': this.keyFile,
      'service-cluster-ip-range': '10.78.0.0/24',
      'kubelet-preferred-address-types': 'InternalIP',
      'disable-admission-plugins': 'TaintNodesByCondition',
      ...kFeatureGates,
    });
    await until('the API server is ready', 180_000, () => this.api('GET', '/readyz'));
    const client = { kubeconfig: this.kubeconfig, 'leader-elect': 'false', 'secure-port': '0' };
    this.#serve('kube-controller-manager', { ...client, ...kFeatureGates, controllers: kControllers.join(',') });
    this.#serve('kube-scheduler', client);
  }

  /**
   * Calls the API server and resolves to the response. It rejects with the HTTP status in `status`.
   * @param {string} method
   * @param {string} path
   * @param {object} [body]
   * @returns {Promise<any>}
   */
  api(method, path, body) {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const headers = { authorization: `Bearer ${this.#token}`, 'content-type': type };
    const payload = body ? JSON.stringify(body) : '';
    headers['content-length'] = Buffer.byteLength(payload);
    const options = { method, headers, ca: readFileSync(this.certificateFile), signal: AbortSignal.timeout(60_000) };
    return new Promise((resolve, reject) => {
      request(kServer + path, options, resolve).on('error', reject).end(payload);
    }).then(async response => {
      const reply = await text(response);
      const status = response.statusCode;
      if (status >= 300) throw Object.assign(new Error(`${method} ${path}: ${reply}`), { status });
      return reply.startsWith('{') ? JSON.parse(reply) : reply;
    });
  }

  /**
   * Runs kubectl or helm against this cluster and resolves to its standard output.
   * @param {string} name
   * @param {string[]} args
   * @param {string} [input]
   */
  async run(name, args, input = '') {
    const running = promisify(execFile)(tool(name), args, { env: this.env, timeout: 400_000, maxBuffer: 1 << 26 });
    running.child.stdin?.end(input);
    return (await running).stdout;
  }

  #writeCredentials() {
    execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '1', '-subj', '/CN=test',
      '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', this.keyFile, '-out', this.certificateFile],
    { stdio: 'pipe' });
    writeFileSync(join(this.directory, 'tokens'), `${this.#token},admin,admin,system:masters\n`, { mode: 0o600 });
    const config = {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [{ name: 'test', cluster: { server: kServer, 'certificate-authority': this.certificateFile } }],
      users: [{ name: 'admin', user: { token: this.#token } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
      'current-context': 'test',
    };
    writeFileSync(this.kubeconfig, JSON.stringify(config), { mode: 0o600 });
  }

  /**
   * @param {string} name
   * @param {Record<string, string>} flags
   */
  #serve(name, flags) {
    const log = openSync(join(this.directory, `${name}.log`), 'a');
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    spawn(tool(name), args, { env: this.env, stdio: ['ignore', log, log] }).unref();
  }
}
