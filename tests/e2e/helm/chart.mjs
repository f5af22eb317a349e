// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks of the chart that need no running pod.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, until } from '../harness/chain.mjs';
import { kChart, kWaitMs } from './release.mjs';

/** @param {import('./cluster.mjs').Cluster} cluster */
export async function rejectBadValues(cluster) {
  const ca = '-----BEGIN CERTIFICATE-----';
  const organisation = { ca, governor: `0x${'1'.repeat(40)}` };
  const render = values => cluster.run('helm', ['template', 'hanse', kChart, '-f', '-'], JSON.stringify(values));
  await cluster.run('helm', ['lint', '--strict', kChart, '--set', 'existingVolumes=true']);
  await assert.rejects(render({}), /--set-file organisation.ca/);
  /** @type {[object, RegExp][]} */
  const cases = [
    [{ replicas: 4 }, /replicas/],
    [{ nodes: 65 }, /nodes/],
    [{ clients: { access: 'none' } }, /access/],
    [{ clients: { service: { sessionAffinity: 'Cookie' } } }, /sessionAffinity/],
    [{ groups: ['group0', 'group1:sm'] }, /organisation.smGovernor/],
    [{ p2p: { external: [{ host: 'a.example' }] } }, /one entry for each of the 4 nodes/],
    [{ nodes: 1, p2p: { external: [{ host: 'a b' }] } }, /host/],
    [{ config: { log: { level: 'info\n[rpc]' } } }, /level/],
  ];
  for (const [values, reason] of cases) await assert.rejects(render({ organisation, ...values }), reason);
  const withKey = { organisation: { ...organisation, ca: `${ca}\n-----BEGIN PRIVATE KEY-----\nmock-secret` } };
  await assert.rejects(render(withKey), ({ message }) => /a private key/.test(message) && !/mock-secret/.test(message));

  const [, seconds] = readFileSync(join(root, 'packaging/hanse@.service'), 'utf8').match(/TimeoutStopSec=(\d+)/) ?? [];
  const config = { limits: { pool_bytes_max: 268435456 }, console: { enabled: true } };
  const text = await render({ organisation, config });
  for (const line of [`terminationGracePeriodSeconds: ${seconds}`, 'pool_bytes_max = 268435456', 'enabled = yes'])
    assert.ok(text.includes(`${line}\n`), line);
  assert.match(text, /sessionAffinity: ClientIP\n/);
  const service = { type: 'LoadBalancer', sessionAffinity: 'None' };
  assert.match(await render({ organisation, clients: { service } }), /type: LoadBalancer\n {2}sessionAffinity: None\n/);
}

/**
 * Renders the budget for each consensus and many sizes, and compares it with the quorum that the consensus needs.
 * @param {import('./cluster.mjs').Cluster} cluster
 */
export async function protectQuorums(cluster) {
  const budgetOf = async (nodes, disruptionBudget) => {
    const args = ['template', 'hanse', kChart, '-s', 'templates/disruption-budget.yaml', '-f', '-'];
    const text = await cluster.run('helm', args, JSON.stringify({ existingVolumes: true, nodes, disruptionBudget }));
    return Number(/maxUnavailable: (\d+)\n/.exec(text)?.[1]);
  };
  assert.equal(await budgetOf(3, {}), 0);
  assert.equal(await budgetOf(0, {}), 0);
  for (const consensus of ['pbft', 'rpbft', 'raft'])
    for (const sealers of [1, 2, 3, 4, 5, 6, 7, 10, 63, 64]) {
      // Raft needs a majority, and PBFT more than two thirds.
      const survives = stopped => (sealers - stopped) * (consensus === 'raft' ? 2 : 3) > sealers * (consensus === 'raft' ? 1 : 2);
      const expected = survives(1) ? 1 : 0, name = `${sealers} ${consensus} sealers`;
      assert.equal(await budgetOf(sealers, { consensus }), expected, name);
      for (const nodes of [1, 8]) assert.equal(await budgetOf(nodes, { consensus, sealers }), expected, `${nodes} nodes and ${name}`);
      let most = 0;
      while (survives(most + 1)) most++;
      assert.equal(await budgetOf(sealers, { consensus, maxUnavailable: most }), most, name);
      await assert.rejects(budgetOf(sealers, { consensus, maxUnavailable: most + 1 }), /lose their quorum/, name);
    }
}

/**
 * Installs a packaged chart with its monitoring objects. The two custom resources are declared without their schemas.
 * @param {import('./release.mjs').Release} release
 */
export async function installMonitoring(release) {
  const { cluster } = release;
  for (const kind of ['PodMonitor', 'PrometheusRule']) {
    const plural = `${kind.toLowerCase()}s`;
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const versions = [{ name: 'v1', served: true, storage: true, schema }];
    await cluster.api('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: `${plural}.monitoring.coreos.com` },
      spec: { group: 'monitoring.coreos.com', scope: 'Namespaced', names: { kind, plural }, versions },
    });
    await until(`${kind} is served`, kWaitMs, () => cluster.api('GET', `/apis/monitoring.coreos.com/v1/${plural}`));
  }
  await release.createNamespace();
  const packaged = (await release.helm(['package', kChart, '-d', release.directory])).trim().split(' ').at(-1) ?? '';
  const monitoring = { podMonitor: true, alerts: true, dashboard: true, labels: { release: 'prometheus' } };
  const values = { existingVolumes: true, nodes: 0, monitoring };
  await release.helm(['install', 'hanse', packaged, '-f', '-'], JSON.stringify(values));

  const get = async name => JSON.parse(await release.kubectl(['get', name, '-o', 'json']));
  const source = name => readFileSync(join(root, 'packaging/monitoring', name), 'utf8');
  assert.equal((await get('configmap/hanse-dashboard')).data['hanse.json'], source('dashboard.json'));
  const { spec, metadata } = await get('prometheusrule/hanse');
  const alerts = [...source('alerts.yaml').matchAll(/- alert: (\w+)/g)].map(match => match[1]);
  assert.ok(alerts.length > 0);
  assert.deepEqual(spec.groups.flatMap(group => group.rules.map(rule => rule.alert)), alerts);
  assert.equal(metadata.labels.release, 'prometheus');
  assert.equal((await get('podmonitor/hanse')).spec.podMetricsEndpoints[0].port, 'metrics');
}
