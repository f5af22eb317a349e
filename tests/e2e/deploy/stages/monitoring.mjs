// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A real Prometheus scrapes a deployment with the files that `monitoring` writes. No Grafana is run, but every query of
// the dashboard is.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, until } from '../../harness/chain.mjs';
import { scenario, skip } from '../../harness/runner.mjs';
import { start } from '../hosts.mjs';
import { withChain } from '../operator.mjs';

const kAddress = '127.0.0.1:9090'; // The sandbox has its own loopback interface.
const programs = ['/usr/bin', join(root, 'build/tools/usr/bin')].find(directory => existsSync(join(directory, 'promtool')));

async function api(path, parameters = {}) {
  const response = await fetch(`http://${kAddress}/api/v1/${path}?${new URLSearchParams(parameters)}`, { signal: AbortSignal.timeout(10_000) });
  const body = await response.json();
  assert.equal(body.status, 'success', JSON.stringify(body));
  return body.data;
}

const instancesOf = async query => (await api('query', { query })).result.map(({ metric }) => metric.instance).sort().join();
const untilInstances = (query, expected) => until(`${query} gives ${expected}`, 60_000, async () => await instancesOf(query) === expected);

async function watchChain(operator, directory) {
  const all = 'bank-a-node1,bank-a-node2,bank-a-node3,bank-a-node4';
  await untilInstances('up{job="hanse"} == 0', all);

  // The operator follows the warning's advice.
  operator.set('settings', { 'rpc.listen_host': '0.0.0.0', 'rpc.remote_clients': 'open', 'rpc.monitoring_clients': '10.77.0.0/24' });
  operator.set('exporter reports', { node: 'node1', host: 'host1', 'export.monitoring': '0.0.0.0:9300' });
  await operator.expect(0, 'apply');
  assert.deepEqual((await operator.json(0, 'monitoring', '--out', directory)).warnings, []);
  await untilInstances('hanse_ready{chain="chain0",group="group0"} == 1', all);
  await untilInstances('up{job="hanse-export"} == 1', 'bank-a-reports');

  const { panels } = JSON.parse(readFileSync(join(directory, 'grafana/dashboards/hanse/hanse.json'), 'utf8'));
  const queries = panels.flatMap(panel => panel.targets).map(({ expr }) => expr.replaceAll('$group', '.*'));
  assert.ok(queries.length > 0);
  for (const query of queries) await api('query', { query });
  const rules = (await api('rules')).groups.flatMap(group => group.rules);
  assert.ok(rules.length > 0);
  assert.deepEqual(rules.filter(rule => rule.health !== 'ok').map(rule => rule.name), []);

  await operator.hosts[1].run('systemctl stop hanse@node2');
  await untilInstances('ALERTS{alertname="HanseDown"}', 'bank-a-node2');

  // Prometheus notices a changed list of targets without a reload.
  operator.set('node node2', { role: 'removed' });
  await operator.expect(0, 'monitoring', '--out', directory);
  await until('the target is gone', 60_000, async () => (await api('targets')).activeTargets.length === 4);
}

async function monitorChain(operator, hosts) {
  const directory = join(hosts.directory, 'monitoring');
  const config = join(directory, 'prometheus.yml');
  assert.match(await operator.text(0, 'monitoring', '--out', directory), /cannot reach node1, node2, node3, node4.*rpc\.listen_host/);
  execFileSync(join(programs, 'promtool'), ['check', 'config', config]);
  assert.deepEqual(readFileSync(join(directory, 'hanse-alerts.yaml')), readFileSync(join(root, 'packaging/monitoring/alerts.yaml')));
  const edited = readFileSync(config, 'utf8').replaceAll('15s', '1s');
  writeFileSync(config, edited);
  const prometheus = start([join(programs, 'prometheus'), `--config.file=${config}`, `--web.listen-address=${kAddress}`,
    `--storage.tsdb.path=${hosts.directory}/tsdb`], { timeoutMs: 600_000 });
  try {
    await watchChain(operator, directory);
    assert.equal(readFileSync(config, 'utf8'), edited);
  } finally {
    prometheus.child.kill('SIGKILL');
    await prometheus.done;
  }
}

export default async function () {
  const name = 'monitoring: Prometheus scrapes every node and raises an alert';
  if (programs) await scenario(name, () => withChain({}, monitorChain));
  else skip(name, 'Prometheus is missing; run ./dev setup accept deploy');
}
