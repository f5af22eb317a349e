#!/usr/bin/env node
// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Installs, upgrades and rolls back the Helm chart on a real Kubernetes control plane, and runs the Compose file. A
// mock kubelet runs the containers' real commands in namespaces. It needs root, and `./dev setup accept helm`.
//   --stages compose,chart,organisation,consortium,manifest
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hanse } from './harness/chain.mjs';
import { Machine } from './harness/machines.mjs';
import { enterNamespaces } from './harness/namespaces.mjs';
import { scenario, skipScript } from './harness/runner.mjs';
import { selectStages } from './harness/stages.mjs';
import { installMonitoring, protectQuorums, rejectBadValues } from './helm/chart.mjs';
import { Cluster, missingTools } from './helm/cluster.mjs';
import { runComposeTrial } from './helm/compose.mjs';
import { runConsortium } from './helm/consortium.mjs';
import { Kubelet } from './helm/kubelet.mjs';
import { replaceManifest } from './helm/manifest.mjs';
import { OneOrganisation } from './helm/one-organisation.mjs';
import { Release } from './helm/release.mjs';

const stages = selectStages(['compose', 'chart', 'organisation', 'consortium', 'manifest']);
const problem = await enterNamespaces();
if (problem) await skipScript(problem);
const missing = missingTools();
if (missing.length > 0) await skipScript(`${missing.join(', ')} not installed; run ./dev setup accept helm`);

const home = mkdtempSync(join(tmpdir(), 'hanse-helm-'));
const [, version] = execFileSync(hanse, ['--version'], { encoding: 'utf8' }).split(/[ +\n]/);
const imageName = `localhost/hanse:${version}`;
const cluster = new Cluster(join(home, 'cluster'));
const kubelet = new Kubelet(cluster, join(home, 'kubelet'));
const release = (/** @type {string} */ name) => new Release(kubelet, home, name);

/** Ends the script, and with it every process in its namespaces. */
function finish(/** @type {boolean} */ hasPassed) {
  if (hasPassed) rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  else console.log(`${kubelet.describe()}\nthe files are in ${home}`);
  process.exit(hasPassed ? 0 : 1);
}

/**
 * Runs a scenario. A failure ends the script, because later scenarios need the cluster in a known state.
 * @param {string} name
 * @param {() => Promise<unknown>} body
 */
async function step(name, body) {
  let hasPassed = false;
  await scenario(name, async () => {
    await body();
    hasPassed = true;
  });
  if (!hasPassed) finish(false);
}

(await Machine.make(0)).end(); // The first machine creates the bridge.
for (const name of [imageName, 'localhost/hanse:next']) kubelet.images.set(name, hanse);

if (stages.includes('compose'))
  await step('the Compose services form a chain and keep it', () => runComposeTrial(join(home, 'compose'), imageName));
await step('the control plane starts', async () => {
  await cluster.start();
  await kubelet.start(4);
});
if (stages.includes('chart')) {
  await step('the chart rejects bad values', () => rejectBadValues(cluster));
  await step('the budget protects every quorum', () => protectQuorums(cluster));
  await step('a packaged chart installs the dashboard and the alerts', () => installMonitoring(release('monitoring')));
}
if (stages.includes('organisation')) {
  const story = new OneOrganisation(release('bank'));
  await step('four approved pods return a receipt', () => story.install());
  await step('private keys stay where they were generated', () => story.keepKeysOnVolumes());
  await step('the nodes are encrypted, and have backups with their keys', () => story.checkProtection());
  await step('the budget allows one eviction', () => story.limitEvictions());
  await step('an upgrade and its rollback keep the quorum', () => story.upgradeAndRollBack());
  await step('a bad setting stops at one pod and is rolled back', () => story.rollBackBadSetting());
  await step('certificates are renewed and a client is revoked', () => story.renewAndRevoke());
  await step('a fifth node is admitted without a restart', () => story.addNode());
  await step('a lost volume is restored from its backup', () => story.restoreLostVolume());
  await step('the volumes outlive the release', () => story.reinstall());
}
if (stages.includes('consortium'))
  await step('two organisations create a chain, and a third joins', () =>
    runConsortium(release('bank-a'), release('bank-b'), release('bank-c')));
if (stages.includes('manifest'))
  await step('the chart takes over the volumes of the manifest', () => replaceManifest(release('old'), hanse));
finish(true);
