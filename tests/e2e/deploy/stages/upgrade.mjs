// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rolling upgrades and rollbacks under load.
//   --from VERSION   the release to upgrade from (default: the last one); "current" uses the binary under test
import assert from 'node:assert/strict';
import { kLastRelease, releasedProgram } from '../../../released/program.mjs';
import { hanse, option } from '../../harness/chain.mjs';
import { scenario } from '../../harness/runner.mjs';
import { assertReceiptsAt, underLoad } from '../load.mjs';
import { nodesOf, runLocally, scenariosOnChain } from '../operator.mjs';
import { currentRelease, nextRelease, oldRelease, releaseId } from '../releases.mjs';

async function assertAllRun(operator, release) {
  assert.deepEqual((await nodesOf(operator.hosts)).map(node => node.release), operator.hosts.map(() => releaseId(release)));
}

async function keepReleaseOnApply(operator, from, to) {
  operator.set('deployment', { release: to });
  assert.deepEqual((await operator.json(1, 'apply')).steps, []);
  await assertAllRun(operator, from);
  assert.match(await operator.text(3, 'status'), /hanse deploy upgrade/);
}

async function refuseWhileSealerIsDown(operator) {
  const [down, ...others] = operator.hosts;
  const before = await nodesOf(others);
  await down.powerOff();
  try {
    assert.match(await operator.text(1, 'upgrade'), /refused.*(node1.*is down|lose its quorum)/);
    assert.deepEqual(await nodesOf(others), before);
  } finally {
    await down.powerOn();
  }
  await down.run('systemctl stop hanse@node1');
  try {
    assert.match(await operator.text(1, 'upgrade'), /refused.*node1.*is down/);
    assert.deepEqual(await nodesOf(others), before);
  } finally {
    assert.match(await operator.text(1, 'apply'), /start the node: done/);
  }
}

async function refuseOutsideWindow(operator) {
  const before = await nodesOf(operator.hosts);
  const hour = offset => String((new Date().getUTCHours() + offset) % 24).padStart(2, '0');
  operator.set('deployment', { upgrade_window: `${hour(3)}:00-${hour(4)}:00` });
  const text = await operator.text(1, 'upgrade').finally(() => operator.set('deployment', { upgrade_window: undefined }));
  assert.match(text, /upgrade window/);
  assert.deepEqual(await nodesOf(operator.hosts), before);
}

async function refuseAfterNewFeature(operator, to) {
  await operator.expect(0, 'upgrade', '--release', to);
  await runLocally(operator, 'proposal', 'new', '.', 'setting', 'feature_payment_ids', '1', '--accept', 'irreversible', '--rpc', await operator.hosts[0].url(20200));
  assert.match(await operator.text(1, 'rollback', '--accept', 'version'), /lacks feature_payment_ids/);
  await assertAllRun(operator, to);
}

async function switchUnderLoad(operator, args, release) {
  return underLoad(await operator.urls(), async load => {
    const { steps } = await operator.json(0, ...args);
    assert.equal(steps.filter(step => step.summary.startsWith('restart')).length, 4);
    await assertAllRun(operator, release);
    console.log(`${args[0]}: ${load.receipts.length} receipts, ${load.resent} resent, longest pause ${Math.round(load.longestPauseMs())} ms`);
    return load.receipts;
  });
}

export default function () {
  const commit = option('from', kLastRelease);
  const from = commit === 'current' ? nextRelease() : oldRelease(commit);
  const to = currentRelease();
  // The old release founds the chain, with a setting that its `deploy init` writes.
  const prepare = operator => {
    operator.set('deployment', { release: from });
    operator.set('settings', { 'limits.strict_nonces': 'yes' });
    if (commit !== 'current') operator.program = releasedProgram(commit);
  };
  return scenariosOnChain('upgrade', { prepare }, async operator => {
    operator.program = hanse;
    let receipts = [];
    await scenario('apply does not change the release', () => keepReleaseOnApply(operator, from, to));
    await scenario('an upgrade is refused while a sealer is down', () => refuseWhileSealerIsDown(operator));
    await scenario('an upgrade is refused outside its window', () => refuseOutsideWindow(operator));
    await scenario(`an upgrade from ${commit} loses no acknowledged transaction`, async () => {
      operator.set('deployment', { release: from });
      receipts = await switchUnderLoad(operator, ['upgrade', '--release', to], to);
      await operator.assertIdempotent('upgrade');
    });
    await scenario(`a rollback to ${commit} loses no acknowledged transaction`, async () => {
      await switchUnderLoad(operator, ['rollback'], from);
      await assertReceiptsAt(await operator.urls(), receipts);
      assert.deepEqual((await operator.json(0, 'rollback')).steps, []);
      operator.set('deployment', { release: from });
      await operator.assertIdempotent();
    });
    if (commit !== 'current') await scenario('a rollback is refused after a new feature', () => refuseAfterNewFeature(operator, to));
  });
}
