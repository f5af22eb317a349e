// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One party returns to an earlier crash-consistent copy, as with a VM snapshot, while some witness of the later state survives.
// The operator then follows docs/operate/runbooks/sites.md#stale-process.
import { execFile, spawn } from 'node:child_process';
import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assert, hanse, sleep, suspend } from '../harness/chain.mjs';
import { checkNothingIsLost, checkProgress, checkRecovered, eventually } from './invariants.mjs';

const pairsOf = network => network.nodes.filter(node => node.standby);
const dataOf = member => ['groups', 'fabric'].map(name => join(member.dir, name)).filter(existsSync);

// Copies the directories while their process is frozen. Returns a function that puts the copies back.
async function takeSnapshot(network, pid, directories) {
  const copies = directories.map(directory => ({ directory, copy: network.newPath('snapshot') }));
  network.log(`cp -a ${directories.join(' ')}`);
  await suspend(pid);
  try {
    for (const { directory, copy } of copies) await promisify(execFile)('cp', ['-a', '--sparse=always', directory, copy]);
  } finally { process.kill(pid, 'SIGCONT'); }
  return () => {
    network.log(`roll back ${directories.join(' ')}`);
    for (const { directory, copy } of copies) {
      rmSync(directory, { recursive: true });
      renameSync(copy, directory);
    }
  };
}

async function writeMore(network, node) {
  await checkRecovered([node]);
  if (node.standby && network.random.percent(50)) await network.run('site', 'switch', node.dir);
  await checkProgress(network.loads);
  await checkNothingIsLost(network.loads);
}

// Kills both members before either can react. Returns them, the primary first.
async function crashPair(network, node) {
  const members = await node.leads() ? [node, node.standby] : [node.standby, node];
  for (const { pid } of members) await suspend(pid);
  await network.crash(...members);
  return members;
}

// Starts one process, as its service unit would.
async function startAlone(network, member) {
  network.log(`$ hanse node run --dir ${member.dir} &`);
  spawn('setpriv', ['--pdeathsig', 'KILL', hanse, 'node', 'run', '--dir', member.dir], { stdio: 'ignore' }).unref();
  await eventually(`${member.dir} does not start`, () => member.page('problems'));
}

// Starts a crashed pair in which `intact` has everything. Either the services or `intact` are there when `stale` starts.
async function restartPair(network, node, { intact, stale }) {
  const losesServices = network.random.percent(30);
  if (losesServices) await network.crash(...node.services('rpc|gateway|executor'));
  for (const member of losesServices ? [intact, stale] : network.random.sample([intact, stale])) {
    await startAlone(network, member);
    await sleep(network.random.below(1500));
  }
  const needsPromotion = await eventually(`${node.dir} neither leads nor says why`, async () => {
    const problems = await Promise.all([intact, stale].map(member => member.page('problems')));
    if (problems.some(({ text }) => /has seen newer data|etcd has lost its data/.test(text))) return true;
    assert(/^hanse_standby_in_step\S* 1$/m.test((await intact.page('metrics')).text), problems[0].text);
    return false;
  });
  if (needsPromotion) {
    await network.stop(node);
    const { ok, output } = await network.attempt('site', 'promote', intact.dir, '--accept=double-vote');
    assert(ok || /each have writes/.test(output), output);
    if (!ok) await network.run('site', 'promote', intact.dir, '--accept=double-vote', '--accept=data-loss');
  } else {
    assert(!await stale.leads(), `${stale.dir} is stale, and has overwritten ${intact.dir}`);
  }
  await network.start(node);
}

export const rollbackProcedures = {
  // The other sealers and consenters must be a quorum.
  rollBackNode: {
    targets: network => network.nodes.filter(node => !node.standby && network.groupsOf(node).every(group => group.tolerance > 0) &&
      (!node.hasChannel || network.nodes.filter(one => one.hasChannel).length > 3)),
    async run(network, node) {
      const rollBack = await takeSnapshot(network, node.pid, dataOf(node));
      await writeMore(network, node);
      await network.crash(node);
      rollBack();
      await network.start(node);
    },
  },
  rollBackPairMember: {
    targets: network => pairsOf(network).flatMap(node => [node, node.standby].map(member => ({ node, member, dir: member.dir }))),
    async run(network, { node, member }) {
      const rollBack = await takeSnapshot(network, member.pid, dataOf(member));
      await writeMore(network, node);
      await checkRecovered([node]);
      const intact = member === node ? node.standby : node;
      if (network.random.percent(75)) {
        await crashPair(network, node);
        rollBack();
        await restartPair(network, node, { intact, stale: member });
        return;
      }
      await network.crash(member);
      await eventually(`${intact.dir} does not lead`, async () => assert(await intact.leads(), 'it is on standby'));
      rollBack();
      await network.start(node);
    },
  },
  // All pairs share one etcd.
  rollBackEtcd: {
    targets: pairsOf,
    async run(network, node) {
      const { etcd } = network.servers;
      const rollBack = await takeSnapshot(network, etcd.child.pid, [join(network.dir, 'etcd')]);
      await writeMore(network, node);
      await checkRecovered(pairsOf(network));
      const crashed = await Promise.all(pairsOf(network).map(async pair => ({ pair, members: await crashPair(network, pair) })));
      await etcd.kill();
      rollBack();
      await etcd.start();
      for (const { pair, members: [intact, stale] } of crashed) await restartPair(network, pair, { intact, stale });
    },
  },
};
