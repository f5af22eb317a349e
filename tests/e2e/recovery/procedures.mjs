// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The recovery procedures of docs/operate/runbooks/recovery.md for one group, in the manual's steps.
import assert from 'node:assert/strict';
import { renameSync } from 'node:fs';
import { rpc, sleep } from '../harness/chain.mjs';

async function everyMemberLostItsDatabase(operator) {
  const { chain, everyone } = operator, last = everyone.at(-1);
  for (const i of everyone) {
    await operator.commit(i);
    await chain.agree(60_000);
    operator.backUp(i);
  }
  chain.stop();
  for (const i of everyone) {
    operator.deleteData(i);
    operator.restore(i, '--accept=rollback');
  }
  operator.start(...everyone.slice(0, -1));   // a quorum, without the newest backup
  await operator.shows(0, 'problems', /restored from a backup/);
  await sleep(500);
  assert.match(await operator.page(0, 'readyz'), /^503/);
  operator.start(last);
  for (const i of everyone) await operator.shows(i, 'metrics', /^hanse_votes_lost.* 0$/m);
}

const oneNode = change => operator => {
  operator.chain.run('chain', 'stop', operator.node(1));
  change(operator);
};

async function loseTwoSealers(operator) {
  const { chain } = operator;
  await chain.agree(60_000);
  const seats = JSON.stringify(await rpc(chain.native(0), 'getSealerList', 'group0', ''));
  const sealers = operator.everyone.filter(i => seats.includes(chain.run('group', 'key', operator.node(i)).match(/[0-9a-f]{128}/)[0]));
  const candidates = operator.everyone.filter(i => !sealers.includes(i));
  chain.stop();
  for (const i of [...sealers.slice(2), ...candidates]) operator.loseDisk(i);
  return { intact: sealers.slice(0, 2), lost: sealers.slice(2), candidates };
}

async function recoverByStatements(operator) {
  const { chain } = operator, { intact, lost, candidates } = await loseTwoSealers(operator);
  const names = [...lost, ...candidates].flatMap(i => ['--lost', chain.json('recover', 'lost', operator.node(i)).lost]);
  const collect = i => chain.json('recover', 'collect', operator.node(i), ...names, '--to', operator.path(`node${i}.statement`)).file;
  intact.forEach(collect);   // "Each step may be repeated"
  const files = intact.map(collect);
  const [first, second] = lost.map(i => chain.json('recover', 'apply', operator.node(i), ...files).digest);
  assert.equal(first, second);
}

async function recoverChainBySnapshot(operator) {
  const { lost } = await loseTwoSealers(operator);
  operator.joinedBySnapshot = lost;
  for (const i of lost) operator.chain.configure(i, 'storage', 'join', 'snapshot');
  operator.chain.run('recover', 'chain', operator.chain.dir);
}

const procedures = {
  everyMemberLostItsDatabase,
  oneMemberRestoresItsBackup: oneNode(operator => {
    operator.deleteData(1);
    assert.equal(operator.restore(1).groups[0].silent, true);
  }),
  aFileIsDamaged: oneNode(operator => operator.damage(1)),
  aDiskWasLost: oneNode(operator => operator.loseDisk(1)),
  aNodeHalted: oneNode(operator => {
    renameSync(operator.data(1), `${operator.data(1)}.halted`);
    operator.loseDisk(1);
  }),
  recoverByStatements,
  recoverChainBySnapshot,
};

export async function runProcedures(operator) {
  await operator.continues();
  for (const [name, procedure] of Object.entries(procedures)) {
    console.log(name);
    await procedure(operator);
    await operator.continues();
    await operator.allVote();
  }
  await operator.chain.agree(60_000);
}
