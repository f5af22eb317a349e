// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Storage commands are killed at their system calls. `hanse doctor` names the command, and a second run finishes it.
import assert from 'node:assert/strict';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { kAdminRole, writePolicy } from '../harness/access.mjs';
import { accounts, option, setKey, until } from '../harness/chain.mjs';
import { Client } from '../harness/load.mjs';
import { attempt, expectOutput } from '../harness/commands.mjs';
import { atEveryKillPoint } from '../harness/interrupt.mjs';

// `output` is a directory that the command creates. Before its first rename each command has recorded itself.
async function killAndRepeat(operator, args, { output, afterKill = () => {}, verify, stride = option('stride', 1) }) {
  const { chain } = operator, saved = operator.path('saved');
  const replace = (to, from) => {
    rmSync(to, { recursive: true, force: true });
    cpSync(from, to, { recursive: true });
  };
  replace(saved, chain.dir);
  const kills = await atEveryKillPoint(args, {
    stride,
    syscalls: option('syscalls', 'rename,unlink,mkdir').split(','),
    reset() {
      replace(chain.dir, saved);
      if (output) rmSync(output, { recursive: true, force: true });
    },
    async check(syscall) {
      if (syscall === 'rename') {
        expectOutput(1, new RegExp(`hanse ${args[0]}.*was interrupted`), 'doctor', operator.node(0));
        afterKill();
      }
      chain.run(...args);
      assert.doesNotMatch(attempt('doctor', operator.node(0)).output, /interrupted/);
      await verify();
    },
  });
  console.log(`${args.filter(arg => !arg.includes('/')).join(' ')}: ${kills} kills`);
}

// The block that this commits is undone by the next reset.
async function serves(operator, groups = ['group0']) {
  for (const group of groups) {
    await operator.continues(operator.everyone, group);
    operator.receipts.pop();
  }
  operator.chain.stop();
}

// One Raft node with the groups group0 and trade.
export async function interruptStorageCommands(operator) {
  const { chain } = operator, node = operator.node(0), groups = ['group0', 'trade'];
  const [backup, archive] = ['backup0', 'archive'].map(name => operator.path(name));
  const genesis = `${node}/groups/group0/genesis`, verify = () => serves(operator, groups);
  writeFileSync(genesis, setKey('block_limit', 100)(readFileSync(genesis, 'utf8')));   // so that an archive may leave 257 blocks
  for (const group of groups) await operator.continues([0], group);
  const clients = accounts.slice(0, 8).map(account => new Client(chain.web3(0), account));
  await until('300 blocks', 120_000, async () => await operator.height(0) > 300);
  await Promise.all(clients.map(client => client.stop()));
  chain.stop();

  await killAndRepeat(operator, ['backup', node, backup], { output: backup, verify: () => expectOutput(1, /no database is missing/, 'restore', backup, node) });
  for (const group of groups) {
    operator.deleteData(0, group);
    rmSync(`${operator.data(0, group)}.initialised`);
  }
  // With a policy, the last write of a restore is its audit record.
  writePolicy(chain, 0, kAdminRole.replace('[access]', '[access]\nanonymous = admin'));
  await killAndRepeat(operator, ['restore', backup, node], {
    stride: 1,
    afterKill: () => expectOutput(1, /interrupted/, 'chain', 'start', node),
    verify() {
      assert.match(chain.run('audit', 'search', node), /restore/);
      return verify();
    },
  });

  const restoreArchive = ['archive', 'restore', node, '--group', 'group0', '--from', archive];
  await killAndRepeat(operator, ['archive', 'make', node, '--group', 'group0', '--to', archive, '--keep', '257'], {
    output: archive,
    verify() {
      assert.ok(chain.json(...restoreArchive).blocks > 40);
      return verify();
    },
  });
  await killAndRepeat(operator, restoreArchive, { verify });
  await killAndRepeat(operator, ['encryption', 'on', node, '--password-file', operator.path('password')], { verify });
  await killAndRepeat(operator, ['encryption', 'rotate', node], { verify });
  assert.ok(existsSync(`${operator.data(0)}/KEYS`));
}

export async function interruptRecovery(operator) {
  await operator.continues();
  operator.chain.stop();
  operator.loseDisk(2);
  operator.deleteData(3);
  await killAndRepeat(operator, ['recover', 'chain', operator.chain.dir], { verify: () => serves(operator) });
}
